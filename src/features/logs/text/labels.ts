/**
 * Finds the writer of a line among the labels that Loki, Grafana or an exported table give it. Which label names the
 * writer is known only once all lines are read. Until then a line carries all its candidate labels, in a form that Loki
 * calls a stream: `{host="dock",container="web1"}`.
 */
import { withoutRotation } from '../members/rotation.ts'

const keyPattern = (name: string): RegExp =>
  new RegExp(String.raw`(?:^_?|\.|k8s_|kubernetes_)(?:${name})(?:[._]?name)?$`, 'i')

/** The labels that can name a writer, best first, with the keys under which collectors store them. */
const KEYS = {
  pod: keyPattern('pod'),
  host: keyPattern('host'),
  instance: /^(?:instance|server|machine|computer)$/i,
  node: /^(?:k8s_|kubernetes_)?node(?:[._]?name)?$/i,
  container: keyPattern('container'),
  service: /^(?:compose|swarm)[._]service$/i,
  filename: /^filename$/i,
}
type LabelName = keyof typeof KEYS
const LABEL_NAMES = Object.keys(KEYS) as LabelName[]

type Pair = readonly [key: string, value: string]

export const isWriterKey = (key: string): boolean => LABEL_NAMES.some((name) => KEYS[name].test(key))
export const isStream = (label?: string): label is string => label?.startsWith('{') ?? false

/** One label, as JSON or as `pod="a"`. A quote within a value is escaped. */
const PAIR = /(?<![\w.])([\w.]{1,128})"?[=:] ?(?:"((?:[^"\\]|\\.){0,1000})"|([\w./:-]{1,300}))/g

export function pairsIn(labels: string): Pair[] {
  return [...labels.matchAll(PAIR)].map(([, key = '', quoted, bare = '']) => [key, quoted ?? bare])
}

/** Returns the stream that the pairs describe, or undefined if none of them can name a writer. */
export function streamOf(pairs: readonly Pair[]): string | undefined {
  const found = new Map<LabelName, string>()
  for (const name of LABEL_NAMES) {
    // Kibana writes a hyphen for a missing value.
    const pair = pairs.find(([key, value]) => KEYS[name].test(key) && value !== '' && value !== '-')
    // A pod may move to another host, and a container may get a new file, without becoming another writer.
    const isRedundant = found.has('pod')
      ? name !== 'container'
      : name === 'filename' && found.has('container')
    if (pair && !isRedundant) found.set(name, writerIn(name, pair[1]))
  }
  if (found.size === 0) return undefined
  return `{${[...found].map(([name, value]) => `${name}="${value}"`).join(',')}}`
}

function writerIn(name: LabelName, written: string): string {
  const value = written.slice(0, 253).replace(/^\/|["\\]/g, '')
  if (name === 'filename') return withoutRotation(value)
  // Grafana Alloy writes NAMESPACE/POD:CONTAINER.
  const pod = /^[\w-]+\/([\w.-]+):/.exec(value)?.[1]
  // The port of HOST:PORT is dropped, except on loopback, where only the port tells the writers apart.
  return pod ?? /^(?!localhost:|127\.)([\w.-]+):\d+$/.exec(value)?.[1] ?? value
}

/**
 * Maps each stream to its writer: the value of the label that has the most values, or of the first label on a tie. Only
 * the streams `withEvents` are counted, because an export may also hold the lines of unrelated containers.
 */
export function writersOfStreams(
  withEvents: readonly string[],
  others: readonly string[],
): Map<string, string | undefined> {
  const labelsOf = (stream: string) => new Map(pairsIn(stream))
  const counted = [...new Set(withEvents)].map(labelsOf)
  function countOf(name: LabelName): number {
    const { size } = new Set(counted.flatMap((labels) => labels.get(name) ?? []))
    // One writer can have many files, so file names never outrank another label that varies.
    return name === 'filename' ? Math.min(size, 2) : size
  }
  const ranked = LABEL_NAMES.toSorted((a, b) => countOf(b) - countOf(a))
  const parsed = [...new Set([...withEvents, ...others])].map((stream) => ({
    stream,
    labels: labelsOf(stream),
  }))
  return new Map(
    parsed.map(({ stream, labels }) => [stream, ranked.map((name) => labels.get(name)).find(Boolean)]),
  )
}
