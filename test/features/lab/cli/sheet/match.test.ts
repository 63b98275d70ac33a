import { expect, test } from 'vitest'
import type { Platform } from '../../../../../src/features/lab/cli/class/platforms.ts'
import { matchStudents } from '../../../../../src/features/lab/cli/sheet/match.ts'
import { rosterOf } from '../../../../../src/features/lab/cli/sheet/roster.ts'
import { readSheet } from '../../../../../src/features/lab/cli/sheet/sheet.ts'

const NO_ROW = 'no matching row'

/** Returns the index of each student's row, or why there is none. A student is `name` or `name/id`. */
function rowsOf(lines: string[], platform: Platform | undefined, ...students: string[]): (number | string)[] {
  const roster = rosterOf(readSheet(Buffer.from(lines.join('\n')), 'a.csv'))
  const people = students.map((text) => text.split('/')).map(([name, id = null]) => ({ name, id, platform }))
  return matchStudents(people, roster).map(({ problem, entries }) => problem ?? entries[0].index)
}

const CANVAS = [
  'Student,ID,SIS User ID,Section,Lab (1)',
  ',,,,Manual Posting',
  '    Points Possible,,,,9.00',
  '"Müller, Zoë",11,12,A,',
  '"Li, Wei",12,11,A,',
  '"Wei, Li",13,14,A,',
  `"van der Berg, D'Arcy",14,13,A,`,
  '"王, 芳",15,16,A,',
  '"Student, Test",16,,A,',
]

test('Canvas’s ID decides, and not the SIS User ID or the name', () => {
  expect(rowsOf(CANVAS, 'Canvas', 'liwei/12', 'renamedzoe/11', '王芳/99')).toEqual([3, 2, NO_ROW])
  expect(rowsOf(['LastName,FirstName,ID,Lab', 'Li,Wei,12,'], 'Canvas', 'liwei/12')).toEqual([0])
})

test('an id that two submissions or two rows have fills nothing', () => {
  expect(rowsOf(CANVAS, 'Canvas', 'liwei/12', 'liwei/12')).toEqual(
    Array(2).fill('another submission has this id'),
  )
  expect(rowsOf([...CANVAS, 'Li,12,,B,'], 'Canvas', 'liwei/12')).toEqual(['several rows fit this id'])
})

test.each([
  ['Zoe\u0308 Mu\u0308ller', 2],
  ['MÜLLER_ZOË', 2],
  ['DArcy van der Berg', 5],
  ['王芳', 6],
  ['Zoe Muller', NO_ROW],
  ['Zoë', NO_ROW],
  ['Liwei', NO_ROW],
  ['Zo Ëmüller', NO_ROW],
  ['Points Possible', NO_ROW],
  ['-', NO_ROW],
  ['Wei Li', 'several rows fit this name'],
])('without an id, %s finds %s', (name, row) => {
  expect(rowsOf(CANVAS, undefined, name)).toEqual([row])
})

test('another platform’s ids are ignored, and namesakes are not told apart', () => {
  expect(rowsOf(CANVAS, 'Moodle', 'Zoë Müller/12', 'Ada/11')).toEqual([2, NO_ROW])
  expect(rowsOf(CANVAS, 'Moodle', 'Zoë Müller/1', 'Müller Zoë/2')).toEqual(
    Array(2).fill('another submission has this name'),
  )
})

test.each([
  [['ID;Vollständiger Name;Bewertung', 'Teilnehmer/in7;Ada;', 'Teilnehmer/in17;Ada;'], 'Ada/17'],
  [['标识符,全名,成绩', '参与者7,王芳,', '参与者17,王芳,'], '王芳/17'],
  [['Identifier,Status,Grade', 'Participant 7,Submitted,', 'Participant 17,Submitted,'], 'Participant/17'],
  [['ID;Name;Bewertung', 'Teilnehmer/in7;Ada;', 'Teilnehmer/in17;Bob;'], 'Teilnehmerin 17/17'],
  [['Identifier,Full name,Username,Grade', 'Participant 7,Ada,17,', 'Participant 17,Bob,7,'], 'Bob/17'],
])('Moodle’s number is found in %j', (lines, student) => {
  expect(rowsOf(lines, 'Moodle', student)).toEqual([1])
})

test.each<[Platform, string, string, boolean]>([
  ['Moodle', 'Bob Li', 'Ada Li', false],
  ['Moodle', 'Team Red', 'Ada Berg', false],
  ['Moodle', 'Team Red', 'Zoë Müller', false],
  ['Moodle', '李伟', '王 芳', false],
  ['Moodle', 'Иван Петров', 'Анна Попова', false],
  ['Canvas', 'lab', 'Yu, An', false],
  ['Canvas', 'libob', 'Li, Ada', false],
  ['Canvas', 'teamred', 'Müller, Zoë', false],
  ['Moodle', 'Ada Lovelace', 'Ada Byron', true],
  ['Moodle', 'Juergen Mueller', 'Jürgen Müller', true],
  ['Moodle', 'Søren Åberg', 'Soren Aberg', true],
  ['Moodle', 'Wang Fang', '王芳', true],
  ['Moodle', 'Анна Попова', 'Anna Popova', true],
  ['Moodle', '王芳', '王 芳芳', true],
  ['Canvas', 'mllerjrgen', 'Müller, Jürgen', true],
  ['Canvas', 'obrienjo', 'O’Brien, Joanna', true],
  ['Canvas', 'wangfang', '王, 芳', true],
])('on %s, the id of %s counts in the row of %s: %s', (platform, name, rowName, counts) => {
  const lines =
    platform === 'Canvas'
      ? ['Student,ID,Lab', `"${rowName}",11,`, '"Li, Bob",12,']
      : ['Identifier,Full name,Grade', `Participant 11,${rowName},`, 'Participant 12,Bob Li,']
  expect(rowsOf(lines, platform, `${name}/11`)).toEqual([counts ? 0 : `this id belongs to ${rowName}`])
})

test('a group does not take the row of the participant with its number', () => {
  const lines = ['Identifier,Full name,Grade', 'Participant 11,Ada Berg,']
  expect(rowsOf(lines, 'Moodle', 'Red/11', 'Ada Berg/11')).toEqual(['this id belongs to Ada Berg', 0])
})

test('the number of a group in Moodle is not a participant’s', () => {
  const lines = [
    'Identifier,Full name,Status,Group,Grade',
    'Participant 7,Ada,,Red_team,',
    'Participant 8,Bob,,Blue,',
  ]
  expect(rowsOf(lines, 'Moodle', 'Red team/8', 'Blue/7')).toEqual([
    'this id belongs to Bob',
    'this id belongs to Ada',
  ])
  const chinese = [lines[0], 'Participant 7,王芳,,Blue,']
  expect(rowsOf(chinese, 'Moodle', 'Blue/7')).toEqual(['this id belongs to 王芳'])
  const numbered = [lines[0], 'Participant 7,Ada,,1,', 'Participant 8,Bob,,2,']
  expect(rowsOf(numbered, 'Moodle', '2/7')).toEqual(['this id belongs to Ada'])
  const anonymous = ['Identifier,Status,Group,Grade', 'Participant 7,,Red,', 'Participant 8,,Blue,']
  expect(rowsOf(anonymous, 'Moodle', 'Blue/7')).toEqual(['this id belongs to Participant 7'])
})

test.each(['Last Name,First Name,Username,Lab |12', 'Nachname,Vorname,Benutzername,Lab |12'])(
  'Blackboard’s user name keeps its zeros under %s',
  (headings) => {
    const lines = [headings, 'A,Ada,007,', 'B,Bob,7,', 'C,Cy,08,']
    expect(rowsOf(lines, 'Blackboard', '7', '007', '8')).toEqual([1, 0, NO_ROW])
  },
)

test('Brightspace’s id counts only if the name does not contradict it', () => {
  const lines = [
    'OrgDefinedId,Last Name,First Name,Lab,End-of-Line Indicator',
    '#1,A,Ada,,#',
    '#2,B,Bob,,#',
    '#3,B,Bob,,#',
  ]
  expect(rowsOf(lines, 'Brightspace', 'Ada A/2', 'Bob B/3', 'Cy C/1')).toEqual([0, 2, NO_ROW])
  expect(rowsOf(lines, 'Brightspace', 'Bob B/301')).toEqual(['several rows fit this name'])
})
