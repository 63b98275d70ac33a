import { useMemo } from 'react'
import { usePage } from '../../../app/page.ts'
import { lossAtCursor } from '../../../app/playground/controls/loss.ts'
import type { Pairing } from '../../../model/race/pairing.ts'
import type { Subject } from '../../../model/race/progress.ts'
import { useLiveValue } from '../../../model/use-run.ts'
import { ownClusterOf } from '../../../session/comparison/own-cluster.ts'
import type { RunProps } from '../../../session/session.ts'
import { LOSS } from '../../../sim/core/actions/steady-loss.ts'
import { useMessages } from '../../../ui/messages.ts'
import { planText } from '../sweep/plan.ts'
import { comparisonPlan } from './comparison-plan.ts'
import { planRoute } from './links.ts'

interface Props extends RunProps {
  readonly pairing: Pairing
  readonly goal: Subject['goal'] | null
  /** Whether a rumour has died out, so that the comparison shows how many nodes it missed, and no time. */
  readonly hasDiedOut: boolean
}

/** Repeats a comparison with many seeds. The button is absent if no plan can express the comparison. */
export function MeasureButton({ run, pairing, goal, hasDiedOut }: Props) {
  const { route, forms } = usePage()
  const { compare } = useMessages()
  const loss = useLiveValue(run, lossAtCursor)
  const experiment = useMemo(
    () => comparisonPlan(pairing, goal, loss, run.registry),
    [pairing, goal, loss, run],
  )
  if (experiment === null) return goal && <p className="measure-offer">{compare.oneSeed}</p>
  const outcome = hasDiedOut ? 'residue' : experiment.outcome
  const open = (): void => {
    const text = planText(experiment.plan)
    const own = ownClusterOf(run.store.get(), run.registry)
    // The plan keeps the loss.
    const actions = own.actions.filter(({ kind }) => kind !== LOSS.name)
    forms.set({ leftOut: actions.length > 0 ? { text, scenario: { ...own, actions } } : null })
    route.navigate(planRoute(text, outcome))
  }
  return (
    <p className="measure-offer">
      <span>{compare.oneSeed}</span>
      <button type="button" onClick={open}>
        {compare.measure}
      </button>
    </p>
  )
}
