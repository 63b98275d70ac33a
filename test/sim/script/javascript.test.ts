/** Scripts mean what they mean in JavaScript. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are source code.
import { readFileSync } from 'node:fs'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { createRng } from '../../../src/sim/core/math/rng.ts'
import { unpackDiagnostic } from '../../../src/sim/core/user-code/diagnostic.ts'
import { timestamps } from '../../../src/sim/protocols/timestamps.ts'
import { METHOD_NAMES } from '../../../src/sim/script/methods.ts'
import { replayCall } from '../../../src/sim/script/replay-call.ts'
import { NO_RANGE } from '../../../src/sim/script/script-error.ts'
import { toShown } from '../../../src/sim/script/shown-value.ts'
import { STANDARD_FUNCTIONS } from '../../../src/sim/script/standard-library.ts'
import { copyValue } from '../../../src/sim/script/value.ts'
import { IS_FULL, share, TIMEOUT_MS } from '../../support/cases.ts'
import { diagnosticsOf } from '../../support/diagnostics.ts'
import { isolatedNode } from '../../support/isolated-node.ts'
import { programOf } from '../../support/listings.ts'
import { generateProgram } from './generate-program.ts'

const { env } = isolatedNode(timestamps, { nodes: 4 })
const HEAD = 'let memberList = {};\n'

/** Each round starts from a clone of the state, in a new program, as after a rewind. */
function rawResultOf(text: string, rounds = 0) {
  const program = programOf(HEAD + text, timestamps)
  let { globals } = program.begin(env)
  for (let round = 0; round < rounds; round++)
    globals = programOf(HEAD + text, timestamps).call('onRound', [], structuredClone(globals), env).globals
  return globals[program.names.indexOf('result')]
}

const inInterpreter = (text: string, rounds = 0) => copyValue(rawResultOf(text, rounds), NO_RANGE, () => {})

const inNode = (text: string, rounds = 0) =>
  new Function(`'use strict'; ${text}; ${'onRound();'.repeat(rounds)} return result`)()

/** NaN, objects as numbers, and the limits. */
const DOCUMENTED_ERRORS = ['no-number', 'wrong-kind', 'too-large', 'too-many-steps']

test(
  'a generated program gives the same values as in Node, or a documented error',
  () => {
    const count = IS_FULL ? share(5000) : 40
    let errors = 0
    for (let seed = 0; seed < count; seed++) {
      const text = generateProgram(createRng(seed, 0, 0, 'program'))
      const rounds = seed % 4 === 1 ? 2 : 0
      let result: unknown
      try {
        result = inInterpreter(text, rounds)
      } catch (error) {
        expect(DOCUMENTED_ERRORS, `${error}\n${text}`).toContain(unpackDiagnostic(String(error))?.code)
        errors++
        continue
      }
      expect(result, text).toEqual(inNode(text, rounds))
      if (seed % 10 > 0) continue
      const stepped = structuredClone(replayCall(HEAD + text, timestamps, { does: 'start' }, null, env))
      expect(stepped.globals.at(-1)?.value, text).toEqual(toShown(rawResultOf(text)))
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
  "const result = [[][0], [1][-1], 'a'[1], [[1]][1]?.[0], [][1 % [].length], [7, 8][3 % 2], typeof [][2]]",
  "const counts = { a: 1 }; const result = [counts.a + 1 || 1, counts.b + 1 || 1, (counts.b * 2 - 1) / 3 || 4, '' + 0 || 5]",
  "const a = { b: 1 }; const result = ['b', 'c'].map((k) => [Object.hasOwnProperty.call(a, k), {}.hasOwnProperty.call(a, k)])",
  "const result = [Math.max.apply(null, [1, 3]), 'a-b-c'.replaceAll('-', '$&+'), ' a '.trimStart(), ' a '.trimEnd()]",
  'const result = []; a: b: for (const i of [1, 2, 3]) { let j = 0; do { switch (i) { case 1: continue a; case 3: break b } result.push(i) } while (++j < 2) }',
  'const result = []; done: { try { break done } finally { result.push(1) } result.push(2) }',
  "const long = JSON.stringify(Array(900).fill({ a: '[' })).length; const result = [long, JSON.parse(JSON.stringify(Array(900).fill({ a: '[' }))), `${'ab'.repeat(3000)}c`.slice(-2)]",
  'const result = JSON.stringify({ a: new Set([1]), b: [() => 1], c() {}, d: new Map() }, (_, v) => (v instanceof Set ? [...v] : v), 1)',
  "const result = [[], {}, new Map(), new TypeError('a'), 1, () => 1].map((v) => [v instanceof Object, v instanceof Array, v instanceof Map, v instanceof Error, v instanceof RangeError, v instanceof Function])",
])('%s', (text) => {
  expect(inInterpreter(text)).toEqual(inNode(text))
})

test.each([
  [
    'fields before the constructor',
    'class A { a = ++n; b = this.a * 2; c; constructor(n) { this.d = [n, this.b] } }',
    'new A(9)',
  ],
  [
    'an instance as data',
    'class A { #a = 1; b = 2; c() {} get d() { return 1 } }; const a = new A()',
    "[Object.keys(a), { ...a }, JSON.stringify(a), structuredClone(a) instanceof A, a instanceof A, 'c' in a, 'd' in a, a.hasOwnProperty('c'), '' + a, a.c === new A().c]",
  ],
  [
    'accessors',
    'class A { #a = 1; get a() { return this.#a } set a(a) { this.#a = a * 2 } set b(b) { n += b } }; const a = new A()',
    '[a.a++, (a.a += 1), Object.assign(a, { a: 1, b: 2 }).a, a.b, (({ a }) => a)(a), n]',
  ],
  [
    'static members',
    'class A { static a = 1; static b = this.a + A.a; static #c = 0; static { this.d = n } static e() { return new this() } static get f() { return ++A.#c } static set f(f) { A.#c = f } }',
    "[A.a++, A.f, (A.f += 5), A.e() instanceof A, Object.entries(A), { ...A }, 'e' in A, A.name, typeof A, A.g]",
  ],
  [
    'private members',
    'class A { #a = 0; #b() { return ++this.#a } get #c() { return this.#b() } d(other) { return [this.#c, #a in other, other?.#a] } static has(x) { return #a in x } }; class B { #a }; const a = new A()',
    '[a.d(a), A.has(new B()), A.has({})]',
  ],
  [
    'class expressions',
    'const A = class {}, B = class C { a() { return C } }; const b = new B()',
    '[A.name, B.name, b.a() === B, b.constructor === B, new b.constructor() instanceof B, b instanceof A]',
  ],
  [
    'a class in a function',
    'const make = (k) => class { a = k++; static b = k }; const [A, B] = [make(1), make(5)]; const a = new A()',
    '[new A().a, new B().a, A.b, a instanceof A, a instanceof B]',
  ],
  [
    'a constructor’s result',
    'class A { constructor() { if (A.only) return A.only; A.only = this; this.a = 0; return 1 } }',
    '[++new A().a, new A() === new A()]',
  ],
  [
    'a constructor function',
    'function A(a) { this.a = a; this.next = function () { return ++this.a } }; const a = new A(1)',
    '[a.next(), a instanceof A]',
  ],
  [
    'this in literals, arrows and callbacks',
    'const a = { b: 1, c() { return [1].map((x) => (this.b += x)) }, d() { return [1].map(function (x) { return this.b + x }, this) }, e() { return typeof this } }',
    '[a.c(), a.d(), (0, a.e)(), a?.e(), a["e"]()]',
  ],
  [
    'bound methods and arrow fields',
    'class A { a = 0; b = () => ++this.a; constructor() { this.c = this.c.bind(this, 10) } c(x, y) { return (this.a += x + y) } }; const { b, c } = new A()',
    '[b(), c(1)]',
  ],
  [
    'a table of handlers',
    'function one() { return ++n }; const handlers = { one, two: () => n * 2, abs: Math.abs }, all = new Set([one]), byName = new Map([[one, 1]])',
    "[handlers['one'](), handlers.two(), handlers.abs(-1), handlers.one === one, all.has(one), byName.get(one)]",
  ],
  [
    'closures that share a variable',
    'function make() { let a = 0; const unused = Array(9).fill(0); return { up() { a++ }, read: () => () => a } }; const [a, b] = [make(), make()]',
    '[a.up(), a.read()(), b.read()()]',
  ],
  [
    'instances that refer to each other',
    'class Node { parts = new Map([[1, new Part(this)]]); a = 0 }; class Part { constructor(node) { this.node = node } up() { return ++this.node.a } }; const node = new Node()',
    '[node.parts.get(1).up(), node.a, node.parts.get(1).node === node]',
  ],
  [
    'conversions',
    'class A { a = 1; toString() { return `A${this.a++}` } toJSON(key) { return [key, this.a] } }; const a = new A()',
    "[`${a}`, 'x' + a, [a, a].join(), String(a), JSON.stringify({ a })]",
  ],
  [
    'methods named like built-in ones',
    'class A { a = [1]; values() { return this.a } get size() { return this.a.length } push(x) { this.a.push(x) } }; const a = new A()',
    '(() => { for (const x of a.values()) n += x; a.push(2); return [n, a.size] })()',
  ],
  [
    'a later member, and a field that hides a method',
    'class A { a() { return 1 } a() { return 2 } get b() { return 3 } b() { return 4 } c = 5; c() {} }',
    '[new A().a(), new A().b(), new A().c]',
  ],
  [
    'a thrown instance',
    'class Stop { constructor(a) { this.a = a } }',
    '(() => { try { throw new Stop(1) } catch (e) { return [e instanceof Stop, e instanceof Error, e.a] } })()',
  ],
  [
    'constructors and fields along a chain',
    "class A { a = ++n; constructor(x, y = 2) { this.seen = [x, y, this.b, this.kind()] } kind() { return 'A' } }; class B extends A { b = this.a * 2; kind() { return 'B' } }; class C extends B { c = this.b + 1; constructor(...all) { const first = ++n; super(first, ...all); this.d = this.c } }",
    '[{ ...new B(1) }, Object.entries(new C(7)), JSON.stringify(new C()), new C().constructor.name]',
  ],
  [
    'super in methods, arrows and fields',
    'class A { a = 0; up(x) { return (this.a += x) } values() { return [this.a] } length() { return 9 } }; class B extends A { up(x) { return super.up(x) * 2 } }; class C extends B { later = () => super.up(1); up(x) { for (const v of super.values()) n += v; return [x].map((y) => super["up"](y)) } other() { return [super.other?.().a, super.a, super.length(), typeof super.length, super.up.call({ a: 1 }, 1)] } }; const c = new C()',
    '[c.up(2), c.later(), c.other(), n]',
  ],
  [
    'inherited accessors and private members',
    'class A { #a = 1; #m() { return this.#a } get a() { return this.#m() } set a(a) { this.#a = a } get b() { return 1 } }; class B extends A { #a = 50; get b() { return super.b + this.#a++ } up() { super.a += 2; super.c = 3; return super.a++ } }; const b = new B()',
    "[b.a++, b.b, b.up(), Object.keys(b), 'a' in b, b.hasOwnProperty('a')]",
  ],
  [
    'inherited static members',
    'class A { static count = 0; static zero = 0; static make() { return new this() } static get label() { return this.name + this.count } }; class B extends A { static first = super.count; static { this.second = super.label } static make() { A.count++; return super.make() } }; class C extends B {}',
    "[C.make() instanceof C, C.count, C.label, ++B.zero, A.zero, Object.entries(B), 'count' in C, Object.hasOwn(C, 'make'), Object.hasOwn(C, 'count')]",
  ],
  [
    'instanceof along a chain',
    'class A {}; class B extends A {}; class C extends B {}; class D extends A {}; const all = [new A(), new B(), new C(), new D(), {}]',
    'all.map((x) => [A, B, C, D].map((type) => x instanceof type))',
  ],
  [
    'a parent that only its subclass refers to',
    'const mix = (Base, k) => class extends Base { next() { return super.next() + k++ } }; const make = (k) => class { next() { return k++ } }; const a = new (mix(mix(make(1), 10), 100))()',
    'a.next()',
  ],
  [
    'a constructor function as a parent, and constructors’ results',
    'function A(a) { this.a = a }; class B extends A { constructor(a) { const init = () => super(a); if (a) { init(); return } return { a: 0 } } }; class One { constructor() { return (One.only ??= this) } }; class Two extends One { b = ++n }',
    '[new B(1).a, new B(1) instanceof A, new B(0) instanceof B, new Two() === new Two(), One.only.b]',
  ],
  [
    'subclasses of Error',
    "class Timeout extends Error { constructor(id) { super(`n${id}`, { cause: id }); this.name = 'Timeout'; this.id = id } }; class Late extends Timeout {}; class Bare extends RangeError {}; class Named extends Error { get name() { return this.constructor.name } toString() { return `<${super.toString()}>` } }; const all = [new Timeout(1), new Late(2), new Bare(), new Bare('b'), new Named('c')]",
    'all.map((one) => { try { throw one } catch (e) { return [`${e}`, e.name, e.message, e.id, e.cause, e instanceof Error, e instanceof RangeError, e instanceof Timeout, e instanceof Late] } })',
  ],
  [
    'the usual calls of Error.captureStackTrace',
    "class A extends Error { constructor(text) { super(text); Error.captureStackTrace?.(this, A); if (Error.captureStackTrace) Error.captureStackTrace(this, A); if (typeof Error.captureStackTrace === 'function') Error.captureStackTrace(this, this.constructor); this.id = ++n } }",
    "[String(new A('a')), new A().id, new A() instanceof A, Error.captureStackTrace(new A())]",
  ],
  [
    'an error with another name',
    "const all = [new Error('a'), new TypeError('b'), new Error('c'), new Error()]; try { JSON.parse('{') } catch (e) { all.push(Object.assign(e, { message: [1, 2] })) } all.forEach((e, i) => { e.name = ['Timeout', 'RangeError', '', 'Empty', 7][i] })",
    "all.map((e) => [String(e), '' + e, e.toString(), e.name, e instanceof Error, e instanceof TypeError, e instanceof RangeError, e instanceof SyntaxError, structuredClone(e) instanceof Error])",
  ],
  [
    'an error whose fields change in every round',
    "class Late extends RangeError {}; const all = [new Error('a', { cause: 1 }), new TypeError(), new Late('c')]",
    "all.map((e) => { const before = `${e}`; e.name = `Timeout${++n}`; e.message += '!'; e.cause = new Error(before); e.cause.name = 'Inner'; e['id'] ??= n; try { throw e } catch (caught) { return [before, String(caught), [e, e.cause].join(), caught === e, e.id, e instanceof Error, e instanceof Late, e.cause instanceof Error, JSON.parse(JSON.stringify(e)).name, String({ ...e }), { ...e } instanceof Error] } })",
  ],
])('%s, also across rewinds', (_, declarations, expression) => {
  const text = `let n = 0; ${declarations}; const result = []; function onRound() { result.push(${expression}) }`
  expect(inInterpreter(text, 3)).toEqual(inNode(text, 3))
})

test.each([
  ['constructor() { this.a = 1; super() }', 'this'],
  ['constructor() { super(this.a) }', 'this'],
  ['constructor() { (() => this)(); super() }', 'this'],
  ['constructor() { super.a(); super() }', 'super'],
  ['constructor() { super(); super(1) }', 'super(1)'],
  ['constructor() { if (false) super() }', '() { if (false) super() }'],
])('%s is an error, as in Node', (member, piece) => {
  const text = `class A { a() {} } class B extends A { ${member} } const result = new B()`
  expect(() => inNode(text)).toThrow(ReferenceError)
  expect(diagnosticsOf(HEAD + text)).toMatchObject([{ code: 'super-call', piece }])
})

test.each([
  "if (typeof module !== 'undefined') module.exports = { result }",
  "if (typeof module === 'object' && module.exports) { module.exports = 1 } else result.push(1)",
  "if (typeof exports == 'undefined') result.push(1); else exports.a = 1",
  "if ('function' === typeof require && require.main === module) { const fs = require('fs'); setInterval(async () => /a/.exec(fs)) }",
  "if (typeof window !== 'undefined') document.body.addEventListener('load', start); else if (typeof define === 'function' && define.amd) define([], start); else result.push(1)",
  "result.push(typeof process !== 'undefined' ? process.env.A : 1, typeof window === 'undefined' ? 2 : window.a)",
  "result.push(typeof module != 'undefined' && (module.exports = 1), typeof module === 'undefined' || module.a)",
  "if (!(typeof module === 'undefined') || typeof exports === 'object') module.exports = exports",
  "if (result.push(1) && typeof process === 'object') process.exit()",
  "const isNode = typeof process !== 'undefined' && process.versions; const f = () => { if (isNode) process.exit(); return !isNode ? 1 : global.a }; result.push(f())",
  "if (typeof module === 'undefined') { result.push(1); return } module.exports = 1",
  "function f() { if (typeof window === 'undefined') return 1; const k = window.x; function g() { return k } } result.push(f())",
  "const f = () => [a, b, new C()]; if (typeof window === 'undefined') return result.push(1); let { a, c: [b] } = window; class C extends HTMLElement {}",
  "var a = 1; if (typeof window === 'undefined') return result.push(f()); var a = window.a; function f() { return a }",
  "if (typeof require === 'function') { var fs = require('fs') } result.push(fs)",
  'result.push(typeof module, typeof nothingOfThatName, typeof Math, typeof Map, typeof Date, typeof Error, typeof Object, typeof console, typeof performance)',
  "result.push(typeof performance !== 'undefined' ? typeof performance.now() : require('perf_hooks'))",
  "const module = { exports: 1 }; if (typeof module !== 'undefined') result.push(module.exports++)",
  'const performance = { now: () => 7 }; result.push(performance.now())',
])('%s is as in a host without modules', (lines) => {
  const text = `const result = []; function onRound() { ${lines} }`
  const expected = runInNewContext(`'use strict'; ${text}; onRound(); onRound(); result`, { performance })
  expect(inInterpreter(text, 2)).toEqual(structuredClone(expected))
})

test.each([
  ['module.exports = {}', 'module'],
  ["if (typeof module === 'undefined') module.exports = {}", 'module'],
  ["if (typeof module !== 'undefined' || self > 0) module.exports = {}", 'module'],
  ["if (typeof window !== 'undefined') {} else count = 1", 'count'],
  ["let isNode = typeof process !== 'undefined'; isNode = true; if (isNode) process.exit()", 'process'],
  ["const a = typeof process !== 'undefined'; { const a = 1; if (a) process.exit() }", 'process'],
  ["if (typeof module.exports === 'object') {}", 'module'],
  ["if (typeof memberlist !== 'undefined') {}", 'memberlist'],
  ['const a = typeof later; const later = 1', 'later'],
  ['if (false) nowhere', 'nowhere'],
  [
    "function f() { if (typeof window === 'undefined') return; { const k = 1 } function g() { return k } }",
    'k',
  ],
])('%s stays an error', (lines, piece) => {
  expect(diagnosticsOf(HEAD + lines)).toMatchObject([{ piece }])
})

test('a stored function keeps only the variables that it uses', () => {
  const text = `let entry, result = 0
    function onRound() { const old = entry, time = ++result; entry = { read: () => time }; old?.read() }`
  expect(inInterpreter(text, 50)).toBe(50)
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
  const manual = readFileSync('docs/language.md', 'utf8')
  for (const name of [...METHOD_NAMES, ...Object.keys(STANDARD_FUNCTIONS)])
    expect(manual).toMatch(new RegExp(`\`${name.split(/[. ]/).at(-1)}[\`(]`))
})
