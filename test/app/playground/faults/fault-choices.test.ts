/** The fault menu offers only faults that have an effect. */
import { expect, test } from 'vitest'
import {
  appliesToStream,
  type FaultContext,
  faultChoicesFor,
} from '../../../../src/app/playground/faults/fault-choices.ts'
import { visibleFaultFields } from '../../../../src/app/playground/faults/fault-draft.ts'

const moment: FaultContext = {
  holds: { kind: 'member-list' },
  timeBase: { roundMs: 250, ticksPerRound: 10 },
  nodes: 3,
  maxNodes: 256,
  truths: ['up', 'up', 'up'] as const,
  streams: true,
  removes: false,
  names: false,
  inForce: [],
}
const kinds = (choices: ReturnType<typeof faultChoicesFor>): string[] =>
  choices.map(({ fault }) => fault.kind)

test('a stream message cannot be duplicated or corrupted', () => {
  const choices = faultChoicesFor({ kind: 'message', from: 0, to: 1, seq: 7 }, moment)
  const all = kinds(choices)
  const fit = kinds(choices.filter(appliesToStream))
  expect(all.filter((kind) => !fit.includes(kind))).toEqual(['duplicate', 'flip'])
  expect(fit).toContain('drop')
})

test('removal is offered only if the protocol has that command', () => {
  const offered = (removes: boolean) =>
    kinds(faultChoicesFor({ kind: 'node', node: 1 }, { ...moment, removes }))
  expect(offered(true)).toContain('remove')
  expect(offered(false)).not.toContain('remove')
})

test('a name conflict is offered only if the protocol has names', () => {
  const offered = (names: boolean) => kinds(faultChoicesFor({ kind: 'cluster' }, { ...moment, names }))
  expect(offered(true)).toContain('conflict')
  expect(offered(false)).not.toContain('conflict')
})

test.for([
  [{ kind: 'node', node: 1 }, 'kill'],
  [{ kind: 'link', from: 0, to: 1 }, 'cut'],
  [{ kind: 'message', from: 0, to: 1, seq: 7 }, 'drop'],
  [{ kind: 'cluster' }, 'partition'],
] as const)('the plainest fault comes first for %o', ([target, kind]) => {
  expect(kinds(faultChoicesFor(target, moment))[0]).toBe(kind)
})

test('a restart offers to keep the state, unless the protocol always does', () => {
  const { fields } = faultChoicesFor({ kind: 'node', node: 1 }, moment).find(
    ({ fault }) => fault.kind === 'restart',
  )
  const shownWith = (context: FaultContext) => visibleFaultFields(fields, context).map(({ name }) => name)
  expect([shownWith(moment), shownWith({ ...moment, persistsState: true })]).toEqual([['memory'], []])
})
