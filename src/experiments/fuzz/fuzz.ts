/**
 * The fuzzer behind the `storm` command. It checks every invariant on random clusters with random faults,
 * shrinks each violation and reports it as a link.
 */
import { digestHex, EMPTY_DIGEST, foldDigest } from '../../sim/core/digest.ts'
import { withoutDefaults } from '../../sim/core/scenario.ts'
import { type EngineRegistry, LOCAL_REGISTRY } from '../../sim/engine/registry.ts'
import type { Invariant } from '../../sim/invariants/invariant.ts'
import { INVARIANTS } from '../../sim/invariants/registry.ts'
import type { OnProgress } from '../progress.ts'
import { coverageOf, FALSE_ALARM, HEALED, RECOVERY } from './coverage.ts'
import { checkFuzzCase, type FuzzCase, generateFuzzCase, shrink } from './fuzz-case.ts'

/** A violated invariant, with a minimal set of faults. */
export interface Counterexample {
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
  /** The combined digest of all runs. */
  readonly digest: string
  /** The number of runs in which each fault kind took effect and each outcome occurred. */
  readonly happened: Readonly<Record<string, number>>
  /** Fault kinds and outcomes that never occurred, which means coverage was too low. */
  readonly missing: readonly string[]
  readonly broken: readonly Counterexample[]
}

/** The fuzzer stops after this many violations, since more would add nothing. */
const MAX_BROKEN = 20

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
  const wanted = [...registry.faults.map(({ kind }) => kind), FALSE_ALARM, RECOVERY, HEALED]
  const happened = new Map(wanted.map((what) => [what, 0]))
  const broken: Counterexample[] = []
  let digest = EMPTY_DIGEST
  for (let number = 0; number < schedules && broken.length < MAX_BROKEN; number++) {
    const schedule = generateFuzzCase(seed, number, registry)
    const { played, breach } = checkFuzzCase(schedule, registry, invariants)
    onProgress?.(number + 1, schedules)
    if (breach) {
      const minimal = shrink(schedule, registry, invariants, breach.law)
      broken.push(describe(number, minimal, checkFuzzCase(minimal, registry, invariants).breach ?? breach))
      continue
    }
    const last = played.chunks.at(-1)?.digest ?? EMPTY_DIGEST
    digest = foldDigest(digest, Uint32Array.of(last.high, last.low))
    for (const what of coverageOf(played)) happened.set(what, (happened.get(what) ?? 0) + 1)
  }
  const missing = wanted.filter((what) => happened.get(what) === 0)
  return {
    schedules,
    seed,
    digest: digestHex(digest),
    happened: Object.fromEntries(happened),
    missing,
    broken,
  }
}

function describe(
  number: number,
  schedule: FuzzCase,
  { law, message, tick }: { readonly law: string; readonly message: string; readonly tick: number },
): Counterexample {
  return {
    law,
    message,
    schedule: number,
    faults: schedule.scenario.actions.length,
    link: fuzzCaseLink(schedule, tick),
  }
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
  }
  return `#run=${Buffer.from(JSON.stringify(shared)).toString('base64url')}`
}
