/** What the lab says about a test: a hint, and the lesson that explains it. */

import { RouteLink } from '../../../app/route-link.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { InlineCode } from '../../../views/code/inline-code.tsx'
import { titleOf } from '../../course/page/contents/outline.ts'
import type { LabTest } from '../grading/test-names.ts'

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
