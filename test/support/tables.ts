import { MAX_CELLS } from '../../src/sim/core/members/node-table.ts'
import { play, scenarioOf, traceOf } from './play.ts'

/** Runs a scenario and returns a reader of every node's cells at a tick. */
export function playTables(raw: object, rounds: number) {
  const scenario = scenarioOf(raw)
  const chunks = play(scenario, rounds)
  const trace = traceOf(scenario, chunks)
  const frame = trace.firstFrame()
  const cellsAt = (tick: number): number[][] => {
    trace.seek(frame, tick)
    return Array.from(frame.up, (_, node) => [
      ...frame.cells.subarray(node * MAX_CELLS, (node + 1) * MAX_CELLS),
    ])
  }
  return { scenario, chunks, trace, cellsAt }
}
