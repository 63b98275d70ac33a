import { describe, expect, test } from 'vitest'
import { createEventQueue } from '../../../../src/sim/core/actions/scheduled-events.ts'
import type { Message } from '../../../../src/sim/core/protocol.ts'
import { MANUAL_COPY } from '../../../../src/sim/core/records/event.ts'
import { createInbox } from '../../../../src/sim/engine/node/mailbox.ts'

const message = (dueTick: number, from: number, seq: number): Message => ({
  from,
  to: 0,
  seq,
  kind: 0,
  body: 'body',
  bytes: 8,
  sentTick: 0,
  dueTick,
})
const nameOf = ({ dueTick, from, seq }: Message) => `${dueTick} ${from}/${seq}`

/** An inbox of three messages, and what is read from it up to a tick. */
function opened() {
  const inbox = createInbox([message(9, 1, 0)])
  inbox.put(message(7, 2, 4))
  inbox.put(message(7, 1, 5))
  const read = (tick: number): string[] => {
    inbox.sort()
    const names: string[] = []
    for (let next = inbox.takeDue(tick); next !== undefined; next = inbox.takeDue(tick))
      names.push(nameOf(next))
    return names
  }
  return { inbox, read }
}

describe('the inbox of a node', () => {
  test('is read by due tick, sender and sequence number, and never early', () => {
    const { inbox, read } = opened()
    expect(read(6)).toEqual([])
    expect(inbox.dueTick).toBe(7)
    expect(read(8)).toEqual(['7 1/5', '7 2/4'])
    inbox.put(message(8, 3, 0))
    expect(read(9)).toEqual(['8 3/0', '9 1/0'])
    expect(inbox.dueTick).toBe(Number.POSITIVE_INFINITY)
  })

  test('applies message faults', () => {
    const { inbox, read } = opened()
    const upper = (body: unknown) => String(body).toUpperCase()
    const of1 = { from: 1, seq: 5 }
    expect(inbox.edit({ ...of1, does: 'copy', dueTick: 12 }, upper)).toBe(true)
    expect(inbox.edit({ ...of1, does: 'move', dueTick: 10 }, upper)).toBe(true)
    expect(inbox.edit({ from: 2, seq: 4, does: 'drop' }, upper)).toBe(true)
    expect(inbox.edit({ from: 1, seq: 0, does: 'flip', subject: 0, bit: 0 }, upper)).toBe(true)
    expect(inbox.edit({ from: 1, seq: 4, does: 'drop' }, upper), 'there is none of that name').toBe(false)
    expect(inbox.all().map(({ body }) => body)).toEqual(expect.arrayContaining(['BODY', 'body', 'body']))
    expect(read(99)).toEqual(['9 1/0', '10 1/5', `12 1/${5 + MANUAL_COPY}`])
  })
})

test('the event queue yields each item once when due, and skips those before its start', () => {
  const coming = createEventQueue(
    [3, 5, 5, 9].map((at, name) => ({ at, name })),
    5,
  )
  expect([coming.nextTick, coming.take(4)]).toEqual([5, null])
  expect([coming.take(5), coming.take(6), coming.take(8)].map((item) => item?.name)).toEqual([
    1,
    2,
    undefined,
  ])
  expect([coming.nextTick, coming.take(9)?.name, coming.take(99)]).toEqual([9, 3, null])
  expect(coming.nextTick).toBe(createEventQueue([], 0).nextTick)
})
