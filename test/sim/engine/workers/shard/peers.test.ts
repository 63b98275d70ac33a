import { afterEach, expect, test, vi } from 'vitest'
import { DRAIN_MESSAGES } from '../../../../../src/sim/engine/workers/shard/drain.ts'
import { createPeers } from '../../../../../src/sim/engine/workers/shard/peers.ts'
import { DummyWorker } from '../../../../support/dummy-worker.ts'

afterEach(() => {
  vi.unstubAllGlobals()
})

const block = Float64Array.of(7)

/** A shard that peer 1 has connected to, and the channel that it gets when it connects itself. */
function open() {
  const [theirs, port1, port2] = [new DummyWorker(), new DummyWorker(), new DummyWorker()]
  vi.stubGlobal(
    'MessageChannel',
    class {
      port1 = port1
      port2 = port2
    },
  )
  const arrived = vi.fn()
  const peers = createPeers(arrived)
  peers.accept(1, theirs as never)
  return { peers, arrived, theirs, port1, port2 }
}

test('a channel to a peer is opened once, and not if the peer opened one, until it ends', () => {
  const { peers, theirs, port1, port2 } = open()
  expect(peers.post(1, block)).toBeNull()
  peers.hangUp(1)
  expect(peers.post(1, block)).toBe(port2)
  expect(peers.post(1, block)).toBeNull()
  expect([theirs.told, port1.told]).toEqual([[block], [block, block]])
})

test('if both connect at once, a shard sends on its own channel and listens on both', () => {
  const { peers, arrived, port1 } = open()
  const second = new DummyWorker()
  peers.post(2, block)
  peers.accept(2, second as never)
  peers.post(2, block)
  for (const port of [port1, second]) port.says(block)
  expect([second.told, arrived.mock.calls]).toEqual([
    [],
    [
      [7, block],
      [7, block],
    ],
  ])
})

test('a shard is drained when every connected peer has replied or ended', () => {
  const { peers, arrived, theirs } = open()
  const goOn = vi.fn()
  peers.post(2, block)
  peers.whenDrained([1, 2, 3], goOn)
  theirs.says(DRAIN_MESSAGES.request)
  theirs.says(DRAIN_MESSAGES.response)
  expect([theirs.told, goOn.mock.calls]).toEqual([[DRAIN_MESSAGES.request, DRAIN_MESSAGES.response], []])
  peers.hangUp(2)
  expect([goOn.mock.calls, arrived.mock.calls]).toEqual([[[]], []])
})
