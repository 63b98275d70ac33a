/** Two students never share a mark: where the names do not show whose the attempts are, that row gets none. */
import { mkdirSync, renameSync } from 'node:fs'
import { basename, join } from 'node:path'
import { parse } from 'csv-parse/sync'
import { expect, test } from 'vitest'
import { SKELETON_SCRIPT } from '../../../../../src/sim/script/templates.ts'
import { someOf } from '../../../../support/cases.ts'
import { folderWith } from '../../../../support/folder.ts'
import { gradeInPlace, scriptThat } from '../../../../support/grade.ts'
import { zipOf } from '../../../../support/zip.ts'

/** The first script passes one test, the second two, and so on. */
function classWith(names) {
  const contentOf = (name, index) => {
    const script = scriptThat(`passes ${index + 1}`)
    if (/skeleton|lazy/.test(name)) return SKELETON_SCRIPT
    if (/util|plot|helpers/.test(name)) return 'const twice = (x) => 2 * x'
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
  [['A/student1.js', 'A/student2.js', 'B/cy.js']],
  [['A/dan.js', 'A/daniel.js', 'B/cy.js']],
  [['A/gossip-ada.js', 'A/gossip-bob.js', 'B/cy.js']],
  [['A/ada.js', 'A/bob/gossip.js', 'B/cy.js']],
  [['A/张三.js', 'A/李四.js', 'B/cy.js']],
  [['A/ada-final.js', 'A/bob-final.js', 'B/cy.js']],
  [['A/1001.js', 'A/1002.js', 'B/1003.js']],
  [['A/ada-backup.zip', 'A/bob-backup.zip', 'B/cy.js']],
  [['A/code/ada.js', 'A/code/bob.js', 'B/code/cy.js']],
  [['A/j.smith/g.js', 'A/j.jones/g.js', 'B/cy.js']],
  [['A/wei/g.js', 'A/bob/g.js', 'B/wei/g.js']],
  [['A/bob.js', 'A/cy.zip', 'ada.js']],
  [['ada/first/g.js', 'ada/second/g.js', 'bob/lab/g.js']],
  [['class/ada.js', 'class/bob.js', 'solution.js']],
  [['lab_3_2701_ada.js', 'lab_3_2702_bob.js', 'hw_1_2703_cy.js']],
])('of %j, the first two get one row without a mark, and the last is graded', async (names) => {
  const folder = classWith(names)
  const { stdout, code } = await gradeInPlace(['--csv', folder])
  const rows = parse(stdout, { bom: true, columns: true })
  expect([rows.map((row) => row.Passed).sort(), code]).toEqual([['', '3'], 1])
  const { Note, Reason } = rows.find((row) => row.Passed === '')
  expect(Note).toBe('not graded: unclear author')
  for (const name of names.slice(0, 2)) expect(Reason).toContain(join(folder, name))
  for (const flags of [[], ['--json']])
    expect((await gradeInPlace([...flags, folder])).stdout).toContain('are different attempts')
})

test('a sheet gets no mark for an unclear author', async () => {
  const folder = classWith(['Ada/swim.js', 'Ada/heartbeat.js', 'Bob/gossip.js'])
  const stdin = 'Identifier,Full name,Grade\nParticipant 1,Ada,\nParticipant 2,Bob,'
  const { stdout } = await gradeInPlace(['--fill', '-', '--column', 'Grade', '--points', '9', folder], {
    stdin,
  })
  expect(parse(stdout, { bom: true, columns: true }).map((row) => row.Grade)).toEqual(['', '3'])
})

test.each(
  someOf(
    [
      [['ada/mine.js', 'ada/mine-v2.js'], 2],
      [['ada/gossip_old.js', 'ada/gossip final.js'], 2],
      [['ada/draft/a.js', 'ada/final/b.js'], 2],
      [['ada/old/a.js', 'ada/old/b.js', 'ada/c.js'], 3],
      [['ada/backup-monday.zip', 'ada/mine.js'], 2],
      [['ada/mine.js', 'ada/skeleton.js'], 1],
      [['ada/gossip.js', 'ada/util.js', 'ada/plot.js'], 1],
      [['ada/mine.js', 'ada/writeup.pdf'], 1],
      [['ada/swim.js', 'ada/heartbeat.js', 'ada/.git/HEAD'], 2],
      [['ada/membership.js', 'ada/helpers.js'], 1],
      [['ada/heartbeat.js', 'ada/util.js'], 1],
      [['ada/heartbeat.js', 'ada/lazy.js'], 1],
      [['ada/heartbeat.js', 'ada/diagrams/a.pdf'], 1],
      [['ada/gossip.js', 'ada/swim.js'], 2],
      [['ada/gossip.js', 'ada/cy.zip'], 2],
      [['ada/gossip.js', 'ada/late/swim.js'], 2],
      [['ada/swim1.js', 'ada/swim2.js'], 2],
      ...['gossip', 'swim'].flatMap((stem) =>
        [`${stem} (1)`, `${stem}2`, `${stem} - 副本`, `${stem} - Kopie`, 'dist/bundle', 'tests/check'].map(
          (other) => [[`ada/${stem}.js`, `ada/${other}.js`], 2],
        ),
      ),
    ],
    8,
  ),
)('%j is one student’s work', async (names, mark) => {
  const folder = classWith([...names, 'bob/g.js'])
  for (const path of [folder, join(folder, '*')])
    expect(await marksOf(path)).toBe(`ada ${mark}, bob ${names.length + 1}`)
})

test('a lone student may hand in a document of any name', async () => {
  expect(await marksOf(classWith(['ada/heartbeat.js', 'ada/design.pdf']))).toBe('ada 1')
})

test.each([
  [['ada/swim.js', 'ada/heartbeat.js', 'bob/gossip.js'], 'ada -, bob 3'],
  [['ada/swim.js', 'ada/heartbeat.js', 'bob/swim.js'], 'ada -, bob 3'],
  [['ada/swim.js', 'ada/heartbeat.js', 'bob/mine.js', 'cy/ring.js'], 'ada -, bob 3, cy 4'],
  [['A/ada/g.js', 'A/bob/g.js', 'B/cy/g.js'], 'ada 1, bob 2, cy 3'],
])('a pattern finds the same students as the folder in %j', async (names, marks) => {
  const folder = classWith(names)
  for (const path of [folder, join(folder, '*')]) expect(await marksOf(path)).toBe(marks)
})

test('sections that hold scripts can be given as arguments', async () => {
  const folder = classWith(['A/ada.js', 'A/bob.js', 'B/cy.js', 'B/di.js'])
  expect(await marksOf(join(folder, 'A'), join(folder, 'B'))).toBe('ada 1, bob 2, cy 3, di 4')
})

test('among several arguments, a helper or a version is no student', async () => {
  const folder = classWith(['ada/gossip.js', 'ada/util.js', 'bob/draft.js', 'bob/final.js'])
  expect(await marksOf(join(folder, '*'))).toBe('ada 1, bob 4')
})

test('the way out for several students gives each their own mark', async () => {
  const folder = classWith(['A/ada.js', 'A/bob.js', 'B/cy.js', 'B/di.js', 'ed.js'])
  expect((await gradeInPlace([folder])).stdout).toContain(
    `give both the class's folder and ${join(folder, 'A')} as`,
  )
  expect(await marksOf(folder, join(folder, 'A'), join(folder, 'B'))).toBe('ed 5, ada 1, bob 2, cy 3, di 4')
})

test('the ways out for one student let the best script count, or the one that is kept', async () => {
  const folder = classWith(['ada/first.js', 'ada/second.js', 'bob/g.js'])
  expect((await gradeInPlace([folder])).stdout).toContain(
    "out of the class's folder to grade only that one, or into a folder called old beside it to let the best count",
  )
  mkdirSync(join(folder, 'ada/old'))
  renameSync(join(folder, 'ada/second.js'), join(folder, 'ada/old/second.js'))
  expect(await marksOf(folder)).toBe('ada 2, bob 3')
  renameSync(join(folder, 'ada/old'), join(folderWith({}), 'old'))
  expect(await marksOf(folder)).toBe('ada 1, bob 3')
})

test('a student’s zip file beside their folder counts if it is better', async () => {
  expect(await marksOf(classWith(['cy/gossip.js', 'cy.zip', 'ada/g.js']))).toBe('ada 3, cy 2')
})

test.each([
  [['late/cy.js'], 'cy 3'],
  [['late/cy.js', 'late/dee.pdf'], 'cy 3, dee -'],
  [['late/dee.pdf'], 'dee -'],
  [['Late submissions/cy.js', 'Late submissions/dee.zip'], 'cy 3, dee 4'],
  [['resubmissions/ada.js'], 'ada 3'],
  [['extensions/cy/gossip.js'], 'cy 3'],
  [['补交/张三.js'], '张三 3'],
  [['late/gossip.js'], 'late 3'],
  [['latesha/swim.js'], 'latesha 3'],
])('beside the class, %j gives the rows %s', async (names, marks) => {
  const folder = classWith(['ada/g.js', 'bob/g.js', ...names])
  const sorted = (rows) => rows.split(', ').sort()
  for (const path of [folder, join(folder, '*')])
    expect(sorted(await marksOf(path))).toEqual(sorted(`ada 1, bob 2, ${marks}`))
})
