/** Counts the messages that were sent, delivered and dropped in each window. */
import { DROP, GONE, headWord, LINK_COPY } from '../../core/event.ts'
import {
  isDuplicatePosting,
  isStreamPosting,
  postingDropReason,
  postingReceiver,
  type TickWindow,
  type WindowReport,
} from '../tick-window.ts'
import type { Lookahead } from './lookahead.ts'
import type { NodeStatus, Roster } from './roster.ts'
import type { TraceWriter } from './trace-writer.ts'
import { NO_LIFE, type Traffic } from './traffic.ts'

export interface MessageAccounting {
  /** Records a node's sent messages and its next wake tick. */
  record(account: WindowReport): void
  /** Resolves the messages that were due in a window: read, dropped or still waiting. */
  closeWindow(window: TickWindow): void
}

/** `life` values from here downwards mark a message that the network drops. */
const LOST_LIFE = NO_LIFE - 1

/** A dropped message. */
interface Lost {
  readonly from: number
  readonly seq: number
  readonly to: number
  readonly dueTick: number
  readonly reason: number
}

export function createMessageAccounting(
  roster: Roster,
  traffic: Traffic,
  writer: TraceWriter,
  { firstActive }: Pick<Lookahead, 'firstActive'>,
): MessageAccounting {
  const { nodes } = roster
  return {
    record({ node, posted, wakeTick, sendTick, quitTick }) {
      const sender = nodes[node] as NodeStatus
      for (let i = 0; i < posted.length; i += 2) {
        const posting = posted[i] as number
        const to = postingReceiver(posting)
        const seq = isDuplicatePosting(posting) ? sender.nextSeq - 1 + LINK_COPY : sender.nextSeq++
        const receiver = nodes[to] as NodeStatus
        const lost = postingDropReason(posting)
        const life = lost >= 0 ? LOST_LIFE - lost : receiver.up ? receiver.life : NO_LIFE
        const row = { from: node, seq, to, life, isStream: isStreamPosting(posting) ? 1 : 0 }
        traffic.post(posted[i + 1] as number, row)
      }
      Object.assign(sender, { wakeTick, sendTick, quitTick })
    },

    closeWindow({ from: now, until, opens }) {
      // A resumed node reads its whole backlog at once, even if it is slow and its next active tick is later.
      const thawed = new Set(opens.flatMap((open) => (open.thawed ? [open.node] : [])))
      const isRead = (node: number, dueTick: number): boolean =>
        firstActive(node, dueTick, now) < until || (dueTick <= now && thawed.has(node))
      for (const { node } of opens) traffic.read(node, (dueTick) => isRead(node, dueTick))
      const unread: Lost[] = []
      traffic.eachBefore(until, (row, dueTick) => {
        const { from, seq, to, life } = row
        if (life <= LOST_LIFE) unread.push({ from, seq, to, dueTick, reason: LOST_LIFE - life })
        else if (!roster.isAlive(to, life)) unread.push({ from, seq, to, dueTick, reason: GONE })
        else if (!isRead(to, dueTick)) traffic.wait(row, dueTick)
      })
      traffic.forgetBefore(until)
      for (const { from, seq, to, dueTick, reason } of unread.sort(bySender))
        writer.note(dueTick, headWord(DROP, to, reason), from, seq)
    },
  }
}

function bySender(a: Lost, b: Lost): number {
  return a.from - b.from || a.seq - b.seq
}
