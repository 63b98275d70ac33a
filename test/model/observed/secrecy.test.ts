/** Viewed as one node, the read model cannot tell a crash from a pause or a cut, because that node cannot. */
import { describe, expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { readCluster, shownTickOf } from '../../../src/model/read.ts'
import { simulatedTrack } from '../../../src/model/track.ts'
import { readScenario } from '../../../src/sim/core/scenario.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { wholePicture } from '../../../src/views/graph/scene.ts'
import { someOf } from '../../support/cases.ts'
import { drawGraph } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'

const OBSERVER = 2
const FAULT_ROUND = 20

const CLUSTERS = [
  { protocol: 'timestamps', nodes: 5, params: { exchange: 'push-pull', tFailMs: 2000 } },
  { protocol: 'timestamps', nodes: 12, params: { exchange: 'push-pull', tFailMs: 2000 } },
  { protocol: 'heartbeats', nodes: 12 },
  { protocol: 'swim', nodes: 12 },
  { protocol: 'phi', nodes: 12 },
  // Above 24 nodes the whole cluster's lists show a timer only for a silent member.
  { protocol: 'all-to-all', nodes: 26, seeds: [1] },
]

/** Opens three runs in which the last node is killed, paused or cut off at the same tick. */
function openTriplet(cluster, seed) {
  const node = cluster.nodes - 1
  const at = FAULT_ROUND * readScenario(cluster, WORKER_REGISTRY).value.params.ticksPerRound
  return [
    { at, kind: 'kill', node },
    { at, kind: 'freeze', node },
    { at, kind: 'partition', members: String(node) },
  ].map((action) => {
    const run = openLocalRun(readScenario({ ...cluster, seed, actions: [action] }, WORKER_REGISTRY).value)
    run.viewState.set({ observer: OBSERVER, hideTruth: true })
    return run
  })
}

/** Everything that the read model tells of the moment, and the picture that is drawn from it. */
async function shownIn(run) {
  const { input, scene } = await drawGraph(run)
  const cluster = readCluster(run, en)
  const { order, viewpoint } = cluster
  const { lists } = viewpoint
  const track = simulatedTrack(run, en, 100)
  return {
    tick: shownTickOf(run),
    track: [track.describe(), track.hasActions],
    caption: [
      cluster.caption(),
      viewpoint.hint(),
      viewpoint.explanation(),
      viewpoint.subject,
      viewpoint.clockMs,
    ],
    facts: viewpoint.facts,
    nodes: order.map((node) => [cluster.state(node), cluster.describe(node), cluster.badges(node)]),
    pairs: order.map((node) =>
      order.map((member) => [cluster.belief(node, member), cluster.left(node, member)]),
    ),
    rows: order.map((node) => order.map((member) => [lists.row(node, member), lists.remark(node, member)])),
    changed: order.filter((member) => viewpoint.changes(OBSERVER, member)),
    network: cluster.network,
    messages: [cluster.messages(), cluster.calls()],
    picture: wholePicture(input, scene),
    positions: input.positions,
  }
}

const showAll = (runs) => Array.fromAsync(runs, shownIn)

describe.each(someOf(CLUSTERS, 1))(
  '$protocol with $nodes nodes',
  ({ seeds = [1, 2, 3, 4, 5], ...cluster }) => {
    test.each(someOf(seeds, 1))('seed %i looks the same until the truth is revealed', async (seed) => {
      const runs = openTriplet(cluster, seed)
      const { ticksPerRound } = runs[0].store.get().scenario.params
      const captions = new Set()
      // The moments differ with the seed, and fall anywhere in their rounds.
      for (const rounds of [0, 1, 3, 7, 12, 20, 45]) {
        const tick = (FAULT_ROUND + rounds) * ticksPerRound + 1 + ((7 * seed + 3 * rounds) % ticksPerRound)
        for (const run of runs) await drawAt(run, tick)
        for (let steps = 0; steps < 3; steps++) {
          const [killed, ...others] = await showAll(runs)
          expect(others, `tick ${tick}, ${steps} steps on`).toEqual([killed, killed])
          captions.add(killed.caption[0].text)
          for (const run of runs) {
            await run.player.stepMessage(1)
            run.player.draw(0, false)
          }
        }
      }
      expect([...captions].join()).toContain(`n2 presumes n${cluster.nodes - 1} dead`)

      for (const run of runs) await drawAt(run, (FAULT_ROUND + 50) * ticksPerRound)
      const [hidden] = await showAll(runs)
      for (const run of runs) run.viewState.set({ hideTruth: false })
      const revealed = await showAll(runs)
      const victim = `n${cluster.nodes - 1}`
      expect(revealed.map(({ caption }) => caption[0].text)).toEqual([
        `n2 is right: ${victim} has crashed.`,
        `n2 is wrong: ${victim} is paused, not crashed.`,
        `n2 is wrong: ${victim} is running, but the network has cut it off from n2.`,
      ])
      for (const { picture, positions, rows } of revealed) {
        expect({ positions, rows }).toEqual({ positions: hidden.positions, rows: hidden.rows })
        expect(picture.slice(0, hidden.picture.length)).toEqual(hidden.picture)
        expect(picture.length).toBeGreaterThan(hidden.picture.length)
      }
    })
  },
)
