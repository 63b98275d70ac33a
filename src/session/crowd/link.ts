/** Encodes a large cluster as a URL fragment that opens at the same round and focus member. */
import { err, ok, type Result } from '../../sim/core/result.ts'
import { type Registry, readScenario, withoutDefaults } from '../../sim/core/scenario.ts'
import { readLink, writeLink } from '../share/link.ts'
import type { CrowdView } from './state.ts'

/** The contents of a large cluster's link. */
export interface SharedCrowd {
  readonly view: CrowdView
  readonly round: number
}

/**
 * After this many rounds the 16-bit timestamp numbers run out. It also bounds the wait when opening a link.
 */
const MAX_ROUNDS = 65_536
const MAX_MARKS = 100

/** Returns the fragment, including its #. */
export function writeCrowd({ view, round }: SharedCrowd, registry: Registry): string {
  const { scenario, member, close, marks } = view
  const compact = {
    scenario: withoutDefaults(scenario, registry),
    member,
    round,
    marks: marks.slice(-MAX_MARKS),
  }
  return writeLink('crowd', JSON.stringify(close === null ? compact : { ...compact, close }))
}

/** Parses a fragment. Never throws. */
export function readCrowd(fragment: string, registry: Registry): Result<SharedCrowd> {
  const link = readLink(fragment)
  if (!link.ok) return link
  const raw = link.value
  const scenario = readScenario(raw.scenario, registry)
  if (!scenario.ok) return scenario
  // Scripted nodes keep full member lists, which do not fit in memory for thousands.
  if (scenario.value.code !== undefined) return err('unknown-parameter', { name: 'code' })
  const { nodes } = scenario.value
  const close = wholeBelow(nodes, raw.close)
  const given = Array.isArray(raw.marks) ? raw.marks.slice(0, MAX_MARKS) : []
  const marks = new Set([0, ...given.flatMap((mark) => wholeBelow(MAX_ROUNDS, mark) ?? [])])
  return ok({
    view: {
      scenario: scenario.value,
      member: wholeBelow(nodes, raw.member) ?? 0,
      close,
      marks: [...marks].sort((a, b) => a - b),
    },
    round: wholeBelow(MAX_ROUNDS, raw.round) ?? 0,
  })
}

function wholeBelow(limit: number, value: unknown): number | null {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < limit ? value : null
}
