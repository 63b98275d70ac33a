/**
 * Four course assignments, model-written from the starter script alone. Three were then changed once, as their error
 * message advises: they had a class, `setTimeout` and `new Date`.
 */
import { expect } from 'vitest'
import { gradeScript } from '../../../../src/features/lab/grading/grade.ts'
import { slowTest, TIMEOUT_MS } from '../../../support/cases.ts'
import { scenarioOf } from '../../../support/play.ts'
import { submission } from './submissions.ts'

/** Each with its timeout. */
const ASSIGNMENTS = [
  ['ping-ack', 3000],
  ['timestamps', 8000],
  ['heartbeats', 7000],
  ['flooding', 6000],
] as const

slowTest.each(ASSIGNMENTS)(
  '%s passes, and detects a crash after about %i ms',
  (name, timeoutMs) => {
    const text = submission(`assignment-${name}`)
    const code = { text, declares: {} }
    const { tests, figures } = gradeScript({ scenario: scenarioOf({ protocol: 'own', code }) })
    expect(tests.filter(({ status }) => status !== 'passed')).toEqual([])
    expect(figures?.detectionMs).toBeGreaterThanOrEqual(timeoutMs)
    expect(figures?.detectionMs).toBeLessThan(timeoutMs + 1000)
  },
  4 * TIMEOUT_MS,
)
