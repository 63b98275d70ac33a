/** `logs` does not guess a time that an outage depends on. It names the line, and the option that settles it. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, onTestFinished, test } from 'vitest'
import { cli } from '../../../support/cli.ts'

const ZONES = fileURLToPath(new URL('./log-zones', import.meta.url))

const serf = (time, what, name = 'cedar') => `${time} [INFO] serf: EventMember${what}: ${name} 10.0.0.3`
/** An outage of 30 s. `#` in the time stands for the seconds. */
const outage = (time, name?) => [
  serf(time.replace('#', '00'), 'Failed', name),
  serf(time.replace('#', '30'), 'Join', name),
]
const IN_UTC = outage('2026-03-04T09:10:#Z')
const ONE = [['2026-03-04T09:10:00.000Z', 30_000]]

/** Reads the lines of each host, and returns the outages as start and length. */
async function read(hosts: Record<string, string[]>, ...flags: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'logs-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [host, lines] of Object.entries(hosts))
    writeFileSync(join(folder, `${host}.log`), [`${host}:`, ...lines].join('\n'))
  const { stdout, stderr } = await cli(['logs', folder, '--json', ...flags])
  const report = stdout ? JSON.parse(stdout) : undefined
  return { report, stderr, outages: report?.outages.map(({ start, durationMs }) => [start, durationMs]) }
}

const UNSHARED = /logs an outage .* no other outage shows that their clocks agree/

/** Counts cedar's outages, after an earlier outage of oak has shown that all clocks agree. */
async function countWithRightClocks(hosts: Record<string, string[]>) {
  const shared = outage('2026-03-04T07:00:#Z', 'oak').map((line) => line.replace('10.0.0.3', '10.0.0.9'))
  const withShared = Object.entries(hosts).map(([host, lines]) => [host, [...shared, ...lines]])
  const { report } = await read(Object.fromEntries(withShared))
  return report?.outages.filter(({ member }) => member === 'cedar').length
}

describe('a host in an option', () => {
  const local = outage('2026/03/04 14:55:#')
  const birch = [serf('2026/03/04 14:50:00', 'Join', 'birch'), ...local]
  function folderWith(file: string, lines: string[]): string {
    const folder = mkdtempSync(join(tmpdir(), 'logs-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    writeFileSync(join(folder, 'alder.log'), IN_UTC.join('\n'))
    writeFileSync(join(folder, file), lines.join('\n'))
    return folder
  }

  test.each([
    ['birch.log', birch, ['birch', 'birch.log']],
    ['b.log', local, ['b', 'b.log']],
    ['10.0.0.2.log.1', local, ['10.0.0.2', '10.0.0.2.log.1']],
    ['second-host.txt', ['birch:', ...local], ['birch', 'second-host', 'second-host.txt']],
    ['NPT.log', local, ['NPT.log']],
  ])('%s goes by its path and its names, and the shortest is suggested', async (file, lines, names) => {
    const folder = folderWith(file, lines)
    expect((await cli(['logs', folder])).stderr).toContain(`add --zone ${names[0]}=+05:45.`)
    for (const name of [...names, join(folder, file), relative('.', join(folder, file))])
      for (const flag of [`--zone=${name}=+05:45`, `--offset=${name}=-345m`]) {
        const { stdout, stderr } = await cli(['logs', folder, '--json', flag])
        expect(stderr).toBe('')
        expect(JSON.parse(stdout).outages.map(({ start, durationMs }) => [start, durationMs])).toEqual(ONE)
      }
  })

  test('goes by the name that --writer gives it', async () => {
    const folder = folderWith('b.log', local)
    const { stdout } = await cli(['logs', folder, '--json', '--writer=b=birch', '--zone=birch=+05:45'])
    expect(JSON.parse(stdout).outages).toHaveLength(1)
  })
})

describe('zones', () => {
  test('CST beside UTC is refused, and the suggested option gives one outage', async () => {
    const { stdout, stderr, code } = await cli(['logs', ZONES])
    expect([stdout, code]).toEqual(['', 2])
    expect(stderr).toMatch(/time zone CST at .*alder\.log:1 is ambiguous.* add --zone CST=\+08:00\./)
    const settled = await cli(['logs', ZONES, '--zone', 'CST=+08:00'])
    expect(settled.stdout).toMatch(
      /Outages: +1 \(times in UTC\)\n.*\n +cedar +09:10:00 +30 s +dead +alder and birch/,
    )
    expect(settled.stdout).not.toContain('no time zone')
  })

  test.each([
    ['2026-03-04 03:10:# CST', 'CST=-06:00'],
    ['2026-03-04 17:10:# (CST)', 'CST=+08:00'],
    ['2026-03-04T17:10:#CST', 'CST=+08:00'],
    ['2026-03-04 14:40:# IST', 'IST=+05:30'],
    ['2026-03-04 01:10:# PST', 'PST=-08:00'],
    ['2026-03-04 12:10:# AST', 'AST=+03:00'],
    ['2026-03-04 14:10:# UZT', 'UZT=+05:00'],
    // Bangladesh, not Britain.
    ['2026-03-04 15:10:# BST', 'BST=+06:00'],
    ['2026-03-04 17:10:# XYZ', 'alder=+08:00'],
    ['2026/03/04 17:10:#', 'alder=+08:00'],
    ['Mar  4 04:10:#', 'alder=-05:00'],
  ])('%s needs --zone %s', async (time, zone) => {
    const hosts = { alder: outage(time), birch: IN_UTC }
    const { outages, stderr } = await read(hosts)
    expect(outages).toBeUndefined()
    expect(stderr).toContain(`--zone ${zone}`)
    expect(stderr).toContain('alder.log:2')
    expect((await read(hosts, `--zone=${zone}`)).outages).toEqual(ONE)
  })

  test.each([
    '2026-03-04 17:10:# SGT',
    '2026-03-04 17:10:# GMT+8',
    '2026-03-04 14:40:# UTC+5:30',
    '2026-03-04 17:10:# +08',
    '2026-03-04 18:40:# ACST',
    '2026-03-04 17:10:# +0800 CST',
    '2026/03/04 09:10:#',
  ])('%s is read beside UTC', async (time) =>
    expect((await read({ alder: outage(time), birch: IN_UTC })).outages).toEqual(ONE),
  )

  test('an ambiguous zone alone is refused without a suggestion', async () => {
    expect((await read({ alder: outage('2026-03-04 17:10:# CST') })).stderr).toContain('--zone CST=OFFSET')
  })

  test.each(['2026-03-04 17:10:# CST', '2026/03/04 17:10:#'])('--offset settles %s too', async (time) => {
    expect((await read({ alder: outage(time), birch: IN_UTC }, '--offset=alder=-8h')).outages).toEqual(ONE)
  })

  test('a large offset for one host raises no question about the others’ zones', async () => {
    const alder = outage('2026/03/04 09:10:#')
    const hosts = { alder, birch: alder }
    expect((await read(hosts, '--offset=birch=1h')).stderr).toMatch(UNSHARED)
    expect((await read(hosts, '--offset=birch=1h', '--offset=alder=0s')).outages).toHaveLength(2)
  })

  test('hosts without zones are asked for one only if they log one outage a zone apart, and are named together', async () => {
    const [alder, local] = [outage('2026/03/04 09:10:#'), outage('2026/03/04 17:10:#')]
    expect((await read({ alder, birch: local, elm: local })).stderr).toContain(
      '--offset birch=-8h --offset elm=-8h',
    )
    expect((await read({ alder, birch: local }, '--zone=birch=+8')).outages).toEqual(ONE)
    expect((await read({ alder, birch: outage('2026/03/04 17:22:#') })).stderr).toMatch(UNSHARED)
    const both = [...alder, ...local]
    expect((await read({ alder: both, birch: both })).outages).toHaveLength(2)
  })

  test('a difference between hosts without zones does not make their times UTC', async () => {
    const hosts = {
      alder: outage('2026/03/04 09:10:#'),
      birch: outage('2026/03/04 17:10:#'),
      cedar: ['2026-03-04T09:09:58+0100 cedar kernel: Out of memory: Killed process 812'],
    }
    expect((await read(hosts)).stderr).toMatch(/8.h ahead of the other logs.*only this difference/)
    for (const flag of ['--offset=birch=-8h', '--zone=birch=+08:00']) {
      const { report, outages } = await read(hosts, flag)
      expect([outages, report.times, report.zonesNeeded[0]]).toEqual([ONE, 'as-logged', 'alder'])
    }
    for (const flags of [['--zone=birch=+09:00'], ['--offset=birch=-8h', '--zone=birch=+01:00']]) {
      const { report, outages } = await read(hosts, '--zone=alder=+01:00', ...flags)
      expect([outages, report.times]).toEqual([[['2026-03-04T08:10:00.000Z', 30_000]], 'utc'])
      expect(report.outages[0].otherLines[0].text).toContain('Out of memory')
    }
  })

  test('a time without a zone is refused beside UTC if nothing confirms it', async () => {
    const hosts = { alder: outage('2026/03/04 17:22:#', 'elm'), birch: IN_UTC }
    expect((await read(hosts)).stderr).toContain('--zone alder=OFFSET')
    expect((await read(hosts, '--zone=alder=UTC')).outages).toHaveLength(2)
  })

  test('a host’s zone also applies to the lines that are quoted', async () => {
    const alder = ['2026/03/04 17:09:55 [WARN] app: disk is full', ...outage('2026/03/04 17:10:#')]
    const { report } = await read({ alder, birch: IN_UTC }, '--zone=alder=+08:00')
    expect(report.outages[0].otherLines).toMatchObject([{ text: alder[0] }])
  })

  test('a line in an ambiguous zone is quoted only once its zone is given', async () => {
    const app = [
      '2026-03-04 09:09:55 CST [WARN] cache is cold',
      '2026-03-04 17:09:55 CST [WARN] disk is full',
    ]
    const quotes = async (...flags) =>
      (await read({ app, birch: IN_UTC }, ...flags)).report.outages[0].otherLines?.map(({ text }) => text)
    expect(await quotes()).toBeUndefined()
    expect(await quotes('--zone=CST=+08:00')).toEqual([app[1]])
  })

  test.each([
    ['--zone=CST=8', '--zone needs an offset'],
    ['--zone=CST=+25:00', '--zone needs an offset'],
    ['--zone=oak=+08:00', 'No host is called oak'],
    ['--year=26', '--year needs a year'],
  ])('%s is refused', async (flag, message) =>
    expect((await cli(['logs', ZONES, flag])).stderr).toContain(message),
  )
})

describe('dates', () => {
  test('a date that nothing decides is refused', async () => {
    const alder = outage('04/03/2026 09:10:#')
    expect((await read({ alder })).stderr).toMatch(
      /alder\.log:2 is ambiguous.*--dates day-first or --dates month-first/,
    )
    expect((await read({ alder }, '--dates=day-first')).outages).toEqual(ONE)
    expect((await read({ alder, birch: IN_UTC })).outages).toEqual(ONE)
  })

  test('an outage from February into March needs its year', async () => {
    const alder = [serf('Feb 28 23:59:50', 'Failed'), serf('Mar  1 00:00:10', 'Join')]
    expect((await read({ alder })).stderr).toMatch(/alder\.log:3 has no year.*--year/)
    expect((await read({ alder }, '--year=2026')).outages).toEqual([['2026-02-28T23:59:50.000Z', 20_000]])
    expect((await read({ alder }, '--year=2024')).outages).toEqual([['2024-02-28T23:59:50.000Z', 86_420_000]])
  })

  test('the events take a missing year from the other lines, as the outages do', async () => {
    const { report } = await read({ alder: outage('Mar  4 09:10:#'), birch: IN_UTC })
    expect(report.events.map(({ time }) => time.slice(0, 4))).toEqual(['2026', '2026', '2026', '2026'])
  })

  test('the text shows no year and no zone that the logs do not give', async () => {
    const { stdout } = await cli('logs -', { stdin: outage('Mar  4 09:10:#').join('\n') })
    expect(stdout).toContain('Time:     03-04T09:10:00.000 to 03-04T09:10:30.000\n')
    expect(stdout).toContain('(times as logged)')
    expect(stdout).not.toContain('UTC')
  })

  test('the JSON says whether its times are in UTC', async () => {
    const alder = outage('2026/03/04 09:10:#')
    expect((await read({ alder })).report.times).toBe('as-logged')
    expect((await read({ alder }, '--zone=alder=+08:00')).report.times).toBe('utc')
    expect((await read({ alder, birch: IN_UTC })).report.times).toBe('utc')
  })
})

test('a clock that splits an outage in two is refused, until an offset says whether it is wrong', async () => {
  const refuting = (time) => `2026-03-04T${time}Z [WARN] memberlist: Refuting a dead message (from: alder)`
  const hosts = { alder: IN_UTC, cedar: [refuting('09:09:00')] }
  expect((await read(hosts)).stderr).toMatch(
    /cedar\.log:2.*cedar is about 1.min 30.s behind.*--offset alder=0s/,
  )
  for (const offset of ['60s', '90s'])
    expect((await read(hosts, `--offset=cedar=${offset}`)).outages).toEqual(ONE)
  expect((await read(hosts, '--offset=cedar=0s')).outages).toHaveLength(2)
  expect((await read({ ...hosts, cedar: ['09:09:00', '09:10:29'].map(refuting) })).outages).toHaveLength(2)
  const early = { ...hosts, cedar: [refuting('08:03:00')] }
  expect((await read(early)).stderr).toMatch(/cedar reacts to an accusation 1.h 7.min before alder/)
  expect(await countWithRightClocks(early)).toBe(2)
})

test('the wrong clock may be the accuser’s', async () => {
  const hosts = {
    alder: outage('2026-03-04T09:15:#Z'),
    birch: IN_UTC,
    cedar: ['2026-03-04T09:10:00Z [WARN] memberlist: Refuting a dead message (from: alder)'],
  }
  expect((await read(hosts)).stderr).toMatch(/alder is about 5.min ahead/)
  expect((await read(hosts, '--offset=alder=-300s')).outages).toEqual(ONE)
})

test('a reaction before a suspicion gives only a minimum, so no offset is offered', async () => {
  const { stderr } = await read({
    alder: ['2026-03-04T09:10:00Z [INFO] memberlist: Suspect cedar has failed, no acks received'],
    cedar: ['2026-03-04T09:09:00Z [WARN] memberlist: Refuting a suspect message (from: alder)'],
  })
  expect(stderr).toMatch(/cedar\.log:2.* 1.min before alder.*by at least that much/)
  expect(stderr.match(/--offset \S+=\w+/g)).toEqual(['--offset HOST=TIME', '--offset alder=0s'])
})

test('a refutation shortly after the return that it caused is no second outage', async () => {
  const refuting = (time) => `2026-03-04T${time}Z [WARN] memberlist: Refuting a dead message (from: alder)`
  expect((await read({ alder: IN_UTC, cedar: [refuting('09:10:34')] })).outages).toEqual(ONE)
  expect((await read({ alder: IN_UTC, cedar: ['09:10:29', '09:10:44'].map(refuting) })).outages).toHaveLength(
    2,
  )
})

describe('a suspicion without an outcome, near one that was refuted', () => {
  const suspect = (time) =>
    `2026-03-04T${time}Z [INFO] memberlist: Suspect cedar has failed, no acks received`
  const refute = (time, from) =>
    `2026-03-04T${time}Z [WARN] memberlist: Refuting a suspect message (from: ${from})`
  const refuted = { alder: [suspect('09:10:00')], cedar: [refute('09:10:01', 'alder')] }

  test('is refused, until an offset says whether the clock is wrong', async () => {
    const hosts = { ...refuted, birch: [suspect('09:10:21')] }
    expect((await read(hosts)).stderr).toMatch(/birch\.log:2.* 20.s away.*cedar and birch.*--offset alder=0s/)
    expect((await read(hosts, '--offset=birch=-20s')).outages).toHaveLength(1)
    expect((await read(hosts, '--offset=cedar=0s')).outages).toHaveLength(2)
  })

  test('is asked about for each host, but one answer says that all clocks are right', async () => {
    const hosts = { ...refuted, birch: [suspect('09:10:21')], elm: [suspect('09:10:41')] }
    expect((await read(hosts, '--offset=birch=-20s')).stderr).toMatch(/elm\.log:2.* 40.s away/)
    expect((await read(hosts, '--offset=cedar=20s')).stderr).toMatch(
      /elm\.log:2.* 20.s away.*other clocks are right, add --offset alder=0s/,
    )
    expect((await read(hosts, '--offset=birch=-20s', '--offset=elm=-40s')).outages).toHaveLength(1)
    expect((await read(hosts, '--offset=birch=0s')).outages).toHaveLength(2)
  })

  test('is refused even after its host’s refuted ones, if the member flaps', async () => {
    const alder = ['09:10:00', '09:10:05', '09:10:30'].map(suspect)
    const cedar = [...refuted.cedar, refute('09:10:06', 'alder')]
    expect((await read({ alder, cedar })).stderr).toMatch(/alder\.log:4.* 24.s away/)
    expect((await read({ alder, cedar }, '--offset=alder=0s')).outages).toHaveLength(3)
  })

  test.each([
    [
      'it is refuted too',
      { birch: [suspect('09:10:21')], cedar: [...refuted.cedar, refute('09:10:22', 'birch')] },
    ],
    ['a verdict follows', { birch: [suspect('09:10:21'), serf('2026-03-04T09:10:25Z', 'Failed')] }],
    ['its host’s earlier one is the refuted one', { alder: [...refuted.alder, suspect('09:11:00')] }],
    ['it is minutes later', { birch: [suspect('09:13:00')] }],
  ])('is a second outage if %s', async (_, hosts) => {
    expect(await countWithRightClocks({ ...refuted, ...hosts })).toBe(2)
  })
})

test('a start that no peer sees as a return is a restart only if the clocks are right', async () => {
  const at = (time, what) => serf(`2026-03-04T${time}Z`, what)
  const hosts = { alder: [at('09:09:40', 'Join'), at('09:10:00', 'Failed')], cedar: [at('09:10:40', 'Join')] }
  const endingOf = async (...args) => (await read(...args)).report.outages.map(({ ending }) => ending)
  expect((await read(hosts)).stderr).toMatch(/cedar\.log:2.*cedar starts 1.min after alder/)
  expect(await endingOf(hosts, '--offset=cedar=-60s')).toEqual(['unknown'])
  expect(await endingOf(hosts, '--offset=alder=0s')).toEqual(['restarted'])
  expect(await endingOf({ ...hosts, alder: [...hosts.alder, at('09:10:41', 'Join')] })).toEqual(['restarted'])
})

test('a failure that only one of several hosts logs before the first start may be from a slow clock', async () => {
  const at = (time, what, name?) => serf(`2026-03-04T${time}Z`, what, name)
  const hosts = {
    alder: [at('09:09:40', 'Join'), at('09:10:00', 'Failed'), at('09:10:48', 'Join')],
    birch: [at('09:10:40', 'Join')],
    cedar: [at('09:10:40', 'Join')],
  }
  const endingOf = async (...args) => (await read(...args)).report.outages.map(({ ending }) => ending)
  expect((await read(hosts)).stderr).toMatch(/cedar\.log:2.*cedar starts 1.min after alder/)
  expect(await endingOf(hosts, '--offset=alder=60s')).toEqual(['came-back'])
  expect(await endingOf({ ...hosts, birch: hosts.alder })).toEqual(['restarted'])
  const alder = hosts.alder.with(-1, at('09:10:41', 'Join'))
  expect(await endingOf({ ...hosts, alder })).toEqual(['restarted'])
})

describe('the evidence of a wrong clock', () => {
  const at = (time, what, name?) => serf(`2026-03-04T${time}Z`, what, name)
  const suspect = (time) =>
    `2026-03-04T${time}Z [INFO] memberlist: Suspect cedar has failed, no acks received`
  const refute = (time, from) =>
    `2026-03-04T${time}Z [WARN] memberlist: Refuting a suspect message (from: ${from})`

  test('may be a suspicion before the member’s first start', async () => {
    const hosts = {
      alder: [at('09:09:40', 'Join'), suspect('09:10:00')],
      cedar: [at('09:10:40', 'Join')],
    }
    expect((await read(hosts)).stderr).toMatch(/cedar\.log:2.*cedar starts 1.min after alder/)
    expect((await read(hosts, '--offset=cedar=-60s')).report.outages).toMatchObject([{ ending: 'unknown' }])
  })

  test('is not hidden by a return from a later outage', async () => {
    const { stderr } = await read({
      alder: [at('09:09:40', 'Join'), suspect('09:10:00'), at('09:15:00', 'Failed'), at('09:15:30', 'Join')],
      cedar: [at('09:10:40', 'Join')],
    })
    expect(stderr).toMatch(/cedar starts 1.min after alder/)
  })

  describe('may be a return without a refutation of its own', () => {
    const refuted = {
      alder: [at('09:10:00', 'Failed'), at('09:10:01', 'Join')],
      cedar: [refute('09:10:01', 'alder'), '2026-03-04T09:11:00Z [INFO] agent: Synced node info'],
    }
    const late = [at('09:10:04', 'Failed'), at('09:10:05', 'Join')]

    test('which is refused, until an offset says whether the clock is wrong', async () => {
      const hosts = { ...refuted, birch: late }
      expect((await read(hosts)).stderr).toMatch(
        /birch\.log:3.*comes back without a refutation.* 4.s away.*cedar and birch/,
      )
      expect((await read(hosts, '--offset=birch=-4s')).outages).toHaveLength(1)
      expect((await read(hosts, '--offset=birch=0s')).outages).toHaveLength(2)
    })

    test.each([
      [
        'it is refuted too',
        { birch: late, cedar: refuted.cedar.toSpliced(1, 0, refute('09:10:05', 'birch')) },
      ],
      ['the member’s log ends before it', { birch: late, cedar: refuted.cedar.slice(0, 1) }],
      ['the refutation is long past', { birch: [at('09:10:30', 'Failed'), at('09:10:31', 'Join')] }],
    ])('unless %s', async (_, hosts) => {
      expect(await countWithRightClocks({ ...refuted, ...hosts })).toBe(2)
    })
  })

  test('may be a reaction before its accusation, if correcting the clock changes the outages', async () => {
    const first = { alder: [suspect('09:10:02')], cedar: [refute('09:10:00', 'alder')] }
    expect((await read(first)).outages).toHaveLength(1)
    const hosts = { ...first, birch: [at('09:10:04', 'Failed')] }
    expect((await read(hosts)).stderr).toMatch(/cedar reacts to an accusation 2.s before alder/)
    expect((await read(hosts, '--offset=cedar=2s')).outages).toHaveLength(1)
    expect((await read(hosts, '--offset=cedar=0s')).outages).toHaveLength(2)
  })

  test('may be a reaction before its accusation, if there are several outages', async () => {
    const hosts = (refutedAt) => ({
      alder: [suspect('09:10:01'), suspect('09:10:08')],
      cedar: [refute(refutedAt, 'alder'), refute('09:10:08', 'alder')],
    })
    expect((await read(hosts('09:09:59'))).stderr).toMatch(/cedar reacts to an accusation 2.s before alder/)
    expect((await read(hosts('09:10:00.990'))).outages).toHaveLength(2)
  })

  describe('may be two outages in Cassandra that no host logs both of', () => {
    const gossiper = (time, state) =>
      `INFO  [GossipStage:1] 2026-03-04 ${time},000 Gossiper.java:1120 - InetAddress /10.0.0.3:7000 is now ${state}`
    const down = (from, to) => [gossiper(from, 'DOWN'), gossiper(to, 'UP')]
    const alder = down('09:10:00', '09:10:30')

    test('which are refused, until an offset says whether the clock is wrong', async () => {
      const hosts = { alder, birch: down('09:11:06', '09:11:30') }
      expect((await read(hosts)).stderr).toMatch(/birch\.log:2, birch logs an outage 1.min 6.s after alder/)
      expect((await read(hosts, '--offset=birch=-60s')).outages).toEqual(ONE)
      expect((await read(hosts, '--offset=birch=0s')).outages).toHaveLength(2)
    })

    test.each([
      ['their lengths differ', down('09:11:00', '09:12:00')],
      ['they are hours apart', down('15:21:00', '15:21:30')],
    ])('even if %s', async (_, birch) => expect((await read({ alder, birch })).stderr).toMatch(UNSHARED))

    test('even if they overlap', async () => {
      const hosts = { alder: down('09:10:00', '09:20:00'), birch: down('09:14:00', '09:24:00') }
      expect((await read(hosts)).stderr).toMatch(UNSHARED)
      expect((await read(hosts, '--offset=birch=-4m')).outages).toHaveLength(1)
    })

    test('unless one host holds the member down for much longer', async () => {
      const hosts = { alder: down('09:10:00', '09:10:30'), birch: down('09:10:15', '09:50:00') }
      expect((await read(hosts)).stderr).toBe('')
    })

    test('or in Akka', async () => {
      const akka = (host, time, text) =>
        `[WARN] [03/24/2026 ${time}.000] [shop-1] [Cluster(akka://shop)] Cluster Node [akka://shop@${host}:2552] - ${text} [Member(akka://shop@cedar:2552, Up)].`
      const lost = (host, minute) => [
        akka(host, `${minute}:00`, 'Marking node as UNREACHABLE'),
        akka(host, `${minute}:30`, 'Marking node as REACHABLE'),
      ]
      const hosts = { alder: lost('alder', '09:10'), birch: lost('birch', '09:14') }
      expect((await read(hosts)).stderr).toMatch(UNSHARED)
      expect((await read(hosts, '--offset=birch=-4m')).outages).toHaveLength(1)
    })

    test('unless a third host links the two clocks', async () => {
      const [first, second] = [down('09:30:00', '09:31:00'), down('09:40:00', '09:41:00')]
      const birch = [...down('09:15:00', '09:15:30'), ...second]
      expect(
        (await read({ alder: [...alder, ...first], birch, elm: [...first, ...second] })).outages,
      ).toHaveLength(4)
    })

    test('unless another outage shows that the clocks agree', async () => {
      const shared = down('09:30:00', '09:31:00')
      const hosts = { alder: [...alder, ...shared], birch: [...down('09:15:00', '09:15:30'), ...shared] }
      expect((await read(hosts)).outages).toHaveLength(3)
    })

    test.each([
      ['a host logs both', { alder, birch: [...alder, ...down('09:11:06', '09:11:30')] }],
      [
        'they are too short for every host to notice',
        { alder: down('09:10:00', '09:10:02'), birch: down('09:11:00', '09:11:02') },
      ],
    ])('unless %s', async (_, hosts) => {
      expect((await read(hosts)).outages).toHaveLength(2)
    })
  })
})

describe('with right clocks', () => {
  const at = (time, what, name?) => serf(`2026-03-04T${time}Z`, what, name)
  const line = (time, text) => `2026-03-04T${time}Z [INFO] ${text}`
  const suspect = (time) => line(time, 'memberlist: Suspect cedar has failed, no acks received')
  const refute = (time, what) => line(time, `memberlist: Refuting a ${what} message (from: alder)`)

  test('a host that first hears of a suspected member does not end its outage', async () => {
    const alder = [suspect('09:10:00'), at('09:10:24', 'Failed'), at('09:10:30', 'Join')]
    const birch = [at('09:09:40', 'Join', 'birch'), at('09:10:19', 'Join')]
    expect((await read({ alder, birch })).outages).toEqual(ONE)
  })

  test('suspicions that hosts raise alone, hours apart, need no question', async () => {
    expect((await read({ alder: [suspect('09:10:00')], birch: [suspect('13:22:00')] })).outages).toHaveLength(
      2,
    )
  })

  test('a suspicion just after a second refutation is no further outage', async () => {
    const cedar = ['09:10:01', '09:10:03'].map((time) => refute(time, 'suspect'))
    const hosts = { alder: [suspect('09:10:00')], birch: [suspect('09:10:04')], cedar }
    expect((await read(hosts)).outages).toHaveLength(1)
  })

  describe('a refutation after a verdict', () => {
    const [joined, failed] = [at('09:00:00', 'Join'), at('09:10:00', 'Failed')]
    const later = line('09:12:00', 'serf: attempting reconnect to cedar 10.0.0.3:7946')
    const outagesWith = async (alder) =>
      (await read({ alder, cedar: [refute('09:10:05', 'dead')] })).report.outages

    test('does not end the outage if the accuser’s log goes on without a return', async () => {
      expect(await outagesWith([joined, failed, later])).toMatchObject([
        { ending: 'unknown', isOngoing: true },
      ])
    })

    test.each([
      ['ends before it', [joined, failed]],
      ['has no joins', [failed, later]],
      [
        'goes on only after a restart',
        [joined, failed, at('12:00:00', 'Join', 'alder'), at('12:00:01', 'Join')],
      ],
    ])('ends the outage if the accuser’s log %s', async (_, alder) => {
      expect(await outagesWith(alder)).toMatchObject([{ ending: 'refuted', durationMs: 5000 }])
    })
  })
})

describe('hosts that log the same changes at different times', () => {
  const ahead = outage('2026-03-04T09:11:#Z')

  test('are refused, and the odd clock is named', async () => {
    const hosts = { alder: ahead, birch: IN_UTC, elm: IN_UTC }
    expect((await read(hosts)).stderr).toMatch(
      /alder\.log:2.* alder is about 1.min ahead.*add --offset alder=0s\./,
    )
    expect((await read(hosts, '--offset=alder=-60s')).outages).toEqual(ONE)
    expect((await read(hosts, '--offset=alder=0s')).outages).toHaveLength(2)
  })

  test('are refused until every wrong clock has its offset', async () => {
    const hosts = { alder: ahead, birch: IN_UTC, elm: IN_UTC, fir: outage('2026-03-04T09:08:#Z') }
    expect((await read(hosts, '--offset=alder=-50s')).stderr).toMatch(/fir is about 2.min behind/)
    expect((await read(hosts, '--offset=alder=-60s', '--offset=fir=120s')).outages).toEqual(ONE)
  })

  test.each(['60s', '-60ms'])('are refused again after the mistaken offset %s', async (offset) => {
    const { stderr } = await read({ alder: ahead, birch: IN_UTC, elm: IN_UTC }, `--offset=alder=${offset}`)
    expect(stderr).toMatch(/alder is about .* ahead.*other clocks are right, add --offset birch=0s/)
  })

  test('are refused even 20 minutes apart', async () => {
    const both = (minute) => [
      ...outage(`2026-03-04T09:${minute}:#Z`),
      serf(`2026-03-04T09:${minute}:40Z`, 'Failed', 'fir'),
    ]
    const hosts = { alder: both(30), birch: both(10), elm: both(10) }
    expect((await read(hosts)).stderr).toMatch(/alder is about 20.min ahead/)
    const single = { alder: outage('2026-03-04T09:30:#Z'), birch: IN_UTC }
    expect((await read(single)).stderr).toMatch(/alder\.log:2, alder logs an outage 20.min after birch/)
    expect((await read(single, '--offset=alder=-20m')).outages).toEqual(ONE)
  })

  test('are not refused if the outages stay the same', async () => {
    const late = [serf('2026-03-04T09:10:05Z', 'Failed'), serf('2026-03-04T09:10:35Z', 'Join')]
    expect((await read({ alder: late, birch: IN_UTC, elm: IN_UTC })).outages).toEqual(ONE)
  })

  test('are refused if a member flaps, since an estimate cannot show that its outages stay the same', async () => {
    const twice = (seconds) =>
      seconds.map((second, index) => serf(`2026-03-04T09:10:${second}Z`, index % 2 ? 'Join' : 'Failed'))
    const right = twice([10, 20, 28, 50])
    const { stderr } = await read({ alder: twice([13, 23, 31, 53]), birch: right, elm: right })
    expect(stderr).toMatch(/alder is about 3.s ahead/)
  })

  test('have two outages if their clocks are known to agree, or if a host logs both', async () => {
    const shorter = [ahead[0], serf('2026-03-04T09:11:10Z', 'Join')]
    expect((await read({ alder: shorter, birch: IN_UTC })).stderr).toMatch(UNSHARED)
    expect(await countWithRightClocks({ alder: shorter, birch: IN_UTC })).toBe(2)
    expect((await read({ alder: ahead, birch: [...IN_UTC, ...ahead] })).outages).toHaveLength(2)
  })
})

describe('lines that are quoted', () => {
  const [early, killed] = [
    'Mar  4 09:09:55 cedar kernel: eth0 is up',
    'Mar  4 17:09:55 cedar kernel: Out of memory',
  ]
  const kern = [early, killed]
  const quotes = async (hosts, ...flags) =>
    (await read(hosts, ...flags)).report.outages[0].otherLines?.map(({ text }) => text)

  test('a kern.log without a zone is not quoted beside UTC until its zone is given', async () => {
    const hosts = { alder: IN_UTC, kern }
    expect(await quotes(hosts)).toBeUndefined()
    const { zonesNeeded } = (await read(hosts)).report
    expect(zonesNeeded).toHaveLength(1)
    for (const name of [...zonesNeeded, 'cedar', 'kern.log'])
      expect(await quotes(hosts, `--zone=${name}=+08:00`)).toEqual([killed])
    expect(await quotes(hosts, '--zone=cedar=UTC')).toEqual([early])
    expect((await read(hosts, '--zone=cedar=UTC')).report.zonesNeeded).toEqual([])
  })

  test('the text names a line that is left out, and the option', async () => {
    const { stdout } = await cli('logs -', { stdin: [...kern, 'alder:', ...IN_UTC].join('\n') })
    expect(stdout).toMatch(/standard input:1 are not quoted.*--zone "cedar=OFFSET"/)
    expect(stdout).not.toContain('eth0')
  })

  test('the same host’s syslog gives its zone', async () => {
    const syslog = ['Mar  4 12:00:00 cedar dockerd[9]: 2026-03-04T04:00:00.000Z started']
    expect(await quotes({ alder: IN_UTC, kern, syslog })).toEqual([killed])
  })

  test('a line with a zone is not quoted beside times without one until their zone is given', async () => {
    const app = ['2026-03-04T09:09:55Z [WARN] disk is full', '2026-03-04T17:09:55Z [WARN] cache is cold']
    const hosts = { alder: outage('2026/03/04 17:10:#'), app }
    expect(await quotes(hosts)).toBeUndefined()
    expect((await read(hosts)).report.zonesNeeded).toEqual(['alder'])
    expect(await quotes(hosts, '--zone=alder=+08:00')).toEqual([app[0]])
  })

  test('a line is placed by its neighbours in one log, unless they are hours apart', async () => {
    const [near, far] = ['09:09:55', '17:09:55'].map((time) => `2026/03/04 ${time} [WARN] disk is full`)
    expect(await quotes({ alder: [near, ...IN_UTC] })).toEqual([near])
    expect(await quotes({ alder: [near, far, ...IN_UTC] })).toBeUndefined()
  })
})

describe('lines that cannot be placed', () => {
  const [failed, joined] = IN_UTC

  test('one without a time is refused only if an outage depends on it', async () => {
    expect((await read({ alder: [failed, serf('', 'Join')] })).stderr).toMatch(/alder\.log:3 begins or ends/)
    expect((await read({ alder: [...IN_UTC, serf('', 'Failed', 'elm')] })).stderr).toContain('alder.log:4')
    expect((await read({ alder: [serf('', 'Join'), failed] })).outages).toHaveLength(1)
    expect((await read({ alder: [serf('', 'Failed'), joined], birch: IN_UTC })).outages).toEqual(ONE)
  })

  test('a return that a step back hides is refused, unlike logs that were joined', async () => {
    const at = (time, what, name?) => serf(`2026/03/04 ${time}:00`, what, name)
    const first = [at('14:00', 'Join'), at('14:10', 'Failed')]
    const run = (...lines) =>
      cli('logs -', { stdin: [...first, ...lines, at('14:20', 'Join', 'elm')].join('\n') })
    expect((await run(at('14:05', 'Join'))).stderr).toContain('standard input:3 comes back at a time before')
    expect((await run(at('14:01', 'Join'))).stdout).toContain('to the end')
    expect((await run(at('14:05', 'Join'), at('14:10', 'Failed'))).stdout).toContain('to the end')
  })
})
