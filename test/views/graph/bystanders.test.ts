/** A step fades the nodes that have no part in it, but not their entries for the member that it judges. */
import { expect, test } from 'vitest'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import { LIVE } from '../../../src/sim/core/members/belief.ts'
import { detectsFailures } from '../../../src/sim/core/protocol.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { contains } from '../../../src/ui/draw/geometry.ts'
import { timerShapes } from '../../../src/views/graph/layers/timers.ts'
import { drawGraph, labelsOf, SCREENS, textsOf } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { pickProtocol } from '../../support/pick-protocol.ts'

async function drawFirstDetection(protocol, nodes) {
  const run = openLocalRun(defaultScenario(WORKER_REGISTRY, nodes))
  await pickProtocol(run, protocol)
  await drawAt(run, 14 * run.store.get().scenario.params.ticksPerRound)
  await run.inject({ kind: 'kill', node: 4 })
  run.player.setEventFilter('first-noticed')
  await run.player.runToEvent()
  run.player.draw(0, false)
  const { input, scene } = await drawGraph(run, SCREENS['small laptop'])
  const { order, lists, step } = input.cluster
  const believers = order.filter((node) => node !== 4 && lists.belief(node, 4) === LIVE)
  const unveiled = scene.groups.slice(scene.groups.findIndex(({ kind }) => kind === 'veil'))
  return { input, step, believers, unveiled }
}

/** Returns the names of the rows that nothing is painted over. */
function readableRows({ shapes }) {
  const isCovered = (label) =>
    shapes.slice(shapes.indexOf(label)).some((later) => later.shape === 'rect' && contains(later, label))
  return textsOf(labelsOf(shapes).filter((label) => /^n\d$/.test(label.text) && !isCovered(label)))
}

// With these, all nodes detect a crash in the same step.
const AT_ONCE = ['timestamps', 'all-to-all']

test.each(DECLARATIONS.filter((one) => detectsFailures(one) && !AT_ONCE.includes(one.name)))(
  'at the first detection with $name, the lists that still say alive can be read',
  async ({ name }) => {
    const { input, step, believers, unveiled } = await drawFirstDetection(name, 5)
    expect(believers).not.toEqual([])
    for (const node of believers) {
      const list = unveiled.find(({ label }) => label === input.cluster.lists.title(node))
      const rows = readableRows(list ?? { shapes: [] })
      expect(rows, `n${node}`).toEqual(step.nodes.includes(node) ? ['n0', 'n1', 'n2', 'n3', 'n4'] : ['n4'])
    }
  },
)

test('beside bubbles, the names and timers of those that still wait are not faded', async () => {
  const { input, believers, unveiled } = await drawFirstDetection('heartbeats', 12)
  const [{ shapes }] = unveiled
  expect(believers).toHaveLength(10)
  expect(textsOf(shapes)).toEqual(expect.arrayContaining(believers.map((node) => `n${node}`)))
  const [tracks] = timerShapes(input, believers)
  expect(shapes.find(({ shape, ink }) => shape === 'strokes' && ink === tracks.ink)?.points).toHaveLength(40)
})
