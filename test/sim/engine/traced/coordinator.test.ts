import { describe, expect, test } from 'vitest'
import { headWord, TICK, WAKE } from '../../../../src/sim/core/records/event.ts'
import { NEVER } from '../../../../src/sim/core/time/clock.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { packPosting } from '../../../../src/sim/engine/tick-window.ts'
import { createCoordinator, type WindowReport } from '../../../../src/sim/engine/traced/coordinator.ts'
import { hear, scenarioOf } from '../../../support/play.ts'
import { act } from '../../../support/scripted-nodes.ts'

const { faults } = LOCAL_REGISTRY

function coordinatorOf(raw: object, canReply = false) {
  return createCoordinator({ scenario: scenarioOf(raw), faults, canReply })
}

/** A report of a node that did nothing but wake. */
function reportOf(node: number, wakeTick: number, posted: readonly number[] = [], at?: number): WindowReport {
  const words = at === undefined ? [] : [headWord(TICK, 0, 0), at, headWord(WAKE, node, 0)]
  return {
    node,
    posted: Int32Array.from(posted),
    wakeTick,
    sendTick: wakeTick,
    quitTick: NEVER,
    words: Uint32Array.from(words),
  }
}

const three = { nodes: 3, params: { latencyMinTicks: 3, latencyMaxTicks: 3 } }

describe('a window', () => {
  test('ends before any message sent in it can arrive', () => {
    const coordinator = coordinatorOf(three)
    expect(coordinator.plan(100)).toEqual({
      from: 0,
      until: 3,
      downs: [],
      starts: [0, 1, 2].map((node) => ({ node, tick: 0, firstSeq: 0 })),
      opens: [0, 1, 2].map((node) => ({ node })),
    })
  })

  test('is longer when no node can send, and opens only nodes with work', () => {
    const coordinator = coordinatorOf(three)
    const first = coordinator.plan(100)
    if (first) coordinator.settle(first, [reportOf(0, 10, [1, 5]), reportOf(1, 20), reportOf(2, 30)])
    expect(coordinator.plan(100)).toMatchObject({
      from: 3,
      until: 13,
      opens: [{ node: 0 }, { node: 1 }],
    })
  })

  test('is shorter when receivers may reply', () => {
    const coordinator = coordinatorOf(three, true)
    const first = coordinator.plan(100)
    if (first) coordinator.settle(first, [reportOf(0, 10, [1, 5]), reportOf(1, 20), reportOf(2, 30)])
    expect(coordinator.plan(100)).toMatchObject({ from: 3, until: 8, opens: [{ node: 1 }] })
  })

  test('ends at the limit, with no window after it', () => {
    const coordinator = coordinatorOf(three)
    const window = coordinator.plan(2)
    expect(window?.until).toBe(2)
    if (window)
      coordinator.settle(
        window,
        [0, 1, 2].map((node) => reportOf(node, 10)),
      )
    expect(coordinator.plan(2)).toBe(null)
  })

  test('ends at an action, which then runs first', () => {
    const coordinator = coordinatorOf({ ...three, actions: [{ at: 2, kind: 'kill', node: 1 }] })
    const first = coordinator.plan(100)
    expect(first?.until).toBe(2)
    if (first)
      coordinator.settle(
        first,
        [0, 1, 2].map((node) => reportOf(node, 10)),
      )
    expect(coordinator.plan(100)).toMatchObject({ from: 2, downs: [{ node: 1, crash: false }] })
    expect(coordinator.isUp(1)).toBe(false)
  })

  test('skips a paused node and opens it when it resumes', () => {
    const coordinator = coordinatorOf({
      ...three,
      actions: [{ at: 2, kind: 'freeze', node: 1, forTicks: 10 }],
    })
    const first = coordinator.plan(100)
    if (first) coordinator.settle(first, [reportOf(0, 100), reportOf(1, 5), reportOf(2, 100)])
    const pause = coordinator.plan(100)
    expect(pause).toMatchObject({ from: 2, until: 12, opens: [] })
    if (pause) coordinator.settle(pause, [])
    expect(coordinator.plan(100)).toMatchObject({
      from: 12,
      until: 15,
      opens: [{ node: 1, thawed: true }],
    })
  })

  test('is skipped when no node will ever act', () => {
    const coordinator = coordinatorOf(three)
    const first = coordinator.plan(100)
    if (first)
      coordinator.settle(
        first,
        [0, 1, 2].map((node) => reportOf(node, NEVER)),
      )
    expect(coordinator.plan(100)).toMatchObject({ from: 3, until: 100, opens: [] })
  })
})

describe('several actions at one tick', () => {
  const at = (...kinds: string[]) => kinds.map((kind) => ({ at: 0, kind, node: 1 }))
  const planned = (...kinds: string[]) => coordinatorOf({ ...three, actions: at(...kinds) }).plan(10)
  const startsOf1 = (...kinds: string[]) => planned(...kinds)?.starts.filter(({ node }) => node === 1).length

  test('take effect in order', () => {
    expect(startsOf1('kill')).toBe(0)
    expect(startsOf1('kill', 'restart')).toBe(1)
    expect(startsOf1('restart', 'restart')).toBe(1)
    expect(startsOf1('restart', 'kill')).toBe(0)
  })

  test('do not kill a node that is already down', () => {
    const coordinator = coordinatorOf({
      ...three,
      actions: at('kill', 'kill', 'crash').map((one) => ({ ...one, at: 2 })),
    })
    const first = coordinator.plan(100)
    if (first)
      coordinator.settle(
        first,
        [0, 1, 2].map((node) => reportOf(node, 10)),
      )
    expect(coordinator.plan(100)?.downs).toEqual([{ node: 1, crash: false }])
  })

  test('do not end a process that has not started', () => {
    expect(planned('kill', 'crash')?.downs).toEqual([])
  })
})

describe('a message in flight to a node that dies', () => {
  test('is dropped when due, even if the node has restarted', () => {
    const actions = [
      { at: 4, kind: 'kill', node: 1 },
      { at: 6, kind: 'restart', node: 1 },
    ]
    const coordinator = coordinatorOf({ ...three, actions })
    const wakes = new Map([[0, 100]])
    for (let window = coordinator.plan(20); window !== null; window = coordinator.plan(20)) {
      const { from, opens } = window
      const reports = opens.map(({ node }) =>
        reportOf(node, wakes.get(node) ?? 100, from === 0 && node === 0 ? [1, 9] : []),
      )
      coordinator.settle(window, reports)
    }
    const drops: number[][] = []
    hear(coordinator.takeChunks(), {
      drop: (tick, sender, seq, to, reason) => drops.push([tick, sender, seq, to, reason]),
    })
    expect(drops).toEqual([[9, 0, 0, 1, 2]])
  })
})

describe('a node that does not report', () => {
  test('has crashed at the window’s start', () => {
    const coordinator = coordinatorOf(three)
    const window = coordinator.plan(10)
    if (window) coordinator.settle(window, [reportOf(0, 10), reportOf(2, 10)])
    expect([0, 1, 2].map((node) => coordinator.isUp(node))).toEqual([true, false, true])
    const next = coordinator.plan(10)
    if (next) coordinator.settle(next, [])
    const downs: number[][] = []
    hear(coordinator.takeChunks(), { down: (tick, node, reason) => downs.push([tick, node, reason]) })
    expect(downs[0]).toEqual([0, 1, 1])
  })
})

test('the streams of a node lost just before a checkpoint are also dropped after resuming from it', () => {
  const first = coordinatorOf(three)
  const settle = (...reports: readonly WindowReport[]) => {
    const window = first.plan(10)
    if (window) first.settle(window, reports)
  }
  settle(reportOf(0, 100), reportOf(1, 5, [packPosting(0, -1, false, true), 15]), reportOf(2, 100))
  settle(reportOf(1, 8))
  settle()
  expect([first.now, first.isUp(1)]).toEqual([10, false])
  const from = first.snapshot()
  const second = createCoordinator({ scenario: scenarioOf(three), faults, canReply: false, from })
  first.takeChunks()
  const drops = [first, second].map((coordinator) => {
    const found: number[][] = []
    for (let window = coordinator.plan(20); window !== null; window = coordinator.plan(20))
      coordinator.settle(window, [])
    hear(coordinator.takeChunks(), { drop: (tick, sender, seq, to) => found.push([tick, sender, seq, to]) })
    return found
  })
  expect(drops).toEqual([[[10, 1, 0, 0]], [[10, 1, 0, 0]]])
})

describe('rounds', () => {
  test('each get a chunk once complete, even if empty', () => {
    const coordinator = coordinatorOf(three)
    const first = coordinator.plan(35)
    if (first)
      coordinator.settle(
        first,
        [0, 1, 2].map((node) => reportOf(node, NEVER, [], 0)),
      )
    expect(coordinator.takeChunks()).toEqual([])
    const second = coordinator.plan(35)
    if (second) coordinator.settle(second, [])
    const chunks = coordinator.takeChunks()
    expect(chunks.map(({ round, words }) => [round, words.length])).toEqual([
      [0, 5],
      [1, 0],
      [2, 0],
    ])
    expect(coordinator.takeChunks()).toEqual([])
  })
})

test('checkpoints are taken only between rounds', () => {
  const coordinator = coordinatorOf(three)
  expect(coordinator.snapshot().now).toBe(0)
  const window = coordinator.plan(100)
  if (window) coordinator.settle(window, [reportOf(0, 10), reportOf(1, 10), reportOf(2, 10)])
  expect(coordinator.now).toBe(3)
  expect(() => coordinator.snapshot()).toThrow('between two rounds')
})

describe('a window in which n0 is slow', () => {
  /** Returns the windows up to tick 30 and the nodes that they open. Only n1 sends, in the first window. */
  const windowsOf = (
    actions: readonly object[],
    wakeTick: number,
    posted: readonly number[],
    canReply: boolean,
  ) => {
    const coordinator = coordinatorOf(
      { ...three, actions: [{ at: 0, kind: 'slow', node: 0, every: 10 }, ...actions] },
      canReply,
    )
    const lines: string[] = []
    for (let window = coordinator.plan(30); window && lines.length < 9; window = coordinator.plan(30)) {
      const { from, until, opens } = window
      lines.push([`${from}–${until}`, ...opens.map(({ node }) => `n${node}`)].join(' '))
      const first = [reportOf(0, wakeTick), reportOf(1, NEVER, posted), reportOf(2, NEVER)]
      coordinator.settle(window, from === 0 ? first : opens.map(({ node }) => reportOf(node, NEVER)))
    }
    return lines.slice(1).join(', ')
  }
  const kill = (at: number) => ({ at, kind: 'kill', node: 2 })

  test.each([
    [
      'does not open it for what it does as the window ends',
      [kill(10)],
      4,
      [0, 5],
      false,
      '3–10, 10–13 n0, 13–30',
    ],
    [
      'opens it for what waits when it can read',
      [kill(6), kill(10)],
      NEVER,
      [0, 5, 1, 7],
      false,
      '3–6, 6–10 n1, 10–30 n0',
    ],
    ['ends before its answer to what waits can arrive', [], NEVER, [0, 5], true, '3–8, 8–13 n0, 13–30'],
    [
      'ends before a resumed node’s messages can arrive',
      [{ at: 3, kind: 'freeze', node: 0, forTicks: 2 }],
      NEVER,
      [],
      false,
      '3–5, 5–8 n0, 8–30',
    ],
    [
      'opens it at once when a message to it is dropped',
      [{ at: 3, kind: 'drop', from: 1, seq: 0 }],
      NEVER,
      [0, 5],
      false,
      '3–30 n0',
    ],
    [
      'opens it as it starts, though it uses no tick so soon',
      [{ at: 3, kind: 'restart', node: 0 }, kill(4)],
      NEVER,
      [],
      false,
      '3–4 n0, 4–30',
    ],
  ])('%s', (_, actions, wakeTick, posted, canReply, windows) => {
    expect(windowsOf(actions, wakeTick, posted, canReply)).toBe(windows)
  })
})

test('a lost node crashes once, unless it was down, and its next process runs', () => {
  const coordinator = coordinatorOf({
    ...three,
    actions: [
      { at: 0, kind: 'kill', node: 2 },
      { at: 5, kind: 'restart', node: 1 },
    ],
  })
  coordinator.markCrashed([1])
  coordinator.markCrashed([2])
  for (let window = coordinator.plan(10); window; window = coordinator.plan(10))
    coordinator.settle(
      window,
      window.opens.map(({ node }) => reportOf(node, NEVER)),
    )
  const downs: number[] = []
  hear(coordinator.takeChunks(), { down: (_, node) => downs.push(node) })
  expect([downs, [0, 1, 2].map(coordinator.isUp)]).toEqual([
    [2, 1],
    [true, true, false],
  ])
})

test('a running node’s streams survive when another node leaves', () => {
  expect(act({ sends: [2], transport: 'stream', actions: [{ at: 3, kind: 'leave', node: 2 }] }).deeds()).toBe(
    '6 reads #0',
  )
})
