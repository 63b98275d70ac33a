/** Golden pictures of the space-time and spread views, for five scenarios. */

import type { ReactNode } from 'react'
import { describe, expect, test } from 'vitest'
import { en } from '../../src/locales/en.ts'
import type { Scope } from '../../src/model/history.ts'
import {
  describeAgainstTheory,
  describeApplicability,
  spreadCurve,
} from '../../src/model/simulated/spread-curve.ts'
import { theoryForSpread } from '../../src/model/simulated/spread-theory.ts'
import { scheduleOf } from '../../src/sim/core/actions/schedule.ts'
import { findProtocol } from '../../src/sim/core/protocol.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { clusterEventsOf } from '../../src/sim/trace/queries/event-log.ts'
import { roundStatsBefore } from '../../src/sim/trace/queries/round-stats.ts'
import { sceneSvg } from '../../src/ui/draw/svg.ts'
import { CurveChart } from '../../src/views/spread/curve-chart.tsx'
import { TrafficSection } from '../../src/views/spread/traffic-section.tsx'
import { drawAt, openLocalRun } from '../support/open-run.ts'
import { markupOf } from '../support/page-text/render.tsx'
import { play, scenarioOf, traceOf } from '../support/play.ts'
import { drawSpaceTime, LAPTOP } from '../support/space-time.ts'
import { expectGolden } from './golden-file.ts'

interface Sight {
  readonly scenario: Scenario
  readonly rounds: number
  readonly cursorTick: number
  readonly member: number
  readonly stamp: number
}

const quick = { tFailMs: 1000, tCleanupMs: 1500 }
const SIGHTS: Readonly<Record<string, Sight>> = {
  push: { scenario: scenarioOf({ nodes: 8, seed: 7 }), rounds: 16, cursorTick: 134, member: 3, stamp: 2250 },
  'killed and restarted': {
    scenario: scenarioOf({
      nodes: 6,
      seed: 3,
      params: quick,
      actions: [
        { at: 43, kind: 'kill', node: 2 },
        { at: 104, kind: 'restart', node: 2 },
      ],
    }),
    rounds: 14,
    cursorTick: 140,
    member: 2,
    stamp: 750,
  },
  'push-pull': {
    scenario: scenarioOf({
      nodes: 7,
      seed: 5,
      params: { exchange: 'push-pull', snapshot: true, latencyMaxTicks: 4 },
    }),
    rounds: 12,
    cursorTick: 98,
    member: 0,
    stamp: 1500,
  },
  'a split that heals': {
    scenario: scenarioOf({
      nodes: 6,
      seed: 9,
      params: quick,
      actions: [
        { at: 30, kind: 'partition', members: '0-2', forTicks: 60 },
        { at: 55, kind: 'freeze', node: 1, forTicks: 20 },
      ],
    }),
    rounds: 14,
    cursorTick: 127.5,
    member: 4,
    stamp: 500,
  },
  'false alarms': {
    scenario: scenarioOf({ nodes: 6, seed: 2, params: { tFailMs: 750, exchange: 'pull' } }),
    rounds: 10,
    cursorTick: 95,
    member: 1,
    stamp: 1000,
  },
}

const palette = Object.assign(
  Object.fromEntries(
    'ink soft line paper body bodyEdge live stale removed suspect dead alarm follow followSoft ok mute staleText alarmText'
      .split(' ')
      .map((ink) => [ink, ink]),
  ),
  { font: 'sans-serif', textScale: 1 },
) as unknown as Parameters<typeof sceneSvg>[1]

/** Plays a run up to the round that the case shows, and collects its events. */
function playSight({ scenario, rounds }: Sight) {
  const trace = traceOf(scenario, play(scenario, rounds))
  return { trace, events: clusterEventsOf(trace) }
}

async function spaceTimeOf({ scenario, cursorTick, member, stamp }: Sight): Promise<string> {
  const run = openLocalRun(scenario)
  const draw = (scope: Scope): string => sceneSvg(drawSpaceTime(run, { scope }).scene, palette, LAPTOP)
  run.viewState.dispatch({ type: 'highlight', member })
  await drawAt(run, cursorTick)
  const pictures = [draw('member')]
  await run.player.stepMessage(-3)
  run.viewState.dispatch({ type: 'follow', update: { member, stamp } })
  pictures.push(draw('cone'))
  return pictures.join('\n')
}

/** Renders a component in English. */
function inEnglish(part: ReactNode): string {
  return markupOf(part, en)
}

function spreadOf(sight: Sight): string {
  const { scenario, cursorTick, member, stamp } = sight
  const { trace, events } = playSight(sight)
  const curve = spreadCurve(trace, { member, stamp }, cursorTick)
  const parts: string[] = []
  if (curve) {
    const { activeFaults } = scheduleOf(scenario, LOCAL_REGISTRY.faults)
    const checkTiming = theoryForSpread({
      scenario,
      activeFaults,
      trace,
      events,
      madeTick: curve.first.tick,
      tick: cursorTick,
    })
    const nodes = scenario.nodes
    const label = checkTiming.theory
      ? describeAgainstTheory(curve, checkTiming.theory, en)
      : en.spread.heading
    parts.push(`<p>${describeApplicability(checkTiming, en)}</p>`)
    parts.push(
      inEnglish(
        <CurveChart
          curve={curve}
          roundMs={scenario.params.roundMs}
          nodes={nodes}
          theory={checkTiming.theory}
          label={label}
          width={600}
        />,
      ),
    )
  }
  const rounds = roundStatsBefore(trace, Math.floor(cursorTick / trace.ticksPerRound))
  parts.push(
    inEnglish(
      <TrafficSection
        run={{ trace, protocol: findProtocol(scenario, LOCAL_REGISTRY) }}
        rounds={rounds}
        roundMs={scenario.params.roundMs}
        width={600}
      />,
    ),
  )
  return `${parts.join('\n').replaceAll('><', '>\n<')}\n`
}

for (const [view, draw] of Object.entries({ 'space-time': spaceTimeOf, spread: spreadOf }))
  describe(`the ${view} view`, () => {
    for (const [name, sight] of Object.entries(SIGHTS))
      test(`draws “${name}” as in the golden file, and identically twice`, async () => {
        const picture = await draw(sight)
        expect(await draw(sight)).toBe(picture)
        expectGolden(`${view} ${name}`.replaceAll(' ', '-'), picture)
      })
  })

test('the band is drawn only where the theory applies', () => {
  const drawn = (name: string): boolean => spreadOf(SIGHTS[name] as Sight).includes('class="theory"')
  expect(drawn('push')).toBe(true)
  expect(drawn('push-pull')).toBe(true)
  expect(drawn('killed and restarted'), 'a node died in the meantime').toBe(false)
  expect(drawn('false alarms'), 'responses take longer than a round').toBe(false)
})

test('a curve that has stalled says where its count of missed calls ends', () => {
  const draw = (counts) => {
    const curve = { counts, now: { rounds: counts.length - 1, count: counts.at(-1) } }
    const missed = { kind: 'push', counts: [0, 1] }
    return inEnglish(
      <CurveChart curve={curve} missed={missed} nodes={4} theory={null} roundMs={250} label="" width={600} />,
    )
  }
  expect(draw([1, 2, 3, 3, 3])).toContain('counted up to round 2')
  expect(draw([1, 2, 3])).not.toContain('counted up to')
  expect(draw([1, 2, 4, 4, 4])).not.toContain('counted up to')
})
