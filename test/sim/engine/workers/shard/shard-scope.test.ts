import { afterEach, expect, test, vi } from 'vitest'
import { unpackReports } from '../../../../../src/sim/engine/workers/shard/packing.ts'
import { DummyWorker, turn } from '../../../../support/dummy-worker.ts'
import { play, scenarioOf } from '../../../../support/play.ts'

const scripts = import.meta.glob('../../../../../src/sim/engine/**/*.worker.ts')

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

/** Runs a worker script in this thread, keeping the globals it would remove, which other tests need. */
async function start(name: string) {
  const thread = new DummyWorker()
  const events = new EventTarget()
  vi.stubGlobal('self', thread)
  vi.stubGlobal('addEventListener', events.addEventListener.bind(events))
  const [{ defineProperty }, { deleteProperty }] = [Object, Reflect]
  Reflect.deleteProperty = () => true
  Object.defineProperty = (target, key, how) =>
    key === 'constructor' && how.value === undefined ? target : defineProperty(target, key, how)
  try {
    await Object.entries(scripts).find(([path]) => path.endsWith(`/${name}.worker.ts`))?.[1]()
  } finally {
    Reflect.deleteProperty = deleteProperty
    Object.defineProperty = defineProperty
  }
  return { thread, events }
}

/** A newly contributed protocol need not have its own script. */
const shards = Object.keys(scripts).flatMap((path) => /\/scripts\/(.+)\.worker/.exec(path)?.slice(1) ?? [])

test('the single-protocol scripts are found', () => {
  expect(shards).toEqual(expect.arrayContaining(['timestamps', 'swim']))
})

test.each([...shards.map((name) => [name, name]), ['shard', 'swim']])(
  'the script %s runs nodes of %s, and reports its rejections',
  async (name, protocol) => {
    const { thread, events } = await start(name)
    thread.says({ type: 'begin', scenario: scenarioOf({ protocol, nodes: 3 }), shards: 1 })
    const starts = [{ start: { node: 1, tick: 0, firstSeq: 0 }, memory: null }]
    thread.says({ type: 'open', window: 1, expect: 0, from: 0, until: 1, starts, opens: [{ node: 1 }] })
    await turn()
    expect(unpackReports(thread.told.shift() as Uint32Array).reports).toMatchObject([{ node: 1 }])
    events.dispatchEvent(Object.assign(new Event('unhandledrejection'), { reason: 'why' }))
    expect(thread.told).toEqual([{ type: 'rejected', message: 'why' }])
  },
)

test('the trial worker responds with the rounds, or fails if they cannot be run', async () => {
  const { thread } = await start('trial')
  const scenario = scenarioOf({ nodes: 3 })
  thread.says({ id: 0, method: 'run', args: [{ scenario, rounds: 2 }] })
  thread.says({ id: 1, method: 'run', args: [{ scenario: { ...scenario, protocol: 'none' }, rounds: 2 }] })
  await turn()
  expect(thread.told).toEqual([
    { type: 'result', id: 0, value: play(scenario, 2) },
    { type: 'failed', message: expect.any(String) },
  ])
})

test('the coordinator worker listens and sends heartbeats', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout'] })
  const { thread } = await start('coordinator')
  expect(thread).toMatchObject({ told: [{ type: 'heartbeat' }], onmessage: expect.any(Function) })
})

test('the follow worker listens and sends nothing unprompted', async () => {
  const { thread } = await start('follow')
  expect(thread).toMatchObject({ told: [], onmessage: expect.any(Function) })
})
