/** A run and its comparison run are equal until their difference takes effect, and each matches a standalone run. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  comparisonScenario,
  type Difference,
  NO_DIFFERENCE,
} from '../../src/session/comparison/comparison.ts'
import type { ParameterValue } from '../../src/sim/core/parameters/parameter.ts'
import type { Scenario } from '../../src/sim/core/scenario.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import type { Chunk } from '../../src/sim/engine/traced/coordinator.ts'
import {
  findTraceDivergence,
  type PlainEvent,
  type TraceDivergence,
} from '../../src/sim/trace/queries/divergence.ts'
import { share, slowTest, TIMEOUT_MS } from '../support/cases.ts'
import { drawScenario } from '../support/numbered-scenarios.ts'
import { digestOf, endTick, hear, play, traceOf } from '../support/play.ts'

/** Returns one line per event, except for a node's turn markers. */
function linesOf(chunks: readonly Chunk[]): readonly (readonly [tick: number, line: string])[] {
  const lines: [number, string][] = []
  const write =
    (kind: string) =>
    (...values: readonly (number | boolean)[]) =>
      // The last number is the event's offset, which empty turns shift.
      lines.push([Number(values[0]), `${kind} ${values.slice(0, -1).join(' ')}`])
  const kinds = [
    'down',
    'up',
    'drop',
    'deliver',
    'send',
    'learn',
    'judge',
    'note',
    'froze',
    'resumed',
  ] as const
  const touches = ['moved', 'copied', 'garbled'] as const
  hear(chunks, Object.fromEntries([...kinds, ...touches].map((kind) => [kind, write(kind)])))
  return lines
}

function compared(number: number, differenceIn: (scenario: Scenario) => Partial<Difference>) {
  const { scenario, rounds } = drawScenario(number)
  const made = comparisonScenario(scenario, { ...NO_DIFFERENCE, ...differenceIn(scenario) }, LOCAL_REGISTRY)
  if (!made.ok) throw new Error(made.error.code)
  const [here, there] = [play(scenario, rounds), play(made.value, rounds)]
  const end = endTick(scenario, rounds)
  const divergence = findTraceDivergence(traceOf(scenario, here), traceOf(made.value, there), end)
  return { here, there, divergence, varied: made.value, scenario }
}

slowTest(
  'an identical comparison run never diverges',
  async () => {
    await fc.assert(
      fc.property(fc.nat(10_000), (number) => {
        const { here, there, divergence, varied, scenario } = compared(number, () => ({}))
        expect(varied).toEqual(scenario)
        expect(divergence).toBe(null)
        expect(digestOf(there)).toBe(digestOf(here))
      }),
      { numRuns: share(200) },
    )
  },
  2 * TIMEOUT_MS,
)

const changing =
  (name: string, valueIn: (params: Readonly<Record<string, ParameterValue>>) => ParameterValue) =>
  ({ params }: Scenario): Partial<Difference> => ({ changes: [{ name, value: valueIn(params) }] })

/** Each difference, with the first event of a run that it affects. */
const TOUCHED: Readonly<
  Record<
    string,
    { difference: (scenario: Scenario) => Partial<Difference>; kinds: readonly PlainEvent['kind'][] }
  >
> = {
  'how long a silent member is believed': {
    difference: ({ params }) => ({
      changes: [
        { name: 'tFailMs', value: Number(params.tFailMs) * 2 },
        { name: 'tCleanupMs', value: Number(params.tCleanupMs) * 2 },
      ],
    }),
    // Entries that are too old are neither sent nor merged.
    kinds: ['judge', 'send', 'learn'],
  },
  'how many are called at once': {
    difference: changing('fanout', ({ fanout }) => Number(fanout) + 1),
    kinds: ['send'],
  },
  'how long messages take': {
    difference: changing('latencyMaxTicks', ({ latencyMaxTicks }) => Number(latencyMaxTicks) + 9),
    kinds: ['send'],
  },
  'how many messages get lost': { difference: changing('loss', () => 30), kinds: ['drop'] },
  'a death': {
    // After all other actions: a node that joins later is absent at the start, unless it was killed before.
    difference: ({ actions }) => ({ also: [{ at: (actions.at(-1)?.at ?? 0) + 1, kind: 'kill', node: 1 }] }),
    kinds: ['down'],
  },
}

for (const [what, { difference, kinds }] of Object.entries(TOUCHED))
  test(
    `runs that differ in ${what} are equal up to the first event that it affects`,
    () => {
      const divergences: (TraceDivergence | null)[] = []
      for (let number = 0; number < share(40) + 3; number++) {
        const { here, there, divergence } = compared(number, difference)
        divergences.push(divergence)
        const until = divergence?.tick ?? Number.POSITIVE_INFINITY
        const [one, other] = [here, there].map(linesOf)
        const before = (lines: typeof one) => lines?.filter(([tick]) => tick < until)
        expect(before(one), `scenario ${number}`).toEqual(before(other))
        if (divergence === null) continue
        const first = one?.findIndex(([, line], i) => line !== other?.[i]?.[1]) ?? -1
        const ticks = [one, other].flatMap((lines) => lines[first < 0 ? one.length : first]?.[0] ?? [])
        expect(divergence.tick, `scenario ${number}`).toBe(Math.min(...ticks))
        const parted = [divergence.first?.kind, divergence.second?.kind]
        expect(
          kinds.some((kind) => parted.includes(kind)),
          `scenario ${number}: ${parted.join(' or ')}`,
        ).toBe(true)
      }
      expect(divergences.some((divergence) => divergence !== null)).toBe(true)
    },
    TIMEOUT_MS,
  )
