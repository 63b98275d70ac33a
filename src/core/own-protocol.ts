/**
 * Custom protocols. The scenario carries the declaration as data and the behaviour as a script; forms, links,
 * faults and views treat the result like any other protocol.
 */
import { DEAD, LIVE, REMOVED, STALE, SUSPECT } from './belief.ts'
import { CLUSTER_PARAMETERS } from './cluster-parameters.ts'
import { number, readWhole } from './parameter.ts'
import { bad, good, inBrief, type Result } from './problem.ts'
import { type Declaration, findProtocol } from './protocol.ts'

/** The protocol name of a custom protocol in a scenario. */
export const OWN = 'own'

/** An integer parameter. */
export interface OwnSetting {
  readonly name: string
  readonly default: number
  readonly minimum: number
  readonly maximum: number
}

export interface OwnDeclaration {
  /** What its member lists hold. */
  readonly stamp: 'timestamp' | 'heartbeat'
  readonly settings: readonly OwnSetting[]
  /** The names of its message kinds. */
  readonly messages: readonly string[]
}

export const MOST_SETTINGS = 12
export const MOST_KINDS = 8
const MAX_SETTING_VALUE = 1_000_000_000
const NAME = /^[a-z]\w{0,29}$/i

const cache = new WeakMap<OwnDeclaration, Declaration>()

/** Returns the declaration of the scenario's protocol, built-in or custom. */
export function declarationIn<Found extends Declaration>(
  scenario: { readonly protocol: string; readonly code?: { readonly declares?: OwnDeclaration } },
  registry: { readonly protocols: readonly Found[] },
): Found | Declaration {
  const declares = scenario.code?.declares
  if (scenario.protocol !== OWN || declares === undefined) return findProtocol(scenario, registry)
  return declarationOf(declares)
}

/** Converts a custom declaration to an ordinary one. Memoised, so the result has a stable identity. */
export function declarationOf(declares: OwnDeclaration): Declaration {
  const declaration = cache.get(declares) ?? declare(declares)
  cache.set(declares, declaration)
  return declaration
}

/** Validates an untrusted custom declaration. */
export function readOwn(raw: unknown): Result<OwnDeclaration> {
  const {
    stamp = 'timestamp',
    settings = [],
    messages = [],
    ...rest
  } = Object(raw) as Partial<OwnDeclaration>
  const isWellFormed = Object.keys(rest).length === 0 && (stamp === 'timestamp' || stamp === 'heartbeat')
  const isSmall = settings.length <= MOST_SETTINGS && messages.length <= MOST_KINDS
  if (!isWellFormed || !isSmall || !Array.isArray(settings) || !Array.isArray(messages))
    return bad('not-a-scenario')
  const read: OwnSetting[] = []
  for (const one of settings) {
    const setting = readSetting(Object(one))
    if (!setting.ok) return setting
    read.push(setting.value)
  }
  const shared = CLUSTER_PARAMETERS.map(({ name }) => name)
  const invalid = invalidName([...shared, ...read.map(({ name }) => name)]) ?? invalidName(messages)
  return invalid === null ? good({ stamp, settings: read, messages }) : bad('not-a-name', { name: invalid })
}

function readSetting({ name, ...given }: Partial<OwnSetting>): Result<OwnSetting> {
  const minimum = readWhole('minimum', given.minimum ?? 0, 0, MAX_SETTING_VALUE)
  if (!minimum.ok) return minimum
  const maximum = readWhole('maximum', given.maximum ?? MAX_SETTING_VALUE, minimum.value, MAX_SETTING_VALUE)
  if (!maximum.ok) return maximum
  const defaultValue = readWhole('default', given.default ?? minimum.value, minimum.value, maximum.value)
  if (!defaultValue.ok) return defaultValue
  return good({
    name: String(name),
    default: defaultValue.value,
    minimum: minimum.value,
    maximum: maximum.value,
  })
}

/** Returns the first invalid or duplicate name, or null. */
function invalidName(names: readonly unknown[]): string | null {
  const invalid = names.find(
    (name, i) => typeof name !== 'string' || !NAME.test(name) || names.indexOf(name) < i,
  )
  return invalid === undefined ? null : inBrief(invalid)
}

function declare({ stamp, settings, messages }: OwnDeclaration): Declaration {
  return {
    name: OWN,
    stamp,
    beliefs: [LIVE, SUSPECT, STALE, DEAD, REMOVED],
    check: good,
    answers: () => true,
    parameters: settings.map(({ name, ...bounds }) => number(name, { unit: 'count', ...bounds })),
    messageKinds: messages.map((name) => ({
      name,
      shape: 'letter',
      letter: name.slice(0, 1).toUpperCase(),
      isOwn: true,
    })),
  }
}
