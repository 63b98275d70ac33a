import { expect, test } from 'vitest'
import * as redisWire from '../../../src/sim/protocols/redis/messages.ts'
import { DECLARATIONS, PROTOCOLS } from '../../../src/sim/protocols/registry.ts'
import * as swimWire from '../../../src/sim/protocols/swim/messages.ts'
import { isolatedNode } from '../../support/isolated-node.ts'

const names = (list: readonly { readonly name: string }[]) => list.map(({ name }) => name)

test('both registries list the same protocols in the same order, with unique names', () => {
  expect(names(PROTOCOLS)).toEqual(names(DECLARATIONS))
  expect(new Set(names(PROTOCOLS)).size).toBe(PROTOCOLS.length)
})

test('each protocol matches its declaration', () => {
  PROTOCOLS.forEach((protocol, i) => {
    expect(protocol).toMatchObject(DECLARATIONS[i] as object)
  })
})

test('a message kind’s constant is its index in the declaration', () => {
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
  'a node of $name with no known members declares that it sends when it next wakes',
  (protocol) => {
    const node = isolatedNode(protocol, { nodes: 2 })
    expect(node.state.sendTick).toBe(node.state.wakeTick)
    node.at(1, 10)
    node.tick()
    expect(node.state.sendTick).toBe(node.state.wakeTick)
  },
)
