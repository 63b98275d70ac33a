/** Off the guide's path: one thing to try with the run's protocol or size, and the lesson about it. */
import './suggestion.css'
import { useEffect, useRef } from 'react'
import type { Messages } from '../../../locales/index.ts'
import { readFollowedUpdate } from '../../../model/followed-update.ts'
import { isEpidemic } from '../../../model/presenters/registry.ts'
import { stampName } from '../../../model/presenters/stamps.ts'
import { nextUpdateOf } from '../../../model/simulated/followed.ts'
import { roundsToReach } from '../../../model/simulated/spread-curve.ts'
import { useLive } from '../../../model/use-run.ts'
import { FIRST_WRITES } from '../../../session/commands/new-cluster.ts'
import { subtractActions } from '../../../session/equality.ts'
import { isEmbedded } from '../../../session/page-parts.ts'
import { timeoutRoundsOf } from '../../../session/samples/scale-up.ts'
import { runsOriginalRule } from '../../../session/script/original-rule.ts'
import type { LiveProps, Run, RunProps } from '../../../session/session.ts'
import { safeTimeoutRounds } from '../../../sim/core/parameters/timeouts.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { isRunning } from '../../../sim/trace/frame.ts'
import { RoundButton } from '../../../ui/controls/round-button.tsx'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { WholeWords } from '../../../ui/whole-words.tsx'
import { useSpokenPrompt } from '../../notices/spoken-prompt.ts'
import { usePage } from '../../page.ts'
import { RouteLink } from '../../route-link.tsx'
import { returnToGuide } from '../start-over.ts'
import { whenOpen } from '../when-open.ts'
import { GuideButton } from './guide-button.tsx'
import { closeGuide, MANY_NODES } from './guide-state.ts'
import { SUGGESTIONS, targetOf, trySuggestion } from './suggestions.ts'

const SIZE_LESSON = 'growing'

/** Whether the cluster is large, and gossips in the way that makes its size matter little. */
function isAboutSize({ protocol, nodes, params: { topology, spread = 'gossip' } }: Scenario): boolean {
  return nodes >= MANY_NODES && isEpidemic(protocol) && topology === 'full' && spread === 'gossip'
}

export function Suggestion({ run: handle }: RunProps) {
  const page = usePage()
  const run = useLive(handle)
  const t = useMessages()
  const { guide, suggestions, lessonTitles, dismiss } = t
  const canReturn = useStore(page.guide, ({ isOpen }) => isOpen)
  const { scenario } = run.store.get()
  // The host of an embedded page chooses its run, so nothing may lead away from that.
  if (isEmbedded(run.viewState.get())) return null
  if (runsOriginalRule(scenario))
    return (
      <div className="guide suggestion">
        <p>{suggestions.original}</p>
        <RoundButton icon="close" label={dismiss} onClick={() => closeGuide(page.guide)} />
      </div>
    )
  // A script may do anything, so nothing is claimed about it.
  const protocol = scenario.code ? '' : scenario.protocol
  const hasSizePrompt = !scenario.code && isAboutSize(scenario)
  const lesson = hasSizePrompt ? SIZE_LESSON : SUGGESTIONS[protocol]?.lesson
  const title = lesson && lessonTitles[lesson]?.title
  // The suggestion is for a cluster that the user has not acted on yet. Afterwards only the links remain.
  const isUntouched = subtractActions(scenario.actions, FIRST_WRITES).length === 0
  const isAsking = isUntouched || (hasSizePrompt && run.viewState.get().followed !== null)
  if (!isAsking && !lesson && !canReturn) return null
  // A selected node's actions need the room.
  const isBrief = run.viewState.get().selected !== null
  const background = hasSizePrompt ? explainTimeout(run, t) : suggestions.protocols[protocol]?.holds
  // Beside the way back, the title would need a second line.
  const namesLesson = title !== undefined && !isAsking && !canReturn
  return (
    <div className={isBrief ? 'guide suggestion brief' : 'guide suggestion'} data-links-only={!isAsking}>
      <div>
        {isAsking && !isBrief && background && (
          <p className="background">
            <WholeWords>{background}</WholeWords>
          </p>
        )}
        {isAsking &&
          (hasSizePrompt ? <SizePrompt run={run} /> : <ProtocolPrompt run={run} protocol={protocol} />)}
        <div className="suggestion-links">
          {lesson && (
            <RouteLink to={{ lesson }} title={namesLesson ? undefined : title}>
              {namesLesson ? suggestions.namedLesson(title) : suggestions.lesson}
            </RouteLink>
          )}
          {canReturn && (
            <button type="button" onClick={() => returnToGuide(page)}>
              {guide.back}
            </button>
          )}
        </div>
      </div>
      <RoundButton icon="close" label={dismiss} onClick={() => closeGuide(page.guide)} />
    </div>
  )
}

/** Says why a large cluster has a longer timeout, if it has. */
function explainTimeout(run: Run, t: Messages): string | undefined {
  const { scenario } = run.store.get()
  if (timeoutRoundsOf(scenario) !== safeTimeoutRounds(scenario)) return undefined
  const timeout = t.format.exactSeconds(Number(scenario.params.tFailMs))
  return t.suggestions.size.timeout(timeout, stampName(run.protocol, t))
}

function ProtocolPrompt({ run, protocol }: LiveProps & { readonly protocol: string }) {
  const { guide, suggestions } = useMessages()
  const { question } = suggestions.protocols[protocol] ?? suggestions
  const { does = 'kill', node = targetOf(run) } = SUGGESTIONS[protocol] ?? {}
  const isImpossible = does !== 'replay' && run.frame.tick > 0 && !isRunning(run.frame, node)
  useSpokenPrompt(question, isImpossible ? '' : guide.press(suggestions.buttons[does]))
  return (
    <>
      <p className="suggestion-question">
        <WholeWords>{question}</WholeWords>
      </p>
      <div className="suggestion-actions">
        <GuideButton disabled={isImpossible} press={() => void trySuggestion(run, does, node)}>
          {suggestions.buttons[does]}
        </GuideButton>
      </div>
    </>
  )
}

function SizePrompt({ run }: LiveProps) {
  const t = useMessages()
  const { size, buttons } = t.suggestions
  const { scenario } = run.store.get()
  const stamp = stampName(run.protocol, t)
  const curve = readFollowedUpdate(run, t)?.curve()
  const rounds = curve ? roundsToReach(curve, curve.nodes) : null
  // Only the playback that the button started stops by itself.
  const stopsWhenSpread = useRef(false)
  useEffect(() => {
    if (rounds === null) return
    // Stops between two rounds, so that no messages hang over the result.
    if (stopsWhenSpread.current) void run.player.step(0)
    stopsWhenSpread.current = false
  }, [run, rounds])
  const follow = (): void => {
    const node = targetOf(run)
    run.viewState.dispatch({ type: 'follow', update: nextUpdateOf(run, run.frame, node) })
    stopsWhenSpread.current = true
    run.player.play()
  }
  const kill = (): void => {
    stopsWhenSpread.current = false
    void trySuggestion(run, 'kill', targetOf(run))
  }
  const isImpossible = !run.isOpening && !isRunning(run.frame, targetOf(run))
  const text =
    curve && rounds !== null ? size.answer(curve.nodes, rounds) : size.question(scenario.nodes, stamp)
  useSpokenPrompt(text, curve || isImpossible ? '' : t.guide.press(size.follow))
  return (
    <>
      <p className="suggestion-question">{text}</p>
      <div className="suggestion-actions">
        <GuideButton disabled={isImpossible} press={() => void whenOpen(run, follow)}>
          {size.follow}
        </GuideButton>
        {!scenario.actions.some(({ kind }) => kind === 'kill') && (
          <GuideButton disabled={isImpossible} press={kill}>
            {buttons.kill}
          </GuideButton>
        )}
      </div>
    </>
  )
}
