import type { InputError } from '../../core/problem.ts'
import { Notice } from '../../ui/notice.tsx'
import { useMessages } from '../../ui/words.ts'

interface Props {
  readonly problem: InputError
  dismiss(): void
}

/** Shows an error and how to fix it. */
export function ErrorNotice({ problem, dismiss }: Props) {
  const words = useMessages()
  return <Notice text={words.problems[problem.code](problem.values)} label={words.dismiss} act={dismiss} />
}
