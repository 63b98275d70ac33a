/** Who gets a row, for the downloads of each platform. The names are invented. */
import { readdirSync, symlinkSync, truncateSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { describe, expect, test, vi } from 'vitest'
import { findStudents } from '../../../../../src/features/lab/cli/class/students.ts'
import { labelOf } from '../../../../../src/features/lab/cli/grade-report.ts'
import { BLANK_SCRIPT, STARTER_SCRIPT } from '../../../../../src/sim/script/templates.ts'
import { slowTest, someOf, TIMEOUT_MS } from '../../../../support/cases.ts'
import { folderWith } from '../../../../support/folder.ts'
import { cliWithoutFigures } from '../../../../support/grade.ts'
import { declaring, type Files, zipOf } from '../../../../support/zip.ts'

vi.setConfig({ testTimeout: TIMEOUT_MS })

const SOUND = `${STARTER_SCRIPT}\nconst mine = 1`
const SOUND_ZIP = zipOf({ 'gossip.js': SOUND })

const saveZip = (files: Files): string => join(folderWith({ 'all.zip': zipOf(files) }), 'all.zip')

const CONTENTS: Files = {
  'A.zip': zipOf({ 'Ada_1_assignsubmission_file/g.js': SOUND, 'Bob_2_assignsubmission_file/g.js': SOUND }),
  'B.zip': zipOf({ 'Cy_3_assignsubmission_file/g.js': SOUND }),
  'dl.zip': zipOf({ 'ada.js': SOUND, 'bob.js': SOUND }),
  'wrapped.zip': zipOf({ 'all/ada/g.js': 'let memberList', 'all/bob/g.js': SOUND, 'all/cy/g.js': SOUND }),
  'handout.zip': zipOf({ 'task.pdf': '%PDF' }),
  'gus.zip': zipOf({ 'report.pdf': '%PDF' }),
  'ed.zip': 'PK',
  'two.zip': zipOf({ 'ada.js': SOUND, 'bob.js': SOUND }),
  'real.test.js': "test('it merges', () => {})",
}

function filled(names: readonly string[]): Files {
  const contentOf = (name: string) =>
    CONTENTS[basename(name)] ?? (name.endsWith('.zip') ? SOUND_ZIP : name.endsWith('.js') ? SOUND : 'Text')
  return Object.fromEntries(names.map((name) => [name, name.endsWith('/') ? '' : contentOf(name)]))
}

const renamed = (files: Files, rename: (name: string) => string): Files =>
  Object.fromEntries(Object.entries(files).map(([name, content]) => [rename(name), content]))

/** Returns for each student the number of scripts, or the cause of having none. */
async function studentsIn(...args: string[]): Promise<[string, number | string][]> {
  const students = await findStudents(args, { stderr() {} })
  return students.map(({ name, id, submissions }) => [
    labelOf(name, id),
    submissions[0].problem ?? submissions.length,
  ])
}

const NO_SCRIPT = expect.stringContaining('No script was handed in')
const UNPACK = expect.stringContaining('Unpack it first')
const DAMAGED = expect.stringContaining('damaged')

/** Each download, with what its students are to get. */
const DOWNLOADS: Record<string, [string[], Record<string, number | string>]> = {
  Blackboard: [
    [
      'Lab 3_obrandt_attempt_2027-02-01-11-20-00.txt',
      'Lab 3_obrandt_attempt_2027-02-01-11-20-00_gossip.zip',
      'Lab 3_tquill_attempt_2027-02-01-10-15-00.txt',
      'Lab 3_tquill_attempt_2027-02-01-10-15-00_gossip.js',
    ],
    { obrandt: 1, tquill: 1 },
  ],
  'Blackboard with underscores and attempts': [
    [
      'Lab_3_o_lee_attempt_2027-02-01-11-20-00.txt',
      'Lab_3_t_lee_attempt_2027-02-01-10-15-00_gossip.js',
      'Lab_3_t_lee_attempt_2027-02-02-10-15-00_gossip.js',
    ],
    { o_lee: NO_SCRIPT, t_lee: 2 },
  ],
  'anonymous Canvas': [
    ['LATE_anon_Tt4Lp_5503_answer.pdf', 'anon_Qk7Ze_5501_gossip.js', 'anon_mW2xa_5502_gossip.zip'],
    { anon_mW2xa: 1, anon_Qk7Ze: 1, anon_Tt4Lp: NO_SCRIPT },
  ],
  'Canvas with a zip file unpacked beside itself': [
    ['brandtodo_22_82_gossip.zip', 'brandtodo_22_82_gossip/gossip.js'],
    { 'brandtodo (22)': 1 },
  ],
  'Canvas with groups': [
    [
      'red_team_LATE_21_80_gossip.js',
      'red_team_LATE_21_81_lab_3_report.pdf',
      'team_1_22_82_gossip.zip',
      'team_2_23_83_answer.pdf',
    ],
    { 'red_team (21)': 1, 'team_1 (22)': 1, 'team_2 (23)': NO_SCRIPT },
  ],
  'Canvas with one zip file among reports': [
    ['brandtodo_22_82_gossip.zip', 'quilltova_23_83_answer.pdf'],
    { 'brandtodo (22)': 1, 'quilltova (23)': NO_SCRIPT },
  ],
  'a report with a number in its name': [
    ['lab-tquill/gossip.js', 'lab-tquill/lab_3_report.pdf', 'lab-tquill/lab_3_2027_notes.pdf'],
    { 'lab-tquill': 1 },
  ],
  'folders that only look like Canvas': [
    ['lab_3_2027_ada/gossip.js', 'lab_3_2027_bob/gossip.js'],
    { lab_3_2027_ada: 1, lab_3_2027_bob: 1 },
  ],
  Gradescope: [
    [
      'assignment_700_export/submission_81/gossip.js',
      'assignment_700_export/submission_82/answer.pdf',
      'assignment_700_export/submission_metadata.yml',
    ],
    { submission_81: 1, submission_82: NO_SCRIPT },
  ],
  'Moodle with a single name': [
    ['. Ratna_203_assignsubmission_file/gossip.js', 'Tova Quill_201_assignsubmission_file/gossip.js'],
    { '. Ratna (203)': 1, 'Tova Quill (201)': 1 },
  ],
  'Moodle with a zip file behind a report': [
    [
      'Odo Brandt_202_assignsubmission_file/answers.pdf',
      'Odo Brandt_202_assignsubmission_file/gossip.zip',
      'Tova Quill_201_assignsubmission_file/gossip.js',
    ],
    { 'Odo Brandt (202)': 1, 'Tova Quill (201)': 1 },
  ],
  'Moodle with namesakes, sections and no folders': [
    [
      'A/王芳_1_assignsubmission_file_gossip.js',
      'A/王芳_1_assignsubmission_onlinetext_onlinetext.html',
      'B/王芳_2_assignsubmission_file_lab.rar',
    ],
    { '王芳 (1)': 1, '王芳 (2)': expect.stringContaining('Unpack it first') },
  ],
  Brightspace: [
    [
      '301-77 - Tova Quill - Feb 1, 2027 1015 AM/gossip.js',
      '301-77 - Tova Quill - Feb 2, 2027 900 AM/report.pdf',
      '302-77 - Odo Brandt - Feb 1, 2027 1120 AM/answer.pdf',
      'index.html',
    ],
    { 'Tova Quill (301)': 1, 'Odo Brandt (302)': NO_SCRIPT },
  ],
  'GitHub Classroom': [
    [
      'lab-submissions/lab-empty/.git/HEAD',
      'lab-submissions/lab-obrandt/eslint.config.js',
      'lab-submissions/lab-tquill/.git/HEAD',
      'lab-submissions/lab-tquill/eslint.config.js',
      'lab-submissions/lab-tquill/node_modules/a/index.js',
      'lab-submissions/lab-tquill/src/gossip.js',
    ],
    { 'lab-empty': NO_SCRIPT, 'lab-obrandt': NO_SCRIPT, 'lab-tquill': 1 },
  ],
  'a single clone': [
    ['lab-tquill/.git/HEAD', 'lab-tquill/docs/report.pdf', 'lab-tquill/src/gossip.js'],
    { 'lab-tquill': 1 },
  ],
  'a zip file for each section': [['A.zip', 'B.zip'], { 'Ada (1)': 1, 'Bob (2)': 1, 'Cy (3)': 1 }],
  'a download beside its unpacked folder, which lacks a student': [
    ['A.zip', 'A/Ada_1_assignsubmission_file/g.js'],
    { 'Ada (1)': 1, 'Bob (2)': 1 },
  ],
  'a download unpacked in place': [
    ['A.zip', 'Ada_1_assignsubmission_file/g.js', 'Bob_2_assignsubmission_file/g.js'],
    { 'Ada (1)': 1, 'Bob (2)': 1 },
  ],
  'plain scripts, both zipped and unpacked': [['dl.zip', 'dl/ada.js', 'dl/bob.js'], { ada: 1, bob: 1 }],
  'Canvas with a backup and an unpacked archive': [
    [
      'ada_101_9001_gossip.js',
      'ada_101_9001_gossip.js.bak',
      'bob_102_9002_r.pdf',
      'cy_103_9003_lab.tar.gz',
      'cy_103_9003_lab/g.js',
    ],
    { 'ada (101)': 1, 'bob (102)': NO_SCRIPT, 'cy (103)': 1 },
  ],
  'scripts that only look like Canvas': [
    ['lab_3_20270001_ada.js', 'lab_3_20270002_bob.js', 'Lab_3_20270003_cy.js'],
    { lab_3_20270001_ada: 1, lab_3_20270002_bob: 1, Lab_3_20270003_cy: 1 },
  ],
  'Canvas with numbered groups': [
    ['team_101_109_9010_g.js', 'team_102_110_9011_g.js'],
    { 'team_101 (109)': 1, 'team_102 (110)': 1 },
  ],
  'Canvas with numbers in a group’s name and in a file’s': [
    ['ada_107_9007_g.js', 'lee_108_9008_2027_g.js', 'team_101_109_9010_g.js', 'team_102_110_link.html'],
    { 'ada (107)': 1, 'lee (108)': 1, 'team_101 (109)': 1, 'team_102 (110)': NO_SCRIPT },
  ],
  'Blackboard with user names that begin alike': [
    ['Lab_3_s_101_attempt_2027-02-01-10-15-00_g.js', 'Lab_3_s_102_attempt_2027-02-01-10-15-00_g.js'],
    { s_101: 1, s_102: 1 },
  ],
  'a folder of pictures beside a script': [['lab1/gossip.js', 'lab1/screenshots/a.png'], { lab1: 1 }],
  sections: [
    ['A/ada/g.js', 'A/bob/g.js', 'B/cy/g.js', 'B/di/a.pdf'],
    { ada: 1, bob: 1, cy: 1, di: NO_SCRIPT },
  ],
  'a class beside the solution': [
    ['class/ada/g.js', 'class/bob/g.js', 'solution.js'],
    { ada: 1, bob: 1, solution: 1 },
  ],
  'sections with a handout and an old folder': [
    ['A/ada/g.js', 'A/old/g.js', 'B/cy/g.js', 'handout.zip'],
    { ada: 1, old: 1, cy: 1 },
  ],
  'versions that look like sections': [
    ['ada/draft/g.js', 'ada/final/g.js', 'bob/lab/g.js'],
    { ada: 2, bob: 1 },
  ],
  'sections with a handout that is named after the lab': [
    ['A/ada/g.js', 'A/bob/g.js', 'B/cy/g.js', 'Lab3-handout.tar.gz'],
    { ada: 1, bob: 1, cy: 1, 'Lab3-handout': UNPACK },
  ],
  'a script with a dated backup': [['ada/g.js', 'ada/backup-2027-01-30.zip'], { ada: 1 }],
  'starter code beside folders': [['ada/g.js', 'bob/g.js', 'starter.zip'], { ada: 1, bob: 1 }],
  'zip files beside one script': [
    ['class/ada.js', 'class/bob.zip', 'class/cy.zip'],
    { ada: 1, bob: 1, cy: 1 },
  ],
  'a zip file beside one folder': [['class/ada/g.js', 'class/bob.zip'], { ada: 1, bob: 1 }],
  'a folder without a script beside one script': [['w/ada.js', 'w/bob/a.pdf'], { ada: 1, bob: NO_SCRIPT }],
  'a backup among the students': [['ada.js', 'backup.zip', 'bob/g.js'], { ada: 1, bob: 1 }],
  'a zip file beside a skeleton': [['ada.zip', 'gossip.js'], { ada: 1, gossip: 1 }],
  'zip files beside a skeleton of two files': [
    ['ada.js', 'bob.js', 'dl.zip', 'two.zip'],
    { ada: 1, bob: 1, dl: 2, two: 2 },
  ],
  'a zip file in a repository with tests': [
    ['.gitignore', 'ada.zip', 'tests/check.js'],
    { ada: 1, tests: 1 },
  ],
  'students without a script beside folders': [
    ['ada/g.js', 'cy.pdf', 'di.rar', 'ed.zip', 'fay/shot.png', 'figures/a.PNG', 'gus.zip'],
    { ada: 1, cy: NO_SCRIPT, di: UNPACK, ed: DAMAGED, fay: NO_SCRIPT, gus: NO_SCRIPT },
  ],
  'students without a script beside scripts': [
    ['ada.js', 'bob.js', 'di.rar', 'ed.zip', 'fay/shot.png', 'gus.zip'],
    { ada: 1, bob: 1, di: UNPACK, ed: DAMAGED, fay: NO_SCRIPT, gus: NO_SCRIPT },
  ],
  'a script with pictures and an archive, whatever their names': [
    ['ada/g.js', 'ada/Bilder/a.png', 'ada/handout.zip', 'ada/gus.zip'],
    { ada: 1 },
  ],
  'a 7z file beside one script': [['w/ada.js', 'w/di.7z', 'w/old.7z'], { ada: 1, di: UNPACK, old: UNPACK }],
  'hand-written names, one of them late': [
    ['lab_3_2_bob.js', 'lab_late_3_1_ada.js'],
    { lab_3_2_bob: 1, lab_late_3_1_ada: 1 },
  ],
  'a folder of reports beside a script': [['lab1/gossip.js', 'lab1/report/a.pdf'], { lab1: 1 }],
  'a script with several backups': [['ada/g.js', 'ada/old.7z', 'ada/v1.zip', 'ada/v2.zip'], { ada: 1 }],
  'a project with a backup': [['ada/src/g.js', 'ada/docs/a.pdf', 'ada/backup.zip'], { ada: 1 }],
  'handouts beside scripts': [
    ['ada.js', 'bob.js', 'cy/a.pdf', 'figure.png', 'handout.zip', 'old.tar.gz'],
    { ada: 1, bob: 1, cy: NO_SCRIPT, old: UNPACK },
  ],
  'handouts beside folders': [['ada/g.js', 'bob/g.js', 'handout.zip', 'task.pdf'], { ada: 1, bob: 1 }],
  'handouts beside a download': [['A.zip', 'handout.zip', 'task.pdf'], { 'Ada (1)': 1, 'Bob (2)': 1 }],
  'archives without a script among zip files': [
    ['ada.zip', 'bob.rar', 'gus.zip', 'handout.zip'],
    { ada: 1, bob: UNPACK, gus: NO_SCRIPT },
  ],
  'a script, a folder and a zip file': [['ada.js', 'bob/g.js', 'cy.zip'], { ada: 1, bob: 1, cy: 1 }],
  'scripts beside the zip file that they came from': [['ada.js', 'bob.js', 'dl.zip'], { ada: 1, bob: 1 }],
  'folders beside the zip file that they came from, which has one more': [
    ['ada/g.js', 'bob/g.js', 'wrapped.zip'],
    { ada: 1, bob: 1, cy: 1 },
  ],
  'zip files beside a skeleton with the name of their scripts': [
    ['ada.zip', 'bob.zip', 'cy.zip', 'di.zip', 'gossip.js'],
    { ada: 1, bob: 1, cy: 1, di: 1, gossip: 1 },
  ],
  'scripts that are named like tests': [
    ['ada/gossip.spec.js', 'bob/gossip.js', 'bob/gossip.test.js', 'cy.spec.js', 'di/real.test.js'],
    { ada: 1, bob: 1, cy: 1, di: NO_SCRIPT },
  ],
  'Canvas with a zip file unpacked in place': [
    ['twostudent_124_73_code/src/mine.js', 'twostudent_124_74_report.pdf'],
    { 'twostudent (124)': 1 },
  ],
  'numbered attempts': [['ada/submission_1/g.js', 'ada/submission_2/g.js', 'bob/g.js'], { ada: 2, bob: 1 }],
  'numbered attempts by everyone': [
    ['ada/submission_1/g.js', 'ada/submission_2/g.js', 'bob/submission_3/g.js'],
    { ada: 2, bob: 1 },
  ],
  'two versions beside an empty folder': [
    ['ada/new/g.js', 'ada/old/g.js', 'bob/'],
    { ada: 2, bob: NO_SCRIPT },
  ],
  'scripts among documents': [
    ['ada.js', 'ada.pdf', 'bob.js', 'cy.pdf', 'di.docx', 'marks.csv', 'README.md'],
    { ada: 1, bob: 1, cy: NO_SCRIPT, di: NO_SCRIPT },
  ],
  'a teacher’s repository around a download': [
    ['.gitignore', 'lab/ada/gossip.js', 'lab/bob/gossip.js'],
    { ada: 1, bob: 1 },
  ],
  'a teacher’s repository': [
    ['.git/HEAD', 'ada/gossip.js', 'ada.zip', 'bob.js', 'bob.zip', 'cy/', 'di.zip', 'marks.csv'],
    { ada: 1, bob: 1, cy: NO_SCRIPT, di: 1 },
  ],
}

describe.each(Object.entries(DOWNLOADS))('%s', (_, [names, students]) => {
  const files = filled(names)
  const fromMac = {
    ...renamed(files, (name) => `Lab/${name}`),
    ...renamed(files, (name) => `__MACOSX/Lab/${name}`),
  }
  const forms = [
    ['a folder', () => folderWith(files)],
    ['a zip file', () => saveZip(files)],
    ['a zip file from macOS', () => saveZip({ ...fromMac, '.DS_Store': '' })],
    ['a zip file with backslashes', () => saveZip(renamed(files, (name) => name.replaceAll('/', '\\')))],
    ['a zip file in a folder', () => dirname(saveZip(files))],
  ]
  test.each(someOf(forms, 2))('gives each student once, as %s', async (_, path) => {
    expect(await studentsIn(path())).toEqual(Object.entries(students))
  })
})

test('a pattern that reaches into a download finds the same students', async () => {
  const folder = folderWith(filled(DOWNLOADS['Moodle with a zip file behind a report'][0]))
  for (const pattern of ['*', '*/gossip.*'])
    expect(await studentsIn(join(folder, pattern))).toEqual([
      ['Odo Brandt (202)', 1],
      ['Tova Quill (201)', 1],
    ])
})

test('a download and its unpacked folder may both be arguments', async () => {
  const folder = folderWith(filled(['A.zip', 'A/Ada_1_assignsubmission_file/g.js']))
  expect(Object.fromEntries(await studentsIn(join(folder, '*')))).toEqual({ 'Ada (1)': 1, 'Bob (2)': 1 })
})

test('among several arguments, a backup stays its student’s, and another zip file is a student', async () => {
  const folder = folderWith(filled(['B/di.js', 'A/ada.js', 'A/bob.zip', 'cy/lab/g.js', 'cy/old.zip']))
  const [section, cy] = [join(folder, 'A'), join(folder, 'cy')]
  expect(Object.fromEntries(await studentsIn(section, cy))).toEqual({ ada: 1, bob: 1, [cy]: 1 })
})

test('Blackboard’s receipt tells where the user name begins', async () => {
  const folder = folderWith({
    'Lab_cs_ada_attempt_2027-02-01-10-15-00.txt': 'Name: Ada Lovelace (cs_ada)\r\nAssignment: Lab',
    'Lab_cs_bob_attempt_2027-02-01-10-15-00_g.js': SOUND,
  })
  expect(Object.fromEntries(await studentsIn(folder))).toEqual({ cs_ada: NO_SCRIPT, cs_bob: 1 })
})

test('Gradescope’s metadata names the students, unless it is damaged', async () => {
  const metadata = `---
submission_1:
  :submitters:
  - :name: Ada Lovelace
    :sid: 007
  :created_at: 2027-02-01 10:15:00.000000000 Z
submission_2:
  :submitters:
  - :name: Bob
    :sid: '8'
  - :name: Cy
    :sid:
    :email: cy@example.edu
`
  const scripts = filled(['submission_1/g.js', 'submission_2/g.js', 'submission_3/g.js'])
  const namesWith = async (text: string) =>
    (await studentsIn(saveZip({ ...scripts, 'submission_metadata.yml': text }))).map(([name]) => name)
  expect(await namesWith(metadata)).toEqual([
    'Ada Lovelace (007)',
    'Bob; Cy (8; cy@example.edu)',
    'submission_3',
  ])
  expect(await namesWith(`${metadata}[`)).toEqual(['submission_1', 'submission_2', 'submission_3'])
})

test.each([[['ada.js', 'bob.pdf']], [['ada.pdf', 'bob.pdf']]])(
  'of %j, each has a row in every output',
  async (names) => {
    const args = ['grade', '--tests', 'join', folderWith(filled(names))]
    const csv = await cliWithoutFigures([...args, '--csv'])
    expect(csv.stdout.split('\n').slice(1)).toEqual([
      expect.stringMatching(/^ada,/),
      expect.stringMatching(
        /^bob,.*,,,not graded: no readable script,"Not graded\. No script was handed in, only bob\.pdf\."$/,
      ),
    ])
    expect(csv.code).toBe(1)
    const json = await cliWithoutFigures([...args, '--json'])
    expect(JSON.parse(json.stdout).scripts.map(({ file }) => basename(file))).toEqual(names)
    expect(JSON.parse(json.stdout).scripts[1].reason).toMatch(/^Not graded\./)
    expect(json.code).toBe(1)
    const table = await cliWithoutFigures(args)
    expect(table.stdout).toMatch(/bob\.pdf +bob +- .*not graded: no readable script/)
    expect(table.stderr).toContain('move it out of the folder')
  },
)

describe('standard error', () => {
  const different = (...names: string[]): Files =>
    Object.fromEntries(names.map((name) => [name, name.endsWith('.js') ? `${SOUND} // ${name}` : 'Text']))

  async function notesAbout(...paths: string[]): Promise<string> {
    let notes = ''
    await findStudents(paths, { stderr: (text) => (notes += text) })
    return notes
  }

  test.each([
    [['A/ada/g.js', 'A/bob/g.js', 'B/cy/g.js'], /for sections/],
    [['ada/g.js', 'bob/g.js', 'img/a.png'], /^Skipped .*img: its name is not a student's.*rename it/],
    [['ada/draft/g.js', 'ada/final/g.js', 'bob/g.js'], /^$/],
    [['ada_11_101_a.js', 'ada_LATE_11_102_b.js'], /^$/],
    [['ada_11_101_a.js', 'ada_11_102_b.js', 'bob_12_103_a.js'], /^$/],
    [['Ada_1_assignsubmission_file/a.js', 'Ada_1_assignsubmission_file/b.js'], /^$/],
  ])('says what was assumed about %j', async (names, note) => {
    expect(await notesAbout(saveZip(different(...names)))).toMatch(note)
  })
})

test.skipIf(process.platform === 'win32')('a link back up, or to nothing, loses nobody', async () => {
  const folder = folderWith(filled(['ada/gossip.js', 'bob/']))
  symlinkSync('..', join(folder, 'ada/up'))
  symlinkSync('gone', join(folder, 'bob/gossip.js'))
  expect(await studentsIn(folder)).toEqual([
    ['ada', 1],
    ['bob', expect.stringContaining('Cannot read')],
  ])
})

const nested = (depth: number): Buffer =>
  depth === 1 ? SOUND_ZIP : zipOf({ 'inner.zip': nested(depth - 1) })
const many = (count: number, extension: string): Buffer =>
  zipOf(Object.fromEntries(Array.from({ length: count }, (_, i) => [`${i}.${extension}`, `${i}`])), 0)

slowTest.each([
  ['is cut off', () => SOUND_ZIP.subarray(0, 100), /damaged/],
  ['is encrypted', () => declaring(SOUND_ZIP, 'flags', 1), /encrypted/],
  ['hides its size', () => declaring(zipOf({ 'a.js': ' '.repeat(5e6) }), 'size', 100), /damaged/],
  ['unpacks to too much', () => declaring(SOUND_ZIP, 'size', 200_000_001), /limit of 200 MB/],
  ['holds too large a zip file', () => declaring(nested(2), 'size', 100_000_001), /limit of 100 MB/],
  ['is nested too deeply', () => nested(4), /nested deeper than the limit of 4/],
  ['has too deep a folder', () => zipOf({ [`${'a/'.repeat(100)}a.js`]: SOUND }), /limit of 100\./],
  ['has too many files', () => many(10_001, 'txt'), /limit of 10,000 files/],
  ['has too many scripts', () => many(51, 'js'), /limit of 50 scripts/],
  ['is empty', () => zipOf({}), /No script/],
])('a student whose zip file %s gets the cause, and the next is unaffected', async (_, zip, cause) => {
  expect(
    await studentsIn(saveZip({ 'ada/a.pdf': '', 'ada/lab.zip': zip(), 'bob/lab.zip': nested(3) })),
  ).toEqual([
    ['ada', expect.stringMatching(cause)],
    ['bob', 1],
  ])
})

test('too large a download is refused without being read', async () => {
  const path = saveZip({})
  truncateSync(path, 1_000_000_001)
  const { stdout, stderr, code } = await cliWithoutFigures(['grade', '--csv', path])
  for (const output of [stdout, stderr]) expect(output).toContain('larger than the limit of 1,000 MB')
  expect(code).toBe(1)
})

describe('a class', () => {
  const FILES = {
    '=1+1_007_assignsubmission_file/answer.pdf': '%PDF',
    'Ada_11_assignsubmission_file/draft.js': 'let memberList = {}',
    'Ada_11_assignsubmission_file/lab.zip': SOUND_ZIP,
    'Bo, Jr._12_assignsubmission_file/gossip.js': SOUND.replaceAll('\n', '\r\n'),
    'jan12_13_assignsubmission_file/example.js': STARTER_SCRIPT,
    'jan12_13_assignsubmission_file/gossip.js': `${BLANK_SCRIPT}\nconst mine = 1`,
  }
  const grade = (...flags: string[]) =>
    cliWithoutFigures(['grade', '--tests', 'join,accuracy', ...flags, saveZip(FILES)])

  slowTest('has one row for each student in the CSV', async () => {
    const failures = folderWith({})
    const { stdout, stderr, code } = await grade('--csv', '--failures', failures)
    expect(stdout.split('\n')).toEqual([
      '\ufeffStudent,ID,File,Passed,join,accuracy,Note,Reason',
      expect.stringMatching(
        /^'=1\+1,'007,.*answer\.pdf,,,,not graded: no readable script,"Not graded\. No script was handed in, only answer\.pdf\."$/,
      ),
      expect.stringMatching(
        /^Ada,11,.*lab\.zip.gossip\.js,2,1,1,"identical to Bo, Jr\. \(12\); best of 2 files",$/,
      ),
      expect.stringMatching(/^"Bo, Jr\.",12,.*gossip\.js",2,1,1,identical to Ada \(11\),$/),
      expect.stringMatching(/^'jan12,13,.*gossip\.js,0,0,0,best of 2 files,"6 nodes, no faults/),
    ])
    expect([stderr, code]).toEqual([
      expect.stringMatching(/^error: 1 of 4 failed\.\n1 of 4 could not be graded/),
      1,
    ])
    expect(readdirSync(failures)).toEqual([expect.stringMatching(/^4-.*jan12-13-gossip\.join\.json$/)])
  })

  slowTest('has one row for each file in the JSON and the table', async () => {
    const { scripts } = JSON.parse((await grade('--json')).stdout)
    expect(scripts.map((row) => [row.student, row.studentId, row.passed, row.identicalTo])).toEqual([
      ['=1+1', '007', false, []],
      ['Ada', '11', false, []],
      ['Ada', '11', true, ['Bo, Jr. (12)']],
      ['Bo, Jr.', '12', true, ['Ada (11)']],
      ['jan12', '13', true, []],
      ['jan12', '13', false, []],
    ])
    const lines = (await grade()).stdout.split('\n')
    expect(lines[0]).toMatch(/^File +Student +Result/)
    expect(lines[4]).toMatch(/gossip\.js +Bo, Jr\. \(12\) +pass +2\/2 .* identical to Ada \(11\)$/)
  })
})

test('a class passes if each student’s best file does', async () => {
  const path = saveZip({ 'ada/gossip.js': SOUND, 'ada/notes.js': '', 'bob/gossip.js': SOUND })
  expect(await cliWithoutFigures(['grade', '--tests', 'join', '--csv', path])).toMatchObject({
    code: 0,
    stderr: '',
  })
})
