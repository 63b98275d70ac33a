/** What Helm charts and Kubernetes operators do with the values that they are given. */
import type { System } from '../advisor/systems.ts'
import type { Entry } from './entries.ts'
import type { Written } from './precedence.ts'
import type { ConfigError } from './problems.ts'

const GRAFANA_VALUE =
  /^((?:[\w-]+\.)*?)(loki|mimir)\.(?:(?:extraMemberlist|memberlist|structured|schema|common)Config|auth_enabled|limits_config|storage)(?:\.|$)/
/** Minimal values of Loki's chart may set only this key. Other charts have it too, with other values. */
const DEPLOYMENT_MODE = /^((?:[\w-]+\.)*)deploymentMode$/
const SINGLE_BINARY = /^((?:[\w-]+\.)*)singleBinary\./
const LOKI_MODE = /^(Monolithic|SingleBinary|SimpleScalable|Distributed)\b/
/** The user's own template may pass the top-level block on. */
export const PASSES_MEMBERLIST = /\.Values\.memberlist\b(?!\.service)/

/** Recognises the values of Loki's or Mimir's chart. `root` is the prefix that a parent chart or a release adds. */
function grafanaChartIn(entries: readonly Entry[]) {
  for (const { path, text, document, within } of entries) {
    const mode = LOKI_MODE.test(text) ? DEPLOYMENT_MODE.exec(path) : null
    const match = GRAFANA_VALUE.exec(path) ?? mode ?? SINGLE_BINARY.exec(path)
    if (match === null) continue
    const [, root = '', name = 'loki'] = match
    const block = root + name
    const hasReplacement = entries.some((one) => one.path.startsWith(`${block}.memberlistConfig.`))
    return { root, block, hasReplacement, document, within }
  }
  return null
}

/**
 * Returns the entries that never reach Loki or Mimir. In their charts the top-level `memberlist` is not the program's
 * block of that name, and a `memberlistConfig` replaces `extraMemberlistConfig`.
 */
export function ignoredByChart(entries: readonly Entry[], original: string): ReadonlySet<Entry> {
  const chart = grafanaChartIn(entries)
  if (chart === null) return new Set()
  const blocks = PASSES_MEMBERLIST.test(original) ? [] : [`${chart.root}memberlist.`]
  if (chart.hasReplacement) blocks.push(`${chart.block}.extraMemberlistConfig.`)
  const own = entries.filter(({ document, within }) => document === chart.document && within === chart.within)
  return new Set(own.filter(({ path }) => blocks.some((block) => path.startsWith(block))))
}

/** Loki and Mimir are one system to the advisor, but an umbrella chart runs them as two clusters. */
export function findTwoCharts(written: readonly Written[]): readonly ConfigError[] {
  const lineIn = (chart: string, { entries }: Written): number | undefined =>
    entries.find(({ path, within }) => (within ?? path).split('.').includes(chart))?.line
  const [loki = [], mimir = []] = ['loki', 'mimir'].map((chart) => written.map((one) => lineIn(chart, one)))
  const [line, otherLine] = [loki.find(Boolean), mimir.find(Boolean)].sort((a = 0, b = 0) => a - b)
  const hasSameKeys = loki.every((one, index) => Boolean(one) === Boolean(mimir[index]))
  return line && otherLine && !hasSameKeys ? [{ code: 'two-clusters', line, otherLine }] : []
}

/** Returns the path at which a chart or an operator takes the system's settings, if the entries are for one. */
export function chartPathOf({ id }: System, entries: readonly Entry[], original: string): string | undefined {
  const find = (pattern: RegExp): string | undefined => entries.find(({ path }) => pattern.test(path))?.path
  const isKind = (kind: string): boolean => entries.some(({ path, text }) => path === 'kind' && text === kind)
  switch (id) {
    case 'loki': {
      const chart = grafanaChartIn(entries)
      if (chart === null) return undefined
      const structured = `${chart.block}.structuredConfig.memberlist`
      // The other two places work only if the template reads them.
      const hasTemplate = entries.some(({ path }) => path === `${chart.block}.config`)
      if (hasTemplate && !original.includes('.Values.loki.extraMemberlistConfig')) return structured
      if (chart.hasReplacement) return `${chart.block}.memberlistConfig`
      return find(/\.extraMemberlistConfig$/) ?? structured
    }
    case 'alertmanager': {
      const spec = isKind('Alertmanager') ? 'spec' : find(/(^|\.)alertmanagerSpec$/)
      if (spec) return `${spec}.additionalArgs`
      // Alertmanager's own chart takes its flags as a mapping.
      const hasFlags = entries.some(({ path, within }) => path.startsWith('extraArgs.') && !within)
      return hasFlags ? 'extraArgs' : undefined
    }
    case 'cassandra':
      return find(/(^|\.)(cassandraYaml|cassandra-yaml)$/)
    case 'redis':
      return isKind('ValkeyCluster') ? 'spec.config' : undefined
    case 'consul':
    case 'consul-wan':
      return (
        find(/^(server\.(bootstrapExpect|replicas)|global\.(gossipEncryption|datacenter|name))$/) &&
        'server.extraConfig'
      )
    default:
      return undefined
  }
}
