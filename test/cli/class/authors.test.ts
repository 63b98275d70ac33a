/** Two students never share a mark: where the names do not show whose the files are, `grade` stops. */
import { mkdirSync, renameSync } from 'node:fs'
import { basename, join } from 'node:path'
import { parse } from 'csv-parse/sync'
import { expect, test } from 'vitest'
import { SKELETON_SCRIPT } from '../../../src/sim/script/templates.ts'
import { folderWith } from '../../support/folder.ts'
import { gradeInPlace, scriptThat } from '../../support/grade.ts'
import { zipOf } from '../../support/zip.ts'

/** The first script passes one test, the second two, and so on. */
function classWith(names) {
  const contentOf = (name, index) => {
    const script = scriptThat(`passes ${index + 1}`)
    if (/skeleton|lazy/.test(name)) return SKELETON_SCRIPT
    if (/util|plot/.test(name)) return 'const twice = (x) => 2 * x'
    if (name.endsWith('.zip')) return zipOf({ 'gossip.js': script })
    return name.endsWith('.js') ? script : 'Text'
  }
  return folderWith(Object.fromEntries(names.map((name, index) => [name, contentOf(name, index)])))
}

async function marksOf(...paths) {
  const { stdout } = await gradeInPlace(['--csv', ...paths])
  const rows = parse(stdout, { bom: true, columns: true })
  return rows.map((row) => `${basename(row.Student)} ${row.Passed || '-'}`).join(', ')
}

test.each([
  [['A/ada.js', 'A/bob.js', 'B/cy.js']],
  [['A/ada.js', 'A/lazy.js', 'B/cy.js']],
  [['A/ada-final.js', 'A/bob-final.js', 'B/cy.js']],
  [['A/1001.js', 'A/1002.js', 'B/1003.js']],
  [['A/ada-backup.zip', 'A/bob-backup.zip', 'B/cy.js']],
  [['A/code/ada.js', 'A/code/bob.js', 'B/code/cy.js']],
  [['A/j.smith/g.js', 'A/j.jones/g.js', 'B/cy.js']],
  [['A/wei/g.js', 'A/bob/g.js', 'B/wei/g.js']],
  [['late/gossip.js', 'late/gossip (1).js', 'ada.js']],
  [['late/gossip.js', 'late/cy.zip', 'ada.js']],
  [['ada/first/g.js', 'ada/second/g.js', 'bob/lab/g.js']],
  [['class/ada.js', 'class/bob.js', 'solution.js']],
  [['class/ada.js', 'class/bob.pdf']],
  [['lab_3_2701_ada.js', 'lab_3_2702_bob.js', 'hw_1_2703_cy.js']],
])('%j is refused in every output, with the files', async (names) => {
  const folder = classWith(names)
  const stdin = 'Identifier,Full name,Grade\nParticipant 1,Ada,'
  for (const flags of [[], ['--csv'], ['--json'], ['--fill', '-', '--column', 'Grade']]) {
    const { stdout, stderr, code } = await gradeInPlace([...flags, folder], { stdin })
    expect([stdout, code]).toEqual(['', 2])
    for (const name of names.slice(0, 2)) expect(stderr).toContain(join(folder, name))
  }
})

test.each([
  [['ada/mine.js', 'ada/mine-v2.js'], 2],
  [['ada/gossip_old.js', 'ada/gossip final.js'], 2],
  [['ada/draft/a.js', 'ada/final/b.js'], 2],
  [['ada/old/a.js', 'ada/old/b.js', 'ada/c.js'], 3],
  [['ada/backup-monday.zip', 'ada/mine.js'], 2],
  [['ada/mine.js', 'ada/skeleton.js'], 1],
  [['ada/gossip.js', 'ada/util.js', 'ada/plot.js'], 1],
  [['ada/mine.js', 'ada/writeup.pdf'], 1],
  [['ada/a.js', 'ada/b.js', 'ada/.git/HEAD'], 2],
])('%j is one student’s work', async (names, mark) => {
  const folder = classWith([...names, 'bob/g.js'])
  expect(await marksOf(folder)).toBe(`ada ${mark}, bob ${names.length + 1}`)
})

test('among several arguments, a helper or a version is no student', async () => {
  const folder = classWith(['ada/gossip.js', 'ada/util.js', 'bob/draft.js', 'bob/final.js'])
  expect(await marksOf(join(folder, '*'))).toBe('ada 1, bob 4')
})

test('the way out for several students gives each their own mark', async () => {
  const folder = classWith(['A/ada.js', 'A/bob.js', 'B/cy.js', 'B/di.js', 'ed.js'])
  expect((await gradeInPlace([folder])).stderr).toMatch(/bob\.js\n.*di\.js\n.* as another argument/)
  expect(await marksOf(folder, join(folder, 'A'), join(folder, 'B'))).toBe('ed 5, ada 1, bob 2, cy 3, di 4')
  const wrapped = classWith(['class/ada.js', 'class/bob.pdf'])
  expect((await gradeInPlace([wrapped])).stderr).toContain('as the argument')
  expect(await marksOf(join(wrapped, 'class'))).toBe('ada 1, bob -')
})

test('the way out for one student gives one mark', async () => {
  const folder = classWith(['ada/first.js', 'ada/second.js', 'bob/g.js'])
  expect((await gradeInPlace([folder])).stderr).toContain('move the rest into a folder called old')
  mkdirSync(join(folder, 'ada/old'))
  renameSync(join(folder, 'ada/first.js'), join(folder, 'ada/old/first.js'))
  expect(await marksOf(folder)).toBe('ada 2, bob 3')
})
