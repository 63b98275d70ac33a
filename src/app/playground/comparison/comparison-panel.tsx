/** The side panel of a comparison: its question, the answer, and the figures and the chart that show it. */
import './comparison-panel.css'
import { useMemo } from 'react'
import type { Messages } from '../../../locales/index.ts'
import { readCrashChart } from '../../../model/crash-chart.ts'
import { isOver } from '../../../model/race/progress.ts'
import { type Both, type Race, readRace } from '../../../model/race/race.ts'
import { type Row, tableOf } from '../../../model/race/table.ts'
import { useLiveOn, useViewState } from '../../../model/use-run.ts'
import type { Comparison } from '../../../session/comparison/comparison.ts'
import { peek, type Run, type RunProps } from '../../../session/session.ts'
import { RoundButton } from '../../../ui/controls/round-button.tsx'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { Names } from '../../../ui/names.tsx'
import { stopComparing } from '../../../views/compare/compare-button.tsx'
import { comparisonManagerOf } from '../../../views/compare/comparison-manager.ts'
import { areInSync, summarizeDivergence } from '../../../views/compare/divergence.ts'
import { describeQuestion } from '../../../views/compare/question.ts'
import { raceNotes } from '../../../views/compare/race-notes.ts'
import { mayStart, startRace } from '../../../views/compare/start-race.ts'
import { readUpdateCurves, UpdateChart } from '../../../views/compare/update-chart.tsx'
import { describePairing, type Pairing, useBothRuns } from '../../../views/compare/use-comparison.ts'
import { CrashChart } from '../../../views/panel/crash-chart.tsx'
import { readAnswer } from './answer.ts'
import { MeasureButton } from './measure-button.tsx'

export function ComparisonPanel({ run: handle }: RunProps) {
  const run = useLiveOn(handle, ({ store }) => [store.get().scenario])
  const { scenario } = run.store.get()
  const t = useMessages()
  const manager = comparisonManagerOf(run)
  const { comparison, otherRun } = useStore(manager.store)
  const pairing = useMemo(
    () => comparison && describePairing(run, comparison, t, scenario),
    [run, comparison, t, scenario],
  )
  const shown = useBothRuns(
    run,
    otherRun,
    (...runs) => pairing && comparison && read(runs, pairing, comparison, t),
  )
  if (!comparison || !pairing) return null
  const { question, names } = pairing
  const { race = null, answer, table, chart, notes = [] } = shown ?? {}
  const subject = race?.subject ?? null
  return (
    <section className="comparison-panel" aria-busy={!otherRun || !areInSync(run, otherRun)}>
      <div className="comparison-main">
        <div className="comparison-question">
          <h2>{describeQuestion(pairing, subject?.goal ?? null, t)}</h2>
          <RoundButton icon="close" label={t.compare.end} onClick={() => void stopComparing(run)} />
        </div>
        <p className="comparison-answer" data-hold>
          {!answer && t.transport.computing}
          {answer?.lead && (
            <b>
              <Names>{answer.lead + t.steps.space}</Names>
            </b>
          )}
          {answer && <Names>{answer.details.join(t.steps.space)}</Names>}
        </p>
        <FigureTable names={names} rows={table?.main ?? []} />
        <div className="comparison-evidence" data-hold>
          {chart}
          {notes.map((note) => (
            <p key={note} className="note">
              <Names>{note}</Names>
            </p>
          ))}
        </div>
        <div className="comparison-buttons">
          <RaceButton run={run} comparison={comparison} pairing={pairing} race={race} />
          <button type="button" onClick={() => manager.showChooser()}>
            {t.race.another}
          </button>
          <MeasureButton
            run={run}
            pairing={pairing}
            goal={subject?.goal ?? question.goal}
            hasDiedOut={
              subject?.goal === 'spread' &&
              Boolean(race?.results.some(({ progress }) => progress?.isAbandoned))
            }
          />
        </div>
      </div>
      <details className="fold">
        <summary>{t.race.more}</summary>
        <FigureTable names={names} rows={table?.more ?? []} />
        <p className="note compare-divergence" data-hold>
          {shown?.divergence}
        </p>
        <p className="note">{t.compare.marksHint}</p>
      </details>
    </section>
  )
}

/** Everything that depends on the cursor, read at one time. */
function read(runs: Both<Run>, pairing: Pairing, comparison: Comparison, t: Messages) {
  const [run, otherRun] = runs
  const { names } = pairing
  const race = readRace(run, otherRun)
  const { subject } = race
  const chart =
    subject?.goal === 'spread' ? (
      <UpdateChart curves={readUpdateCurves(runs, subject.update, race)} names={names} />
    ) : (
      subject && (
        <CrashChart
          node={subject.node}
          data={readCrashChart(runs, subject.goal, subject.node)}
          names={names}
        />
      )
    )
  return {
    race,
    answer: readAnswer(race, pairing, t),
    table: tableOf(race, runs, t),
    chart,
    notes: raceNotes(run, race, pairing, comparison, t),
    divergence: summarizeDivergence(run, otherRun, t),
  }
}

function FigureTable({ names, rows }: { readonly names: Both<string>; readonly rows: readonly Row[] }) {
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
          {rows.map(({ label, title, values, areWrong }) => (
            <tr key={label}>
              <th scope="row" title={title}>
                <Names>{label}</Names>
              </th>
              {values.map((value, side) => (
                <td key={names[side]} className={areWrong?.[side] ? 'wrong' : undefined}>
                  {value}
                </td>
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

/** One button for whatever the race needs next, so that the keyboard's focus stays on it. */
function RaceButton({ run, comparison, pairing: { question }, race }: RaceButtonProps) {
  const { buttons } = useMessages().race
  const isUnderWay =
    race === null || (race.subject && !race.results.every(({ progress }) => isOver(progress)))
  const addsFault = race !== null && !race.subject && question.goal !== 'spread'
  const isAllowed = useViewState(run, (viewState) => mayStart(viewState, addsFault))
  if (!isAllowed || (question.goal === null && !race?.subject)) return null
  const start = question.goal === 'spread' ? buttons.follow : buttons.kill
  const play = (): void => {
    if (isUnderWay) comparisonManagerOf(peek(run)).playUntilBothFinish()
    else void startRace(peek(run), { difference: comparison, rerun: null }, race?.subject?.goal)
  }
  return (
    <button type="button" onClick={play}>
      <Icon name="play" /> {isUnderWay ? buttons.finish : race?.subject ? buttons.again : start}
    </button>
  )
}
