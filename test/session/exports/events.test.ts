/** The exact output of the exports for single events, since other programs parse it. */
import { expect, test } from 'vitest'
import type { ExportFormat } from '../../../src/session/exports/export.ts'
import { jsonLines } from '../../../src/session/exports/json-lines.ts'
import { shiviz } from '../../../src/session/exports/shiviz.ts'
import { scheduleOf } from '../../../src/sim/core/actions/schedule.ts'
import { DEAD, LIVE, UNKNOWN } from '../../../src/sim/core/members/belief.ts'
import { findProtocol } from '../../../src/sim/core/protocol.ts'
import { faultReasonCode, KILLED, MANUAL_COPY } from '../../../src/sim/core/records/event.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { emptyFrame } from '../../../src/sim/trace/frame.ts'
import { type Pen, wordsBy } from '../../support/handwritten-trace.ts'
import { scenarioOf } from '../../support/play.ts'

const scenario = scenarioOf({ protocol: 'rumour', nodes: 3 })
const { faults } = LOCAL_REGISTRY
const exported = {
  scenario,
  faults,
  schedule: scheduleOf(scenario, faults),
  protocol: findProtocol(scenario, LOCAL_REGISTRY),
}
const linesOf = (to: ExportFormat, write: (pen: Pen) => unknown): string[] =>
  to.open(exported).round(wordsBy(write), emptyFrame(3)).trimEnd().split('\n')

test('a JSON line holds all fields of its event', () => {
  const lines = linesOf(jsonLines, (pen) => {
    pen.tick(5).up(0).learn(0, 9).froze(1).resumed(1)
    pen.moved(0, 3, 1, 8).copied(0, 4, 1, 9).garbled(0, 3, 1)
    pen.tick(7).deliver(1, 2, 0).learn(1, 8).judge(1, UNKNOWN, LIVE).note(1, 0, 7).send(1, 3, 9, 2)
    pen.drop(1, 5, 2, faultReasonCode('loss')).down(2, KILLED).wake(1)
  })
  expect(lines.map((line) => JSON.parse(line))).toEqual([
    { tick: 5, event: 'up', node: 0 },
    { tick: 5, event: 'learn', observer: 0, subject: 0, stamp: 9, by: null },
    { tick: 5, event: 'froze', node: 1 },
    { tick: 5, event: 'goes-on', node: 1 },
    { tick: 5, event: 'moved', from: 0, seq: 3, to: 1, dueTick: 8 },
    { tick: 5, event: 'copied', from: 0, seq: 4, to: 1, dueTick: 9 },
    { tick: 5, event: 'garbled', from: 0, seq: 3, to: 1 },
    { tick: 7, event: 'deliver', from: 1, seq: 2, to: 0 },
    { tick: 7, event: 'learn', observer: 0, subject: 1, stamp: 8, by: { from: 1, seq: 2 } },
    { tick: 7, event: 'judge', observer: 0, subject: 1, from: 'unknown', to: 'live' },
    { tick: 7, event: 'note', observer: 0, subject: 1, note: 'phase', value: 7 },
    { tick: 7, event: 'send', from: 0, seq: 3, to: 1, dueTick: 9, kind: 2, bytes: 8 },
    { tick: 7, event: 'drop', from: 1, seq: 5, to: 2, reason: 'loss' },
    { tick: 7, event: 'down', node: 2, reason: 'killed' },
    { tick: 7, event: 'wake', node: 1 },
  ])
})

test('the ShiViz log has a clock and a description per event, and a duplicate carries its original’s clock', () => {
  const lines = linesOf(shiviz, (pen) => {
    pen.tick(1).up(0).send(1, 0, 4).up(1).send(2, 0, 9).froze(2).copied(0, MANUAL_COPY, 1, 6)
    pen.tick(4).deliver(0, 0, 1).judge(0, UNKNOWN, DEAD).judge(1, UNKNOWN, LIVE).resumed(2).down(0, KILLED)
    pen.tick(6).deliver(0, MANUAL_COPY, 2).drop(1, 0, 2)
  })
  expect(lines).toEqual([
    'n0 {"n0":1}',
    'tick 1: up',
    'n0 {"n0":2}',
    'tick 1: sends message 0 to n1',
    'n1 {"n1":1}',
    'tick 1: up',
    'n1 {"n1":2}',
    'tick 1: sends message 0 to n2',
    'n2 {"n2":1}',
    'tick 1: frozen',
    'n1 {"n0":2,"n1":3}',
    'tick 4: receives message 0 of n0',
    'n1 {"n0":2,"n1":4}',
    'tick 4: believes n0 dead',
    'n2 {"n2":2}',
    'tick 4: goes on',
    'n0 {"n0":3}',
    'tick 4: killed',
    'n2 {"n0":2,"n2":3}',
    `tick 6: receives message ${MANUAL_COPY} of n0`,
  ])
})
