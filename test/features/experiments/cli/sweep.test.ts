import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { setTimeout } from 'node:timers/promises'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { root } from '../../../../scripts/project.mjs'
import { RULES_EDITION } from '../../../../src/sim/core/records/digest.ts'
import { slowTest } from '../../../support/cases.ts'
import { cli } from '../../../support/cli.ts'

const PLAN = {
  measure: 'calm',
  trials: 22,
  across: { name: 'nodes', values: [2] },
  lines: { name: 'loss', values: [0, 30] },
}

let folder = ''
const path = (name: string) => join(folder, name)
const read = (name: string) => readFileSync(path(name), 'utf8')
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'sweep-'))
  writeFileSync(path('plan.json'), JSON.stringify(PLAN))
})
afterEach(() => rmSync(folder, { recursive: true }))

const sweep = (args: string[]) => cli(['sweep', ...args])
const merge = (args: string[]) => cli(['merge', ...args])
const alone = async () => {
  const { stdout, stderr } = await sweep([path('plan.json')])
  expect(stderr).toBe('')
  return stdout
}

slowTest('shards come together to the table of one machine, and each of them is needed once', async () => {
  const wanted = await alone()
  expect(JSON.parse(wanted)).toMatchObject({ plan: PLAN, rows: { length: 10 } })
  const shards: string[] = []
  for (const shard of ['3/3', '1/3', '2/3'])
    shards.push((await sweep([path('plan.json'), '--shard', shard])).stdout)
  expect((await merge(shards)).stdout).toBe(wanted)
  expect((await merge(shards.slice(1))).stderr).toBe(
    'error: The results for cell 1, block 1 are missing. Pass the file of every shard exactly once.',
  )
  expect((await merge([...shards, ...shards.slice(1)])).stderr).toContain('appear twice')
  const csv = (await merge([...shards, '--csv'])).stdout.split('\n')
  expect(csv).toHaveLength(14)
  expect(csv.at(-1), 'the plan is in it').toBe(`# ${JSON.stringify({ rules: RULES_EDITION, ...PLAN })}`)
})

slowTest('any number of shards comes to the same table', async () => {
  const wanted = await alone()
  for (const shards of [1, 2, 7]) {
    const files: string[] = []
    for (let shard = 1; shard <= shards; shard++) {
      const out = path(`${shard}-${shards}.jsonl`)
      await sweep([path('plan.json'), '--shard', `${shard}/${shards}`, '--out', out])
      files.push(out)
    }
    expect((await merge(files)).stdout, `${shards} shards`).toBe(wanted)
  }
})

slowTest(
  'a process that is killed amid its work leaves behind what the next one goes on from',
  async () => {
    writeFileSync(path('plan.json'), JSON.stringify({ ...PLAN, trials: 200 }))
    const child = spawn(process.execPath, ['scripts/cli/any-command.mjs', 'sweep', path('plan.json')], {
      cwd: root,
    })
    const part = path('plan.jsonl.part')
    const lines = (): number => (existsSync(part) ? readFileSync(part, 'utf8').split('\n').length : 0)
    while (child.exitCode === null && lines() < 10) await setTimeout(5)
    child.kill('SIGKILL')
    expect(existsSync(path('plan.jsonl')), 'it was killed in time').toBe(false)
    const found = await alone()
    rmSync(path('plan.jsonl'))
    expect(await alone()).toBe(found)
  },
  60_000,
)

slowTest(
  'GNU parallel spreads it as the documents say',
  async ({ skip }) => {
    const { stdout: version } = spawnSync('parallel', ['--version'], { encoding: 'utf8' })
    skip(!version?.startsWith('GNU'), 'there is no GNU parallel')
    const wanted = await alone()
    const told = readFileSync(join(root, 'docs/cli.md'), 'utf8').match(/^ {4}(parallel .*)$/m)?.[1] ?? ''
    const line = told.replaceAll('8', '3').replace('plan.json', path('plan.json'))
    const { stdout, stderr } = spawnSync('bash', ['-c', line], { cwd: root, encoding: 'utf8' })
    expect(stdout.trim(), stderr).toBe(wanted)
  },
  60_000,
)

slowTest(
  'a job of Slurm and a pod of Kubernetes do their parts as the documents say',
  async () => {
    const wanted = await alone()
    const text = readFileSync(join(root, 'docs/cli.md'), 'utf8')
    const ways = {
      SLURM_ARRAY_TASK_ID: { line: /--wrap '(.*)'$/m, first: 1 },
      JOB_COMPLETION_INDEX: { line: /command: \[sh, -c, '(.*)'\]$/m, first: 0 },
    }
    for (const [name, { line, first }] of Object.entries(ways)) {
      const told = text.match(line)?.[1]?.replace('/8', '/2').replace('plan.json', path('plan.json')) ?? ''
      const parts = [first, first + 1].map((number) => {
        const env = { ...process.env, [name]: String(number) }
        return spawnSync('sh', ['-c', told], { cwd: root, encoding: 'utf8', env }).stdout.trim()
      })
      expect((await merge(parts)).stdout, name).toBe(wanted)
      for (const part of parts) rmSync(part)
    }
  },
  60_000,
)

slowTest('a sweep interrupted in mid-line resumes, and writes the same file', async () => {
  await alone()
  const whole = read('plan.jsonl')
  rmSync(path('plan.jsonl'))
  writeFileSync(path('plan.jsonl.part'), whole.slice(0, whole.length * 0.6))
  await alone()
  expect(read('plan.jsonl')).toBe(whole)
})

slowTest('what another plan has found is not written over', async () => {
  await alone()
  const before = read('plan.jsonl')
  writeFileSync(path('plan.json'), JSON.stringify({ ...PLAN, seed: 2 }))
  expect((await sweep([path('plan.json')])).stderr).toContain('of another plan')
  expect(read('plan.jsonl')).toBe(before)
})

slowTest('two threads find what one does', async () => {
  const wanted = await alone()
  const args = [
    'scripts/cli/any-command.mjs',
    'sweep',
    path('plan.json'),
    '--jobs',
    '2',
    '--out',
    path('other.jsonl'),
  ]
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' })
  expect(stdout.trim(), stderr).toBe(wanted)
  expect(read('other.jsonl')).toBe(read('plan.jsonl'))
})

slowTest(
  'Ctrl-C says how to resume, and the next sweep does',
  async ({ skip }) => {
    skip(process.platform === 'win32', 'Windows cannot send SIGINT to a child process')
    writeFileSync(path('plan.json'), JSON.stringify({ ...PLAN, trials: 100_000 }))
    const part = path('plan.jsonl.part')
    const saved = () => (existsSync(part) ? readFileSync(part, 'utf8').split('\n').length - 2 : 0)
    const interrupt = async () => {
      const before = saved()
      const child = spawn(process.execPath, ['scripts/cli/any-command.mjs', 'sweep', path('plan.json')], {
        cwd: root,
      })
      while (child.exitCode === null && saved() <= before) await setTimeout(5)
      child.kill('SIGINT')
      const [stderr, [code]] = await Promise.all([text(child.stderr), once(child, 'exit')])
      expect(code).toBe(130)
      expect(stderr).toContain(
        `${saved()} of 20000 blocks of trials saved in ${part}. Run the same command again`,
      )
      return read('plan.jsonl.part')
    }
    const first = await interrupt()
    expect((await interrupt()).startsWith(first)).toBe(true)
  },
  60_000,
)

test('a missing output folder is reported before any work is done', async () => {
  const out = path('missing/out.jsonl')
  expect(await sweep([path('plan.json'), '--out', out])).toEqual({
    stdout: '',
    stderr: `error: Cannot write ${out}: the folder ${path('missing')} does not exist.`,
    code: 2,
  })
})

test('a file that holds no results is not merged', async () => {
  expect((await merge([path('plan.json')])).stderr).toContain(
    'plan.json is not a results file written by sweep.',
  )
})

test.each([
  ['the plan, on one line', 'plan.json', `${JSON.stringify(PLAN)}\n`],
  ['the plan, without a line break', 'plan.json', JSON.stringify(PLAN)],
  ['a copy of the plan', 'copy.json', `${JSON.stringify({ rules: RULES_EDITION, ...PLAN })}\n`],
  ['notes', 'notes.txt', 'To do'],
])('--out does not overwrite %s', async (_, name, content) => {
  writeFileSync(path(name), content)
  const { stderr, code } = await sweep([path('plan.json'), '--out', path(name)])
  expect(read(name)).toBe(content)
  expect([stderr, code]).toEqual([expect.stringContaining(`${name} would be overwritten`), 2])
  expect(existsSync(path(`${name}.part`))).toBe(false)
})

test('a shard without trials can run again, but not over its plan', async () => {
  const plan = `${JSON.stringify({ rules: RULES_EDITION, ...PLAN, trials: 1 })}\n`
  writeFileSync(path('plan.json'), plan)
  const args = [path('plan.json'), '--shard', '9/9']
  expect([(await sweep(args)).code, (await sweep(args)).code]).toEqual([0, 0])
  expect(read('plan.9-of-9.jsonl')).toBe(plan)
  expect((await sweep([...args, '--out', path('plan.json')])).code).toBe(2)
})

test.each([
  [{ lines: { name: 'nodes', values: [3, 4] } }, 'every line would be the same'],
  [
    { scenario: { nodes: 3 }, across: { name: 'cluster', values: ['a'] }, clusters: { a: { nodes: 2 } } },
    'Move its settings into each',
  ],
])('a plan with settings that would not be measured is refused (%#)', async (change, advice) => {
  writeFileSync(path('plan.json'), JSON.stringify({ ...PLAN, trials: 1, ...change }))
  expect(await sweep([path('plan.json')])).toEqual({
    stdout: '',
    stderr: expect.stringContaining(advice),
    code: 2,
  })
  expect(await cli(['check', path('plan.json')])).toMatchObject({
    stderr: expect.stringMatching(/^warning/),
    code: 0,
  })
})

test('merge names the file that has another plan or another rules edition', async () => {
  const small = { ...PLAN, trials: 1 }
  for (const [name, seed] of [
    ['a', 1],
    ['b', 2],
  ]) {
    writeFileSync(path(`${name}.json`), JSON.stringify({ ...small, seed }))
    await sweep([path(`${name}.json`)])
  }
  expect((await merge([path('a.jsonl'), path('b.jsonl')])).stderr).toMatch(
    /b\.jsonl and .*a\.jsonl hold the results of different plans/,
  )
  writeFileSync(path('old.jsonl'), read('a.jsonl').replaceAll(/"rules":\d+/g, '"rules":1'))
  const old = await merge([path('old.jsonl')])
  expect(old.stderr).toContain('old.jsonl was measured under rules edition 1')
  expect(JSON.parse(old.stdout).rules).toBe(1)
  expect((await merge([path('a.jsonl'), path('old.jsonl')])).stderr).toContain(
    'old.jsonl has results of rules edition 1, which cannot be merged',
  )
})

/** Release 1.8.0 wrote these results, and gave the seeds 1, 2 and 3 the trials of the plan's seed. */
const OLD_SEEDS = readFileSync(join(root, 'test/published/stored/results-seed-axis.jsonl'), 'utf8')
const OLD_PLAN = JSON.parse(OLD_SEEDS.split('\n')[0])
const meansOf = (table: string) =>
  JSON.parse(table).figures.flatMap(({ outcome, mean }) => (outcome === 'allDetected' ? mean : []))

/** The same results as if this edition had measured them, so that only their seeds are out of date. */
const SAME_EDITION_SEEDS = OLD_SEEDS.replaceAll('"rules":7', `"rules":${RULES_EDITION}`)

test.each([
  ['plan.jsonl', 'older', 'every seed had the same trials', SAME_EDITION_SEEDS],
  ['plan.jsonl.part', 'older', 'every seed had the same trials', SAME_EDITION_SEEDS],
  ['plan.jsonl', 'edition-7', 'results of rules edition 7', OLD_SEEDS],
])('sweep keeps a %s that did not vary the seed as .%s', async (name, suffix, reason, results) => {
  writeFileSync(path('plan.json'), JSON.stringify(OLD_PLAN))
  writeFileSync(path(name), results)
  const { code, stdout, stderr } = await sweep([path('plan.json')])
  expect(code).toBe(0)
  expect(stderr).toContain(`${reason}. They are kept in ${path(name)}.${suffix},`)
  expect(read(`${name}.${suffix}`)).toBe(results)
  expect(new Set(meansOf(stdout)).size).toBe(3)

  expect(await alone(), 'its own results need no copy').toBe(stdout)
  expect(await merge([path('plan.jsonl')])).toEqual({ code: 0, stdout, stderr: '' })
  expect(readdirSync(folder).sort()).toEqual(['plan.json', 'plan.jsonl', `${name}.${suffix}`])
})

test.each([
  ['older', SAME_EDITION_SEEDS],
  ['edition-6', OLD_SEEDS.replaceAll('"rules":7', '"rules":6')],
])('a copy ending in .%s is neither overwritten nor made twice', async (suffix, results) => {
  writeFileSync(path('plan.json'), results.split('\n')[0])
  writeFileSync(path(`plan.jsonl.${suffix}`), 'other results')
  for (const _ of ['copies', 'finds the copy']) {
    writeFileSync(path('plan.jsonl'), results)
    expect((await sweep([path('plan.json')])).stderr).toContain(`kept in ${path('plan.jsonl')}.${suffix}.2,`)
  }
  expect([read(`plan.jsonl.${suffix}`), read(`plan.jsonl.${suffix}.2`)]).toEqual(['other results', results])
  expect(readdirSync(folder)).toHaveLength(4)
})

test('merge refuses results that did not vary the seed', async () => {
  writeFileSync(path('old.jsonl'), OLD_SEEDS)
  const { code, stdout, stderr } = await merge([path('old.jsonl')])
  expect([stdout, code]).toEqual(['', 2])
  expect(stderr).toContain('every seed had the same trials. Run the sweep again')
})

test('results that varied the seed never share a table with results that did not', async () => {
  const plan = {
    ...OLD_PLAN,
    across: { name: 'nodes', values: [3] },
    lines: { name: 'seed', values: [5, 6] },
  }
  writeFileSync(path('plan.json'), JSON.stringify(plan))
  const [first, second] = [
    (await sweep([path('plan.json'), '--shard', '1/2'])).stdout,
    (await sweep([path('plan.json'), '--shard', '2/2'])).stdout,
  ]
  writeFileSync(path('old.jsonl'), readFileSync(second, 'utf8').replace(/"seed":6,(?="cell")/, ''))
  expect(await merge([first, path('old.jsonl')])).toMatchObject({
    code: 2,
    stdout: '',
    stderr: expect.stringMatching(/same trials\. They are left out.*\n.*are missing/),
  })
  expect((await merge([first, second, path('old.jsonl')])).stdout).toBe(await alone())
})
