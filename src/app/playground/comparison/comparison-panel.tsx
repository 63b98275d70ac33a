/** The side panel of a comparison: its question, the answer with its bars, and the other figures. */
import './comparison-panel.css'
import { useMemo } from 'react'
import { MeasureButton } from '../../../features/experiments/page/measure-button.tsx'
import type { Messages } from '../../../locales/index.ts'
import { readCrashChart } from '../../../model/crash-chart.ts'
import { comparisonManagerOf } from '../../../model/race/comparison-manager.ts'
import { areInSync, summarizeDivergence } from '../../../model/race/divergence.ts'
import { describePairing, type Pairing } from '../../../model/race/pairing.ts'
import { describeQuestion } from '../../../model/race/question.ts'
import { type Both, readRace } from '../../../model/race/race.ts'
import { notesOnDetection, raceNotes } from '../../../model/race/race-notes.ts'
import { readAnswer } from '../../../model/race/read-answer.ts'
import { tableOf } from '../../../model/race/table.ts'
import { readUpdateCurves } from '../../../model/race/update-curves.ts'
import { useLiveOn } from '../../../model/use-run.ts'
import type { Comparison } from '../../../session/comparison/comparison.ts'
import type { Run, RunProps } from '../../../session/session.ts'
import { SUSPECT } from '../../../sim/core/members/belief.ts'
import { RoundButton } from '../../../ui/controls/round-button.tsx'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { WholeWords } from '../../../ui/whole-words.tsx'
import { AnswerBars } from '../../../views/compare/answer-bars.tsx'
import { stopComparing } from '../../../views/compare/compare-button.tsx'
import { AnswerSentences, FigureTable, RaceButton } from '../../../views/compare/race-answer.tsx'
import { UpdateChart } from '../../../views/compare/update-chart.tsx'
import { useBothRuns } from '../../../views/compare/use-both-runs.ts'
import { CrashChart } from '../../../views/panel/crash-chart.tsx'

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
        <AnswerSentences answer={answer} />
        <FigureTable names={names} rows={table?.main ?? []} />
        <AnswerBars names={names} charts={answer?.charts ?? []} />
        <div className="comparison-evidence" data-hold>
          <Notes notes={notes} />
          {chart}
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
        <Notes notes={shown?.moreNotes ?? []} />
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
  const answer = readAnswer(race, pairing, t)
  const chart =
    subject?.goal === 'spread' ? (
      <UpdateChart curves={readUpdateCurves(runs, subject.update, race)} names={names} />
    ) : (
      subject &&
      runs.some(suspectsFirst) && (
        <CrashChart
          node={subject.node}
          data={readCrashChart(runs, subject.goal, subject.node)}
          names={names}
        />
      )
    )
  return {
    race,
    answer,
    table: tableOf(race, answer, runs, t),
    chart,
    notes: raceNotes(run, race, answer, pairing, comparison, t),
    moreNotes: notesOnDetection(race, pairing, t),
    divergence: summarizeDivergence(run, otherRun, t),
  }
}

/** Otherwise a chart of beliefs would only repeat the bar of the time. */
function suspectsFirst({ protocol, schedule }: Run): boolean {
  return protocol.beliefs.includes(SUSPECT) && schedule.scenario.params.suspicion !== false
}

function Notes({ notes }: { readonly notes: readonly string[] }) {
  return notes.map((note) => (
    <p key={note} className="note">
      <WholeWords>{note}</WholeWords>
    </p>
  ))
}
