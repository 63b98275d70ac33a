/** The Lessons page: the course, or the page of it that `at` names. */

import { ContentPage, LinkCard } from '../../../app/content-page.tsx'
import { usePage } from '../../../app/page.ts'
import { useStored } from '../../../model/use-stored.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { PLANS } from '../plans.ts'
import { TASKS } from '../tasks.ts'
import { GlossaryPage } from './contents/glossary-page.tsx'
import { PlanPage } from './contents/plan-page.tsx'
import { PracticePage } from './contents/practice-page.tsx'
import { Syllabus } from './contents/syllabus.tsx'
import { TeacherPage } from './contents/teacher-page.tsx'
import { completedLessons, TASK_PREFIX } from './progress.ts'

export function LessonsPage() {
  const [page] = (useStore(usePage().route, ({ at }) => at) ?? '').split('-')
  const plan = PLANS.find(({ name }) => name === page)
  if (plan) return <PlanPage plan={plan} />
  if (page === 'glossary') return <GlossaryPage />
  if (page === 'practice') return <PracticePage />
  if (page === 'teach') return <TeacherPage />
  return page === 'tasks' ? <TaskList /> : <Syllabus />
}

/** All coding tasks, easiest first, for those who come from the Code view. */
function TaskList() {
  const { lessons, taskMessages, ownText } = useMessages()
  const done = useStored(completedLessons)
  return (
    <ContentPage heading={ownText.tasks} parent="lessons">
      <p className="hint">{ownText.tasksLead}</p>
      <ol className="cards" aria-label={ownText.tasks}>
        {TASKS.map(({ name }) => (
          <LinkCard
            key={name}
            to={{ lesson: TASK_PREFIX + name }}
            title={taskMessages[name]?.title}
            about={taskMessages[name]?.seen}
            remark={done.has(TASK_PREFIX + name) ? `✓ ${lessons.done}` : undefined}
          />
        ))}
      </ol>
    </ContentPage>
  )
}
