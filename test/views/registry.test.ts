import { expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import { capabilitiesOf } from '../../src/model/capabilities.ts'
import { withComparisonCommands } from '../../src/session/comparison/commands.ts'
import { createViewState } from '../../src/session/view-state.ts'
import { antiEntropy } from '../../src/sim/protocols/anti-entropy.ts'
import { timestamps } from '../../src/sim/protocols/timestamps.ts'
import { legendOf, simulated, VIEW_NAMES, whyUnsupported } from '../../src/views/registry.ts'
import { openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'

test('a comparison has the legend of the view that both runs show', () => {
  expect(legendOf({ view: 'compare', beside: null, compared: 'spread' })).toBe(null)
  expect(legendOf({ view: 'compare', beside: null, compared: null })).toBe('all')
})

test('a view gets a comparison run with the commands that it is wrapped in', () => {
  const open = () => openLocalRun(scenarioOf({ nodes: 3 }))
  const wrapped = withComparisonCommands(open(), open())
  expect(wrapped.simulation).toBe(wrapped)
  expect(simulated(() => null)({ run: wrapped }).props.run).toBe(wrapped)
})

test('with two views, the legend covers both', () => {
  expect(legendOf({ view: 'matrix', beside: null, compared: null })).toBe('beliefs')
  expect(legendOf({ view: 'matrix', beside: 'graph', compared: null })).toBe('all')
  expect(legendOf({ view: 'table', beside: 'matrix', compared: null })).toBe('beliefs')
})

test('a file may name every view of earlier releases, including compare mode', () => {
  const published = ['graph', 'matrix', 'space-time', 'spread', 'compare', 'code', 'table']
  expect(VIEW_NAMES).toEqual(expect.arrayContaining(published))
})

test.each([
  ['trace', timestamps, 'needsTrace', []],
  ['trace', antiEntropy, 'needsMembers', ['matrix']],
  ['samples', timestamps, 'needsTrace', ['space-time', 'code', 'table', 'compare']],
  ['incident', timestamps, 'needsSimulation', ['spread', 'code', 'table', 'compare']],
  ['incident', antiEntropy, 'needsSimulation', ['spread', 'code', 'table', 'compare']],
] as const)(
  'a recording of kind %s disables the views whose needs it lacks (%#)',
  (kind, protocol, reason, disabled) => {
    const has = capabilitiesOf({
      simulation: kind === 'incident' ? null : { protocol, kind },
      viewState: createViewState(),
    })
    const reasons = VIEW_NAMES.flatMap((name) => whyUnsupported(name, has, en.views) ?? [])
    expect(reasons).toEqual(disabled.map((name) => en.views[reason](en.views.names[name] as string)))
  },
)
