import { describe, expect, test } from 'vitest'
import { ABSENT, DEAD, SUSPECT } from '../../../src/sim/core/members/belief.ts'
import { LOCAL_REGISTRY } from '../../../src/sim/engine/registry.ts'
import { messagesSentBetween } from '../../../src/sim/trace/queries/sent-messages.ts'
import { readEvents } from '../../../src/sim/trace/reader.ts'
import { share } from '../../support/cases.ts'
import { insist, invariant } from '../../support/invariant.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { scenarioOf } from '../../support/play.ts'

/** Repeats the query until the rounds that it needs have been fetched. */
async function fetched(run, read) {
  for (;;) {
    const { version } = run.details
    const value = read(run.details)
    await run.details.idle()
    if (run.details.version === version) return value
  }
}

function eventsOf(run, rounds, kind) {
  const events = []
  for (let round = 0; round < rounds; round++)
    readEvents(run.trace.wordsOf(round), { [kind]: (...event) => void events.push(event) })
  return events
}

describe('a message carries every stamp that its receiver learns from it, under any faults', () => {
  // Redis's entries have no stamp.
  for (const { name } of LOCAL_REGISTRY.protocols.filter(({ name }) => name !== 'redis'))
    invariant(
      `with ${name}`,
      share(60),
      { protocols: [name], nodes: { min: 3, max: 7 }, rounds: { min: 4, max: 16 } },
      async ({ scenario, rounds }) => {
        const run = openLocalRun(scenario)
        await drawAt(run, rounds * scenario.params.ticksPerRound)
        const flights = messagesSentBetween(run.trace, 0, rounds)
        for (const [tick, observer, member, stamp, from, seq] of eventsOf(run, rounds, 'learn')) {
          const flight = flights.find((one) => one.from === from && one.seq === seq)
          // A SWIM node also learns the sender's incarnation from the header of a ping.
          if (!flight || member === observer || stamp === ABSENT || (name === 'swim' && member === from))
            continue
          const entries = await fetched(run, (details) => details.contentOf(flight, tick + 1))
          insist(
            entries.some((entry) => entry.member === member && entry.stamp === stamp),
            () => `${JSON.stringify(flight)} has no ${stamp} for n${member}: ${JSON.stringify(entries)}`,
          )
        }
      },
    )
})

test.each([
  ['swim', 'ack', SUSPECT],
  ['redis', 'fail', DEAD],
])(
  'with %s, a message of kind %s carries the updates about a killed node',
  async (protocol, kind, belief) => {
    const params = protocol === 'redis' ? { nodeTimeoutMs: 2000 } : {}
    const run = openLocalRun(
      scenarioOf({ protocol, nodes: 6, params, actions: [{ at: 100, kind: 'kill', node: 3 }] }),
    )
    await drawAt(run, 300)
    const said = []
    for (const flight of messagesSentBetween(run.trace, 0, 14))
      if (run.protocol.messageKinds[flight.kind].name === kind)
        said.push(...(await fetched(run, (details) => details.contentOf(flight, 300))))
    expect(said.filter((entry) => entry.belief === belief).map(({ member }) => member)).toContain(3)
  },
)

test('a flipped bit shows from the tick at which it is flipped, and is gone again after undo', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 4, params: { latencyMinTicks: 6 } }))
  await drawAt(run, 22)
  const find = () => messagesSentBetween(run.trace, 2, 2).find(({ from }) => from === 1)
  const stampAt = async (position) =>
    (await fetched(run, (details) => details.contentOf(find(), position))).find(({ member }) => member === 1)
      .stamp
  expect(await stampAt(24)).toBe(500)
  await run.act({ kind: 'flip', from: 1, seq: find().seq, subject: 1, bit: 16 })
  await drawAt(run, 24)
  expect([await stampAt(22), await stampAt(23)]).toEqual([500, 500 + 2 ** 16])
  await run.undo()
  await drawAt(run, 24)
  expect(await stampAt(24)).toBe(500)
})

test.each(['paper', 'memberlist'])(
  'in the %s dialect, a suspicion timer runs out when the node declares the member dead',
  async (dialect) => {
    const actions = [{ at: 100, kind: 'kill', node: 3 }]
    const run = openLocalRun(scenarioOf({ protocol: 'swim', nodes: 6, params: { dialect }, actions }))
    await drawAt(run, 600)
    const judgements = eventsOf(run, 30, 'judge').filter(([, , member]) => member === 3)
    const [tick, observer] = judgements.find(([, , , , to]) => to === DEAD)
    const [startTick] = judgements.find(([, by, , , to]) => by === observer && to === SUSPECT)
    expect(await fetched(run, (details) => details.timerOf(observer, 3, tick))).toMatchObject({
      startTick,
      deadlineTick: tick,
    })
  },
)
