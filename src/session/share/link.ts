/**
 * Encodes a run as a URL fragment. The link holds the whole scenario, so that the reader computes the same
 * run, and the digest, so that a mismatch is detected. Links are untrusted input.
 */
import { err, ok, type Result } from '../../sim/core/result.ts'
import { type Registry, readScenario, type Scenario, withoutDefaults } from '../../sim/core/scenario.ts'
import { readSpeed, writeSpeed } from '../player/player-state.ts'
import { compactViewState, readViewState, type ViewState } from '../view-state.ts'

/** A link's contents. */
export interface SharedRun {
  readonly scenario: Scenario
  /** The cursor's position. */
  readonly tick: number
  /** Rounds per second. If absent, the current or default speed applies. */
  readonly speed?: number | undefined
  /** The view state. Omitted fields have their defaults. */
  readonly looks: Partial<ViewState>
  /** The trace's digest up to the cursor, or null. */
  readonly digest: string | null
  /** The rules edition of the digest. Defaults to the first. */
  readonly rules?: number
}

/** Longer fragments are rejected before decoding, and are never written. */
export const MAXIMUM_CHARACTERS = 200_000
const PREFIX = '#run='
/** The prefix of an experiment plan's fragment. */
export const PLAN_PREFIX = '#plan='
/** The prefix of a large cluster's fragment. */
export const CROWD_PREFIX = '#crowd='

/** Returns the fragment, including its #. Defaults are omitted to keep the QR code small. */
export function writeFragment(
  { scenario, tick, speed, looks, digest, rules }: SharedRun,
  registry: Registry,
): string {
  const given = {
    scenario: withoutDefaults(scenario, registry),
    tick,
    speed: writeSpeed(speed),
    digest,
    rules,
  }
  const entries = Object.entries({ ...given, ...compactViewState(looks) }).filter(
    ([, value]) => value !== null,
  )
  const compact = Object.fromEntries(entries)
  return PREFIX + toBase64Url(JSON.stringify(compact))
}

/** Whether a fragment has a run's prefix. */
export function isRunFragment(fragment: string): boolean {
  return fragment.startsWith(PREFIX)
}

/** Returns the dialog that a fragment's prefix selects, or null. */
export function dialogOf(fragment: string): 'measure' | 'crowd' | null {
  if (fragment.startsWith(PLAN_PREFIX)) return 'measure'
  return fragment.startsWith(CROWD_PREFIX) ? 'crowd' : null
}

/** Parses a fragment. Never throws. */
export function readFragment(fragment: string, registry: Registry): Result<SharedRun> {
  if (fragment.length > MAXIMUM_CHARACTERS) return err('too-long', { maximum: MAXIMUM_CHARACTERS })
  const raw = parseJson(fromBase64Url(fragment.slice(PREFIX.length)))
  return typeof raw === 'object' && raw !== null ? readShared(raw, registry) : err('not-json')
}

/** Reads the fields common to links and files. */
export function readShared(raw: object, registry: Registry): Result<SharedRun> {
  const given = raw as Partial<Record<keyof SharedRun, unknown>>
  const { tick: wanted = 0, speed, digest, rules } = given
  // A link without a digest was written by hand, not published under the first rules.
  const isFirst = digest !== undefined && rules === undefined
  const read = readScenario(given.scenario, registry, isFirst)
  if (!read.ok) return read
  const scenario = read.value
  const tick = readPosition(wanted, 0)
  return ok({
    scenario,
    tick,
    speed: readSpeed(speed),
    looks: readViewState(raw, scenario.nodes),
    // The digest is only valid at its original position.
    digest: tick === wanted && isDigest(digest) ? digest : null,
    ...(typeof rules === 'number' ? { rules } : {}),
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

/** Parses JSON. Returns null if it is invalid. */
export function parseJson(text: string | null): unknown {
  try {
    return text === null ? null : JSON.parse(text)
  } catch {
    return null
  }
}

/** Encodes text as URL-safe base64. */
export function toBase64Url(text: string): string {
  const bytes = new TextEncoder().encode(text)
  let binary = ''
  for (const byte of bytes) binary += String.fromCharCode(byte)
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}

/** Decodes URL-safe base64. Returns null if it is invalid. */
export function fromBase64Url(text: string): string | null {
  try {
    const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'))
    return new TextDecoder('utf-8', { fatal: true }).decode(Uint8Array.from(binary, (c) => c.charCodeAt(0)))
  } catch {
    return null
  }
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
  const isSame = here.tick === tick && here.scenario === scenario
  if (!isSame || expected === null || digest === null || digest === expected) return ok(here)
  return err(rules === here.rules ? 'other-digest' : 'other-rules', { digest, expected })
}
