import { describe, expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { timestamps } from '../../../src/sim/protocols/timestamps.ts'
import { compile } from '../../../src/sim/script/program.ts'
import { diagnosticsOf, HEAD, inChinese, messagesOf } from '../../support/diagnostics.ts'
import { isolatedNode } from '../../support/isolated-node.ts'

/** Evaluates an expression. */
function resultOf(expression: string, functions = '', declaration = timestamps): unknown {
  const compiled = compile(`${HEAD}let result = ${expression}\n${functions}`, declaration)
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.diagnostics))
  const { env } = isolatedNode(timestamps, { nodes: 4, seeds: [1, 2], self: 3, clockMs: 500 })
  return compiled.program.begin(env).globals[2]
}

describe('a program', () => {
  test.each([
    ['1 + 2 * 3 - 4 / 2', 5],
    ['7 % 4 === 3 && !(1 > 2)', true],
    ["'n' + 3", 'n3'],
    ['[1, 2, 3][1]', 2],
    ['{ a: { b: 5 } }.a.b', 5],
    ['-Infinity === ABSENT', true],
    ['max(1, 5, 3) + min(4, 2) + floor(2.7) + abs(-1)', 10],
    ['range(3)', [0, 1, 2]],
    ['perMember(7)', Float64Array.of(7, 7, 7, 7)],
    ['[self, nodes, now(), seeds]', [3, 4, 500, [1, 2]]],
    ['fanout === 1 ? exchange : null', 'push'],
    ['pick([1, 2, 3], 5).length', 3],
  ])('computes %s', (expression, value) => {
    expect(resultOf(expression)).toEqual(value)
  })

  test('has functions, loops and mutable lists', () => {
    const functions = `
      function sum(list) {
        let all = 0
        for (const one of list) {
          if (one === 3) continue
          if (one > 4) break
          all += one
        }
        let more = 0
        while (more < 10) more++
        for (let i = 0; i < 3; i++) all = all + i
        return all + more
      }
      function grow() {
        const list = [1, 2]
        list.push(3)
        list[0] = { deep: [list.pop(), list.shift()] }
        return list
      }
      function fib(n) { return n < 2 ? n : fib(n - 1) + fib(n - 2) }`
    expect(resultOf('sum([1, 2, 3, 4, 5, 6])', functions)).toBe(1 + 2 + 4 + 10 + 3)
    expect(resultOf('grow()', functions)).toEqual([{ deep: [3, 1] }])
    expect(resultOf('fib(12)', functions)).toBe(144)
  })

  test('cannot mutate its seeds, received messages or sent messages', () => {
    const list = Float64Array.of(0, 10, 10, 10)
    const text = `${HEAD}
      function onMessage(from, kind, list) { list[1] = 5; send(1, 'push', list); list[2] = 6 }
      function start() { seeds[0] = 3 }`
    expect(diagnosticsOf(text)).toEqual([])
    expect(list).toEqual(Float64Array.of(0, 10, 10, 10))
  })
})

describe('a script with the legacy mark', () => {
  const marked = { ...timestamps, allowsLegacy: true }

  test.each([
    ['f()', 'function f() { let a; return a }', null],
    ['f()', 'function f() { console.log(typeof self) }', null],
    ['f()', 'function f() { return later }\nlet later = 1', null],
    ['f(1, 2)', 'function f(Map, undefined) { let Math; return [Map, undefined, Math] }', [1, 2, null]],
    ['f(1)', 'function f(a) { { const a = a + 1; return a } }', 2],
    ['f(1)', 'function f(neighbours) { return neighbours + neighbours().length }', 4],
  ])('keeps the value of %s with %s', (expression, functions, value) => {
    expect(resultOf(expression, functions, marked)).toEqual(value)
  })

  test('is JavaScript if it uses undefined', () => {
    expect(resultOf('f() === undefined', 'function f() {}', marked)).toBe(true)
  })
})

test.each(['', 'const unused = Math.PI'])(
  'a script without the mark is JavaScript, with "%s" added',
  (line) => {
    const functions = `function f() { let a; return a }\nfunction g() {}\n${line}`
    expect(resultOf('[f() === null, g() === null]', functions)).toEqual([false, false])
  },
)

describe('errors are reported with their line, in words that a beginner can act on', () => {
  test.each([
    ['memberlist[0] = 3', 'Line 4: `memberlist` is not defined. Did you mean `memberList`?'],
    [
      'let a = 3 +',
      'Line 5: `}` is not expected here. Is a bracket, a comma or an operator missing before it?',
    ],
    ['rnage(3)', 'Line 4: There is no function `rnage`. Did you mean `range`?'],
    ['send(1)', 'Line 4: `send` takes 2 to 5 arguments, not 1. Add what is missing.'],
    [
      'send(1, {}, 3)',
      'Line 4: In `send(1, {}, 3)` there is an object where a string is needed. Use a string, or a number such as `entry.id`.',
    ],
    ["send(0, 'push', 3)", 'Line 4: A node cannot send a message to itself. Check first that `id !== self`.'],
    ['const a = 3\na = 4', 'Line 5: `a` cannot be changed. Declare it with `let`.'],
    ['self = 4', 'Line 4: `self` cannot be changed. Use a variable with another name.'],
    ['memberList[4] = 0', 'Line 4: `memberList[4]`: the list has no entry 4. Use an index from 0 to 3.'],
    ['const a = { time: 3 }\na.tme = a.tme + 1', 'Line 5: This object has no `tme`. Did you mean `time`?'],
    [
      'const a = {}\na.time = a.time + 1',
      'Line 5: In `a.time + 1` there is `undefined` where a number is needed. Check for it first with `if`, or give a default, as in `value ?? 0`.',
    ],
    [
      "const a = 'x' - 1",
      "Line 4: In `'x' - 1` there is a string where a number is needed. Use a number, such as `entry.time`, `list.length`, `Number(id)` or `a - b`.",
    ],
    [
      'const a = 0 / 0',
      'Line 4: `0 / 0` has no result. Check its values first, for example that a list is not empty.',
    ],
    [
      'while (true) {}',
      'Line 4: This loop was stopped at the limit of 250,800 steps. Is it an infinite loop? Check that each pass brings it closer to its end.',
    ],
    [
      'start()',
      'Line 4: Too many nested calls. Does a function call itself forever? Add a case in which it returns.',
    ],
    [
      'class A extends Map {}',
      'Line 4: `class A extends Map` is not part of this language. Keep one in a field instead. A class can extend your own classes and `Error`.',
    ],
    ["const a = 'x", "Line 4: `'` is never closed. Add the closing mark."],
    ['let a = 1\nlet a = 2', 'Line 5: `a` is already defined. Choose another name.'],
    [
      'memberList = 3',
      'Line 4: `memberList` must have a number for each known member. Use a plain object, a list or a Map.',
    ],
    [
      'beliefs[1] = 9\nbeliefs[2] = LIVE',
      'Line 4: `9` is not allowed in `beliefs`. Use one of UNKNOWN, LIVE, STALE, REMOVED.',
    ],
    [
      'memberList[1] = 0.5\nmemberList[2] = 1',
      'Line 4: `0.5` is not allowed in `memberList`. Round it with `Math.floor`.',
    ],
    [
      'memberList = new Map()\nmemberList.set(1, { time: 3 })\nmemberList.set(2, 1)',
      'Line 5: `{time: 3}` is not allowed in `memberList`. It holds one whole number per member. Keep anything else in another variable, and write `memberList[id] = entry.time`.',
    ],
    [
      'memberList = {}\nmemberList.self = 1',
      "Line 5: `memberList` has an entry for `'self'`. Use only the members’ numbers, 0 to 3, as its keys.",
    ],
    ['send(1, ‘push’, 1)', "Line 4: `‘` is a curly quote. Write `'` instead."],
    ["send(1, 'push’, 1)", "Line 4: `’` is a curly quote. Write `'` instead."],
    ['max(1，2)', 'Line 4: `，` is full-width punctuation. Write `,` instead.'],
    ['seeds。push(1)', 'Line 4: `。` is full-width punctuation. Write `.` instead.'],
    ['Math.flor(1)', 'Line 4: There is no function `Math.flor`. Did you mean `Math.floor`?'],
    ['Object.seal({})', 'Line 4: There is no function `Object.seal`. Did you mean `Object.freeze`?'],
    ["throw new Error('unknown kind')", 'Line 4: Uncaught error: unknown kind'],
    ["JSON.parse('{')", 'Line 4: Uncaught error: Invalid JSON'],
    [
      'try { 0 / 0 } catch {} finally { return }',
      'Line 4: `0 / 0` has no result. Check its values first, for example that a list is not empty.',
    ],
    [
      'seeds.copyWithin(1)',
      'Line 4: There is no function `copyWithin`. Write it yourself, or type the dot again to see what there is.',
    ],
    ['sin(1)', 'Line 4: There is no function `sin`. Did you mean `Math.sin`?'],
    ['round(1.5)', 'Line 4: Write `Math.round` here, not `round`.'],
    [
      'new Date()',
      'Line 4: `new Date()` is not part of this language. Use `Date.now()`, which is a number of milliseconds.',
    ],
    ['new Map()[1] = 2', 'Line 4: In `new Map()[1]` there is a Map. Use `.set(key, value)` with it.'],
    [
      'seeds.has(1)',
      'Line 4: In `seeds.has(1)` there is a list, which has no method `has`. Did you mean `includes`?',
    ],
    [
      "send('0', 'push')",
      'Line 4: A node cannot send a message to itself. An object’s keys are strings, so compare `Number(id)` with `self`.',
    ],
    [
      'await now()',
      'Line 4: `await` is not part of this language. Call `send(…)`, and handle the reply in `onMessage`.',
    ],
    [
      'setTimeout(() => {}, 5)',
      'Line 4: `setTimeout` is not part of this language. Declare `let timer` at the top, set `timer = elapsed() + 500`, and put the code in `function onTimer()`.',
    ],
  ])('%s', (lines, sentence) => {
    expect(messagesOf(lines)).toEqual([sentence])
  })

  test.each([
    ['for (id of seeds) {}', 'Line 4: Write `(const id of …)` here, not `(id of …)`.'],
    ['for id in range(nodes):', 'Line 4: Write `for (const one of list) { … }` here, not `for id`.'],
    ['if self == 3:', 'Line 4: Write `if (…) { … }` here, not `if self`.'],
    ['if (self === 3):\n  return', 'Line 4: Write `{ … }` here, not `:`.'],
    ['if (self === 3) {\n} elif (self === 4) {\n}', 'Line 5: Write `else if (…) { … }` here, not `elif`.'],
    ['def f(x):', 'Line 4: Write `function name(…) { … }` here, not `def`.'],
    ['if (self === 3 and nodes > 3) return', 'Line 4: Write `&&` here, not `and`.'],
    ['if (self === 3 or nodes > 3) return', 'Line 4: Write `||` here, not `or`.'],
    ['if (not seeds.includes(3)) return', 'Line 4: Write `!` here, not `not`.'],
    ['if (3 not in seeds) return', 'Line 4: Write `!list.includes(…)` here, not `not in`.'],
    ['const a = 3 if self === 3 else 4', 'Line 4: Write `b ? a : c` here, not `a if b else c`.'],
    ['const a = True', 'Line 4: `True` is not defined. Did you mean `true`?'],
    ['const a = None', 'Line 4: `None` is not defined. Did you mean `null`?'],
    ['const a = len(seeds)', 'Line 4: There is no function `len`. Did you mean `list.length`?'],
    ['seeds.append(3)', 'Line 4: There is no function `append`. Did you mean `push`?'],
    ['# a note', 'Line 4: Write `//` here, not `#`.'],
    ['print(self)', 'Line 4: There is no function `print`. Did you mean `console.log`?'],
    ['count = 3', 'Line 4: `count` is new. Write `let count = …` the first time.'],
    ['memberlist = 3', 'Line 4: `memberlist` is not defined. Did you mean `memberList`?'],
    ['else now()', 'Line 4: Put `else` right after the `}` of an `if (…) { … }`.'],
  ])('for Python syntax: %s', (lines, sentence) => {
    expect(messagesOf(lines)).toEqual([sentence])
  })

  test('for a function body without braces', () => {
    const [diagnostic] = diagnosticsOf(`${HEAD}function start()\n  memberList[0] = 3`)
    expect(diagnostic && en.code.diagnostic(diagnostic)).toBe(
      'Line 4: Write `function start() { … }` here, not `function start()`.',
    )
  })

  test('for a missing member list', () => {
    expect(diagnosticsOf('let x').map(en.code.diagnostic).join()).toContain('`let memberList = {}`')
  })

  test('in Chinese, too', () => {
    const [diagnostic] = diagnosticsOf(`${HEAD}function start() {\nmemberlist[0] = 3\n}`)
    expect(diagnostic && inChinese(diagnostic)).toBe(
      '第 4 行：这里没有名为 `memberlist` 的变量。是否想写 `memberList` ？',
    )
  })

  test('for several functions at once', () => {
    const text = `${HEAD}function start() { a }\nfunction onRound() { b }\nlet c = d`
    expect(
      diagnosticsOf(text)
        .map(({ line }) => line)
        .sort(),
    ).toEqual([3, 4, 5])
  })
})
