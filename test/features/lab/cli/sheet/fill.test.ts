/** `grade --fill`. The sheets in `exports` are not the platforms' own: they follow their formats, with invented names. */
import { readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test, vi } from 'vitest'
import { STARTER_SCRIPT } from '../../../../../src/sim/script/templates.ts'
import { TIMEOUT_MS } from '../../../../support/cases.ts'
import { cli } from '../../../../support/cli.ts'
import { folderWith } from '../../../../support/folder.ts'
import { gradeInProcesses, gradeQuickly, scriptThat } from '../../../../support/grade.ts'
import { type Files, zipOf } from '../../../../support/zip.ts'

vi.setConfig({ testTimeout: TIMEOUT_MS })

const exported = (name: string): string =>
  readFileSync(join(import.meta.dirname, 'exports', `${name}.csv`), 'utf8')

const CANVAS = exported('canvas-export')
const MOODLE = exported('moodle-worksheet')
const ALL = scriptThat('passes 9')
const SIX = scriptThat('passes 6')
const DIES = scriptThat('dies')

async function fill(sheet: string | Uint8Array, files: Files, ...flags: string[]) {
  const folder = folderWith({ 'export.csv': sheet, 'all.zip': zipOf(files) })
  let bytes = Buffer.alloc(0)
  const stdoutBytes = (output: Uint8Array): void => {
    bytes = Buffer.from(output)
  }
  const args = ['--fill', join(folder, 'export.csv'), ...flags, join(folder, 'all.zip')]
  const grade = Object.values(files).includes(DIES) ? gradeInProcesses : gradeQuickly
  const { stdout, stderr, code } = await grade(args, { stdoutBytes })
  expect(stdout).toBe('')
  return { bytes, text: bytes.toString(), stderr, code }
}

test('Canvas gets scaled marks, and a note of what was late or has no row', async () => {
  const files = { 'onestudent_123_71_g.js': ALL, 'twostudent_LATE_124_72_g.js': SIX, 'gone_125_73_g.js': SIX }
  const { text, stderr, code } = await fill(CANVAS, files, '--column', 'Gossip lab', '--points', '10')
  expect(text).toBe(CANVAS.replace('8.00,,', '8.00,10,').replace('7.00,,', '7.00,6.67,'))
  expect(stderr.split('\n')).toEqual([
    "A full mark is 10, as --points says. The column's maximum is 9.",
    'These have a note, which costs no points:',
    '  Two, Student (124): late; identical to gone (125)',
    'These submissions were not matched to a row. Enter their marks yourself:',
    '  gone (125), mark 6.67, identical to twostudent (124): no matching row',
    '2 of 3 failed.',
    'Filled "Gossip lab (7002)" in 2 of 2 rows.',
  ])
  expect(code).toBe(1)
})

test('in Moodle, a row without a mark or a submission keeps its cell', async () => {
  const sheet = MOODLE.replaceAll(',,100.00', ',95.00,100.00')
  const files = {
    'Student One_5012_assignsubmission_file/answer.pdf': '%PDF',
    'Student Two_5013_assignsubmission_file/g.js': DIES,
  }
  const { text, stderr, code } = await fill(sheet, files, '--column', 'Grade', '--points', '100')
  expect(text).toBe(sheet)
  expect(stderr.split('\n')).toEqual([
    'These rows were left as they were:',
    '  Student One (Participant 5012): not graded',
    '  Student Two (Participant 5013): not graded',
    '  Student Three (Participant 5014): no submission found',
    'error: No row was filled. 2 of 2 could not be graded:',
    expect.stringMatching(/^ {2}Student One \(5012\): no readable script .*answer\.pdf$/),
    '  Student Two (5013): process lost',
    expect.stringMatching(/^Mark that work yourself/),
    'To give each script more memory, lower --jobs.',
  ])
  expect(code).toBe(1)
})

test('Blackboard’s sheet stays UTF-16 with tabs', async () => {
  const sheet = exported('blackboard-download')
  const encode = (text: string): Buffer =>
    Buffer.from(`\ufeff${text.replaceAll(',', '\t').replaceAll('\n', '\r\n')}`, 'utf16le')
  const files = { 'Gossip lab_00124_attempt_2027-02-01-10-15-00_g.js': ALL }
  const { bytes, code } = await fill(encode(sheet), files, '--column', 'gossip')
  expect(bytes).toEqual(encode(sheet.replace('Needs Grading', '10')))
  expect(code).toBe(0)
})

test('Brightspace’s students are found by name', async () => {
  const sheet = exported('brightspace-export')
  const files = {
    '301-77 - Student One - Feb 1, 2027 1015 AM/g.js': ALL,
    '302-77 - Student Two - Feb 1, 2027 1016 AM/g.js': SIX,
  }
  const { text, stderr } = await fill(sheet, files, '--column', 'Gossip lab')
  expect(stderr).toContain('All 2 were matched by name, not by id.')
  expect(text).toBe(
    sheet.replace('One,Student,', 'One,Student,10').replace('Two,Student,', 'Two,Student,6.67'),
  )
})

test('a Brightspace row without an id is found by name', async () => {
  const sheet = exported('brightspace-export').replace('#302', '')
  const files = { '301-77 - Student One - Feb 1, 2027 1015 AM/g.js': ALL }
  const { text } = await fill(sheet, files, '--column', 'Gossip lab')
  expect(text).toBe(sheet.replace('One,Student,', 'One,Student,10'))
})

test('Canvas’s other identifiers cannot be filled', async () => {
  const { text, stderr, code } = await fill(CANVAS, { 'Student One.js': ALL }, '--column', 'SIS User')
  expect([text, stderr, code]).toEqual(['', expect.stringContaining('"SIS User ID" is not for marks'), 2])
})

const ONE = 'Student One_5012_assignsubmission_file'

test.each<[Files, RegExp]>([
  [{ 'Student One.pdf': '%PDF', 'Student One - gossip.js': ALL }, /5012\): not graded/],
  [{ 'Student One.js': '{', 'Student One (2).js': ALL }, /One\.js would get 0, but .*\(2\)\.js/],
  [{ 'Student One.js': '{', 'Student One - lab.pdf': '%PDF' }, /One\.js would get 0, but .*lab\.pdf/],
  [{ [`${ONE}/a.js`]: '{', 'Student One.js': ALL }, /a\.js would get 0, but .*One\.js/],
  [{ 'Student One.pdf': '%PDF' }, /no readable script .*One\.pdf/],
  [{ 'Student One/': '' }, /One has no script, but only a platform/],
  [{ [`${ONE}/a.md`]: STARTER_SCRIPT }, /no readable script .*a\.md/],
  [{ [`${ONE}/a.md`]: STARTER_SCRIPT, [`${ONE}/plot.js`]: '{' }, /no readable script .*a\.md/],
  [{ [`${ONE}/g.test.js`]: ALL, [`${ONE}/g.js`]: '{' }, /no readable script .*test\.js/],
  [{ [`${ONE}/a.js`]: '{', 'late/Student One.js': ALL }, /late.Student One\.js may be theirs/],
])('a doubtful 0 is not written, and the reason is given (%#)', async (files, reason) => {
  const { text, stderr } = await fill(MOODLE, { ...files, 'Student Two.js': SIX }, '--column', 'Grade')
  expect(text).toBe(MOODLE.replace(/(two@.*?),,/, '$1,66.67,'))
  expect(stderr).toMatch(reason)
})

test.each([
  ['Student One/g.js', 'late/Student One.js'],
  ['Student One/g.js', 'late/Student One (2).js'],
  ['Student One/g.js', 'by email/Student One.js'],
  [`${ONE}/g.js`, 'late/Student One.js'],
])('the mark for %s is not written beside a better %s, and both are named', async (first, second) => {
  const files = { [first]: SIX, [second]: ALL, 'Student Two.js': SIX }
  const { text, stderr } = await fill(MOODLE, files, '--column', 'Grade')
  expect(text).toBe(MOODLE.replace(/(two@.*?),,/, '$1,66.67,'))
  for (const path of [first, second]) expect(stderr).toContain(join(path))
})

test.each<[string, Files, string]>([
  ['an archive', { 'Student One v2.7z': '7z' }, ''],
  ['a damaged zip file', { 'Student One v2.zip': 'PK' }, ''],
  ['a script whose process dies', { 'Student One v2.js': DIES }, ''],
  [
    'an archive with notes',
    { 'Student One v2/a.txt': `My code:\n${ALL}`, 'Student One v2/lab.7z': '7z' },
    '',
  ],
  ['an archive, if every test passes', { 'Student One.js': ALL, 'Student One v2.7z': '7z' }, '100'],
  ['a report', { 'Student One report.pdf': '%PDF' }, '66.67'],
  ['someone else’s archive', { 'Eve Adams.7z': '7z' }, '66.67'],
])(
  'unmatched work that was not read counts as it would in the student’s folder: %s',
  async (_, other, mark) => {
    const files = { 'Student One.js': SIX, 'Student Two.js': SIX, ...other }
    const { text, stderr } = await fill(MOODLE, files, '--column', 'Grade')
    expect(text).toBe(MOODLE.replace(/(one@.*?),,/, `$1,${mark},`).replace(/(two@.*?),,/, '$1,66.67,'))
    expect(/would get 66\.67, but .*One v2.* may be theirs too/.test(stderr)).toBe(mark === '')
  },
)

test('a student who only handed in late gets their mark', async () => {
  const files = { [`${ONE}/g.js`]: ALL, 'late/Student Two.js': SIX }
  const { text } = await fill(MOODLE, files, '--column', 'Grade')
  expect(text).toBe(MOODLE.replace(',,', ',100,').replace(/(two@.*?),,/, '$1,66.67,'))
})

test('work in a folder of another name is listed for its likely student, and nobody gets its mark', async () => {
  const files = { [`${ONE}/g.js`]: ALL, 'stragglers/Student Two.js': SIX }
  const { text, stderr } = await fill(MOODLE, files, '--column', 'Grade')
  expect(text).toBe(MOODLE.replace(',,', ',100,'))
  expect(stderr).toMatch(/Student Two.*: a submission below may be theirs/)
  expect(stderr).toMatch(/stragglers.Student Two\.js, mark 66\.67: no matching row/)
})

test('a script that fails every test gets 0, also without a platform', async () => {
  const { text } = await fill(MOODLE, { 'Student One.js': scriptThat('passes 0') }, '--column', 'Grade')
  expect(text).toBe(MOODLE.replace(',,', ',0,'))
})

test('a report that a pattern picks from a download gets no 0', async () => {
  const folder = folderWith({ [`${ONE}/a.pdf`]: '%PDF', [`${ONE}/g.js`]: ALL })
  const args = ['--fill', '-', '--column', 'Grade', join(folder, '*/*.pdf')]
  expect((await gradeQuickly(args, { stdin: MOODLE })).stdout).toBe(MOODLE.trimEnd())
})

test('another assignment’s sheet is refused', async () => {
  const files = { 'Student One_77_assignsubmission_file/g.js': ALL }
  const { text, stderr, code } = await fill(MOODLE, files, '--column', 'Grade')
  expect([text, stderr, code]).toEqual(['', expect.stringContaining('from the same assignment'), 2])
})

test('a backup of the download does not take a student’s row', async () => {
  const files = { [`${ONE}/g.js`]: ALL, 'backup.zip': zipOf({ [`${ONE}/g.js`]: SIX }) }
  const { text, stderr, code } = await fill(MOODLE, files, '--column', 'Grade')
  expect([text, code]).toEqual([MOODLE.replace(',,', ',100,'), 0])
  expect(stderr).toContain('mark 66.67, named like a backup or a handout')
})

test('a mark has a decimal comma if the sheet’s numbers do', async () => {
  const sheet = 'ID;Name;Bewertung;Bestwertung\nTeilnehmer/in1;Ada Berg;;2,50\n'
  const { text } = await fill(sheet, { 'Ada Berg.js': SIX }, '--column', 'Bew', '--points', '2,5')
  expect(text).toBe(sheet.replace(';;', ';1,67;'))
})

test('a file on the command line is matched by its name', async () => {
  const folder = folderWith({ 'Student Two.js': SIX })
  const args = ['--fill', '-', '--column', 'Gossip', join(folder, 'Student Two.js')]
  expect((await gradeQuickly(args, { stdin: CANVAS })).stdout).toBe(
    CANVAS.replace('7.00,,', '7.00,6,').trimEnd(),
  )
})

test('the start of a heading does not end inside a number', async () => {
  const sheet = 'Student,ID,Lab 10 (7),Lab 1 (8)\n"Li, Bob",12,,\n'
  const { text } = await fill(sheet, { 'Bob Li.js': ALL }, '--column', 'Lab 1')
  expect(text).toBe(sheet.replace('12,,', '12,,9'))
})

test.each(['EX', '8.5', '0', 'B+', 'excused', 'Necesita calificación'])(
  'the mark %s stays, and its row is named with the tests’ mark',
  async (mark) => {
    const sheet = CANVAS.replace('8.00,,', `8.00,${mark},`).replace('7.00,,', '7.00,9.00,')
    const files = { 'Student Two/g.js': ALL, 'onestudent_123_71_g.js': SIX }
    const { text, stderr } = await fill(sheet, files, '--column', 'Gossip')
    expect(text).toBe(sheet)
    expect(stderr.split('\n').slice(0, 4)).toEqual([
      'These were matched by name, not by id:',
      expect.stringMatching(/^ {2}Two, Student \(124\): .*g\.js$/),
      'These rows were left as they were:',
      `  One, Student (123): already has ${mark}, where the tests give 6. To replace it, clear that cell first.`,
    ])
  },
)

test.each([
  ['moodle-worksheet', 'Grade', 100],
  ['blackboard-download', 'Gossip', 10],
  ['brightspace-export', 'Gossip', 10],
])('the maximum in %s is the full mark', async (name, column, maximum) => {
  const { text } = await fill(exported(name), { 'Student One.js': ALL }, '--column', column)
  expect(text).toMatch(new RegExp(`One.*,"?${maximum}("|,)`))
})

describe.each<[string, (maximum: string, mark?: string) => string]>([
  ['Moodle', (maximum, mark = '') => `ID,Name,Lab,Maximum\nParticipant 1,Ada Berg,"${mark}","${maximum}"`],
  ['Canvas', (maximum, mark = '') => `Student,ID,Lab\nPoints Possible,,"${maximum}"\nAda Berg,1,"${mark}"`],
  [
    'Blackboard',
    (maximum, mark = '') =>
      `Last Name,First Name,Username,"Lab [Total Pts: ${maximum} Score] |7"\nBerg,Ada,ab,"${mark}"`,
  ],
  [
    'Brightspace',
    (maximum, mark = '') =>
      `OrgDefinedId,Last Name,First Name,"Lab <Numeric MaxPoints:${maximum} Weight:5>"\n#1,Berg,Ada,"${mark}"`,
  ],
])('the maximum in %s', (_, sheetWith) => {
  const fillLab = (sheet: string, script: string, ...flags: string[]) =>
    fill(sheet, { 'Ada Berg.js': script }, '--column', 'Lab', ...flags)

  test.each([
    ['1,000.00', '1000'],
    ['1.000,00', '1000'],
    ['1\u202f000', '1000'],
    ["1'000", '1000'],
    ['100,00', '100'],
  ])('is read from %s as %s', async (maximum, mark) => {
    expect((await fillLab(sheetWith(maximum), ALL)).text).toBe(sheetWith(maximum, mark))
  })

  test.each(['1,000', '1.000', '1,0,0'])('needs --points if it is %s', async (maximum) => {
    const { text, stderr, code } = await fillLab(sheetWith(maximum), SIX)
    expect([text, code]).toEqual(['', 2])
    expect(stderr).toMatch(new RegExp(`"${maximum}".*--points`))
    expect((await fillLab(sheetWith(maximum), SIX, '--points', '1000')).text).toBe(
      sheetWith(maximum, '666.67'),
    )
  })

  test('may already be in a cell, with a thousands separator', async () => {
    const { stderr, code } = await fillLab(sheetWith('1,000.00', '1,000.00'), ALL)
    expect([stderr, code]).toEqual([expect.not.stringContaining('already has'), 0])
  })
})

test('namesakes are not said to have handed in nothing, and an unfilled sheet is a failure', async () => {
  const sheet = 'Student,ID,Lab\n"Li, Wei",1,\n"Li, Wei",2,\n'
  const { text, stderr, code } = await fill(sheet, { 'Wei Li.js': ALL }, '--column', 'Lab')
  expect(stderr).toContain('Li, Wei (2): a submission below may be theirs')
  expect(stderr).toMatch(
    /Wei Li, .*Wei Li\.js, mark 9: several rows fit this name\nerror: No row was filled\.$/,
  )
  expect([text, code]).toEqual([sheet, 1])
})

test.each([
  [['Lab_j_smith'], '', []],
  [['Lab_j_smith'], 'Name: Jo Smith (j_smith)', ['j_smith']],
  [['Lab_s_lee'], '', ['s_lee']],
  [['Lab_j_smith', 'Lab_s_lee'], '', ['j_smith', 's_lee']],
])('Blackboard’s %j with the receipt "%s" fill %j', async (parts, receipt, users) => {
  const sheet = 'Last Name,First Name,Username,Lab |1\nA,A,smith,\nB,B,j_smith,\nC,C,s_lee,\n'
  const attempts = parts.map((part) => `${part}_attempt_2027-02-01-10-15-00`)
  const files = Object.fromEntries(attempts.map((attempt) => [`${attempt}_g.js`, ALL]))
  if (receipt) files[`${attempts[0]}.txt`] = receipt
  const { text, stderr } = await fill(sheet, files, '--column', 'Lab')
  expect(text.match(/\w+(?=,9)/g) ?? []).toEqual(users)
  expect(stderr).not.toContain('Skipped')
  expect(stderr.includes('fits smith and j_smith')).toBe(users.length === 0)
})

test.each<[Files, string]>([
  [{ 'lab.rar': '' }, ''],
  [{ 'lab.zip': 'PK' }, ''],
  [{ 'draft.js': SIX, 'lab.zip': zipOf({ 'final.7z': '' }) }, ''],
  [{ 'example.js': STARTER_SCRIPT, 'lab.rar': '' }, ''],
  [{ 'g.js': ALL, 'lab.rar': '' }, '9'],
])('an archive that cannot be opened leaves no mark, unless it cannot be better (%#)', async (own, mark) => {
  const files = { 'onestudent_123_71_all.zip': zipOf(own), 'twostudent_124_72_g.js': SIX }
  const { text, stderr } = await fill(CANVAS, files, '--column', 'Gossip')
  expect(text).toBe(CANVAS.replace('8.00,,', `8.00,${mark},`).replace('7.00,,', '7.00,6,'))
  expect(/onestudent \(123\): unopened archive .*lab\./.test(stderr)).toBe(mark === '')
})

test.skipIf(process.platform === 'win32').each(['g.js', 'lab.zip', 'src'])(
  'a dangling link called %s leaves no mark',
  async (name) => {
    const folder = folderWith({ 'Student One/': '', 'Student Two/draft.js': SIX })
    for (const student of ['Student One', 'Student Two']) symlinkSync('gone', join(folder, student, name))
    const sheet = await gradeQuickly(['--fill', '-', '--column', 'Gossip', folder], { stdin: CANVAS })
    expect([sheet.stdout, sheet.code]).toEqual([CANVAS.trimEnd(), 1])
    const { stdout } = await gradeQuickly(['--csv', folder])
    expect(stdout.match(/,{11}not graded: unreadable file,.*Cannot read/g)).toHaveLength(2)
  },
)

test.each([
  ['--fill - --column Essay', CANVAS, /no column "Essay".*\n {2}Student\n.*\n {2}Gossip lab \(7002\)\n/s],
  ['--fill -', CANVAS, /needs --column.*Gossip lab/s],
  ['--fill - --column Last', MOODLE, /several headings.*\n.*\(submission\)\n.*\(grade\)$/],
  ['--fill - --column Lab', 'Student,ID,Lab,Lab\n', /several headings/],
  ['--fill - --column Lab', 'Lab,Student,ID\n', /first column/],
  ['--fill - --column ID', CANVAS, /"ID" is not for marks/],
  ['--fill - --column Email', MOODLE, /not for marks/],
  ['--fill - --column Username', exported('brightspace-export'), /not for marks/],
  ['--fill - --column Student', exported('blackboard-download'), /not for marks/],
  ['--fill - --column Full', MOODLE, /not for marks/],
  ['--fill - --column Current', CANVAS, /"Current Score" is not for marks/],
  ['--fill - --column Current --points 9', CANVAS.replace('read only', 'solo lectura'), /not for marks/],
  ['--fill - --column Grade', 'Identifier,Full name,Grade,Scale\nParticipant 1,A,,Done', /a scale.*--csv/],
  ['--fill - --column Bew --points 2', 'ID,Name,Bewertung,Skala\nTeilnehmer/in1,A,,"1\n2"', /a scale/],
  ['--fill - --column Scale', 'Identifier,Full name,Grade,Scale\nParticipant 1,A,,Done', /not for marks/],
  ['--fill - --column Lab', 'Name,Lab\nAda,\n', /is not Moodle's grading worksheet/],
  ['--fill - --column Lab', 'Login,Name,Lab\nab12,Ada,\ncd13,Bob,\n', /is not Moodle's/],
  ['--fill - --column Lab', 'First name,ID number,Username,Lab\nAda,1,ab,-\n', /Download grading worksheet/],
  [
    '--fill - --column Lab',
    'OrgDefinedId,Lab,End-of-Line Indicator\n#1,,#\n',
    /with First Name and Last Name/,
  ],
  ['--fill - --column L1', 'Student,ID,L10,L1.5\n', /no column "L1"/],
  ['--fill - --column Gossip', CANVAS, /^error: Cannot find missing\.js\.$/],
  ['--fill - --column Lab', '', /is empty.*the same file/],
  ['--fill missing.csv --column Lab', '', /Cannot read missing\.csv/],
  ['--fill - --column Gossip --json', CANVAS, /cannot be used with option '--json'/],
  ['--fill - --column Gossip --csv', CANVAS, /cannot be used with option '--csv'/],
  ['--column Gossip', '', /need --fill/],
  ['--csv --points 10', '', /need --fill/],
  ...['0', '-1', 'ten', '1,000', '10%', 'Infinity'].map((points) => [
    `--fill - --column Gossip --points ${points}`,
    CANVAS,
    /--points must be/,
  ]),
])('%s is refused before any grading (%#)', async (flags, stdin, message) => {
  expect(await cli(`grade ${flags} missing.js`, { stdin })).toEqual({
    stdout: '',
    stderr: expect.stringMatching(message),
    code: 2,
  })
})

test.each([SIX, '{'])(
  'a mark waits while a folder of several people’s work has the student’s name (%#)',
  async (script) => {
    const files = { [`${ONE}/g.js`]: script, 'emailed/Eve Adams.js': SIX, 'emailed/Student One.js': ALL }
    const { text, stderr } = await fill(MOODLE, files, '--column', 'Grade')
    expect(text).toBe(MOODLE)
    expect(stderr).toMatch(/a script in emailed may be theirs too.*If so, unpack/s)
  },
)

test('late work that is named by a user name keeps a 0 from being written', async () => {
  const [userName] = MOODLE.match(/[\w.]+(?=@)/)
  const files = { [`${ONE}/g.js`]: '{', [`late/${userName}.js`]: ALL }
  expect((await fill(MOODLE, files, '--column', 'Grade')).text).toBe(MOODLE)
})

test('in Blackboard, a file that is named by a user name fills that row', async () => {
  const sheet = exported('blackboard-download').replace('"124"', '"stwo"')
  const { text } = await fill(sheet, { 'stwo.js': ALL, 'nobody.js': SIX }, '--column', 'Gossip lab')
  expect(text).toBe(sheet.replace('"Yes",""', '"Yes","10"'))
})

test('a number in the name of Blackboard’s grading schema is not part of the maximum', async () => {
  const sheet = 'Last Name,First Name,Username,"Lab [Total Pts: 100 UG Scale 2024] |7"\nBerg,Ada,ab,'
  expect((await fill(sheet, { 'ab.js': ALL, 'cd.js': SIX }, '--column', 'Lab')).text).toBe(`${sheet}100`)
})
