/**
 * `npm run bench`: prints tables, then one line of JSON. A missed target is reported but does not fail the
 * command. A measurement that could not run does.
 *
 *     npm run bench -- --only advisor,engine,frames,graph,views,lab,large,limits,logs,opening,react,recording,rerun,size,sweep,texts,waits,compare   some parts; all when left out
 *     npm run bench -- --only engine --nodes 12,64 --repeats 9
 *     npm run bench -- --only engine --nodes 256 --repeats 1 --brief    a quarter of the rounds, in a minute
 *     npm run bench -- --only engine --nodes 256 --repeats 1 --brief --engine='--no-maglev --no-turbofan'     optimises nothing
 *     npm run bench -- --only large-page                                the page from 5 nodes to 10,000
 *     npm run bench -- --only large-shards --cases 4096 its rounds and its memory in one, two and four workers
 *     npm run bench -- --only large-merge --repeats 15  a round of timestamps against the bare SIMD merge loop
 *     npm run bench -- --only large-halves --size 2000 --repeats 30     memberlist, partitioned into halves
 *     npm run bench -- --only texts --repeats 0         time to open a link with a script, without frame rates
 *     npm run bench -- --only frames --views matrix --repeats 3
 *     npm run bench -- --only graph --cases 64,256      the graph's frame rate against a bare canvas, and any --beside URL
 *     npm run bench -- --only graph --cases 12 --slowdown 8             only those sizes, on a thread that is slowed eight times
 *     npm run bench -- --only opening --beside URL      a first visit on a slow network, in turns with another build
 *     npm run bench -- --only waits --beside URL        the wait for a size's, a link's and a lesson's picture
 *     npm run bench -- --only react --beside URL        React's time while twelve nodes play on a slowed thread
 *     npm run bench -- --only soak --rounds 100000      never part of all, because it takes hours
 */
import { parseArgs } from 'node:util'
import { benchCompare } from './compare.ts'
import { benchEngine } from './engine.ts'
import { benchAdvisor } from './experiments/advisor.ts'
import { benchSweep } from './experiments/sweep.ts'
import { benchLab } from './experiments/trials.ts'
import { benchFrames } from './frames.ts'
import { benchGraph, benchViews } from './graph.ts'
import { benchHalves, benchMergeLoop } from './large-cluster/lower-bounds.ts'
import { benchLargePage } from './large-cluster/page.ts'
import { benchRounds, NODES } from './large-cluster/rounds.ts'
import { benchShards } from './large-cluster/shards.ts'
import { measureSwim } from './large-cluster/swim.ts'
import { benchLimits } from './limits.ts'
import { benchLogs } from './logs.ts'
import { benchOpening } from './opening.ts'
import { benchReact } from './react.ts'
import { benchRecording } from './recording.ts'
import { benchRerun } from './rerun.ts'
import { benchTexts } from './scripts.ts'
import { project } from './site.ts'
import { benchSize } from './size.ts'
import { soak } from './soak.ts'
import { benchWaits } from './waits.ts'

const { values } = parseArgs({
  options: {
    only: {
      type: 'string',
      default:
        'size,opening,waits,limits,lab,sweep,advisor,large,engine,frames,graph,react,views,recording,rerun,texts,compare,logs',
    },
    repeats: { type: 'string', default: '5' },
    nodes: { type: 'string', default: '12,64,256' },
    size: { type: 'string', default: String(NODES) },
    rounds: { type: 'string', default: '10000' },
    views: { type: 'string', default: '' },
    cases: { type: 'string', default: '' },
    slowdown: { type: 'string', default: '0' },
    beside: { type: 'string', multiple: true, default: [] },
    brief: { type: 'boolean', default: false },
    engine: { type: 'string', default: '' },
  },
})
const url = process.env.GOSSIP_URL ?? 'http://127.0.0.1:4173/'

const parts: Readonly<Record<string, () => unknown>> = {
  size: () => benchSize(`${project}dist`),
  opening: () => benchOpening([url, ...values.beside], Number(values.repeats)),
  waits: () => benchWaits([url, ...values.beside], Number(values.repeats)),
  engine: () =>
    benchEngine(Number(values.repeats), values.nodes.split(',').map(Number), values.brief, values.engine),
  large: async () => ({
    ...(await benchRounds(Number(values.repeats))),
    merge: benchMergeLoop(NODES, Number(values.repeats)),
    page: await benchLargePage(url),
    shards: await benchShards(url, values.cases),
  }),
  'large-merge': () => benchMergeLoop(Number(values.size), Number(values.repeats)),
  'large-halves': () => benchHalves(Number(values.size), Number(values.repeats)),
  'large-page': () => benchLargePage(url),
  'large-shards': () => benchShards(url, values.cases),
  'large-paper': () => measureSwim(NODES, 'paper', Number(values.repeats)),
  'large-memberlist': () => measureSwim(NODES, 'memberlist', Number(values.repeats)),
  frames: () => benchFrames(url, Number(values.repeats), values.views),
  graph: () =>
    benchGraph(
      url,
      (values.cases || '12,64,256,4096,10000').split(',').map(Number),
      Number(values.repeats),
      values.beside,
      Number(values.slowdown),
    ),
  react: () => benchReact([url, ...values.beside], Number(values.repeats)),
  views: () => benchViews(url, Number(values.repeats)),
  lab: () => benchLab(Number(values.repeats)),
  limits: benchLimits,
  logs: () => benchLogs(url),
  sweep: () => benchSweep(url),
  advisor: () => benchAdvisor(url),
  recording: () => benchRecording(url),
  rerun: () => benchRerun(url, Number(values.repeats)),
  texts: () => benchTexts(url, Number(values.repeats)),
  compare: () => benchCompare(url, Number(values.repeats)),
  soak: () => soak(url, Number(values.rounds)),
}

/** The names that earlier releases documented. */
const ALIASES: Readonly<Record<string, string>> = {
  fleet: 'engine',
  twins: 'compare',
  crowd: 'large',
  'crowd-merge': 'large-merge',
  'crowd-halves': 'large-halves',
  'crowd-page': 'large-page',
  'crowd-shards': 'large-shards',
}
const partOf = (name: string): string => ALIASES[name] ?? name

const names = values.only.split(',')
const unknown = names.find((name) => !Object.hasOwn(parts, partOf(name)))
if (unknown !== undefined) {
  console.error(`Unknown benchmark ${unknown}. Choose from: ${Object.keys(parts).join(', ')}.`)
  process.exit(1)
}

const figures: Record<string, unknown> = {}
for (const name of names) figures[name] = await parts[partOf(name)]?.()
console.log(`\n${JSON.stringify(figures)}`)
