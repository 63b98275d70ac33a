import { describe, expect, test } from 'vitest'
import type { ExportFormat } from '../../../src/session/exports/export.ts'
import { jsonLines } from '../../../src/session/exports/json-lines.ts'
import { memberLists } from '../../../src/session/exports/member-lists.ts'
import { SHIVIZ_PARSER, shiviz } from '../../../src/session/exports/shiviz.ts'
import { scheduleOf } from '../../../src/sim/core/actions/schedule.ts'
import { findProtocol } from '../../../src/sim/core/protocol.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { readEvents } from '../../../src/sim/trace/reader.ts'
import { endTick, play, scenarioOf, traceOf } from '../../support/play.ts'
import { expectOfEach } from '../../support/some.ts'

const ROUNDS = 40
const scenario = scenarioOf({
  nodes: 7,
  params: { exchange: 'push-pull', tFailMs: 1500 },
  actions: [
    { at: 100, kind: 'kill', node: 2 },
    { at: 250, kind: 'restart', node: 2 },
    { at: 300, kind: 'crash', node: 5 },
  ],
})

function written(to: ExportFormat, one = scenario): string {
  const chunks = play(one, ROUNDS)
  const trace = traceOf(one, chunks)
  const frame = trace.firstFrame()
  const { faults } = LOCAL_REGISTRY
  const scribe = to.open({
    scenario: one,
    protocol: findProtocol(one, LOCAL_REGISTRY),
    faults,
    schedule: scheduleOf(one, faults),
  })
  const rounds = chunks.map(({ words, round }) => {
    trace.seek(frame, endTick(one, round + 1))
    return scribe.round(words, frame)
  })
  return scribe.head + rounds.join('')
}

interface ShivizEvent {
  readonly host: string
  readonly clock: Readonly<Record<string, number>>
  readonly text: string
}

function shivizEvents(log: string): ShivizEvent[] {
  return [...log.matchAll(new RegExp(SHIVIZ_PARSER, 'gm'))].map(({ groups }) => ({
    host: groups?.host ?? '',
    clock: JSON.parse(groups?.clock ?? '{}') as Record<string, number>,
    text: groups?.event ?? '',
  }))
}

describe('the ShiViz log', () => {
  const log = written(shiviz)
  const events = shivizEvents(log)

  test('is fully matched by its parser expression', () => {
    expect(events.length).toBeGreaterThan(500)
    expect(events.length * 2).toBe(log.trimEnd().split('\n').length)
  })

  test('includes every process start and end, message and belief change', () => {
    const told = (text: string) => events.filter((event) => event.text.includes(text)).length
    const ends = events.filter(({ text }) => /killed|crashed/.test(text))
    expect(ends.map(({ host, text }) => `${host} ${text}`)).toEqual([
      'n2 tick 100: killed',
      'n5 tick 300: crashed',
    ])
    expect(told(': up')).toBe(7 + 1)
    const counts = { sends: 0, receives: 0, believes: 0 }
    for (const { words } of play(scenario, ROUNDS))
      readEvents(words, {
        send: () => void counts.sends++,
        deliver: () => void counts.receives++,
        judge(_tick, observer, subject) {
          if (observer !== subject) counts.believes++
        },
      })
    expect({ sends: told('sends'), receives: told('receives'), believes: told('believes') }).toEqual(counts)
  })

  test('numbers each host’s events consecutively from 1', () => {
    const counts = new Map<string, number>()
    expectOfEach(events, ({ host, clock }) => {
      counts.set(host, (counts.get(host) ?? 0) + 1)
      return clock[host] === counts.get(host)
    })
  })

  test('never decreases a clock or refers to an event outside the log', () => {
    const last = new Map<string, Readonly<Record<string, number>>>()
    const counts = new Map<string, number>()
    for (const { host, clock } of events) {
      counts.set(host, clock[host] as number)
      expectOfEach(Object.entries(last.get(host) ?? { [host]: 0 }), ([other, n]) => (clock[other] ?? 0) >= n)
      expectOfEach(Object.entries(clock), ([other, count]) => (counts.get(other) ?? 0) >= count)
      last.set(host, clock)
    }
  })

  test('gives a receiver exactly the merge of its clock and the message’s', () => {
    const sent = new Map<string, Readonly<Record<string, number>>>()
    const last = new Map<string, Readonly<Record<string, number>>>()
    let received = 0
    for (const { host, clock, text } of events) {
      const send = /sends message (\d+) to/.exec(text)
      const receive = /receives message (\d+) of (n\d+)/.exec(text)
      if (send) sent.set(`${host}/${send[1]}`, clock)
      const carried = receive ? sent.get(`${receive[2]}/${receive[1]}`) : {}
      expect(carried, text).toBeDefined()
      if (receive) received++
      const known = { ...last.get(host) }
      for (const [other, count] of Object.entries(carried ?? {}))
        known[other] = Math.max(known[other] ?? 0, count)
      known[host] = clock[host] as number
      expect(clock).toEqual(known)
      last.set(host, clock)
    }
    expect(received).toBeGreaterThan(200)
  })
})

test('JSON Lines holds the scenario and one event per line, and sent equals delivered plus lost plus in flight', () => {
  const lines = written(jsonLines)
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line))
  expect(lines[0].scenario).toEqual(scenario)
  const count = (event: string): number => lines.filter((line) => line.event === event).length
  const due = lines.filter(
    (line) => line.event === 'send' && line.dueTick >= endTick(scenario, ROUNDS),
  ).length
  expect(count('send')).toBe(count('deliver') + count('drop') + due)
  expect(count('down')).toBe(2)
})

test.each(['timestamps', 'phi', 'rumour'])(
  'JSON Lines omits no event of %s, and the header names each event’s fields',
  (protocol) => {
    const one = scenarioOf({ protocol, nodes: 5, actions: [{ at: 100, kind: 'kill', node: 2 }] })
    const [head, ...lines] = written(jsonLines, one)
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line))
    let events = 0
    const count = (): void => {
      events++
    }
    const listener = {
      down: count,
      up: count,
      wake: count,
      drop: count,
      deliver: count,
      send: count,
      learn: count,
      judge: count,
      note: count,
      froze: count,
      resumed: count,
      moved: count,
      copied: count,
      garbled: count,
    }
    for (const { words } of play(one, ROUNDS)) readEvents(words, listener)
    expect(lines).toHaveLength(events)
    expectOfEach(
      lines,
      (line) => Object.keys(line).join() === ['tick', 'event', ...head.events[line.event]].join(),
    )
    const { notes = [] } = findProtocol(one, LOCAL_REGISTRY)
    const noted = new Set(lines.filter(({ event }) => event === 'note').map(({ note }) => note))
    expect(noted.size > 0).toBe(notes.length > 0)
    for (const note of noted) expect(notes).toContain(note)
  },
)

test('the member lists have one line per entry, with its age at the observer', () => {
  const lines = written(memberLists).trimEnd().split('\n')
  expect(lines[0]).toBe('round,time_ms,observer,member,belief,timestamp_ms,age_ms')
  const entries = lines.slice(1).map((line) => line.split(','))
  const [gone, listed] = [true, false].map((isGone) =>
    entries.filter(([, , , , , stamp]) => (stamp === '') === isGone),
  )
  expectOfEach(gone ?? [], ([, , , , belief]) => belief === 'removed')
  expectOfEach(listed ?? [], ([, time, , , , stamp, age]) => Number(time) - Number(stamp) === Number(age))
  const live = entries.filter(([, , , , belief]) => belief === 'live')
  expectOfEach(live, ([, , , , , , age]) => Number(age) <= 1500 + 25)
})

describe('the stamp in the member lists', () => {
  const entries = (lines: readonly string[]): readonly string[][] => lines.map((line) => line.split(','))

  test.each([
    ['heartbeats', 'heartbeat'],
    ['swim', 'incarnation'],
    ['rumour', 'rumour'],
  ])('is what %s counts, aged from when it was learned', (protocol, counts) => {
    const lines = written(memberLists, scenarioOf({ protocol, nodes: 5 }))
      .trimEnd()
      .split('\n')
    expect(lines[0]).toBe(`round,time_ms,observer,member,belief,${counts},age_ms`)
    const known = new Map<string, { readonly stamp: string; readonly sinceMs: number }>()
    let compared = 0
    const listed = entries(lines.slice(1)).filter(([, , , , , stamp = '']) => stamp !== '')
    expectOfEach(listed, ([, time, observer, member, , stamp = '', age]) => {
      const sinceMs = Number(time) - Number(age)
      const before = known.get(`${observer} ${member}`)
      known.set(`${observer} ${member}`, { stamp, sinceMs })
      if (before?.stamp !== stamp) return sinceMs >= 0
      compared++
      return sinceMs === before.sinceMs
    })
    expect(compared).toBeGreaterThan(0)
  })

  test('is aged by the observer’s clock, even a wrong one', () => {
    const wrong = scenarioOf({ nodes: 3, actions: [{ at: 0, kind: 'offset', node: 1, aheadMs: 700 }] })
    const lines = written(memberLists, wrong).trimEnd().split('\n').slice(1)
    const ages = entries(lines).filter(([, , observer, , , stamp]) => observer === 'n1' && stamp !== '')
    expect(ages.length).toBeGreaterThan(0)
    for (const [, time, , , , stamp, age] of ages)
      expect(Number(age)).toBe(Number(time) + 700 - Number(stamp))
  })
})
