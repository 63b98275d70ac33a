/** Collects what a script prints by replaying its run, so that the output is no part of the trace or its digest. */

import { type Scenario, withScript } from '../../core/scenario.ts'
import { catchStorm } from '../../core/user-code/message-storm.ts'
import type { LineListener } from '../../script/compile-context.ts'
import { compileProtocol } from '../../script/compile-protocol.ts'
import { lineAndColumn } from '../../script/script-error.ts'
import type { EngineRegistry } from '../registry.ts'
import { createLocalEngine } from './local-engine.ts'

/** One call of `console.log`. */
interface OutputLine {
  readonly node: number
  readonly tick: number
  /** The script's line, 1-based. */
  readonly line: number
  readonly text: string
}

export interface ScriptOutput {
  /** The latest lines, oldest first. */
  readonly lines: readonly OutputLine[]
  /** The number of lines before those. */
  readonly omitted: number
}

const SHOWN_LINES = 200
/** More are kept than shown, so that stepping back rarely needs a new replay. */
const KEPT_LINES = 10_000

/** Returns a reader of the output up to and including a tick. */
export function createOutputReader(
  scenario: Scenario,
  text: string,
  registry: EngineRegistry,
): (tick: number) => ScriptOutput {
  const coded = withScript(scenario, text)
  let replay = startReplay(coded, text, registry)
  return (tick) => {
    const output = replay(tick)
    if (output.omitted === 0 || output.lines.length === SHOWN_LINES) return output
    replay = startReplay(coded, text, registry)
    return replay(tick)
  }
}

function startReplay(
  scenario: Scenario,
  script: string,
  registry: EngineRegistry,
): (tick: number) => ScriptOutput {
  const kept: (Omit<OutputLine, 'line'> & { readonly offset: number })[] = []
  let dropped = 0
  const trim = (): void => {
    // Between messages, a node can run ahead of the others.
    kept.sort((a, b) => a.tick - b.tick || a.node - b.node)
    dropped += kept.splice(0, kept.length - KEPT_LINES).length
  }
  const listener: LineListener = {
    log(text, at, env) {
      kept.push({ node: env.nodeIndex, tick: env.tick, offset: at.start, text })
      if (kept.length > 2 * KEPT_LINES) trim()
    },
  }
  const engine = createLocalEngine({
    scenario,
    registry: { ...registry, compile: (text, base) => compileProtocol(text, base, listener) },
    records: false,
  })
  let reached = -1
  return (tick) => {
    if (tick > reached) catchStorm(() => engine.run(tick + 1))
    reached = Math.max(reached, tick)
    trim()
    const past = kept.filter((one) => one.tick <= tick)
    const lines = past
      .slice(-SHOWN_LINES)
      .map(({ offset, ...one }) => ({ ...one, line: lineAndColumn(script, offset).line }))
    return { lines, omitted: dropped + past.length - lines.length }
  }
}
