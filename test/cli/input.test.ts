import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { bundleCli } from '../../scripts/cli/run-from-checkout.mjs'
import { inProject } from '../../scripts/project.mjs'
import { spreadsheetCsv } from '../../src/analysis/csv.ts'
import type { Context } from '../../src/cli/context.ts'
import { runCli } from '../../src/cli/program.ts'
import { createSimulation, simulate } from '../../src/index.ts'
import { RULES_EDITION } from '../../src/sim/core/records/digest.ts'
import { slowTest } from '../support/cases.ts'
import { cli } from '../support/cli.ts'
import { sample, sampleJson, samplePath } from '../support/files.ts'

const release = JSON.parse(readFileSync(inProject('test/published/release-03e52e71.json'), 'utf8'))
const folder = mkdtempSync(join(tmpdir(), 'input-'))
afterAll(() => rmSync(folder, { recursive: true }))
const write = (name: string, content: string | Buffer): string => {
  writeFileSync(join(folder, name), content)
  return join(folder, name)
}

test('run reads UTF-16 from a file and from standard input', async () => {
  const { digest } = simulate(sampleJson('s-plain'), { rounds: 10 })
  const bytes = Buffer.from(`\ufeff${sample('s-comma')}`, 'utf16le')
  for (const path of ['-', write('utf16.json', bytes)])
    expect(JSON.parse((await cli(['run', path, '--rounds', '10'], { stdin: bytes })).stdout)).toMatchObject({
      digest,
    })
})

test('run and the library take a saved run, and give its digest', async () => {
  const stdin = release.savedRun.text
  const { digest } = JSON.parse(stdin)
  expect(JSON.parse((await cli('run - --rounds 12', { stdin })).stdout)).toMatchObject({ digest })
  expect(simulate(stdin, { rounds: 12 })).toMatchObject({ digest })
})

test('the library takes the same spellings in actions', () => {
  const simulation = createSimulation({ protocol: 'Timestamps' })
  simulation.act({ at: '1s', kind: 'Partition', members: ['n0', 'n1', 'n2'] })
  expect(simulation.scenario.actions).toMatchObject([{ at: 40, kind: 'partition', members: '0-2' }])
})

test('sweep takes a hand-written plan, and merge reads its results from standard input', async () => {
  const stdin =
    '{ "Measure": "Noticing", "scenario": { "params": { "tFailMs": "1s" } }, // quick\n "across": { "name": "nodes", "values": ["3"] }, "trials": 2, "seed": 4, }'
  const out = join(folder, 'typed.jsonl')
  const table = await cli(['sweep', '-', '--out', out], { stdin })
  const results = release.results.replace('"rules":4', `"rules":${RULES_EDITION}`)
  const saved = readFileSync(out, 'utf8')
  const withoutAdded = saved.replace(/,"(all|first)Detected":\[.*?\]/g, '')
  expect(withoutAdded).toBe(results.replace('{', `{"rules":${RULES_EDITION},`))
  expect(JSON.parse(saved.split('\n')[1]).values).toMatchObject({
    firstDetected: [17, 33],
    allDetected: [37, 33],
  })
  expect(await cli('merge -', { stdin: saved })).toEqual(table)
  const { figures, ...rest } = JSON.parse(table.stdout)
  expect(figures).toMatchObject([{ outcome: 'allDetected' }, { outcome: 'firstDetected' }])
  expect(JSON.parse((await cli('merge -', { stdin: results })).stdout)).toEqual({
    ...rest,
    figures: [],
  })
})

test('sweep keeps a copy of a checkpoint that lacks the newer outcomes', async () => {
  const results = release.results.replace('"rules":4', `"rules":${RULES_EDITION}`)
  const copy = `${write('older.jsonl.part', results)}.older`
  const { stderr } = await cli(['sweep', write('older.json', results.split('\n')[0])])
  expect(stderr).toContain(copy)
  expect(readFileSync(copy, 'utf8')).toBe(results)
})

test('the plan is found in every table that holds it', async () => {
  const plan = sampleJson('x-plan')
  const text = JSON.stringify(plan)
  const escaped = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')
  for (const stdin of [
    JSON.stringify({ rules: 4, plan, rows: [] }),
    spreadsheetCsv([['line', 'across']], text),
    `line,across\n# ${text}\n`,
    // One release quoted the last line.
    `\ufeffline,across\r\n"# ${text.replaceAll('"', '""')}"\r\n`,
    `<svg xmlns="http://www.w3.org/2000/svg"><metadata>${escaped}</metadata></svg>`,
  ])
    expect(JSON.parse((await cli('check -', { stdin })).stdout)).toMatchObject({ kind: 'plan', plan })
})

test.each([
  ['run', JSON.stringify(release.plan), 'This is a plan. Run it with "gossip-playground sweep".'],
  [
    'run',
    release.results,
    'These are the results of a sweep. Print their table with "gossip-playground merge".',
  ],
  ['run', JSON.stringify(release.lesson), 'This is a lesson. Drop it on the page'],
  ['run', JSON.stringify(simulate({}, { rounds: 1 })), 'This is a report that the command printed.'],
  ['follow', release.csv, 'This is the table of an experiment.'],
  ['sweep', JSON.stringify(release.scenario), 'This is a scenario. Run it with "gossip-playground run".'],
  ['sweep', release.savedRun.text, 'This is a saved run.'],
  ['merge', JSON.stringify(release.plan), 'This is a plan.'],
  ['check', 'round,time_ms,observer\n', 'This is an export for other programs'],
])('%s says what another kind of file is (%#)', async (command, stdin, sentence) => {
  expect(await cli([command, '-'], { stdin })).toEqual({
    stdout: '',
    stderr: expect.stringContaining(sentence),
    code: 2,
  })
})

test.each([
  ['run - --rounds 1', '{}'],
  ['follow -', '{}'],
  ['check -', JSON.stringify(release.lesson)],
  ['check -', JSON.stringify(release.plan)],
  ['check -', release.results],
  ['detect --nodes 3 --trials 1', ''],
  ['spread --nodes 3 --trials 1', ''],
  ['rumour --nodes 3 --trials 1', ''],
  ['stale --nodes 3 --rounds 1', ''],
  ['theory --nodes 3', ''],
  ['mistake', ''],
  ['storm --schedules 1', ''],
])('what %s prints is known as a report (%#)', async (line, stdin) => {
  const { stdout } = await cli(line, { stdin })
  expect((await cli('check -', { stdin: stdout })).stderr).toContain('This is a report')
})

test('a scenario with its edition and several misspelt keys is no report', async () => {
  const stdin = '{"rules":6,"preset":"cassandra","node":6,"action":[]}'
  expect((await cli('check -', { stdin })).stderr).toContain('no field called "node". Did you mean "nodes"?')
})

test('errors and warnings name the file and the place', async () => {
  const path = samplePath('l-third-bad')
  expect((await cli(['check', path])).stderr).toContain(
    `error: ${path}: question 3, form.right: There is no answer "2".`,
  )
  expect((await cli('run -', { stdin: '{"actions":[{"at":1,"kind":"kill","node":"n12"}]}' })).stderr).toBe(
    'error: standard input: action 1, node must be between 0 and 11, not 12.',
  )
  expect(await cli('check -', { stdin: JSON.stringify({ ...release.lesson, author: 'A' }) })).toMatchObject({
    stderr: 'warning: standard input: There is no field called "author", so it was ignored.',
    code: 0,
  })
})

test('run refuses a file whose settings it would leave out', async () => {
  const scenario = { nodes: 3 }
  const takes = [{ id: 0, parent: null, cause: null, scenario }]
  const saved = { format: 'gossip-playground', version: 1, scenario, take: 0, takes }
  const run = (file) => cli('run - --rounds 1', { stdin: JSON.stringify(file) })
  expect(await run(saved)).toMatchObject({ stderr: '', code: 0 })
  const refusal = (text) => ({ stdout: '', stderr: expect.stringContaining(text), code: 2 })
  expect(await run({ ...saved, scenario: { nodes: 4 } })).toEqual(refusal('Make the two agree'))
  const code = { text: 'let memberList = {}', declares: {}, members: '0' }
  expect(await run({ protocol: 'own', code })).toEqual(refusal('"members" cannot apply'))
})

describe('under a cap on memory and time, the command refuses', () => {
  let program = ''
  beforeAll(async () => {
    program = await bundleCli()
  }, 120_000)
  const range = (length: number) => Array.from({ length }, (_, i) => i + 2)
  const plan = (change: object) =>
    JSON.stringify({
      measure: 'calm',
      across: { name: 'roundMs', values: range(5000).map((i) => i + 8) },
      ...change,
    })
  const actions = range(10_000).map((at) => ({ at, kind: 'partition', members: '0-4000' }))
  const long = (): string => {
    const path = write('long.json', '{"nodes":3,"actions":[')
    truncateSync(path, 200_000_000)
    return path
  }

  slowTest.each<[string, string, () => string, string]>([
    [
      '5,000 cells of a million trials',
      'sweep',
      () => write('a.json', plan({ trials: 1e6 })),
      'The limit is 10000000 trials in all.',
    ],
    [
      '5,000 cells of 10,000 actions',
      'sweep',
      () => write('a.json', plan({ scenario: { actions } })),
      'of all cells together are longer',
    ],
    ['a 200 MB scenario', 'run', long, 'longer than the limit of 20000000 characters'],
    ['200 MB that are no results', 'merge', long, 'longer than the limit of 20000000 characters'],
    [
      'a deeply nested plan',
      'sweep',
      () => write('a.json', `{"scenario":${'['.repeat(1e6)}`),
      'line 1, column 44: This is nested too deeply.',
    ],
    [
      'a million keys',
      'run',
      () => write('a.json', `{${range(1e6).map((i) => `"${i}":0`)}}`),
      'too many values',
    ],
    ['six million objects', 'run', () => write('a.json', `[${'{},'.repeat(6e6)}]`), 'too many values'],
    [
      'the last of 10,000 large partitions',
      'run',
      () =>
        write(
          'a.json',
          JSON.stringify({ nodes: 4096, actions: [...actions.slice(1), { at: 0, kind: 'kill' }] }),
        ),
      'action 10000: ',
    ],
  ])('%s', (_, command, file, sentence) => {
    // The deadline only ends a command that hangs. It is far beyond what a busy machine needs.
    const options = { encoding: 'utf8', timeout: 30_000, killSignal: 'SIGKILL' } as const
    const { status, stderr } = spawnSync(
      process.execPath,
      ['--max-old-space-size=256', program, command, file()],
      options,
    )
    expect({ status, stderr }).toEqual({ status: 2, stderr: expect.stringContaining(sentence) })
    expect(stderr.trimEnd()).not.toContain('\n')
  })

  test('standard input that never ends', async () => {
    const spaces = Buffer.alloc(1_000_000, ' ')
    let stderr = ''
    const context = {
      stderr: (text: string) => {
        stderr += text
      },
      async *stdin() {
        for (;;) yield spaces
      },
    }
    expect(await runCli(['run', '-'], context as unknown as Context)).toBe(2)
    expect(stderr).toContain('longer than the limit')
  })
})

test('a real system’s configuration is referred to advise, and a broken scenario is not', async () => {
  const path = write('consul.hcl', 'gossip_lan {\n  suspicion_mult = 6\n}\n')
  const { code, stderr } = await cli(['check', path])
  expect(code).toBe(2)
  expect(stderr).toContain(`Consul LAN. To check its timeouts, run: gossip-playground advise ${path}`)
  expect((await cli('check -', { stdin: '{ "nodes": 0 }' })).stderr).not.toContain('advise')
})

describe('a preset', () => {
  const check = (file: object) => cli('check -', { stdin: JSON.stringify(file) })

  test('in a scenario sets the protocol, the time base and the parameters that are not given', async () => {
    const actions = [{ at: '10s', kind: 'kill', node: 1 }]
    const { stdout } = await check({ preset: 'Loki', params: { probeTimeoutMs: '1s' }, actions })
    expect(JSON.parse(stdout).scenario).toMatchObject({
      protocol: 'swim',
      params: { tcpPackets: true, roundMs: 5000, probeTimeoutMs: 1000 },
      actions: [{ at: 200 }],
    })
  })

  test('in a plan is written out in its clean form', async () => {
    const plan = {
      measure: 'noticing',
      scenario: { preset: 'chitchat' },
      across: { name: 'nodes', values: [3] },
    }
    expect(JSON.parse((await check(plan)).stdout).plan.scenario).toEqual({
      protocol: 'phi',
      params: {
        form: 'chitchat',
        roundMs: 1000,
        fanout: 3,
        window: 1000,
        ticksPerRound: 100,
        latencyMinTicks: 1,
        latencyMaxTicks: 1,
      },
    })
  })

  test.each([
    [{ preset: 'consol' }, 'consul'],
    [{ protocol: 'phi', preset: 'consul' }, 'cassandra'],
    [{ protocol: 'ring', preset: 'consul' }, 'preset'],
  ])('is rejected in %j', async (file, hint) => {
    expect(await check(file)).toMatchObject({ code: 2, stderr: expect.stringContaining(hint) })
  })

  test.each(['pekko', 'cassandra', 'chitchat', 'consul', 'nomad', 'impatient'])(
    '%s has the same parameters in detect as in a file',
    async (preset) => {
      const detected = await cli(`detect --preset ${preset} --nodes 3 --trials 1 --quiet-rounds 1`)
      const { scenario } = JSON.parse((await check({ preset })).stdout)
      expect(JSON.parse(detected.stdout).params).toEqual(scenario.params)
    },
  )

  test('in detect keeps all of the system’s mechanisms, unless --param says otherwise', async () => {
    const line = 'detect --preset consul --nodes 3 --trials 1 --quiet-rounds 1'
    expect(JSON.parse((await cli(`${line} --param gossipNodes=2`)).stdout)).toMatchObject({
      protocol: 'swim',
      params: { conflictVote: false, tcpPing: true, pushPullMs: 30_000, gossipNodes: 2 },
    })
    expect((await cli(`${line} --protocol phi`)).stderr).toContain('belongs to swim, not to phi')
  })
})
