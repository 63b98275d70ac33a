/** Decides what a screen reader is told about a comparison, given what it has been told already. */
import type { Messages } from '../../../locales/index.ts'
import { type BarChart, standingsOf } from '../../../model/race/answer.ts'
import type { Pairing } from '../../../model/race/pairing.ts'
import { describeQuestion } from '../../../model/race/question.ts'
import { type Both, type Race, readRace } from '../../../model/race/race.ts'
import { readAnswer } from '../../../model/race/read-answer.ts'
import { readWholeCluster } from '../../../model/read.ts'
import { describeFailedSearch } from '../../../model/simulated/current-step.ts'
import type { Run } from '../../../session/session.ts'
import { describePosition, motionOf } from '../../notices/narrator.ts'

interface Shown {
  /** It must have caught up with the first run. */
  readonly otherRun: Run
  readonly pairing: Pairing
  /** Whether the panel with the comparison's buttons is shown. */
  readonly hasPanel: boolean
  /** Whether the user has asked to hear the question and its answer again. */
  readonly isRepeated?: boolean
  readonly t: Messages
}

/**
 * Creates a function that returns what is new since its last call: the question, an answer that has changed, or else
 * how both runs stand after a step.
 */
export function createComparisonNarrator(run: Run): (shown: Shown) => string {
  const { store } = run.player
  let last = { player: store.get(), question: '', result: '' }
  return ({ otherRun, pairing, hasPanel, isRepeated, t }) => {
    const player = store.get()
    const motion = motionOf(player)
    const race = readRace(run, otherRun)
    const { gain, price, charts } = readAnswer(race, pairing, t)
    const details = price === null ? [] : [price, ...charts.map((chart) => describeChart(chart, pairing, t))]
    const times = charts.find(({ figure }) => figure === 'time')?.bars.map(({ text }) => text)
    const result = gain === null ? '' : `${gain} ${times}`
    const versus = t.happened.joined([t.race.versus(...pairing.names)])
    const question = `${versus} ${describeQuestion(pairing, race.subject?.goal ?? null, t)}`
    const isAtRest = typeof motion === 'number'
    const hasMoved = motion !== motionOf(last.player)
    const sentences: (string | null)[] = []
    if (hasMoved) sentences.push(isAtRest ? describePosition(run, t) : t.transport.playing[motion])
    const isAsked = question !== last.question || isRepeated
    if (isAsked) sentences.push(question, hasPanel && !isRepeated ? t.guide.keyToButtons : null)
    // The details change with every round, so they are said only with a new result.
    if (isAsked || (result !== '' && result !== last.result)) sentences.push(gain, ...details)
    else if (hasMoved && isAtRest) sentences.push(...describeRuns([run, otherRun], race, pairing, t))
    else if (player.report !== last.player.report) sentences.push(describeFailedSearch(run, t))
    last = { player, question, result }
    return sentences.filter(Boolean).join(' ')
  }
}

function describeChart({ title, bars }: BarChart, { names }: Pairing, t: Messages): string {
  return t.race.bars.spoken(
    title,
    bars.map(({ text }, side) => t.race.chart.point(names[side] as string, text)),
  )
}

/** Gives each run's standing in the race. Without a race, or for a single message, it gives the captions. */
function describeRuns(runs: Both<Run>, race: Race, { names }: Pairing, t: Messages): string[] {
  const standings = runs[0].player.store.get().lastMove === 'message' ? [] : standingsOf(race, t)
  return runs.map((run, side) => {
    const standing = standings[side]
    const text = standing
      ? t.happened.joined([standing.text, standing.falsePositives ?? []].flat())
      : (readWholeCluster(run, t)?.caption().text ?? '')
    return t.race.chart.point(names[side] as string, text)
  })
}
