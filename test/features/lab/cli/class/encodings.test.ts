/** No work is lost, and no mark lowered, over the encoding of a file or over its name. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { findStudents } from '../../../../../src/features/lab/cli/class/students.ts'
import { loadSubmission, submissionOf } from '../../../../../src/features/lab/cli/submission.ts'
import { ok } from '../../../../../src/sim/core/result.ts'
import { STARTER_SCRIPT } from '../../../../../src/sim/script/templates.ts'
import { folderWith } from '../../../../support/folder.ts'
import { type Files, withRawNames } from '../../../../support/zip.ts'

const scriptOf = (index: number): string => `${STARTER_SCRIPT}\nconst mine = ${index}`

/** 张三, 李四, 郑伟 and 谢英 in GBK, of which the last two are valid UTF-8 too, and 十河 and 山本能 in Shift JIS. */
const NAMES = ['d5c5c8fd', 'c0eecbc4', 'd6a3ceb0', 'd0bbd3a2', '8f5c89cd', '8e52967b945c'].map((hex) =>
  Buffer.from(hex, 'hex').toString('latin1'),
)

async function findIn(path: string) {
  let notes = ''
  const students = await findStudents([path], { stderr: (text) => (notes += text) })
  return { notes, scripts: students.map(({ submissions }) => submissions.map(({ text }) => text)).sort() }
}

const findInZip = (files: Files) => findIn(join(folderWith({ 'all.zip': withRawNames(files) }), 'all.zip'))

test.each(['NAME.js', 'NAME/g.js', 'NAME\\g.js', 'class/NAME/NAME.js'])(
  'each student of a zip file with %s in a code page gets a row, and the teacher a note',
  async (layout) => {
    const { scripts, notes } = await findInZip(
      Object.fromEntries(NAMES.map((name, index) => [layout.replaceAll('NAME', name), scriptOf(index)])),
    )
    expect(scripts).toEqual(NAMES.map((_, index) => [scriptOf(index)]))
    expect(notes).toMatch(/^Names that are not in UTF-8, such as .*, may be shown wrongly\.[^\n]*\n$/)
  },
)

test('the note also comes for such names inside a row’s folder', async () => {
  const files = {
    [`A/${NAMES[0]}.js`]: scriptOf(0),
    [`A/${NAMES[1]}.js`]: scriptOf(1),
    'bob.js': scriptOf(2),
  }
  expect((await findInZip(files)).notes).toContain('Names that are not in UTF-8')
})

test.runIf(process.platform === 'linux')('so does each student of an unpacked one', async () => {
  const folder = folderWith({})
  for (const [index, name] of NAMES.entries())
    writeFileSync(Buffer.concat([Buffer.from(folder), Buffer.from(`/${name}.js`, 'latin1')]), scriptOf(index))
  const { scripts, notes } = await findIn(folder)
  expect(scripts).toEqual(NAMES.map((_, index) => [scriptOf(index)]))
  expect(notes).toContain('Names that are not in UTF-8')
})

test('names that would be unsafe to unpack are read, and so are two files of one name', async () => {
  const names = ['../ada.js', '/bob.js', 'C:\\cy.js', 'di/gossip.js', 'di/./gossip.js']
  const found = await findInZip(Object.fromEntries(names.map((name, index) => [name, scriptOf(index)])))
  expect(found).toEqual({ notes: '', scripts: [[0], [1], [2], [3, 4]].map((own) => own.map(scriptOf)) })
})

const inWindows1252 = (path: string, text: string) => submissionOf(path, ok(Buffer.from(text, 'latin1')))

test.each(['gossip.js', 'answer.txt', '-'])('in %s, only a comment may be in a code page', (path) => {
  const { code } = loadSubmission(inWindows1252(path, 'let memberList = [] // Größe'), false)
  expect(code?.text).toBe('let memberList = [] // Gr\ufffd\ufffde')
  expect(inWindows1252(path, 'let memberList = []\nlet a = "Größe"')).toMatchObject({
    obstacle: 'unreadable file',
    problem: expect.stringMatching(/^The script cannot be read at line 2, column 12: .* choose UTF-8/),
  })
})

test.each([
  ['link.txt', 'Grüße! https://example.org/#run=e30'],
  ['report.md', 'Größe\nlet memberList = []'],
])('%s may be in a code page, because only its links count', (path, text) => {
  expect(inWindows1252(path, text)).toEqual({ path, text: text.replace(/[üöß]/g, '\ufffd') })
})
