import { expect, test } from 'vitest'
import { BUILTINS } from '../../../../src/code/builtins.ts'
import { METHODS } from '../../../../src/code/methods.ts'
import { TEACHING_TEXTS } from '../../../../src/code/texts/registry.ts'
import { HOOKS, namesGiven, SHOWN } from '../../../../src/code/vocabulary.ts'
import { BELIEFS } from '../../../../src/core/belief.ts'
import { findProtocol } from '../../../../src/core/protocol.ts'
import { readScenario } from '../../../../src/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../../src/fleet/registry.ts'
import { CODE_NAMES } from '../../../../src/locales/declared/code-names.ts'
import { CODE_WORDS } from '../../../../src/locales/declared/code-words.ts'
import { enLater } from '../../../../src/locales/en-later.ts'
import { meaningOf, meaningsIn } from '../../../../src/views/code/meanings.ts'

test('whoever writes a text is told every function of the language, and no other', () => {
  expect(Object.keys(CODE_NAMES).sort()).toEqual([...Object.keys(BUILTINS), ...Object.keys(HOOKS)].sort())
})

test('what lists can do, what a text keeps for others, and what can be believed is explained, too', () => {
  const beliefs = BELIEFS.map((belief) => belief.toUpperCase())
  for (const name of [...Object.keys(METHODS), ...Object.values(SHOWN), ...beliefs])
    expect(CODE_WORDS).toHaveProperty(name)
})

test.each(TEACHING_TEXTS.map((told) => [told.protocol, told] as const))(
  '%s: every name that the text is given says what it means',
  (protocol, { text }) => {
    const read = readScenario({ protocol }, LOCAL_REGISTRY)
    if (!read.ok) throw new Error(JSON.stringify(read.problem))
    const given = namesGiven(findProtocol({ protocol }, LOCAL_REGISTRY))
    for (const name of given.keys())
      if (new RegExp(`\\b${name}\\b`).test(text))
        expect(meaningOf(name, read.value.params, enLater)?.means, name).toBeTruthy()
  },
)

test('a line says what its words mean, each once, and the settings with their values', () => {
  const line = "  if (age > tFailMs && age > tFailMs) memberList[id] = 'self' // now"
  expect(meaningsIn(line, { tFailMs: 2000 }, enLater).map(({ written }) => written)).toEqual([
    'tFailMs = 2,000',
    'a && b',
    'memberList',
  ])
})
