/**
 * Runs a script for a test, and records what can be seen from outside it: the member lists and the messages. A trace
 * would not do, because it has neither the bodies of messages nor the stamps of removed members.
 */

import { createReporter, type RunReport } from '../../../analysis/run.ts'
import { ABSENT, type Members } from '../../../sim/core/members/belief.ts'
import { ROUND_MS, TICKS_PER_ROUND } from '../../../sim/core/parameters/cluster-parameters.ts'
import type { Params } from '../../../sim/core/parameters/parameter.ts'
import type { Message } from '../../../sim/core/protocol.ts'
import { readScenario, type Scenario } from '../../../sim/core/scenario.ts'
import { clockAt } from '../../../sim/core/time/clock.ts'
import { type Diagnostic, unpackDiagnostic } from '../../../sim/core/user-code/diagnostic.ts'
import { readStorm } from '../../../sim/core/user-code/message-storm.ts'
import { type MemoryBudget, MIN_LIMIT_BYTES, THREAD_BUDGET } from '../../../sim/engine/memory-budget.ts'
import { createNodeRecorder, type NodeRecorder } from '../../../sim/engine/node/node-recorder.ts'
import { LOCAL_REGISTRY } from '../../../sim/engine/registry.ts'
import type { Checkpoint } from '../../../sim/engine/traced/checkpoint.ts'
import { createLocalEngine, type LocalEngine } from '../../../sim/engine/traced/local-engine.ts'
import type { Chunk } from '../../../sim/engine/traced/trace-writer.ts'

/** A cluster to run the script in. */
export interface Setup {
  readonly nodes: number
  readonly seconds: number
  readonly params?: Params
  readonly actions?: readonly object[]
  /** Set if only the end matters. Of the earlier steps, only each node's last is kept. */
  readonly lastSeconds?: number
  /** The run fails once a node has sent more messages than this. */
  readonly maxSent?: number
}

/** What a node holds about another member. */
export interface Entry {
  readonly tick: number
  readonly node: number
  readonly member: number
  readonly belief: number
  /** The age of its timestamp. Infinity if it has none. */
  readonly ageMs: number
}

/** One concrete thing that went wrong. */
export type Finding = { readonly tick: number; readonly node: number } & (
  | ({
      readonly code: 'unheard' | 'undetected' | 'accused' | 'misjudged' | 'kept' | 'dropped' | 'gossiped'
    } & Entry)
  | { readonly code: 'unmerged'; readonly member: number; readonly expected: number; readonly actual: number }
  | { readonly code: 'fanout' | 'few-peers'; readonly expected: number; readonly actual: number }
  | { readonly code: 'storm' | 'traffic' | 'memory'; readonly limit: number }
  | { readonly code: 'error'; readonly diagnostic: Diagnostic }
)

/** Ends a test. */
export class TestFailure extends Error {
  readonly scenario: Scenario
  readonly finding: Finding

  constructor(scenario: Scenario, finding: Finding) {
    super(finding.code)
    this.scenario = scenario
    this.finding = finding
  }
}

/** Throws a `TestFailure` unless the script passes. `play` runs the script, and `seed` varies the faults. */
export type Test = (play: (setup: Setup) => TestRun, seed?: number) => void

/** A node's start, wake-up or reading of a message, with its member list afterwards. */
interface Step {
  readonly tick: number
  readonly node: number
  readonly stamps: readonly number[]
  readonly beliefs: readonly number[]
  /** The stamps in the message that it read, by member. */
  readonly received: readonly number[] | undefined
  readonly sent: { readonly to: number; readonly stamps: readonly number[] }[]
}

export interface TestRun {
  readonly scenario: Scenario
  readonly report: RunReport
  /** How many messages each node has sent. */
  readonly sentCounts: readonly number[]
  /** In the order of their ticks. */
  readonly steps: readonly Step[]
  /** Returns the entries that match at the end of each tick, earliest first. A killed node has none. */
  entries(matches: (entry: Entry) => boolean, fromTick?: number): Entry[]
}

const TIME_BASE = { roundMs: ROUND_MS.default as number, ticksPerRound: TICKS_PER_ROUND.default as number }

export const TICKS_PER_SECOND = (1000 / TIME_BASE.roundMs) * TIME_BASE.ticksPerRound

/** For up to six nodes, which send 180 if they flood every heartbeat. The engine's own limit takes seconds to reach. */
const MAX_MESSAGES_PER_ROUND = 2000

/** Stops large bodies at a fixed size, so that a mark does not depend on the machine's memory. */
const BUDGET: MemoryBudget = { limitBytes: MIN_LIMIT_BYTES, isExhausted: () => true }

/** The interpreter counts a state's entries, but not its characters. More than these run only while memory lasts. */
const SAFE_CHARACTERS = 50_000_000
const BYTES_PER_CHARACTER = 2
/** A checkpoint copies every string, and a script's tests keep about ten checkpoints. */
const MAX_COPIED_CHARACTERS = SAFE_CHARACTERS / 10
const ROUNDS_PER_MEMORY_CHECK = 4

/** Fixed, so that everyone gets the same cases and can discuss them. */
export const DEFAULT_SEED = 1

/** Returns a node's entries about the others. A list lasts until the node's next step, so `tick` may be later. */
export function entriesOf({ node, stamps, beliefs }: Step, tick: number): Entry[] {
  const nowMs = clockAt(tick, TIME_BASE)
  return beliefs
    .map((belief, member) => ({ tick, node, member, belief, ageMs: nowMs - (stamps[member] ?? ABSENT) }))
    .filter(({ member }) => member !== node)
}

export function isKilled({ actions }: Scenario, node: number, tick: number): boolean {
  const latest = actions.findLast(
    (action) =>
      action.node === node && action.at <= tick && (action.kind === 'kill' || action.kind === 'restart'),
  )
  return latest?.kind === 'kill'
}

/** Fails the test if there is such an entry. */
export function forbid(run: TestRun, code: Extract<Finding, Entry>['code'], [entry]: readonly Entry[]): void {
  if (entry) throw new TestFailure(run.scenario, { code, ...entry })
}

/** A run just before its first fault. One script's other runs of that cluster are the same so far, and go on from it. */
export interface SharedStart {
  readonly cluster: string
  readonly tick: number
  readonly checkpoint: Checkpoint
  readonly chunks: readonly Chunk[]
  readonly sentCounts: readonly number[]
}

/**
 * Runs the script of `source` on every node of a setup.
 * @throws a `TestFailure` if a node crashes, or sends or stores too much.
 */
export function runSetup(
  source: Scenario,
  setup: Setup,
  seed = DEFAULT_SEED,
  starts: SharedStart[] = [],
): TestRun {
  const scenario = scenarioOf(source, setup, seed)
  const { nodes, seconds, lastSeconds = seconds, maxSent = Number.POSITIVE_INFINITY } = setup
  const endTick = seconds * TICKS_PER_SECOND
  const rounds = endTick / TIME_BASE.ticksPerRound
  const firstLoggedTick = endTick - lastSeconds * TICKS_PER_SECOND
  const { steps, recordOf } = createStepLog(nodes, firstLoggedTick)
  const cluster = JSON.stringify([nodes, setup.params, setup.maxSent])
  const sharedTick = Math.min(firstLoggedTick, ...scenario.actions.map(({ at }) => at))
  const [start] = starts
    .filter((one) => one.cluster === cluster && one.tick <= sharedTick)
    .sort((a, b) => b.tick - a.tick)
  const limit = Math.round(MAX_MESSAGES_PER_ROUND * Math.max(1, (nodes * nodes) / (6 * 6)))
  const sentCounts: number[] = start ? [...start.sentCounts] : Array(nodes).fill(0)
  let lastSend = { tick: 0, node: 0 }
  const storm = (): TestFailure => new TestFailure(scenario, { code: 'storm', ...lastSend, limit })
  let messages = 0
  const onTransmit = ({ from, sentTick }: Message): void => {
    lastSend = { tick: sentTick, node: from }
    sentCounts[from] = (sentCounts[from] ?? 0) + 1
    if (++messages > limit) throw storm()
    if (sentCounts[from] > maxSent)
      throw new TestFailure(scenario, { code: 'traffic', ...lastSend, limit: maxSent })
  }
  const engine = createLocalEngine({
    scenario,
    registry: { ...LOCAL_REGISTRY, budget: BUDGET },
    recordOf,
    onTransmit,
    forgetsCrashed: true,
    from: start?.checkpoint,
  })
  const chunks = [...(start?.chunks ?? [])]
  for (let round = chunks.length + 1; round <= rounds; round++) {
    messages = 0
    try {
      chunks.push(...engine.run(round * TIME_BASE.ticksPerRound))
    } catch (error) {
      throw readStorm(error) ? storm() : error
    }
    const finding = findCrash(engine) ?? findOverflow(engine, round)
    if (finding) throw new TestFailure(scenario, finding)
    const tick = round * TIME_BASE.ticksPerRound
    if (tick === sharedTick && charactersIn(statesOf(engine)) <= MAX_COPIED_CHARACTERS)
      starts.push({
        cluster,
        tick,
        checkpoint: engine.checkpoint(),
        chunks: [...chunks],
        sentCounts: [...sentCounts],
      })
  }
  // The engine runs one node for several ticks before it runs the next.
  steps.sort((a, b) => a.tick - b.tick)
  return {
    scenario,
    steps,
    sentCounts,
    get report() {
      const reporter = createReporter(scenario)
      reporter.read(chunks)
      return reporter.report(rounds)
    },
    entries(matches, fromTick = 0) {
      const found: Entry[] = []
      const latest = new Map<number, Step>()
      for (let tick = fromTick, next = 0; tick < endTick; tick++) {
        for (let step = steps[next]; step && step.tick <= tick; step = steps[++next])
          latest.set(step.node, step)
        for (const [node, step] of latest)
          if (!isKilled(scenario, node, tick)) found.push(...entriesOf(step, tick).filter(matches))
      }
      return found
    },
  }
}

function findCrash({ crashes: [crash] }: LocalEngine): Finding | null {
  const diagnostic = crash && unpackDiagnostic(crash.message)
  return diagnostic ? { code: 'error', tick: crash.tick, node: crash.nodes[0] ?? 0, diagnostic } : null
}

function statesOf({ hosts }: LocalEngine): unknown[] {
  return hosts.map((host) => host?.memory())
}

function findOverflow(engine: LocalEngine, round: number): Finding | null {
  if (round % ROUNDS_PER_MEMORY_CHECK !== 0) return null
  const sizes = statesOf(engine).map((state) => charactersIn(state))
  const total = sizes.reduce((sum, size) => sum + size)
  if (total <= SAFE_CHARACTERS || !THREAD_BUDGET.isExhausted(total * BYTES_PER_CHARACTER)) return null
  const tick = round * TIME_BASE.ticksPerRound - 1
  return { code: 'memory', tick, node: sizes.indexOf(Math.max(...sizes)), limit: SAFE_CHARACTERS }
}

/** Instances and functions may refer to each other, and a copy keeps what they share. */
function charactersIn(value: unknown, seen = new Set<object>()): number {
  if (typeof value === 'string') return value.length
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value) || seen.has(value)) return 0
  seen.add(value)
  let sum = 0
  for (const part of value instanceof Map || value instanceof Set ? value : Object.values(value))
    sum += charactersIn(part, seen)
  return sum
}

/** Of the source's parameters, only the settings that its script declares are kept. */
function scenarioOf({ protocol, code, params }: Scenario, setup: Setup, seed: number): Scenario {
  const settings = Object.fromEntries(
    (code?.declares?.settings ?? []).map(({ name }) => [name, params[name]]),
  )
  const written = {
    protocol,
    code: { ...code, members: '' },
    nodes: setup.nodes,
    seed,
    params: { ...settings, ...setup.params },
    actions: setup.actions ?? [],
  }
  const read = readScenario(written, LOCAL_REGISTRY)
  if (!read.ok) throw new Error(`a test's setup is not valid: ${JSON.stringify(read.error)}`)
  return read.value
}

function createStepLog(
  nodes: number,
  fromTick: number,
): { readonly steps: Step[]; recordOf(node: number): NodeRecorder } {
  const steps: Step[] = []
  /** Read when a message is sent, because its receiver may change the body. */
  const stampsByMessage = new Map<string, readonly number[]>()
  const everyone = Array.from({ length: nodes }, (_, member) => member)
  const recordOf = (node: number): NodeRecorder => {
    const recorder = createNodeRecorder(node, nodes)
    /** Of the process's latest step. */
    let index = -1
    const add = (tick: number, { stamps, beliefs }: Members, received?: readonly number[]): void => {
      if (index < 0 || tick >= fromTick) index = steps.length
      steps[index] = { tick, node, stamps: toArray(stamps), beliefs: toArray(beliefs), received, sent: [] }
    }
    return {
      ...recorder,
      began(tick, members) {
        recorder.began(tick, members)
        add(tick, members)
      },
      restart(members) {
        recorder.restart(members)
        add(0, members)
      },
      woke(tick, members) {
        recorder.woke(tick, members)
        add(tick, members)
      },
      read(tick, message, members) {
        recorder.read(tick, message, members)
        add(
          tick,
          members,
          tick < fromTick ? undefined : stampsByMessage.get(`${message.from}/${message.seq}`),
        )
      },
      sent(message, isGarbled) {
        recorder.sent(message, isGarbled)
        if (message.sentTick < fromTick) return
        const stamps = everyone.map((member) => stampIn(message.body, member))
        stampsByMessage.set(`${node}/${message.seq}`, stamps)
        steps[index]?.sent.push({ to: message.to, stamps })
      },
    }
  }
  return { steps, recordOf }
}

/** Several times faster than spreading a typed array. */
function toArray(numbers: ArrayLike<number>): number[] {
  const copy: number[] = []
  for (let i = 0; i < numbers.length; i++) copy.push(numbers[i] as number)
  return copy
}

/** Reads a body that is a member list: a list, an object or a Map. */
function stampIn(body: unknown, member: number): number {
  const stamp = body instanceof Map ? body.get(member) : Object(body)[member]
  return typeof stamp === 'number' ? stamp : ABSENT
}
