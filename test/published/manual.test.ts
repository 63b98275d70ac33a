/** The keys, flags, methods and npm scripts that the manual shows exist, because programs are written against them. */
import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import packageJson from '../../package.json' with { type: 'json' }
import { inProject } from '../../scripts/project.mjs'
import { createApi } from '../../src/app/api/api.ts'
import { createProgram } from '../../src/cli/program.ts'
import { createSimulation } from '../../src/index.ts'
import { BLANK_SCRIPT } from '../../src/sim/script/templates.ts'
import { submission } from '../features/lab/grading/submissions.ts'
import { slowTest } from '../support/cases.ts'
import { cli } from '../support/cli.ts'
import { folderWith } from '../support/folder.ts'
import { openPage } from '../support/page.ts'
import { some } from '../support/some.ts'

const read = (page: string) => readFileSync(inProject(`docs/${page}`), 'utf8')
const matchesIn = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, name]) => name)

/** The changelog names what is gone, and the other two describe the project's own tools. */
const PAGES = readdirSync(inProject('docs')).filter(
  (name) => name.endsWith('.md') && !['upgrading.md', 'figures.md', 'performance.md'].includes(name),
)
const MANUAL = PAGES.map(read).join('\n')

/** Returns the names in the first column of the first table after a text. */
function namesAfter(page: string, text: string): readonly string[] {
  const [, after = ''] = read(page).split(text)
  const [, rows = ''] = /^\| --- .*\n((?:\|.*\n)+)/m.exec(after) ?? []
  return some(matchesIn(rows, /^\|(.*?)\|/gm).flatMap((cell) => matchesIn(cell, /`([a-z]\w*)/gi)))
}

/** Some keys appear only where they apply, so it is enough that one of the objects has each. */
function expectKeys(page: string, text: string, objects: readonly object[]): void {
  const keys = objects.flatMap((one) => Object.keys(one))
  const missing = namesAfter(page, text).filter((name) => !keys.includes(name))
  expect(missing, `${page}: ${text}`).toEqual([])
}

const reportOf = async (args: string | readonly string[], stdin = '') =>
  JSON.parse((await cli(args, { stdin })).stdout)

const commands = createProgram({}).commands
const flagsOf = (command) => [
  '--help',
  ...command.options.map(({ long }) => long),
  ...command.commands.flatMap(flagsOf),
]
const FLAG = /(?<![\w-])(--[a-z][a-z-]*)(?![\w.-])/g

test('every example gives a command only its own flags', () => {
  for (const [line, name, rest] of some([...MANUAL.matchAll(/ lab -- ([a-z]+)([^`|#\n]*)/g)])) {
    const command = commands.find((one) => one.name() === name)
    expect(command, line).toBeDefined()
    expect(flagsOf(command), line).toEqual(expect.arrayContaining(matchesIn(rest, FLAG)))
  }
})

test('every flag in the text belongs to a command', () => {
  const ofOtherPrograms = ['--allow-git', '--global', '--no', '--one-entry', '--prefix']
  const flags = ['--version', ...ofOtherPrograms, ...commands.flatMap(flagsOf)]
  const shown = matchesIn(MANUAL, /`([^`\n]+)`/g).flatMap((code) => matchesIn(code, FLAG))
  expect(some(shown).filter((flag) => !flags.includes(flag))).toEqual([])
})

test('the commands and npm scripts', () => {
  expect(namesAfter('cli.md', '## Commands').toSorted()).toEqual(commands.map((one) => one.name()).toSorted())
  const scripts = some(matchesIn(MANUAL, /npm run (?:-s )?([a-z][\w:-]*)/g))
  expect(scripts.filter((name) => !(name in packageJson.scripts))).toEqual([])
})

test('the methods of window.playground', () => {
  for (const heading of ['### Control the run', '### Read the run'])
    expectKeys('scripting.md', heading, [createApi(openPage(null))])
})

test('the keys of the library’s frame', () => {
  expectKeys('library.md', 'A frame has these keys', [createSimulation({ protocol: 'anti-entropy' }).frame()])
})

test('the keys of run', async () => {
  const text = 'let memberList = perMember(0), beliefs = perMember(LIVE)\nfunction onRound() { throw 1 }'
  const scenarios = [{ actions: [{ at: 20, kind: 'kill', node: 1 }] }, { code: { text } }]
  const reports = await Promise.all(
    scenarios.map((one) => reportOf('run - --rounds 5 --shards 1', JSON.stringify({ nodes: 3, ...one }))),
  )
  expectKeys('cli.md', '## The report of run', reports)
  expectKeys('cli.md', 'Each entry of `killed`', reports[0].killed)
})

const LOGS = [
  'features/logs/incidents/recorded/redis-crash-5.log',
  'features/logs/readers/two-digit-year.log',
  'features/logs/samples/consul-json-kubectl.log',
  'features/logs/outages/two-outages.log',
  'features/logs/outages/unknown-refuter.log',
  'features/logs/cli/public-reports/reconnect.log',
  'features/logs/cli/recorded-facts/reaped.log',
  'features/logs/incidents/recorded/redis-partition-5.log',
]

test('the keys of logs', async () => {
  const reports = await Promise.all(
    LOGS.map((path) => reportOf(['logs', inProject(`test/${path}`), '--json'])),
  )
  expectKeys('logs.md', '### The report as JSON', reports)
  expectKeys(
    'logs.md',
    'An outage has these keys',
    reports.flatMap(({ outages }) => outages),
  )
  expectKeys(
    'logs.md',
    'A finding has these keys',
    reports.flatMap(({ findings }) => findings),
  )
})

slowTest('the keys of advise', async () => {
  const report = await reportOf('advise --system redis --nodes 3 --trials 1 --jobs 1 --json')
  expectKeys('timeouts.md', 'Add `--json` and read', [report])
})

slowTest('lessons gift, in English by default and in Chinese', async () => {
  const [english, chinese] = [(await cli('lessons gift')).stdout, (await cli('lessons gift zh')).stdout]
  const questions = (text: string) => text.match(/^::.+?:: .+ \{/gm)?.length
  expect(questions(english)).toBeGreaterThanOrEqual(14)
  expect(questions(chinese)).toBe(questions(english))
  expect(english).not.toMatch(/\p{Script=Han}/u)
  expect(chinese).toMatch(/\p{Script=Han}/u)
})

slowTest('the keys of grade', async () => {
  const folder = folderWith({ 'ada/lab.js': submission('stories/zombie'), 'backup/lab.js': BLANK_SCRIPT })
  const { scripts } = await reportOf(['grade', folder, '--json', '--jobs', '1'])
  expectKeys('grading.md', '## Results as JSON', scripts)
  const stories = scripts.flatMap(({ tests }) => tests.flatMap(({ story }) => story ?? []))
  expectKeys('grading.md', '### Stories', stories)
})
