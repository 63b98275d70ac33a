/**
 * An application may keep its `akka` or `pekko` block inside one of its own, here called a wrapper. By convention the
 * wrapped settings override those at the top level, so advice has to go inside the wrapper too.
 */
import type { Entry } from './entries.ts'

const WRAPPED = /^(.+?)\.(?:akka|pekko)\.(?:cluster|actor\.provider)(?:\.|$)/

/** The path of the entry's wrapper, or '' if it has none. */
export const wrapperOf = ({ path }: Entry): string => WRAPPED.exec(path)?.[1] ?? ''

/** The last wrapper that configures the failure detector. If nothing configures it, the last that has a cluster. */
export function wrapperIn(entries: readonly Entry[]): string {
  const ofDetector = entries.filter(({ path }) => path.includes('cluster.failure-detector.'))
  return (ofDetector.length > 0 ? ofDetector : entries).map(wrapperOf).findLast(Boolean) ?? ''
}

const QUOTED_KEY = /"([^"\n]{1,200})"(?=[ \t]*[.:=]|\s*\{)/g

/** Restores the quotes that the wrapper's keys need. Without them, `"eu.billing"` would be two keys. */
export function withQuotedKeys(wrapper: string, code: string): string {
  let path = `.${wrapper}.`
  for (const [quoted, key = ''] of code.matchAll(QUOTED_KEY))
    if (/[^\w-]/.test(key)) path = path.replace(`.${key}.`, () => `.${quoted}.`)
  return path.slice(1, -1)
}

export function wrap(block: string, wrapper: string): string {
  return wrapper === '' ? block : `${wrapper} {\n${block.replace(/^/gm, '  ')}\n}`
}
