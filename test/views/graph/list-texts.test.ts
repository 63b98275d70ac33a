/** The widths are those of the shipped typeface, which `browser/typeface.test.ts` checks against the browser's. */
import { expect, test } from 'vitest'
import { en } from '../../../src/locales/en.ts'
import { zh } from '../../../src/locales/zh.ts'
import { readCluster } from '../../../src/model/read.ts'
import { defaultScenario } from '../../../src/session/default-scenario.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { DECLARATIONS } from '../../../src/sim/protocols/registry.ts'
import { boxOfLabel } from '../../../src/ui/draw/pen.ts'
import { createStage } from '../../../src/views/graph/stage.ts'
import { someOf } from '../../support/cases.ts'
import { drawCluster, labelsOf, SCREENS, viewportOf } from '../../support/graph.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { pickProtocol } from '../../support/pick-protocol.ts'
import { pressStep } from '../../support/steps.ts'

const VIEWS = {
  ...SCREENS,
  'presented at 1280×720': { area: { width: 947, height: 499 }, textScale: 4 / 3 },
  'projector theme': { area: { width: 960, height: 470 }, textScale: 1.25 },
  'fonts at 200%': { area: { width: 1240, height: 700 }, textScale: 2 },
  'phone with the largest fonts': { area: { width: 382, height: 372 }, textScale: 390 / 320 },
  'room for every table': { area: { width: 2400, height: 1700 }, textScale: 1 },
}

/** Closer than this, in ems, two texts of one list read as one word. */
const MIN_GAP = 0.15
/** These have margins of their own: the arrow of "old → new", and a node's letter in a partition. */
const MARK = /^[→A-Z]$/

function collisionsIn(groups) {
  const texts = groups.flatMap((group) =>
    labelsOf(group.shapes).map((label) => ({ ...label, ...boxOfLabel(label), group })),
  )
  const collide = (a, b) => {
    const gap = Math.max(a.x, b.x) - Math.min(a.x + a.width, b.x + b.width)
    const sharedHeight = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y)
    const needsGap = a.group === b.group && !MARK.test(a.text) && !MARK.test(b.text)
    // Less than a pixel is rounding.
    return sharedHeight > 1 && gap < (needsGap ? MIN_GAP * a.size : -1)
  }
  return texts.flatMap((one, at) =>
    texts
      .slice(0, at)
      .filter((other) => collide(one, other))
      .map((other) => `"${other.text}" and "${one.text}"`),
  )
}

test.each(someOf(DECLARATIONS, 1).flatMap(({ name }) => someOf([5, 12], 1).map((nodes) => [name, nodes])))(
  'no two texts of a list collide: %s with %i nodes',
  async (protocol, nodes) => {
    const run = openLocalRun(defaultScenario(WORKER_REGISTRY, nodes))
    await pickProtocol(run, protocol)
    const { ticksPerRound } = run.store.get().scenario.params
    const views = Object.entries(VIEWS).map(([name, view]) => [
      name,
      { viewport: viewportOf(view), stage: createStage() },
    ])
    const found = new Set()
    const kinds = new Set()
    const check = () => {
      for (const t of [en, zh]) {
        const cluster = readCluster(run, t)
        for (const [name, view] of views) {
          const { groups } = drawCluster(run, cluster, { t, ...view }).scene
          // What lies below a step's veil is not meant to be read.
          const lists = groups
            .slice(groups.findIndex(({ kind }) => kind === 'veil') + 1)
            .filter(({ kind }) => /^(list|merge|step labels)/.test(kind))
          for (const { kind } of lists) kinds.add(kind)
          for (const pair of collisionsIn(lists)) found.add(`${name}: ${pair}`)
        }
      }
    }
    const checkNextMerge = async () => {
      for (let presses = 0; presses < 30; presses++) {
        await pressStep(run)
        const { merge } = readCluster(run, en)
        if (merge?.rows?.length && !merge.isLost) return check()
      }
    }
    await drawAt(run, 0)
    await checkNextMerge()
    // By then, the counters and times have three digits.
    const late = 420
    await run.act({ at: late * ticksPerRound, kind: 'kill', node: 2 })
    await run.act({ at: (late + 50) * ticksPerRound, kind: 'partition', members: '0-1' })
    for (const round of [10, late + 10, late + 24, late + 66]) {
      await drawAt(run, round * ticksPerRound)
      check()
      if (round <= late + 10) await checkNextMerge()
    }
    for (const { kind, tick } of run.events.filter(({ kind }) => kind.endsWith('-noticed')).slice(0, 2)) {
      await drawAt(run, tick - 1)
      run.player.setEventFilter(kind)
      await run.player.runToEvent()
      run.player.draw(0, false)
      check()
    }
    expect([...kinds]).toEqual(expect.arrayContaining(['list', 'merge receiver']))
    expect([...found]).toEqual([])
  },
)
