/** The experiment form on the page: which plan it holds, and the button that opens it. */
import { type ReactNode, useMemo, useState } from 'react'
import { usePage } from '../../../app/page.ts'
import type { Registry } from '../../../sim/core/scenario.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { experimentsIn } from '../messages/experiments.ts'
import { measureIn } from '../messages/measure.ts'
import { defaultPlanDraft, isSamePlan, type PlanDraft, planDraftOf } from './plan-draft.ts'
import { type PlanFormProps, SweepForm } from './sweep-form.tsx'

interface Props extends Pick<PlanFormProps, 'start'> {
  /** The JSON of the plan whose results are shown. */
  readonly text: string
  readonly registry: Registry
  /** What the experiment does. */
  readonly children: ReactNode
}

/** Opens the form on a plan. It is open at first if it has changes that were not measured. */
export function ChangeExperiment({ text, registry, start, children }: Props) {
  const { forms } = usePage()
  const measure = measureIn(useMessages())
  const original = useMemo(() => planDraftOf(text), [text])
  const typed = useStore(forms, (state) => state.draft)
  const draft = typed?.origin === text ? typed.plan : original
  const isChanged = useMemo(() => !isSamePlan(draft, original), [draft, original])
  const [isOpen, setOpen] = useState(isChanged)
  return (
    <div className="measure-change">
      <p className="hint">{children}</p>
      <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {measure.change}
      </button>
      {isOpen && (
        <SweepForm
          draft={draft}
          original={original}
          registry={registry}
          change={(plan) => forms.set({ draft: { origin: text, plan } })}
          start={(changed, plan) => {
            setOpen(false)
            forms.set({ draft: null })
            start(isChanged ? changed : text, plan)
          }}
        />
      )}
      {isChanged && (
        <p className="measure-old" aria-live="polite" aria-atomic="true">
          {measure.old}
        </p>
      )}
    </div>
  )
}

/**
 * The form without results. It starts from the playground's cluster, or from a plan whose results were cleared. Once it
 * has been changed, the playground no longer affects it.
 */
export function NewExperiment({ cluster, start }: PlanFormProps) {
  const { forms } = usePage()
  const t = useMessages()
  const measure = measureIn(t)
  const experiments = experimentsIn(t)
  const typed = useStore(forms, ({ draft }) => (draft?.origin === null ? draft.plan : null))
  const [kept] = useState(typed)
  const original = useMemo(() => kept ?? defaultPlanDraft(cluster), [kept, cluster])
  const change = (plan: PlanDraft): void => forms.set({ draft: { origin: null, plan } })
  return (
    <>
      {kept === null && (
        <p className="hint">
          {experiments.customAbout} {cluster.scenario.actions.length > 0 && measure.leftOut}
        </p>
      )}
      <SweepForm
        draft={typed ?? original}
        original={original}
        registry={cluster.registry}
        change={change}
        start={(text, plan) => {
          forms.set({ draft: null })
          start(text, plan)
        }}
      />
    </>
  )
}
