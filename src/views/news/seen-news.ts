import type { Run } from '../../run/run.ts'
import { showAt } from '../../trace/questions/horizon.ts'
import type { News } from '../../trace/questions/news.ts'
import { withTies } from '../../trace/questions/news-fold.ts'
import { useRefresh } from '../use-refresh.ts'

/** The news of a run as far as it has been shown. */
export interface SeenNews {
  readonly news: readonly News[]
  /** The furthest tick that was ever shown. What was computed ahead of it is not told. */
  readonly horizonTick: number
}

/** What happened so far, a few times a second. */
export function useSeenNews(run: Run): SeenNews {
  useRefresh(run)
  const horizonTick = horizonOf(run)
  return { news: withTies(run.trace, newsBefore(run.news, horizonTick)), horizonTick }
}

/** The furthest tick that was ever shown. */
export function horizonOf({ trace, frame }: Run): number {
  return showAt(trace, frame.tick)
}

/** News stand in the order of their ticks, and few of them lie ahead. */
function newsBefore(news: readonly News[], tick: number): readonly News[] {
  let end = news.length
  while (end > 0 && (news[end - 1] as News).tick >= tick) end--
  return end === news.length ? news : news.slice(0, end)
}
