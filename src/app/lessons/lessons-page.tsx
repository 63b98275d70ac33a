/** The Lessons page: all lessons, challenges and debugging tasks, and the form for a custom question. */
import { useEffect, useRef } from 'react'
import { CHALLENGES } from '../../lessons/challenges/registry.ts'
import { LESSONS } from '../../lessons/registry.ts'
import { TASKS } from '../../lessons/tasks.ts'
import type { RunProps } from '../../session/session.ts'
import { useMessages } from '../../ui/messages.ts'
import { ContentPage, LinkCard } from '../content-page.tsx'
import { route } from '../route.ts'
import { QuestionEditor } from './custom/question-editor.tsx'
import { CHALLENGE_PREFIX, completedLessons, TASK_PREFIX } from './progress.ts'

export function LessonsPage({ run }: RunProps) {
  const { pages, lessons, lessonTitles, challengeMessages, taskMessages, ownText } = useMessages()
  const done = completedLessons()
  const card = (lesson: string, title?: string, about?: string, remark?: string) => (
    <LinkCard
      key={lesson}
      to={{ lesson }}
      title={title}
      about={about}
      remark={done.has(lesson) ? `✓ ${lessons.done}` : remark}
    />
  )
  const tasks = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    if (route.get().at !== 'tasks') return
    tasks.current?.scrollIntoView()
    tasks.current?.focus()
  }, [])
  return (
    <ContentPage heading={pages.lessons}>
      <p className="hint">{lessons.lead}</p>
      <ol className="cards">
        {LESSONS.map(({ name, minutes }) =>
          card(name, lessonTitles[name]?.title, lessonTitles[name]?.asks, lessons.minutes(minutes)),
        )}
      </ol>
      <h3>{lessons.challenges.heading}</h3>
      <p className="hint">{lessons.challenges.lead}</p>
      <ol className="cards" aria-label={lessons.challenges.heading}>
        {CHALLENGES.map(({ name }) =>
          card(CHALLENGE_PREFIX + name, challengeMessages[name]?.title, challengeMessages[name]?.goal),
        )}
      </ol>
      <h3 ref={tasks} tabIndex={-1}>
        {ownText.tasks}
      </h3>
      <p className="hint">{ownText.tasksLead}</p>
      <ol className="cards" aria-label={ownText.tasks}>
        {TASKS.map(({ name }) =>
          card(TASK_PREFIX + name, taskMessages[name]?.title, taskMessages[name]?.seen),
        )}
      </ol>
      <details className="question-editor">
        <summary>{lessons.make.heading}</summary>
        <QuestionEditor run={run} />
      </details>
    </ContentPage>
  )
}
