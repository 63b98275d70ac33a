import { expect, test, vi } from 'vitest'
import { LOCAL_REGISTRY } from '../../../../../src/sim/engine/registry.ts'
import { createDrain, DRAIN_MESSAGES } from '../../../../../src/sim/engine/workers/shard/drain.ts'
import { runShard } from '../../../../../src/sim/engine/workers/shard/shard-thread.ts'
import type { FromShard, Thread, ToShard } from '../../../../../src/sim/engine/workers/thread-messages.ts'
import { scenarioOf } from '../../../../support/play.ts'

test('a drain completes once when every peer has replied or ended, and at once without peers', () => {
  const lastWords = createDrain()
  const goOn = vi.fn()
  const asked: number[] = []
  lastWords.ask([4, 7], (peer) => asked.push(peer), goOn)
  expect(asked).toEqual([4, 7])
  lastWords.settle(7)
  lastWords.settle(9)
  expect(goOn).not.toHaveBeenCalled()
  lastWords.settle(4)
  lastWords.settle(4)
  expect(goOn).toHaveBeenCalledTimes(1)
  lastWords.ask([], () => undefined, goOn)
  expect(goOn).toHaveBeenCalledTimes(2)
})

test('a process reports its final state only after its peers have received its messages', async () => {
  const posted: FromShard[] = []
  const thread: Thread<ToShard, FromShard> = {
    onmessage: null,
    postMessage: (message) => posted.push(message),
  }
  const post = (data: ToShard, ports: readonly MessagePort[] = []) =>
    thread.onmessage?.({ data, ports } as MessageEvent<ToShard>)
  const { port1: peer, port2 } = new MessageChannel()
  const received: unknown[] = []
  peer.onmessage = ({ data }) => received.push(data)
  runShard(thread, () => LOCAL_REGISTRY)
  post({ type: 'begin', scenario: scenarioOf({ nodes: 3 }), shards: 3 })
  const starts = [{ start: { node: 0, tick: 0, firstSeq: 0 }, memory: null }]
  post({ type: 'open', window: 1, expect: 0, from: 0, until: 0, starts, opens: [] })
  expect(posted.splice(0)).toEqual([expect.any(Uint32Array)])
  post({ type: 'dialled', callers: [1] }, [port2])
  post({ type: 'end', nodes: [0], peers: [0, 1, 2] })
  await vi.waitFor(() => expect(received).toEqual([DRAIN_MESSAGES.request]))
  expect(posted).toEqual([])
  peer.postMessage(DRAIN_MESSAGES.response)
  await vi.waitFor(() => expect(posted).toMatchObject([{ type: 'memories' }]))
  peer.close()
})
