/**
 * User scripts and custom protocols. A scenario can carry a script that replaces the built-in behaviour, and
 * a declaration that makes it a protocol of its own; forms, links, faults and views treat that like any
 * other.
 */

import { DEAD, LIVE, REMOVED, STALE, SUSPECT } from '../members/belief.ts'
import { MEMBER_LIST } from '../members/holding.ts'
import { inMemberSet } from '../members/member-set.ts'
import { CLUSTER_PARAMETERS } from '../parameters/cluster-parameters.ts'
import { memberSet, number, onOrOff, readInteger, readParams } from '../parameters/parameter.ts'
import { latestPerObject, perObject } from '../per-object.ts'
import { type Declaration, findProtocol, type MessageKind } from '../protocol.ts'
import { MAXIMUM_MEMBERS } from '../records/event.ts'
import { abbreviateValue, err, ok, type Result } from '../result.ts'

/** The protocol name of a custom protocol in a scenario. */
export const CUSTOM_PROTOCOL = 'own'

/** An integer parameter. */
export interface CustomSetting {
  readonly name: string
  readonly default: number
  readonly minimum: number
  readonly maximum: number
}

export const STAMPS = ['timestamp', 'heartbeat', 'number'] as const

export interface CustomDeclaration {
  /** What its member lists hold. The views show a `number` as it is stored, and infer nothing from it. */
  readonly stamp: (typeof STAMPS)[number]
  readonly settings: readonly CustomSetting[]
  /** The kinds that are numbered in advance, which is part of the digest. A script may send any other, too. */
  readonly messages: readonly string[]
}

/** The declaration of a script that comes on its own, such as a `.js` file. */
export const EMPTY_DECLARATION: CustomDeclaration = { stamp: 'number', settings: [], messages: [] }

export const MAX_SETTINGS = 12
export const MAX_KINDS = 8
export const MAX_SETTING_VALUE = 1_000_000_000
const NAME = /^[a-z]\w{0,29}$/i
/** Unlike a setting, a message kind is no identifier, so `ping-req` is valid. */
const KIND_NAME = /^[a-z][\w-]{0,29}$/i

/** Returns the declaration of the scenario's protocol, built-in or custom. */
export function scenarioDeclaration<Found extends Declaration>(
  scenario: { readonly protocol: string; readonly code?: { readonly declares?: CustomDeclaration } },
  registry: { readonly protocols: readonly Found[] },
): Found | Declaration {
  const declares = scenario.code?.declares
  if (scenario.protocol !== CUSTOM_PROTOCOL || declares === undefined) return findProtocol(scenario, registry)
  return customDeclarationOf(declares)
}

/** Returns what the scenario's script is compiled against: the protocol's declaration, with the script's `legacy` mark. */
export function scriptDeclaration(
  scenario: { readonly protocol: string; readonly code?: Code },
  registry: { readonly protocols: readonly Declaration[] },
): Declaration {
  return declarationForCode(scenarioDeclaration(scenario, registry), scenario.code)
}

export function declarationForCode(declaration: Declaration, code?: Pick<Code, 'legacy'>): Declaration {
  return code?.legacy ? { ...declaration, allowsLegacy: true } : declaration
}

/** Converts a custom declaration to an ordinary one. Memoised, so the result has a stable identity. */
export const customDeclarationOf = perObject(declare)

/** Validates an untrusted custom declaration. */
export function readCustomDeclaration(raw: unknown): Result<CustomDeclaration> {
  const {
    stamp = 'timestamp',
    settings = [],
    messages = [],
    ...rest
  } = Object(raw) as Partial<CustomDeclaration>
  const isWellFormed = Object.keys(rest).length === 0 && STAMPS.includes(stamp)
  if (!isWellFormed || !Array.isArray(settings) || !Array.isArray(messages)) return err('not-a-scenario')
  if (settings.length > MAX_SETTINGS || messages.length > MAX_KINDS) return err('not-a-scenario')
  const read: CustomSetting[] = []
  for (const one of settings) {
    const setting = readSetting(Object(one))
    if (!setting.ok) return setting
    read.push(setting.value)
  }
  const shared = CLUSTER_PARAMETERS.map(({ name }) => name)
  const invalid =
    invalidName([...shared, ...read.map(({ name }) => name)], NAME) ?? invalidName(messages, KIND_NAME)
  return invalid === null ? ok({ stamp, settings: read, messages }) : err('not-a-name', { name: invalid })
}

function readSetting({ name, ...given }: Partial<CustomSetting>): Result<CustomSetting> {
  const minimum = readInteger('minimum', given.minimum ?? 0, 0, MAX_SETTING_VALUE)
  if (!minimum.ok) return minimum
  const maximum = readInteger('maximum', given.maximum ?? MAX_SETTING_VALUE, minimum.value, MAX_SETTING_VALUE)
  if (!maximum.ok) return maximum
  const defaultValue = readInteger('default', given.default ?? minimum.value, minimum.value, maximum.value)
  if (!defaultValue.ok) return defaultValue
  return ok({
    name: abbreviateValue(name),
    default: defaultValue.value,
    minimum: minimum.value,
    maximum: maximum.value,
  })
}

/** Returns the first invalid or duplicate name, or null. */
function invalidName(names: readonly unknown[], pattern: RegExp): string | null {
  const invalid = names.find(
    (name, i) => typeof name !== 'string' || !pattern.test(name) || names.indexOf(name) < i,
  )
  return invalid === undefined ? null : abbreviateValue(invalid)
}

function declare({ stamp, settings, messages }: CustomDeclaration): Declaration {
  return {
    name: CUSTOM_PROTOCOL,
    holds: MEMBER_LIST,
    stamp,
    beliefs: [LIVE, SUSPECT, STALE, DEAD, REMOVED],
    check: ok,
    canReply: () => true,
    parameters: settings.map(({ name, ...bounds }) => number(name, { unit: 'count', ...bounds })),
    messageKinds: messages.map(ownKind),
  }
}

function ownKind(name: string): MessageKind {
  return { name, shape: 'letter', letter: name.slice(0, 1).toUpperCase(), isOwn: true }
}

const extended = latestPerObject((names: readonly string[], base: Declaration) => ({
  ...base,
  messageKinds: [...base.messageKinds, ...names.map(ownKind)],
}))

/** Adds the kinds that a run's script has sent without declaring them. The result has a stable identity. */
export function withUndeclaredKinds(base: Declaration, names: readonly string[]): Declaration {
  return names.length === 0 ? base : extended(names, base)
}

export interface Code {
  readonly text: string
  /** The nodes that run the script, including later joiners, as a member set ("0-5,8"). Empty means all. */
  readonly members: string
  /** The protocol's declaration, if the script defines a custom protocol. */
  readonly declares?: CustomDeclaration
  /** Allows the legacy dialect; see `script/legacy.ts`. A migration sets it, and an edit of the text drops it. */
  readonly legacy?: true
}

/** The maximum length of a script, in characters. */
export const MAX_SCRIPT_LENGTH = 20_000

/** Validates a scenario's untrusted `code` field. The script itself is only checked when it is compiled. */
export function readCode(raw: unknown): Result<Code> {
  const { text, declares, ...rest } = Object(raw) as Partial<Code>
  if (typeof text !== 'string' || text.length > MAX_SCRIPT_LENGTH) return err('not-a-scenario')
  const read = readParams(
    [{ ...memberSet('members'), nodes: MAXIMUM_MEMBERS }, onOrOff('legacy', { default: false })],
    rest,
  )
  if (!read.ok) return read
  const { members, legacy } = read.value
  const mark = legacy && { legacy }
  if (declares === undefined) return ok({ text, members, ...mark })
  const declared = readCustomDeclaration(declares)
  // A custom protocol has no built-in behaviour, so every node runs the script.
  return declared.ok ? ok({ text, members: '', declares: declared.value, ...mark }) : declared
}

/** Returns an edit of `original`, which keeps the `legacy` mark only if its text is unchanged. */
export function editedCode(original: Code | undefined, { legacy: _, ...edit }: Code): Code {
  return original?.legacy && original.text === edit.text ? { ...edit, legacy: true } : edit
}

/** Returns the script that the node runs, or undefined if it runs the built-in protocol. */
export function scriptForNode({ code }: { readonly code?: Code }, node: number): string | undefined {
  return code && inMemberSet(code.members, node) ? code.text : undefined
}
