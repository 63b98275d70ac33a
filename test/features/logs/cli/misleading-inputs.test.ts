/** Logs and configurations from which it is easy to draw the wrong conclusion. Their results are model-labelled. */
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { diagnose } from '../../../../src/features/logs/findings/findings.ts'
import { buildIncident } from '../../../../src/features/logs/incident.ts'
import { hypothesisFor, scenarioFor } from '../../../../src/features/logs/scenario.ts'
import { DEAD, SUSPECT } from '../../../../src/sim/core/members/belief.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { cli } from '../../../support/cli.ts'
import { hear, play } from '../../../support/play.ts'
import { logsOf } from '../support.ts'

const pathOf = (name) => fileURLToPath(new URL(`./misleading-inputs/${name}`, import.meta.url))
const textOf = async (name) => (await cli(['logs', pathOf(`${name}.log`)])).stdout
const reportOf = async (name) => JSON.parse((await cli(['logs', pathOf(`${name}.log`), '--json'])).stdout)
const incidentOf = async (name) =>
  buildIncident(await logsOf(readFileSync(pathOf(`${name}.log`), 'utf8'))).incident
const advise = (name, ...options) => cli(['advise', pathOf(`${name}.conf`), '--jobs=1', ...options])

test('the pod column names the writers, who both accuse two members', async () => {
  expect((await reportOf('kibana-blames-file')).findings).toMatchObject(
    ['10.71.0.8:7000', '10.71.0.9:7000'].map((member) => ({
      kind: 'accused-by-many',
      members: [member],
      others: ['db-0', 'db-1'],
      causes: expect.not.arrayContaining(['others']),
    })),
  )
})

test('logfmt is read through doubled quotes', async () => {
  const event = { subject: 'store-3-aa11bb22', becomes: 'suspect' }
  expect((await reportOf('kibana-logfmt')).events).toEqual([
    { ...event, observer: 'store-0', time: '2025-05-06T11:20:02.100Z' },
    { ...event, observer: 'store-1', time: '2025-05-06T11:20:09.500Z' },
  ])
})

test('an accusation that only its refutation shows is listed', async () => {
  expect(await textOf('mutual-suspicion')).toMatch(
    /yew +11:20:01 .* suspect +ash .*\n +ash +11:20:01 .* suspect +yew /,
  )
  expect((await reportOf('mutual-suspicion')).outages[1].start).toBe('2025-05-06T11:20:01.800Z')
})

test('a refuted suspicion is no crash, in the finding or in its simulation', async () => {
  const text = await textOf('refuted-called-crash')
  expect(text).toMatch(/yew +11:20:01 +2.4 s +suspect .* refuted/)
  expect(text).not.toMatch(/crash[^.]|no recovery/)
  const incident = await incidentOf('refuted-called-crash')
  const scenario = scenarioFor(incident, hypothesisFor(diagnose(incident).outages[0]), LOCAL_REGISTRY)
  expect(scenario.actions).toMatchObject([{ kind: 'freeze', node: 1 }])
  const beliefs = []
  hear(play(scenario, 60), { about: 1, judge: (_tick, _observer, _subject, _from, to) => beliefs.push(to) })
  expect(beliefs).toContain(SUSPECT)
  expect(beliefs).not.toContain(DEAD)
})

test("a line of another JVM is not the previous line's writer's", async () => {
  const { findings } = await reportOf('sbr-wrong-writer')
  expect(findings.map(({ members, others }) => [...members, ...others.toSorted()])).toEqual([
    ['akka://shop@elm:2558', 'JVM-1', 'akka://shop@elm:2553'],
    ['akka://shop@elm:2559', 'JVM-1', 'akka://shop@elm:2554'],
  ])
})

test('a removed node ends as removed, and the writer is not blamed', async () => {
  const { events, findings } = await reportOf('scylla-removed')
  expect(events.filter(({ subject }) => subject.endsWith('.8')).at(-1).becomes).toBe('removed')
  expect(findings).toMatchObject([
    { members: ['10.71.0.5'], causes: ['restart'] },
    { members: ['10.71.0.8'], kind: 'planned' },
  ])
})

test('announced shutdowns are no failures', async () => {
  expect((await reportOf('shutdown-as-flap')).findings).toMatchObject([{ kind: 'planned' }])
  expect(await textOf('shutdown-as-flap')).toMatch(/10.71.0.8 +11:20:01 .*\(planned\) +fir +left\n/)
})

test('the pool with accusations is opened', async () => {
  expect(await textOf('wan-hidden')).toMatch(/gate-2.north +11:20:01 +to the end +dead +gate-0 /)
})

test('a probe timeout that equals the interval gets a warning, and no such alternative', async () => {
  const { stdout } = await advise('probe-timeout-equals-interval', '--nodes=3', '--trials=1', '--json')
  const { notes, candidates } = JSON.parse(stdout)
  expect(notes[0]).toContain('no time for indirect probes or the TCP fallback')
  expect(candidates.length).toBeGreaterThan(1)
  for (const { settings } of candidates) expect(settings.probe_timeout).toBeLessThan(settings.probe_interval)
})

test("ScyllaDB's file is refused, and its own timeout is named", async () => {
  expect(await advise('scylla-as-cassandra')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('failure_detector_timeout_in_ms'),
  })
})

test("Valkey's Compose file is Valkey Cluster with its defaults", async () => {
  expect((await advise('valkey-compose', '--nodes=3', '--trials=1')).stdout).toContain(
    'Valkey Cluster: default settings.',
  )
})
