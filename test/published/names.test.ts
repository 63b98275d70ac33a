/** A name that a user chose keeps its meaning when the language gains a built-in of that name. */
import { expect, test } from 'vitest'
import { simulate } from '../../src/index.ts'
import { CONSTANTS, STANDARD_FUNCTIONS } from '../../src/sim/script/standard-library.ts'
import saved from './upgrade/setting-named-Number.json' with { type: 'json' }

/** The digests if a variable without a value is null, as in 1.3.0, and if it is undefined, as in newer scripts. */
const WITH_NULL = '2d756e1ea391ef2c'
const WITH_UNDEFINED = '6f7623c461de66fb'

const BUILT_INS = [...CONSTANTS.keys(), ...Object.keys(STANDARD_FUNCTIONS)]
const NAMES = [...new Set(BUILT_INS.map((name) => name.replace('new ', '').split('.')[0]))]

const digestOf = (scenario) => simulate({ ...scenario, rules: 8 }, { rounds: 5 }).digest

/** The saved scenario, with another expression for its value, more code at the end, and other settings. */
function variant(value: string, more: string, settings: readonly string[] = []) {
  const text = `${saved.code.text.replace('Number', value)}\n${more}`
  const declares = { messages: ['m'], settings: settings.map((name) => ({ name, default: 2 })) }
  return { ...saved, code: { text, declares } }
}

test('a scenario with a setting named Number has the digest of 1.3.0', () => {
  expect(digestOf(saved)).toBe(WITH_NULL)
})

test.each(NAMES)('a script of 1.3.0 can call anything of its own %s', (name) => {
  const uses = {
    setting: variant(name, '', [name]),
    variable: variant(name, `let ${name} = 2`),
    list: variant(`${name}.indexOf(7)`, `let ${name} = [5, 6, 7]`),
    function: variant(`${name}()`, `function ${name}() { return 2 }`),
    parameter: variant('same(2)', `function same(${name}) { return ${name} }`),
    field: variant(`record.${name}`, `let record = { ${name}: 2 }`),
  }
  for (const [use, scenario] of Object.entries(uses)) expect(digestOf(scenario), use).toBe(WITH_NULL)
})

test.each([
  'let one = Number(1)',
  'const one = () => 1',
  'beliefs[0] = LIVE',
  'function say() { console.log(1) }',
])('with `%s`, which 1.3.0 refused, that setting has the digest of 1.4.0', (more) => {
  expect(digestOf(variant('Number', more, ['Number']))).toBe(WITH_UNDEFINED)
})
