/** Which rule words the caption, and which rule gives way to which. */
import { expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { captionOf, RULE_NAMES } from '../../src/model/caption/rules.ts'
import { readCluster } from '../../src/model/read.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'

const params = { exchange: 'push-pull', tFailMs: 2000, latencyMinTicks: 4, latencyMaxTicks: 4 }
const open = (actions = [], viewState = {}) =>
  openLocalRun(scenarioOf({ nodes: 6, params, actions }), { viewState })
const ruleOf = (run) => readCluster(run, en).caption().rule

/** The rules that take turns over the rounds, without repeats. */
async function rulesUntil(run, lastRound) {
  const rules = []
  for (let round = 0; round <= lastRound; round++) {
    await drawAt(run, 10 * round)
    if (rules.at(-1) !== ruleOf(run)) rules.push(ruleOf(run))
  }
  return rules
}

test('every rule has a name of its own', () => {
  expect(new Set(RULE_NAMES).size).toBe(RULE_NAMES.length)
})

test('a killed member goes from listed to removed', async () => {
  const rules = await rulesUntil(open([{ at: 100, kind: 'kill', node: 0 }]), 80)
  expect(rules).toEqual([
    'nothing-sent',
    'member-listed',
    'stamps-held',
    'member-failed',
    'detected-at-once member-failed',
    'member-removed',
  ])
})

test('a choice comes before a followed update, that before a step, and that before the member', async () => {
  const run = open()
  await drawAt(run, 100)
  expect(ruleOf(run)).toBe('stamps-held')
  await run.player.stepMessage(1)
  run.player.draw(0, false)
  expect(ruleOf(run)).toBe('single-step')
  run.viewState.load({ followed: { member: 1, stamp: 100_000, next: true } })
  expect(ruleOf(run)).toBe('update-awaited single-step')
  await drawAt(run, 120)
  expect(ruleOf(run)).toBe('update-spreading')
  run.player.setCaller(2)
  expect(readCluster(run, en).caption()).toMatchObject({ rule: 'pick-partner', text: en.steps.calls.pick(2) })
})

test('a partition comes first, but still quotes the rule about a member that has stopped', async () => {
  const run = open([
    { at: 100, kind: 'partition', members: '0-2' },
    { at: 120, kind: 'kill', node: 4 },
  ])
  await drawAt(run, 110)
  expect(ruleOf(run)).toBe('split-sides')
  await drawAt(run, 130)
  const { rule, text } = readCluster(run, en).caption()
  expect(rule).toBe('split-member member-failed')
  expect(text).toMatch(/^The network is split: .* n4 is down/)
})

test('a slow round has a rule for each phase', async () => {
  const run = open()
  await drawAt(run, 80)
  await run.player.nextRound()
  const rules = new Set()
  for (; run.shownTick < 90; run.player.draw(20, true)) {
    const { rule, phase } = readCluster(run, en).caption()
    if (phase) rules.add(`${phase}: ${rule}`)
  }
  expect([...rules]).toEqual(['pick', 'send', 'merge', 'reply'].map((phase) => `${phase}: phase-${phase}`))
})

test('without a recording, the last rule applies', () => {
  expect(captionOf({ nothing: null }, en)).toEqual({
    rule: 'still-loading',
    text: en.later.loading,
    phase: null,
  })
})
