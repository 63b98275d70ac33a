/**
 * Drives a host by real time. A tick is opened when something is due in it: a timer, or a message that has come in. Ticks
 * that have gone by meanwhile are not made up for: the host goes on as after a pause, with the timers that are overdue
 * first, as a process does that was stopped and continued.
 */
import { NEVER } from '../core/clock.ts'
import type { Message } from '../core/protocol.ts'
import type { Host } from '../fleet/node/host.ts'
import type { RealClock } from './clock.ts'
import { SELF } from './members/book.ts'
import type { Heard } from './translate-in.ts'

export interface Drive {
  /** Hands the node a message, which it reads as soon as it can. */
  hear(from: number, heard: Heard): void
  /** Lets the node say good-bye, after which it does nothing more. */
  leave(): void
}

export interface DriveOptions {
  readonly host: Host
  readonly clock: RealClock
  /** The member through which the node joins; left out, it waits for others to join. */
  readonly through?: number | undefined
  deliver(message: Message): void
  /** Called after each tick that was opened. */
  look(): void
  /** Called when there are no more ticks: of a millisecond each they last for 24 days. */
  over(): void
}

/** Starts the node. */
export function drive({ host, clock, through, deliver, look, over }: DriveOptions): Drive {
  /** Ticks before this one are over. */
  let opened = 0
  let seq = 0
  let hasLeft = false
  const now = (): number => Math.max(opened, clock.tick())
  const turn = (): void => {
    const tick = now()
    if (tick >= NEVER - 1) {
      over()
      return
    }
    const { messages, wakeTick } = host.open({ from: tick, until: tick + 1 }, { thawed: true })
    opened = tick + 1
    for (const message of messages) deliver(message)
    look()
    plan(wakeTick)
  }
  const plan = (tick: number): void => clock.wakeAt(Math.max(tick, opened), turn)

  host.start({ tick: opened, firstSeq: 0, ...(through === undefined ? {} : { through }) }, null)
  plan(opened)
  return {
    hear(from, heard) {
      if (hasLeft) return
      host.receive({ from, to: SELF, seq: seq++, ...heard, bytes: 0, sentTick: opened, dueTick: opened })
      plan(opened)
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
