/** Formats a trace as text: one line for each thing a node did, followed by its effects. */

import { BELIEFS } from '../../src/sim/core/members/belief.ts'
import { findProtocol } from '../../src/sim/core/protocol.ts'
import { REASONS } from '../../src/sim/core/records/event.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import type { Chunk } from '../../src/sim/engine/traced/coordinator.ts'
import { digestOf, hear } from '../support/play.ts'

/** Formats a run as text. */
export function formatTrace(scenario: Scenario, chunks: readonly Chunk[]): string {
  const { messageKinds } = findProtocol(scenario, LOCAL_REGISTRY)
  const ticksPerRound = scenario.params.ticksPerRound
  const lines: string[] = []
  let last = -1
  const print = (tick: number, line: string): void => {
    if (tick !== last) lines.push('', `tick ${tick}, round ${Math.floor(tick / ticksPerRound)}`)
    last = tick
    lines.push(`  ${line}`)
  }
  hear(chunks, {
    down: (tick, node, reason) => print(tick, `n${node} is ${REASONS[reason]}`),
    up: (tick, node) => print(tick, `n${node} starts`),
    drop: (tick, from, seq, to, reason) =>
      print(tick, `n${to} misses message ${seq} of n${from}: ${REASONS[reason]}`),
    deliver: (tick, from, seq, to) => print(tick, `n${to} receives message ${seq} of n${from}`),
    send: (tick, from, seq, to, dueTick, kind, bytes) =>
      print(
        tick,
        `n${from} sends ${messageKinds[kind]?.name} ${seq} to n${to}, ${bytes} bytes, due at tick ${dueTick}`,
      ),
    learn: (tick, observer, subject, ms) => print(tick, `n${observer} learns n${subject} at ${ms} ms`),
    judge: (tick, observer, subject, from, to) =>
      print(tick, `n${observer} believes n${subject} ${BELIEFS[to]}, was ${BELIEFS[from]}`),
  })
  return [`digest ${digestOf(chunks)}`, ...lines, ''].join('\n')
}
