import { describe, expect, test } from 'vitest'
import { createViewState, readViewState, showView, type ViewState } from '../../src/session/view-state.ts'

/** Every field differs from its default. */
const chosen: ViewState = {
  selected: 4,
  view: 'matrix',
  beside: 'table',
  pair: { observer: 4, subject: 2 },
  observer: 1,
  muted: ['live', 'message ping-req'],
  followed: { member: 3, stamp: 750, next: true },
  caption: 'Who notices first?',
  hide: ['header'],
  present: true,
  language: 'zh',
  clicker: 'event',
  goal: 400,
  twin: { changes: [{ name: 'tFailMs', value: 2000 }] },
  step: { position: 33.25, step: 4 },
  focus: 2,
  compared: 'spread',
  arrange: 'age',
  oneRow: true,
  topic: 'network',
  story: { observer: 1, lanes: [0, 1], rangeMs: [500, 2000], omit: ['values'] },
  chart: 'traffic',
  accused: 1,
  explained: { observer: 2, subject: 1, tick: 33.25, auto: true },
  hideTruth: true,
}

describe('the view state', () => {
  test('starts with the page’s values, and otherwise the defaults', () => {
    expect(createViewState({ view: 'graph' }).get()).toEqual({
      selected: null,
      view: 'graph',
      beside: null,
      pair: null,
      observer: null,
      muted: [],
      followed: null,
      caption: null,
      hide: [],
      present: false,
      language: null,
      clicker: 'round',
      goal: null,
      twin: null,
      step: null,
      focus: null,
      compared: null,
      arrange: 'links',
      oneRow: false,
      topic: null,
      story: null,
      chart: null,
      accused: null,
      explained: null,
      hideTruth: false,
    })
  })

  test('is read from a link or file field by field', () => {
    expect(readViewState(JSON.parse(JSON.stringify(chosen)), 5)).toEqual(chosen)
    expect(Object.keys(readViewState(chosen, 5))).toEqual(Object.keys(createViewState().get()))
  })

  test('omits invalid fields and keeps the rest', () => {
    for (const name of Object.keys(chosen) as (keyof ViewState)[]) {
      const { [name]: _, ...others } = chosen
      for (const odd of [{}, -1, ' ', [7], undefined, 1.5, null]) {
        const { [name]: read, ...rest } = readViewState({ ...chosen, [name]: odd }, 5)
        expect(rest).toEqual(others)
        expect(read ?? []).toEqual([])
      }
    }
  })

  test('from a link replaces the whole selection', () => {
    const viewState = createViewState({ view: 'graph' })
    viewState.load(chosen)
    viewState.open({ observer: 2 })
    expect(viewState.get()).toEqual({ ...createViewState({ view: 'graph' }).get(), observer: 2 })
  })

  test('resets only run-specific fields when another run is opened', () => {
    const viewState = createViewState({ view: 'graph' })
    viewState.load(chosen)
    viewState.leave()
    const { selected, pair, observer, followed, caption, goal, step, focus } = createViewState().get()
    expect(viewState.get()).toEqual({
      ...chosen,
      selected,
      pair,
      observer,
      followed,
      caption,
      goal,
      step,
      focus,
      oneRow: false,
      topic: null,
      story: null,
      chart: null,
      accused: null,
      explained: null,
      hideTruth: false,
    })
  })

  test('drops nodes that no longer exist', () => {
    const fitted = (nodes: number) => {
      const viewState = createViewState()
      viewState.load(chosen)
      viewState.fit(nodes)
      return viewState.get()
    }
    expect(fitted(5)).toEqual(chosen)
    expect(fitted(4)).toEqual({ ...chosen, selected: null, pair: null })
    expect(fitted(3)).toEqual({ ...chosen, selected: null, pair: null, followed: null })
    expect(fitted(1)).toEqual({
      ...chosen,
      explained: null,
      hideTruth: false,
      accused: null,
      story: null,
      selected: null,
      pair: null,
      followed: null,
      observer: null,
      focus: null,
    })
  })

  test('notifies watchers only of real changes', () => {
    const viewState = createViewState()
    let told = 0
    viewState.watch(() => told++)
    viewState.set({ observer: null, muted: viewState.get().muted })
    viewState.leave()
    viewState.fit(3)
    expect(told).toBe(0)
    viewState.set({ observer: 2 })
    expect(told).toBe(1)
  })

  test('never shows one view twice or a pair whose observer is not selected', () => {
    const viewState = createViewState({ view: 'graph' })
    viewState.open({ beside: 'graph', pair: { observer: 1, subject: 2 } })
    expect(viewState.get()).toMatchObject({ beside: null, pair: null })
  })
})

describe('compare mode', () => {
  const twin = { changes: [{ name: 'seed', value: 8 }] }

  test('starts and ends with the comparison, and keeps showing the same view', () => {
    const store = createViewState({ view: 'matrix', beside: 'table' })
    store.set({ twin })
    expect(store.get()).toMatchObject({ view: 'compare', compared: 'matrix', beside: null })
    showView(store, 'spread')
    expect(store.get()).toMatchObject({ view: 'compare', compared: 'spread' })
    store.set({ twin: null })
    expect(store.get()).toMatchObject({ view: 'spread', compared: null })
  })

  test('is never the second view', () => {
    const store = createViewState({ view: 'graph' })
    store.open({ beside: 'compare', twin })
    expect(store.get()).toMatchObject({ view: 'compare', beside: null, compared: null })
    store.open({ view: 'matrix', twin })
    expect(store.get().view, 'a comparison that was not on screen stays off screen').toBe('matrix')
  })
})
