import { describe, expect, test } from 'vitest'
import {
  checkScriptInvariants,
  SCRIPT_INVARIANTS,
  type ScriptCheckResult,
} from '../../../src/experiments/fuzz/check-script.ts'
import { plantBug, TASK_PROTOCOL, TASKS } from '../../../src/lessons/tasks.ts'
import { enTasks } from '../../../src/locales/en/code-tasks.ts'
import { enLazy } from '../../../src/locales/en-lazy.ts'
import { findProtocol } from '../../../src/sim/core/protocol.ts'
import { readScenario, type Scenario } from '../../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { TIMESTAMPS } from '../../../src/sim/script/listings/timestamps.ts'
import { compile } from '../../../src/sim/script/program.ts'
import { IS_FULL, share, someOf, TIMEOUT_MS } from '../../support/cases.ts'

function living(text: string): Scenario {
  const read = readScenario({ code: { text } }, LOCAL_REGISTRY)
  if (!read.ok) throw new Error(JSON.stringify(read.error))
  return read.value
}

/** Returns the final result of checking a script. */
function verdictOn(text: string, runs: number): ScriptCheckResult {
  const verdict = [...checkScriptInvariants({ scenario: living(text), runs, hasTrueClocks: false })].at(-1)
  if (!verdict) throw new Error('nothing is known')
  return verdict
}

/** Returns the first of an exercise's test runs that violates an invariant. */
function firstViolation(text: string, maxRuns = 100): number | null {
  const order = { scenario: living(text), runs: maxRuns, hasTrueClocks: true }
  for (const { runs, broken } of checkScriptInvariants(order)) if (broken.length > 0) return runs
  return null
}

/** The fix of a student who follows the hint: the exercise, the code to replace, and its replacement. */
const MENDS = [
  [
    'mute',
    'function Gossip() {',
    'function Gossip() {\n  for (const id of selectRandomNode(fanout)) Call(id)',
  ],
  ['unstamped', 'function onRound() {', 'function onRound() {\n  memberList[self] = now()'],
  ['unstamped', 'onAlarm()\n  if', 'onAlarm()\n  memberList[self] = now()\n  if'],
  ['backward', 'list[id] < memberList[id]', 'list[id] > memberList[id]'],
  ['backward', 'list[id] < memberList[id]', 'list[id] >= memberList[id]'],
  ['thrifty', 'selectRandomNode(1)', 'selectRandomNode(fanout)'],
  ['loyal', '[callable()[0]]', 'callable()'],
  ['hoarder', 'if (age <= limit)', 'if (age > tCleanupMs) memberList[id] = ABSENT\n    if (age <= limit)'],
  ['hoarder', 'memberList[id] + limit)', 'memberList[id] + limit)\n    else memberList[id] = ABSENT'],
  ['undead', 'onlyMyself) list', '(onlyMyself || isOld)) list'],
  ['undead', 'list[id] = ABSENT\n', 'list[id] = ABSENT\n    if (id !== self && isOld) list[id] = ABSENT\n'],
  ['credulous', '!isNewer', '!isNewer || !isFresh'],
  [
    'oversleeper',
    'memberList[id] = list[id]',
    'memberList[id] = list[id]\n    alarm = min(alarm, memberList[id] + tFailMs)',
  ],
  ['punctual', 'age < tFailMs', 'age <= tFailMs'],
] as const

const changed = (from: string, to: string): string => {
  expect(TIMESTAMPS).toContain(from)
  return TIMESTAMPS.replace(from, to)
}

describe('checking a script against the invariants', () => {
  test(
    'finds no violation in the built-in listing',
    () => {
      const runs = Math.max(5, share(50))
      expect(verdictOn(TIMESTAMPS, runs)).toEqual({ runs, broken: [], isOver: true })
    },
    TIMEOUT_MS,
  )

  const bugs = [
    ['an entry is written that is not there', 'memberList[self] = now()', 'memberList[99] = now()', 'alive'],
    [
      'more members are contacted than the fanout',
      'selectRandomNode(fanout)',
      'selectRandomNode(2 * fanout)',
      'called',
    ],
    ['T_fail is forgotten', 'age <= tFailMs', 'true', 'aged'],
    ['an old stamp replaces a newer one', 'list[id] > memberList[id]', 'list[id] !== ABSENT', 'forward'],
  ] as const

  test.each(someOf(bugs, 1))(
    '%s: violates the expected invariant, and the reported run reproduces it',
    (_, from, to, invariant) => {
      const text = changed(from, to)
      const found = verdictOn(text, IS_FULL ? 30 : 8).broken.find((one) => one.invariant === invariant)
      expect(found?.runs).toBeGreaterThan(0)
      expect(found?.scenario.code?.text).toBe(text)
      expect(found?.scenario.actions.length).toBeLessThan(4)
    },
    TIMEOUT_MS,
  )

  test('every invariant has a message on the page', () => {
    expect(Object.keys(enLazy.ownText.invariants).sort()).toEqual(
      SCRIPT_INVARIANTS.map(({ name }) => name).sort(),
    )
  })

  test.each(someOf(TASKS, 1).map((task) => [task.name, task] as const))(
    'the bug in exercise “%s” is found, and the exercise has its messages',
    (name, task) => {
      expect(TIMESTAMPS.split(task.right), 'the replaced code occurs once').toHaveLength(2)
      const text = plantBug(TIMESTAMPS, task)
      expect(compile(text, findProtocol({ protocol: TASK_PROTOCOL }, LOCAL_REGISTRY)).ok).toBe(true)
      expect(firstViolation(text)).not.toBeNull()
      expect(enTasks).toHaveProperty(name)
      expect(text, 'no gap marks the missing code').not.toMatch(/\{\n\s*\n|\n\s*\n\s+\S/)
    },
    TIMEOUT_MS,
  )

  test('every exercise has a simple fix that is tested', () => {
    expect(new Set(MENDS.map(([name]) => name))).toEqual(new Set(TASKS.map(({ name }) => name)))
  })

  test.each(someOf(MENDS, 1))(
    'the simple fix for exercise “%s” is accepted: “%s” replaced by “%s”',
    (name, from, to) => {
      const task = TASKS.find((one) => one.name === name)
      const text = task ? plantBug(TIMESTAMPS, task) : ''
      expect(text).toContain(from)
      expect(firstViolation(text.replace(from, to), share(100, 10))).toBeNull()
    },
    TIMEOUT_MS,
  )
})
