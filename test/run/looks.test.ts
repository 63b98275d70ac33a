import { describe, expect, test } from 'vitest'
import { createLooks, type Looks, readLooks } from '../../src/run/looks.ts'

/** Every look is another than it is at first. */
const chosen: Looks = {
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
  twin: { name: 'tFailMs', value: 2000 },
  step: { position: 33.25, step: 4 },
  focus: 2,
}

describe('the looks', () => {
  test('are at first what the page says, and else as when nothing is chosen', () => {
    expect(createLooks({ view: 'graph' }).get()).toEqual({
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
    })
  })

  test('are read back from what a link or a file says, each by its row', () => {
    expect(readLooks(JSON.parse(JSON.stringify(chosen)), 5)).toEqual(chosen)
    expect(Object.keys(readLooks(chosen, 5))).toEqual(Object.keys(createLooks().get()))
  })

  test('that mean nothing are left out, and do not spoil the others', () => {
    for (const name of Object.keys(chosen) as (keyof Looks)[]) {
      const { [name]: _, ...others } = chosen
      for (const odd of [{}, -1, ' ', [7], undefined, 1.5, null]) {
        const { [name]: read, ...rest } = readLooks({ ...chosen, [name]: odd }, 5)
        expect(rest).toEqual(others)
        expect(read ?? []).toEqual([])
      }
    }
  })

  test('of a link take the place of all that was chosen', () => {
    const looks = createLooks({ view: 'graph' })
    looks.set(chosen)
    looks.open({ observer: 2 })
    expect(looks.get()).toEqual({ ...createLooks({ view: 'graph' }).get(), observer: 2 })
  })

  test('let go of what concerns a run when it is left for another, and of nothing else', () => {
    const looks = createLooks({ view: 'graph' })
    looks.set(chosen)
    looks.leave()
    const { selected, pair, observer, followed, caption, goal, step, focus } = createLooks().get()
    expect(looks.get()).toEqual({ ...chosen, selected, pair, observer, followed, caption, goal, step, focus })
  })

  test('let go of nodes that are not there any more', () => {
    const fitted = (nodes: number) => {
      const looks = createLooks()
      looks.set(chosen)
      looks.fit(nodes)
      return looks.get()
    }
    expect(fitted(5)).toEqual(chosen)
    expect(fitted(4)).toEqual({ ...chosen, selected: null, pair: null })
    expect(fitted(3)).toEqual({ ...chosen, selected: null, pair: null, followed: null })
    expect(fitted(1)).toEqual({
      ...chosen,
      selected: null,
      pair: null,
      followed: null,
      observer: null,
      focus: null,
    })
  })

  test('tell whoever watches them of a change, and of nothing that changes nothing', () => {
    const looks = createLooks()
    let told = 0
    looks.watch(() => told++)
    looks.set({ observer: null, muted: looks.get().muted })
    looks.leave()
    looks.fit(3)
    expect(told).toBe(0)
    looks.set({ observer: 2 })
    expect(told).toBe(1)
  })

  test('never show one view twice, nor ask somebody who is not chosen', () => {
    const looks = createLooks({ view: 'graph' })
    looks.open({ beside: 'graph', pair: { observer: 1, subject: 2 } })
    expect(looks.get()).toMatchObject({ beside: null, pair: null })
  })
})
