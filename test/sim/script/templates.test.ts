/** The scripts that students start from, and the files that they hand in. */
import { expect, test } from 'vitest'
import { compileErrorOf } from '../../../src/cli/compile-script.ts'
import { timestamps } from '../../../src/sim/protocols/timestamps.ts'
import { isLegacyScript } from '../../../src/sim/script/legacy.ts'
import { parseScript } from '../../../src/sim/script/parse.ts'
import { withSettingsAsConstants } from '../../../src/sim/script/settings-as-constants.ts'
import { TEMPLATES, unchangedTemplate } from '../../../src/sim/script/templates.ts'
import { submission } from '../../features/lab/grading/submissions.ts'
import { scenarioOf } from '../../support/play.ts'

const errorOf = (text: string) =>
  compileErrorOf(scenarioOf({ protocol: 'own', code: { text, declares: {} } }))

test.each(Object.entries(TEMPLATES))(
  'the %s is everyday JavaScript, and is recognised until its code changes',
  (name, text) => {
    expect(errorOf(text)).toBeNull()
    expect(isLegacyScript(parseScript(text), { ...timestamps, allowsLegacy: true })).toBe(false)
    expect(unchangedTemplate(`// By Ada\n${text.replaceAll("'", '"').replaceAll('  ', '\t')}`)).toBe(name)
    expect(unchangedTemplate(text.replace('Date.now()', 'round()'))).toBeNull()
  },
)

test('the skeleton of release 1.5 is still recognised', () => {
  const earlier = TEMPLATES.skeleton.replace(
    'peers[Math.floor(Math.random() * peers.length)]',
    'peers.at(Math.floor(Math.random() * peers.length))',
  )
  expect(earlier).toContain('.at(')
  expect(unchangedTemplate(earlier)).toBe('skeleton')
})

test('a first line with #! is ignored, and stays the first when settings are saved', () => {
  expect(errorOf(submission('hashbang'))).toBeNull()
  expect(withSettingsAsConstants('#!node\nlet b', [{ name: 'a', default: 1 }], {})).toBe(
    '#!node\nconst a = 1;\nlet b',
  )
})

test('export is ignored', () => {
  expect(unchangedTemplate(`${submission('export')}export { memberList }`)).toBe('example')
})

test.each([
  ['U+200B', submission('invisible')],
  ['U+200D', 'let memberList = {}; send\u200d(0, 0)'],
  ['U+00AD', 'let member\u00adList'],
  ['`package` is a reserved word', submission('reserved')],
  ['`new` is a reserved word', 'function merge(old, new) {}'],
  ['Delete it', 'let memberList = {}; module.exports = {}'],
  ['Delete it', "import fs from 'fs'"],
  ['Delete it', 'export default {}'],
])('an error says %s', (sentence, text) => {
  expect(errorOf(text)).toContain(sentence)
})

test('a saved script has the values of its settings, unless it defines them itself', () => {
  const settings = ['a', 'b', 'c'].map((name) => ({ name, default: 1 }))
  expect(withSettingsAsConstants('let c = 3', settings, { b: 2 })).toBe(
    'const a = 1;\nconst b = 2;\nlet c = 3',
  )
})
