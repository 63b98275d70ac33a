/** What the lab says about a test: a hint, and the lesson that explains it. */
import type { LabTest } from '../../../experiments/grading/test-names.ts'
import { useMessages } from '../../../ui/messages.ts'
import { InlineCode } from '../../../views/code/inline-code.tsx'
import { titleOf } from '../../lessons/course/outline.ts'
import { RouteLink } from '../../route-link.tsx'

const LESSONS: Readonly<Record<LabTest, readonly string[]>> = {
  join: ['rumour'],
  accuracy: ['patience'],
  crash: ['noticing', 'zombies'],
  crashes: ['completeness'],
  loss: ['suspicion'],
  restart: ['zombies'],
  partition: ['healing'],
  clocks: ['clock'],
  scale: ['cost'],
}

interface Props {
  readonly test: LabTest
}

export function LabHint({ test }: Props) {
  const t = useMessages()
  return (
    <details>
      <summary>{t.lessons.challenges.hint}</summary>
      <p>
        <InlineCode>{t.lab.tests[test].hint}</InlineCode>
      </p>
    </details>
  )
}

export function LabLessons({ test }: Props) {
  const t = useMessages()
  return (
    <div className="lab-lessons">
      {LESSONS[test].map((lesson) => (
        <RouteLink key={lesson} to={{ lesson }}>
          {t.lab.lesson(titleOf(lesson, t))}
        </RouteLink>
      ))}
    </div>
  )
}
