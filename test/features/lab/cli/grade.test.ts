import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { expect, test, vi } from 'vitest'
import { bundleCli } from '../../../../scripts/cli/run-from-checkout.mjs'
import { readScenarioFile } from '../../../../src/formats/reader.ts'
import { readFragment, writeLink } from '../../../../src/session/share/link.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { TIMESTAMPS } from '../../../../src/sim/script/listings/timestamps.ts'
import { BLANK_SCRIPT } from '../../../../src/sim/script/templates.ts'
import { slowTest, TIMEOUT_MS } from '../../../support/cases.ts'
import { cli } from '../../../support/cli.ts'
import { folderWith } from '../../../support/folder.ts'
import { cliWithoutFigures } from '../../../support/grade.ts'
import { STORM, submission, WORKS } from '../grading/submissions.ts'

vi.setConfig({ testTimeout: TIMEOUT_MS })

function save(...contents: (string | Uint8Array)[]): string[] {
  const folder = folderWith(Object.fromEntries(contents.map((content, i) => [`${i}.js`, content])))
  return contents.map((_, i) => join(folder, `${i}.js`))
}

const reasonsIn = (stdout: string) =>
  JSON.parse(stdout).scripts.map(({ reason }: { reason: string }) => reason)

slowTest('each file gets a row, and a bad one fails alone', async () => {
  const files = save(STORM, 'function onRound( {', '', `//${'x'.repeat(20_000)}`, '{"nodes":3}', WORKS)
  const { stdout, stderr, code } = await cli(['grade', 'missing.js', ...files])
  const rows = [
    /^File +Result +Tests +Detection +Messages\/node\/s +False positives \(10% loss\) +Failed +Note +Reason$/,
    /- +not graded: unreadable file +Not graded\. Cannot read missing\.js/,
    /0\.js +FAIL +0\/5 .*message storm/,
    /FAIL +The script does not compile\. Line 1: /,
    /FAIL +The file is empty/,
    /FAIL +The script is longer/,
    /FAIL +The scenario has no script/,
    /5\.js +pass +5\/5 +2\.00 s +4\.0 +\d+$/,
  ]
  expect(stdout.split('\n')).toEqual(rows.map((row) => expect.stringMatching(row)))
  expect(stderr.split('\n')).toEqual([
    '4 of the 9 tests were not run: restart, partition, clocks, scale. To run them too, add --tests all.',
    'error: 5 of 7 failed.',
    '1 of 7 could not be graded:',
    '  missing.js: unreadable file missing.js',
    expect.stringContaining('Check that the files exist'),
  ])
  expect(code).toBe(1)
})

test.each(['--tests join', '--task undead'])('with %s, no note lists the other tests', async (flags) => {
  expect((await cli(`grade ${flags} -`, { stdin: '' })).stderr).toBe('error: 1 of 1 failed.')
})

test('a script has the same error on the same line, however it was saved', async () => {
  const text = `// 心跳\n${submission('off-by-one')}`
  const windows = `\ufeff${text.replaceAll('\n', '\r\n')}`
  const scenario = JSON.stringify({ protocol: 'own', code: { text, declares: { messages: ['push'] } } })
  const utf16 = () => Buffer.from(windows, 'utf16le')
  const files = save(text, windows, utf16(), utf16().swap16(), text.replaceAll('\n', '\r'), scenario)
  const reasons = reasonsIn((await cli(['grade', '--json', ...files])).stdout)
  expect(reasons[0]).toContain('the script crashes on n0. Line 7: ')
  expect(reasons).toEqual(files.map(() => reasons[0]))
})

test('an archive is refused with advice that fits a script', async () => {
  const { stdout } = await cli('grade -', { stdin: Uint8Array.of(0x50, 0x4b, 3, 4, 0, 0) })
  expect(stdout).toContain('Save it as plain text')
})

slowTest('--task tests a fix, and lists the tasks if there is no such one', async () => {
  const { stdout, code } = await cli('grade --task undead --json -', { stdin: TIMESTAMPS })
  expect(code).toBe(0)
  expect(JSON.parse(stdout)).toMatchObject({ task: 'undead', scripts: [{ passed: true, reason: null }] })
  expect(await cli('grade --task zombie -')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('undead'),
  })
})

slowTest('a script that takes too long loses its process, and the next is still graded', async () => {
  const busy = WORKS.replace('body) {', 'body) {\n  for (let n = 0; n < 15000; n++) abs(n)').replace(
    'send(',
    'for (const n of range(300)) send(',
  )
  const args = ['grade', '--json', '--jobs', '1', '--timeout', '10', ...save(busy, submission('off-by-one'))]
  const { stdout, stderr } = await cli(args, { workerFile: await bundleCli(), isTerminal: true })
  expect(reasonsIn(stdout)).toEqual([
    expect.stringContaining('more than 10 s'),
    expect.stringContaining('Line 6'),
  ])
  expect(stderr, 'the progress bar').toContain('] 50%')
})

const LINK = `https://example.edu/${writeLink('run', JSON.stringify({ scenario: { protocol: 'own', code: { text: BLANK_SCRIPT, declares: {} } } }))}`

test('a class’s folder gives each student a row, whatever they handed in', async () => {
  const graded = {
    'Ada (TA)_11_assignsubmission_file_/src/gossip.js': BLANK_SCRIPT,
    'Bo_12_assignsubmission_onlinetext_/onlinetext.html': `<p style="color:#333"><a href="${LINK}">${LINK}</a></p>`,
    'cy_LATE_13_901_gossip-1.js.txt': `// ${LINK.slice(0, 50)}\n${BLANK_SCRIPT}`,
    'di_14_link.html': `<html><meta http-equiv="Refresh" content="0; url=${LINK}" /></html>`,
    'dora.md': `${LINK}\n\nMy code:\n\n${BLANK_SCRIPT}`,
    'ed.url': `[InternetShortcut]\r\nURL=${LINK}\r\n`,
  }
  const unreadable = { 'Fay_15_assignsubmission_file_/lab.zip': 'PK', 'gus_16_902_report.pdf': '%PDF-1.7' }
  const skipped = {
    'Bo_12_assignsubmission_file_/report.pdf': '%PDF',
    'cy_LATE_13_903_notes.txt': 'Sorry',
    'marks.csv': 'a,b',
  }
  const folder = folderWith({
    ...graded,
    ...unreadable,
    ...skipped,
    '.DS_Store': '',
    '__MACOSX/gossip.js': '',
  })
  const { stdout, stderr } = await cli(['grade', '--json', folder])
  expect(
    JSON.parse(stdout).scripts.map(({ file, unchanged }) => [relative(folder, file), unchanged]),
  ).toEqual([
    // Beside an unchanged template, a document may hold the student's work.
    ...Object.keys(graded).flatMap((name) => [
      [join(name), 'blank'],
      ...Object.keys(skipped)
        .filter((other) => other.slice(0, 5) === name.slice(0, 5))
        .map((other) => [join(other), null]),
    ]),
    ...Object.keys(unreadable).map((name) => [join(name), null]),
  ])
  expect(stderr.match(/^Skipped/gm)).toHaveLength(3)
})

test('a script is graded, and not the link in its comment', async () => {
  const { stdout } = await cli('grade --json -', { stdin: `// ${LINK}\nlet beat = 0, memberList = {}` })
  expect(JSON.parse(stdout).scripts[0]).toMatchObject({ unchanged: null, tests: { length: 5 } })
})

test('a pattern is expanded, and one without a match or an empty folder gets a row', async () => {
  const folder = folderWith({ 'a/1.js': '', 'b/2.js': LINK.slice(0, 50), 'b/3.txt': '', 'c/.keep': '' })
  const { stdout } = await cli([
    'grade',
    '--json',
    ...['*/*.js', '*.ts', 'c'].map((name) => join(folder, name)),
  ])
  expect(reasonsIn(stdout)).toEqual(
    [/is empty/, /link/, /Cannot read/, /no files/].map((one) => expect.stringMatching(one)),
  )
})

test('a failure comes with a link and a file that open it at its moment', async () => {
  const folder = folderWith({})
  const args = 'grade --json --tests clocks,crash --seed 7 --timeout 30s - --failures'.split(' ')
  const { stdout } = await cliWithoutFigures([...args, folder], { stdin: BLANK_SCRIPT })
  const { tests } = JSON.parse(stdout).scripts[0]
  expect(tests.map(({ name }) => name)).toEqual(['crash', 'clocks'])
  const [, node, member] = /At \d+ s, n(\d) .* n(\d)/.exec(tests[1].reason).map(Number)
  const moment = {
    scenario: { seed: 7 },
    tick: tests[1].story.moments.find(({ isDeciding }) => isDeciding).position,
    viewState: { selected: node, focus: member },
  }
  expect(readFragment(tests[1].link, LOCAL_REGISTRY).value).toMatchObject(moment)
  const file = readFileSync(join(folder, readdirSync(folder).sort()[0]))
  expect(readScenarioFile(file, LOCAL_REGISTRY).value).toMatchObject({
    run: { ...moment, failedTest: { name: 'clocks' } },
    warnings: [],
  })
})

test('--failures replaces its own files, and stops before it overwrites any other', async () => {
  const folder = folderWith({ 'notes.json': '{}' })
  const grade = (seed: string) =>
    cliWithoutFigures(['grade', '--tests', 'join', '--seed', seed, '--failures', folder, '-'], {
      stdin: BLANK_SCRIPT,
    })
  const path = join(folder, '1-.join.json')
  await grade('1')
  await grade('7')
  const saved = readFileSync(path, 'utf8')
  expect(JSON.parse(saved).scenario.seed).toBe(7)

  for (const content of ['My notes', saved.replace('"name":null', '"name":"For the lecture"')]) {
    writeFileSync(path, content)
    const result = await grade('7')
    expect(readFileSync(path, 'utf8')).toBe(content)
    expect(result).toEqual({
      stdout: '',
      stderr: expect.stringContaining(`${path} would be overwritten`),
      code: 2,
    })
  }
})

test('a failure tells its story, in the JSON and in the table', async () => {
  const stdin = submission('stories/overwrites')
  const { story } = JSON.parse((await cliWithoutFigures('grade --json --tests accuracy -', { stdin })).stdout)
    .scripts[0].tests[0]
  expect(story).toMatchObject({
    kind: 'set-back',
    node: 0,
    member: 2,
    cause: null,
    line: 27,
    summary: 'A message lowered n0’s value for n2, and n0 then dropped n2.',
    moments: [
      { text: 'A message from n5 turns 1750 into 0. See line 27.', isDeciding: true },
      { timeMs: 2250, text: 'n0 drops n2.', isDeciding: false },
    ],
  })
  const { stdout } = await cliWithoutFigures('grade --tests accuracy -', { stdin })
  for (const text of [story.summary, story.moments[0].text, '[2.25 s] n0 drops n2.'])
    expect(stdout).toContain(text)
})

test('a story that leads to another node names it and its line, and so does the link', async () => {
  const stdin = submission('stories/timeout-in-seconds')
  const { stdout } = await cliWithoutFigures('grade --json --tests join -', { stdin })
  const { story, link } = JSON.parse(stdout).scripts[0].tests[0]
  const cause = { kind: 'timed-out', node: 0, member: 4 }
  expect(story).toMatchObject({ kind: 'never-told', node: 3, member: 4, cause, line: 10 })
  const { tick, viewState } = readFragment(link, LOCAL_REGISTRY).value
  expect(viewState).toMatchObject({ selected: 0, focus: 4, step: { position: tick } })
})

test('the table marks an unchanged template, and warnings add no lines to it', async () => {
  const { stdout, stderr } = await cli([
    'grade',
    ...save(BLANK_SCRIPT, BLANK_SCRIPT.replace('onMessage', 'onMesage')),
  ])
  expect(stdout).toMatch(/^File .*\n.*0\.js .* unchanged blank .*\n.*1\.js +FAIL .*$/)
  expect(stderr).toMatch(/1\.js: Warning, line 7: `onMesage` is never called/)
})

test.each([
  ['1,000', 1],
  ['86,400', 1],
  ['86,401', 2],
  ['0,500', 2],
])('--timeout %s has a thousands separator', async (seconds, code) => {
  expect(await cli(`grade --timeout ${seconds} missing.js`)).toMatchObject({ code })
})

test.each([
  ['--tests zombie', 'join,accuracy'],
  ['--tests ,', 'join,accuracy'],
  ['--tests all --task undead', '--task'],
  ['--csv --json', '--json'],
  ['--timeout soon', 'such as 30s'],
  ['--seed -1', '--seed'],
])('%s is refused', async (flags, advice) => {
  expect(await cli(`grade ${flags} -`)).toMatchObject({ code: 2, stderr: expect.stringContaining(advice) })
})
