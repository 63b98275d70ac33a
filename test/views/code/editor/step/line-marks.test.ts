import { describe, expect, test } from 'vitest'
import { orThrow } from '../../../../../src/library/input.ts'
import { readScenario } from '../../../../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../../../src/sim/engine/registry.ts'
import { nextCall } from '../../../../../src/sim/trace/queries/handler-calls.ts'
import { slowTest } from '../../../../support/cases.ts'
import { explainCall, traceOf } from './explain.ts'

const MEMBER = 2

/** Explains n0's entry for n2 in n0's first call of a kind. */
function explainFirst(kind: 'deliver' | 'wake', text: string) {
  const code = { text, declares: { stamp: 'number' } }
  const scenario = orThrow(readScenario({ protocol: 'own', nodes: 4, code }, LOCAL_REGISTRY))
  const trace = traceOf(scenario, 30)
  let call = nextCall(trace, 0, 0)
  while (call.kind !== kind) call = nextCall(trace, call.position, 0)
  const explained = explainCall(scenario, call, MEMBER)
  expect(explained.followed.diagnostic).toBeNull()
  return explained
}

/** n0 reads the value 500 for n2. */
function merge(list: string, statements: string, rest = '') {
  return explainFirst(
    'deliver',
    `let memberList = ${list}
${rest}
function onRound() {
  if (self === 1) send(0, 'gossip', { 1: 300, 2: 500, 3: 700 })
}
function onMessage(from, kind, body) {
  if (kind !== 'gossip') return
  for (const key in body) {
    const id = Number(key), time = body[key]
    if (id === self) continue
    ${statements}
  }
}`,
  )
}

/** At the time 1000, n0 last heard of n2 at 900. */
function sweep(statements: string, rest = '') {
  return explainFirst(
    'wake',
    `let memberList = { 1: 100, 2: 900, 3: 950 }
const time = 1000
${rest}
function onRound() {
  ${statements}
}`,
  )
}

test('a condition names ABSENT, as the variables do', () => {
  const { marks } = merge('perMember(ABSENT)', 'if (memberList[id] !== ABSENT) memberList[id] = time')
  expect(marks[0][1]).toBe('ABSENT !== ABSENT is false')
})

describe('a message that is refused', () => {
  test.each([
    ['continue', 'if (time <= memberList[id]) continue\nmemberList[id] = time', '500 <= 900 is true'],
    ['&&', 'time > memberList[id] && (memberList[id] = time)', '500 > 900 is false'],
    ['||', 'time<memberList[id] || (memberList[id] = time)', '500<900 is true'],
    ['a ternary', 'memberList[id] = time > memberList[id] ? time : memberList[id]', '500 > 900 is false'],
    ['Math.max', 'memberList[id] = Math.max(time, memberList[id] ?? 0)', 'Math.max(500, 900) is 900'],
    ['a negation', 'if (!(time > memberList[id])) continue\nmemberList[id] = time', '500 > 900 is false'],
    ['a fallback', 'memberList[id] = memberList[id] || time', 'memberList[2] is 900'],
    [
      'both sides of ||',
      'if (memberList[id] === undefined ||\n time > memberList[id]) memberList[id] = time',
      '900 === undefined || 500 > 900 is false',
    ],
    [
      'one side of &&',
      'if (id in memberList && time > memberList[id]) memberList[id] = time',
      '500 > 900 is false',
    ],
    [
      'the closer of two branches',
      'if (!(id in memberList)) memberList[id] = time\nelse if (time > memberList[id]) memberList[id] = time',
      '500 > 900 is false',
    ],
    [
      'a variable',
      'const isNewer = time > memberList[id]\nif (isNewer) memberList[id] = time',
      '500 > 900 is false',
    ],
    ['the sender only', 'if (id === from) memberList[id] = time', '2 === 1 is false'],
  ])('%s', (_, statements, note) => {
    const { marks, sentence } = merge('{ 1: 100, 2: 900, 3: 100 }', statements)
    expect(marks[0][1]).toBe(note)
    expect(sentence).toMatch(/^Because of line \d+, the entry for n2 stays as it is\.$/)
  })

  test('a helper shows its comparison, its arguments and the line that asked it', () => {
    const helper = 'function isNewer(id, time) {\nreturn time > memberList[id]\n}'
    expect(merge('{}', 'if (isNewer(id, time)) memberList[id] = time', helper).marks).toEqual([
      ['return time > memberList[id]', '500 > undefined is false'],
      ['if (isNewer(id, time)) memberList[id] = time', 'isNewer(2, 500) is false'],
      ['function isNewer(id, time) {', 'id = 2, time = 500'],
    ])
  })

  test('of two guards that both refuse, the one that ran is marked', () => {
    const statements = 'if (dead.has(id)) continue\nif (time > memberList.get(id)) memberList.set(id, time)'
    const { marks, sentence } = merge('new Map()', statements, 'const dead = new Set([2])')
    expect(marks[0][1]).toBe('dead.has(2) is true')
    expect(sentence).toContain('n2 is not added')
  })

  test('a return that was meant as continue is marked, although it concerns another member', () => {
    const { marks } = merge('{ 1: 400, 2: 100 }', 'if (time <= memberList[id]) return\nmemberList[id] = time')
    expect(marks[0][1]).toBe('300 <= 400 is true')
  })

  test('an equal value is refused by >, and written again by >=', () => {
    const statements = 'if (time > memberList[id])\nmemberList[id] = time'
    expect(merge('{ 2: 500 }', statements).marks[0][1]).toBe('500 > 500 is false')
    const { marks, sentence } = merge('{ 2: 500 }', statements.replace('>', '>='))
    expect(marks.slice(0, 2).map(([, note]) => note)).toEqual(['500 >= 500 is true', 'stays 500'])
    expect(sentence).toContain('the same value again')
  })

  test('a table of the script’s own counts where no line would touch the list', () => {
    const { marks } = merge('{}', 'if (time > table[id]) table[id] = time', 'const table = {}')
    expect(marks[0][1]).toBe('500 > undefined is false')
  })

  test('a method of a class is marked like any function', () => {
    const table = `class Table {
  #banned = new Set([2])
  merge(id, time) {
    if (this.#banned.has(id)) return
    memberList[id] = time
  }
}
const table = new Table()`
    expect(merge('{}', 'table.merge(id, time)', table).marks).toEqual([
      ['if (this.#banned.has(id)) return', 'this.#banned.has(2) is true'],
      ['merge(id, time) {', 'id = 2, time = 500'],
    ])
  })
})

describe('a message that is taken', () => {
  test('conditions that every entry passes are not marked', () => {
    const { marks } = merge('{ 2: 900 }', 'memberList[id] = time')
    expect(marks[0]).toEqual(['memberList[id] = time', 'memberList[2]: 900 → 500'])
  })

  test('Math.max shows what it chose from', () => {
    const { marks } = merge('{}', 'memberList[id] = Math.max(time, memberList[id] ?? 0)')
    expect(marks[0].slice(1)).toEqual([
      'Math.max(500, undefined ?? 0) is 500',
      'memberList[2]: undefined → 500',
    ])
  })
})

describe('a round', () => {
  const FILTER =
    'memberList = Object.fromEntries(Object.entries(memberList).filter(([, t]) => time - t < 500))'
  test.each([
    [
      'a loop',
      'for (const id in memberList) if (time - memberList[id] > 500) delete memberList[id]',
      '1000 - 900 > 500 is false',
    ],
    ['a filter', FILTER, '1000 - 900 < 500 is true'],
    [
      'a chain of callbacks',
      'Object.keys(memberList).filter((id) => time > memberList[id] + 500).forEach((id) => delete memberList[id])',
      '1000 > 900 + 500 is false',
    ],
    [
      'a sweep that is not due',
      'if (time % 7 === 0)\nfor (const id in memberList) if (time - memberList[id] > 500) delete memberList[id]',
      '1000 % 7 === 0 is false',
    ],
    [
      'a loop that ends early',
      'for (let id = 1; id < nodes - 2; id++) delete memberList[id]',
      '2 < 4 - 2 is false',
    ],
  ])('%s keeps the entry', (_, statements, note) => {
    const { marks, sentence } = sweep(statements)
    expect(marks[0][1]).toBe(note)
    expect(sentence).toContain('n2 is not dropped')
  })

  test('a drop marks its timeout and its line', () => {
    const { marks, sentence } = sweep(
      'for (const id in memberList)\nif (time - memberList[id] > 60)\ndelete memberList[id]',
    )
    expect(marks).toEqual([
      ['if (time - memberList[id] > 60)', '1000 - 900 > 60 is true'],
      ['delete memberList[id]', 'memberList[2]: 900 → deleted'],
    ])
    expect(sentence).toBe('Line 7 drops n2.')
  })

  test('a belief is part of the entry', () => {
    const statements = 'for (const id in memberList) if (time - memberList[id] > 60) beliefs[id] = SUSPECT'
    expect(sweep(statements, 'let beliefs = {}').sentence).toBe('Line 5 marks n2 SUSPECT.')
  })

  test.each([
    ['LIVE', 500, 'Because of line 5, n2 is not dropped.'],
    ['STALE', 60, 'Because of line 5, the entry for n2 stays as it is.'],
  ])('a member that keeps its stamp and stays %s', (belief, timeout, sentence) => {
    const statements = `for (const id in memberList) beliefs[id] = time - memberList[id] > ${timeout} ? STALE : LIVE`
    expect(sweep(statements, `let beliefs = { 2: ${belief} }`).sentence).toBe(sentence)
  })

  test('no condition is blamed where none could drop the entry', () => {
    const { marks, sentence } = sweep(
      'for (const id in memberList) if (Number(id) === self) memberList[id]++',
    )
    expect(marks).toEqual([])
    expect(sentence).toBe('No line touches the entry for n2.')
  })

  slowTest('a reversed condition that crashes or never ends does no harm', () => {
    const statements = 'if (time < 0) while (true) {}\nif (time < 1) throw new Error("no")'
    expect(sweep(statements).sentence).toBe('No line touches the entry for n2.')
  })
})
