/** A log that a terminal, a pager or a log store has reshaped reads like a clean one, or is refused with its line. */
import { describe, expect, test } from 'vitest'
import { cli } from '../../support/cli.ts'

const consul = (time, message) => `2027-01-05T10:${time}.000Z [INFO]  agent.server.serf.lan: ${message}`
const CONSUL = [
  consul('00:00', 'serf: EventMemberJoin: alder 10.0.0.1'),
  consul('00:01', 'serf: EventMemberJoin: cedar 10.0.0.34'),
  consul('05:00', 'memberlist: Suspect cedar has failed, no acks received'),
  consul('05:04', 'serf: EventMemberFailed: cedar 10.0.0.34'),
  consul('06:00', 'serf: EventMemberJoin: cedar 10.0.0.34'),
  consul('07:00', 'memberlist: Refuting a suspect message (from: cedar)'),
]
const [A, B] = ['0a', '1b'].map((digits) => digits.repeat(20))
const REDIS = [
  `57:M 27 Dec 2026 06:12:44.591 * FAIL message received from ${A} about ${B}`,
  `57:M 27 Dec 2026 06:12:55.401 * Clear FAIL state for node ${B}: replica is reachable again.`,
]

const run = (lines) => cli('logs - --json', { stdin: lines.join('\n') })

async function outagesIn(lines) {
  const { outages } = JSON.parse((await run(lines)).stdout)
  return outages.map(({ member, start, durationMs, ending }) => [member, start, durationMs, ending])
}

test.each([
  ['Consul', CONSUL, 2],
  ['Redis', REDIS, 1],
])('a terminal of any width may wrap the lines of %s', async (_, lines, count) => {
  const clean = await outagesIn(lines)
  expect(clean).toHaveLength(count)
  for (let width = 72; width <= 150; width++) {
    const wrapped = lines.flatMap((line) => line.match(new RegExp(`.{1,${width}}`, 'g')))
    expect(await outagesIn(wrapped), `${width} columns`).toEqual(clean)
  }
})

test('a long remark above wrapped lines changes nothing', async () => {
  const wrapped = CONSUL.flatMap((line) => line.match(/.{1,83}/g))
  const remark = 'Here is the log of our first server, from the morning on which one of the others went away'
  expect(await outagesIn([remark, ...wrapped])).toEqual(await outagesIn(CONSUL))
})

test('a line after wrapped ones keeps its number', async () => {
  const wrapped = CONSUL.flatMap((line) => line.match(/.{1,80}/g))
  const { findings } = JSON.parse((await run(wrapped)).stdout)
  expect(findings[0].evidence.map(({ line }) => line)).toEqual([5, 7, 9])
})

test('lines of one length under their headings are not taken for wrapped ones', async () => {
  const lines = ['alder', 'birch', 'elm'].flatMap((host) => [`${host}:`, CONSUL[3]])
  const { outages } = JSON.parse((await run(lines)).stdout)
  expect(outages).toMatchObject([{ member: 'cedar', reporters: ['alder', 'birch', 'elm'] }])
})

test('a name that stays cut in two is refused', async () => {
  const down = (name) => `2027-01-05T10:08:00.000Z [INFO] serf: EventMemberFailed: ${name}`
  const { stderr, code } = await run([down('ce'), 'dar <redacted>', ...CONSUL])
  expect(stderr).toMatch(/cut a log entry in two at line 1 /)
  expect(code).toBe(2)
})

describe('a line that a pager has cut off', () => {
  test.each([
    'serf: EventMemberJoin: ced>',
    'memberlist: Suspect cedar has fa>',
    'serf: EventMem>',
    'serf: EventMemberJoin: cedar 10.0.>',
    'se>',
  ])('is refused if it ends in "%s"', async (message) => {
    const { stderr, code } = await run([...CONSUL, consul('08:00', message)])
    expect(stderr).toMatch(/Line 7 .*cut off, as by a pager or a narrow window.*--no-pager/)
    expect(code).toBe(2)
  })

  test.each([
    '2027-01-05T10:08:00.000Z [INFO]  agent.server.raft: entering follower sta>',
    consul('08:00', 'serf: EventMemberUpdate: cedar <nil>'),
    consul('08:00', 'serf: EventMemberJoin: <redacted>'),
  ])('is no obstacle in %s', async (line) => {
    expect(await outagesIn([...CONSUL, line])).toEqual(await outagesIn(CONSUL))
  })
})

describe('records inside one JSON object', () => {
  const records = CONSUL.map((message) => ({ message }))
  const hits = records.map((_source) => ({ _source }))

  test.each([
    ['.events[]', { events: records }, records],
    ['.hits.hits[]', { took: 3, hits: { hits } }, hits],
  ])('are refused, and read once %s has selected them', async (filter, response, selected) => {
    for (const indent of [0, 2])
      expect((await run([JSON.stringify(response, null, indent)])).stderr).toContain(`jq -c '${filter}'`)
    expect(await outagesIn(selected.map((one) => JSON.stringify(one)))).toEqual(await outagesIn(CONSUL))
  })

  test('are not confused with a list of other things in a record', async () => {
    const tagged = records.map((one) => JSON.stringify({ ...one, tags: [{ env: 'test' }, { team: 'db' }] }))
    expect(await outagesIn(tagged)).toEqual(await outagesIn(CONSUL))
  })
})
