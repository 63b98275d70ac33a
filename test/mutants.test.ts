import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { type Mutant, mutantsOf } from '../scripts/mutants/find.mjs'
import { isListed, staleIn } from '../scripts/mutants/listed.mjs'
import { failingIn, knownFile, plansFor } from '../scripts/mutants/reach.mjs'
import { sampleOf, standardError } from '../scripts/mutants/sample.mjs'
import { type Reached, tryMutants } from '../scripts/mutants/try.mjs'
import { weave } from '../scripts/mutants/weave.mjs'
import { root } from '../scripts/project.mjs'
import { measured } from './support/cases.ts'

/** How the mutants of a text read. */
const afters = (text: string) => mutantsOf('a.ts', text).map(({ after }) => after)

describe('the mutants of a script', () => {
  test.each([
    ['a boundary and the opposite', 'f(a < b)', ['f(a <= b)', 'f(a >= b)']],
    ['the other sign', 'f(a * b)', ['f(a / b)']],
    ['one operand alone', 'f(a && b)', ['f(a)', 'f(b)']],
    ['no default', 'f(a ?? b)', ['f(a)']],
    ['a constant that is off by one', 'f(10)', ['f(11)']],
    ['no constant that one more does not change', 'f(1e300)', []],
    ['a condition that never or always holds', 'f(a ? b : c)', ['f(false ? b : c)', 'f(true ? b : c)']],
    ['an empty list', 'f([a, ...b])', ['f([])']],
    ['a list that nobody filtered or sorted', 'f(a.filter(b).sort())', ['f(a.filter(b))', 'f(a.sort())']],
    ['the other end', 'f(Math.min(a, b))', ['f(Math.max(a, b))']],
    ['nothing of a negation', 'f(!a)', ['f(a)']],
  ])('are %s', (_, text, expected) => {
    expect(afters(text)).toEqual(['', ...expected])
  })

  test('are an empty list where a function promises one', () => {
    expect(afters('const f = (): readonly number[] => g()')).toEqual([
      'const f = (): readonly number[] => []',
    ])
    expect(afters('function f(): number[] { return g() }')).toEqual(['function f(): number[] { return [] }'])
    expect(afters('function f(): number { return g() }')).toEqual([])
  })

  test('are no text, no type, and no loop that only counts the wrong way', () => {
    const text = [
      "import { a } from './a.ts'",
      "export const b: 1 | 2 = (a + 'text') as unknown as 2 // 1 < 2",
      'export type C = { readonly d: 5; e: readonly [1, 2] }',
    ].join('\n')
    expect(mutantsOf('a.ts', text)).toEqual([])
    expect(afters('for (;;i++) f()')).not.toContain('for (;;i--) f()')
  })

  test('keep their names when other lines are added', () => {
    const names = (text: string) => mutantsOf('a.ts', text).map(({ before, after }) => ({ before, after }))
    expect(names('// A comment.\n\n  f(1)')).toEqual(names('f(1)'))
    expect(names('if (a) {\n  f()\n} else g()')[0]).toEqual({
      before: 'if (a) {',
      after: 'if (false) {',
    })
  })
})

describe('all mutants in one text', () => {
  const text = [
    'let sum = 0',
    'a.b?.list.filter((one) => one > 1).forEach((one) => (sum += one))',
    'if (sum > 4) { sum = 10 }',
    'else if (a.b) { sum -= 1 }',
    'told.sum = sum * 2',
  ].join('\n')
  const mutants = mutantsOf('a.ts', text).map((mutant, at) => ({ ...mutant, id: at + 1 }))
  const a = { b: { list: [1, 2, 3] } }
  const spliced = (id: number) => {
    const { start, end, text: other } = (mutants[id - 1] as Mutant).change
    return text.slice(0, start) + other + text.slice(end)
  }

  test('read as the text itself when none is in force, and as one of them when it is', () => {
    const woven = weave('a.ts', text, mutants, 'mutate')
    const run = (code: string, id: number) => {
      const told = { sum: null }
      Function('a', 'told', '__mutant', code)(a, told, id)
      return told.sum
    }
    expect(run(woven, 0)).toBe(run(text, 0))
    for (const { id, after } of mutants) expect(run(woven, id), after).toEqual(run(spliced(id), 0))
    expect(new Set(mutants.map(({ id }) => run(woven, id))).size).toBeGreaterThan(4)
  })

  test('tell which of them were reached', () => {
    const reach: Record<number, number> = {}
    const woven = weave('a.ts', text, mutants, 'reach')
    Function('a', 'told', '__reach', woven)({}, {}, reach)
    const reached = mutants.filter(({ id }) => reach[id]).map(({ after }) => after)
    expect(reached).toContain('if (sum >= 4) { sum = 10 }')
    expect(reached).not.toContain('if (sum > 4) { sum = 11 }')
    expect(reached).not.toContain('a.b?.list.filter((one) => one >= 1).forEach((one) => (sum += one))')
  })
})

describe('the list of those that may live', () => {
  const listed = { 'a.ts': [{ reason: 'why not', lines: { 'f(1)': ['f(2)', ''] } }] }

  test('names them by their text', () => {
    const open = mutantsOf('a.ts', 'g(1)\nf(1)').filter((one) => !isListed(listed)(one))
    expect(open.map(({ line, after }) => [line, after])).toEqual([
      [1, ''],
      [1, 'g(2)'],
    ])
  })

  test('is stale when the text is no more', () => {
    expect(staleIn(listed, mutantsOf('a.ts', 'g(1)\nf(1)'))).toEqual([])
    expect(staleIn(listed, mutantsOf('a.ts', 'f(3)')).map(({ after }) => after)).toEqual(['f(2)', ''])
  })
})

test('a sample is the same for the same seed, and its error is none when it is the whole', () => {
  const all = Array.from({ length: 100 }, (_, at) => at)
  expect(sampleOf(all, 10, 1)).toEqual(sampleOf(all, 10, 1))
  expect(sampleOf(all, 10, 1)).not.toEqual(sampleOf(all, 10, 2))
  expect(sampleOf(all, 10, 1)).toHaveLength(10)
  expect(standardError(0.9, 100, 100)).toBe(0)
  expect(standardError(0.9, 101, 1e9)).toBeCloseTo(0.03, 6)
})

test('a mutant is tried by the tests that reach it, the quickest first, and then by those that may rely on them', () => {
  const ran = (test: string, ms: number, reached: readonly number[], passed = true) => ({
    test,
    ms,
    reached,
    passed,
  })
  const outcome = (tests: readonly ReturnType<typeof ran>[], reached: readonly number[] = []) => ({
    failed: null,
    loadMs: 0,
    ran: tests,
    reached,
  })
  const files = [
    knownFile(
      'test/a.test.ts',
      outcome([ran('other', 5, []), ran('slow', 50, [1]), ran('later', 1, []), ran('red', 1, [1], false)]),
    ),
    knownFile('b', outcome([ran('quick', 10, [1, 2])], [3])),
  ]
  const tried = (id: number, budgetMs: number, path = 'src/c.ts') =>
    plansFor(files, { id, path }, { budgetMs, patienceMs: 100 }).flatMap(({ limitsMs }) =>
      Object.keys(limitsMs).filter((name) => limitsMs[name]),
    )
  expect(failingIn(files)).toEqual(['red'])
  expect(tried(1, 100)).toEqual(['quick', 'slow', 'later'])
  expect(tried(1, 60)).toEqual(['quick', 'slow'])
  expect(tried(1, 51, 'src/a.ts'), 'its own tests come first').toEqual(['slow', 'later'])
  expect([tried(2, 100), tried(3, 100), tried(4, 100)]).toEqual([['quick'], ['quick'], []])
})

describe('tests that are tried on mutants', () => {
  mkdirSync(join(root, '.cache'), { recursive: true })
  const folder = mkdtempSync(join(root, '.cache/toy-'))
  const write = (name: string, text: string) => {
    writeFileSync(join(folder, name), text)
    return relative(root, join(folder, name)).replaceAll('\\', '/')
  }
  afterAll(() => rmSync(folder, { recursive: true }))

  measured('kill the wrong ones, also those that never end, and let live what is no mistake', async () => {
    const text = [
      'export function sum(list: readonly number[]): number {',
      '  let total = 0',
      '  let at = 0',
      '  while (at < list.length) {',
      '    total += list[at]',
      '    at++',
      '  }',
      '  return Math.max(total, total)',
      '}',
      'export const unused = () => 5',
    ].join('\n')
    const path = write('sum.ts', text)
    const claim = "test('sums', () => { expect(sum([1, 2])).toBe(3) })"
    const imports = "import { expect, test } from 'vitest'\nimport { sum } from './sum.ts'"
    const tests = [write('sum.test.ts', `${imports}\n${claim}`)]
    const mutants = mutantsOf(path, text)
    const suite = { root, tests, setup: [] }
    const reached: Reached = new Map()
    const options = { suite, all: mutants, reached, jobs: 1, budgetMs: 10_000, patienceMs: 100 }
    const tried = await tryMutants(options)
    const fates = Object.fromEntries(tried.map(({ after, fate }) => [after, fate]))
    expect(fates).toMatchObject({
      'total -= list[at]': 'killed',
      'while (at <= list.length) {': 'killed',
      'at--': 'timeout',
      'return Math.min(total, total)': 'survived',
      'export const unused = () => 6': 'unreached',
    })
    expect(tried.find(({ after }) => after === 'total -= list[at]')?.by).toContain('sums')

    const waits = 'export const waitMs = () => 5'
    const waiting = [
      "import { expect, test, vi } from 'vitest'\nimport { waitMs } from './wait.ts'",
      "test('waits', async () => {",
      '  vi.useFakeTimers()',
      '  const over = new Promise((done) => setTimeout(done, waitMs()))',
      '  vi.advanceTimersByTime(5)',
      '  await over',
      '})',
    ].join('\n')
    const late = mutantsOf(write('wait.ts', waits), waits)
    const patient = { ...suite, tests: [write('wait.test.ts', waiting)] }
    expect(await tryMutants({ ...options, suite: patient, all: late }), 'under a false clock').toMatchObject([
      { after: 'export const waitMs = () => 6', fate: 'timeout' },
    ])

    const unused = mutants.filter(({ after }) => after === 'export const unused = () => 6')
    const [known] = [...reached.values()]
    await tryMutants({ ...options, mutants: unused })
    expect([...reached.values()][0], 'what they reach is not asked again').toBe(known)
    write(
      'sum.test.ts',
      `${imports.replace('sum }', 'sum, unused }')}\n${claim}\ntest('five', () => { expect(unused()).toBe(5) })`,
    )
    expect(await tryMutants({ ...options, mutants: unused })).toMatchObject([
      { fate: 'killed', by: expect.stringContaining('five') },
    ])
  })
})
