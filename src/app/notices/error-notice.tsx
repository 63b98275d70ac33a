/** The notice for an input error. */
import type { InputError } from '../../sim/core/result.ts'
import { useMessages } from '../../ui/messages.ts'
import { Notice } from '../../ui/notice.tsx'

interface Props {
  readonly problem: InputError
  dismiss(): void
}

/** Shows an error and how to fix it. */
export function ErrorNotice({ problem, dismiss }: Props) {
  const words = useMessages()
  return <Notice text={words.problems[problem.code](problem.values)} label={words.dismiss} act={dismiss} />
}
