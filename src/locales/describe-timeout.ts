/** States how long a run waits before it gives a member up. Whatever compares two runs takes it from here. */

import { TIMEOUTS } from '../sim/core/parameters/main-parameter.ts'
import type { Registry, Scenario } from '../sim/core/scenario.ts'
import { scenarioDeclaration } from '../sim/core/user-code/custom-protocol.ts'
import type { Messages } from './index.ts'
import { lookUpLabel } from './label.ts'

export interface TimeoutText {
  /** The parameter that sets it. */
  readonly name: string
  readonly label: string
  readonly value: string
  /** Whether the value is computed from several settings, so that the parameter alone does not tell it. */
  readonly isDerived: boolean
}

/** Returns null if the run has no timeout. φ accrual has a threshold in place of a time. */
export function describeTimeout(
  scenario: Scenario,
  registry: Pick<Registry, 'protocols'>,
  { controls, format }: Pick<Messages, 'controls' | 'format'>,
): TimeoutText | null {
  const { params, nodes, code } = scenario
  const main = scenarioDeclaration(scenario, registry).mainParameter?.(params, nodes)
  const name = main?.suspicionMs ? 'suspicionMult' : (main?.name ?? 'tFailMs')
  const setting = params[name]
  // If all nodes run a script that never names the parameter, its value says nothing about the run.
  const isUnused = code?.members === '' && !code.text.includes(name)
  if (!TIMEOUTS.includes(name) || typeof setting !== 'number' || isUnused) return null
  const ends = [...new Set(main?.suspicionMs ?? [setting])]
  return {
    name,
    label: lookUpLabel(controls.sliders, name),
    value: name === 'threshold' ? format.number(setting) : ends.map(format.exactSeconds).join('–'),
    isDerived: main?.suspicionMs !== undefined,
  }
}
