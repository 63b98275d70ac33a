/** Events lead to their steps, and an action passes over none. */
import { expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { stepAtCursor } from '../../src/model/simulated/current-step.ts'
import { readTracedCluster } from '../../src/model/traced/cluster.ts'
import { stepsOf } from '../../src/session/steps/steps.ts'
import { topicOf } from '../../src/session/topic/topic.ts'
import { detectsFailures } from '../../src/sim/core/protocol.ts'
import { DECLARATIONS } from '../../src/sim/protocols/registry.ts'
import { someOf } from '../support/cases.ts'
import { drawAt, openLocalRun, stateOf } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'
import { stepUntil } from '../support/steps.ts'

const KILL = { at: 100, kind: 'kill', node: 3 }

test.each(
  someOf(
    DECLARATIONS.filter(detectsFailures).map(({ name }) => name),
    2,
  ),
)('%s: every event about a belief leads to the step that changes it', async (protocol) => {
  const actions = [KILL, { at: 500, kind: 'partition', members: '0-1' }, { at: 750, kind: 'heal' }]
  const params = protocol === 'redis' ? { nodeTimeoutMs: 2000 } : {}
  const run = openLocalRun(scenarioOf({ protocol, nodes: 5, params, actions }))
  await drawAt(run, 1000)
  const events = run.events.filter((event) => 'to' in event)
  expect(events.length).toBeGreaterThan(2)
  for (const event of events) {
    const { tick, node, observer } = event
    await run.player.showStep(event)
    run.player.draw(0, false)
    const changers = stepAtCursor(run).happenings.filter(
      (each) => each.tick === tick && each.changes.some(({ member }) => member === node),
    )
    expect(changers.map((each) => each.node)).toContainEqual(observer ?? expect.any(Number))
    expect(topicOf(run).member).toBe(node)
    expect(readTracedCluster(run, en).caption().text).toContain(`n${node}`)
  }
})

test('an event without a step is shown just after it', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5, actions: [KILL] }))
  await run.player.showStep({ kind: 'down', tick: 100, node: 3 })
  expect(stateOf(run)).toMatchObject({ cursorTick: 101, focus: 3 })
})

test('a round’s steps depend on the followed member, whichever was asked for first', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5, actions: [KILL] }))
  await drawAt(run, 200)
  const [all, about, again] = [null, 3, null].map((member) =>
    stepsOf(run, 15, member && { kind: 'member', member }),
  )
  expect(about.length).toBeLessThan(all.length)
  expect(again).toBe(all)
})

test('the next event is shown as its step', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 5, actions: [KILL] }))
  await drawAt(run, 110)
  await run.controls.skip(1, 'event')
  run.player.draw(0, false)
  expect(readTracedCluster(run, en).caption().text).toMatch(/for n3 .* old, so .* it stale\.$/)
})

test('Resume does not pass over the refutation', async () => {
  const run = openLocalRun(
    scenarioOf({ protocol: 'swim', nodes: 5, actions: [{ at: 60, kind: 'freeze', node: 2 }] }),
  )
  await drawAt(run, 160)
  await run.inject({ kind: 'thaw', node: 2 })
  expect(run.frameAtCursor().frozen[2]).toBe(0)
  expect((await stepUntil(run, /n2 alive/)).join(' ')).toContain('n2 refutes the suspicion')
})

test.each([
  { kind: 'kill', node: 3 },
  { kind: 'freeze', node: 3 },
  { kind: 'partition', members: '0-1' },
])('at any tick, $kind is followed by the step that stepping through it gives', async (action) => {
  for (let at = 60; at < 70; at++) {
    const run = openLocalRun(scenarioOf({ nodes: 5 }))
    await drawAt(run, at)
    await run.inject(action)
    expect(stateOf(run).cursorTick).toBeGreaterThan(at)
    await run.player.stepMessage(1)
    const { cursorTick } = stateOf(run)
    await run.player.seek(at)
    await run.player.stepMessage(1)
    expect(stateOf(run).cursorTick).toBe(cursorTick)
  }
})

test('a step that changes several beliefs leads with the member that was asked for', async () => {
  const run = openLocalRun(
    scenarioOf({ nodes: 12, params: { tFailMs: 750, tCleanupMs: 1500 }, actions: [KILL] }),
  )
  await drawAt(run, 200)
  const {
    tick,
    node: observer,
    changes,
  } = [14, 15, 16, 17]
    .flatMap((round) => stepsOf(run, round, null))
    .map(({ happenings }) => happenings[0])
    .find(({ kind, changes }) => kind === 'wake' && changes.length === 2 && changes[0].to !== changes[1].to)
  for (const { member } of changes) {
    await run.player.showStep({ tick, node: member, observer })
    run.player.draw(0, false)
    expect(readTracedCluster(run, en).step.timeouts[0].member).toBe(member)
    expect(
      readTracedCluster(run, en)
        .caption()
        .text.match(/for n(\d+)/)[1],
    ).toBe(String(member))
  }
})
