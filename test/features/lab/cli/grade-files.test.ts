/** A limit of the machine never becomes a mark. */
import { basename, join } from 'node:path'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { writeLink } from '../../../../src/session/share/link.ts'
import { THREAD_BUDGET } from '../../../../src/sim/engine/memory-budget.ts'
import { STARTER_SCRIPT } from '../../../../src/sim/script/templates.ts'
import { slowTest, TIMEOUT_MS } from '../../../support/cases.ts'
import { cli } from '../../../support/cli.ts'
import { folderWith } from '../../../support/folder.ts'
import { gradeInProcesses, gradeQuickly, scriptThat } from '../../../support/grade.ts'
import { type Files, zipOf } from '../../../support/zip.ts'
import { STORM } from '../grading/submissions.ts'

vi.setConfig({ testTimeout: TIMEOUT_MS })

const PASSES = scriptThat('passes 9')
const DRAFT = scriptThat('passes 3')
const HANGS = scriptThat('hangs')
const DIES = scriptThat('dies')

/** Makes the time limit pass for one run of the tests, however fast the machine is. */
function expireRun(index: number): void {
  let runs = 0
  const timeout = vi.spyOn(AbortSignal, 'timeout').mockImplementation(() => {
    const controller = new AbortController()
    if (runs++ === index) setImmediate(() => controller.abort())
    return controller.signal
  })
  onTestFinished(() => timeout.mockRestore())
}

/** Returns each student's number of passed tests and note. */
function marksIn(csv: string): Record<string, [string, string]> {
  const rows = csv
    .split('\n')
    .slice(1)
    .map((line) => line.split(','))
  return Object.fromEntries(rows.map((cells) => [cells[0], [cells[3], cells[13].replaceAll('"', '')]]))
}

const gradebookOf = (files: Files) => gradeInProcesses(['--csv', folderWith(files)])

slowTest(
  'a script that reaches the time limit has no marks, and standard error ends with its student',
  async () => {
    const { stdout, stderr, code } = await gradeInProcesses([
      '--csv',
      '--timeout',
      '1s',
      folderWith({ 'ada.js': HANGS }),
    ])
    expect(stdout.split('\n')[1]).toMatch(
      /^ada,,[^,]+,{11}not graded: time limit,"Not graded\. .* more than 1 s/,
    )
    expect(stderr).toMatch(
      /^error: 1 of 1 could not be graded:\n {2}ada: time limit\nTo give them more than 1 s, raise --timeout\.$/,
    )
    expect(code).toBe(1)
  },
)

test('a draft does not give the mark if the final version times out', async () => {
  expireRun(1)
  const { stdout, stderr, code } = await gradebookOf({
    'ada/draft.js': DRAFT,
    'ada/final.js': HANGS,
    'bob/g.js': DRAFT,
  })
  expect(marksIn(stdout)).toEqual({ ada: ['', 'not graded: time limit'], bob: ['3', 'identical to ada'] })
  expect(stderr).toMatch(
    /error: 1 of 2 failed\.\n1 of 2 could not be graded:\n {2}ada: time limit\n.*--timeout.*$/,
  )
  expect(code).toBe(1)
})

test('a lost process leaves its script, its copies and a link to it without marks, and no other', async () => {
  const link = writeLink(
    'run',
    JSON.stringify({ scenario: { protocol: 'own', code: { text: `${DIES}!`, declares: {} } } }),
  )
  const { stdout } = await gradebookOf({
    'ada.js': DIES,
    'bob.js': DIES,
    'cy.txt': `https://example.edu/${link}`,
    'di.js': PASSES,
  })
  expect(marksIn(stdout)).toEqual({
    ada: ['', 'not graded: process lost; identical to bob'],
    bob: ['', 'not graded: process lost; identical to ada'],
    cy: ['', 'not graded: process lost'],
    di: ['9', ''],
  })
})

slowTest.each([
  ['another has passed every test', { 'ada/a.js': DIES, 'ada/b.js': PASSES }, '9', 0],
  ['only a template has passed every test', { 'ada/a.js': STARTER_SCRIPT, 'ada/b.js': DIES }, '', 1],
  ['it is in a zip file beside a draft', { 'ada/a.js': DRAFT, 'ada/b.zip': zipOf({ 'b.js': DIES }) }, '', 1],
])('one of several files is not graded, and %s', async (_, files, mark, exitCode) => {
  const { stdout, code } = await gradebookOf({ ...files, 'bob/g.js': `${PASSES}!` })
  expect([marksIn(stdout).ada[0], code]).toEqual([mark, exitCode])
})

test('the JSON keeps its keys, and the table shows no result', async () => {
  const folder = folderWith({ 'ada.js': DIES })
  const json = await gradeInProcesses(['--json', folder])
  expect(JSON.parse(json.stdout).scripts).toEqual([
    {
      file: join(folder, 'ada.js'),
      passed: false,
      reason: expect.stringMatching(/^Not graded\. The process/),
      tests: [],
      figures: null,
      warnings: [],
      unchanged: null,
      student: 'ada',
      studentId: null,
      identicalTo: [],
    },
  ])
  const table = await gradeInProcesses([folder])
  expect(table.stdout).toMatch(/ada +- +not graded: process lost/)
  for (const { stderr, code } of [json, table])
    expect([stderr, code]).toEqual([expect.stringMatching(/ada: process lost\n.*--jobs.*$/), 1])
})

test('a lack of memory is no mark, but the simulator’s own limits are', async () => {
  const isExhausted = vi.spyOn(THREAD_BUDGET, 'isExhausted').mockReturnValue(true)
  onTestFinished(() => isExhausted.mockRestore())
  const folder = folderWith({
    'hoards.js': "let memberList = {}, notes = range(9000).fill('x'.repeat(1000))",
    'loops.js': 'let memberList = {}\nfunction onRound() { while (true) {} }',
    'storms.js': STORM,
  })
  const { stdout, stderr } = await cli(['grade', '--tests', 'join', '--csv', folder])
  expect(stdout.split('\n').slice(1)).toEqual([
    expect.stringMatching(/hoards\.js,,,not graded: out of memory,/),
    expect.stringMatching(/loops\.js,0,0,,.*crashes/),
    expect.stringMatching(/storms\.js,0,0,,.*storm/),
  ])
  expect(stderr).toContain('2 of 3 failed.\n1 of 3 could not be graded:\n  hoards: out of memory\n')
})

describe('the rows', () => {
  async function rowsOf(...args: string[]): Promise<[string[], number]> {
    const { stdout, code } = await gradeQuickly(['--json', ...args])
    return [JSON.parse(stdout).scripts.map(({ file }) => basename(file)), code]
  }

  const quickGradebookOf = (files: Files) => gradeQuickly(['--csv', folderWith(files)])

  const BROKEN = 'function onRound( {'

  test.each<[Files, string[], number]>([
    [{ 'lab1/gossip.js': PASSES, 'lab1/screenshots/a.png': '' }, ['gossip.js'], 0],
    [{ 'ada/gossip.js': PASSES, 'ada/backup.zip': zipOf({ 'draft.js': BROKEN }) }, ['gossip.js'], 0],
    [{ 'gossip.js': PASSES, 'backup.zip': zipOf({ 'gossip.js': BROKEN }) }, ['gossip.js', 'gossip.js'], 0],
    [{ 'ada/draft.js': DRAFT, 'ada/lab.zip': zipOf({ 'final.js': PASSES }) }, ['draft.js', 'final.js'], 1],
    [{ 'ada.js': PASSES, 'bob.zip': zipOf({ 'gossip.js': BROKEN }) }, ['ada.js', 'gossip.js'], 1],
    [
      { 'ada.js': PASSES, 'handout.zip': zipOf({ 'task.pdf': '' }), 'old.tar.gz': '' },
      ['ada.js', 'old.tar.gz'],
      0,
    ],
    [
      {
        'ada.js': PASSES,
        'bob.js': PASSES,
        'submissions.zip': zipOf({ 'ada.js': PASSES, 'bob.js': BROKEN }),
        '2026.tar.gz': '',
      },
      ['2026.tar.gz', 'ada.js', 'bob.js'],
      1,
    ],
    [
      { 'ada.js': PASSES, 'Bilder/a.png': '', 'lab3.rar': '', 'lab3.zip': zipOf({}) },
      ['ada.js', 'a.png', 'lab3.rar'],
      1,
    ],
    [{ 'ada/g.js': PASSES, 'di.rar': '', 'fay/a.png': '' }, ['g.js', 'di.rar', 'a.png'], 1],
    [{ 'ada/gossip.spec.js': PASSES }, ['gossip.spec.js'], 0],
  ])('of layout %# are those of its students’ scripts', async (files, names, code) => {
    expect(await rowsOf(folderWith(files))).toEqual([names, code])
  })

  test('show a copy even if it is in a backup', async () => {
    const files = { 'ada/g.js': PASSES, 'ada/old.zip': zipOf({ 'g.js': DRAFT }), 'bob/g.js': DRAFT }
    expect(marksIn((await quickGradebookOf(files)).stdout)).toEqual({
      ada: ['9', 'best of 2 files'],
      bob: ['3', 'identical to ada'],
    })
    const { stdout, stderr } = await gradeQuickly(['--json', folderWith(files)])
    expect(JSON.parse(stdout).scripts.map(({ identicalTo }) => identicalTo)).toEqual([[], ['ada']])
    expect(stderr).toMatch(/^Skipped .*old\.zip.*counts\.\nerror/)
  })

  test('come in the order given', async () => {
    const names = ['ada_11_101_a.js', 'bob_12_102_a.js', 'ada_11_103_b.js']
    const folder = folderWith(Object.fromEntries(names.map((name) => [name, PASSES])))
    expect(await rowsOf(...names.map((name) => join(folder, name)))).toEqual([names, 0])
  })

  test('say if the file that counts was late', async () => {
    const { stdout, stderr } = await quickGradebookOf({
      'ada_11_101_a.js': DRAFT,
      'ada_LATE_11_102_b.js': PASSES,
      'zoe_LATE_12_104_b.js': `${PASSES}!`,
      'zoe_12_103_a.js': `${PASSES}?`,
    })
    expect(marksIn(stdout)).toEqual({ ada: ['9', 'late; best of 2 files'], zoe: ['9', 'best of 2 files'] })
    expect(stderr).toBe('')
  })
})
