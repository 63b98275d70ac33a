/**
 * The fuzzer behind the `storm` command. It checks every invariant on random clusters with random faults,
 * shrinks each violation and reports it as a link.
 */

import type { ActiveFault } from '../../sim/core/actions/active-fault.ts'
import { isSuspectedOrFailed, LIVE, REMOVED } from '../../sim/core/members/belief.ts'
import { inMemberSet } from '../../sim/core/members/member-set.ts'
import {
  type Digest,
  digestHex,
  EMPTY_DIGEST,
  foldDigest,
  RULES_EDITION,
} from '../../sim/core/records/digest.ts'
import { faultReasonCode, LINK_COPY } from '../../sim/core/records/event.ts'
import { type Action, withoutDefaults } from '../../sim/core/scenario.ts'
import { type EngineRegistry, LOCAL_REGISTRY } from '../../sim/engine/registry.ts'
import {
  endTickOf,
  type FinishedRun,
  faultScheduleOf,
  firstFrameOf,
  type Invariant,
  visitEvents,
} from '../../sim/invariants/invariant.ts'
import { INVARIANTS } from '../../sim/invariants/registry.ts'
import { type Frame, foldFrame, isRunning } from '../../sim/trace/frame.ts'
import { isConverged } from '../../sim/trace/queries/detection.ts'
import type { OnProgress } from '../progress.ts'
import { checkFuzzCase, type FuzzCase, generateFuzzCase, shrink, withRandomCalls } from './fuzz-case.ts'

/** A violated invariant, with a minimal set of faults. */
interface Counterexample {
  /** The invariant's name. The key is public. */
  readonly law: string
  readonly message: string
  /** The number of the fuzz case that violated it. */
  readonly schedule: number
  readonly faults: number
  /** Opens the page at the round of the violation. */
  readonly link: string
}

export interface FuzzReport {
  readonly schedules: number
  readonly seed: number
  /** The combined digest of all runs without calls. */
  readonly digest: string
  /** The number of runs in which each fault kind took effect and each outcome occurred. */
  readonly happened: Readonly<Record<string, number>>
  /** Fault kinds and outcomes that never occurred, which means coverage was too low. */
  readonly missing: readonly string[]
  readonly broken: readonly Counterexample[]
}

/** The fuzzer stops after this many violations, since more would add nothing. */
const MAX_BROKEN = 20
/** One case in this many is run again with calls. */
const CALLS_EVERY = 4

/** Whether there was no violation and coverage was complete. */
export function fuzzPassed({ broken, missing }: FuzzReport): boolean {
  return broken.length === 0 && missing.length === 0
}

/** Runs the first `schedules` fuzz cases of a seed. */
export function runFuzzer(
  seed: number,
  schedules: number,
  registry: EngineRegistry = LOCAL_REGISTRY,
  invariants: readonly Invariant[] = INVARIANTS,
  onProgress?: OnProgress,
): FuzzReport {
  const required = [...registry.faults.map(({ kind }) => kind), FALSE_ALARM, RECOVERY, HEALED]
  const happened = new Map(required.map((what) => [what, 0]))
  const broken: Counterexample[] = []
  let digest = EMPTY_DIGEST
  const count = (what: string): unknown => happened.set(what, (happened.get(what) ?? 0) + 1)
  /** Returns the run, or reports its violation and returns null. */
  const check = (number: number, schedule: FuzzCase): FinishedRun | null => {
    const { played, violation } = checkFuzzCase(schedule, registry, invariants)
    if (violation) {
      const minimal = shrink(schedule, registry, invariants, violation.invariant)
      const { invariant, message, tick } = checkFuzzCase(minimal, registry, invariants).violation ?? violation
      const faults = minimal.scenario.actions.length
      broken.push({ law: invariant, message, schedule: number, faults, link: fuzzCaseLink(minimal, tick) })
    }
    return played
  }
  for (let number = 0; number < schedules && broken.length < MAX_BROKEN; number++) {
    const schedule = generateFuzzCase(seed, number, registry)
    const played = check(number, schedule)
    onProgress?.(number + 1, schedules)
    if (played === null) continue
    const last = lastDigest(played)
    digest = foldDigest(digest, Uint32Array.of(last.high, last.low))
    for (const what of coverageOf(played)) count(what)

    const withCalls = number % CALLS_EVERY === 0 ? withRandomCalls(schedule, registry) : null
    const called = withCalls && check(number, withCalls)
    if (called && digestHex(lastDigest(called)) !== digestHex(last)) count('call')
  }
  const missing = required.filter((what) => happened.get(what) === 0)
  return {
    schedules,
    seed,
    digest: digestHex(digest),
    happened: Object.fromEntries(happened),
    missing,
    broken,
  }
}

function lastDigest({ chunks }: FinishedRun): Digest {
  return chunks.at(-1)?.digest ?? EMPTY_DIGEST
}

/** Returns the URL fragment that opens a fuzz case at the round containing `tick`. */
export function fuzzCaseLink({ scenario }: FuzzCase, tick: number): string {
  const ticksPerRound = scenario.params.ticksPerRound
  const shared = {
    scenario: withoutDefaults(scenario, LOCAL_REGISTRY),
    tick: Math.floor(tick / ticksPerRound) * ticksPerRound,
    selected: null,
    view: 'graph',
    digest: null,
    rules: RULES_EDITION,
  }
  return `#run=${Buffer.from(JSON.stringify(shared)).toString('base64url')}`
}

// Fuzz coverage, read from the trace. A fault counts only if it had an effect, not if it was merely
// scheduled.

const FALSE_ALARM = 'false alarm'
const RECOVERY = 'recovery'
const HEALED = 'healed partition'

/** Returns the fault kinds that took effect in a run, and which of the outcomes above occurred. */
function coverageOf(run: FinishedRun): ReadonlySet<string> {
  const happened = new Set<string>()
  const activeFaults = faultScheduleOf(run).activeFaults
  const evidence = collectEvidence(run, happened)
  for (const activeFault of activeFaults)
    if (tookEffect(activeFault, activeFaults, evidence, endTickOf(run))) happened.add(activeFault.fault.kind)
  if (activeFaults.some((activeFault) => isHealed(activeFault, run))) happened.add(HEALED)
  return happened
}

/** The evidence of faults in a trace. */
interface Evidence {
  /** Keyed by `tick/what/node` or `tick/what/from/seq`. */
  readonly events: ReadonlySet<string>
  /** The tick, sender and receiver of each message. */
  readonly sends: readonly { readonly tick: number; readonly from: number; readonly to: number }[]
  readonly dropReasons: ReadonlySet<number>
  readonly copies: boolean
  readonly garbled: boolean
}

function collectEvidence(run: FinishedRun, happened: Set<string>): Evidence {
  const events = new Set<string>()
  const sends: { tick: number; from: number; to: number }[] = []
  const dropReasons = new Set<number>()
  const frozen = new Set<number>()
  const up = new Set<number>()
  let copies = false
  let garbled = false
  visitEvents(run, {
    up(tick, node) {
      up.add(node)
      events.add(`${tick}/up/${node}`)
    },
    down(tick, node) {
      up.delete(node)
      frozen.delete(node)
      events.add(`${tick}/down/${node}`)
    },
    froze(tick, node) {
      frozen.add(node)
      events.add(`${tick}/froze/${node}`)
    },
    resumed(tick, node) {
      frozen.delete(node)
      events.add(`${tick}/resumed/${node}`)
    },
    drop: (_tick, _from, _seq, _to, reason) => dropReasons.add(reason),
    cell: (tick, node) => events.add(`${tick}/cell/${node}`),
    moved: (tick, from, seq) => events.add(`${tick}/moved/${from}/${seq}`),
    copied: (tick, from) => events.add(`${tick}/copied/${from}`),
    garbled(tick, from, seq) {
      garbled = true
      events.add(`${tick}/garbled/${from}/${seq}`)
    },
    send(tick, from, seq, to) {
      if (seq >= LINK_COPY) copies = true
      sends.push({ tick, from, to })
    },
    judge(tick, observer, subject, from, to) {
      if (to === REMOVED) events.add(`${tick}/removes/${observer}/${subject}`)
      if (!up.has(subject) || frozen.has(subject)) return
      if (from === LIVE && isSuspectedOrFailed(to)) happened.add(FALSE_ALARM)
      if (isSuspectedOrFailed(from) && to === LIVE) happened.add(RECOVERY)
    },
  })
  return { events, sends, dropReasons, copies, garbled }
}

/** Whether a fault had any effect. */
function tookEffect(
  { action, fault, from, until }: ActiveFault,
  activeFaults: readonly ActiveFault[],
  evidence: Evidence,
  end: number,
): boolean {
  const { at } = action
  const saw = (what: string): boolean => evidence.events.has(`${at}/${what}`)
  switch (fault.category) {
    case 'process': {
      const change = fault.change(action)
      const { does, node } = change
      if (does === 'remove') return saw(`removes/${node}/${change.member}`)
      if (does === 'write') return saw(`cell/${node}`)
      if (does === 'freeze') return saw(`froze/${node}`)
      if (does === 'thaw') return saw(`resumed/${node}`)
      return saw(`${does === 'restart' || does === 'join' ? 'up' : 'down'}/${node}`)
    }
    case 'slowdown':
    case 'clock':
      return until > from && from < end
    case 'omission':
      return evidence.dropReasons.has(faultReasonCode(fault.kind))
    case 'delay':
      return evidence.sends.some(
        ({ tick, ...link }) => tick >= from && tick < until && concerns(action, link),
      )
    case 'duplication':
      return evidence.copies
    case 'corruption':
      return evidence.garbled
    case 'message': {
      const { does } = fault.touch(action)
      const name = `${action.from}/${action.seq}`
      if (does === 'drop') return evidence.dropReasons.has(faultReasonCode(fault.kind))
      if (does === 'duplicate') return saw(`copied/${action.from}`)
      return saw(`${does === 'flip' ? 'garbled' : 'moved'}/${name}`)
    }
    case 'choice':
      return false
    case 'recovery':
      return activeFaults.some(
        (other) => other.until === at && other.from < at && fault.ends?.(action, other.action, other.fault),
      )
  }
}

/** Whether a link fault applies to a message between two nodes. */
function concerns(action: Action, { from, to }: { readonly from: number; readonly to: number }): boolean {
  if (typeof action.members === 'string')
    return inMemberSet(action.members, from) !== inMemberSet(action.members, to)
  return inMemberSet(String(action.from), from) && inMemberSet(String(action.to), to)
}

/**
 * Whether the two sides suspected each other when a partition ended, and had converged by the end of the run.
 */
function isHealed({ action, fault, until }: ActiveFault, run: FinishedRun): boolean {
  if (fault.kind !== 'partition' || until >= endTickOf(run)) return false
  const members = String(action.members)
  if (!hasSuspicionAcross(frameAt(run, until), members)) return false
  const last = frameAt(run, endTickOf(run))
  return isConverged(last) && !hasSuspicionAcross(last, members)
}

function hasSuspicionAcross(frame: Frame, members: string): boolean {
  const { nodes, beliefs } = frame
  for (let observer = 0; observer < nodes; observer++)
    for (let subject = 0; subject < nodes; subject++)
      if (
        inMemberSet(members, observer) !== inMemberSet(members, subject) &&
        isRunning(frame, observer) &&
        isRunning(frame, subject) &&
        isSuspectedOrFailed(beliefs[observer * nodes + subject] as number)
      )
        return true
  return false
}

function frameAt(run: FinishedRun, tick: number): Frame {
  const { scenario, chunks } = run
  const ticksPerRound = scenario.params.ticksPerRound
  const frame = firstFrameOf(run)
  for (const { round, words } of chunks)
    if (round * ticksPerRound < tick) foldFrame(frame, words, Math.min(tick, (round + 1) * ticksPerRound))
  return frame
}
