import { expect, test } from 'vitest'
import { BUILTINS } from '../../../../src/code/builtins.ts'
import { METHODS } from '../../../../src/code/members.ts'
import { PROTOCOL_LISTINGS } from '../../../../src/code/texts/registry.ts'
import { HOOKS, predefinedNames, SPECIAL_GLOBALS } from '../../../../src/code/vocabulary.ts'
import { BELIEFS } from '../../../../src/core/belief.ts'
import { findProtocol } from '../../../../src/core/protocol.ts'
import { readScenario } from '../../../../src/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../../src/fleet/registry.ts'
import { enBuiltins, enKeywords } from '../../../../src/locales/en/code-reference.ts'
import { enLazy } from '../../../../src/locales/en-later.ts'
import { meaningOf, meaningsIn } from '../../../../src/views/code/line-words.tsx'

test('the reference documents exactly the functions of the language', () => {
  expect(Object.keys(enBuiltins).sort()).toEqual([...Object.keys(BUILTINS), ...Object.keys(HOOKS)].sort())
})

test('list methods, shared variables and beliefs are documented too', () => {
  const beliefs = BELIEFS.map((belief) => belief.toUpperCase())
  for (const name of [...Object.keys(METHODS), ...Object.values(SPECIAL_GLOBALS), ...beliefs])
    expect(enKeywords).toHaveProperty(name)
})

test.each(PROTOCOL_LISTINGS.map((told) => [told.protocol, told] as const))(
  '%s: every predefined name has a tooltip',
  (protocol, { text }) => {
    const read = readScenario({ protocol }, LOCAL_REGISTRY)
    if (!read.ok) throw new Error(JSON.stringify(read.problem))
    const given = predefinedNames(findProtocol({ protocol }, LOCAL_REGISTRY))
    for (const name of given.keys())
      if (new RegExp(`\\b${name}\\b`).test(text))
        expect(meaningOf(name, read.value.params, enLazy)?.means, name).toBeTruthy()
  },
)

test('a line lists each of its names once, and parameters with their values', () => {
  const line = "  if (age > tFailMs && age > tFailMs) memberList[id] = 'self' // now"
  expect(meaningsIn(line, { tFailMs: 2000 }, enLazy).map(({ written }) => written)).toEqual([
    'tFailMs = 2,000',
    'a && b',
    'memberList',
  ])
})
