/** The side panel's account of the run's protocol, and its pointer to the lessons. */
import { Fold } from '../fold.tsx'
import './intro.css'
import { completedLessons } from '../../../features/course/page/progress.ts'
import { useRun } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { satisfiesParameters } from '../../../sim/core/parameters/parameter.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { suspicionBounds } from '../../../sim/protocols/swim/limits.ts'
import { SWIM_PARAMETERS } from '../../../sim/protocols/swim/settings.ts'
import { useMessages } from '../../../ui/messages.ts'
import { lazy } from '../../../views/lazy.tsx'
import { usePage } from '../../page.ts'

const NextSteps = lazy(async () => (await import('../../../features/course/page/next-steps.tsx')).NextSteps)

/** The lesson suggested to new users. */
const FIRST_LESSON = 'rumour'

function timeoutMsOf({ nodes, params }: Scenario): number {
  const { tFailMs, nodeTimeoutMs = 0 } = params
  return satisfiesParameters(params, SWIM_PARAMETERS)
    ? suspicionBounds(nodes, params).minMs
    : Number(tFailMs ?? nodeTimeoutMs)
}

/**
 * Says what the protocol does each round and how it detects a failure. After a fault it starts closed, because the caption
 * then gives the rule. A custom script may do anything.
 */
export function Intro({ run }: RunProps) {
  const { intro, format } = useMessages()
  const scenario = useRun(run, (state) => state.scenario)
  const account = intro.accounts[scenario.protocol]
  if (!account || scenario.code) return null
  return (
    <Fold run={run} name="intro" heading={intro.heading} isOpenByDefault={scenario.actions.length === 0}>
      <p>{account(scenario.params, format.duration(timeoutMsOf(scenario)))}</p>
    </Fold>
  )
}

/** Offers the first lesson, or the next one to a user who has begun the course. */
export function LessonOffer() {
  const page = usePage()
  const { intro } = useMessages()
  if (completedLessons().size > 0) return <NextSteps />
  return (
    <button
      type="button"
      className="first-lesson"
      onClick={() => page.route.navigate({ lesson: FIRST_LESSON })}
    >
      <span>{intro.learnMore}</span>
      <strong>{intro.lesson}</strong>
    </button>
  )
}
