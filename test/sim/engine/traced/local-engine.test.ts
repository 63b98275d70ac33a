import { describe, expect, test, vi } from 'vitest'
import { packDiagnostic, unpackDiagnostic } from '../../../../src/sim/core/user-code/diagnostic.ts'
import { canReplyIn } from '../../../../src/sim/engine/node/select-protocol.ts'
import { createLocalEngine } from '../../../../src/sim/engine/traced/local-engine.ts'
import { wordsBy } from '../../../support/handwritten-trace.ts'
import { act, at, type Scene, stage } from '../../../support/scripted-nodes.ts'

const diagnostic = { code: 'no-sense', line: 0, column: 0, length: 0, piece: '', values: {} } as const
const OWN = packDiagnostic({ ...diagnostic, line: 7 })

/** Some members run a script, and n0 throws at a given tick, after starting or waking. */
function failing(scene: Scene, tick: number, message: string, members = '') {
  const { scenario, registry, protocol } = stage(scene)
  const list = protocol.members
  protocol.members = (state, env) => {
    if (env.nodeIndex === 0 && env.tick === tick) throw new Error(message)
    return list(state, env)
  }
  const compile = vi.fn(() => protocol as never)
  const options = {
    scenario: { ...scenario, code: { text: '', members } },
    registry: { ...registry, compile },
  }
  return { ...options, compile, plain: scenario, engine: createLocalEngine(options) }
}

describe('with scripted nodes', () => {
  test('a script error crashes the node at the window’s start, with its earlier state', () => {
    const { engine, compile } = failing({ wakes: [1, 25] }, 25, OWN)
    engine.run(40)
    expect(engine.crashes).toEqual([{ nodes: [0], tick: 20, message: `Error: ${OWN}`, recurs: true }])
    expect([engine.hosts[0], engine.memories]).toMatchObject([null, [{ woke: 1 }, null, null]])
    expect(compile, 'the script is compiled once for all nodes').toHaveBeenCalledTimes(1)
  })

  test('a node that fails on start keeps its predecessor’s state and can restart', () => {
    const { engine } = failing(
      { wakes: [1], actions: [at(5, 'restart'), at(12, 'restart', { memory: true })] },
      5,
      OWN,
    )
    engine.run(20)
    expect([engine.crashes, engine.hosts[0]?.memory()]).toMatchObject([[{ tick: 5 }], { woke: 2 }])
  })

  test('a node that fails on its first start leaves no state', () => {
    const { engine } = failing({}, 0, OWN)
    engine.run(10)
    expect(engine.memories).toEqual([null, null, null])
  })

  test.each([
    ['what makes no sense to it', 'oops', 0],
    ['a diagnostic', OWN, 7],
  ])('a node without a script is crashed by %s', (_, message, line) => {
    const { engine } = failing({ wakes: [15] }, 15, message, '1')
    engine.run(20)
    expect(engine.crashes.map((crash) => [crash.tick, unpackDiagnostic(crash.message)])).toEqual([
      [10, { ...diagnostic, line }],
    ])
  })

  test('an error that no script caused is thrown', () => {
    expect(() => failing({}, 0, 'oops').engine.run(1)).toThrow('oops')
    const { plain, registry } = failing({}, 0, OWN)
    expect(() => createLocalEngine({ scenario: plain, registry }).run(1)).toThrow(OWN)
  })

  test('any message may get a reply, and the compiler is required', () => {
    const { scenario, plain } = failing({}, 0, OWN)
    const { registry } = stage({})
    expect([scenario, plain].map((one) => canReplyIn(one, registry))).toEqual([true, false])
    expect(() =>
      createLocalEngine({ scenario, registry: { ...registry, compile: undefined } }).run(1),
    ).toThrow('compiler has not been loaded')
  })
})

test.each([0, 10])('the engine switches to another scenario at tick %i', (tick) => {
  const scene = { wakes: [14] }
  const next = stage({
    ...scene,
    actions: [at(0, 'freeze', { forTicks: 11 }), at(12, 'offset', { forTicks: 6 }), at(15, 'restart')],
  })
  const engine = createLocalEngine(stage({ ...scene, actions: [at(0, 'freeze')] }))
  engine.run(tick)
  engine.follow(next.scenario)
  expect(engine.run(20)).toEqual(
    createLocalEngine(next)
      .run(20)
      .slice(tick / 10),
  )
})

test('a node that left has no host, and a checkpoint keeps its final state', () => {
  const { engine, scenario, registry } = act({ wakes: [1], actions: [at(5, 'leave')] })
  const { hosts, memories } = createLocalEngine({ scenario, registry, from: engine.checkpoint() })
  expect([hosts.map(Boolean), memories]).toMatchObject([
    [false, true, true],
    [{ woke: 1 }, null, null],
  ])
})

test('the engine lists a message’s body from sending until it is read', () => {
  const held: number[] = []
  const count = (): number => held.push([...engine.bodies()].length)
  const engine = createLocalEngine({
    ...stage({ says: [2], sends: [2], actions: [at(3, 'kill', { node: 2 })] }),
    onTransmit: count,
  })
  for (const tick of [3, 4, 5]) {
    engine.run(tick)
    count()
  }
  expect(held).toEqual([1, 2, 2, 1, 0])
})

test.each([0, 100])('a link’s duplicate is corrupted like its original, at %i percent', (percent) => {
  const garble = percent > 0 ? [{ at: 0, kind: 'garble', percent }] : []
  const params = { latencyMinTicks: 1, latencyMaxTicks: 1 }
  const { fates, deeds } = act({
    sends: [2],
    params,
    actions: [{ at: 0, kind: 'duplicates', percent: 100 }, ...garble],
  })
  expect(deeds().match(/reads/g)).toHaveLength(2)
  expect(fates.match(/garbled/g) ?? []).toHaveLength(2 * garble.length)
})

test.each([
  [true, 3],
  [false, 1],
])('a process that restarts with memory %s has woken %i times', (memory, woke) => {
  expect(
    act({ wakes: [1, 9], actions: [at(5, 'restart', { memory })] }).engine.hosts[0]?.memory(),
  ).toMatchObject({ woke })
})

test('the trace of an initially empty cluster begins with the first join, even one of zero length', () => {
  const actions = [0, 1, 2].flatMap((node) => [
    at(1, 'join', { node, through: (node + 1) % 3 }),
    at(1, 'kill', { node }),
  ])
  const [chunk] = createLocalEngine(stage({ actions })).run(10)
  expect(chunk?.words).toEqual(wordsBy((pen) => pen.tick(1).up(0).down(0).up(1).down(1).up(2).down(2)))
})
