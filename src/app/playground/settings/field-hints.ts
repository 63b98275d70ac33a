/** The hints next to the settings fields: the value in other units, and its consequences. */

import type { Messages } from '../../../locales/index.ts'
import { falsePositiveAfterRounds, MIN_FALSE_POSITIVE } from '../../../sim/core/members/false-positive.ts'
import { parametersOf, ROUND_MS, topologyNameOf } from '../../../sim/core/parameters/cluster-parameters.ts'
import {
  type Parameter,
  type Params,
  satisfiesParameters,
  valueIn,
} from '../../../sim/core/parameters/parameter.ts'
import { safeTimeoutRounds } from '../../../sim/core/parameters/timeouts.ts'
import { declarationNamed } from '../../../sim/protocols/registry.ts'
import { retransmitLimit, suspicionBounds } from '../../../sim/protocols/swim/limits.ts'
import { SWIM_PARAMETERS, type SwimSettings } from '../../../sim/protocols/swim/settings.ts'
import {
  nodeCountParameter,
  parseDraftNumber,
  type SettingsDraft,
  validateDraftValue,
} from './settings-draft.ts'

/** Returns a field's hint: a duration in seconds and rounds, or what follows from the value. */
export function fieldHint(
  parameter: Parameter,
  draft: SettingsDraft,
  values: Params,
  t: Messages,
): string | undefined {
  const value = values[parameter.name]
  const swimHint = SWIM_HINTS[parameter.name]
  const nodes = parseDraftNumber(draft.nodes)
  if (swimHint && nodes > 0 && satisfiesParameters(values, parametersOf({ parameters: SWIM_PARAMETERS })))
    return swimHint(nodes, values, t)
  const holds = declarationNamed(draft.protocol)?.holds
  if (holds?.kind === 'partial-view' && parameter.name === holds.sizeParameter) {
    const { minMixingSize = 0 } = holds
    return Number(value) < minMixingSize ? t.settings.smallView(minMixingSize) : undefined
  }
  const roundMs = valueIn(values, ROUND_MS)
  if (parameter.kind !== 'number' || typeof value !== 'number' || !(value > 0)) return undefined
  if (parameter.unit !== 'ms' || parameter.name === 'roundMs') return undefined
  const spans = t.settings.rounds(value / roundMs)
  const mistake = parameter.name === 'tFailMs' ? falsePositiveHint(draft, values, t) : undefined
  return mistake === undefined ? spans : `${spans}\n${mistake}`
}

/** Warns if an update may need longer to cross the topology than T_fail allows. */
export function topologyWarning(draft: SettingsDraft, values: Params, t: Messages): string | undefined {
  if (topologyNameOf(values) === 'full') return undefined
  const rounds = safeTimeoutRounds({ nodes: parseDraftNumber(draft.nodes), params: values })
  const safeMs = rounds * valueIn(values, ROUND_MS)
  return Number(values.tFailMs) < safeMs ? t.settings.slowTopology(safeMs, rounds) : undefined
}

/** The effect of SWIM's multipliers at a given cluster size. */
const SWIM_HINTS: Readonly<Record<string, (nodes: number, values: SwimSettings, t: Messages) => string>> = {
  suspicionMult(nodes, values, { settings, format }) {
    const { minMs, maxMs, confirmations } = suspicionBounds(nodes, values)
    const { suspicionMult, roundMs } = values
    const factor = Math.round((100 * minMs) / (suspicionMult * roundMs)) / 100
    const product = [format.number(suspicionMult), format.number(factor), format.duration(roundMs)].join(
      ' × ',
    )
    const most = confirmations > 0 && maxMs > minMs ? format.roughly(maxMs) : null
    return settings.suspected(nodes, product, format.roughly(minMs), most)
  },
  retransmitMult: (nodes, values, { settings }) =>
    settings.retransmitted(nodes, retransmitLimit(values.retransmitMult, nodes, values)),
}

/** The recurrence is quadratic in the node count, and would freeze the form for thousands. */
const MAX_NODES_FOR_PROBABILITY = 256

/** Describes the probability of a false positive, if the protocol has a formula for it. */
function falsePositiveHint(draft: SettingsDraft, values: Params, { mistake }: Messages): string | undefined {
  const protocol = declarationNamed(draft.protocol)
  if (!protocol?.gossipTiming || !satisfiesParameters(values, parametersOf(protocol))) return undefined
  if (validateDraftValue(nodeCountParameter(MAX_NODES_FOR_PROBABILITY), draft.nodes) !== null)
    return undefined
  const gossiping = protocol.gossipTiming(values)
  if (gossiping === null) return undefined
  const probability = falsePositiveAfterRounds(
    parseDraftNumber(draft.nodes),
    gossiping.fanout,
    gossiping.rounds,
  )
  // The bound sums over all members, so it can reach 1, where it says nothing.
  if (probability >= 1) return mistake.unbounded
  return probability <= MIN_FALSE_POSITIVE ? mistake.below(MIN_FALSE_POSITIVE) : mistake.atMost(probability)
}
