/** Placeholders and hidden scripts are work that was not read. Other hidden files are clutter. */
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import { describe, expect, test, vi } from 'vitest'
import { TIMEOUT_MS } from '../../../../support/cases.ts'
import { folderWith } from '../../../../support/folder.ts'
import { gradeInPlace, scriptThat } from '../../../../support/grade.ts'
import { type Files, zipOf } from '../../../../support/zip.ts'

vi.setConfig({ testTimeout: TIMEOUT_MS })

const ALL = scriptThat('passes 9')
const SIX = scriptThat('passes 6')
const ICLOUD = 'bplist00\0'
const LFS = `version https://git-lfs.github.com/spec/v1\noid sha256:${'4d'.repeat(32)}\nsize 1234\n`
const SHEET = 'Identifier,Full name,Grade\nParticipant 2,B,\nParticipant 1,A,'

describe.each<[string, (files: Files) => string]>([
  ['a folder', folderWith],
  ['a zip file', (files) => join(folderWith({ 'all.zip': zipOf(files) }), 'all.zip')],
])('in %s', (_, save) => {
  /** Returns the cell of a student who handed in the `files`. */
  async function fill(files: Files) {
    const own = Object.entries(files).map(([name, content]) => [`A_1_assignsubmission_file/${name}`, content])
    const path = save({ ...Object.fromEntries(own), 'B_2_assignsubmission_file/g.js': ALL })
    const { stdout, stderr } = await gradeInPlace(['--fill', '-', '--column', 'Grade', path], {
      stdin: SHEET,
    })
    return { cell: parse(stdout, { columns: true })[1].Grade, stderr }
  }

  test.each([
    ['.gossip.js.icloud', ICLOUD, /placeholder .*\.gossip\.js\.icloud\n.*Download/],
    ['.lab.zip.icloud', ICLOUD, /placeholder .*\.lab\.zip\.icloud\n.*Download/],
    ['gossip.js', LFS, /placeholder .*gossip\.js\n.*git lfs pull/],
    ['.gossip.js', ALL, /hidden file .*\.gossip\.js\n.*Remove the dot/],
    ['.lab.zip', zipOf({ 'g.js': ALL }), /hidden file .*\.lab\.zip\n.*Remove the dot/],
  ])('%s leaves no mark, unless another script passes every test', async (name, content, message) => {
    for (const others of [{}, { 'draft.js': SIX }])
      expect(await fill({ [name]: content, ...others })).toEqual({
        cell: '',
        stderr: expect.stringMatching(message),
      })
    expect((await fill({ [name]: content, 'final.js': ALL })).cell).toBe('9')
  })

  test.each([
    ['.report.pdf.icloud', ICLOUD],
    ['.README.md.icloud', ICLOUD],
    ['.demo.mov.icloud', ICLOUD],
    ['report.pdf', LFS],
  ])('the placeholder %s counts as a report', async (name, content) => {
    expect((await fill({ [name]: content })).cell).toBe('')
    expect((await fill({ [name]: content, 'g.js': SIX })).cell).toBe('6')
  })

  test('clutter changes no mark, and is not mentioned', async () => {
    const names = [
      ...[
        '.DS_Store',
        '._g.js',
        '._.g.js.icloud',
        '..DS_Store.icloud',
        '.#g.js',
        '.pnpmfile.cjs',
        '.g.js.swp',
      ],
      ...['.git/HEAD', '.gitignore', '.eslintrc.js', '.prettierrc.cjs', '.jest.config.js', '.pnp.cjs'],
    ]
    const clutter = Object.fromEntries(names.map((name) => [name, 'module.exports = { memberList: true }']))
    expect(await fill({ ...clutter, 'g.js': SIX })).toEqual(await fill({ 'g.js': SIX }))
    expect((await fill(clutter)).cell).toBe('0')
  })

  test('a placeholder or a hidden script belongs to the student that it is named after', async () => {
    const path = save({
      '.bob.js.icloud': ICLOUD,
      '.cy.js': ALL,
      '.di.js.icloud': ICLOUD,
      '.eslintrc.js': '',
      '.marks.csv.icloud': ICLOUD,
      'ada.js': ALL,
      'di/draft.js': SIX,
    })
    const rows = parse((await gradeInPlace(['--csv', path])).stdout, { bom: true, columns: true })
    expect(rows.map(({ Student, Passed, Note }) => [Student, Passed, Note])).toEqual([
      ['ada', '9', ''],
      ['bob', '', 'not graded: placeholder'],
      ['cy', '', 'not graded: hidden file'],
      ['di', '', 'not graded: placeholder'],
    ])
  })
})
