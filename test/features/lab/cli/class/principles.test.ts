/** A name never hides work, and a 0 needs evidence. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import * as fc from 'fast-check'
import { describe, expect, test, vi } from 'vitest'
import { SKELETON_SCRIPT, STARTER_SCRIPT, TEMPLATES } from '../../../../../src/sim/script/templates.ts'
import { slowTest, someOf, TIMEOUT_MS } from '../../../../support/cases.ts'
import { folderWith } from '../../../../support/folder.ts'
import { cliWithoutFigures, gradeInPlace, scriptThat } from '../../../../support/grade.ts'
import { share } from '../../../../support/sample.ts'
import { type Files, zipOf } from '../../../../support/zip.ts'

vi.setConfig({ testTimeout: TIMEOUT_MS })

const own = (name, passes = 9) => scriptThat(`passes ${passes}, by ${name}`)
const zipped = (text) => zipOf({ 'gossip.js': text })
const TWO = { 'a.js': own('a'), 'b.js': own('b') }
const inFolder = (folder, files) =>
  Object.fromEntries(Object.entries(files).map(([name, content]) => [`${folder}/${name}`, content]))

/** Returns rows such as `a 9`. A dash means not graded, and a star the note about the name. */
async function rowsOf(files: Files, flag: '--csv' | '--json') {
  const { stdout, code } = await gradeInPlace([flag, folderWith(files)])
  const rows =
    flag === '--csv'
      ? parse(stdout, { bom: true, columns: true }).map((row) => [row.Student, row.Passed || '-', row.Note])
      : JSON.parse(stdout).scripts.map(({ student, reason, tests, note = '' }) => [
          student,
          reason?.startsWith('Not graded.') ? '-' : tests.filter(({ status }) => status === 'passed').length,
          note,
        ])
  const texts = rows.map(([name, mark, note]) => `${name} ${mark}${note.includes('named like') ? '*' : ''}`)
  return [texts.join(', '), code]
}

describe.each(someOf(['--csv', '--json'] as const, 1))('with %s', (flag) => {
  test.each<[string, Files, string, number]>([
    ['a damaged zip file', { ...TWO, 'c.zip': 'PK' }, 'a 9, b 9, c -', 1],
    ['a zip file without an extension', { ...TWO, 'c/lab': zipped(own('c')) }, 'a 9, b 9, c -', 1],
    ['a zip file with a version in its name', { ...TWO, 'c/lab3.v2': zipped(own('c')) }, 'a 9, b 9, c -', 1],
    ['a zip file with a dot in its name', { ...TWO, 'c/lab3.1': zipped(own('c')) }, 'a 9, b 9, c -', 1],
    [
      'a zip file without an extension beside a download',
      {
        'a_1_assignsubmission_file/g.js': own('a'),
        b: zipped(own('b')),
        'notes.docx': zipOf({ 'a.xml': '' }),
      },
      'a 9, b -',
      1,
    ],
    [
      'handouts returned under student numbers',
      {
        '.gitignore': '',
        'a.js': own('a'),
        '1001-handout.zip': zipped(own('b')),
        '1002-handout.zip': zipped(own('c')),
      },
      '1001-handout 9*, 1002-handout 9*, a 9',
      0,
    ],
    [
      'numbered clones with one script',
      { 'handout-1001/README.md': 'To do', 'handout-1002/g.js': own('a') },
      'handout-1001 -, handout-1002 9',
      1,
    ],
    [
      'a clone whose name begins the others',
      { 'handout-dan/README.md': 'To do', 'handout-dana/g.js': own('a'), 'handout-daniel/g.js': own('b') },
      'handout-dan -, handout-dana 9, handout-daniel 9',
      1,
    ],
    [
      'a clone with the lab’s own number',
      {
        'lab3-handout-1/g.js': own('a'),
        'lab3-handout-2/g.js': own('b'),
        'lab3-handout-3/README.md': 'To do',
      },
      'lab3-handout-1 9, lab3-handout-2 9, lab3-handout-3 -',
      1,
    ],
    ['a Word file', { ...TWO, 'c/a.docx': zipOf({ 'a.xml': '' }) }, 'a 9, b 9, c -', 1],
    ['a 7z file', { ...TWO, 'c.7z': '7z' }, 'a 9, b 9, c -', 1],
    [
      'a script that is not text',
      { ...TWO, 'c.js': Uint8Array.of(80, 75, 3, 4, 0, 0, 0, 1) },
      'a 9, b 9, c -',
      1,
    ],
    [
      'work under a handout’s name',
      { ...TWO, 'c-lab3-handout.zip': zipped(own('c')), 'assignment3.zip': zipped(own('d')) },
      'a 9, assignment3 9*, b 9, c-lab3-handout 9*',
      0,
    ],
    ['a failing backup', { ...TWO, 'backup.zip': zipped(own('c', 3)) }, 'a 9, b 9, backup 3*', 0],
    ['a backup that cannot be opened', { ...TWO, 'old.7z': '7z' }, 'a 9, b 9, old -*', 0],
    ['a backup of copies', { ...TWO, 'backup.zip': zipped(own('a')) }, 'a 9, b 9', 0],
    ['a backup of the class', { ...TWO, 'backup.zip': zipOf(TWO) }, 'a 9, b 9', 0],
    [
      'a backup of the class with another script',
      { ...TWO, 'backup.zip': zipOf({ ...TWO, 'b.js': own('b', 3) }) },
      'a 9, b 9, b 3*',
      0,
    ],
    [
      'a later version of the class',
      { ...TWO, 'final.zip': zipOf({ ...TWO, 'b.js': own('b', 3) }) },
      'a 9, b 9, b 3*',
      0,
    ],
    [
      'sections beside a damaged zip file',
      { 'A/a/g.js': own('a'), 'A/b/g.js': own('b'), 'B/c/g.js': own('c'), 'd.zip': 'PK' },
      'a 9, b 9, c 9, d -',
      1,
    ],
    ['a handout with the skeleton', { ...TWO, 'handout.zip': zipped(SKELETON_SCRIPT) }, 'a 9, b 9', 0],
    ['a handout without a script', { ...TWO, 'handout.zip': zipOf({ 'a.pdf': '' }) }, 'a 9, b 9', 0],
    [
      'a folder called backup',
      { 'a/g.js': own('a'), 'b/g.js': own('b'), 'backup/g.js': own('c', 3) },
      'a 9, b 9, backup 3*',
      1,
    ],
    [
      'clones of a handout',
      {
        'lab3-handout-a/g.js': own('a'),
        'lab3-handout-b/g.js': own('b'),
        'lab3-handout-c/README.md': 'To do',
        'lab3-handout-c/.git/HEAD': '',
        'README.md': 'The class',
        'lab3-handout.pdf': '%PDF',
        'lab3-handout.zip': zipped(SKELETON_SCRIPT),
        'screenshots/a.png': '',
      },
      'lab3-handout-a 9, lab3-handout-b 9, lab3-handout-c -',
      1,
    ],
    [
      'one script among returned handouts',
      inFolder('class', {
        'a.js': own('a'),
        'b-handout.zip': zipped(own('b')),
        'c-handout.zip': zipped(own('c')),
      }),
      'a 9, b-handout 9*, c-handout 9*',
      0,
    ],
    [
      'one student’s backup and handout',
      inFolder('a', {
        'g.js': own('a'),
        'backup-monday.zip': zipped(own('a', 2)),
        'my-backup.zip': zipped(own('a', 3)),
        'lab3-handout.zip': zipped(own('x', 0)),
      }),
      'a 9',
      0,
    ],
  ])('%s gives the right rows and exit code', async (_, files, rows, code) => {
    expect(await rowsOf(files, flag)).toEqual([rows, code])
  })
})

describe.each(['jplag.jar', 'marks.xlsb', 'lab3.imscc', 'results.jplag', 'Week 3.notebook'])('%s', (name) => {
  const other = { [name]: zipOf({ 'files/gossip.js': own('c') }) }

  test.each(['--csv', '--json'] as const)(
    'is not opened with %s, although it is a zip file with a script inside',
    async (flag) => {
      expect(await rowsOf({ ...TWO, ...other }, flag)).toEqual([
        expect.stringMatching(/^a 9, b 9, [^,]+ -$/),
        1,
      ])
    },
  )

  test.each(['--csv', '--json'] as const)('is skipped beside a download with %s', async (flag) => {
    const download = {
      'a_1_assignsubmission_file/g.js': own('a'),
      'b_2_assignsubmission_file/g.js': own('b'),
    }
    expect(await rowsOf({ ...download, ...other }, flag)).toEqual(['a 9, b 9', 0])
  })

  test('does not withhold the mark of a student who handed it in too', async () => {
    const files = { ...TWO, ...inFolder('c', { 'g.js': own('c', 3), ...other }) }
    expect(await rowsOf(files, '--csv')).toEqual(['a 9, b 9, c 3', 1])
  })
})

test('an archive beside a draft leaves no mark, and has a row among the files', async () => {
  const files = { 'a/draft.js': own('a', 3), 'a/final.rar': '', 'b/g.js': own('b'), 'b/old.rar': '' }
  expect(await rowsOf(files, '--csv')).toEqual(['a -, b 9', 1])
  expect(await rowsOf(files, '--json')).toEqual(['a 3, a -, b 9', 1])
})

describe('a 0 needs evidence', () => {
  const WORD = zipOf({ 'word/document.xml': own('a') })
  const REPOSITORY = 'https://example.org/a/gossip'
  const download = (files) => ({
    ...inFolder('A_1_assignsubmission_file', files),
    'B_2_assignsubmission_file/g.js': own('b'),
  })

  test.each<[string, Files]>([
    ['a Word file', { 'lab.docx': WORD }],
    ['a PDF', { 'lab.pdf': '%PDF-1.7' }],
    ['a picture', { 'code.png': Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 0, 0, 0, 0) }],
    ['a zipped PDF', { 'lab.zip': zipOf({ 'lab.pdf': '%PDF' }) }],
    ['Python', { 'gossip.py': 'def on_round(): pass' }],
    ['TypeScript', { 'gossip.ts': 'let memberList: Record<number, number> = {}' }],
    ['code below a greeting', { 'answer.txt': `Here is my code:\n${own('a')}` }],
    ['a link in online text', { 'onlinetext.html': `<a href="${REPOSITORY}">My repository</a>` }],
    ['a link that is named like a script', { 'g.js': REPOSITORY }],
    ['rich text that is named like a script', { 'g.js': `{\\rtf1 ${own('a')}}` }],
    ['a truncated link to a run', { 'link.txt': 'https://example.org/#run=eyJzY2VuYXJpbyI6' }],
    ['a Word file beside the skeleton', { 'g.js': SKELETON_SCRIPT, 'lab.docx': WORD }],
    ['a PDF beside a draft that fails', { 'draft.js': own('a', 0), 'final.pdf': '%PDF' }],
    ['a link in the README of a draft that fails', { 'g.js': own('a', 0), 'README.md': REPOSITORY }],
  ])('%s is not graded, in any output', async (_, files) => {
    const folder = folderWith(download(files))
    const stdin = 'Identifier,Full name,Grade\nParticipant 1,A,\nParticipant 2,B,'
    const sheet = await gradeInPlace(['--fill', '-', '--column', 'Grade', folder], { stdin })
    expect(sheet.stdout).toBe(`${stdin}9`)
    expect(sheet.stderr).toContain('1 of 2 could not be graded:\n  A (1): no readable script')
    expect(await rowsOf(download(files), '--csv')).toEqual(['A -, B 9', 1])
    expect((await rowsOf(download(files), '--json'))[0]).toMatch(/A -, B 9$/)
    expect((await gradeInPlace([folder])).stdout).toMatch(/A \(1\) +- .*not graded/)
  })

  test.each<[string, Files, number]>([
    ['a syntax error', { 'g.js': 'function onRound( {' }, 0],
    ['an empty script', { 'g.js': '' }, 0],
    ['an empty folder', { '': '' }, 0],
    ['a project whose script fails', { 'g.js': own('a', 0), 'README.md': 'Lab 3', 'package.json': '{}' }, 0],
    ['a script with a report', { 'g.js': own('a', 3), 'report.pdf': '%PDF' }, 3],
    [
      'a script with notes that quote it',
      { 'g.js': own('a', 3), 'notes.txt': `I began with:\n${own('a')}` },
      3,
    ],
  ])('%s gets its mark', async (_, files, mark) => {
    expect(await rowsOf(download(files), '--csv')).toEqual([`A ${mark}, B 9`, 1])
  })

  test.each(['lab.docx', 'gossip.py'])('%s is not graded as an argument either', async (name) => {
    const folder = folderWith({ 'lab.docx': WORD, 'gossip.py': 'print(1)' })
    const { stdout } = await gradeInPlace(['--json', join(folder, name)])
    expect(JSON.parse(stdout).scripts[0].reason).toMatch(/^Not graded\./)
  })
})

test.each(Object.entries(TEMPLATES))(
  'the unchanged %s earns no mark, but a changed template does',
  async (_, template) => {
    const folder = folderWith({
      'A_1_assignsubmission_file/g.js': `// By A\n${template}`,
      'B_2_assignsubmission_file/g.js': STARTER_SCRIPT.replace('5000', '4000'),
    })
    const stdin = 'Identifier,Full name,Grade\nParticipant 1,A,\nParticipant 2,B,'
    const sheet = await gradeInPlace(['--fill', '-', '--column', 'Grade', folder], { stdin })
    expect(sheet.stdout).toBe(`${stdin}9`)
    expect(sheet.stderr).toContain('A (1): unchanged template')
    expect(await rowsOf({ 'a.js': template, 'b.js': own('b') }, '--csv')).toEqual(['a -, b 9', 1])
  },
)

test('--failures may not be among the students, where a second run would grade it', async () => {
  const folder = folderWith(TWO)
  const { stdout, stderr, code } = await gradeInPlace(['--failures', join(folder, 'failed'), folder])
  expect([stdout, code]).toEqual(['', 2])
  expect(stderr).toContain(`a folder outside ${folder}.`)
  const beside = await gradeInPlace(['--failures', join(folder, 'failed'), join(folder, '*.js')])
  expect(beside.code).toBe(0)
})

describe('online text', () => {
  const PAGE = 'A_1_assignsubmission_onlinetext/onlinetext.html'
  const FILE = 'A_1_assignsubmission_file/g.js'

  test('that is unclear leaves no 0 for another file', async () => {
    const files = { [PAGE]: `<p>Use this:</p>${own('a')}`, [FILE]: own('a', 0) }
    expect(await rowsOf(files, '--csv')).toEqual(['A -', 1])
  })

  slowTest('in the form that Moodle writes passes its tests, also as an argument', async () => {
    const folder = folderWith({ [PAGE]: readFileSync(join(import.meta.dirname, 'onlinetext.txt')) })
    for (const path of [folder, join(folder, PAGE)]) {
      const { stdout } = await cliWithoutFigures(['grade', '--tests', 'join,crash', '--csv', path])
      expect(stdout).toMatch(/\nA,1,.*,2,1,1,,$/)
    }
  })

  test.each<[string, Files, string]>([
    ['indented', { [PAGE]: `<div>&nbsp; <span>${own('a')}</span></div><div>let x = 1 &lt; 2</div>` }, 'A 9'],
    ['in a code block', { [PAGE]: `<p>Here is my code:</p><pre><code>${own('a')}\n</code></pre>` }, 'A 9'],
    ['from Canvas', { 'a_11_text.html': `<body><h1>Lab 3: A B</h1><div>${own('a')}</div></body>` }, 'a 9'],
    ['below a title', { [PAGE]: `<h1>My script</h1><p>${own('a')}</p>` }, 'A 9'],
    ['below a smaller heading', { [PAGE]: `<h3>My script</h3><p>${own('a')}</p>` }, 'A -'],
    ...['h1', 'h2', 'h3', 'h4', 'h5', 'h6'].flatMap((tag): [string, Files, string][] => [
      [`in ${tag}`, { [PAGE]: `<body><${tag}>${own('a')}</${tag}></body>` }, 'A 9'],
      [
        `in ${tag} from Canvas`,
        { 'a_11_text.html': `<body>\n<h1>Lab 3: A B</h1>\n<div><${tag}>${own('a')}</${tag}></div></body>` },
        'a 9',
      ],
    ]),
    ['as a quotation', { [PAGE]: `<blockquote><p>${own('a')}</p></blockquote>` }, 'A 9'],
    ['as a numbered list', { [PAGE]: `<ol><li>// Mine</li><li>${own('a')}</li></ol>` }, 'A 9'],
    [
      'as a table',
      { [PAGE]: `<table><tr><td>// Mine</td></tr><tr><td>${own('a')}</td></tr></table>` },
      'A 9',
    ],
    ['with line numbers', { [PAGE]: `<table><tr><td>1</td><td>${own('a')}</td></tr></table>` }, 'A -'],
    ['that fails', { [PAGE]: `<p>${own('a', 3)}</p>` }, 'A 3'],
    ['after a greeting', { [PAGE]: `<p>Here is my code:</p><p>${own('a')}</p>` }, 'A -'],
    ['after a word that parses', { [PAGE]: `<p>Hello</p><p>${own('a')}</p>` }, 'A -'],
    ['below its file’s name', { [PAGE]: `<p>gossip.js</p><pre>${own('a')}</pre>` }, 'A 9'],
    ['partly in a block', { [PAGE]: `<p>Hi</p><pre>${own('a', 0)}</pre>function onRound() {}` }, 'A -'],
    ['below its function’s name', { [PAGE]: `<h3>function onRound()</h3><pre>${own('a')}</pre>` }, 'A 9'],
    [
      'partly in a heading',
      { [PAGE]: `<p>Hi</p><pre>${own('a', 0)}</pre><h3>function onRound() {}</h3>` },
      'A -',
    ],
    ['without code', { [PAGE]: '<p>Sorry</p>' }, 'A -'],
    ['that quotes a file', { [PAGE]: `<pre>${own('a', 0)}</pre>`, [FILE]: own('a') }, 'A 9'],
    ['that discusses a file', { [PAGE]: `<p>I began with<br>${own('a')}</p>`, [FILE]: own('a', 6) }, 'A 6'],
  ])('%s', async (_, files, row) => {
    for (const flag of ['--csv', '--json'] as const) expect((await rowsOf(files, flag))[0]).toBe(row)
  })
})

describe('a random class with misleading names', () => {
  const NAMES = ['Ada Berg', 'Bob Li', 'Cy Old', 'Di Backup', 'Ed New', 'Fay Ito']
  const SHEET = ['Identifier,Full name,Grade', ...NAMES.map((name, i) => `Participant ${101 + i},${name},`)]

  const LABELS = [
    (name) => name,
    (name) => `${name} - gossip`,
    (name) => `${name}-lab3-handout`,
    (name) => `backup ${name}`,
    (_, index) => `assignment${index}`,
    (_, index) => `final-${index}`,
  ]
  const IN_A_FOLDER = [
    (label, text) => ({ [`${label}/gossip.js`]: text }),
    (label, text) => ({ [`${label}/.git/HEAD`]: '', [`${label}/src/gossip.js`]: text }),
    (label, text) => ({ [`${label}/backup.zip`]: zipped(text), [`${label}/report.pdf`]: '%PDF' }),
    (label, text) => ({ [`${label}/handout.zip`]: zipped(text), [`${label}/draft.js`]: own('all', 0) }),
  ]
  const FORMS = [
    ...IN_A_FOLDER,
    (label, text) => ({ [`${label}.js`]: text }),
    (label, text) => ({ [`${label}.zip`]: zipped(text) }),
  ]
  /** What each layout puts before a student's files. */
  const PREFIXES = {
    plain: () => '',
    sections: (_, index) => `${'AB'[index % 2]}/`,
    Moodle: (name, index) => `${name}_${101 + index}_assignsubmission_file/`,
    Canvas: (name, index) => `${name.replace(' ', '').toLowerCase()}_${101 + index}_${9001 + index}_`,
    Blackboard: (_, index) => `Handout_u${index}_attempt_2027-02-01-10-15-00_`,
    Brightspace: (name, index) => `${101 + index}-77 - ${name} - Feb 1, 2027 1015 AM/`,
  }
  const TEACHERS = Object.entries({
    'handout.zip': zipped(SKELETON_SCRIPT),
    'starter.zip': zipped(own('the teacher', 0)),
    'old.tar.gz': '',
    'screenshots/a.png': '',
    'README.md': 'The class',
  })

  const student = fc.record({ label: fc.nat(11), form: fc.nat(11), hasReport: fc.boolean() })
  const classes = fc.record({
    layout: fc.constantFrom('plain', 'plain', ...Object.keys(PREFIXES)),
    students: fc.array(student, { minLength: 3, maxLength: NAMES.length }),
    others: fc.subarray(TEACHERS),
    isZipped: fc.boolean(),
  })

  function filesOf({ layout, students, others, isZipped }): Files {
    // Sections have a folder for each student. `A/final-1` and `A/final-2` would be the versions of a student called A.
    const [labels, forms] = layout === 'sections' ? [LABELS.slice(0, 4), IN_A_FOLDER] : [LABELS, FORMS]
    const files = Object.fromEntries(others)
    for (const [index, { label, form, hasReport }] of students.entries()) {
      const name = NAMES[index]
      const prefix = PREFIXES[layout](name, index)
      const stem = prefix + labels[label % labels.length](name, index)
      Object.assign(files, forms[form % forms.length](stem, own(name, index + 1)))
      if (hasReport) files[`${prefix}${name}.pdf`] = '%PDF'
    }
    return isZipped ? { 'all.zip': zipOf(files) } : files
  }

  slowTest('has a row for each student’s script, and fills in no mark but their own', async () => {
    const check = async (drawn): Promise<void> => {
      const folder = folderWith(filesOf(drawn))
      const path = drawn.isZipped ? join(folder, 'all.zip') : folder
      // Each script passes a number of tests that no other does.
      const marks = drawn.students.map((_, index) => index + 1)
      const csv = parse((await gradeInPlace(['--csv', path])).stdout, { bom: true, columns: true })
      expect(csv.map((row) => Number(row.Passed))).toEqual(expect.arrayContaining(marks))
      const { scripts } = JSON.parse((await gradeInPlace(['--json', path])).stdout)
      const counts = scripts.map(({ tests }) => tests.filter(({ status }) => status === 'passed').length)
      expect(counts).toEqual(expect.arrayContaining(marks))
      const sheet = await gradeInPlace(['--fill', '-', '--column', 'Grade', path], {
        stdin: SHEET.join('\n'),
      })
      const cells = parse(sheet.stdout, { columns: true }).map((row) => row.Grade)
      for (const [index, mark] of marks.entries())
        expect(drawn.layout === 'Moodle' ? [`${mark}`] : [`${mark}`, '']).toContain(cells[index])
    }
    await fc.assert(fc.property(classes, check), { numRuns: share(1000) })
  })
})
