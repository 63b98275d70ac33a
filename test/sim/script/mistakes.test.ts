/** An error points at the mistake, and not at the place where the script could not go on. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are source code.
import { readFileSync } from 'node:fs'
import { tokenizer } from 'acorn'
import { describe, expect, test } from 'vitest'
import { LAB_TESTS } from '../../../src/features/lab/grading/test-names.ts'
import { en } from '../../../src/locales/en.ts'
import { timestamps } from '../../../src/sim/protocols/timestamps.ts'
import { compileProtocol } from '../../../src/sim/script/compile-protocol.ts'
import { compile } from '../../../src/sim/script/program.ts'
import { tryCall } from '../../../src/sim/script/replay-call.ts'
import { lineAndColumn } from '../../../src/sim/script/script-error.ts'
import { slowTest, someOf, TIMEOUT_MS } from '../../support/cases.ts'
import { diagnosticsOf, inChinese } from '../../support/diagnostics.ts'
import { isolatedNode } from '../../support/isolated-node.ts'
import { gradeWithoutFigures } from '../../support/lab-tests.ts'
import { scenarioOf } from '../../support/play.ts'

/** Reads a model-written script in the style of a student's. */
const sample = (name: string): string => readFileSync(`test/sim/script/samples/${name}.txt`, 'utf8')

const diagnose = (lines: string) => diagnosticsOf(`let memberList = {}; ${lines}`)
const messageOf = (lines: string): string => diagnose(lines).map(en.code.diagnostic).join()

test.each([
  ['misspelt-length', 'Line 44: A list has no `lenght`. Did you mean `length`?', '列表没有 `lenght`'],
  [
    'misspelt-field',
    'Line 10: This object has no `lastseen`. Did you mean `lastSeen`?',
    '是否想写 `lastSeen`',
  ],
  [
    'endless-while',
    'Line 38: This loop was stopped at the limit of 250,800 steps. Is it an infinite loop? Check that each pass brings it closer to its end.',
    '第 38 行：这个循环',
  ],
  [
    'missing-brace',
    'Line 10: This `{` is never closed. The indentation first disagrees with the brackets in line 12. Add the missing `}`, probably before that line.',
    '缩进从第 12 行起',
  ],
])('%s', (name, english, chinese) => {
  const diagnostics = diagnosticsOf(sample(name))
  expect(diagnostics.map(en.code.diagnostic)).toEqual([english])
  expect(diagnostics.map(inChinese).join()).toContain(chinese)
})

const SOUND = ['sound-inherits', 'sound-module-guard', 'sound-performance-now']

test.each(SOUND)('%s compiles', (name) => {
  expect(compile(sample(name), timestamps).ok).toBe(true)
})

slowTest.each(SOUND)('%s passes all nine tests', { timeout: TIMEOUT_MS }, (name) => {
  const scenario = scenarioOf({ protocol: 'own', code: { text: sample(name), declares: {} } })
  const { tests } = gradeWithoutFigures({ scenario, tests: LAB_TESTS })
  expect(tests.map(({ status }) => status)).toEqual(Array(9).fill('passed'))
})

describe('a misspelt property', () => {
  test.each([
    ['[].lenght', 'A list has no `lenght`. Did you mean `length`?'],
    ['[].Length = 0', 'A list has no `Length`. Did you mean `length`?'],
    ['perMember(0).lengt', 'A list has no `lengt`. Did you mean `length`?'],
    ["'a'.lenth", 'A string has no `lenth`. Did you mean `length`?'],
    ['new Map().sise', 'A Map has no `sise`. Did you mean `size`?'],
    ['new Set().lenght', 'A Set has no `lenght`. Did you mean `size`?'],
    ['const { lenght } = seeds', 'A list has no `lenght`. Did you mean `length`?'],
    ['class A { #count; a() { this.#cuont++ } }', '`#cuont` is not declared. Did you mean `#count`?'],
    ['Number.MAX_SAFE_INTEGR', 'Did you mean `Number.MAX_SAFE_INTEGER`?'],
    ['const a = { merge() {} }, b = { marge: 1 }; a.marge()', 'Did you mean `merge`?'],
    ['const a = { entires: [] }; for (const x of a.entries) {}', 'has no `entries`. Did you mean `entires`?'],
    ['class A { get age() { return 1 } } class B extends A {} new B().aeg + 1', 'Did you mean `age`?'],
    ['class A { static LIMIT = 1 } class B extends A {} B.LIMT * 2', 'Did you mean `LIMIT`?'],
    ['const a = { heartbeat: 1, time: 2 }; a.hb + 1', 'has no `hb`. It has `heartbeat, time`.'],
  ])('%s', (lines, message) => {
    expect(messageOf(lines)).toContain(message)
  })

  test.each(['[].side', 'perMember(0).site', "'a'.side"])('%s is not taken for `length`', (lines) => {
    expect(diagnose(lines)).toMatchObject([{ code: 'wrong-kind' }])
  })

  const ENTRY = 'const entry = { time: 1, peer: 1 }, counts = {}; '

  test.each([
    ['entry.tiem++', ''],
    ['entry.tiem += 1', ''],
    ['entry.tiem = entry.tiem + entry.time', ''],
    ["entry['tiem'].toFixed()", ''],
    ['Math.max(entry?.tiem, 1)', ''],
    ['parseInt(entry.tiem)', ''],
    ["send(entry.tiem, 'push')", ''],
    ['const { a } = entry.tiem', ''],
    ['memberList[entry.tiem] = 1', ''],
    ['const t = entry.tiem', 'counts[3]; counts.other; seeds[9]; 5 - t'],
    ['const { tiem } = entry', '5 - tiem'],
    ['const f = ({ tiem: t }) =>', '5 - t; f(entry)'],
    ['age(entry.tiem)', 'function age(t) { return 5 - t }'],
    ['function timeOf(e) { return e.tiem }', '5 - timeOf(entry)'],
    ['const copy = { heard: entry.tiem }', '5 - copy.heard'],
    ['counts[1] = entry.tiem', '5 - counts[1]'],
    ['const all = new Map(); all.set(1, entry.tiem)', 'all.forEach((t) => 5 - t)'],
    ['const all = [entry].map((e) => e.tiem)', 'for (const t of all) 5 - t'],
    ['class A { constructor(t) { this.t = t } } const a = new A(entry.tiem)', '5 - a.t'],
    ['let last; function start() { last = entry.tiem }', 'function onRound() { 5 - last }'],
  ])('%s is blamed when it fails later: %s', (read, use) => {
    const effect = use && ', which leads to an error in line 2'
    expect(messageOf(`${ENTRY}${read}\n${use}`)).toBe(
      `Line 1: This object has no \`tiem\`${effect}. Did you mean \`time\`?`,
    )
  })

  test.each([
    ['{ heard: 1 }', 'body.haerd', 'Line 3: This object has no `haerd`. Did you mean `heard`?'],
    ['{ haerd: 1 }', 'body.heard', 'Line 3: This object has no `heard`. Did you mean `haerd`?'],
    [
      '{ heard: entry.tiem }',
      'body.heard',
      'Line 2: This object has no `tiem`, which leads to an error in line 3.',
    ],
    ['entry.tiem', 'body', 'Line 2: This object has no `tiem`, which leads to an error in line 3.'],
  ])('in the message %s, read as %s', (body, read, message) => {
    const text = `let memberList = {}; ${ENTRY}
      function onRound() { send(1, 'push', ${body}) }
      function onMessage(from, kind, body) { 5 - ${read} }`
    const node = isolatedNode(compileProtocol(text, timestamps), { nodes: 3 })
    const call = { does: 'message', message: { ...node.tick()[0], from: 1 } } as Parameters<typeof tryCall>[1]
    // A replay in a new program, as after a rewind, says the same.
    const diagnostic = tryCall(compileProtocol(text, timestamps), call, structuredClone(node.state), node.env)
    expect(diagnostic && en.code.diagnostic(diagnostic)).toContain(message)
  })

  test.each([
    'counts[1] + 1',
    "const kind = 'tiem'; entry[kind] + 1",
    'if (entry.tiem) {} counts[1] + 1',
    'const t = entry.tiem ?? 0; t + counts[1]',
    'const { tiem = 0 } = entry; tiem + counts[1]',
    'const a = { lastSent: 1 }; a.lastSent + 1; a.lastSeen + 1; a.lastSeen = 2',
  ])('is not suspected in %s', (lines) => {
    expect(messageOf(ENTRY + lines)).toContain('give a default')
  })
})

describe('an endless loop', () => {
  const WORK = 'function work() { for (let i = 0; i < 50; i++) seeds.map((x) => x) }'

  // Each is in line 2.
  test.each([
    '\nwhile (true)\nwork()',
    '\ndo {\nwork()\n} while (true)',
    '\nfor (;;)\nwork()',
    '\nfor (let i = 0; i < 3; i--) {\nif (i < 0) continue\nwork() }',
    'const all = [1]\nfor (const x of all) {\nwork(); all.push(x) }',
    'const all = new Map([[1, 1]])\nfor (const [k, v] of all) {\nall.delete(k); all.set(k, v) }',
    'const all = new Map([[1, 1]])\nall.forEach((v, k) => {\nall.delete(k); all.set(k, v); work() })',
    'const all = new Set([1])\nall.forEach((x) =>\nall.add(x + 1))',
    'for (const a of range(9)) { work()\nwhile (a === 5)\nfor (const b in seeds) work() }',
    'for (const a of seeds)\nfor (let j = 0; j < 3; ) \nwork()',
    'let i\nfor (i = 0; i < 9; i++)\nfor (i = 0; i < 3; i++) work()',
    '\nouter: while (true)\nwhile (true) continue outer',
    'function spin() {\nwhile (true)\nwork() }\nfor (const a of seeds) seeds.forEach(spin)',
    '\nwhile (true)\nfor (let i = 0; i < 20000; i++) {}',
    'for (let i = 0; i < 20000; i++) {}\nwhile (true)\nwork()',
    'try { for (let i = 0; ; i++) if (i > 15000) throw 1 } catch {}\nwhile (true)\nwork()',
  ])('is found in %j', (lines) => {
    expect(messageOf(`${lines}\n${WORK}`)).toMatch(/^Line 2: This loop was stopped at the limit of/)
  })

  test.each([
    ['all.push(1)', '20,000 entries'],
    ["send(1, 'push')", '20,000 messages'],
    ["text += 'x'.repeat(400)", '100,000 characters'],
  ])('is found when %s reaches its limit first', (line, limit) => {
    const message = messageOf(`let all = [], text = ''\nwhile (true)\n${line}`)
    expect(message).toContain(`Line 2: This loop was stopped at the limit of ${limit}.`)
  })

  test.each([
    ['for (const a of seeds)\nrange(30000)', 'Line 2: This list is too large'],
    [
      'for (const a of seeds) f(40)\nfunction f(n) { return n && f(n - 1) + f(n - 1) }',
      'Line 2: This took more',
    ],
    [
      'for (const n of [12, 30]) f(n)\nfunction f(n) { return n && f(n - 1) + f(n - 1) }',
      'Line 2: This took more',
    ],
    [
      'for (const n of [11, 30]) f(n)\nfunction f(n) { return n && f(n - 1) + f(n - 1) }',
      'Line 2: This took more',
    ],
  ])('is not seen in the short loop of %j', (lines, message) => {
    expect(messageOf(lines)).toContain(message)
  })
})

describe('a missing bracket', () => {
  const found = (text: string): string =>
    diagnosticsOf(text)
      .map(({ code, line, piece, values }) => `${code} ${line} ${piece} ${values.indentLine ?? ''}`.trim())
      .join()

  test.each([
    ['function f() {\n  a()\n\nfunction g() {\n  b()\n}', '1 { 4'],
    ['function f() {\n  a()\n', '1 {'],
    ['function f() {\nif (a) {\nb()\n}', '1 {'],
    ['function f() {\n\tif (a) {\n\t\tb()\n\telse {\n\t\tc()\n\t}\n}', '2 { 4'],
    ['function f() {\r\n  if (a) { b()\r\n  c()\r\n}', '2 { 3'],
    ['function f()\n{\n  if (a)\n  {\n    b()\n  c()\n}', '4 { 6'],
    ['function f() {\n  if (a &&\n      b) {\n    c()\n  }\n  if (d) {\n    e()\n}', '6 { 8'],
    ['function f() {\n  a()\nb()\n}\nfunction g() {\n  if (a) {\n    b() // }\n  c("}")\n}', '6 { 8'],
    ['function f() {\n  switch (a) {\n  case 1:\n    b()\n  }\n  if (a) {\n    b()\n}', '6 { 8'],
    ['class A {\n  a() {\n    b()\n  c() {\n  }\n}', '2 { 4'],
    ['class A {\n  a() {}\n\nfunction f() {}', '1 { 4'],
    ['const a = {\n  b: 1,\nconst c = 2', '1 { 3'],
    ['function f() {\n  a.forEach((x) => {\n    b()\n  }\n  c()\n}', '2 ( 5'],
    ['function f() {\n  a.forEach((x) => {\n    if (x) {\n      b()\n  })\n}', '3 { 5'],
    ['function f() {\n  if (a(b) {\n    c()\n  }\n}', '2 ('],
    ['function f() {\n  send(1, { a: 1 )\n}', '2 {'],
    ['function f() {\n  a[b = 1\n  c()\n}', '2 [ 3'],
    ['const a = [\n  [1, 2],\n  [3, 4,\n  [5, 6],\n]', '3 [ 4'],
    ['function f() {\n  a(`b ${c`)\n}', '2 ${'],
    ['function f() {\n  a(`${b and ${c}`)\n  a(`${d}`)\n}', '2 ${'],
    ["function f() {\n  a(`b ${c`)\n  a(`it isn't ${d}`)\n}", '2 ${'],
    ['function f() {\n  a(`b ${c(d}`)\n}', '2 ('],
    ['function f() {\n  a(`b ${c})\n}', '2 `'],
    ['a(`x\ny`)\na(`b)\na(`c ${d}`)', '3 `'],
  ])('is found in %j', (text, where) => {
    expect(found(text)).toBe(`no-end ${where}`)
  })

  test.each([
    ['function f() {\n  a(b c)\n}', 'syntax 2 c'],
    ['function f() {\n  a.map((x) => {\n    b(x))\n  })\n}', 'syntax 3 )'],
    ['function f() {\n}\n}', 'syntax 3 }'],
    ['a b\nfunction f() {', 'syntax 1 b'],
    ["function f() {\n  a('b)\n}", "no-end 2 '"],
    ["function f() {\n  a(`${'b}`)\n}", "no-end 2 '"],
    ['a(`${b c}`)', 'syntax 1 c'],
    ['// a ` b\na(`c\nd`)\ne f', 'syntax 4 f'],
  ])('is not suspected in %j', (text, error) => {
    expect(found(text)).toBe(error)
  })

  test.each(someOf([...SOUND, 'endless-while'], 1))(
    'is reported in the line of its partner, whichever is deleted from %s',
    (name) => {
      const text = sample(name)
      const open: number[] = []
      const wrong: string[] = []
      for (const { type, start, end } of tokenizer(text, { ecmaVersion: 2022 })) {
        if (/^[([{]$|^\$\{$/.test(type.label)) open.push(start)
        if (!/^[)\]}]$/.test(type.label)) continue
        const { line } = lineAndColumn(text, open.pop() ?? 0)
        const compiled = compile(`${text.slice(0, start)} ${text.slice(end)}`, timestamps)
        const [error] = compiled.ok ? [] : compiled.diagnostics
        if (error?.code !== 'no-end' || error.line !== line)
          wrong.push(`${type.label} of ${line}: ${error?.code} ${error?.line}`)
      }
      expect(wrong).toEqual([])
    },
  )
})
