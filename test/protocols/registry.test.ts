import { expect, test } from 'vitest'
import * as redisWire from '../../src/protocols/redis/wire.ts'
import { DECLARATIONS, PROTOCOLS } from '../../src/protocols/registry.ts'
import * as swimWire from '../../src/protocols/swim/wire.ts'
import { alone } from '../support/alone.ts'

const names = (list: readonly { readonly name: string }[]) => list.map(({ name }) => name)

test('every protocol stands in both lists, at the same place, and no two have one name', () => {
  expect(names(PROTOCOLS)).toEqual(names(DECLARATIONS))
  expect(new Set(names(PROTOCOLS)).size).toBe(PROTOCOLS.length)
})

test('a protocol runs by what is declared of it', () => {
  PROTOCOLS.forEach((protocol, i) => {
    expect(protocol).toMatchObject(DECLARATIONS[i] as object)
  })
})

test('the number of a message is its place among those of its protocol', () => {
  const numbers = [
    [swimWire, swimWire.SWIM_MESSAGES],
    [redisWire, redisWire.REDIS_MESSAGES],
  ] as const
  for (const [wire, messages] of numbers)
    for (const [at, { name }] of messages.entries()) {
      const constant = name === 'ack' && !('ACK' in wire) ? 'PONG' : name.toUpperCase().replaceAll('-', '_')
      expect((wire as Readonly<Record<string, unknown>>)[constant], name).toBe(at)
    }
})

test.each(PROTOCOLS)(
  'a node of $name that knows nobody says that it sends when it wakes next',
  (protocol) => {
    const node = alone(protocol, { nodes: 2 })
    expect(node.state.sendTick).toBe(node.state.wakeTick)
    node.at(1, 10)
    node.tick()
    expect(node.state.sendTick).toBe(node.state.wakeTick)
  },
)
