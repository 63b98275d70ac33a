import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { inProject } from '../../scripts/project.mjs'
import { readCustomLesson } from '../../src/features/course/page/playlist/custom-lesson.ts'
import { zh } from '../../src/locales/zh.ts'
import { parseRunFile } from '../../src/session/share/file.ts'
import { RULES_EDITION } from '../../src/sim/core/records/digest.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { contentOf, errorOf, sample, sampleJson, sentenceOf } from '../support/files.ts'
import { release } from '../support/release.ts'
import { savedText } from '../support/saved.ts'
import { openSmallRun } from '../support/small-run.ts'

const [LESSON, SCENARIO] = [sampleJson('l-plain'), sampleJson('s-plain')]
const PLAN = { measure: 'noticing', across: { name: 'nodes', values: [3, 4] } }
const withQuestion = (change: object) => ({ ...LESSON, questions: [{ ...LESSON.questions[0], ...change }] })
const withAction = (action: object) => ({
  nodes: 8,
  actions: [
    { at: 0, kind: 'heal' },
    { at: 5, ...action },
  ],
})
const warningsOf = (input: unknown) => contentOf(input).warnings.map((warning) => sentenceOf(warning))

describe('encodings', () => {
  const text = sample('l-plain').toString()
  const titled = (...bytes: number[]) => {
    const [before = '', after = ''] = text.split(LESSON.title)
    return Buffer.concat([Buffer.from(before), Buffer.from(bytes), Buffer.from(after)])
  }

  test.each([
    ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${text}`)],
    ['UTF-16 as PowerShell writes it', Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le')],
    ['big-endian UTF-16', Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
  ])('%s is read', (_, bytes) => {
    expect(contentOf(bytes)).toMatchObject({ lesson: { ...LESSON, title: 'Ein Tod – Größe' } })
  })

  test.each([
    ['GBK', 13, [0xb9, 0xca, 0xd5, 0xcf, 0xbc, 0xec, 0xb2, 0xe2]],
    ['Windows-1252', 15, [0x47, 0x72, 0xf6, 0xdf, 0x65]],
    ['Windows-1251', 13, [0xee, 0xf2, 0xea, 0xe0, 0xe7]],
    ['Windows-1250', 13, [0xa3, 0xf3, 0x64, 0x9f]],
    ['UTF-8 with a stray byte', 15, [...Buffer.from('öß'), 0xe4]],
  ])('%s is rejected, not garbled', (_, column, bytes) => {
    expect(errorOf(titled(...bytes))).toBe(
      `Line 3, column ${column}: This character is not in UTF-8. Save the file again, and choose UTF-8 as the encoding in your editor’s Save As dialog.`,
    )
  })

  test('a replacement character that the file really has is read', () => {
    expect(contentOf(titled(...Buffer.from('a\ufffd')))).toMatchObject({ lesson: { title: 'a\ufffd' } })
  })

  test('a picture, UTF-16 without a mark and an empty file are rejected', () => {
    expect(errorOf(Buffer.from(text, 'utf16le'))).toContain('not a text file')
    expect(errorOf(readFileSync(inProject('public/icon-192.png')))).toContain('not a text file')
    expect(errorOf(Buffer.from('\ufeff\r\n'))).toBe('The file is empty.')
  })
})

describe('hand-written JSON', () => {
  test.each([
    '// six\n{ "nodes": /* few */ 6, "actions": [], }',
    '{\u00a0"nodes":\u00a06\u200b}',
    '{"nodes"：６，}',
    '{ "nodes": 6, "nodes": 6 }',
    '```json\n{ "nodes": 6 }\n```\n',
    '{ "$schema": "scenario.json", "nodes": 6 }',
  ])('%j is read', (text) => {
    expect(contentOf(text)).toEqual(contentOf({ nodes: 6 }))
  })

  test('comment marks and full-width punctuation inside a string stay', () => {
    const title = 'a // b /* c */，\u00a0d'
    expect(contentOf(`\u00a0${JSON.stringify({ ...LESSON, title })}`)).toMatchObject({ lesson: { title } })
  })

  test.each([
    ['{\n  "nodes": 6\n  "seed": 1\n}', 'Line 3, column 3: A comma is missing before “"seed"”.'],
    ['{\r\n  nodes: 6 }', 'Line 2, column 3: “nodes” is not valid JSON. Put keys and text in double quotes'],
    ["{ 'nodes': 6 }", 'Line 1, column 3: Use straight double quotes'],
    ['{ “nodes”: 6 }', 'Line 1, column 3: Use straight double quotes'],
    ['{ "nodes" 6 }', 'Line 1, column 11: A colon is missing'],
    ['{ "nodes": }', 'Line 1, column 12: A value is missing'],
    ['{ "a": 5s }', 'Line 1, column 8: “5s” is not valid JSON.'],
    ['{ "a": True }', 'Line 1, column 8: “True” is not valid JSON.'],
    ['{ "a": 5,000 }', 'Line 1, column 10: “000” is not a number in JSON.'],
    ['{ "a": [1, 2 }', 'Line 1, column 14: “}” does not match'],
    ['{ "a": "b\n}', 'Line 1, column 8: The closing quote of this string is missing.'],
    ['{ "a": "C:\\path" }', 'Line 1, column 8: This string has a tab or a lone backslash.'],
    ['# six\n{}', 'Line 1, column 1: A comment must start with //'],
    ['{ "nodes": 6', 'Line 1, column 13: The text ends too early.'],
    ['{}}', 'Line 1, column 3: “}” follows the end'],
    ['{ "params": { "fanout": 1,\n"fanout": 2 } }', 'Line 2, column 1: “fanout” is given twice'],
  ])('%j names the line, the column and the cause', (text, sentence) => {
    expect(errorOf(text)).toContain(sentence)
  })
})

describe('spellings', () => {
  test.each(['s-bom', 's-caps', 's-comma', 's-n3', 's-verstr'])('%s is the plain scenario', (name) => {
    expect(contentOf(sample(name))).toEqual(contentOf(SCENARIO))
  })

  test('times are converted to the unit of their field', () => {
    expect(contentOf(sample('s-5s'))).toMatchObject({ scenario: { params: { roundMs: 5000 } } })
    const freeze = { at: '5s', kind: 'Freeze', node: 'node 3', for_ticks: '2 rounds' }
    expect(
      contentOf({ Params: { T_fail_ms: '8 rounds', roundMs: '0.5s' }, actions: [freeze] }),
    ).toMatchObject({
      scenario: { params: { tFailMs: 4000 }, actions: [{ at: 100, kind: 'freeze', node: 3, forTicks: 20 }] },
    })
  })

  test.each([
    [[0, 1, 2, 5]],
    [['n0-n2', 'N5']],
    ['n0, n1, n2 and n5'],
    ['0 1 2 5'],
    ['0–2; 5'],
    ['0..2,5'],
    ['0 to 2, 5'],
    ['[0,1,2,5]'],
    ['０～２、５'],
  ])('the members %j are 0-2,5', (members) => {
    expect(contentOf(withAction({ kind: 'partition', members }))).toMatchObject({
      scenario: { actions: [{}, { members: '0-2,5' }] },
    })
  })

  test.each([
    [{ nodse: 3 }, 'There is no field called “nodse”. Did you mean “nodes”?'],
    [{ fanout: 3 }, 'There is no field called “fanout”. Did you mean “params.fanout”?'],
    [{ protocol: 'rumor' }, 'There is no protocol called “rumor”. Did you mean “rumour”?'],
    [{ params: { tFail: 1 } }, 'In params: There is no parameter called “tFail”. Did you mean “tFailMs”?'],
    [{ params: { exchange: 'psuh' } }, 'must be one of: push, pull, push-pull. Did you mean “push”?'],
    [
      { params: { suspicionMult: 3 } },
      '“suspicionMult” is a parameter of swim, but the protocol is timestamps.',
    ],
    [{ nodes: 3, Nodes: 4 }, '“nodes” is given twice'],
    [{ params: { tFailMs: '6.000' } }, 'In params.tFailMs: “6.000” can mean 6 or 6000.'],
    [{ params: { fanout: '5s' } }, 'In params.fanout: The unit of “5s” does not apply here.'],
    [{ params: { fanout: '2,5' } }, 'In params.fanout: Fanout must be a whole number, not 2.5.'],
    [{ params: [] }, '“params” must be an object'],
    [
      { code: { text: '', declares: { settings: null } } },
      'In code.declares.settings: “settings” must be a list',
    ],
    [
      withAction({ kind: 'kil', node: 1 }),
      'In action 2, kind: There is no action called “kil”. Did you mean “kill”?',
    ],
    [withAction({ kind: 'kill', node: 'n8' }), 'In action 2, node: The node must be between 0 and 7, not 8.'],
    [
      withAction({ kind: 'kill', nod: 1 }),
      'In action 2: There is no parameter called “nod”. Did you mean “node”?',
    ],
    [withAction({ kind: 'heal', at: '110ms' }), 'In action 2, at: “110ms” lies between 4 and 5 ticks.'],
    [withAction({ kind: 'loss', percent: 0.0004 }), 'must be a multiple of 0.01, not 0.0004.'],
    [withAction({ kind: 'duplicates', percent: 0.5 }), 'must be a whole number, not 0.5.'],
    [withAction({ kind: 'loss', from: [] }), 'In action 2, from: '],
    [{ actions: [{ kind: 'heal' }] }, 'In action 1, at: “at” is missing'],
  ])('%j is rejected with its place and cause', (scenario, sentence) => {
    expect(errorOf(scenario)).toContain(sentence)
  })
})

describe('lessons', () => {
  test('"Why" is the explanation, and "Matrix" the view', () => {
    expect(contentOf(sample('l-key-why'))).toMatchObject({ lesson: LESSON, warnings: [] })
    expect(contentOf(sample('l-view'))).toMatchObject({ lesson: { questions: [{ view: 'matrix' }] } })
  })

  test('an error names the question and the reason, in both languages', () => {
    expect(errorOf(sample('l-third-bad'))).toBe(
      'In question 3, form.right: There is no answer “2”. Give its text, or its position from 0 to 1: the first is 0.',
    )
    expect(errorOf(sample('l-third-bad'), zh)).toMatch(/^第 3 题，form\.right：没有“2”这个选项。/)
  })

  test('the right answer can be given by its text', () => {
    const form = { kind: 'choice', answers: ['Yes', 'No'], right: 'no' }
    expect(contentOf(withQuestion({ form }))).toMatchObject({
      lesson: { questions: [{ form: { right: 1 } }] },
    })
  })

  test.each([
    [{ wyh: 'a' }, 'In question 1: There is no field called “wyh”. Did you mean “why”?'],
    [{ Why: 'another' }, 'In question 1: “why” is given twice'],
    [{ view: 'matirx' }, 'Did you mean “matrix”?'],
    [{ answered: 21 }, 'In question 1, answered: The tick of the answer must be between 22 and'],
    [{ answered: { news: 'all-noticed', node: 6 } }, 'In question 1, answered.node: '],
    [{ scenario: undefined }, 'In question 1, scenario: “scenario” is missing'],
    [{ scenario: withAction({ kind: 'kill', node: 9 }) }, 'In question 1, scenario, action 2, node: '],
    [
      { form: { kind: 'choice', answers: ['a', 'a'], right: 0 } },
      'In question 1, form.answers, item 2: “a” is in the list twice.',
    ],
    [{ form: { kind: 'choice', answers: [1, 2], right: '1' } }, '“1” can mean 1 or 0.'],
  ])('%j is rejected with its place and cause', (change, sentence) => {
    expect(errorOf(withQuestion(change))).toContain(sentence)
  })

  test("a teacher's own key still opens, with a warning", () => {
    expect(warningsOf({ ...LESSON, author: 'A' })).toEqual([
      'There is no field called “author”, so it was ignored.',
    ])
  })

  test('a link that an earlier release opened still opens, with warnings', () => {
    const linked = readCustomLesson(withQuestion({ wyh: 'a', Why: 'b', view: 'pie' }), LOCAL_REGISTRY)
    expect(linked).toMatchObject({
      value: {
        lesson: { questions: [{ viewState: { view: 'graph' } }] },
        texts: { questions: [{ why: LESSON.questions[0].why }] },
        warnings: [{ code: 'ignored-key' }, { code: 'duplicate-key' }, { code: 'not-a-choice' }],
      },
    })
  })
})

describe('plans', () => {
  test('a plan in the clean form keeps its text, and gains its edition', () => {
    for (const plan of [release.plan, sampleJson('x-plan')])
      expect(contentOf(plan)).toMatchObject({
        kind: 'plan',
        text: JSON.stringify({ rules: RULES_EDITION, ...plan }),
        warnings: [],
      })
  })

  test.each([
    [{ measure: 'notcing' }, 'Did you mean “noticing”?'],
    [
      { across: { name: 'node', values: [3] } },
      'In across.name: There is no parameter called “node”. Did you mean “nodes”?',
    ],
    [{ across: { name: 'nodes', values: [3, '3'] } }, 'In across, value 2: “3” is in the list twice.'],
    [
      { lines: { name: 'fanout', values: [1, 99] } },
      'In lines, value 2: Fanout must be between 1 and 64, not 99.',
    ],
    [
      { lines: { name: 'loss', values: ['5%', '500%'] } },
      'In lines, value 2: Loss must be between 0 and 100',
    ],
    [
      { lines: { name: 'loss', values: ['0.5%', 0.005] } },
      'In lines, value 2: Loss must be a multiple of 0.01, not 0.005.',
    ],
    [{ scenario: { actions: [{ at: 0, kind: 'kill', node: 3 }] } }, 'In scenario, action 1, node: '],
    [{ lines: { name: 'cluster', values: ['a'] }, clusters: { a: { seed: -1 } } }, 'In clusters.a.seed: '],
    // A tick has another length in each cell.
    [
      { lines: { name: 'roundMs', values: [100, 200] }, scenario: { actions: [{ at: '1s', kind: 'heal' }] } },
      'Write a number of ticks.',
    ],
  ])('%j is rejected with its place and cause', (change, sentence) => {
    expect(errorOf({ ...PLAN, ...change })).toContain(sentence)
  })

  test('what has no effect gets a warning', () => {
    expect(warningsOf({ ...PLAN, clusters: { a: {} } })).toEqual([
      'In clusters.a: The value of “a” cannot be used here, so it was ignored.',
    ])
    expect(warningsOf({ ...PLAN, lines: PLAN.across })).toHaveLength(1)
  })
})

describe('saved runs', () => {
  const saved = JSON.parse(release.savedRun.text)

  test('published ones open whole and without a warning', () => {
    expect(contentOf(release.savedRun.text)).toMatchObject({
      kind: 'run',
      run: release.savedRun.value,
      warnings: [],
    })
    expect(warningsOf(readFileSync(inProject('test/published/file.json')))).toEqual([])
  })

  test('that the page writes today open whole and without a warning', async () => {
    const { run } = openSmallRun()
    await run.player.step(3)
    await run.player.seek(5)
    await run.act({ kind: 'kill', node: 1 })
    run.viewState.load({
      selected: 1,
      view: 'matrix',
      caption: 'Look',
      muted: ['stale'],
      pair: { observer: 1, subject: 0 },
    })
    const text = savedText(run)
    const own = parseRunFile(text, LOCAL_REGISTRY)
    expect(contentOf(text)).toMatchObject({ run: own.ok && own.value, warnings: [] })
  })

  test('the contents of a link open too, as one branch', () => {
    expect(contentOf({ scenario: { nodes: 3 }, tick: 20 })).toMatchObject({
      run: { tick: 20, branches: [{ scenario: { nodes: 3 } }] },
      warnings: [],
    })
  })

  test('take the same spellings', () => {
    expect(contentOf({ ...saved, version: '1', tick: '3s', selected: 'n3', view: 'Graph' })).toEqual(
      contentOf(saved),
    )
  })

  test('name the branch that is wrong, and warn of an edit that has no effect', () => {
    const takes = [saved.takes[0], { ...saved.takes[1], scenario: { nodes: 0 } }]
    expect(errorOf({ ...saved, takes })).toContain('In branch 2, scenario.nodes: ')
    expect(warningsOf({ ...saved, takes: [saved.takes[0], { ...saved.takes[1], parent: 7 }] })[0]).toContain(
      'In branch 2, parent: ',
    )
    expect(warningsOf({ ...saved, selected: 99 })).toEqual([
      'The value of “selected” cannot be used here, so it was ignored.',
    ])
    expect(warningsOf({ ...saved, scenario: { nodes: 5 } })[0]).toContain(
      'differs from the scenario of branch 2',
    )
  })
})

describe('results', () => {
  test.each<[string, string]>([
    ['as written', release.results],
    ['with CRLF and a blank line', release.results.replaceAll('\n', '\r\n\r\n')],
    ['without the last line break', release.results.trimEnd()],
    ['with CR alone', release.results.replaceAll('\n', '\r')],
    ['with a respelt plan', release.results.replace('noticing', 'Noticing')],
    ['with a torn last line', `${release.results}{"plan":"1d`],
  ])('are read %s', (_, text) => {
    expect(contentOf(text)).toMatchObject({ kind: 'results', found: [{ values: { allDead: [77, 73] } }] })
  })

  test('name a line that does not belong to the plan', () => {
    expect(errorOf(release.results.replace('"cell":0', '"cell":1'))).toMatch(/^Line 2: /)
  })
})

test('the example in the docs is read as they say', () => {
  const [, example] = /```jsonc\n(.*?)```/s.exec(readFileSync(inProject('docs/files.md'), 'utf8')) ?? []
  const actions = [
    { at: 100, node: 3 },
    { at: 200, members: '0-2', forTicks: 60 },
  ]
  expect(contentOf(example)).toMatchObject({ scenario: { protocol: 'swim', actions } })
})
