import { describe, expect, test } from 'vitest'
import { ABSENT, LIVE, REMOVED, STALE, UNKNOWN } from '../../../../src/sim/core/members/belief.ts'
import {
  EVENT_WORDS,
  eventDetail,
  eventKind,
  eventNode,
  fromWords,
  JUDGE,
  LEARN,
  NOTE,
} from '../../../../src/sim/core/records/event.ts'
import { createMemberDiff } from '../../../../src/sim/engine/node/node-recorder.ts'
import { wordsBy } from '../../../support/handwritten-trace.ts'

function watched(nodes: number) {
  const diff = createMemberDiff(nodes)
  return (stamps: readonly number[], beliefs: readonly number[], notes?: readonly number[][]): string[] => {
    const members = {
      stamps: Float64Array.from(stamps),
      beliefs: Uint8Array.from(beliefs),
      notes: notes?.map((values) => Int32Array.from(values)),
    }
    const words = new Uint32Array(diff.maxWords(members))
    return describeEvents(words.subarray(0, diff.compare(members, words, 0)))
  }
}

/** Formats the encoded events as text. */
function describeEvents(words: Uint32Array): string[] {
  const events: string[] = []
  for (let at = 0; at < words.length;) {
    const [head = 0, a = 0, b = 0] = words.subarray(at)
    const detail = eventDetail(head)
    const names: Readonly<Record<number, string>> = {
      [LEARN]: `learn ${eventNode(head)} ${fromWords(a, b)}`,
      [JUDGE]: `judge ${eventNode(head)} ${detail & 15} ${detail >> 4}`,
      [NOTE]: `note ${eventNode(head)} ${detail} ${a | 0}`,
    }
    events.push(names[eventKind(head)] ?? `kind ${eventKind(head)}`)
    at += EVENT_WORDS[eventKind(head)] ?? 1
  }
  return events
}

describe('the diff', () => {
  test('reports each change once, by subject', () => {
    const compare = watched(2)
    expect(compare([5, ABSENT], [LIVE, UNKNOWN])).toEqual(['learn 0 5', `judge 0 ${UNKNOWN} ${LIVE}`])
    expect(compare([5, ABSENT], [LIVE, UNKNOWN])).toEqual([])
    expect(compare([6, 7], [LIVE, LIVE])).toEqual(['learn 0 6', 'learn 1 7', `judge 1 ${UNKNOWN} ${LIVE}`])
  })

  test('reports a timestamp beyond 32 bits, and one before 1970', () => {
    const compare = watched(2)
    const stamps = [2 ** 41 + 3, -(2 ** 33) - 5]
    expect(compare(stamps, [UNKNOWN, UNKNOWN])).toEqual(stamps.map((ms, node) => `learn ${node} ${ms}`))
  })

  test('reports a changed belief with an unchanged timestamp', () => {
    const compare = watched(1)
    compare([5], [LIVE])
    expect(compare([5], [STALE])).toEqual([`judge 0 ${LIVE} ${STALE}`])
  })

  test('reports only the notes that changed', () => {
    const compare = watched(2)
    const [stamps, beliefs] = [
      [5, 6],
      [LIVE, LIVE],
    ]
    compare(stamps, beliefs, [
      [0, 0],
      [0, 3],
    ])
    expect(
      compare(stamps, beliefs, [
        [0, -7],
        [0, 3],
      ]),
    ).toEqual(['note 1 0 -7'])
  })

  test('reports no learn event for a removed timestamp, and one when it returns', () => {
    const compare = watched(1)
    compare([5], [STALE])
    expect(compare([ABSENT], [REMOVED])).toEqual([`judge 0 ${STALE} ${REMOVED}`])
    expect(compare([5], [LIVE])).toEqual(['learn 0 5', `judge 0 ${REMOVED} ${LIVE}`])
  })
})

test.each([0, 2])('a fully changed list with %i notes fills exactly the words it reserves', (count) => {
  const notes = Array.from({ length: count }, () => Int32Array.of(7))
  const members = { stamps: Float64Array.of(5), beliefs: Uint8Array.of(LIVE), ...(count > 0 && { notes }) }
  const diff = createMemberDiff(1)
  const words = new Uint32Array(diff.maxWords(members))
  diff.compare(members, words, 0)
  expect(words).toEqual(
    wordsBy((pen) =>
      notes.reduce((next, _, note) => next.note(0, note, 7), pen.learn(0, 5).judge(0, UNKNOWN, LIVE)),
    ),
  )
})
