/** Builds the labels of scheduled faults, such as "Kill n3", from a language's fault table. */

import type { Action } from '../sim/core/actions/fault.ts'
import { clockAt } from '../sim/core/time/clock.ts'
import type { Format } from './format.ts'
import { nodeName } from './node-name.ts'
import type { ByName, FaultEntry, FaultText } from './types.ts'

/** Returns the name of the node in an action's field, or "?" if the field holds no node. */
export function nodeLabel(node: unknown): string {
  return typeof node === 'number' ? nodeName(node) : '?'
}

/** Gives every fault an `of`. The default is the fault's name followed by `targetLabel(action)`. */
export function withLabels(
  faults: ByName<FaultEntry>,
  targetLabel: (action: Action) => string,
  format: Format,
): ByName<FaultText> {
  return Object.fromEntries(
    Object.entries(faults).map(([kind, { of, ...texts }]) => [
      kind,
      {
        ...texts,
        of(action, timeBase) {
          const lasting = (ticks: unknown): string => format.duration(clockAt(Number(ticks), timeBase))
          return of?.(action, { ...format, lasting }) ?? `${texts.name}${targetLabel(action)}`
        },
      },
    ]),
  )
}
