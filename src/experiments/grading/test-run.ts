/**
 * Runs a script for a test, and records what can be seen from outside it: the member lists and the messages. A trace
 * would not do, because it has neither the bodies of messages nor the stamps of removed members.
 */
import { ABSENT, type Members } from '../../sim/core/belief.ts'
import { clockAt } from '../../sim/core/clock.ts'
import { ROUND_MS, TICKS_PER_ROUND } from '../../sim/core/cluster-parameters.ts'
import { type Diagnostic, unpackDiagnostic } from '../../sim/core/diagnostic.ts'
import { readStorm } from '../../sim/core/message-storm.ts'
import type { Params } from '../../sim/core/parameter.ts'
import { readScenario, type Scenario } from '../../sim/core/scenario.ts'
import { type MemoryBudget, MIN_LIMIT_BYTES } from '../../sim/engine/memory-budget.ts'
import { createNodeRecorder, type NodeRecorder } from '../../sim/engine/node/node-recorder.ts'
import { LOCAL_REGISTRY } from '../../sim/engine/registry.ts'
import { createLocalEngine } from '../../sim/engine/traced/local-engine.ts'
import { createReporter, type RunReport } from '../run.ts'

/** A cluster to run the script in. */
export interface Setup {
  readonly nodes: number
  readonly seconds: number
  readonly params?: Params
  readonly actions?: readonly object[]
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
  | { readonly code: 'storm'; readonly limit: number }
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

/** Throws a `TestFailure` unless the script passes. `play` runs the script. */
export type Test = (play: (setup: Setup) => TestRun) => void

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
  /** In the order of their ticks. */
  readonly steps: readonly Step[]
  /** Returns the entries that match at the end of each tick, earliest first. A killed node has none. */
  entries(matches: (entry: Entry) => boolean, fromTick?: number): Entry[]
}

const TIME_BASE = { roundMs: ROUND_MS.default as number, ticksPerRound: TICKS_PER_ROUND.default as number }

export const TICKS_PER_SECOND = (1000 / TIME_BASE.roundMs) * TIME_BASE.ticksPerRound

/** Six nodes that flood every heartbeat send 180. The engine's own limit takes seconds to reach. */
const MAX_MESSAGES_PER_ROUND = 2000

/** Stops large bodies at a fixed size, so that a mark does not depend on the machine's memory. */
const BUDGET: MemoryBudget = { limitBytes: MIN_LIMIT_BYTES, isExhausted: () => true }

/** Fixed, so that everyone gets the same cases and can discuss them. */
const SEED = 1

/** Returns a node's entries about the others. A list lasts until the node's next step, so `tick` may be later. */
export function entriesOf({ node, stamps, beliefs }: Step, tick: number): Entry[] {
  const nowMs = clockAt(tick, TIME_BASE)
  return beliefs
    .map((belief, member) => ({ tick, node, member, belief, ageMs: nowMs - (stamps[member] ?? ABSENT) }))
    .filter(({ member }) => member !== node)
}

export function isKilled({ actions }: Scenario, node: number, tick: number): boolean {
  return actions.some((action) => action.kind === 'kill' && action.node === node && action.at <= tick)
}

/** Fails the test if there is such an entry. */
export function forbid(run: TestRun, code: Extract<Finding, Entry>['code'], [entry]: readonly Entry[]): void {
  if (entry) throw new TestFailure(run.scenario, { code, ...entry })
}

/**
 * Runs the script of `source` on every node of a setup.
 * @throws a `TestFailure` if a node crashes or messages multiply.
 */
export function runSetup(source: Scenario, setup: Setup): TestRun {
  const scenario = scenarioOf(source, setup)
  const endTick = setup.seconds * TICKS_PER_SECOND
  const rounds = endTick / TIME_BASE.ticksPerRound
  const { steps, recordOf } = createStepLog(scenario.nodes)
  const storm = (): TestFailure => {
    const { tick, node } = steps.at(-1) as Step
    return new TestFailure(scenario, { code: 'storm', tick, node, limit: MAX_MESSAGES_PER_ROUND })
  }
  let messages = 0
  const onTransmit = (): void => {
    if (++messages > MAX_MESSAGES_PER_ROUND) throw storm()
  }
  const engine = createLocalEngine({
    scenario,
    registry: { ...LOCAL_REGISTRY, budget: BUDGET },
    recordOf,
    onTransmit,
    forgetsCrashed: true,
  })
  const reporter = createReporter(scenario)
  for (let round = 1; round <= rounds; round++) {
    messages = 0
    try {
      reporter.read(engine.run(round * TIME_BASE.ticksPerRound))
    } catch (error) {
      throw readStorm(error) ? storm() : error
    }
    const [crash] = engine.crashes
    const diagnostic = crash && unpackDiagnostic(crash.message)
    if (diagnostic)
      throw new TestFailure(scenario, {
        code: 'error',
        tick: crash.tick,
        node: crash.nodes[0] ?? 0,
        diagnostic,
      })
  }
  // The engine runs one node for several ticks before it runs the next.
  steps.sort((a, b) => a.tick - b.tick)
  return {
    scenario,
    steps,
    report: reporter.report(rounds),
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

/** Of the source's parameters, only the settings that its script declares are kept. */
function scenarioOf({ protocol, code, params }: Scenario, setup: Setup): Scenario {
  const settings = Object.fromEntries(
    (code?.declares?.settings ?? []).map(({ name }) => [name, params[name]]),
  )
  const written = {
    protocol,
    code: { ...code, members: '' },
    nodes: setup.nodes,
    seed: SEED,
    params: { ...settings, ...setup.params },
    actions: setup.actions ?? [],
  }
  const read = readScenario(written, LOCAL_REGISTRY)
  if (!read.ok) throw new Error(`a test's setup is not valid: ${JSON.stringify(read.error)}`)
  return read.value
}

function createStepLog(nodes: number): { readonly steps: Step[]; recordOf(node: number): NodeRecorder } {
  const steps: Step[] = []
  /** Read when a message is sent, because its receiver may change the body. */
  const stampsByMessage = new Map<string, readonly number[]>()
  const everyone = Array.from({ length: nodes }, (_, member) => member)
  const recordOf = (node: number): NodeRecorder => {
    const recorder = createNodeRecorder(node, nodes)
    const add = (tick: number, { stamps, beliefs }: Members, received?: readonly number[]): void => {
      steps.push({ tick, node, stamps: [...stamps], beliefs: [...beliefs], received, sent: [] })
    }
    return {
      ...recorder,
      began(tick, members) {
        recorder.began(tick, members)
        add(tick, members)
      },
      woke(tick, members) {
        recorder.woke(tick, members)
        add(tick, members)
      },
      read(tick, message, members) {
        recorder.read(tick, message, members)
        add(tick, members, stampsByMessage.get(`${message.from}/${message.seq}`))
      },
      sent(message, isGarbled) {
        recorder.sent(message, isGarbled)
        const stamps = everyone.map((member) => stampIn(message.body, member))
        stampsByMessage.set(`${node}/${message.seq}`, stamps)
        steps.at(-1)?.sent.push({ to: message.to, stamps })
      },
    }
  }
  return { steps, recordOf }
}

/** Reads a body that is a member list: a list, an object or a Map. */
function stampIn(body: unknown, member: number): number {
  const stamp = body instanceof Map ? body.get(member) : Object(body)[member]
  return typeof stamp === 'number' ? stamp : ABSENT
}
