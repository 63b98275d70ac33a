import type { Problem } from '../../core/problem.ts'
import { Notice } from '../../ui/notice.tsx'
import { useWords } from '../../ui/words.ts'

interface Props {
  readonly problem: Problem
  dismiss(): void
}

/** Shows an error and how to fix it. */
export function ProblemNotice({ problem, dismiss }: Props) {
  const words = useWords()
  return <Notice text={words.problems[problem.code](problem.values)} label={words.dismiss} act={dismiss} />
}
