import { importsOf } from './imports.ts'
import { at, isScript, type Node, nodesOf, type Rule, type Source, within } from './source.ts'

/** The code that must use virtual time and be bit-identical everywhere. */
const belowRun = within('src/sim', 'src/interop', 'src/lessons')

/** The exceptions, each with its reason. There is no other way around a banned word. */
const exceptions: readonly { readonly path: string; readonly word: string; readonly why: string }[] = [
  {
    path: 'src/sim/engine/workers/watchdog.ts',
    word: 'setTimeout',
    why: 'A worker that hangs sends nothing, so the transport needs a guard in real time. No node sees it.',
  },
  ...['performance', 'setTimeout', 'Date'].map((word) => ({
    path: 'src/interop/clock.ts',
    word,
    why: 'Real members live in real time. The node among them still sees ticks, and this file alone makes them.',
  })),
  {
    path: 'src/interop/logs/time.ts',
    word: 'Date',
    why: 'The dates in logs need calendar arithmetic. It never asks for the current time.',
  },
]

const isExcepted = (path: string, word: string) =>
  exceptions.some((exception) => exception.path === path && exception.word === word)

const globalObjects = new Set(['globalThis', 'self', 'window'])

const isNamed = (node: unknown, name: (name: string) => boolean) =>
  (node as Node).type === 'Identifier' && name(String((node as Node).name))

const propertyOf = ({ property, computed }: Node) => {
  const { type, name, value } = property as Node
  if (!computed) return String(name)
  return type === 'Literal' ? String(value) : undefined
}

type Mention = { readonly name: string; readonly node: Node; readonly parent: Node | undefined }

/**
 * Returns every use of these names that can refer to a global: a bare name that is neither a member nor a
 * key, or a member of a global object.
 */
const mentions = (
  source: Source,
  names: ReadonlySet<string>,
  prefilter = new RegExp(`\\b(${[...names].join('|')})\\b`),
): readonly Mention[] =>
  nodesOf(source, prefilter).flatMap(([node, parent]) => {
    if (node.type === 'MemberExpression' && isNamed(node.object, (name) => globalObjects.has(name))) {
      const name = propertyOf(node)
      return name !== undefined && names.has(name) ? [{ name, node, parent }] : []
    }
    if (node.type !== 'Identifier') return []
    const isMember = parent?.type === 'MemberExpression' && parent.property === node && !parent.computed
    const isKey = parent?.key === node && !parent.computed
    const name = String(node.name)
    return isMember || isKey || !names.has(name) ? [] : [{ name, node, parent }]
  })

const members = (source: Source, names: RegExp) =>
  nodesOf(source, names)
    .map(([node]) => node)
    .filter(({ type }) => type === 'MemberExpression')
    .map((node) => ({ name: propertyOf(node) ?? '', node }))
    .filter(({ name }) => names.test(name))

const scripts = (sources: readonly Source[]) => sources.filter(isScript)

const clocksAndRandomness = new Set([
  'Date',
  'performance',
  'Temporal',
  'crypto',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'requestAnimationFrame',
  'requestIdleCallback',
])

export const virtualTime: Rule = {
  sentence: 'nothing in the simulator reads a clock, sets a timer or uses its own RNG',
  violations: (sources) =>
    scripts(sources)
      .filter(belowRun)
      .flatMap((source) =>
        mentions(source, clocksAndRandomness)
          .filter(({ name }) => !isExcepted(source.path, name))
          .map(({ name, node }) => at(source, node.start, `uses ${name}`)),
      ),
  invalid: [
    { 'src/sim/core/a.ts': 'const now = Date.now()' },
    { 'src/sim/core/a.ts': 'const now = new Date()' },
    { 'src/sim/trace/a.ts': 'const now = performance.now()' },
    { 'src/sim/trace/a.ts': "const now = globalThis['performance'].now()" },
    { 'src/sim/engine/a.ts': 'setTimeout(stop, 5)' },
    { 'src/sim/engine/a.ts': 'self.setTimeout(stop, 5)' },
    {
      'src/sim/engine/a.ts': 'const { setInterval: every } = globalThis; const { setInterval } = globalThis',
    },
    { 'src/sim/engine/workers/watchdog.ts': 'setInterval(look, 5)' },
    { 'src/interop/node.ts': 'setTimeout(stop, 5)' },
    { 'src/interop/clock.ts': 'setInterval(look, 5)' },
    { 'src/sim/protocols/a.ts': 'requestAnimationFrame(draw)' },
    { 'src/sim/faults/a.ts': 'crypto.getRandomValues(bytes)' },
  ],
  valid: [
    { 'src/sim/core/a.ts': '// Not even setTimeout or Date.now may be used here.\nconst word = "Date"' },
    { 'src/sim/core/a.ts': 'const metric = { performance: 1 }; const p = metric.performance' },
    { 'src/sim/engine/workers/watchdog.ts': 'setTimeout(stop, 5)' },
    { 'src/interop/clock.ts': 'setTimeout(stop, performance.now() - Date.now())' },
    { 'src/session/a.ts': 'const now = performance.now()' },
  ],
}

/** The operations that are bit-identical in every engine. */
const exact = new Set([
  'floor',
  'ceil',
  'round',
  'trunc',
  'abs',
  'min',
  'max',
  'sign',
  'imul',
  'sqrt',
  'clz32',
  'fround',
])

const INEXACT = new RegExp(`\\bMath\\b(?!\\.(${[...exact].join('|')})\\b)`)

export const sameBits: Rule = {
  sentence: 'nothing in the simulator uses functions that JavaScript engines round differently',
  violations: (sources) =>
    scripts(sources)
      .filter(belowRun)
      .flatMap((source) => [
        ...mentions(source, new Set(['Math']), INEXACT)
          .map(({ node, parent }) => ({
            node,
            member:
              parent?.type === 'MemberExpression' && parent.object === node ? propertyOf(parent) : undefined,
          }))
          .filter(({ member }) => !exact.has(member ?? ''))
          .map(({ node, member }) => at(source, node.start, `uses Math.${member ?? '*'}`)),
        ...nodesOf(source, /\*\*/)
          .filter(([{ operator }]) => operator === '**' || operator === '**=')
          .map(([node]) => at(source, node.start, 'raises to a power')),
      ]),
  invalid: [
    ...['random()', 'log(2)', 'exp(1)', 'pow(2, 3)', 'sin(1)', 'hypot(3, 4)', 'cbrt(8)', 'PI'].map(
      (call) => ({
        'src/sim/core/a.ts': `const x = Math.${call}`,
      }),
    ),
    { 'src/sim/core/a.ts': 'const { log } = Math' },
    { 'src/sim/core/a.ts': 'const x = Math[name](2)' },
    { 'src/sim/core/a.ts': "const x = Math['log'](2)" },
    { 'src/sim/core/a.ts': 'const x = globalThis.Math.log(2)' },
    { 'src/sim/core/a.ts': 'const x = 2 ** 0.5' },
    { 'src/sim/core/a.ts': 'x **= 2' },
  ],
  valid: [
    { 'src/sim/core/a.ts': 'const x = Math.floor(Math.sqrt(2)) + Math.imul(3, 5)' },
    { 'src/sim/core/a.ts': '/** 2 ** 3 and Math.log are banned. */\nconst word = "2 ** 3"' },
    { 'src/sim/core/a.ts': 'const x = globalThis.Math.abs(-2)' },
    { 'src/views/a.ts': 'const x = Math.sin(2 ** 3)' },
  ],
}

export const noLanguage: Rule = {
  sentence: 'nothing in the simulator depends on a locale',
  violations: (sources) =>
    scripts(sources)
      .filter(belowRun)
      .flatMap((source) => [
        ...mentions(source, new Set(['Intl'])).map(({ node }) => at(source, node.start, 'uses Intl')),
        ...members(source, /\b(localeCompare|toLocale)/).map(({ name, node }) =>
          at(source, node.start, `uses ${name}`),
        ),
      ]),
  invalid: [
    { 'src/sim/core/a.ts': 'names.sort((a, b) => a.localeCompare(b))' },
    { 'src/sim/core/a.ts': 'const text = (1234.5).toLocaleString()' },
    { 'src/sim/core/a.ts': "const text = name['toLocaleUpperCase']()" },
    { 'src/sim/trace/a.ts': 'const order = new Intl.Collator().compare' },
  ],
  valid: [
    {
      'src/sim/core/a.ts':
        '// localeCompare and Intl differ from place to place.\nconst text = String(1234.5)',
    },
    { 'src/views/a.ts': 'const text = new Intl.NumberFormat().format(1)' },
  ],
}

const network = new Set([
  'fetch',
  'XMLHttpRequest',
  'WebSocket',
  'WebSocketStream',
  'WebTransport',
  'EventSource',
  'RTCPeerConnection',
  'importScripts',
])

const sockets = new Set(['net', 'dgram', 'dns', 'http', 'http2', 'https', 'tls', 'inspector'])

/** Whether an import is one of Node's socket modules. */
const isSocket = (specifier = '') =>
  specifier.startsWith('node:') && sockets.has(specifier.slice('node:'.length).split('/')[0] ?? '')

/** The modules that `gossip-playground serve` listens with. */
const isServerModule = (specifier = '') => ['node:http', 'node:net'].includes(specifier)

export const noNetwork: Rule = {
  sentence: 'nothing in src can reach a network, except the interop nodes and the page server',
  violations: (sources) =>
    scripts(sources)
      .filter(within('src'))
      .flatMap((source) => [
        ...mentions(source, network).map(({ name, node }) => at(source, node.start, `uses ${name}`)),
        ...members(source, /\bsendBeacon\b/).map(({ node }) => at(source, node.start, 'uses sendBeacon')),
        ...importsOf(source)
          .filter(({ specifier }) => isSocket(specifier) && !within('src/interop')(source))
          .filter(({ specifier }) => !(source.path === 'src/cli/server.ts' && isServerModule(specifier)))
          .map(({ specifier, start }) => at(source, start, `imports ${specifier}`)),
      ]),
  invalid: [
    { 'src/app/a.ts': "fetch('data.json')" },
    { 'src/app/a.ts': "await window.fetch('data.json')" },
    { 'src/session/a.ts': 'const request = new XMLHttpRequest()' },
    { 'src/session/a.ts': "const socket = new WebSocket('wss://example.org')" },
    { 'src/session/a.ts': "navigator.sendBeacon('/', body)" },
    { 'src/sim/engine/a.worker.ts': "importScripts('a.js')" },
    { 'src/experiments/a.ts': "import { lookup } from 'node:dns/promises'" },
    { 'src/interop/a.ts': "fetch('data.json')" },
    { 'src/cli/a.ts': "import { request } from 'node:http'" },
  ],
  valid: [
    { 'src/app/a.ts': '// The page must never fetch(anything).\nconst chunk = trace.fetch(3)' },
    { 'src/interop/a.ts': "import { connect } from 'node:net'" },
    { 'test/browser/a.test.ts': "const answer = await fetch('/')" },
  ],
}
