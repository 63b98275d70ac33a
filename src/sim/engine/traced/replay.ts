/**
 * Replays past rounds from a checkpoint on one thread: to recover evicted rounds, to fork, and to collect the
 * details that the trace leaves out.
 */

import { type FaultSchedule, scheduleOf } from '../../core/actions/schedule.ts'
import { tableOf } from '../../core/members/holding.ts'
import type { Message, NodeState } from '../../core/protocol.ts'
import {
  entryFor,
  type MessageEntry,
  type MessageVersion,
  NO_DETAILS,
  packEntries,
  type RoundDetails,
  stampEntries,
  type TimerVersion,
} from '../../core/records/round-details.ts'
import type { Scenario } from '../../core/scenario.ts'
import { scriptForNode } from '../../core/user-code/custom-protocol.ts'
import { catchStorm } from '../../core/user-code/message-storm.ts'
import { corruptStamp } from '../node/dispatch.ts'
import type { EngineRegistry } from '../registry.ts'
import type { Checkpoint, Checkpoints } from './checkpoint.ts'
import { createLocalEngine, type LocalEngine } from './local-engine.ts'
import type { Chunk } from './trace-writer.ts'

type AnyProtocol = EngineRegistry['protocols'][number]

/**
 * Returns the details of a round. Consecutive rounds continue one replay; any other starts from a checkpoint.
 */
export type Inspector = (scenario: Scenario, round: number) => RoundDetails

export function createInspector(registry: EngineRegistry, checkpoints: Checkpoints): Inspector {
  let replay: { readonly scenario: Scenario; readonly engine: LocalEngine; tick: number } | null = null
  let onSend: ((message: Message) => void) | null = null

  const seek = (scenario: Scenario, startTick: number, endTick: number): LocalEngine => {
    const from = checkpoints.nearest(startTick)
    if (
      replay?.scenario !== scenario ||
      replay.tick > startTick ||
      replay.tick < (from?.coordinator.now ?? 0)
    ) {
      const onTransmit = (message: Message): void => onSend?.(message)
      const engine = createLocalEngine({ scenario, registry, records: false, from, onTransmit })
      replay = { scenario, engine, tick: 0 }
    }
    replay.engine.run(startTick)
    replay.tick = endTick
    return replay.engine
  }

  const inspect: Inspector = (scenario, round) => {
    const startTick = round * scenario.params.ticksPerRound
    const endTick = startTick + scenario.params.ticksPerRound
    const engine = seek(scenario, startTick, endTick)
    // A protocol declared by the user is not in the registry.
    const protocol = registry.protocols.find(({ name }) => name === scenario.protocol) ?? null
    const messages: MessageVersion[] = []
    const record = (message: Message, tick: number): void => {
      const entries = packEntries(entriesOf(message, protocol, scenario))
      messages.push({ from: message.from, seq: message.seq, tick, entries })
    }
    const timers = createTimerLog(engine, protocol, scheduleOf(scenario, registry.faults))

    onSend = (message) => record(message, message.sentTick)
    timers.sample(startTick - 1)
    for (let tick = startTick; tick < endTick; tick++) {
      for (const message of flippedAt(tick, engine, protocol, scenario, registry)) record(message, tick)
      engine.run(tick + 1)
      timers.sample(tick)
    }
    onSend = null
    return { messages, timers: timers.versions }
  }

  // A view may prefetch a round that the run never completes.
  return (scenario, round) => {
    let details = NO_DETAILS
    catchStorm(() => {
      details = inspect(scenario, round)
    })
    return details
  }
}

/** Reads a script's body as a member list. An array is only taken for one if it has an element for every node. */
function scriptedList(body: unknown, length: number): ArrayLike<number> {
  if (Array.isArray(body) || body instanceof Float64Array) return body.length === length ? body : []
  return Array.from({ length }, (_, member) => entryFor(body, member) as number)
}

function entriesOf(
  { kind, body }: Message,
  protocol: AnyProtocol | null,
  scenario: Scenario,
): MessageEntry[] {
  const { code } = scenario
  // A node table's messages are lists of cells, and each cell that is set becomes an entry.
  const table = protocol && tableOf(protocol)
  const length = table ? table.variables.length * table.rows : scenario.nodes
  try {
    const entries =
      protocol?.entries?.(body, kind) ??
      stampEntries(code ? scriptedList(body, length) : (body as ArrayLike<number>), length)
    return entries.filter(
      ({ member, stamp }) =>
        Number.isInteger(member) && member >= 0 && member < length && typeof stamp === 'number',
    )
  } catch (error) {
    // A user's script may send anything at all.
    if (code !== undefined) return []
    throw error
  }
}

/** The in-flight messages in which a fault is about to flip a bit, as they will be afterwards. */
function flippedAt(
  tick: number,
  engine: LocalEngine,
  protocol: AnyProtocol | null,
  scenario: Scenario,
  { faults }: EngineRegistry,
): Message[] {
  const flipped: Message[] = []
  for (const { fault, action } of scheduleOf(scenario, faults).activeFaults) {
    const touch = fault.category === 'message' && action.at === tick ? fault.touch(action) : null
    if (touch?.does !== 'flip') continue
    const inFlight = [...engine.hosts.flatMap((host) => host?.snapshot().inbox ?? []), ...flipped]
    const message = inFlight.findLast(({ from, seq }) => from === touch.from && seq === touch.seq)
    if (message === undefined || message.transport === 'stream') continue
    flipped.push({ ...message, body: corruptStamp(protocol ?? {}, message.body, touch.subject, touch.bit) })
  }
  return flipped
}

interface TimerLog {
  readonly versions: readonly TimerVersion[]
  /** Logs the timers that have started, changed or ended since the last sample. */
  sample(tick: number): void
}

function createTimerLog(
  engine: LocalEngine,
  protocol: AnyProtocol | null,
  { scenario, clockOf, monotonicOf }: FaultSchedule,
): TimerLog {
  const versions: TimerVersion[] = []
  const latest = new Map<number, TimerVersion>()
  return {
    versions,
    sample(tick) {
      const ended = new Map(latest)
      for (const [observer, host] of engine.hosts.entries()) {
        // A node that runs a script keeps its state in the script's own variables.
        if (!host || scriptForNode(scenario, observer) !== undefined) continue
        const env = {
          params: scenario.params,
          tickAfterClock: (ms: number) => clockOf(observer).tickAfter(ms, tick),
          tickAfterMonotonic: (ms: number) => monotonicOf(observer).tickAfter(ms, tick),
        }
        for (const { member, startTick, deadlineTick } of protocol?.timers?.(host.memory(), env) ?? []) {
          const pair = observer * scenario.nodes + member
          const known = latest.get(pair)
          ended.delete(pair)
          if (known?.startTick === startTick && known.deadlineTick === deadlineTick) continue
          const version = { observer, member, startTick, deadlineTick, tick }
          latest.set(pair, version)
          versions.push(version)
        }
      }
      for (const [pair, timer] of ended) {
        latest.delete(pair)
        versions.push({ ...timer, tick, hasEnded: true })
      }
    },
  }
}

/**
 * Computes the engine's state at a round boundary from the nearest checkpoint. One thread is many times
 * faster than running the workers through it again.
 */
export function replayToCheckpoint(
  scenario: Scenario,
  registry: EngineRegistry,
  checkpoint: Checkpoint | undefined,
  round: number,
): Checkpoint {
  const engine = createLocalEngine({ scenario, registry, from: checkpoint })
  engine.run(round * scenario.params.ticksPerRound)
  return engine.checkpoint()
}

/** Recomputes the rounds in [from, to) from the nearest checkpoint without disturbing the running nodes. */
export function replayRounds(
  scenario: Scenario,
  registry: EngineRegistry,
  checkpoint: Checkpoint | undefined,
  from: number,
  to: number,
): Chunk[] {
  const engine = createLocalEngine({ scenario, registry, from: checkpoint })
  const chunks = engine.run(to * scenario.params.ticksPerRound)
  return chunks.filter((chunk) => chunk.round >= from)
}

/**
 * Recomputes, by node, the final state of processes that crashed before `until` and could not report it. A
 * restart must see the same state on every engine.
 */
export function replayFinalStates(
  scenario: Scenario,
  registry: EngineRegistry,
  checkpoint: Checkpoint | undefined,
  until: number,
): readonly (NodeState | null)[] {
  const engine = createLocalEngine({ scenario, registry, from: checkpoint })
  // A node may crash in the very window in which a storm ends the run.
  catchStorm(() => engine.run(until))
  return engine.memories
}
