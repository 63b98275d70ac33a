import type { Run } from '../../../run/run.ts'
import { ChoiceGuess } from './choice-guess.tsx'
import { CurveGuess } from './curve-guess.tsx'
import type { GuessProps } from './guess.ts'
import { NodesGuess } from './nodes-guess.tsx'
import { NumberGuess } from './number-guess.tsx'
import { OrderGuess } from './order-guess.tsx'

/** Renders the guess input for the question's form. */
export function GuessInput({ form, run, ...rest }: GuessProps & { readonly run: Run }) {
  switch (form.kind) {
    case 'curve':
      return <CurveGuess form={form} {...rest} />
    case 'number':
      return <NumberGuess form={form} {...rest} />
    case 'choice':
      return <ChoiceGuess form={form} {...rest} />
    case 'nodes':
      return <NodesGuess form={form} run={run} {...rest} />
    case 'order':
      return <OrderGuess form={form} {...rest} />
  }
}
