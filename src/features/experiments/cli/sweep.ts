/** The `sweep` command: runs a plan's trials, saves the results as they arrive, and prints the table. */
import { appendFileSync, copyFileSync, existsSync, renameSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { Command } from 'commander'
import type { Context } from '../../../cli/context.ts'
import { CliError, EXIT_INTERRUPTED, reasonOf, unwrap } from '../../../cli/errors.ts'
import { loadFile, readInput } from '../../../cli/input.ts'
import { countOption } from '../../../cli/options.ts'
import { examples } from '../../../cli/output.ts'
import { checkOwnFile } from '../../../cli/own-file.ts'
import { pathKey } from '../../../cli/paths.ts'
import { withProgress } from '../../../cli/progress-bar.ts'
import { type ContentOf, readFile } from '../../../formats/reader.ts'
import { RULES_EDITION } from '../../../sim/core/records/digest.ts'
import { LARGE_CLUSTER_REGISTRY } from '../../../sim/engine/registry.ts'
import { areCurrent, type BlockResult, blocksOf, haveOwnSeeds } from '../sweep/block.ts'
import type { SweepPlan } from '../sweep/plan.ts'
import { formatBlockLine, formatPlanLine, type Results } from '../sweep/results.ts'
import { asJson, editionOf, sweepTable } from '../sweep/table.ts'
import { runBlocks } from './pool.ts'

const MAX_SHARDS = 1_000_000

interface Options {
  readonly jobs: number
  readonly shard?: { readonly shard: number; readonly shards: number }
  readonly out?: string
}

export function sweepCommand(context: Context): Command {
  return new Command('sweep')
    .summary('run the many trials of a plan')
    .description(
      'Run a plan and print its table. Results are saved as they come in, so an interrupted sweep resumes where it stopped.',
    )
    .argument('<plan>', 'a plan, a table that holds one, or - for standard input')
    .addOption(countOption('jobs', 'threads', { default: 1, maximum: 1024 }))
    .option('--shard <i/n>', 'run part i of n, and print the path of its results for "merge"', parseShard)
    .option('--out <file>', "results file (default: the plan's path, ending in .jsonl)")
    .addHelpText('after', examples('sweep plan.json --jobs 4', 'sweep plan.json --shard 2/8'))
    .action((path: string, options: Options) => sweep(path, options, context))
}

async function sweep(path: string, options: Options, context: Context): Promise<void> {
  const { jobs, shard: { shard, shards } = { shard: 1, shards: 1 } } = options
  const file = await loadFile(path, ['plan'], context)
  const { plan, text } = file
  if (path === '-' && options.out === undefined)
    throw new CliError('A plan on standard input needs --out, the file for its results.')
  const out =
    options.out ?? `${path.replace(/\.jsonc?$/, '')}${shards > 1 ? `.${shard}-of-${shards}` : ''}.jsonl`
  const partial = `${out}.part`
  const blocks = blocksOf(plan, { shard, shards })
  // A plan on one line reads as results without a block, which only a shard with nothing to do leaves behind.
  const isEmptyShard = (saved: Buffer): boolean =>
    blocks.length === 0 && saved.toString() === formatPlanLine(text) && pathKey(out) !== pathKey(path)
  checkOwnFile(out, '--out', (saved) => hasBlocks(saved) || isEmptyShard(saved))
  const found = await savedResults(file, [out, partial], context)
  const save = (): void => writeFileSync(partial, formatPlanLine(text) + found.map(formatBlockLine).join(''))
  // Rewriting the file drops a torn last line, so that new lines follow whole ones.
  writing(out, save)

  const saved = new Set(found.map(({ cell, block }) => `${cell}/${block}`))
  const pending = blocks.filter(({ cell, block }) => !saved.has(`${cell}/${block}`))
  const interruption = new AbortController()
  context.onInterrupt(() => interruption.abort())
  let done = 0
  await withProgress(context, (onProgress) =>
    runBlocks(
      pending,
      { text, jobs, workerFile: context.workerFile, signal: interruption.signal },
      (result) => {
        found.push(result)
        writing(out, () => appendFileSync(partial, formatBlockLine(result)))
        onProgress?.(++done, pending.length)
      },
    ),
  )
  if (interruption.signal.aborted)
    throw new CliError(
      `Interrupted with ${found.length} of ${blocks.length} blocks of trials saved in ${partial}. Run the same command again to resume.`,
      EXIT_INTERRUPTED,
    )

  found.sort((a, b) => a.cell - b.cell || a.block - b.block)
  writing(out, () => {
    save()
    renameSync(partial, out)
  })
  context.stdout(`${shards > 1 ? out : asJson(unwrap(sweepTable(plan, found), out), text)}\n`)
}

function hasBlocks(saved: Buffer): boolean {
  const read = readFile(saved, ['results'], { registry: LARGE_CLUSTER_REGISTRY })
  return read.ok && read.value.found.length > 0
}

function parseShard(text: string): Options['shard'] {
  const [shard = 0, shards = 0] = /^(\d+)\/(\d+)$/.exec(text)?.slice(1).map(Number) ?? []
  if (shard >= 1 && shard <= shards && shards <= MAX_SHARDS) return { shard, shards }
  throw new CliError(`--shard must be a part and a total such as 2/8, counted from 1, not "${text}".`)
}

/** The results that earlier sweeps of this plan saved under the current rules, each block once. */
async function savedResults(
  file: ContentOf<'plan'>,
  paths: readonly string[],
  context: Context,
): Promise<BlockResult[]> {
  const blocks = new Map<string, BlockResult>()
  for (const path of paths.filter((one) => existsSync(one))) {
    const results = await loadFile(path, ['results'], context)
    if (!isOfPlan(results, file))
      throw new CliError(`${path} holds the results of another plan. Delete it, or choose another --out.`)
    // The sweep is about to overwrite the file.
    if (!areCurrent(file.plan, results.found)) {
      const { suffix, reason } = outdatedIn(file.plan, results.found)
      const copy = keepCopy(path, suffix)
      context.stderr(`${path} has ${reason}. They are kept in ${copy}, and measured again.\n`)
    }
    for (const found of results.found)
      if (areCurrent(file.plan, [found])) blocks.set(`${found.cell}/${found.block}`, found)
  }
  return [...blocks.values()]
}

/** Says why a sweep cannot add to some results, and how the name of their copy ends. */
function outdatedIn(plan: SweepPlan, found: readonly BlockResult[]): { suffix: string; reason: string } {
  const other = found.find(({ rules }) => rules !== RULES_EDITION)
  if (other) return { suffix: `edition-${other.rules}`, reason: `results of rules edition ${other.rules}` }
  const reason = haveOwnSeeds(plan, found)
    ? 'trials that lack the newer outcomes'
    : 'results in which every seed had the same trials'
  return { suffix: 'older', reason }
}

/** Returns the copy's path, which is numbered if other results have that name. A resumed sweep finds its own copy. */
function keepCopy(path: string, suffix: string): string {
  for (let number = 1; ; number++) {
    const copy = `${path}.${suffix}${number > 1 ? `.${number}` : ''}`
    if (!existsSync(copy)) writing(copy, () => copyFileSync(path, copy))
    else if (!readInput(copy).equals(readInput(path))) continue
    return copy
  }
}

/** An earlier version may have read the same plan with other defaults and presets, so both editions count. */
function isOfPlan({ plan: measured, text, found }: Results, { plan, written }: ContentOf<'plan'>): boolean {
  if (measured.key === plan.key) return true
  const edition = editionOf(found)
  if (edition === RULES_EDITION) return false
  return keyUnder(plan.rules, JSON.parse(text)) === plan.key || keyUnder(edition, written) === measured.key
}

/** Returns the key that a plan has under a rules edition, or null if it is invalid there. */
function keyUnder(rules: number, plan: object): string | null {
  const read = readFile({ ...plan, rules }, ['plan'], { registry: LARGE_CLUSTER_REGISTRY })
  return read.ok ? read.value.plan.key : null
}

/** Turns a failed write into a sentence. */
function writing(path: string, write: () => void): void {
  try {
    write()
  } catch (error) {
    const folder = dirname(path)
    const reason = existsSync(folder) ? reasonOf(error) : `the folder ${folder} does not exist`
    throw new CliError(`Cannot write ${path}: ${reason}.`)
  }
}
