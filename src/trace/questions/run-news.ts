/** The news of a run as they are told: the trace alone does not know what is cut, nor what the protocol is for. */
import type { Plan } from '../../core/plan.ts'
import { type Declaration, detectsFailures } from '../../core/protocol.ts'
import type { Trace } from '../trace.ts'
import { cutSidesIn } from './cut-then.ts'
import type { News } from './news.ts'
import { newsOf } from './news-fold.ts'
import { sizesOf } from './sides.ts'

/**
 * What happened in a trace under a plan. A cluster that is cut has not converged, even if nobody is wrong yet: that is
 * told when the cut ends, if it is still so. Nor has one that finds nothing out about its members.
 */
function newsUnder(trace: Trace, plan: Plan, protocol: Pick<Declaration, 'beliefs'>): readonly News[] {
  const news = newsOf(trace)
  if (!detectsFailures(protocol)) return news.filter(({ kind }) => kind !== 'agreed')
  const cuts = plan.spans.filter(({ fault }) => fault.question === 'passage')
  if (cuts.length === 0) return news
  const sidesAt = cutSidesIn(news, plan)
  const isCut = (tick: number): boolean => sizesOf(sidesAt(tick)).length > 1
  const endTick = trace.rounds * trace.ticksPerRound
  const healed = [...new Set(cuts.map(({ until }) => until))].filter(
    (tick) => tick > 0 && tick < endTick && isCut(tick - 1) && !isCut(tick),
  )
  const late = news.flatMap((item) =>
    item.kind === 'agreed'
      ? healed.filter((tick) => item.tick < tick && tick < item.untilTick).map((tick) => ({ ...item, tick }))
      : [],
  )
  const told = news.filter((item) => item.kind !== 'agreed' || !isCut(item.tick))
  return late.length === 0 ? told : [...late, ...told].sort((a, b) => a.tick - b.tick)
}

/** The same for whoever asks at every frame: they are found anew when the trace has changed, or the plan is another. */
export function createRunNews(
  trace: Trace,
  protocol: Pick<Declaration, 'beliefs'>,
): (plan: Plan) => readonly News[] {
  let known: { readonly plan: Plan; readonly news: readonly News[] } | null = null
  const forget = (): void => {
    known = null
  }
  trace.listen({ append: forget, cut: forget })
  return (plan) => {
    if (known?.plan !== plan) known = { plan, news: newsUnder(trace, plan, protocol) }
    return known.news
  }
}
