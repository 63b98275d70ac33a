/** Every registered protocol, fault, view and export has its messages in every language. */
import { describe, expect, test } from 'vitest'
import { loadMessages, type Messages } from '../../src/locales/index.ts'
import { LANGUAGES } from '../../src/locales/language.ts'
import { EXPORTS } from '../../src/session/exports/registry.ts'
import type { Fault } from '../../src/sim/core/actions/fault.ts'
import { parametersOf } from '../../src/sim/core/parameters/cluster-parameters.ts'
import type { Parameter } from '../../src/sim/core/parameters/parameter.ts'
import type { Declaration } from '../../src/sim/core/protocol.ts'
import { FAULTS } from '../../src/sim/faults/registry.ts'
import { DECLARATIONS } from '../../src/sim/protocols/registry.ts'
import { VIEWS } from '../../src/views/registry.ts'

type Words = Readonly<Record<string, unknown>>

/** Returns a description of each missing message. */
const lacking = (language: string, what: string, t: unknown, wanted: readonly string[]): string[] =>
  wanted
    .filter((name) => {
      const word = Object.hasOwn((t ?? {}) as Words, name) ? (t as Words)[name] : undefined
      return typeof word === 'string' ? word.trim() === '' : !word
    })
    .map((name) => `${language} has no word for ${what} "${name}"`)

const lackingOf = (language: string, what: string, t: Words, name: string, parts: readonly string[]) => {
  const whole = lacking(language, what, t, [name])
  return whole.length > 0
    ? whole
    : parts.flatMap((part) =>
        lacking(language, `the ${part} of`, { [name]: (t[name] as Words)[part] }, [name]),
      )
}

const namesOf = (list: readonly { readonly name: string }[]) => list.map(({ name }) => name)

const ofParameters = (language: string, what: string, t: Words, list: readonly Parameter[]) =>
  list.flatMap(({ name }) => lackingOf(language, what, t, name, ['label', 'hint']))

function ofProtocol(declaration: Declaration, language: string, t: Messages): string[] {
  const { name, messageKinds, presets = [] } = declaration
  const parameters = parametersOf(declaration)
  const choices = parameters.flatMap((parameter) =>
    parameter.kind === 'choice'
      ? lacking(language, `the choice of "${parameter.name}"`, t.choices[parameter.name], parameter.choices)
      : [],
  )
  const choiceHints = parameters.flatMap((parameter) => {
    const hints = t.parameters[parameter.name]?.choiceHints
    return hints && parameter.kind === 'choice'
      ? lacking(language, 'the hint of', hints, parameter.choices)
      : []
  })
  // Timestamps follow no published work.
  const described = name === 'timestamps' ? ['sentence', 'watch'] : ['sentence', 'source', 'watch']
  return [
    ...lacking(language, 'the protocol', t.protocolNames, [name]),
    ...lackingOf(language, 'what is said of', t.protocols, name, described),
    ...lacking(language, `the preset of "${name}"`, t.protocols[name]?.presets, namesOf(presets)),
    ...lacking(language, 'the message', t.messageKinds, namesOf(messageKinds)),
    ...ofParameters(language, 'the parameter', t.parameters, parameters),
    ...choices,
    ...choiceHints,
  ]
}

function ofFault({ kind, fields }: Fault, language: string, t: Messages): string[] {
  const missing = lackingOf(language, 'the fault', t.faultMessages, kind, ['name', 'does', 'expect'])
  const usual = Object.fromEntries(fields.map((field) => [field.name, field.default]))
  const action = { ...usual, at: 0, kind } as Parameters<Messages['faultMessages'][string]['of']>[0]
  const said = { [kind]: t.faultMessages[kind]?.of(action, { roundMs: 250, ticksPerRound: 10 }) }
  return [
    ...missing,
    ...(missing.length > 0 ? [] : lacking(language, 'what is done by', said, [kind])),
    ...ofParameters(language, 'the field', t.faultFields, fields),
  ]
}

describe.each(LANGUAGES)('in %s', (language) => {
  test('every protocol has its messages', async () => {
    const t = await loadMessages(language)
    expect(DECLARATIONS.flatMap((declaration) => ofProtocol(declaration, language, t))).toEqual([])
  })

  test('every fault has its messages', async () => {
    const t = await loadMessages(language)
    expect(FAULTS.flatMap((fault) => ofFault(fault, language, t))).toEqual([])
  })

  test('every view and every export has a name', async () => {
    const t = await loadMessages(language)
    expect(lacking(language, 'the view', t.views.names, namesOf(VIEWS))).toEqual([])
    expect(lacking(language, 'the export', t.exports, namesOf(EXPORTS))).toEqual([])
  })

  test('a missing message is reported by name', async () => {
    const t = await loadMessages(language)
    const [first] = FAULTS
    const [protocol] = DECLARATIONS
    expect(ofFault({ ...(first as Fault), kind: 'no-fault' }, language, t)).toEqual([
      `${language} has no word for the fault "no-fault"`,
    ])
    expect(ofProtocol({ ...(protocol as Declaration), name: 'no-protocol' }, language, t)).toEqual([
      `${language} has no word for the protocol "no-protocol"`,
      `${language} has no word for what is said of "no-protocol"`,
    ])
    const half = { ...t, protocols: { 'no-protocol': { sentence: '.', source: '.', watch: ' ' } } }
    const named = { ...half, protocolNames: { 'no-protocol': '.' } }
    expect(ofProtocol({ ...(protocol as Declaration), name: 'no-protocol' }, language, named)).toEqual([
      `${language} has no word for the watch of "no-protocol"`,
    ])
    expect(lacking(language, 'the view', t.views.names, ['constructor'])).toHaveLength(1)
  })
})
