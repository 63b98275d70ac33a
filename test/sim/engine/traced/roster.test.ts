import { describe, expect, test } from 'vitest'
import { CRASHED, GONE, KILLED, QUIT } from '../../../../src/sim/core/records/event.ts'
import { NEVER } from '../../../../src/sim/core/time/clock.ts'
import { createRoster } from '../../../../src/sim/engine/traced/roster.ts'
import { applyProcessChange } from '../../../../src/sim/engine/traced/scheduled-events.ts'
import { createTraceWriter } from '../../../../src/sim/engine/traced/trace-writer.ts'
import { createTraffic } from '../../../../src/sim/engine/traced/traffic.ts'
import { hear } from '../../../support/play.ts'

/** Three running nodes. */
function open() {
  const writer = createTraceWriter(10)
  const traffic = createTraffic()
  const roster = createRoster(3, writer, traffic)
  for (const node of [0, 1, 2]) roster.startProcess(node, 0)
  roster.orders.takeProcesses()
  roster.orders.clear()
  const recorded = (): string[] => {
    const events: string[] = []
    writer.enqueue([], 100)
    hear(writer.takeChunks(), {
      down: (tick, node, reason) => events.push(`${tick} down ${node} ${reason}`),
      up: (tick, node) => events.push(`${tick} up ${node}`),
      drop: (tick, from, seq, to, reason) => events.push(`${tick} drop ${from}/${seq} ${to} ${reason}`),
    })
    return events
  }
  return { roster, traffic, recorded }
}

describe('the roster', () => {
  test('ends and starts processes, counting each lifetime, even one of zero length', () => {
    const { roster, recorded } = open()
    for (const tick of [5, 6]) applyProcessChange(roster, { does: 'kill', node: 1 }, tick)
    expect([roster.nodes[1]?.up, roster.isAlive(1, 1), roster.isAlive(0, 1)]).toEqual([false, false, true])
    applyProcessChange(roster, { does: 'restart', node: 1, memory: true }, 7)
    expect([roster.isAlive(1, 1), roster.isAlive(1, 2)]).toEqual([false, true])
    expect(roster.orders.takeProcesses()).toEqual({
      downs: [{ node: 1, crash: false }],
      starts: [{ node: 1, tick: 7, firstSeq: 0, memory: true }],
    })
    applyProcessChange(roster, { does: 'restart', node: 0, memory: false }, 8)
    applyProcessChange(roster, { does: 'crash', node: 0 }, 8)
    expect(roster.orders.takeProcesses()).toEqual({ downs: [{ node: 0, crash: false }], starts: [] })
    expect(recorded()).toEqual([`5 down 1 ${KILLED}`, `8 down 0 ${KILLED}`, '8 up 0', `8 down 0 ${CRASHED}`])
  })

  test('ends a quitting node once, at its quit tick', () => {
    const { roster, recorded } = open()
    const [node] = roster.nodes
    if (node) node.quitTick = 6
    for (const tick of [5, 6, 7]) roster.quitDue(tick)
    expect(roster.nodes.map(({ up }) => up)).toEqual([false, true, true])
    expect(recorded()).toEqual([`6 down 0 ${QUIT}`])
  })

  test('drops a process’s waiting messages and sent streams when it ends', () => {
    const { roster, traffic, recorded } = open()
    traffic.wait({ from: 0, seq: 3, to: 2, life: 1, isStream: 0 }, 4)
    traffic.post(9, { from: 2, seq: 0, to: 0, life: 1, isStream: 1 })
    applyProcessChange(roster, { does: 'kill', node: 2 }, 5)
    expect(recorded()).toEqual([`5 down 2 ${KILLED}`, `5 drop 0/3 2 ${GONE}`, `5 drop 2/0 0 ${GONE}`])
    expect(roster.opening(0).edits).toEqual([{ from: 2, seq: 0, does: 'drop' }])
  })

  test('opens a node that must leave or join, unless it is paused', () => {
    const { roster } = open()
    const leave = () => applyProcessChange(roster, { does: 'leave', node: 0 }, 5)
    const join = (node: number) => applyProcessChange(roster, { does: 'join', node, through: 2 }, 5)
    expect([leave(), join(0)]).toEqual([
      { node: 0, leaves: true },
      { node: 0, joins: 2 },
    ])
    applyProcessChange(roster, { does: 'freeze', node: 0, forTicks: 0 }, 5)
    expect([roster.pauses.nextEnd(), leave(), join(0)]).toEqual([NEVER, null, null])
    applyProcessChange(roster, { does: 'thaw', node: 0 }, 6)
    applyProcessChange(roster, { does: 'freeze', node: 0, forTicks: 7 }, 8)
    expect(roster.pauses.nextEnd()).toBe(15)
    applyProcessChange(roster, { does: 'kill', node: 1 }, 5)
    expect([join(1), roster.orders.takeProcesses().starts]).toEqual([
      null,
      [{ node: 1, tick: 5, firstSeq: 0, through: 2 }],
    ])
  })

  test('wakes only nodes that are up', () => {
    const { roster } = open()
    applyProcessChange(roster, { does: 'kill', node: 1 }, 5)
    for (const node of [0, 1]) roster.wake(node, 33)
    expect(roster.nodes.map(({ wakeTick }) => wakeTick)).toEqual([33, 0, 0])
  })
})
