/** Shows a comparison's question, answer and buttons above its pictures when there is no side panel. */
import { compact } from '../../model/figures/figure.ts'
import { comparisonManagerOf } from '../../model/race/comparison-manager.ts'
import type { Pairing } from '../../model/race/pairing.ts'
import { describeQuestion } from '../../model/race/question.ts'
import { readRace } from '../../model/race/race.ts'
import { noteOnJoins, notesOnSetup } from '../../model/race/race-notes.ts'
import { readAnswer } from '../../model/race/read-answer.ts'
import { tableOf } from '../../model/race/table.ts'
import type { Comparison } from '../../session/comparison/comparison.ts'
import type { RunHandle, RunProps } from '../../session/session.ts'
import { peek } from '../../session/session.ts'
import { useMessages } from '../../ui/messages.ts'
import { AnswerBars } from './answer-bars.tsx'
import { stopComparing } from './compare-button.tsx'
import { AnswerSentences, FigureTable, RaceButton } from './race-answer.tsx'
import { useBothRuns } from './use-both-runs.ts'

interface Props extends RunProps {
  readonly otherRun: RunHandle
  readonly comparison: Comparison
  readonly pairing: Pairing
}

export function AnswerStrip({ run, otherRun, comparison, pairing }: Props) {
  const t = useMessages()
  const shown = useBothRuns(run, otherRun, (...runs) => {
    const race = readRace(...runs)
    const answer = readAnswer(race, pairing, t)
    return {
      race,
      answer,
      rows: tableOf(race, answer, runs, t).main,
      notes: compact([...notesOnSetup(runs[0], pairing, comparison, t), noteOnJoins(race, answer, t)]),
    }
  })
  const { race = null, answer, rows = [], notes = [] } = shown ?? {}
  return (
    <>
      <div className="compare-controls">
        <RaceButton run={run} comparison={comparison} pairing={pairing} race={race} />
        <button type="button" onClick={() => comparisonManagerOf(peek(run)).showChooser()}>
          {t.race.another}
        </button>
        <button type="button" onClick={() => void stopComparing(run)}>
          {t.compare.end}
        </button>
      </div>
      <section className="answer-strip">
        <div>
          <h2>{describeQuestion(pairing, race?.subject?.goal ?? null, t)}</h2>
          <AnswerSentences answer={answer} />
        </div>
        <FigureTable names={pairing.names} rows={rows} />
        <AnswerBars names={pairing.names} charts={answer?.charts ?? []} />
      </section>
      {notes.length > 0 && (
        <p className="note strip-notes">
          {notes.map((note) => (
            <span key={note}>{note} </span>
          ))}
        </p>
      )}
    </>
  )
}
