/** Large clusters used to have links of their own, `#crowd=`, which count in rounds. */
import { ok, type Result } from '../sim/core/result.ts'
import type { Registry, Scenario } from '../sim/core/scenario.ts'
import { LAST_UNNAMED_EDITION } from './editions.ts'
import { readStoredScenario } from './scenarios.ts'

/** The 16-bit timestamps of a large cluster run out after this many rounds. */
const MAX_ROUNDS = 65_536

/** What such a link holds, as a run's link has it. */
interface CrowdRun {
  readonly scenario: Scenario
  readonly tick: number
  readonly digest: null
  readonly viewState: {
    readonly focus: number
    readonly selected: number | null
    readonly followed: { member: number; stamp: number; next: true; round: number } | null
  }
}

/** Validates the object in such a link. A mark is a round at which the user followed an update. */
export function readCrowdLink(raw: Record<string, unknown>, registry: Registry): Result<CrowdRun> {
  const read = readStoredScenario(raw.scenario, registry, LAST_UNNAMED_EDITION)
  if (!read.ok) return read
  const scenario = read.value
  const roundIn = (value: unknown): number => indexBelow(value, MAX_ROUNDS) ?? 0
  const round = roundIn(raw.round)
  const member = indexBelow(raw.member, scenario.nodes) ?? 0
  const marks = Array.isArray(raw.marks) ? raw.marks.map(roundIn) : []
  const mark = marks.reduce((last, one) => (one < round ? Math.max(last, one) : last), 0)
  const viewState: CrowdRun['viewState'] = {
    focus: member,
    selected: indexBelow(raw.close, scenario.nodes),
    followed: mark > 0 ? { member, stamp: 0, next: true, round: mark } : null,
  }
  return ok({ scenario, tick: round * scenario.params.ticksPerRound, viewState, digest: null })
}

function indexBelow(value: unknown, limit: number): number | null {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < limit ? value : null
}
