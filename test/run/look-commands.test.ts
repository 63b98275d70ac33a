import { describe, expect, test } from 'vitest'
import { askAbout, mute, showBeside, showView } from '../../src/run/look-commands.ts'
import { createLooks } from '../../src/run/looks.ts'

describe('two views side by side', () => {
  const alone = { view: 'graph', beside: null }
  const two = { view: 'graph', beside: 'matrix' }

  test('are never the same: choosing one for the other’s place swaps them', () => {
    const looks = createLooks(two)
    showView(looks, 'matrix')
    expect(looks.get()).toMatchObject({ view: 'matrix', beside: 'graph' })
    showBeside(looks, 'matrix')
    expect(looks.get()).toMatchObject(two)
    const one = createLooks(alone)
    showBeside(one, 'graph')
    expect(one.get()).toMatchObject(alone)
  })

  test('are chosen independently', () => {
    const looks = createLooks(two)
    showView(looks, 'table')
    expect(looks.get()).toMatchObject({ view: 'table', beside: 'matrix' })
    showBeside(looks, 'graph')
    expect(looks.get()).toMatchObject({ view: 'table', beside: 'graph' })
    showBeside(looks, null)
    expect(looks.get()).toMatchObject({ view: 'table', beside: null })
  })
})

test('selecting a pair selects its observer, and selecting another node clears the pair', () => {
  const looks = createLooks()
  const pair = { observer: 5, subject: 3 }
  askAbout(looks, pair)
  expect(looks.get()).toMatchObject({ pair, selected: 5 })
  looks.set({ selected: 5 })
  expect(looks.get().pair).toBe(pair)
  askAbout(looks, null)
  expect(looks.get()).toMatchObject({ pair: null, selected: 5 })
  askAbout(looks, pair)
  looks.set({ selected: 3 })
  expect(looks.get()).toMatchObject({ pair: null, selected: 3 })
})

test('a hidden legend item is listed once and can be shown again', () => {
  const looks = createLooks()
  for (const what of ['live', 'stale', 'live']) mute(looks, what, true)
  expect(looks.get().muted).toEqual(['stale', 'live'])
  mute(looks, 'stale', false)
  expect(looks.get().muted).toEqual(['live'])
})
