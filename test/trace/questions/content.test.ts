import { expect, test } from 'vitest'
import { ABSENT } from '../../../src/core/belief.ts'
import { contentOf, newsTo } from '../../../src/trace/questions/content.ts'
import { flightsBetween } from '../../../src/trace/questions/flights.ts'
import { readEvents } from '../../../src/trace/reader.ts'
import { insist } from '../../support/law.ts'
import { play, scenarioOf, traceOf } from '../../support/play.ts'

const ROUNDS = 24

const TELLING = [
  { protocol: 'timestamps', params: { exchange: 'push' } },
  { protocol: 'timestamps', params: { exchange: 'push-pull', tFailMs: 1500 } },
  { protocol: 'timestamps', params: { exchange: 'pull' } },
  { protocol: 'heartbeats', params: {} },
  { protocol: 'all-to-all', params: {} },
]

test.each(TELLING)('a message of $protocol, $params, carries all that its receiver learns from it', (one) => {
  const scenario = scenarioOf({ ...one, nodes: 9, actions: [{ at: 60, kind: 'kill', node: 3 }] })
  const trace = traceOf(scenario, play(scenario, ROUNDS))
  const flights = new Map(
    flightsBetween(trace, 0, ROUNDS - 1).map((flight) => [`${flight.from} ${flight.seq}`, flight]),
  )
  const contents = new Map<unknown, ReturnType<typeof contentOf>>()
  let learned = 0
  for (let round = 0; round < ROUNDS; round++)
    readEvents(trace.wordsOf(round), {
      learn(_tick, observer, subject, stamp, from, seq) {
        const flight = flights.get(`${from} ${seq}`)
        if (!flight || subject === observer) return
        learned++
        if (!contents.has(flight)) contents.set(flight, contentOf(trace, flight))
        const told = contents.get(flight)?.some((one) => one.subject === subject && one.stamp === stamp)
        insist(told === true, () => `${JSON.stringify(flight)} tells no ${stamp} of n${subject}`)
      },
    })
  expect(learned).toBeGreaterThan(100)
})

test('news to a node is what it did not know, or knew older; of itself it hears none', () => {
  const [node, nodes] = [1, 4]
  const stamps = new Float64Array(nodes * nodes).fill(9)
  stamps.set([5, 5, 5, ABSENT], node * nodes)
  const entries = [4, 9, 5, 1].map((stamp, subject) => ({ subject, stamp }))
  expect([...newsTo({ nodes, stamps }, entries, node)]).toEqual([3])
  const newer = entries.map(({ subject }) => ({ subject, stamp: 6 }))
  expect([...newsTo({ nodes, stamps }, newer, node)]).toEqual([0, 2, 3])
})
