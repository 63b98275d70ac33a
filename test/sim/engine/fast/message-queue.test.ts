import { describe, expect, test } from 'vitest'
import type { Message, Transport } from '../../../../src/sim/core/protocol.ts'
import { LINK_COPY } from '../../../../src/sim/core/records/event.ts'
import { NEVER } from '../../../../src/sim/core/time/clock.ts'
import { createMessageQueue, type MessageQueue } from '../../../../src/sim/engine/fast/message-queue.ts'

const sent = (from: number, to: number, seq: number, transport: Transport = 'datagram'): Message => ({
  from,
  to,
  seq,
  kind: 1,
  body: `${from}/${seq}`,
  bytes: 20,
  transport,
  sentTick: 4,
  dueTick: 6,
})

/** What the nodes read, by node. */
function readAll(flights: MessageQueue, nodes: number): unknown[][] {
  return Array.from({ length: nodes }, (_, node) => {
    const read: unknown[] = []
    for (let message = flights.takeFor(node); message; message = flights.takeFor(node))
      read.push(message.body)
    return read
  })
}

describe('in-flight messages', () => {
  test('come out unchanged at their due tick', () => {
    const flights = createMessageQueue(3, [sent(2, 1, 7, 'stream')])
    expect(flights.nextTick()).toBe(6)
    flights.open(5)
    expect(flights.takeFor(1)).toBeNull()
    flights.open(6)
    expect(flights.takeFor(1)).toEqual(sent(2, 1, 7, 'stream'))
    expect(flights.nextTick()).toBe(NEVER)
  })

  test('are read by sender and sequence number, whenever they were sent', () => {
    const flights = createMessageQueue(3)
    const copy = LINK_COPY + 1
    for (const [from, to, seq] of [
      [2, 0, 5],
      [1, 0, copy],
      [1, 0, 3],
      [1, 2, 4],
      [0, 2, 9],
      [1, 0, 2],
    ] as const)
      flights.put(sent(from, to, seq))
    flights.open(6)
    expect(readAll(flights, 3)).toEqual([['1/2', '1/3', `1/${copy}`, '2/5'], [], ['0/9', '1/4']])
  })

  test('are lost with their receiver, and streams also with their sender', () => {
    const flights = createMessageQueue(3)
    for (const message of [sent(0, 1, 1), sent(1, 0, 1), sent(1, 2, 2, 'stream'), sent(2, 0, 1, 'stream')])
      flights.put(message)
    flights.hangUp(1)
    expect([...flights.bodies()]).toEqual(['1/1', '2/1'])
  })

  test('can be of any number', () => {
    const flights = createMessageQueue(2)
    for (let seq = 100; seq > 0; seq--) flights.put(sent(0, 1, seq))
    flights.open(6)
    const all = Array.from({ length: 100 }, (_, i) => `0/${i + 1}`)
    expect(readAll(flights, 2)).toEqual([[], all])
  })
})
