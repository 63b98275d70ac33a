import { afterEach, expect, test, vi } from 'vitest'
import { ALL_CAME } from '../../../src/fleet/shard/last-words.ts'
import { createPeers } from '../../../src/fleet/shard/peers.ts'
import { DummyWorker } from '../../support/dummy-worker.ts'

afterEach(() => {
  vi.unstubAllGlobals()
})

const block = Float64Array.of(7)

/** A shard that peer 1 has dialled, and the channel that it gets when it dials itself. */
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

test('a peer is dialled once, and not at all when it has dialled, until it has ended', () => {
  const { peers, theirs, port1, port2 } = open()
  expect(peers.post(1, block)).toBeNull()
  peers.hangUp(1)
  expect(peers.post(1, block)).toBe(port2)
  expect(peers.post(1, block)).toBeNull()
  expect([theirs.told, port1.told]).toEqual([[block], [block, block]])
})

test('where both dialled at once, a shard speaks through its own channel and hears both', () => {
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

test('a shard has been heard when each peer that it has a channel to has said so, or has ended', () => {
  const { peers, arrived, theirs } = open()
  const goOn = vi.fn()
  peers.post(2, block)
  peers.whenHeard([1, 2, 3], goOn)
  theirs.says(ALL_CAME.question)
  theirs.says(ALL_CAME.answer)
  expect([theirs.told, goOn.mock.calls]).toEqual([[ALL_CAME.question, ALL_CAME.answer], []])
  peers.hangUp(2)
  expect([goOn.mock.calls, arrived.mock.calls]).toEqual([[[]], []])
})
