import { NEVER } from '../core/clock.ts'
import type { Message } from '../core/protocol.ts'
import type { Host } from '../fleet/node/host.ts'
import type { RealClock } from './clock.ts'
import { SELF } from './members/book.ts'
import type { IncomingSwimMessage } from './translate-in.ts'

export interface RealTimeDriver {
  /** Queues a message for the node to handle as soon as possible. */
  receive(from: number, incoming: IncomingSwimMessage): void
  /** Makes the node announce that it is leaving, and stops it. */
  leave(): void
}

export interface DriverOptions {
  readonly host: Host
  readonly clock: RealClock
  /** The member to join through. Without one, the node waits for others to join it. */
  readonly through?: number | undefined
  deliver(message: Message): void
  /** Called after each tick that ran. */
  afterTick(): void
  /** Called when the tick counter runs out, after 24 days at one tick per millisecond. */
  onTicksExhausted(): void
}

/**
 * Starts a host and drives it in real time. A tick runs only when a timer or a message is due. Missed ticks
 * are not replayed: the host resumes as after a pause, overdue timers first, like a process that was stopped
 * and continued.
 */
export function startDriver({
  host,
  clock,
  through,
  deliver,
  afterTick,
  onTicksExhausted,
}: DriverOptions): RealTimeDriver {
  /** The first tick that has not run yet. */
  let opened = 0
  let seq = 0
  let hasLeft = false
  const now = (): number => Math.max(opened, clock.tick())
  const runTick = (): void => {
    const tick = now()
    if (tick >= NEVER - 1) {
      onTicksExhausted()
      return
    }
    const { messages, wakeTick } = host.open({ from: tick, until: tick + 1 }, { thawed: true })
    opened = tick + 1
    for (const message of messages) deliver(message)
    afterTick()
    scheduleTick(wakeTick)
  }
  const scheduleTick = (tick: number): void => clock.wakeAt(Math.max(tick, opened), runTick)

  host.start({ tick: opened, firstSeq: 0, ...(through === undefined ? {} : { through }) }, null)
  scheduleTick(opened)
  return {
    receive(from, incoming) {
      if (hasLeft) return
      host.receive({ from, to: SELF, seq: seq++, ...incoming, bytes: 0, sentTick: opened, dueTick: opened })
      scheduleTick(opened)
    },
    leave() {
      hasLeft = true
      clock.stop()
      const tick = now()
      for (const message of host.open({ from: tick, until: tick }, { leaves: true }).messages)
        deliver(message)
    },
  }
}
