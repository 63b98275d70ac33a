import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { diagnose } from '../../../src/features/logs/findings/findings.ts'
import { buildIncident } from '../../../src/features/logs/incident.ts'
import { readLogs } from '../../../src/features/logs/read.ts'
import type { Incident } from '../../../src/sim/trace/incident.ts'
import { textFile } from '../../support/text-file.ts'
import {
  type LogText,
  MEMBERS,
  type Outage,
  type Recorded,
  recordRedis,
  recordSerf,
} from './support/incidents.ts'
import { REDIS } from './support/redis.ts'
import { SERF } from './support/serf.ts'
import { withoutStalls } from './support/stalls.ts'

// Neither system logs its zone, and a time without one is read as UTC.
beforeAll(() => void vi.stubEnv('TZ', 'UTC'))
afterAll(() => void vi.unstubAllEnvs())

const readAll = (logs: readonly LogText[]) => readLogs(logs.map(({ name, text }) => textFile(name, text)))

describe.each([
  // Serf cuts its times to whole seconds.
  { system: 'serf', program: SERF, record: recordSerf, resolutionMs: 1000 },
  { system: 'redis', program: REDIS, record: recordRedis, resolutionMs: 1 },
])('the logs of a real $system cluster', ({ system, program, record, resolutionMs }) => {
  const ifInstalled = test.skipIf(program === undefined)
  let recorded: Recorded
  let incident: Incident

  beforeAll(async () => {
    if (program === undefined) return
    recorded = await withoutStalls(record, 2)
    const read = await readAll(recorded.logs)
    if (!read.ok) throw new Error(read.error.code)
    incident = buildIncident(read.value).incident
  })

  /** The times at which the others logged a belief about the member, from the start of its outage on. */
  const timesOf = (belief: string, { member, fromMs }: Outage): number[] =>
    incident.events
      .filter(({ kind, subject }) => kind === belief && incident.members[subject ?? -1]?.name === member)
      .map(({ timeMs }) => timeMs)
      .filter((timeMs) => belief === 'dead' || timeMs > fromMs)

  ifInstalled('name their system and each of their writers', () => {
    expect(incident.system).toBe(system)
    expect(incident.members).toHaveLength(MEMBERS)
    expect(incident.members.filter(({ unnamed }) => unnamed)).toEqual([])
  })

  ifInstalled('name the paused member, which came back, and the killed one, which did not', () => {
    const findings = diagnose(incident).findings.map(({ kind, members, durationMs }) => ({
      kind,
      names: members.map((member) => incident.members[member]?.name),
      isBack: durationMs !== undefined,
    }))
    expect(findings).toEqual([
      { kind: 'accused-by-many', names: [recorded.killed.member], isBack: false },
      { kind: 'accused-by-many', names: [recorded.paused.member], isBack: true },
    ])
  })

  ifInstalled('put each failure inside its outage, and the recovery after the pause', () => {
    const { paused, killed } = recorded
    for (const outage of [paused, killed]) {
      const times = timesOf('dead', outage)
      expect(times.length).toBeGreaterThanOrEqual(MEMBERS - 1)
      expect(Math.min(...times)).toBeGreaterThan(outage.fromMs)
      expect(Math.max(...times)).toBeLessThanOrEqual(outage.toMs)
    }
    const recoveries = timesOf('live', paused)
    expect(recoveries).toHaveLength(MEMBERS - 1)
    expect(Math.min(...recoveries)).toBeGreaterThanOrEqual(paused.toMs - resolutionMs)
    expect(Math.max(...recoveries)).toBeLessThan(killed.fromMs)
    expect(timesOf('live', killed)).toEqual([])
  })

  ifInstalled('give no finding while it is healthy', async () => {
    const read = await readAll(recorded.healthy)
    if (read.ok) expect(diagnose(buildIncident(read.value).incident).findings).toEqual([])
    // Redis logs nothing about its members until one fails.
    else expect(read.error).toEqual({ code: 'no-events', system: 'redis', skipped: [] })
  })
})
