/**
 * Type-level tests. Each error below is marked as expected, so the type check fails if the compiler accepts
 * it. The tests run the accepted code.
 */
import { expect, test } from 'vitest'
import { FOR_TICKS, fault, NODE_FIELD } from '../../../src/sim/core/fault.ts'
import {
  choice,
  number,
  onOrOff,
  type ParameterValues,
  readParams,
  valueIn,
} from '../../../src/sim/core/parameter.ts'
import type { Env } from '../../../src/sim/core/protocol.ts'
import { type TimestampsSettings, timestamps } from '../../../src/sim/protocols/timestamps.ts'
import { observer } from '../../support/timestamps-node.ts'

const PERIOD = number('periodMs', { unit: 'ms', default: 100, minimum: 1, maximum: 1000 })
const PARAMETERS = [
  PERIOD,
  choice('exchange', ['push', 'pull'], { default: 'push' }),
  onOrOff('snapshot', { default: false }),
  number('timeoutMs', {
    unit: 'ms',
    default: (earlier) => 2 * valueIn(earlier, PERIOD),
    minimum: 1,
    maximum: 1000,
  }),
]

function valuesOf(given: Record<string, unknown>): ParameterValues<typeof PARAMETERS> {
  const read = readParams(PARAMETERS, given)
  if (!read.ok) throw new Error(read.error.code)
  return read.value
}

test('values are typed by their declared names and kinds', () => {
  const { periodMs, timeoutMs, exchange, snapshot } = valuesOf({ periodMs: 7 })
  const sum: number = periodMs + timeoutMs
  const mode: 'push' | 'pull' = exchange
  const flag: boolean = snapshot
  expect([sum, mode, flag]).toEqual([21, 'push', false])
})

test('a wrong name, kind or choice does not compile', () => {
  const values = valuesOf({})
  // @ts-expect-error there is no such parameter
  expect(values.period).toBe(undefined)
  // @ts-expect-error a number is not a boolean
  const on: boolean = values.periodMs
  expect(on).toBe(100)
  // @ts-expect-error not one of the choices
  expect(values.exchange === 'push-pull').toBe(false)
  // @ts-expect-error the default must be one of the choices
  expect(choice('exchange', ['push', 'pull'], { default: 'both' }).default).toBe('both')
  // @ts-expect-error a numeric parameter needs a numeric default
  expect(number('k', { unit: 'count', default: 'many', minimum: 1, maximum: 9 }).default).toBe('many')
})

test('a fault’s functions receive its declared fields', () => {
  const stop = fault({
    kind: 'stop',
    targetKind: 'node',
    fields: [NODE_FIELD, FOR_TICKS],
    category: 'process',
    change: ({ node, forTicks }) => ({ does: 'freeze', node, forTicks }),
  })
  const wrong = fault({
    kind: 'wrong',
    targetKind: 'node',
    fields: [NODE_FIELD],
    category: 'slowdown',
    node: ({ node }) => node,
    // @ts-expect-error it declares no such field
    every: ({ every }) => every,
  })
  expect([stop.kind, wrong.kind]).toEqual(['stop', 'wrong'])
})

test('a protocol receives its own settings and the shared ones', () => {
  const { env } = observer({ nodes: 2, params: { fanout: 2 } })
  const read = ({ params }: Env<TimestampsSettings>): readonly number[] => [params.fanout, params.roundMs]
  expect(read(env)).toEqual([2, 250])
  // @ts-expect-error that setting belongs to another protocol
  expect(env.params.probeTimeoutMs).toBe(undefined)
  // @ts-expect-error some settings are missing
  expect(timestamps.canReply({ exchange: 'pull' })).toBe(true)
})
