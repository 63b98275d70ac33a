/** The text that the page shows around its pictures, and without which a saved one would mislead. */
import type { Messages } from '../../../locales/index.ts'
import { compact } from '../../../model/figures/figure.ts'
import { standingsOf } from '../../../model/race/answer.ts'
import { describePairing } from '../../../model/race/pairing.ts'
import { describeQuestion } from '../../../model/race/question.ts'
import { type Both, mapBoth, readRace } from '../../../model/race/race.ts'
import { raceNotes } from '../../../model/race/race-notes.ts'
import { readAnswer } from '../../../model/race/read-answer.ts'
import { tableOf } from '../../../model/race/table.ts'
import type { Comparison } from '../../../session/comparison/comparison.ts'
import type { Run } from '../../../session/session.ts'
import { observerOf } from '../../../session/view-as.ts'

export interface PictureText {
  /** The presenter's own caption. */
  readonly title: string | null
  /** Says whose knowledge is shown, under View as. */
  readonly banner: string | null
  readonly race: RaceText | null
}

export interface RaceText {
  readonly question: string
  /** Each run's short name, which the answer uses, and its standing. */
  readonly standings: Both<string>
  readonly answer: string
  /** The values of the bars and of the table, one line for each figure. */
  readonly figures: readonly string[]
  readonly notes: readonly string[]
}

export function readPictureText(run: Run, race: RaceText | null, t: Messages): PictureText {
  const { caption, hideTruth } = run.viewState.get()
  const observer = observerOf(run)
  const banner = observer === null ? null : t.observer.heading(observer, !hideTruth)
  return { title: caption, banner, race }
}

/** Reads what the comparison's panel says. The runs must show the same time. A lesson's comparison has no answer. */
export function readRaceText(runs: Both<Run>, comparison: Comparison, t: Messages): RaceText | null {
  const pairing = comparison.brief ? null : describePairing(runs[0], comparison, t)
  if (!pairing) return null
  const { names } = pairing
  const race = readRace(...runs)
  const answer = readAnswer(race, pairing, t)
  const rows = [
    ...tableOf(race, answer, runs, t).main,
    ...answer.charts.map(({ title, bars }) => ({ label: title, values: mapBoth(bars, ({ text }) => text) })),
  ]
  return {
    question: describeQuestion(pairing, race.subject?.goal ?? null, t),
    standings: mapBoth(standingsOf(race, t), (standing, side) =>
      compact([names[side], standing?.text, standing?.falsePositives]).join(' · '),
    ),
    answer: compact([answer.gain, answer.price]).join(t.steps.space),
    figures: rows.map(
      ({ label, values }) =>
        `${label} — ${mapBoth(values, (value, side) => `${value} (${names[side]})`).join(' · ')}`,
    ),
    // A note that only gives a run's full name would repeat the picture's heading.
    notes: raceNotes(runs[0], race, answer, pairing, comparison, t).filter(
      (note) => !Object.values(pairing.fullNames).some((name) => note.endsWith(name)),
    ),
  }
}
