/** What the trace says of the part of the run that is in the picture. It is read again only when that may be another. */
import type { Run } from '../../run/run.ts'
import { type Cone, coneOf } from '../../trace/questions/causality.ts'
import { type Spell, spellsOf } from '../../trace/questions/infection.ts'
import type { StepName } from '../../trace/questions/lanes.ts'
import type { Beside } from '../beside.ts'
import { cutOffIn } from '../news/cut-off.ts'
import { horizonOf } from '../news/seen-news.ts'
import { type Content, contentOf } from './content.ts'
import { type EventMark, marksOf } from './marks.ts'
import type { Pane } from './plane.ts'

export interface Past {
  /** What happened in the pane. The answer is the same object as long as it is the same. */
  contentIn(pane: Pane): Shown
  /** What a step in the pane can know of, and be known by; the same object as long as it is the same. */
  coneIn(pane: Pane, step: StepName): Cone
  /** Who has the followed stamp, and since when; null when none is followed. */
  spells(): readonly Spell[] | null
}

export interface Shown {
  readonly content: Content
  readonly marks: readonly EventMark[]
}

/** Reads a run, which may stand beside another one. */
export function createPast(run: Run, beside: Beside | null): Past {
  /** What the traces say; it changes when a round is settled, or settled anew. */
  const pastKey = (): string => [run, ...(beside ? [beside.run] : [])].map(digestOf).join()
  const readContent = lastOf((pane: Pane): Shown => {
    const { trace, news, plan } = run
    const toTick = pane.fromTick + pane.spanTicks
    const content = contentOf({
      trace,
      news,
      fromTick: pane.fromTick,
      toTick,
      flightRounds: plan.flightRounds,
    })
    return { content, marks: marksOf(content, cutOffIn(run)) }
  })
  const readCone = lastOf((step: StepName, from: number, to: number) => coneOf(run.trace, step, { from, to }))

  return {
    contentIn(pane) {
      const key = `${pane.fromTick} ${pane.spanTicks} ${pastKey()} ${run.news.length}`
      return readContent(key, pane)
    },
    coneIn({ fromTick, spanTicks }, step) {
      const { ticksPerRound } = run.trace
      const from = Math.max(0, Math.floor(fromTick / ticksPerRound))
      // What was never shown is not told, neither as a number.
      const seenTick = Math.min(fromTick + spanTicks, horizonOf(run))
      const to = Math.ceil(seenTick / ticksPerRound)
      return readCone(`${step.round} ${step.order} ${from} ${to} ${pastKey()}`, step, from, to)
    },
    spells() {
      const { followed } = run.looks.get()
      const { trace } = run
      return followed && spellsOf(trace, followed.member, followed.stamp, trace.rounds * trace.ticksPerRound)
    },
  }
}

function digestOf({ trace }: Run): string {
  const { high, low } = trace.digestAt(trace.rounds * trace.ticksPerRound)
  return `${trace.nodes} ${trace.rounds} ${high} ${low}`
}

/** Answers as it did last, as long as the key is the same. */
function lastOf<Given extends readonly unknown[], Answer>(
  read: (...given: Given) => Answer,
): (key: string, ...given: Given) => Answer {
  let last: { readonly key: string; readonly answer: Answer } | null = null
  return (key, ...given) => {
    if (last?.key !== key) last = { key, answer: read(...given) }
    return last.answer
  }
}
