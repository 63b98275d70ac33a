/** Code that must compile, and code that must not. `types.test.ts` runs the compiler on this file. */
import { FOR_TICKS, fault, NODE_FIELD } from '../../../src/sim/core/actions/fault.ts'
import {
  choice,
  number,
  onOrOff,
  type ParameterValues,
  valueIn,
} from '../../../src/sim/core/parameters/parameter.ts'
import type { Env } from '../../../src/sim/core/protocol.ts'
import { type TimestampsSettings, timestamps } from '../../../src/sim/protocols/timestamps.ts'

const PERIOD = number('periodMs', { unit: 'ms', default: 100, minimum: 1, maximum: 1000 })

export const PARAMETERS = [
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

type Values = ParameterValues<typeof PARAMETERS>

/** Values are typed by their declared names and kinds. */
export function readValues(values: Values): [number, 'push' | 'pull', boolean] {
  return [values.periodMs + values.timeoutMs, values.exchange, values.snapshot]
}

export const MISTAKES = [
  // @ts-expect-error there is no such parameter
  (values: Values) => values.period,
  // @ts-expect-error a number is not a boolean
  (values: Values): boolean => values.periodMs,
  // @ts-expect-error not one of the choices
  (values: Values) => values.exchange === 'push-pull',
  // @ts-expect-error the default must be one of the choices
  () => choice('exchange', ['push', 'pull'], { default: 'both' }),
  // @ts-expect-error a numeric parameter needs a numeric default
  () => number('k', { unit: 'count', default: 'many', minimum: 1, maximum: 9 }),
  // @ts-expect-error that setting belongs to another protocol
  ({ params }: Env<TimestampsSettings>) => params.probeTimeoutMs,
  // @ts-expect-error some settings are missing
  () => timestamps.canReply({ exchange: 'pull' }),
  () =>
    fault({
      kind: 'wrong',
      targetKind: 'node',
      fields: [NODE_FIELD],
      category: 'slowdown',
      node: ({ node }) => node,
      // @ts-expect-error it declares no such field
      every: ({ every }) => every,
    }),
]

export const ACCEPTED = [
  // A protocol receives its own settings and the shared ones.
  ({ params }: Env<TimestampsSettings>): number => params.fanout + params.roundMs,
  // A fault's functions receive its declared fields.
  fault({
    kind: 'stop',
    targetKind: 'node',
    fields: [NODE_FIELD, FOR_TICKS],
    category: 'process',
    change: ({ node, forTicks }) => ({ does: 'freeze', node, forTicks }),
  }),
]
