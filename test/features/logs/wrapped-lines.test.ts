/** A wrapped log reads like the original, or is refused with a line. A log that is not wrapped stays as it is. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { readLogs } from '../../../src/features/logs/read.ts'
import { createLineJoiner } from '../../../src/features/logs/text/wrapped-lines.ts'
import { nightly } from '../../support/cases.ts'
import { textFile } from '../../support/text-file.ts'
import { eventsIn, sample, sampleNames } from './support.ts'

const input = (path) => readFileSync(new URL(path, import.meta.url), 'utf8')

const atColumn = (line, width) => line.match(new RegExp(`.{1,${width}}`, 'g')) ?? ['']
const WRAPPERS = {
  terminal: atColumn,
  'trimming terminal': (line, width) => atColumn(line, width).map((piece) => piece.trimEnd()),
  'fold -s': (line, width) =>
    line.match(new RegExp(`.{1,${width}}$|.{0,${width - 1}} |.{${width}}`, 'g')) ?? [''],
  mail: (line, width) =>
    line.match(new RegExp(`(?:^|(?=\\S))(?:.{0,${width - 1}}\\S(?= |$)| *\\S+)`, 'g')) ?? [''],
}
const wrap = (text, wrapper, width) =>
  text
    .split(/\r?\n/)
    .flatMap((line) => WRAPPERS[wrapper](line, width))
    .join('\n')

async function expectSameAtEveryWidth(text, step = 1) {
  const clean = await eventsIn(text)
  expect(clean.length).toBeGreaterThan(0)
  let [copies, undecided] = [0, 0]
  // Many widths and wrappers give the same text.
  const read = new Map()
  for (const wrapper of Object.keys(WRAPPERS))
    for (let width = 40; width <= 200; width += step, copies++) {
      const events = await read.getOrInsertComputed(wrap(text, wrapper, width), eventsIn)
      // A single break in a name cannot be told from a remark, nor Cassandra's `>` from a pager's.
      if (events.code === 'wrapped-line') undecided++
      else if (events.code !== 'cut-line') expect(events, `${wrapper}, ${width} columns`).toEqual(clean)
    }
  expect(undecided / copies).toBeLessThan(0.05)
}

describe('the source of a mail', () => {
  const encode = (text) => text.replaceAll('=', '=3D').replace(/.{73,75}(?<!=3?)(?=.)/g, '$&=\n')
  const failure = '2026/03/04 09:10:00 [INFO] serf: EventMemberFailed: consul-server-eu-west-12 10.0.0.3'

  test.each(sampleNames)('with %s is refused at its first break', async (name) => {
    const source = encode(sample(name))
    const line = source.split('\n').findIndex((one) => one.endsWith('=')) + 1
    expect(await eventsIn(source)).toEqual({ code: 'mail-source', file: 'a.log', line })
  })

  test.each(['quoted-printable', 'base64'])('is known by a header that says %s', async (encoding) => {
    const source = `${failure}\r\n\r\nContent-Transfer-Encoding: ${encoding}\r\n\r\nMjAyNg`
    expect(await eventsIn(source)).toMatchObject({ code: 'mail-source', line: 3 })
  })

  test('is named as the cause in a long log too', async () => {
    const source = encode(sample('valkey-logfmt').repeat(100))
    expect(await eventsIn(source)).toMatchObject({ code: 'mail-source' })
  })

  test('may be broken at 78 columns', async () => {
    const broken = `${failure.slice(0, 77)}=\n${failure.slice(77)}\n`
    expect(await eventsIn(broken.repeat(2))).toMatchObject({ code: 'mail-source', line: 1 })
  })

  test.each(['2026/03/04 09:10:01 [INFO] agent: Synced all the checks of this node: error=', '='.repeat(76)])(
    'is not a log with lines such as %s',
    async (line) => {
      const short = '2026/03/04 09:10:00 [INFO] serf: EventMemberFailed: cedar 10.0.0.3'
      expect(await eventsIn([line, line, line, short].join('\n'))).toHaveLength(1)
    },
  )
})

describe('a log that was wrapped twice', () => {
  test.each([
    ['a piece is left over', input('../../interop/captures/serf-outage/web-2.log'), 80],
    ['a name would get a space', sample('valkey-logfmt'), 120],
  ])('is refused if %s', async (_, log, width) => {
    expect(await eventsIn(wrap(wrap(log, 'terminal', width), 'mail', 72))).toMatchObject({
      code: 'wrapped-line',
    })
  })

  test.each(['...', '--', '(repeated 12 times)', 'Here I restarted it.', '^C'])(
    'is not one with %j below its lines',
    async (remark) => {
      const suspect = '2026/03/04 09:10:00 [INFO] memberlist: Suspect web-9 has failed, no acks received'
      const paste = `${suspect}\n${remark}\n`.repeat(3)
      const events = await eventsIn(wrap(paste, 'mail', 72))
      expect(events).toHaveLength(3)
      expect(events).toEqual(await eventsIn(paste))
    },
  )
})

const HARD_CASES = [
  'cli/misleading-inputs/kibana-blames-file.log',
  'cli/misleading-inputs/sbr-wrong-writer.log',
  'cli/other-lines/false-pause.log',
  'cli/public-reports/reconnect.log',
  'cli/recorded-facts/cassandra-writer-restarts.log',
  'outages/own-leave.log',
  'readers/grafana-download.txt',
  'readers/grafana.log',
  'readers/logcli-escaped-label.txt',
]

describe('at any width', () => {
  test.each(sampleNames)('%s gives the same events', (name) => expectSameAtEveryWidth(sample(name), 7))

  nightly.each([
    ...sampleNames.map((name) => [name, sample(name)]),
    ...HARD_CASES.map((path) => [path, input(path)]),
  ])('%s gives the same events at every width', (_, text) => expectSameAtEveryWidth(text))

  test.each(HARD_CASES)('%s gives the same events', (path) => expectSameAtEveryWidth(input(path), 4))

  test.each([
    'outages/grafana-download.json',
    'readers/grafana-one-docker-host.json',
    'readers/query-range-pod-in-metadata.json',
  ])('%s is refused if a string is broken', async (path) => {
    for (const text of [input(path), JSON.stringify(JSON.parse(input(path)))]) {
      const clean = await eventsIn(text)
      for (let width = 40; width <= 200; width++) {
        const events = await eventsIn(wrap(text, 'terminal', width))
        if (events.code !== 'wrapped-line') expect(events, `${width} columns`).toEqual(clean)
      }
    }
  })
})

test('the refusal of wrapped JSON names the first broken line', async () => {
  const text = wrap(input('readers/grafana-one-docker-host.json'), 'terminal', 60)
  expect(await eventsIn(text)).toEqual({ code: 'wrapped-line', file: 'a.log', line: 3 })
})

test.each([
  ['serf-healthy-5', 'mail', 69],
  ['serf-healthy-7', 'terminal', 76],
  ['serf-one-way-5', 'terminal', 122],
  ['serf-one-way-5', 'mail', 119],
  ['serf-rolling-restart-5', 'terminal', 107],
  ['redis-leave-5', 'fold -s', 150],
  ['redis-rolling-restart-5', 'mail', 167],
])('the end of a line in %s is no heading (%s, %i columns)', async (name, wrapper, width) => {
  const text = input(`incidents/recorded/${name}.log`)
  expect(await eventsIn(wrap(text, wrapper, width))).toEqual(await eventsIn(text))
})

const at = (second, message) =>
  `${new Date(Date.UTC(2027, 0, 5, 10, 0, second)).toISOString()} [INFO] ${message}`

test.each(Object.keys(WRAPPERS))(
  'a long log whose first lines are all short may be wrapped by %s',
  async (wrapper) => {
    const short = Array.from({ length: 2000 }, (_, second) => at(second, 'agent: Synced'))
    const long = Array.from({ length: 2000 }, (_, index) =>
      at(
        2000 + index,
        `agent.server.serf.lan: serf: EventMemberFailed: cedar-${index % 30} 10.0.0.${index % 30}`,
      ),
    )
    const text = [...short, ...long].join('\n')
    for (const width of [50, 83, 88]) {
      const wrapped = wrap(text, wrapper, width)
      expect(await eventsIn(wrapped)).toEqual(await eventsIn(text))
      const { value } = await readLogs([textFile('a.log', wrapped)])
      expect(value.events.at(-1).line.number).toBe(
        wrapped.split('\n').findLastIndex((line) => /^2027/.test(line)) + 1,
      )
    }
  },
)

test('mail may be quoted after it was wrapped', async () => {
  const text = sample('consul-syslog-two-pools')
  expect(await eventsIn(wrap(text, 'mail', 72).replace(/^/gm, '> '))).toEqual(await eventsIn(text))
})

describe.each([
  ['a name', at(9, 'agent.server.serf.lan: serf: EventMemberReap: cedar')],
  ['an address', at(9, 'serf: EventMemberFailed: cedar 10.0.0.3')],
  [
    'an id',
    `57:M 05 Jan 2027 10:00:09.000 * FAIL message received from ${'0a'.repeat(20)} about ${'1b'.repeat(20)}`,
  ],
])('the longest line, which ends in %s,', (_, longest) => {
  test.each([
    'Killed',
    'birch',
    'web-2',
    'birch:',
    'and on the other node',
    '^C',
    '...',
    'java.lang.NullPointerException: null',
    'panic: runtime error: index out of range',
    'exit status 1',
    'bash-5.1# cat consul.log',
    '10.0.0.2',
    '3 days later we restarted it',
    'password: this is not the first time',
  ])('is not continued by %j', (below) => {
    const lines = ['alder:', at(1, 'agent: Synced'), longest, below, at(10, 'agent: Synced')]
    const passed = []
    const joiner = createLineJoiner((text) => passed.push(text), expect.unreachable)
    for (const line of lines) joiner.push(line)
    joiner.end()
    expect(passed).toEqual(lines)
  })
})

test.each(['etc.', 'hvs.CAESIJx7Kq'])(
  '%j below a name is refused, since it may be the rest of that name',
  async (below) => {
    const lines = [at(1, 'agent: Synced'), at(9, 'serf: EventMemberReap: web-3'), below]
    expect(await eventsIn(lines.join('\n'))).toEqual({ code: 'wrapped-line', file: 'a.log', line: 2 })
    expect(await eventsIn(lines.toSpliced(2, 0, '').join('\n'))).toMatchObject([{ subject: 'web-3' }])
  },
)

describe('a paste that is not wrapped', () => {
  const failed = at(9, 'serf: EventMemberFailed: cedar 10.0.0.9')
  function joined(lines) {
    const passed = []
    const joiner = createLineJoiner((text) => passed.push(text), expect.unreachable)
    for (const line of lines) joiner.push(line)
    joiner.end()
    return passed
  }

  test.each([
    'on web-#',
    'host: web-#',
    'logs from web-#',
    'kubectl logs web-#',
    'web-#',
    '10.0.0.#',
    'web-# (leader)',
  ])('keeps headings such as %j', (heading) => {
    const hosts = ['1', '2', '3'].flatMap((host) => [heading.replace('#', host), failed])
    const lines = ['I see this in my cluster.', ...hosts]
    expect(joined(lines)).toEqual(lines)
  })

  test('keeps headings in words, even if the first lines have none', () => {
    const lines = [failed, 'on web-2', failed, 'on web-3', failed]
    expect(joined(lines)).toEqual(lines)
  })

  test('keeps the rows of a table', () => {
    const lines = [
      failed,
      ...[1, 2, 3].map(
        (host) => `web-${host}  10.0.0.${host}:8301  alive   server  1.9.0  2         dc1  <all>`,
      ),
    ]
    expect(joined(lines)).toEqual(lines)
  })

  test('keeps a whole line in another format', () => {
    const line = 'Jan  5 10:00:05 web-1 consul[1]: serf: EventMemberFailed: web-3 10.0.0.3'
    const synced = at(1, 'agent: Synced service "web-frontend-primary-a"')
    expect(joined([synced, 'retrying', synced, 'retrying', synced, line]).at(-1)).toBe(line)
  })

  test('may have a dump of more than a million characters', async () => {
    const dump = Array.from({ length: 15_000 }, () => 'abcd'.repeat(19))
    const events = await eventsIn(
      [failed, ...dump, at(30, 'serf: EventMemberJoin: cedar 10.0.0.9')].join('\n'),
    )
    expect(events.map(({ kind }) => kind)).toEqual(['dead', 'live'])
  })
})
