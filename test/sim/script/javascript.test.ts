/** Scripts mean what they mean in JavaScript. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { createRng } from '../../../src/sim/core/math/rng.ts'
import { unpackDiagnostic } from '../../../src/sim/core/user-code/diagnostic.ts'
import { timestamps } from '../../../src/sim/protocols/timestamps.ts'
import { METHOD_NAMES } from '../../../src/sim/script/methods.ts'
import { replayCall } from '../../../src/sim/script/replay-call.ts'
import { STANDARD_FUNCTIONS } from '../../../src/sim/script/standard-library.ts'
import { share, TIMEOUT_MS } from '../../support/cases.ts'
import { isolatedNode } from '../../support/isolated-node.ts'
import { programOf } from '../../support/listings.ts'
import { generateProgram } from './generate-program.ts'

const { env } = isolatedNode(timestamps, { nodes: 4 })
const HEAD = 'let memberList = {};\n'

function inInterpreter(text: string) {
  const program = programOf(HEAD + text, timestamps)
  return program.begin(env).globals[program.names.indexOf('result')]
}

const inNode = (text: string) => new Function(`'use strict'; ${text}; return result`)()

/** Reading past the end, NaN, and the limits. */
const DOCUMENTED_ERRORS = ['no-entry', 'no-number', 'wrong-kind', 'too-large', 'too-many-steps']

test(
  'a generated program gives the same values as in Node, or a documented error',
  () => {
    const count = share(5000)
    let errors = 0
    for (let seed = 0; seed < count; seed++) {
      const text = generateProgram(createRng(seed, 0, 0, 'program'))
      let result: unknown
      try {
        result = inInterpreter(text)
      } catch (error) {
        expect(DOCUMENTED_ERRORS, `${error}\n${text}`).toContain(unpackDiagnostic(String(error))?.code)
        errors++
        continue
      }
      expect(result, text).toEqual(inNode(text))
      if (seed % 10 > 0) continue
      const stepped = structuredClone(replayCall(HEAD + text, timestamps, { does: 'start' }, null, env))
      expect(stepped.globals.at(-1)?.value, text).toEqual(result)
    }
    expect(errors / count).toBeLessThan(0.05)
  },
  4 * TIMEOUT_MS,
)

test.each([
  'const result = [2 ** 53, 10 ** -3, 27 ** (1 / 3), 2 ** 0.5, 0 ** 0, 2 ** Infinity, (-1) ** 2001, Math.cbrt(-8)]',
  'const result = [Math.log2(8), Math.log2(0), Math.log10(1000), Math.cos(0), Math.hypot(3, 4), Math.min()]',
  'const now = 1, max = (a) => a, Map = 2; const result = max(now + Map)',
  'const result = []; for (let i = 0; i < 2; i++) { var last = i; result.push(i) } result.push(last)',
  'const result = []; result[2] = 1; result.push(result[0], Object.keys(result)); result.length = 4',
  'function f() { const g = () => below; const below = 2; return g() } const result = f()',
  'let beliefs = {}; let best; const result = [best === null, 1 > best]',
  'const result = [4 ** 1.5, 16 ** 0.75, 100 ** -0.5, (255).toString(16), (-5.5).toString(2), (0).toString(36)]',
  'const result = (0.7236412).toString(36).slice(2, 9)',
  'const keys = new Set([7]).keys(); const result = [keys.next(), keys.next()]',
  "let result; try { [1].forEach(() => { throw new Error('no') }) } catch (error) { result = [error.message, '' + error] }",
  "let result; try { JSON.parse('{') } catch ({ name }) { result = name }",
  'const g = () => 2; function f() { try { return 1 } finally { g() } } const result = f()',
  'const result = []; try { try { throw 1 } catch (e) { throw e + 1 } finally { result.push(0) } } catch (e) { result.push(e) }',
  'function f() { throw [[1]] } let result = 0; while (result < 500) try { f() } catch { continue } finally { result++ }',
  'const edges = [0, -0, Infinity, -Infinity]; const result = edges.map((y) => edges.map((x) => Math.atan2(y, x).toFixed(12)))',
  'const result = [Math.acos(-1), Math.asin(1), Math.tanh(1000), Math.atanh(1), Math.acosh(1), Math.expm1(-Infinity)]',
])('%s', (text) => {
  expect(inInterpreter(text)).toEqual(inNode(text))
})

test.each([
  'Math.sin(x)',
  'Math.cos(-x)',
  'Math.tan(x)',
  ...['atan', 'sinh', 'cosh', 'tanh', 'asinh', 'expm1'].map((name) => `Math.${name}(x - 30)`),
  ...['asin', 'acos', 'atanh', 'log1p'].map((name) => `Math.${name}(x / 37 - 1)`),
  'Math.acosh(1 + x)',
  'Math.atan2(x - 20, x - 40)',
  'Math.log2(x)',
  'Math.cbrt(x)',
  'x ** 1.7',
  '0.9 ** x',
])('%s is accurate', (expression) => {
  const text = `const result = Array.from({ length: 200 }, (_, i) => 0.01 + i * 0.37).map((x) => ${expression})`
  const expected = inNode(text)
  for (const [i, value] of (inInterpreter(text) as number[]).entries())
    expect(value / expected[i]).toBeCloseTo(1, 13)
})

test('the stepper follows an exception out of a function', () => {
  const text =
    'function f() {\nthrow 7 }\nfunction start() { try { f() } catch (error) {\nconsole.log(error) } }'
  const { steps } = replayCall(HEAD + text, timestamps, { does: 'start' }, null, env)
  expect(steps.slice(-3).map(({ line }) => line)).toEqual([4, 3, 5])
  expect(steps.at(-1)).toMatchObject({ caller: -1, locals: [{ name: 'error', value: 7 }] })
})

test('printing a large object counts towards the step limit', () => {
  const text = 'const large = { ...range(5000) }; for (let i = 0; i < 100; i++) console.log(large)'
  expect(() => inInterpreter(text)).toThrow('too-many-steps')
})

test('the manual lists every method and standard function', () => {
  const manual = readFileSync('docs/code.md', 'utf8')
  for (const name of [...METHOD_NAMES, ...Object.keys(STANDARD_FUNCTIONS)])
    expect(manual).toMatch(new RegExp(`\`${name.split(/[. ]/).at(-1)}[\`(]`))
})
