import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import type { Crash } from '../../../../src/sim/engine/engine.ts'
import type { RpcMessage, RpcRequest } from '../../../../src/sim/engine/workers/rpc.ts'
import { createWorkerEngine } from '../../../../src/sim/engine/workers/worker-engine.ts'
import { FLOODS } from '../../../support/floods.ts'
import { openLocalRun, stateOf } from '../../../support/open-run.ts'
import { play, scenarioOf } from '../../../support/play.ts'
import { stubPage } from '../../../support/threads.ts'

/** A stub coordinator that responds on demand. */
class Dummy {
  readonly told: RpcRequest[] = []
  isEnded = false
  onmessage: ((event: { data: RpcMessage<Crash> }) => void) | null = null
  onerror: ((event: { message: string }) => void) | null = null
  constructor() {
    dummies.push(this)
  }
  postMessage(message: RpcRequest): void {
    this.told.push(message)
  }
  terminate(): void {
    this.isEnded = true
  }
}

let dummies: Dummy[] = []
let leave: () => void
const scenario = scenarioOf({ nodes: 3 })

/** Flushes all pending work. */
const pause = (): Promise<void> => new Promise((done) => setTimeout(done, 5))

beforeEach(() => {
  dummies = []
  vi.stubGlobal('Worker', Dummy)
  vi.stubGlobal('location', { href: 'http://here/' })
  vi.stubGlobal('origin', 'http://here')
  leave = stubPage()
})

afterEach(() => {
  leave()
  vi.unstubAllGlobals()
})

test.each([
  ['says so', (one: Dummy) => one.onmessage?.({ data: { type: 'failed', message: 'lost' } })],
  ['throws', (one: Dummy) => one.onerror?.({ message: 'lost' })],
])('a run whose coordinator is lost, and %s, stays as it was and can be reset', async (_, lose) => {
  const run = openLocalRun(scenario, { startEngine: createWorkerEngine })
  await pause()
  const [first] = dummies as [Dummy]
  expect(first.told.map(({ method }) => method)).toEqual(['begin', 'advance'])
  const stepped = run.player.step(5)
  lose(first)
  await stepped
  await run.act({ kind: 'kill', node: 1 })
  expect(stateOf(run)).toMatchObject({ status: 'failed', cursorTick: 0 })
  const reset = run.reset()
  await pause()
  const [, second] = dummies as [Dummy, Dummy]
  second.onmessage?.({ data: { type: 'result', id: 1, value: play(scenario, 1) } })
  await reset
  const kept = { ...scenario, actions: [{ kind: 'kill', node: 1 }] }
  expect(stateOf(run)).toMatchObject({ status: 'ready', settledRounds: 1, scenario: kept })
})

describe('a coordinator', () => {
  const open = (first = scenario) => {
    const failures: string[] = []
    const engine = createWorkerEngine(first, {
      crashed: () => undefined,
      failed: (message) => failures.push(message),
    })
    return { engine, failures, coordinator: dummies.at(-1) as Dummy }
  }

  test('that never sends a heartbeat has failed to start, and pending calls resolve', async () => {
    vi.useFakeTimers()
    const { engine, failures, coordinator } = open()
    const rounds = engine.advance(1)
    await vi.advanceTimersByTimeAsync(61_000)
    expect(await rounds).toEqual([])
    expect({ failures, isEnded: coordinator.isEnded }).toEqual({ failures: ['no answer'], isEnded: true })
    vi.useRealTimers()
  })

  test('may be silent for two minutes while it replays a script’s flood, but not for ever', async () => {
    vi.useFakeTimers()
    const { failures } = open(scenarioOf(FLOODS[0].scenario))
    await vi.advanceTimersByTimeAsync(120_000)
    expect(failures).toEqual([])
    await vi.advanceTimersByTimeAsync(121_000)
    expect(failures).toEqual(['no answer'])
    vi.useRealTimers()
  })

  test('may take any time while it sends heartbeats', async () => {
    vi.useFakeTimers()
    const { failures, coordinator } = open()
    for (let beat = 0; beat < 60; beat++) {
      coordinator.onmessage?.({ data: { type: 'heartbeat' } })
      await vi.advanceTimersByTimeAsync(5000)
    }
    expect(failures).toEqual([])
    vi.useRealTimers()
  })

  test('ends on pagehide, even if the browser caches the page', () => {
    const { failures, coordinator } = open()
    leave()
    expect({ failures, isEnded: coordinator.isEnded }).toEqual({ failures: [], isEnded: true })
  })
})

describe('the worker engine', () => {
  const open = () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    const listener = { crashed: vi.fn(), failed: vi.fn() }
    const engine = createWorkerEngine(scenario, listener)
    const coordinator = dummies[0] as Dummy
    return {
      ...listener,
      engine,
      coordinator,
      say: (data: RpcMessage<Crash>) => coordinator.onmessage?.({ data }),
    }
  }
  afterEach(() => {
    vi.useRealTimers()
  })

  test('matches each response to its call, and forwards crashes', async () => {
    const { engine, coordinator, say, crashed } = open()
    const answers = Promise.all([engine.advance(1, false, true), engine.fork(scenario, 50)])
    expect(coordinator.told.slice(1)).toMatchObject([
      { id: 1, method: 'advance', args: [1, false, true] },
      { id: 2, method: 'fork', args: [scenario, 50] },
    ])
    const crash = { nodes: [1], tick: 3, message: 'why' }
    say({ type: 'result', id: 2, value: 5 })
    say({ type: 'event', event: crash })
    say({ type: 'result', id: 1, value: [] })
    expect([await answers, crashed.mock.calls]).toEqual([[[], 5], [[crash]]])
  })

  test('is lost after 61 silent seconds, and then returns empty results without posting', async () => {
    const { engine, coordinator, failed } = open()
    vi.advanceTimersByTime(60_999)
    expect(failed).not.toHaveBeenCalled()
    vi.advanceTimersByTime(1)
    const answers = Promise.all([engine.replay(0, 1), engine.fork(scenario, 50)])
    expect(coordinator.told).toHaveLength(1)
    expect(await answers).toEqual([[], 0])
  })

  test('leaves no timer or listener after dispose', () => {
    const { engine, coordinator } = open()
    const ended = vi.spyOn(coordinator, 'terminate')
    engine.dispose()
    expect(vi.getTimerCount()).toBe(0)
    leave()
    expect(ended).toHaveBeenCalledTimes(1)
  })
})
