/** Shows why a test failed: the run, and the story of its wrong entry, whose moments each open their step. */
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { usePage } from '../../../app/page.ts'
import { usePlayer, useRun } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { sameScenario } from '../../../sim/core/same-scenario.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { PHONE_UPRIGHT } from '../../../ui/layouts.ts'
import { useMessages } from '../../../ui/messages.ts'
import { scrollToElement } from '../../../ui/scroll.ts'
import { InlineCode } from '../../../views/code/inline-code.tsx'
import { describeFailingCase } from '../describe-grade.ts'
import { describeStory } from '../describe-story.ts'
import type { FailingCase } from '../grading/failing-case.ts'
import { BackButton } from './back-button.tsx'
import { isCallAt, showCall, showCase } from './failing-run.ts'
import type { ScriptTests } from './use-script-tests.ts'

interface Props extends RunProps {
  readonly tests: ScriptTests
  readonly name: string
  readonly failure: FailingCase
  /** The hint, which shares a row with the buttons. */
  readonly children: ReactNode
}

export function FailureStory({ run, tests, name, failure, children }: Props) {
  const page = usePage()
  const t = useMessages()
  const story = failure.story && describeStory(failure.story, failure.scenario.params, t)
  const isShown =
    useRun(run, ({ scenario }) => sameScenario(scenario, failure.scenario)) && tests.visit?.name === name
  const positions = story?.moments.map(({ position }) => position) ?? [failure.position]
  const current = usePlayer(run, ({ playing, cursorTick }) =>
    isShown && !playing && positions.includes(cursorTick) ? cursorTick : null,
  )
  // A file, a reload or a lesson restores the position, but not that it was reached by a step.
  const isStep = usePlayer(run, ({ lastMove }) => lastMove === 'message')
  const lacksStep = current !== null && !isStep && isCallAt(failure, current)
  useEffect(() => {
    if (lacksStep) void showCall(page, current)
  }, [page, lacksStep, current])
  const reason = useRef<HTMLParagraphElement>(null)
  const isEditing = useStore(page.editor, ({ line }) => line !== null)
  useEffect(() => {
    if (isShown && isEditing && reason.current) showBelowEditor(reason.current)
  }, [isShown, isEditing])
  // The failing run has the old script, which would replace the new one.
  const canShow = isShown || !tests.isOutOfDate
  const [isOpening, setOpening] = useState(false)
  const show = (position?: number): void => {
    if (!isShown) setOpening(true)
    void showCase(page, tests.bench, name, failure, position).finally(() => setOpening(false))
  }
  return (
    <>
      <p
        ref={reason}
        className={story ? 'script-failure note' : 'script-failure'}
        data-shown={isShown || undefined}
      >
        <InlineCode>{describeFailingCase(failure, t)}</InlineCode>
      </p>
      {story && (
        <>
          <p className="story-summary">{story.summary}</p>
          <ol className="story-moments">
            {story.moments.map(({ timeMs, position, text, isDeciding }) => (
              <li key={`${position} ${text}`} data-deciding={isDeciding || undefined}>
                <button
                  type="button"
                  className="bare"
                  disabled={!canShow}
                  aria-current={position === current && 'step'}
                  onClick={() => show(position)}
                >
                  <time>{t.format.seconds(timeMs)}</time> <span>{text}</span>
                </button>
              </li>
            ))}
          </ol>
        </>
      )}
      <div className="story-actions">
        {children}
        {(isOpening || (canShow && !isShown)) && (
          <button type="button" disabled={isOpening} onClick={() => show()}>
            {isOpening ? t.transport.computing : t.ownText.show}
          </button>
        )}
        {!isOpening && <BackButton tests={tests} />}
      </div>
    </>
  )
}

/** On a phone, scrolls the panel to the story, or else to the reason, and the page to the editor above it. */
function showBelowEditor(reason: HTMLElement): void {
  if (!matchMedia(PHONE_UPRIGHT).matches) return
  const card = reason.parentElement
  const first = card?.querySelector('.story-summary') ?? reason
  scrollToElement(first)
  scrollToElement(card?.querySelector('[data-deciding]'), 'nearest')
  scrollToElement(document.querySelector('.edit-pane'))
}
