import { describe, expect, test } from 'vitest'
import { NEVER } from '../../../../src/sim/core/time/clock.ts'
import {
  createNodeOrders,
  createPauses,
  initialNodeStatuses,
} from '../../../../src/sim/engine/traced/roster.ts'
import { createTraceWriter } from '../../../../src/sim/engine/traced/trace-writer.ts'
import { hear } from '../../../support/play.ts'

const start = (node: number) => ({ node, tick: 0, firstSeq: 0 })

describe('the orders for a window', () => {
  test('end and start processes, and are issued once', () => {
    const orders = createNodeOrders()
    orders.start(start(1))
    orders.start(start(2))
    // A process that was only about to start never runs.
    expect([orders.end(1, false), orders.end(3, true)]).toEqual([false, true])
    expect(orders.takeProcesses()).toEqual({ downs: [{ node: 3, crash: true }], starts: [start(2)] })
    expect(orders.takeProcesses()).toEqual({ downs: [], starts: [] })
  })

  test('include a node’s pause state and inbox edits in its opening', () => {
    const orders = createNodeOrders()
    const edits = [1, 2].map((seq) => ({ from: 0, seq, does: 'drop' as const }))
    expect(orders.hasPending()).toBe(false)
    for (const edit of edits) orders.edit(4, edit)
    orders.thaw(5)
    expect([3, 4, 5].map(orders.mustOpen)).toEqual([false, true, true])
    expect([4, 5].map(orders.isThawed)).toEqual([false, true])
    expect(orders.opening(3, false)).toEqual({ node: 3 })
    expect(orders.opening(3, true)).toEqual({ node: 3, frozen: true })
    expect(orders.opening(4, false)).toEqual({ node: 4, edits })
    expect(orders.opening(5, false)).toEqual({ node: 5, thawed: true })
    orders.unthaw(5)
    expect([orders.isThawed(5), orders.mustOpen(5)]).toEqual([false, true])
  })

  test('are cleared for a node that went down, and for all after opening', () => {
    const orders = createNodeOrders()
    const fill = () => {
      orders.thaw(5)
      orders.edit(5, { from: 0, seq: 0, does: 'drop' })
      orders.start(start(6))
    }
    fill()
    orders.forget(5)
    expect([orders.mustOpen(5), orders.isThawed(5), orders.mustOpen(6)]).toEqual([false, false, true])
    expect(orders.opening(5, true)).toEqual({ node: 5, frozen: true })
    fill()
    orders.clear()
    expect([orders.hasPending(), orders.isThawed(5)]).toEqual([false, false])
    expect(orders.opening(5, true)).toEqual({ node: 5, frozen: true })
  })
})

describe('a pause', () => {
  const open = () => {
    const writer = createTraceWriter(10)
    const orders = createNodeOrders()
    const accounts = initialNodeStatuses(3)
    const recorded = (): string[] => {
      const events: string[] = []
      writer.enqueue([], 100)
      hear(writer.takeChunks(), {
        froze: (tick, node) => events.push(`${tick} froze ${node}`),
        resumed: (tick, node) => events.push(`${tick} resumes ${node}`),
      })
      return events
    }
    return { orders, accounts, pauses: createPauses(accounts, orders, writer), recorded, writer }
  }

  test('lasts until its tick, and pausing again replaces that tick', () => {
    const { pauses, orders, recorded } = open()
    expect(pauses.nextEnd()).toBe(NEVER)
    pauses.freeze(1, 30, 5)
    pauses.freeze(2, 20, 6)
    expect(pauses.nextEnd()).toBe(20)
    pauses.freeze(2, 40, 7)
    expect([0, 1, 2].map(pauses.isFrozen)).toEqual([false, true, true])
    pauses.endDue(29)
    expect(pauses.nextEnd()).toBe(30)
    pauses.endDue(30)
    expect([pauses.isFrozen(1), pauses.isFrozen(2), orders.isThawed(1)]).toEqual([false, true, true])
    pauses.freeze(1, 50, 30)
    expect(orders.isThawed(1), 'it is stopped before it has gone on').toBe(false)
    expect(recorded()).toEqual(['5 froze 1', '6 froze 2', '30 resumes 1', '30 froze 1'])
  })

  test('ends with its node, and follows a changed scenario', () => {
    const { pauses, accounts, orders, writer } = open()
    pauses.freeze(1, 30, 5)
    pauses.freeze(2, 30, 5)
    pauses.forget(1)
    expect([pauses.isFrozen(1), accounts[1]?.frozenUntil]).toEqual([false, 0])
    const again = createPauses(accounts, orders, writer)
    again.renew((node) => 100 + node)
    expect([again.nextEnd(), again.isFrozen(1), again.isFrozen(2)]).toEqual([102, false, true])
  })
})
