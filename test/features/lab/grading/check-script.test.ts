import { describe, expect, test } from 'vitest'
import {
  checkScriptInvariants,
  SCRIPT_INVARIANTS,
  type ScriptCheckResult,
} from '../../../../src/features/lab/grading/check-script.ts'
import { en } from '../../../../src/locales/en.ts'
import { readScenario, type Scenario } from '../../../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { TIMESTAMPS } from '../../../../src/sim/script/listings/timestamps.ts'
import { IS_FULL, share, someOf, TIMEOUT_MS } from '../../../support/cases.ts'

function living(text: string): Scenario {
  const read = readScenario({ code: { text } }, LOCAL_REGISTRY)
  if (!read.ok) throw new Error(JSON.stringify(read.error))
  return read.value
}

/** Returns the final result of checking a script. */
function verdictOn(text: string, runs: number): ScriptCheckResult {
  const verdict = [...checkScriptInvariants({ scenario: living(text), runs })].at(-1)
  if (!verdict) throw new Error('nothing is known')
  return verdict
}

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

  test('every invariant has a message on the page, where the comparison has a sentence of its own', () => {
    expect([...Object.keys(en.ownText.invariants), 'same'].sort()).toEqual(
      SCRIPT_INVARIANTS.map(({ name }) => name).sort(),
    )
  })
})
