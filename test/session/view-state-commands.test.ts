import { describe, expect, test } from 'vitest'
import {
  createViewState,
  selectPair,
  setLegendItemHidden,
  showSecondaryView,
  showView,
} from '../../src/session/view-state.ts'

describe('two views side by side', () => {
  const alone = { view: 'graph', beside: null }
  const two = { view: 'graph', beside: 'matrix' }

  test('are never the same: choosing the other side’s view swaps them', () => {
    const viewState = createViewState(two)
    showView(viewState, 'matrix')
    expect(viewState.get()).toMatchObject({ view: 'matrix', beside: 'graph' })
    showSecondaryView(viewState, 'matrix')
    expect(viewState.get()).toMatchObject(two)
    const one = createViewState(alone)
    showSecondaryView(one, 'graph')
    expect(one.get()).toMatchObject(alone)
  })

  test('are chosen independently', () => {
    const viewState = createViewState(two)
    showView(viewState, 'table')
    expect(viewState.get()).toMatchObject({ view: 'table', beside: 'matrix' })
    showSecondaryView(viewState, 'graph')
    expect(viewState.get()).toMatchObject({ view: 'table', beside: 'graph' })
    showSecondaryView(viewState, null)
    expect(viewState.get()).toMatchObject({ view: 'table', beside: null })
  })
})

test('selecting a pair selects its observer, and selecting another node clears the pair', () => {
  const viewState = createViewState()
  const pair = { observer: 5, subject: 3 }
  selectPair(viewState, pair)
  expect(viewState.get()).toMatchObject({ pair, selected: 5 })
  viewState.dispatch({ type: 'select', node: 5 })
  expect(viewState.get().pair).toBe(pair)
  selectPair(viewState, null)
  expect(viewState.get()).toMatchObject({ pair: null, selected: 5 })
  selectPair(viewState, pair)
  viewState.dispatch({ type: 'select', node: 3 })
  expect(viewState.get()).toMatchObject({ pair: null, selected: 3 })
})

test('a hidden legend item is listed once and can be shown again', () => {
  const viewState = createViewState()
  for (const what of ['live', 'stale', 'live']) setLegendItemHidden(viewState, what, true)
  expect(viewState.get().muted).toEqual(['stale', 'live'])
  setLegendItemHidden(viewState, 'stale', false)
  expect(viewState.get().muted).toEqual(['live'])
})
