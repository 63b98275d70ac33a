/** Looks along a recording for the next thing that happens, and settles it further where it ends. */
import type { Problem } from '../../core/problem.ts'
import { messagePositions } from '../../trace/position.ts'
import type { News } from '../../trace/questions/news.ts'
import type { Recording } from '../recording.ts'
import type { Cursor } from './cursor.ts'
import type { WantedNews } from './player-state.ts'

/** After so many rounds without any, somebody should be told. */
const NEWS_ROUNDS = 2000

/** A quiet cluster is searched for so many rounds for a message. */
const MESSAGE_ROUNDS = 64
const BATCH_ROUNDS = 16

/** Goes back to right behind the news of a kind before this moment, or to the start when there were none. */
export async function backToNews(cursor: Cursor, isWanted: () => boolean): Promise<News | null> {
  const { cursorTick, wantedNews } = cursor.store.get()
  const found = cursor.recording.news.findLast(
    (news) => news.tick + 1 < cursorTick && isWantedNews(news, wantedNews),
  )
  await cursor.moveTo(found === undefined ? 0 : found.tick + 1, isWanted)
  return found ?? null
}

function isWantedNews({ kind }: News, wanted: WantedNews): boolean {
  return wanted === 'any' || kind === wanted
}

/**
 * Runs on to the next news of a kind, and right behind it. Whoever wants something else meanwhile need not wait for the
 * end of a long search: it ends when `isGoing` says so.
 */
export function goToNews(
  cursor: Cursor,
  isGoing: () => boolean,
  report: (problem: Problem) => void,
): Promise<News | null> {
  return cursor.patience.during(async () => {
    const { cursorTick, wantedNews } = cursor.store.get()
    const found = await nextNews(cursor.recording, cursorTick, wantedNews, isGoing)
    if (!isGoing()) return null
    if (found === null) report({ code: 'no-news', values: { rounds: NEWS_ROUNDS } })
    else await cursor.moveTo(found.tick + 1)
    return found
  })
}

/** The first news of a kind from a tick on; null when there is none for NEWS_ROUNDS, or nobody asks. */
async function nextNews(
  recording: Recording,
  fromTick: number,
  wanted: WantedNews,
  isGoing: () => boolean,
): Promise<News | null> {
  const first = Math.floor(fromTick / recording.trace.ticksPerRound)
  for (let rounds = 0; rounds <= NEWS_ROUNDS && isGoing(); rounds += BATCH_ROUNDS) {
    const found = recording.news.find((news) => news.tick >= fromTick && isWantedNews(news, wanted))
    if (found) return found
    await recording.settle(Math.max(first, recording.trace.rounds) + BATCH_ROUNDS, isGoing)
  }
  return null
}

/** The position after the next message, or before the last one when `way` is −1; where it is when there is none near. */
export async function nextMessage({ recording, store }: Cursor, way: number): Promise<number> {
  const { cursorTick } = store.get()
  const { trace } = recording
  const near = Math.floor(cursorTick / trace.ticksPerRound)
  for (let step = 0; step < MESSAGE_ROUNDS; step++) {
    const round = near + way * step
    if (round < 0) return 0
    await recording.settle(round + 1)
    await recording.bringBack(round)
    const positions = messagePositions(trace.wordsOf(round))
    // Going back, the position before the last message is the one after the message before it.
    const next =
      way > 0 ? positions.find((at) => at > cursorTick) : positions.findLast((at) => at < cursorTick)
    if (next !== undefined) return next
  }
  return cursorTick
}
