import { expect, test } from 'vitest'
import { firstScriptCrash } from '../../../src/session/script/script-crash.ts'
import { packDiagnostic } from '../../../src/sim/core/user-code/diagnostic.ts'

const diagnosticOf = (node: number) =>
  ({ code: 'syntax', line: 10 + node, column: 1, length: 1, piece: '}', values: {} }) as const

function crashOf(node: number, tick: number) {
  return { nodes: [node], tick, message: packDiagnostic(diagnosticOf(node)), recurs: true }
}

test('the earliest crash is the first, and shows from the next tick on', () => {
  const crashes = Object.freeze([crashOf(0, 20), crashOf(2, 7), crashOf(3, 100)])
  expect(firstScriptCrash(crashes)).toEqual({ node: 2, position: 8, diagnostic: diagnosticOf(2) })
})

test('within a tick, the lowest node is the first', () => {
  expect(firstScriptCrash([crashOf(2, 7), crashOf(1, 7), crashOf(3, 7)])?.node).toBe(1)
})

test('the crash of a worker does not count', () => {
  const worker = { nodes: [0], tick: 1, message: 'out of memory' }
  expect(firstScriptCrash([worker])).toBeNull()
  expect(firstScriptCrash([worker, crashOf(2, 7)])?.node).toBe(2)
})

test('a crash without a diagnostic is not reported', () => {
  expect(firstScriptCrash([{ ...crashOf(2, 7), message: 'out of memory' }])).toBeNull()
})
