/** Lose this message drops exactly the message of a step, and shows that step again. */
import { expect, test } from 'vitest'
import { zh } from '../../../src/locales/zh.ts'
import { stepAtCursor } from '../../../src/model/simulated/current-step.ts'
import { messageToLose } from '../../../src/session/commands/lose-message.ts'
import { NO_DIFFERENCE } from '../../../src/session/comparison/comparison.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import { readFragment } from '../../../src/session/share/link.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { createLocalRun } from '../../../src/sim/engine/traced/local-run.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { someOf } from '../../support/cases.ts'
import { PROTOCOL_LISTINGS } from '../../support/listings.ts'
import { drawAt, openLocalRun, stateOf } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'
import { pressStep, stepUntil } from '../../support/steps.ts'

const OPENING = defaultScenario(WORKER_REGISTRY, 5)
const startEngine = (scenario) => createLocalRun(scenario, LOCAL_REGISTRY)

async function openAt(scenario, tick) {
  const run = openLocalRun(scenario, { startEngine })
  await drawAt(run, tick)
  return run
}

const captionOf = (run, t?) => pressStep(run, 0, t)

async function lose(run) {
  await run.loseMessage(messageToLose(stepAtCursor(run)))
  return captionOf(run)
}

/** The step's messages, and what became of each. */
const fatesOf = (run) => stepAtCursor(run).happenings.map(({ from, seq, kind }) => `${from} ${seq} ${kind}`)

test('messages of one instant are lost in their places, and no step is repeated or skipped', async () => {
  const run = await openAt(OPENING, 100)
  await pressStep(run)
  expect(await pressStep(run)).toMatch(/^n2 offers to swap lists with n1\. n1 takes 2/)
  expect(await lose(run)).toBe('n2 offers to swap lists with n1, but the message is lost.')
  expect(await captionOf(run, zh)).toBe('n2 向 n1 发起列表交换，但消息丢失了。')
  expect(messageToLose(stepAtCursor(run))).toBeUndefined()
  await pressStep(run)
  expect(await lose(run)).toBe('n4 offers to swap lists with n1, but the message is lost.')
  expect(await pressStep(run)).toMatch(/^n1 offers to swap lists with n2\./)
  await pressStep(run)
  expect(await lose(run)).toBe('n0 offers to swap lists with n4, but the message is lost.')
  // Only the two requests that arrived are answered.
  expect(await pressStep(run)).toMatch(/^n2 answers n1 /)
  expect(await pressStep(run)).toMatch(/^n0 answers n3 /)
  expect(await pressStep(run)).toMatch(/ offers to swap /)
})

test('each Undo brings one message and its step back, and Redo loses it again', async () => {
  const run = await openAt(OPENING, 100)
  await run.player.stepMessage(4)
  const first = await captionOf(run)
  const firstLoss = await lose(run)
  // This step ends its tick, so its position alone does not make it a step.
  const second = await pressStep(run)
  const secondLoss = await lose(run)
  await run.player.stepMessage(2)
  await run.undo()
  expect([await captionOf(run), stateOf(run).cursorTick]).toEqual([second, 105])
  await run.undo()
  expect([await captionOf(run), stateOf(run).scenario]).toEqual([first, OPENING])
  expect([firstLoss, secondLoss]).toEqual([
    'n1 offers to swap lists with n2, but the message is lost.',
    'n0 offers to swap lists with n4, but the message is lost.',
  ])
  await run.redo()
  expect(stateOf(run).scenario.actions).toMatchObject([{ kind: 'drop', from: 1 }])
})

test('a double press loses the message once', async () => {
  const run = await openAt(OPENING, 100)
  await pressStep(run)
  const message = messageToLose(stepAtCursor(run))
  await Promise.all([run.loseMessage(message), run.loseMessage(message)])
  expect(stateOf(run).history).toHaveLength(1)
  expect(await captionOf(run)).toMatch(/is lost\.$/)
})

test.for(
  someOf(
    [
      ...DECLARATIONS.map(({ name }) => [name, { protocol: name }]),
      ['a script', { code: { text: PROTOCOL_LISTINGS[0].text } }],
      ['messages due in a round’s last tick', { params: { latencyMinTicks: 9, latencyMaxTicks: 9 } }],
      ['a paused receiver', { actions: [{ at: 0, kind: 'freeze', node: 0 }] }],
      ['a slow receiver', { actions: [{ at: 0, kind: 'slow', node: 0 }] }],
    ],
    6,
  ),
)('the same step shows the loss, also from a link, with %s', async ([, raw]) => {
  const run = await openAt(scenarioOf({ nodes: 5, ...raw }), 0)
  run.player.setFollowsFocus(false)
  for (let losses = 0; losses < 5;) {
    await pressStep(run)
    const message = messageToLose(stepAtCursor(run))
    if (!message) continue
    losses++
    expect(await lose(run)).toContain('lost')
    expect(fatesOf(run)).toEqual([`${message.from} ${message.seq} drop`])
  }
  const shared = readFragment(run.fragment().value, WORKER_REGISTRY).value
  const opened = openLocalRun(shared.scenario, { shared, startEngine })
  await opened.opened
  expect([await captionOf(opened), stateOf(opened).error]).toEqual([await captionOf(run), null])
})

test('after a lost ping, Next step follows the probe, whose ping-reqs can be lost one by one', async () => {
  const run = await openAt(scenarioOf({ nodes: 5, protocol: 'swim' }), 100)
  await pressStep(run)
  expect(await lose(run)).toBe('n4 pings n1, but the message is lost.')
  expect(await pressStep(run)).toMatch(/^n4 has had no ack .* asks 3 others to try\.$/)
  expect(await pressStep(run)).toBe('n4 asks n0, n2, and n3 to ping n1.')
  expect(await lose(run)).toMatch(/^n4 asks n\d to ping n1, but the message is lost\. n4 asks n\d and n\d /)
  await lose(run)
  expect(await lose(run)).toMatch(/^n4 asks n\d, n\d, and n\d to ping n1, but the messages are lost\.$/)
  expect(await pressStep(run)).toMatch(/n4’s probe of n1 ends .* so n4 marks it suspect\./)
})

test('a loss is a step even if the message no longer concerns the failed member', async () => {
  const run = await openAt({ ...OPENING, actions: [{ at: 100, kind: 'kill', node: 2 }] }, 101)
  await stepUntil(run, /n0 offers to swap lists with n4/)
  expect(await lose(run)).toBe('n0 offers to swap lists with n4, but the message is lost.')
})

test.for(
  someOf(
    [
      ['heartbeats', 12, 3, 'kill'],
      ['phi', 12, 6, 'kill'],
      ['swim', 5, 1, 'freeze'],
      ['swim', 12, 2, 'freeze'],
    ],
    1,
  ),
)(
  'no message is shown twice after a loss: %s, %i nodes, seed %i, %s',
  async ([protocol, nodes, seed, kind]) => {
    const run = await openAt(
      scenarioOf({ protocol, nodes, seed, actions: [{ at: 100, kind, node: 2 }] }),
      101,
    )
    const shown = []
    for (let step = 0; step < 14; step++) {
      await pressStep(run)
      const { happenings } = stepAtCursor(run)
      shown.push(...fatesOf(run).filter((_, index) => happenings[index].flight))
      if ((step + seed) % 2 === 0 && messageToLose(stepAtCursor(run))) await lose(run)
    }
    expect(stateOf(run).scenario.actions.length).toBeGreaterThan(3)
    expect(shown).toEqual([...new Set(shown)])
  },
)

test('an update stays followed', async () => {
  const run = await openAt(OPENING, 101)
  const update = { member: 3, stamp: run.frame.stamps[3 * 5 + 3] }
  run.viewState.dispatch({ type: 'follow', update })
  await pressStep(run)
  expect(await lose(run)).toBe('n3 offers to swap lists with n0, but the message is lost.')
  expect(stateOf(run).followed).toEqual(update)
})

test.for([
  ['loses the same message', { tFailMs: 1500 }, []],
  ['keeps another message of that number', { exchange: 'push' }, [{ kind: 'drop', from: 3 }]],
])('the other run of a comparison %s', async ([, params, without]) => {
  const run = await openAt(OPENING, 0)
  const other = await openAt({ ...OPENING, params: { ...OPENING.params, ...params } }, 10)
  await run.compare({ ...NO_DIFFERENCE, both: true })
  await stepUntil(run, /^n3 offers/)
  await run.loseMessage(messageToLose(stepAtCursor(run)), other)
  expect(await captionOf(run)).toMatch(/^n3 offers .* is lost\.$/)
  expect(stateOf(run).twin.without).toMatchObject(without)
})
