/** Builds the line under each run's name, which says how that run works. */
import { describeTimeout } from '../../locales/describe-timeout.ts'
import type { Messages } from '../../locales/index.ts'
import { isOriginalSystem } from '../../session/original-system.ts'
import { LOSS, steadyLoss } from '../../sim/core/actions/steady-loss.ts'
import { TIMEOUTS } from '../../sim/core/parameters/main-parameter.ts'
import type { Registry } from '../../sim/core/scenario.ts'
import type { Pairing } from './pairing.ts'
import type { Subject } from './progress.ts'
import { type Both, mapBoth } from './race.ts'
import { hasFurtherLoss } from './short-names.ts'

/** Returns one line for each run. It covers only what matters to the question, such as the timeout or the loss. */
export function describeWorkings(
  { question, scenarios }: Pick<Pairing, 'question' | 'scenarios'>,
  goal: Subject['goal'] | null,
  registry: Registry,
  t: Messages,
): Both<string> {
  const how = t.workings
  const setting = question.change?.name ?? ''
  return mapBoth(scenarios, (scenario) => {
    const { protocol, params, code } = scenario
    if (setting === LOSS.name)
      return (hasFurtherLoss(scenario) ? how.furtherLoss : how.loss)(steadyLoss(scenario))
    if (setting === 'seed') return how.seed
    // A script may do anything with its settings.
    if (code) return how.script
    if (setting === 'policy') return how.policy(String(params.policy))
    const timeout = goal === 'spread' ? null : describeTimeout(scenario, registry, t)
    const sends = how.sends[protocol]?.(params) ?? ''
    if (timeout === null) return isOriginalSystem(scenario) ? how.original : sends
    const waits = (how.waits[protocol] ?? how.silence)(timeout.value, params)
    if (TIMEOUTS.includes(setting)) return waits
    return how.joined(params.spread === 'relay' ? how.relays : sends, waits)
  })
}
