/**
 * A run as the fragment of a link. The scenario travels whole, so that whoever opens the link computes the same run;
 * the digest travels along, so that a difference is seen. What comes in is a stranger's data until it was read.
 */
import { bad, good, type Result } from '../../core/problem.ts'
import { leanScenario, type Registry, readScenario, type Scenario } from '../../core/scenario.ts'
import { type Looks, leanLooks, readLooks } from '../looks.ts'
import { readSpeed, writeSpeed } from '../player/player-state.ts'

/** What a link carries. */
export interface Shared {
  readonly scenario: Scenario
  /** Where the cursor stood. */
  readonly tick: number
  /** How many rounds a second are played; left out, as many as usual, or as were played before. */
  readonly speed?: number | undefined
  /** How it was looked at; what is left out is as it is at first. */
  readonly looks: Partial<Looks>
  /** Of the trace up to the cursor; null when nobody said. */
  readonly digest: string | null
  /** The edition of the rules that the digest goes by; left out, the first. */
  readonly rules?: number
}

/** Longer fragments are refused before anything is decoded, and so none is put into an address. */
export const MAXIMUM_CHARACTERS = 200_000
const PREFIX = '#run='
/** What a fragment begins with that holds the plan of a measurement. */
export const PLAN_PREFIX = '#plan='
/** What one begins with that holds a crowd. */
export const CROWD_PREFIX = '#crowd='

/** The fragment, with its #. What is usual is left out, so that the code for the camera stays small. */
export function writeFragment(
  { scenario, tick, speed, looks, digest, rules }: Shared,
  registry: Registry,
): string {
  const given = { scenario: leanScenario(scenario, registry), tick, speed: writeSpeed(speed), digest, rules }
  const said = Object.entries({ ...given, ...leanLooks(looks) }).filter(([, value]) => value !== null)
  const lean = Object.fromEntries(said)
  return PREFIX + toBase64Url(JSON.stringify(lean))
}

/** Whether a fragment claims to be a run. */
export function isRunFragment(fragment: string): boolean {
  return fragment.startsWith(PREFIX)
}

/** Which dialog of the page a fragment claims to be for; null when it is for none. */
export function dialogOf(fragment: string): 'measure' | 'crowd' | null {
  if (fragment.startsWith(PLAN_PREFIX)) return 'measure'
  return fragment.startsWith(CROWD_PREFIX) ? 'crowd' : null
}

/** Reads a fragment back; never throws. */
export function readFragment(fragment: string, registry: Registry): Result<Shared> {
  if (fragment.length > MAXIMUM_CHARACTERS) return bad('too-long', { maximum: MAXIMUM_CHARACTERS })
  const raw = parseJson(fromBase64Url(fragment.slice(PREFIX.length)))
  return typeof raw === 'object' && raw !== null ? readShared(raw, registry) : bad('not-json')
}

/** Reads what links and files have in common. */
export function readShared(raw: object, registry: Registry): Result<Shared> {
  const given = raw as Partial<Record<keyof Shared, unknown>>
  const { tick: wanted = 0, speed, digest, rules } = given
  // What has no digest was not published, but written by hand.
  const isFirst = digest !== undefined && rules === undefined
  const read = readScenario(given.scenario, registry, isFirst)
  if (!read.ok) return read
  const scenario = read.value
  const tick = readPosition(wanted, 0)
  return good({
    scenario,
    tick,
    speed: readSpeed(speed),
    looks: readLooks(raw, scenario.nodes),
    // It was taken at that position, and would be wrong at any other.
    digest: tick === wanted && isDigest(digest) ? digest : null,
    ...(typeof rules === 'number' ? { rules } : {}),
  })
}

function isDigest(value: unknown): value is string {
  return typeof value === 'string' && /^[0-9a-f]{16}$/.test(value)
}

/** Further than this nobody goes by accident, and whoever were sent there would wait for ever. */
export const FURTHEST_TICK = 10_000_000

/** The position that a stranger's value says, or the furthest there is; `otherwise` when it says none. */
export function readPosition(value: unknown, otherwise: number): number {
  return typeof value === 'number' && value >= 0 ? Math.min(value, FURTHEST_TICK) : otherwise
}

/** The value of a text; null when it is no JSON. */
export function parseJson(text: string | null): unknown {
  try {
    return text === null ? null : JSON.parse(text)
  } catch {
    return null
  }
}

/** A text in letters that an address can hold. */
export function toBase64Url(text: string): string {
  const bytes = new TextEncoder().encode(text)
  let binary = ''
  for (const byte of bytes) binary += String.fromCharCode(byte)
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}

/** The text back; null when it is none. */
export function fromBase64Url(text: string): string | null {
  try {
    const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'))
    return new TextDecoder('utf-8', { fatal: true }).decode(Uint8Array.from(binary, (c) => c.charCodeAt(0)))
  } catch {
    return null
  }
}
