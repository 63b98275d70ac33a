/** The parts of a race's answer that the side panel and `AnswerStrip` share: sentences, table and play button. */
import './race-answer.css'
import type { Answer } from '../../model/race/answer.ts'
import { comparisonManagerOf } from '../../model/race/comparison-manager.ts'
import type { Pairing } from '../../model/race/pairing.ts'
import { isSettled } from '../../model/race/progress.ts'
import type { Both, Race } from '../../model/race/race.ts'
import { mayStart, startRace } from '../../model/race/start-race.ts'
import type { Row } from '../../model/race/table.ts'
import { useViewState } from '../../model/use-run.ts'
import type { Comparison } from '../../session/comparison/comparison.ts'
import { peek, type RunProps } from '../../session/session.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/messages.ts'
import { Names } from '../../ui/names.tsx'
import { WholeWords } from '../../ui/whole-words.tsx'

/** Shows the gain and the price. `answer` is undefined while the comparison run is starting. */
export function AnswerSentences({ answer }: { readonly answer: Answer | undefined }) {
  const t = useMessages()
  const sentences = answer ? [answer.gain, answer.price] : [t.transport.computing]
  return (
    <p className="comparison-answer" data-hold>
      <WholeWords>{sentences.filter(Boolean).join(t.steps.space)}</WholeWords>
    </p>
  )
}

export function FigureTable({
  names,
  rows,
}: {
  readonly names: Both<string>
  readonly rows: readonly Row[]
}) {
  if (rows.length === 0) return null
  return (
    <div data-hold>
      <table className="comparison-table">
        <thead>
          <tr>
            <td />
            {names.map((name) => (
              <th key={name} scope="col">
                <Names>{name}</Names>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ label, values }) => (
            <tr key={label}>
              <th scope="row">
                <Names>{label}</Names>
              </th>
              {values.map((value, side) => (
                <td key={names[side]}>{value}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

interface RaceButtonProps extends RunProps {
  readonly comparison: Comparison
  readonly pairing: Pairing
  readonly race: Race | null
}

/** Starts, finishes or replays the race. One button does all three, so that it keeps the keyboard focus. */
export function RaceButton({ run, comparison, pairing: { question }, race }: RaceButtonProps) {
  const { buttons } = useMessages().race
  const isUnderWay =
    race === null || (race.subject && !race.results.every(({ progress }) => isSettled(progress)))
  const addsFault = race !== null && !race.subject && question.goal !== 'spread'
  const isAllowed = useViewState(run, (viewState) => mayStart(viewState, addsFault))
  if (!isAllowed || (question.goal === null && !race?.subject)) return null
  const startLabel = question.goal === 'spread' ? buttons.follow : buttons.kill
  const idleLabel = race?.subject ? buttons.again : startLabel
  const play = (): void => {
    if (isUnderWay) comparisonManagerOf(peek(run)).playUntilBothFinish()
    else void startRace(peek(run), { difference: comparison, rerun: null }, race?.subject?.goal)
  }
  return (
    <button type="button" onClick={play}>
      <Icon name="play" /> {isUnderWay ? buttons.finish : idleLabel}
    </button>
  )
}
