/** Every refusal names a way to write it, in both languages. */
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { enMissingFeatures } from '../../../src/locales/en/missing-features.ts'
import { en } from '../../../src/locales/en.ts'
import type { Diagnostic } from '../../../src/sim/core/user-code/diagnostic.ts'
import { timestamps } from '../../../src/sim/protocols/timestamps.ts'
import { compile } from '../../../src/sim/script/program.ts'
import { findWarnings } from '../../../src/sim/script/warnings.ts'
import { slowTest } from '../../support/cases.ts'
import { diagnosticsOf, HEAD, inChinese, messagesOf } from '../../support/diagnostics.ts'
import { HOSTILE_SCRIPTS } from '../../support/hostile-scripts.ts'

const ADVICE =
  /(^|[.:,?] )(Add|Call|Check|Choose|Collect|Compare|Copy|Create|Declare|Define|Delete|Did you mean|Give|Is a bracket|Keep|Leave|Move|Name|Pass|Print|Put|Remove|Round|Send|Split|Type|Use|Write|so compare)\b/
const CHINESE_ADVICE = /请|是否想写|应写|是否缺少/

function expectAdvice(diagnostic: Diagnostic): void {
  // These two report what a script did, and refuse nothing.
  if (diagnostic.code === 'thrown' || diagnostic.code === 'no-sense') return
  expect(en.code.diagnostic(diagnostic)).toMatch(ADVICE)
  expect(inChinese(diagnostic)).toMatch(CHINESE_ADVICE)
}

test('every kind of diagnostic gives advice, even without a suggestion', () => {
  const source = readFileSync('src/sim/core/user-code/diagnostic.ts', 'utf8')
  const codes = /type DiagnosticCode =(.*?)\n\n/s.exec(source)?.[1]?.match(/(?<=\| ')[\w-]+/g) ?? []
  expect(codes).toContain('not-to-be-shown')
  for (const code of codes)
    for (const what of ['list', 'text', 'line', 'value', 'state', 'messages'])
      expectAdvice({ code, line: 1, piece: 'x', values: { what, feature: 'other' } } as Diagnostic)
})

slowTest('so does every diagnostic of a hostile script', () => {
  for (const text of HOSTILE_SCRIPTS) diagnosticsOf(text).forEach(expectAdvice)
})

const FEATURES: Record<keyof typeof enMissingFeatures, string[]> = {
  inheritance: ['class A extends Map {}', 'class A extends Array {}'],
  prototype: [
    'function A() {}\nA.prototype.a = 1',
    'Object.prototype.toString.call(1)',
    'Array.prototype.slice.call([])',
    'Object.create({})',
  ],
  overload: ['class A { constructor() {} constructor(a) {} }'],
  'computed-member': ['class A { *[Symbol.iterator]() {} }'],
  'object-accessor': ['const a = { get b() { return 1 } }'],
  'global-this': ['this.a = 1', 'function start() { this.a = 1 }'],
  async: ['class A { async a() {} }', 'new Promise(() => {})', 'await 1'],
  timeout: ['setTimeout(() => {})'],
  interval: ['setInterval(() => {})'],
  generator: ['function* a() {}'],
  module: ["require('fs')"],
  regex: ['const a = /a/', "new RegExp('a')", "'a'.match('a')"],
  locale: ["'a'.localeCompare('b')"],
  date: ['new Date()', 'new Date(5).getTime()', 'new Date().toISOString()'],
  nan: ['NaN'],
  bigint: ['1n'],
  symbol: ['Symbol()'],
  arguments: ['function a() { return arguments }'],
  host: ['window.a = 1', "eval('1')"],
  namespace: ['const { floor } = Math'],
  'reserved-key': ['const a = { __proto__: null }'],
  'key-list': ["JSON.stringify({}, ['a'])"],
  hole: ['const a = [1, , 2]'],
  tag: ['String`a`'],
  delete: ['delete seeds?.[0]'],
  other: ['debugger', 'function a() { return new.target }'],
}

test.each(Object.entries(FEATURES).flatMap(([feature, all]) => all.map((lines) => [lines, feature])))(
  'the editor says what to write instead of %j',
  (lines, feature) => {
    const text = HEAD + lines
    const [diagnostic] = diagnosticsOf(text) as [Diagnostic]
    expect(diagnostic.values.feature).toBe(feature)
    expectAdvice(diagnostic)
    if (compile(text, timestamps).ok)
      expect(findWarnings(text, timestamps).map(en.codeWarning).join()).toContain(
        enMissingFeatures[feature].remedy,
      )
  },
)

test.each([
  ['class A { a = 1; b() { return a } }', 'Did you mean `this.a`?'],
  ['class A { #a; b() { a = 1 } }', 'Did you mean `this.#a`?'],
  ['class A { a() {} b() { a() } }', 'Did you mean `this.a`?'],
  ['class A { static MAX = 1; b() { return MAX } }', 'Did you mean `A.MAX`?'],
  ['class A { constructor(id) { self.id = id } }', 'Write `this.id` here, not `self.id`.'],
  ['class A { update() {} }\nnew A().updte()', 'Did you mean `update`?'],
  ['class A { constructor() { super() } }', '`super` needs a class with `extends`.'],
  ['class A { a() { super.a() } }', '`super` needs a class with `extends`.'],
  ['class A extends Error { a() { super() } }', 'Write `super(…)` only in its constructor'],
  ['class A extends Error { a() { return { a() { super.a() } } } }', '`super` needs a class'],
  ['class B extends A {}\nclass A {}', 'Move its declaration above'],
  ['class A extends SyntaxError {}', 'Did you mean `Error`?'],
  ["throw new ReferenceError('a')", 'Did you mean `Error`?'],
  ["throw Error('a')", 'Did you mean `new Error`?'],
  ['console.log(error)', 'Declare it first'],
  ['performance.nwo()', 'Did you mean `performance.now`?'],
  ['class A {}\nA()', 'Write `new A(…)` here'],
  ['const a = new A()\nclass A {}', 'Move its declaration above'],
  ['class A { function b() {} }', 'Write `b` here, not `function b`.'],
  ['class A { let b = 1 }', 'Write `b` here, not `let b`.'],
  ['class A { private b = 1 }', 'Write `b` here, not `private b`.'],
  ['class A { int b = 1 }', 'Write `b` here, not `int b`.'],
  ['class A { b(int c) {} }', 'Write `c` here, not `int c`.'],
  ['class A { b() { this.#c = 1 } }', '`#c` is private. Declare it in the class'],
  ['public class A {}', 'Write `class` here, not `public class`.'],
  ['for (int i = 0; i < 3; i++) {}', 'Write `let i` here, not `int i`.'],
  ['String a = 1', 'Write `let a` here, not `String a`.'],
  ['const a = new HashMap()', 'Write `new Map` here'],
  ['System.out.println(1)', 'console.log'],
  ['console.trace(1)', 'Did you mean `console.log`?'],
])('%j does not compile, and says %s', (lines, advice) => {
  const compiled = compile(HEAD + lines, timestamps)
  expect(compiled.ok ? [] : compiled.diagnostics.map(en.code.diagnostic)).toEqual([
    expect.stringContaining(advice),
  ])
})

test('a member list that is only a field is asked for at the top level', () => {
  const [diagnostic] = diagnosticsOf('class Node { constructor() { this.memberList = {} } }') as [Diagnostic]
  expect(en.code.diagnostic(diagnostic)).toContain(
    'at the top level, and use that instead of `this.memberList`',
  )
})

test.each([
  [
    "const peers = []\nconst peer = peers[0]\nsend(peer, 'push')",
    "Line 6: In `send(peer, 'push')` the receiver is `undefined`. It may come from `peers[0]` in line 5, where the list is empty. Check for it first, as in `if (peer !== undefined) send(peer, …)`.",
  ],
  [
    'seeds[2] + 1',
    'It may come from `seeds[2]` in line 4, where the list has no entry 2. Check for it first',
  ],
  ['seeds[-1].toFixed()', 'where the list has no entry -1'],
  ['seeds[2]; ({}).a + 1', 'is needed. Check for it first'],
  ['seeds[0.5]', 'Round it with `Math.floor`.'],
  ['class A { a = 1; b() { return this.a } }\nseeds.map(new A().b)', 'Use an arrow function'],
  ['class A { b() {} }\ncopy(new A()).b()', 'Create an instance from them with `new A(…)`.'],
  ['class A { #a; static b(c) { return c.#a } }\nA.b(copy(new A()))', 'Use a field without `#`'],
  ['class A { get a() { return 1 } }\nnew A().a = 2', 'Add a `set` accessor'],
  ['class A { get a() { return 1 } }\nnew A().a()', 'leave out the `()`'],
  ['class A { a() { return 1 } }\nnew A().a + 1', 'Call it, with `()`.'],
  ["class A { a = () => 1 }\nsend(1, 'push', new A())", 'make the function a method of a class'],
  [
    "send(1, 'push', [JSON.stringify(range(500))])",
    'Line 4: This string is too large: 1,000 at most. Only a line to print',
  ],
  ['function Member() {}\nMember.count = 0', 'Use a variable, or a `static` field of a class.'],
  ['function Member() {}\nMember.count ??= 0', 'Use a variable, or a `static` field of a class.'],
  [`JSON.parse('{"' + 'x'.repeat(1001) + '":1}')`, 'This string is too large'],
  ["new Set(['x'.repeat(1001)])", 'This string is too large'],
  ["new Map().has('x'.repeat(1001))", 'This string is too large'],
  [
    'class A { a() {} }\nclass B extends A { b() { super.b() } }\nnew B().b()',
    'The parent class `A` has no method `b`.',
  ],
  ['class A extends seeds {}', 'there is a list where a class is needed'],
  ['let A = class {}\nwhile (true) A = class extends A {}', 'nested too deeply'],
  ['class A {}\nmemberList = new A()', 'Use a plain object'],
])('%j crashes, and says %s', (lines, advice) => {
  expect(messagesOf(lines)).toEqual([expect.stringContaining(advice)])
})
