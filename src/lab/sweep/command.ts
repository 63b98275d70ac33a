/** `lab sweep` and `lab merge`: the two experiments that write and read files, and may use all the cores there are. */

import { appendFileSync, existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { RULES } from '../../core/digest.ts'
import { readWhole } from '../../core/parameter.ts'
import { bad, good, type Result } from '../../core/problem.ts'
import { CROWD_REGISTRY } from '../../fleet/registry.ts'
import { answerOf, type ProgramOutput } from '../answer.ts'
import { readJson } from '../read-json.ts'
import { blocksOf, type Found } from './block.ts'
import { readPlan, type SweepPlan } from './plan.ts'
import { openPool } from './pool.ts'
import { headLine, lineOf, type Results, readResults } from './results.ts'
import { asCsv, asJson, type Row, tableOf } from './table.ts'

interface Wish {
  readonly text: string
  readonly plan: SweepPlan
  readonly jobs: number
  readonly shard: number
  readonly shards: number
  readonly out: string
}

/** Carries out a sweep; `program` is what further threads run. */
export async function sweep(words: readonly string[], program: string): Promise<ProgramOutput> {
  const read = readWish(words)
  if (!read.ok) return answerOf(read)
  const { text, plan, jobs, shard, shards, out } = read.value
  const part = `${out}.part`
  const kept = foundBefore(plan, [out, part])
  if (!kept.ok) return answerOf(kept)
  const found = [...kept.value]
  // A torn last line is gone, and what comes is written behind whole ones.
  writeFileSync(part, headLine(text) + found.map(lineOf).join(''))
  const isThere = new Set(found.map(({ cell, block }) => `${cell}/${block}`))
  const blocks = blocksOf(plan, { shard, shards })
  const open = blocks.filter(({ cell, block }) => !isThere.has(`${cell}/${block}`))
  await openPool(
    text,
    jobs,
    program,
  )(open, (one) => {
    found.push(one)
    appendFileSync(part, lineOf(one))
  })
  found.sort((a, b) => a.cell - b.cell || a.block - b.block)
  writeFileSync(part, headLine(text) + found.map(lineOf).join(''))
  renameSync(part, out)
  return shards > 1 ? say(out) : tableIn(tableOf(plan, found), text, false)
}

/** The table of what lies in several files. */
export function merge(words: readonly string[]): ProgramOutput {
  const { values, positionals } = parseArgs({
    args: [...words],
    allowPositionals: true,
    strict: false,
    options: { csv: { type: 'boolean' } },
  })
  const all: Found[] = []
  let first: Results | null = null
  for (const path of positionals) {
    const read = readFile(path)
    const results = read.ok ? readResults(read.value, CROWD_REGISTRY) : read
    if (!results.ok) return answerOf(results)
    first ??= results.value
    all.push(...results.value.found)
  }
  if (first === null) return answerOf(bad('missing', { name: 'FILE.jsonl' }))
  return tableIn(tableOf(first.plan, all), first.text, values.csv === true)
}

/** The table as the page saves it. */
function tableIn(rows: Result<readonly Row[]>, plan: string, isCsv: boolean): ProgramOutput {
  if (!rows.ok) return answerOf(rows)
  return say(isCsv ? asCsv(rows.value, plan) : asJson(rows.value, plan))
}

function say(output: string): ProgramOutput {
  return { output, complaint: '', code: 0 }
}

function readWish(words: readonly string[]): Result<Wish> {
  const { values, positionals } = parseArgs({
    args: [...words],
    allowPositionals: true,
    strict: false,
    options: { jobs: { type: 'string' }, shard: { type: 'string' }, out: { type: 'string' } },
  })
  const strange = Object.keys(values).find((name) => !['jobs', 'shard', 'out'].includes(name))
  if (strange !== undefined) return bad('unknown-parameter', { name: `--${strange}` })
  const [path] = positionals
  if (path === undefined) return bad('missing', { name: 'PLAN.json' })
  const text = readFile(path)
  if (!text.ok) return text
  const raw = readJson(text.value)
  const plan = raw.ok ? readPlan(raw.value, CROWD_REGISTRY) : raw
  if (!plan.ok) return plan
  const jobs = readWhole('jobs', Number(values.jobs ?? 1), 1, 1024)
  if (!jobs.ok) return jobs
  const [first, last] = String(values.shard ?? '1/1').split('/')
  const shards = readWhole('shard', Number(last), 1, 1_000_000)
  if (!shards.ok) return shards
  const shard = readWhole('shard', Number(first), 1, shards.value)
  if (!shard.ok) return shard
  const suffix = shards.value > 1 ? `.${shard.value}-of-${shards.value}` : ''
  const out = String(values.out ?? `${path.replace(/\.json$/, '')}${suffix}.jsonl`)
  const counts = { jobs: jobs.value, shard: shard.value, shards: shards.value }
  return good({ text: text.value, plan: plan.value, ...counts, out })
}

/** What an earlier sweep of the same plan has found by the same rules; one of another plan is not to be written over. */
function foundBefore(plan: SweepPlan, paths: readonly string[]): Result<readonly Found[]> {
  for (const path of paths.filter((one) => existsSync(one))) {
    const read = readFile(path)
    const results = read.ok ? readResults(read.value, CROWD_REGISTRY) : read
    if (!results.ok) return results
    if (results.value.plan.key !== plan.key) return bad('already-there', { name: `${path}, of another plan` })
    const found = results.value.found.filter(({ rules }) => rules === RULES)
    if (found.length > 0) return good(found)
  }
  return good([])
}

function readFile(path: string): Result<string> {
  try {
    return good(readFileSync(path, 'utf8'))
  } catch (error) {
    return bad('missing', { name: error instanceof Error ? error.message : String(error) })
  }
}
