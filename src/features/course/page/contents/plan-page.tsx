/** A plan for a class, step by step, with links to what each step opens. It prints as a handout. */

import { ContentPage } from '../../../../app/content-page.tsx'
import { usePage } from '../../../../app/page.ts'
import { RouteLink } from '../../../../app/route-link.tsx'
import { useMessages } from '../../../../ui/messages.ts'
import { LECTURE, minutesOf, type Plan, type PlanStop } from '../../plans.ts'
import { titleOf } from './outline.ts'
import { courseRoute, PrintButton, place, useScrollToPlace } from './page-parts.tsx'

export function PlanPage({ plan: { name, steps } }: { readonly plan: Plan }) {
  const page = usePage()
  const { course } = useMessages()
  const { title, lead, steps: texts } = course.plans[name]
  useScrollToPlace()
  return (
    <ContentPage heading={title} parent="lessons">
      <div className="course-plan">
        <p>{lead}</p>
        <p className="course-links course-tools">
          {name === LECTURE.name && (
            <RouteLink to={{ lesson: name }} className="course-next">
              {course.startLecture}
            </RouteLink>
          )}
          <PrintButton>{course.printPlan}</PrintButton>
          <RouteLink to={courseRoute('teach')}>{course.teach.notes}</RouteLink>
        </p>
        <ol>
          {steps.map((step, i) => {
            const at = `${name}-${step.name}`
            const from = minutesOf(steps.slice(0, i))
            return (
              <li key={step.name} {...place(at)} onClickCapture={() => page.route.update({ at })}>
                <small>{course.period(from, from + step.minutes)}</small>
                <div>
                  <h3>{texts[step.name]?.title}</h3>
                  <p>{texts[step.name]?.does}</p>
                  <p className="course-links">
                    {step.stops.map((stop) => (
                      <StopLink key={`${stop.lesson} ${stop.question}`} {...stop} />
                    ))}
                  </p>
                </div>
              </li>
            )
          })}
        </ol>
      </div>
    </ContentPage>
  )
}

function StopLink({ lesson, question }: PlanStop) {
  const messages = useMessages()
  const title = titleOf(lesson, messages)
  if (question === undefined) return <RouteLink to={{ lesson }}>{title}</RouteLink>
  return (
    <RouteLink to={{ lesson, at: `${question}-ask` }}>{messages.course.question(title, question)}</RouteLink>
  )
}
