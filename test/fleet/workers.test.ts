import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import type { FromConductor, ToConductor } from '../../src/fleet/thread/wire.ts'
import { createWorkerFleet } from '../../src/fleet/workers.ts'
import { openLocalRun, stateOf } from '../support/open-run.ts'
import { play, scenarioOf } from '../support/play.ts'
import { stubPage } from '../support/threads.ts'

/** A conductor that answers when the test says so. */
class Dummy {
  readonly told: ToConductor[] = []
  isEnded = false
  onmessage: ((event: { data: FromConductor }) => void) | null = null
  onerror: ((event: { message: string }) => void) | null = null
  constructor() {
    dummies.push(this)
  }
  postMessage(message: ToConductor): void {
    this.told.push(message)
  }
  terminate(): void {
    this.isEnded = true
  }
}

let dummies: Dummy[] = []
let leave: () => void
const scenario = scenarioOf({ nodes: 3 })

/** Lets all that can go on go on. */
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
  const run = openLocalRun(scenario, { startFleet: createWorkerFleet })
  await pause()
  const [first] = dummies as [Dummy]
  expect(first.told.map(({ type }) => type)).toEqual(['begin', 'advance'])
  const stepped = run.player.step(5)
  lose(first)
  await stepped
  await run.act({ kind: 'kill', node: 1 })
  expect(stateOf(run)).toMatchObject({ status: 'failed', cursorTick: 0 })
  const reset = run.reset()
  await pause()
  const [, second] = dummies as [Dummy, Dummy]
  second.onmessage?.({ data: { type: 'answer', call: 0, answer: play(scenario, 1) } })
  await reset
  const kept = { ...scenario, actions: [{ kind: 'kill', node: 1 }] }
  expect(stateOf(run)).toMatchObject({ status: 'ready', settledRounds: 1, scenario: kept })
})

describe('a coordinator', () => {
  const open = () => {
    const failures: string[] = []
    const fleet = createWorkerFleet(scenario, {
      crashed: () => undefined,
      failed: (message) => failures.push(message),
    })
    return { fleet, failures, conductor: dummies.at(-1) as Dummy }
  }

  test('that never sends a heartbeat has failed to start, and pending calls resolve', async () => {
    vi.useFakeTimers()
    const { fleet, failures, conductor } = open()
    const rounds = fleet.advance(1)
    await vi.advanceTimersByTimeAsync(61_000)
    expect(await rounds).toEqual([])
    expect({ failures, isEnded: conductor.isEnded }).toEqual({ failures: ['no answer'], isEnded: true })
    vi.useRealTimers()
  })

  test('may take any time while it sends heartbeats', async () => {
    vi.useFakeTimers()
    const { failures, conductor } = open()
    for (let beat = 0; beat < 60; beat++) {
      conductor.onmessage?.({ data: { type: 'alive' } })
      await vi.advanceTimersByTimeAsync(5000)
    }
    expect(failures).toEqual([])
    vi.useRealTimers()
  })

  test('ends on pagehide, even if the browser caches the page', () => {
    const { failures, conductor } = open()
    leave()
    expect({ failures, isEnded: conductor.isEnded }).toEqual({ failures: [], isEnded: true })
  })
})

describe('the worker engine', () => {
  const open = () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    const listener = { crashed: vi.fn(), failed: vi.fn() }
    const fleet = createWorkerFleet(scenario, listener)
    const conductor = dummies[0] as Dummy
    return { ...listener, fleet, conductor, say: (data: FromConductor) => conductor.onmessage?.({ data }) }
  }
  afterEach(() => {
    vi.useRealTimers()
  })

  test('matches each response to its call, and forwards crashes', async () => {
    const { fleet, conductor, say, crashed } = open()
    const answers = Promise.all([fleet.advance(1), fleet.fork(scenario, 50)])
    expect(conductor.told.slice(1)).toMatchObject([
      { call: 0, calmly: false },
      { call: 1, tick: 50 },
    ])
    const crash = { nodes: [1], tick: 3, message: 'why' }
    say({ type: 'answer', call: 1, answer: 5 })
    say({ type: 'crashed', crash })
    say({ type: 'answer', call: 0, answer: [] })
    expect([await answers, crashed.mock.calls]).toEqual([[[], 5], [[crash]]])
  })

  test('is lost after 61 silent seconds, and then returns empty results without posting', async () => {
    const { fleet, conductor, failed } = open()
    vi.advanceTimersByTime(60_999)
    expect(failed).not.toHaveBeenCalled()
    vi.advanceTimersByTime(1)
    const answers = Promise.all([fleet.recall(0, 1), fleet.fork(scenario, 50)])
    expect(conductor.told).toHaveLength(1)
    expect(await answers).toEqual([[], 0])
  })

  test('leaves no timer or listener after dispose', () => {
    const { fleet, conductor } = open()
    const ended = vi.spyOn(conductor, 'terminate')
    fleet.dispose()
    expect(vi.getTimerCount()).toBe(0)
    leave()
    expect(ended).toHaveBeenCalledTimes(1)
  })
})
