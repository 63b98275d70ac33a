/**
 * An application may keep its `akka` or `pekko` block inside one of its own, here called a wrapper. By convention the
 * top level is the wrapper's fallback, so advice has to go inside the wrapper too.
 */
import type { Entry } from './entries.ts'
import type { ConfigError } from './problems.ts'

const WRAPPED = /^((?:[^"]|"[^"]*")+?)\.(?:akka|pekko)\.(?:cluster|actor\.provider)(?:\.|$)/

/** The path of the entry's wrapper, or '' if it has none. */
export function wrapperOf({ path, quotedPath = path }: Entry): string {
  // A quoted key may be a setting's full name, but also a class, such as "org.apache.pekko.cluster.Member".
  const withoutQuotes = path.includes('failure-detector') ? WRAPPED.exec(path) : null
  return (WRAPPED.exec(quotedPath) ?? withoutQuotes)?.[1] ?? ''
}

const isOfDetector = ({ path }: Entry): boolean => path.includes('cluster.failure-detector.')

/** The last wrapper that configures the failure detector. If nothing configures it, the last that has a cluster. */
export function wrapperIn(entries: readonly Entry[]): string {
  const ofDetector = entries.filter(isOfDetector)
  return (ofDetector.length > 0 ? ofDetector : entries).map(wrapperOf).findLast(Boolean) ?? ''
}

/** Only the application knows which of two wrappers it loads. */
export function findTwoWrappers(entries: readonly Entry[]): readonly ConfigError[] {
  const [first, ...rest] = entries.filter((one) => isOfDetector(one) && wrapperOf(one) !== '')
  const other = first && rest.find((one) => wrapperOf(one) !== wrapperOf(first))
  return first && other ? [{ code: 'two-clusters', line: first.line, otherLine: other.line }] : []
}

export function wrap(block: string, wrapper: string): string {
  return wrapper === '' ? block : `${wrapper} {\n${block.replace(/^/gm, '  ')}\n}`
}
