import { expect, test } from 'vitest'
import { enBuiltins, enKeywords } from '../../../src/locales/en/code-reference.ts'
import { en } from '../../../src/locales/en.ts'
import { BELIEFS } from '../../../src/sim/core/members/belief.ts'
import { findProtocol } from '../../../src/sim/core/protocol.ts'
import { readScenario } from '../../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { BUILTINS } from '../../../src/sim/script/builtins.ts'
import { PROTOCOL_LISTINGS } from '../../../src/sim/script/listings/registry.ts'
import { METHOD_NAMES } from '../../../src/sim/script/methods.ts'
import { HOOKS, predefinedNames, SPECIAL_GLOBALS } from '../../../src/sim/script/script-api.ts'
import { helpFor, helpForLine } from '../../../src/views/code/token-help.tsx'

test('the reference documents exactly the functions of the language', () => {
  expect(Object.keys(enBuiltins).sort()).toEqual([...Object.keys(BUILTINS), ...Object.keys(HOOKS)].sort())
})

test('the listings’ methods, shared variables and beliefs are documented too', () => {
  const beliefs = BELIEFS.map((belief) => belief.toUpperCase())
  const methods = METHOD_NAMES.filter((name) =>
    PROTOCOL_LISTINGS.some(({ text }) => text.includes(`.${name}(`)),
  )
  for (const name of [...methods, ...Object.values(SPECIAL_GLOBALS), ...beliefs])
    expect(enKeywords).toHaveProperty(name)
})

test.each(PROTOCOL_LISTINGS.map((listing) => [listing.protocol, listing] as const))(
  '%s: every predefined name has a tooltip',
  (protocol, { text }) => {
    const read = readScenario({ protocol }, LOCAL_REGISTRY)
    if (!read.ok) throw new Error(JSON.stringify(read.error))
    const given = predefinedNames(findProtocol({ protocol }, LOCAL_REGISTRY))
    for (const name of given.keys())
      if (new RegExp(`\\b${name}\\b`).test(text))
        expect(helpFor(name, read.value.params, en)?.means, name).toBeTruthy()
  },
)

test('a line lists each of its names once, and parameters with their values', () => {
  const line = "  if (age > tFailMs && age > tFailMs) memberList[id] = 'self' // now"
  expect(helpForLine(line, { tFailMs: 2000 }, en).map(({ written }) => written)).toEqual([
    'tFailMs = 2,000',
    'a && b',
    'memberList',
  ])
})
