import { describe, expect, test, vi } from 'vitest'
import { BY_STREAM } from '../../../src/sim/core/records/event.ts'
import { type EventListener, readEvents } from '../../../src/sim/trace/reader.ts'
import { WRITTEN_BYTES, wordsBy } from '../../support/handwritten-trace.ts'

/** Returns the events that a listener receives, as name and values, without the trailing `at`. */
function eventsIn(
  words: Uint32Array,
  events: readonly string[],
  rest: Partial<EventListener> = {},
): string[] {
  const heard: string[] = []
  const record =
    (event: string) =>
    (...values: readonly unknown[]) =>
      heard.push([event, ...values.slice(0, -1)].join(' '))
  readEvents(words, { ...Object.fromEntries(events.map((event) => [event, record(event)])), ...rest })
  return heard
}

const ALL = [
  'down',
  'up',
  'wake',
  'drop',
  'deliver',
  'send',
  'learn',
  'judge',
  'note',
  'froze',
  'resumed',
  'moved',
  'copied',
  'garbled',
]

const words = wordsBy((pen) => {
  pen.tick(20).up(1).learn(1, -7).send(2, 5, 24, 3).froze(2).resumed(2)
  pen.tick(22).moved(1, 5, 2, 29).copied(1, 6, 2, 31).garbled(1, 5, 2)
  pen.tick(29).deliver(1, 5, 2).learn(1, 5e12).judge(1, 0, 5).note(1, 3, -2).drop(1, 6, 2, 17)
  pen
    .down(2, 4)
    .wake(1)
    .learn(0, 9)
    .send(0, 6, 31, BY_STREAM + 2)
})

describe('the reader of a round', () => {
  test('reports each event with its tick, actor and causing message', () => {
    expect(eventsIn(words, ALL)).toEqual([
      'up 20 1',
      'learn 20 1 1 -7 -1 -1',
      `send 20 1 5 2 24 3 ${WRITTEN_BYTES} false`,
      'froze 20 2',
      'resumed 20 2',
      'moved 22 1 5 2 29',
      'copied 22 1 6 2 31',
      'garbled 22 1 5 2',
      'deliver 29 1 5 2',
      'learn 29 2 1 5000000000000 1 5',
      'judge 29 2 1 0 5',
      'note 29 2 1 3 -2',
      'drop 29 1 6 2 17',
      'down 29 2 4',
      'wake 29 1',
      'learn 29 1 0 9 -1 -1',
      `send 29 1 6 0 31 2 ${WRITTEN_BYTES} true`,
    ])
  })

  test('omits learn, judge and note events about other members when filtered', () => {
    const events = ['learn', 'judge', 'note', 'wake']
    expect(eventsIn(words, events, { about: 0 })).toEqual(['wake 29 1', 'learn 29 1 0 9 -1 -1'])
    expect(eventsIn(words, events, { about: 1 })).toHaveLength(5)
  })

  test('stops before a tick when the listener returns false', () => {
    const ticks: number[] = []
    const tick = (now: number) => ticks.push(now) < 3
    expect(eventsIn(words, ['up', 'moved', 'deliver'], { tick })).toEqual(['up 20 1', 'moved 22 1 5 2 29'])
    expect(ticks).toEqual([20, 22, 29])
  })
})

test('a message of the first kind can be a stream, too', () => {
  const send = vi.fn()
  readEvents(
    wordsBy((pen) => pen.tick(0).wake(0).send(1, 0, 4, BY_STREAM)),
    { send },
  )
  expect(send).toHaveBeenCalledWith(0, 0, 0, 1, 4, 0, 8, true, 3)
})
