/** Folders and patterns as arguments. Windows shells pass a pattern on unexpanded. */
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join, normalize, relative } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { someOf } from '../../support/cases.ts'
import { cli } from '../../support/cli.ts'
import { folderWith } from '../../support/folder.ts'
import { gradeInPlace, scriptThat } from '../../support/grade.ts'

let folder = ''
const path = (name: string) => join(folder, name)
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'patterns-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

const fromHere = (file: string) => relative('.', file)

/** Windows also ignores a path's case. */
const spellingsOf = (file: string) => [
  file,
  fromHere(file),
  ...(process.platform === 'win32' ? [file.toUpperCase()] : []),
]

function writeLogs() {
  return ['alder', 'birch'].map((host) => {
    mkdirSync(path(host))
    const file = path(`${host}/node[1].log`)
    copyFileSync(new URL('../../features/experiments/cli/deployments/valkey.log', import.meta.url), file)
    return file
  })
}

/** On Windows, a pattern yields `C:/a.log` where a folder yields `C:\a.log`, so the report's paths are normalised. */
async function logs(...args: string[]) {
  const result = await cli(['logs', ...args, '--json'])
  expect(result).toMatchObject({ code: 0 })
  const report = JSON.parse(result.stdout, (_, value) =>
    typeof value === 'string' && value.endsWith('.log') ? normalize(value) : value,
  )
  return { ...result, stdout: JSON.stringify(report) }
}

test('logs reads a folder or a pattern as it reads the files, whose order it keeps', async () => {
  const files = writeLogs()
  const wanted = await logs(...files)
  expect(wanted.stdout).toMatch(/alder.*birch/)
  for (const arg of [folder, path('*'), path('*/*.log')]) expect(await logs(arg)).toEqual(wanted)
  const reversed = await cli(['logs', files[1], files[0]])
  expect(reversed.stdout).toMatch(/dead +birch.*alder/)
})

test('logs reads a file once, however often it is named', async () => {
  const [file] = writeLogs()
  const wanted = await logs(folder)
  expect(wanted.stdout).toMatch(/alder.*birch/)
  for (const again of [...spellingsOf(file), ...spellingsOf(folder), path('*'), path('*/*.log')])
    expect(await logs(folder, again)).toEqual(wanted)
})

test('logs finds the file of an option with either separator', async () => {
  const log =
    '2025-03-01T10:00:00.000Z [INFO] agent.server.serf.lan: serf: EventMemberFailed: cedar 10.0.0.3\n'
  const root = folderWith({ 'a/node.log': log, 'b/node.log': log })
  for (const arg of [root, join(root, '*/*.log')])
    for (const name of ['a/node.log', 'a\\node.log'])
      expect((await logs(arg, '--writer', `${name}=alder`)).stdout).toContain('alder')
})

describe.each(someOf(['--csv', '--json'], 1))('grade %s', (flag) => {
  const script = scriptThat('passes 9')
  const grade = (...args: string[]) => gradeInPlace([flag, ...args])

  test.each([
    ['ada.js', 'bob.js'],
    ['ada/g.js', 'bob/g.js'],
    ['Ada_1_assignsubmission_file/g.js', 'Bob_2_assignsubmission_file/g.js'],
  ])('grades %s once, however often it is named', async (ada, bob) => {
    const root = folderWith({ [ada]: script, [bob]: script })
    const file = join(root, ada)
    const wanted = await grade(root)
    expect(wanted.stdout).toMatch(/ada.*bob/is)
    for (const again of [...spellingsOf(file), ...spellingsOf(root), join(root, '*'), join(root, '**/*.js')])
      expect(await grade(root, again)).toEqual(wanted)
    expect(await grade(file, root)).toEqual(wanted)
    expect(await grade(...spellingsOf(file))).toEqual(await grade(file))
  })

  test('still grades a named file that its folder leaves out', async () => {
    const root = folderWith({ 'ada.js': script, 'bob.js': script, '.late/cy.js': script })
    expect((await grade(root)).stdout).not.toContain('cy.js')
    expect((await grade(root, join(root, '.late/cy.js'))).stdout).toContain('cy.js')
  })
})

test.each(['late', 'late/*.js'])('the students in %s keep their rows beside their class', async (late) => {
  const good = scriptThat('passes 9')
  const root = folderWith({
    'ada/g.js': good,
    'bob/g.js': good,
    'late/cy.js': good,
    'late/di.js': scriptThat('passes 3'),
  })
  const { code, stdout } = await gradeInPlace(['--csv', root, join(root, late)])
  const students = stdout
    .trim()
    .split('\n')
    .slice(1)
    .map((row) => basename(row.split(',')[0], '.js'))
  expect(students).toEqual(['ada', 'bob', 'cy', 'di'])
  expect(code).toBe(1)
})

test('a script that has two rows is not called a copy of itself', async () => {
  const root = folderWith({
    'ada/g.js': scriptThat('passes 3'),
    'bob/g.js': scriptThat('passes 3'),
    'cy/draft.js': scriptThat('passes 4'),
    'cy/final.js': scriptThat('passes 9'),
  })
  const { stdout } = await gradeInPlace(['--json', root, join(root, 'cy/final.js')])
  const copies = JSON.parse(stdout).scripts.map((row) => [basename(row.file), row.identicalTo])
  expect(copies).toEqual([
    ['g.js', ['bob']],
    ['g.js', ['ada']],
    ['draft.js', []],
    ['final.js', []],
    ['final.js', []],
  ])
})

test('a student has one row, also if their folder is spelt in two ways', async () => {
  const [draft, final] = ['a.js', 'b.js'].map((name) => `Ada_1_assignsubmission_file/${name}`)
  const root = folderWith({ [draft]: scriptThat('passes 3'), [final]: scriptThat('passes 9') })
  const { stdout } = await gradeInPlace(['--csv', join(root, draft), fromHere(join(root, final))])
  expect(stdout.match(/^Ada,/gm)).toHaveLength(1)
})

test('merge takes the results from a folder, but not the plan or an older copy', async () => {
  const plan = { measure: 'calm', trials: 1, across: { name: 'nodes', values: [2, 3] } }
  writeFileSync(path('plan.json'), JSON.stringify(plan))
  expect((await cli(['merge', folder])).stderr).toBe(`error: ${folder} has no .jsonl files.`)
  const shards: string[] = []
  for (const shard of ['1/2', '2/2'])
    shards.push((await cli(['sweep', path('plan.json'), '--shard', shard, '--jobs', '1'])).stdout)
  const older = `${shards[0]}.older`
  copyFileSync(shards[0], older)
  const wanted = await cli(['merge', ...shards])
  expect(wanted.code).toBe(0)
  for (const args of [[folder], [path('*.jsonl')], [older, shards[1]]])
    expect(await cli(['merge', ...args])).toEqual(wanted)
  for (const again of [path('*.jsonl'), ...spellingsOf(shards[0])])
    expect(await cli(['merge', folder, again])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('appear twice'),
    })
})

test.each(['logs', 'merge'])('%s names a pattern or a folder that yields nothing', async (command) => {
  for (const arg of [path('*.none'), folder])
    expect(await cli([command, arg])).toMatchObject({ code: 2, stderr: expect.stringContaining(arg) })
})
