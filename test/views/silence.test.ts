import { expect, test } from 'vitest'
import { LIVE } from '../../src/sim/core/belief.ts'
import { DECLARATIONS } from '../../src/sim/protocols/registry.ts'
import { longestSilence } from '../../src/views/silence.ts'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { scenarioOf } from '../support/play.ts'

const KILLED = 3

test.each(DECLARATIONS.filter(({ bySilence }) => bySilence))(
  'in $name the node that has waited longest detects first, when its timeout expires',
  async ({ name }) => {
    const params = { tFailMs: 2000 }
    const run = openLocalRun(
      scenarioOf({ protocol: name, nodes: 7, params, actions: [{ at: 105, kind: 'kill', node: KILLED }] }),
    )
    const believes = (observer: number) => run.frame.beliefs[observer * run.frame.nodes + KILLED] === LIVE
    const waits = () => Array.from({ length: 7 }, (_, node) => node).filter(believes)
    let [silence, patient] = [null as ReturnType<typeof longestSilence>, [] as number[]]
    for (let tick = 110; tick < 400 && (patient.length === 0 || waits().length === patient.length); tick++) {
      silence = longestSilence(run, KILLED)
      patient = waits()
      await drawAt(run, tick)
    }
    const noticed = patient.filter((observer) => !believes(observer))
    expect(noticed).toContain(silence?.observer)
    expect(silence?.silentMs).toBeGreaterThanOrEqual(2000)
    expect(silence?.silentMs).toBeLessThan(2050)
  },
)

test('the same holds wherever a fixed timeout alone decides', () => {
  const bySilence = DECLARATIONS.filter((one) => one.bySilence).map(({ name }) => name)
  expect(bySilence).toEqual(expect.arrayContaining(['timestamps', 'heartbeats', 'all-to-all']))
})

test('no wait is shown where a timeout alone does not decide', async () => {
  const run = openLocalRun(
    scenarioOf({ protocol: 'swim', nodes: 5, actions: [{ at: 50, kind: 'kill', node: KILLED }] }),
  )
  await drawAt(run, 55)
  expect(longestSilence(run, KILLED)).toBeNull()
})
