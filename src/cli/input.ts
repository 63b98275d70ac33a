/** Reads the files that commands are given. The path "-" stands for standard input. */
import { createReadStream, readFileSync, statSync } from 'node:fs'
import { readConfig } from '../features/experiments/config/read.ts'
import { describeError } from '../formats/describe-error.ts'
import { decodeText } from '../formats/encoding.ts'
import {
  type Content,
  type ContentOf,
  type Kind,
  MAX_FILE_BYTES,
  MAX_RESULTS_BYTES,
  readFile,
  startsLikeResults,
  TOO_LONG,
} from '../formats/reader.ts'
import { err, ok, type Result } from '../sim/core/result.ts'
import type { Registry, Scenario } from '../sim/core/scenario.ts'
import { LARGE_CLUSTER_REGISTRY, LOCAL_REGISTRY } from '../sim/engine/registry.ts'
import { describeConflict } from './conflicts.ts'
import type { Context } from './context.ts'
import { CliError, reasonOf, unwrap } from './errors.ts'

export function readInput(path: string, exitCode?: number): Buffer {
  try {
    return readFileSync(path)
  } catch (error) {
    throw new CliError(`Cannot read ${path}: ${reasonOf(error)}.`, exitCode)
  }
}

/** Reads a file to run it. Refuses it if the result would not be that of the settings in the file. */
export async function loadFile<K extends Kind>(
  path: string,
  kinds: readonly K[],
  context: Context,
  runRegistry?: Registry,
): Promise<ContentOf<K>> {
  const content = await readContent(path, kinds, context, runRegistry)
  const [conflict] = content.warnings.flatMap((warning) => describeConflict(warning) ?? [])
  if (conflict) throw new CliError(`${nameOf(path)}: ${conflict}`)
  printWarnings(path, content, context)
  return content
}

export function printWarnings(path: string, { warnings }: Content, context: Context): void {
  for (const warning of warnings) context.stderr(`warning: ${nameOf(path)}: ${describeError(warning)}\n`)
}

/** Reads a file of one of the `kinds`, without acting on its warnings. */
export async function readContent<K extends Kind>(
  path: string,
  kinds: readonly K[],
  context: Context,
  runRegistry: Registry = LARGE_CLUSTER_REGISTRY,
): Promise<ContentOf<K>> {
  const bytes = await readBytes(
    path,
    context,
    kinds.some((kind) => kind === 'results'),
  )
  const source = nameOf(path)
  const read = bytes.ok
    ? readFile(bytes.value, kinds, { registry: LARGE_CLUSTER_REGISTRY, runRegistry })
    : bytes
  if (!read.ok && kinds.join() === 'results' && read.error.code === 'wrong-kind')
    throw new CliError(`${source} is not a results file written by sweep. ${describeError(read.error)}`)
  const system = !read.ok && bytes.ok ? configuredSystem(bytes.value) : undefined
  if (!read.ok && system)
    throw new CliError(
      `${source}: ${describeError(read.error)}\nIt looks like a configuration of ${system}. To check its timeouts, run: gossip-playground advise ${path}`,
    )
  return unwrap(read, source)
}

/** Returns the name of the real system that a file configures, if any. */
function configuredSystem(bytes: Uint8Array): string | undefined {
  const text = decodeText(bytes)
  return text.ok ? readConfig(text.value).systems[0]?.system.name : undefined
}

/** Reads a scenario, or that of a saved run. */
export async function loadScenario(path: string, context: Context): Promise<Scenario> {
  return (await loadFile(path, ['scenario', 'run'], context, LOCAL_REGISTRY)).scenario
}

export function nameOf(path: string): string {
  return path === '-' ? 'standard input' : path
}

/** Stops at the limit, since a pipe or a device may never end. */
export async function readBytes(
  path: string,
  context: Context,
  mayBeResults: boolean,
): Promise<Result<Uint8Array>> {
  const chunks: Uint8Array[] = []
  let [length, limit] = [0, MAX_FILE_BYTES]
  try {
    if (path !== '-' && !mayBeResults && statSync(path).size > limit) return TOO_LONG
    for await (const chunk of path === '-'
      ? context.stdin()
      : createReadStream(path, { highWaterMark: 1 << 20 })) {
      chunks.push(chunk)
      length += chunk.length
      if (length <= limit) continue
      if (limit === MAX_RESULTS_BYTES) return err('too-long', { maximum: limit })
      if (!mayBeResults || !startsLikeResults(Buffer.concat(chunks))) return TOO_LONG
      limit = MAX_RESULTS_BYTES
    }
  } catch (error) {
    throw new CliError(`Cannot read ${nameOf(path)}: ${reasonOf(error)}.`)
  }
  return ok(Buffer.concat(chunks))
}
