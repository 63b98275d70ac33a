import { expect, test } from 'vitest'
import { declarationNamed } from '../../../src/sim/protocols/registry.ts'
import { isLegacyScript } from '../../../src/sim/script/legacy.ts'
import { parseScript } from '../../../src/sim/script/parse.ts'

const WITH_TABLE = { ...declarationNamed('push-sum'), allowsLegacy: true }
const WITH_LIST = { ...declarationNamed('timestamps'), allowsLegacy: true }
const isLegacy = (body: string) => isLegacyScript(parseScript(`function f(a, b) { ${body} }`), WITH_TABLE)

const operations = (operators: string) => operators.split(' ').map((operator) => `a ${operator} b`)
const calls = (methods: string) => methods.split(' ').map((method) => `a.${method}()`)

test.each([
  ...operations('+ - * / % < <= > >= === !== && || = += -= *= /= %='),
  ...calls('push pop shift splice concat includes indexOf'),
  '!a',
  'a++',
  '--a',
  'let c; const d = 1',
  'if (a) return; else ;',
  'while (a) break',
  'for (;;) continue',
  'for (const c of a) f(c)',
  'return a ? [b[0]] : { c: b.length }',
  'console.log(typeof a, a.map((c) => Math.abs(c)))',
])('release 1.3 could run %s', (body) => {
  expect(isLegacy(body)).toBe(true)
})

test.each([
  ...operations('== != ** ?? & | ^ << >> in ||= &&= ??= **='),
  ...calls('unshift slice map filter forEach sort join log'),
  ...'undefined Math Number String Boolean Array parseInt parseFloat isNaN isFinite structuredClone'.split(
    ' ',
  ),
  'typeof a',
  'var c',
  'function g() {}',
  'a = () => b',
  'a = function () {}',
  'a = `b`',
  'a = [...b]',
  'const [c] = a',
  'const { c } = a',
  'a?.b',
  'a[0]()',
  'a[undefined]',
  'new Map()',
  'do {} while (a)',
  'for (const c in a) {}',
  'switch (a) {}',
])('release 1.3 could not run %s', (body) => {
  expect(isLegacy(body)).toBe(false)
})

test.each(['let Math', 'function Math() {}', 'function f(Math) {}', 'let a = { Math: 1 }', 'a.Math = 1'])(
  'a later built-in name is the script’s own in %s',
  (text) => {
    expect(isLegacyScript(parseScript(text), WITH_TABLE)).toBe(true)
  },
)

test.each([
  ['let memberList = perMember(0), beliefs = perMember(0)', true],
  ['let memberList = [], beliefs; memberList = perMember(0); beliefs = perMember(0)', true],
  ['let memberList = {}, beliefs = perMember(0)', false],
  ['let memberList = perMember(0), beliefs = []', false],
  ['let memberList = perMember(0), beliefs; beliefs = {}', false],
  ['let memberList = perMember(0), other = perMember(0)', false],
])('whether release 1.3 could read the member list of %s: %s', (text, expected) => {
  expect(isLegacyScript(parseScript(text), WITH_LIST)).toBe(expected)
})
