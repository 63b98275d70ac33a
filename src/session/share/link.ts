/**
 * Links. Every kind has the same envelope, `#KIND=` and a JSON object in URL-safe base64. A run's link holds
 * the whole scenario, so that the reader computes the same run, and the digest, so that a mismatch is
 * detected. Under `#KINDz=` the JSON is deflated first. Links are untrusted input.
 */

import { withCurrentComparison, withFormerPreset, withFormerTimeout } from '../../migrations/comparisons.ts'
import { mayDifferSince } from '../../migrations/corrections.ts'
import { readCrowdLink } from '../../migrations/crowd-links.ts'
import { editionIn, IMPLIED_EDITION } from '../../migrations/editions.ts'
import { readStoredScenario } from '../../migrations/scenarios.ts'
import { RULES_EDITION } from '../../sim/core/records/digest.ts'
import { err, ok, type Result } from '../../sim/core/result.ts'
import { type Registry, type Scenario, withoutDefaults } from '../../sim/core/scenario.ts'
import { type PlayerState, readSpeed, writeSpeed } from '../player/player-state.ts'
import { compactViewState, readViewState, type ViewState } from '../view-state.ts'
import { inflate } from './deflate.ts'

/** What Next step kept to when it led to a position: the topic's steps, or all of them. */
export const STEPPING = ['topic', 'all'] as const
export type Stepping = (typeof STEPPING)[number]

/** Returns undefined unless the cursor rests on a step. */
export function steppingOf({ lastMove, playing, followsFocus }: PlayerState): Stepping | undefined {
  if (lastMove !== 'message' || playing) return undefined
  return followsFocus ? 'topic' : 'all'
}

/** A link's contents. */
export interface SharedRun {
  readonly scenario: Scenario
  /** The cursor's position. */
  readonly tick: number
  /** Set if a step is in the spotlight. The position does not tell, since a step may end where a tick does. */
  readonly stepping?: Stepping | undefined
  /** Rounds per second. If absent, the current or default speed applies. */
  readonly speed?: number | undefined
  /** The view state. Omitted fields have their defaults. */
  readonly viewState: Partial<ViewState>
  /** The trace's digest up to the cursor, or null. */
  readonly digest: string | null
  /** The rules edition of the digest. Defaults to the first. */
  readonly rules?: number
}

/** Longer fragments are rejected before decoding, and are never written. */
export const MAXIMUM_CHARACTERS = 200_000
/** Escapes and line breaks make a link longer on its way, so this much is read. */
const MAX_FORWARDED_CHARACTERS = 10 * MAXIMUM_CHARACTERS

/** A run, an experiment's plan, a custom lesson, or a run in the format that large clusters used to have. */
const KINDS = ['run', 'plan', 'ask', 'crowd'] as const
export type LinkKind = (typeof KINDS)[number]

const LINK = /#(?:[^#]*?[&?/!])?(run|plan|ask|crowd)(z?)=(?:3D)?|#(run|plan|ask|crowd)z?\W*$/i
/** A fragment of letters only, which may be a link that was cut inside its kind. */
const LETTERS = /#([a-z]+)[^\w#]*$/i

/** Returns the fragment, including its #, that holds a JSON text. */
export function writeLink(kind: LinkKind, json: string): string {
  let binary = ''
  for (const byte of new TextEncoder().encode(json)) binary += String.fromCharCode(byte)
  return `#${kind}=${toBase64Url(binary)}`
}

export function toBase64Url(binary: string): string {
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}

/** Returns the kind of the link in a fragment, a URL or a message, even if it is damaged; null if none. */
export function linkKindOf(text: string): LinkKind | null {
  return findLink(text)?.kind ?? null
}

/**
 * Returns the object in a link of any kind. Never throws. JSON marks its own end, so whatever was appended
 * to the link can be ignored, and a link without that end was cut short.
 */
export function readLink(text: string): Result<Record<string, unknown>> {
  const tooLong = err('too-long', { maximum: MAXIMUM_CHARACTERS })
  if (text.length > MAX_FORWARDED_CHARACTERS) return tooLong
  const { kind = '', rest = '', isDeflated } = findLink(text) ?? {}
  const [body = ''] = rest.split(/[&?#]/, 1)
  const digits = body.replace(/[^\w+/-]/g, '')
  const maxDigits = MAXIMUM_CHARACTERS - `#${kind}=`.length
  if (digits.length > maxDigits) return tooLong
  const decode = (base64: string): Result<Record<string, unknown>> => {
    if (!isDeflated) return parseObject(fromBase64(base64))
    const maxBytes = (maxDigits * 3) / 4
    const inflated = inflate(fromBase64(base64), maxBytes)
    if (!inflated) return err('link-damaged')
    if (inflated.binary.length > maxBytes)
      return err('link-inflates-too-far', { maximum: MAXIMUM_CHARACTERS })
    const parsed = parseObject(inflated.binary)
    return parsed.ok && !hasChecksum(base64, inflated.checksum) ? err('link-damaged') : parsed
  }
  // A plus is an encoded space, or a digit if the link was made by hand with ordinary base64.
  const read = decode(digits.replace(/[+/]/g, ''))
  const byHand = read.ok ? read : decode(digits)
  return byHand.ok ? byHand : read
}

/** Markdown and mail programs take a `-` or `_` at a link's end for punctuation, so the checksum may lack those. */
function hasChecksum(digits: string, checksum: string): boolean {
  if (fromBase64(digits).includes(checksum)) return true
  // Only a full group of three bytes can end so. The last five digits then depend on the checksum alone.
  const ending = toBase64Url(checksum.padStart(6)).slice(-5)
  const at = digits.lastIndexOf(ending.replace(/[-_]+$/, ''))
  return at >= 0 && fromBase64(digits.slice(0, at) + ending).endsWith(checksum)
}

function findLink(text: string): { kind: LinkKind; rest: string; isDeflated?: boolean } | null {
  const plain = undoForwarding(text.slice(0, MAX_FORWARDED_CHARACTERS))
  const match = LINK.exec(plain)
  if (match === null) {
    // An escaped # and a letter or two are too little to go by.
    const start = text.includes('#') && LETTERS.exec(plain)?.[1]?.toLowerCase()
    const kind = start && KINDS.find((one) => one.startsWith(start))
    return kind ? { kind, rest: '' } : null
  }
  const kind = String(match[1] ?? match[3]).toLowerCase() as LinkKind
  return { kind, rest: plain.slice(match.index + match[0].length), isDeflated: Boolean(match[2]) }
}

/** Each program on the way may have escaped the escapes of the one before. */
const MAX_ESCAPE_DEPTH = 6

/** Undoes percent-encoding and HTML escapes, and removes line breaks, spaces, quoting and non-ASCII. */
export function undoForwarding(text: string): string {
  const character = (code: string, radix: number): string => String.fromCharCode(Number.parseInt(code, radix))
  let plain = text
  for (let depth = 0, before = ''; depth < MAX_ESCAPE_DEPTH && plain !== before; depth++) {
    before = plain
    plain = plain
      .replace(/<w?br ?\/?>|&(?:gt|nbsp|shy);|[^!-=?-~]/gi, '')
      .replace(/&(?:amp;)+/gi, '&')
      .replace(/&#(x?)([\da-f]{1,5});/gi, (_, hex: string, code: string) => character(code, hex ? 16 : 10))
      .replace(/%([\da-f]{2})/gi, (_, code: string) => character(code, 16))
  }
  return plain
}

function fromBase64(digits: string): string {
  // One digit left over holds less than a byte.
  const whole = digits.length % 4 === 1 ? digits.slice(0, -1) : digits
  return atob(whole.replaceAll('-', '+').replaceAll('_', '/'))
}

/** Parses the JSON object that a binary string starts with. */
function parseObject(binary: string): Result<Record<string, unknown>> {
  if (!/^\s*(\{|$)/.test(binary)) return err('link-damaged')
  const end = endOfObject(binary)
  if (end === null) return err('link-cut-short')
  try {
    const bytes = Uint8Array.from(binary.slice(0, end), (byte) => byte.charCodeAt(0))
    return ok(JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytes)))
  } catch {
    return err('link-damaged')
  }
}

/** Returns the position after the brace that closes the first one; null if there is none. */
function endOfObject(json: string): number | null {
  let depth = 0
  let isInString = false
  for (let at = 0; at < json.length; at++) {
    const character = json[at]
    if (character === '"') isInString = !isInString
    else if (isInString) {
      if (character === '\\') at++
    } else if (character === '{') depth++
    else if (character === '}' && --depth === 0) return at + 1
  }
  return null
}

/** Returns a run's fragment. Defaults are omitted to keep the QR code small. */
export function writeFragment(
  { scenario, tick, stepping, speed, viewState, digest, rules = RULES_EDITION }: SharedRun,
  registry: Registry,
): string {
  const given = {
    scenario: withoutDefaults(scenario, registry),
    tick,
    stepping,
    speed: writeSpeed(speed),
    digest,
    rules,
  }
  const entries = Object.entries({ ...given, ...compactViewState(viewState) }).filter(
    ([, value]) => value !== null,
  )
  const compact = Object.fromEntries(entries)
  return writeLink('run', JSON.stringify(compact))
}

/** Whether a fragment holds a run. */
export function isRunFragment(fragment: string): boolean {
  const kind = linkKindOf(fragment)
  return kind === 'run' || kind === 'crowd'
}

/** Parses a run's fragment. Never throws. */
export function readFragment(fragment: string, registry: Registry): Result<SharedRun> {
  const raw = readLink(fragment)
  if (!raw.ok) return raw
  return (linkKindOf(fragment) === 'crowd' ? readCrowdLink : readShared)(raw.value, registry)
}

/** Reads the fields common to links and files. */
export function readShared(raw: object, registry: Registry): Result<SharedRun> {
  const given = raw as Partial<Record<keyof SharedRun, unknown>>
  const { tick: wanted = 0, speed, digest } = given
  const rules = editionIn(given) ?? IMPLIED_EDITION
  const read = readStoredScenario(given.scenario, registry, rules)
  if (!read.ok) return read
  const scenario = read.value
  const tick = readPosition(wanted, 0)
  const stepping = STEPPING.find((one) => one === given.stepping)
  const viewState = readViewState(withCurrentComparison(raw, scenario), scenario.nodes)
  const twin = viewState.twin && withFormerPreset(viewState.twin, rules)
  return ok({
    scenario,
    tick,
    ...(stepping && { stepping }),
    speed: readSpeed(speed),
    viewState: twin ? { ...viewState, twin: withFormerTimeout(twin, scenario, rules, registry) } : viewState,
    // The digest is only valid at its original position.
    digest: tick === wanted && isDigest(digest) ? digest : null,
    rules,
  })
}

function isDigest(value: unknown): value is string {
  return typeof value === 'string' && /^[0-9a-f]{16}$/.test(value)
}

/** Nobody gets this far by accident, and a link to a later tick would take too long to open. */
export const FURTHEST_TICK = 10_000_000

/** Validates an untrusted position and clamps it. Returns `fallback` if it is invalid. */
export function readPosition(value: unknown, fallback: number): number {
  return typeof value === 'number' && value >= 0 ? Math.min(value, FURTHEST_TICK) : fallback
}

/**
 * Checks a run against the digest that was shared with it. A mismatch is an error, with a separate code if
 * the link used other rules. Nothing is compared if the user cancelled the seek or acted in the meantime.
 */
export function checkSharedDigest(
  here: SharedRun,
  { scenario, tick, digest: expected, rules }: SharedRun,
): Result<SharedRun> {
  const { digest } = here
  if (here.tick !== tick || here.scenario !== scenario) return ok(here)
  const isCompared = expected !== null && digest !== null
  if (isCompared && digest !== expected)
    return err(rules === here.rules ? 'other-digest' : 'other-rules', { digest, expected })
  // A digest vouches only for the run up to the cursor, and a large cluster has none.
  return mayDifferSince(rules, scenario, isCompared ? tick : 0) ? err('corrected-rules') : ok(here)
}
