/** Keeps the forms of the Experiments page through a reload. */

import type { Page } from '../../../app/page.ts'
import { typedWork } from '../../../session/storage/typed-work.ts'
import { type Store, watchPart } from '../../../session/store.ts'
import type { TimeoutQuestion } from '../advisor/plan.ts'
import { SYSTEMS } from '../advisor/systems.ts'
import type { FormState } from './form-state.ts'

const keptPlan = typedWork<NonNullable<FormState['draft']>>('plan')
const keptQuestion = typedWork<Omit<TimeoutQuestion, 'system'> & { readonly systemId: string }>('advisor')

/** The pasted text, and the system that it was read for. */
export const keptConfig = typedWork<{ readonly text: string; readonly systemId: string | undefined }>(
  'configuration',
  ({ text }) => ({ name: 'configuration.txt', text }),
)

/** Restores the forms, except for the pasted configuration, and keeps their changes from then on. */
export function keepForms({ forms }: Page): void {
  const { systemId, ...fields } = keptQuestion.read() ?? {}
  const system = SYSTEMS.find(({ id }) => id === systemId)
  forms.set({
    draft: keptPlan.read() ?? null,
    question: system ? ({ ...fields, system } as TimeoutQuestion) : null,
  })
  watchPart(forms, 'draft', (draft) => keptPlan.write(draft ?? undefined))
  watchPart(forms, 'pasted', (pasted) => {
    const isRead = pasted?.config.systems.length && !pasted.reading
    const systemId = isRead ? forms.get().question?.system.id : pasted?.chosenId
    keptConfig.write(pasted?.text ? { text: pasted.text, systemId } : undefined)
    keepQuestion(forms)
  })
}

/** Call this when the user has changed the advisor's form. What a link has filled in must give way to the next link. */
export function keepQuestion(forms: Store<FormState>): void {
  const { question } = forms.get()
  if (question === null) return
  const { system, ...fields } = question
  keptQuestion.write({ ...fields, systemId: system.id })
}
