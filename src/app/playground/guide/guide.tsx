/** The first-visit guide, which says what the picture shows and what to click next. */
import './guide.css'
import { useEffect, useLayoutEffect, useRef } from 'react'
import type { Messages } from '../../../locales/index.ts'
import { latestDetection, tradeOffOf } from '../../../model/trade-off.ts'
import { useLive } from '../../../model/use-run.ts'
import { OPENING } from '../../../session/opening.ts'
import { hasSettings } from '../../../session/page-parts.ts'
import { peek, type Run, type RunProps } from '../../../session/session.ts'
import { topicStateOf } from '../../../session/topic/topic-reducer.ts'
import type { Verdict } from '../../../sim/trace/queries/verdicts.ts'
import { RoundButton } from '../../../ui/controls/round-button.tsx'
import { isFocusUnclaimed } from '../../../ui/focus.ts'
import { useMedia } from '../../../ui/hooks/use-media.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { PHONE } from '../../../ui/layouts.ts'
import { useMessages } from '../../../ui/messages.ts'
import { Names } from '../../../ui/names.tsx'
import { WholeWords } from '../../../ui/whole-words.tsx'
import { useSpokenPrompt } from '../../notices/spoken-prompt.ts'
import { type Page, usePage } from '../../page.ts'
import { baselineOf } from '../controls/baseline.ts'
import { finishGuide } from '../start-over.ts'
import { pickFalsePositive } from './false-positive.ts'
import { GuideButton } from './guide-button.tsx'
import { closeGuide } from './guide-state.ts'
import {
  type GuideStep,
  guideStepOf,
  hasCountRisen,
  NODE_TO_KILL,
  pendingDetectionOf,
  stepAfterRewind,
  timeoutTickOf,
} from './next-step.ts'
import { Suggestion } from './suggestion.tsx'

/** What each step asks for. `example` and `recovery` are the guide's own button. */
const ASKS = {
  start: 'message',
  merge: 'round',
  join: 'round',
  choose: 'node',
  kill: 'kill',
  rewound: 'play',
  wait: 'play',
  due: 'message',
  noticed: 'larger',
  pick: 'node',
  follow: 'follow',
  spread: 'round',
  shorten: 'timeout',
  mistaken: 'example',
  accused: 'recovery',
  recovered: 'longer',
  lengthen: 'longer',
  price: null,
} as const satisfies Record<GuideStep, string | null>

/** The steps whose prompt is read aloud instead of the caption. */
const NARRATED: readonly GuideStep[] = ['start', 'noticed', 'accused', 'recovered']

/** The steps before the kill, none of which asks for Play. */
const STEPPED: readonly GuideStep[] = ['merge', 'join', 'choose', 'kill']

/** The steps about the timeout, which can be done with its handle in the age chart. */
const CHARTED: readonly GuideStep[] = ['shorten', 'mistaken', 'accused', 'recovered', 'lengthen', 'price']

/** Shows a new user the next step, and sets data attributes so that CSS highlights its control. */
export function Guide({ run: handle }: RunProps) {
  const page = usePage()
  const run = useLive(handle)
  const t = useMessages()
  const { guide, dismiss, format } = t
  const isCompact = useMedia(PHONE)
  const { playing, lastMove, cursorTick } = run.player.store.get()
  // A stepped round takes some seconds, and a second press would skip it.
  const isMoving = playing || (lastMove === 'slow-round' && run.shownTick < cursorTick)
  const { nodes, params } = run.store.get().scenario
  const timeoutMs = Number(params.tFailMs)
  const tooShortMs = useStore(page.guide, (state) => state.tooShortMs)
  const hasConcluded = useStore(page.guide, (state) => state.hasConcluded)
  const countedTick = useStore(page.guide, (state) => state.countedTick)
  const now = useGuideStep(run, guideStepOf(run, { tooShortMs, countedTick, hasConcluded }))
  const verdict = now?.verdict
  useEffect(() => {
    if (verdict) page.guide.set({ tooShortMs: timeoutMs })
    if (now?.step === 'price') page.guide.set({ hasConcluded: true })
    // After the last step there is nothing to go back to.
    if (now === null && hasConcluded) page.guide.set({ isOpen: false })
    rememberPlace(page)
  })
  const hasRisen = hasCountRisen(baselineOf(page), tradeOffOf(run))
  // The conclusion gives way while the figures beside it seem to contradict it.
  const conclusion = hasRisen ? 'lengthen' : 'price'
  const step = now && (hasConcluded ? conclusion : now.step)
  const node = now?.node ?? 0
  const offersLarger = nodes <= OPENING.nodes && hasSettings(run.viewState.get())
  const isLast = step === 'price' || (step === 'noticed' && !offersLarger)
  let control = step && !isLast ? ASKS[step] : null
  // Under the shortest timeouts, a false positive may never end.
  if (control === 'recovery' && verdict?.endTick === null) control = 'longer'
  const next = isMoving && (control === 'round' || control === 'play') ? null : control
  useEffect(() => {
    if (step === null) return
    const { dataset } = document.documentElement
    dataset.guide = step
    dataset.next = next === 'longer' ? 'timeout' : (next ?? '')
    dataset.nextNode = String(node)
    return () => {
      delete dataset.guide
      delete dataset.next
      delete dataset.nextNode
    }
  }, [step, next, node])
  // When the guide's button gives way to the slider, so does the focus. The nearest control would be Dismiss.
  const wasPressed = useRef(false)
  useEffect(() => {
    if (next !== 'longer') return
    if (wasPressed.current && isFocusUnclaimed())
      document.querySelector<HTMLElement>('[data-setting="tFailMs"] input')?.focus({ preventScroll: true })
    wasPressed.current = false
  }, [next])
  const box = useRef<HTMLDivElement>(null)
  // A phone's sheet is low, and may have been scrolled to reach a button. A chart that is in use stays in view.
  useEffect(() => {
    if (step) box.current?.closest('.panel:not(:has(.timeout-handle:focus-within))')?.scrollTo({ top: 0 })
  }, [step])
  const isFollowed = useIsFollowed(step, playing)
  // A program's twelve-node run must play on when it is told to.
  const awaitsTimeout = isFollowed && step === 'wait' && nodes === OPENING.nodes
  useEffect(() => (awaitsTimeout ? pauseBeforeTimeout(run) : undefined), [run, awaitsTimeout])
  const isAboutTimeout = step !== null && CHARTED.includes(step)
  // A phone's sheet has room only for the figures.
  const hasChart = isAboutTimeout && !isCompact
  const needsRoom = isAboutTimeout || (step !== null && nodes <= OPENING.nodes)
  useLayoutEffect(() => {
    page.guide.set({ hasChart, needsRoom })
    return () => page.guide.set({ hasChart: false, needsRoom: false })
  }, [page, hasChart, needsRoom])
  // The followed node's buttons have done their work, and make room before the chart appears.
  useLayoutEffect(() => {
    if (isAboutTimeout && run.viewState.get().followed) run.viewState.dispatch({ type: 'select', node: null })
  }, [run, isAboutTimeout])
  // A followed update would hide the false positives. Its member stays the focus.
  useEffect(() => {
    if (step === 'mistaken') run.viewState.dispatch({ type: 'follow', update: null })
  }, [run, step])
  useEffect(() => {
    if (step === 'mistaken' && cursorTick > countedTick) page.guide.set({ countedTick: cursorTick })
  }, [page, step, cursorTick, countedTick])
  if (step === null) return <Suggestion run={run} />
  const detection = step === 'price' ? latestDetection(run) : null
  const example = step === 'mistaken' ? pickFalsePositive(run, t) : null
  const facts = {
    node: detection?.node ?? node,
    accused: example?.member ?? node,
    observer: verdict?.observer ?? 0,
    hasGoneBack: cursorTick < countedTick,
    hasRisen,
    timeout: format.exactSeconds(timeoutMs),
    detectionTime: detection?.ms ? format.precisely(detection.ms) : null,
  }
  const explanation = guide.explains[step](facts)
  const actionOf = (): GuideAction => {
    if (step === 'price') return lastAction(page, guide)
    const label = next ? guide.asks[next](facts) : ''
    if (next !== 'example' && next !== 'recovery') return { label }
    const press = (): void => {
      wasPressed.current = true
      showFalsePositive(run, t, verdict)
    }
    return { label, press }
  }
  return (
    <div className={isLast ? 'guide last' : 'guide'} ref={box}>
      <GuidePrompt text={explanation} action={actionOf()} isNarration={NARRATED.includes(step)} />
      {/* The untouched first screen has as few controls as possible. */}
      {(step !== 'start' || run.store.get().isUsed) && (
        <RoundButton icon="close" label={dismiss} onClick={() => closeGuide(page.guide)} />
      )}
    </div>
  )
}

/** A sentence that names a control or, with `press`, the label of the guide's own button. */
interface GuideAction {
  readonly label: string
  press?(): void
}

interface PromptProps {
  readonly text: string
  readonly action: GuideAction
  readonly isNarration: boolean
}

/** Shows one of the guide's prompts with its action, and has both read aloud. */
function GuidePrompt({ text, action: { label, press }, isNarration }: PromptProps) {
  const { guide } = useMessages()
  useSpokenPrompt(text, press ? guide.press(label) : label, isNarration)
  return (
    <p>
      <WholeWords>{text}</WholeWords>{' '}
      <strong>{press ? <GuideButton press={press}>{label}</GuideButton> : <Names>{label}</Names>}</strong>
    </p>
  )
}

/** A user follows the guide from its first Next step until they play unasked, leave its path or close it. */
function useIsFollowed(step: GuideStep | null, playing: boolean): boolean {
  const page = usePage()
  useEffect(() => {
    if (step === null || (playing && STEPPED.includes(step))) page.guide.set({ isFollowed: false })
    else if (step === 'merge') page.guide.set({ isFollowed: true })
  }, [page, step, playing])
  useEffect(() => () => page.guide.set({ isFollowed: false }), [page])
  return useStore(page.guide, (state) => state.isFollowed)
}

/**
 * Keeps the step while a change is computed. The old run with the new topic would bring back an earlier prompt.
 * Going back in the run advances it only onto a false positive, as its own button does.
 */
function useGuideStep(run: Run, now: ReturnType<typeof guideStepOf>): typeof now {
  const { scenario, wantedScenario } = run.store.get()
  const tick = run.player.store.get().cursorTick
  const held = useRef({ scenario, tick, isRewound: false, shown: now, resting: now?.step })
  const last = held.current
  if (scenario !== wantedScenario && scenario === last.scenario) return last.shown
  const isRewound = scenario === last.scenario && (tick === last.tick ? last.isRewound : tick < last.tick)
  const shown =
    now && isRewound ? { ...now, step: stepAfterRewind(now.step, last.shown?.step, last.resting) } : now
  held.current = {
    scenario,
    tick,
    isRewound,
    shown,
    resting: shown?.step === 'merge' ? last.resting : shown?.step,
  }
  return shown
}

/** Leads on to a measured detection time, with a kill if the run has none, and then out of the guide. */
function lastAction(page: Page, guide: Messages['guide']): GuideAction {
  const run = peek(page.run)
  const isHealthy = run.store.get().scenario.actions.length === 0
  if (!isHealthy && pendingDetectionOf(run) === null)
    return { label: guide.healthy, press: () => finishGuide(page) }
  const showDetection = async (): Promise<void> => {
    if (isHealthy) await run.inject({ kind: 'kill', node: NODE_TO_KILL })
    const pending = pendingDetectionOf(run)
    if (pending === null) return
    turnTo(run, pending.node)
    await run.player.seek(pending.tick)
  }
  return {
    label: isHealthy ? guide.killAndMeasure(NODE_TO_KILL) : guide.measure,
    press: () => void showDetection(),
  }
}

function turnTo({ viewState }: Run, member: number): void {
  viewState.dispatch({ type: 'select', node: null })
  viewState.dispatch({ type: 'follow', update: null })
  viewState.dispatch({ type: 'highlight', member })
}

function rememberPlace(page: Page): void {
  const run = peek(page.run)
  const { scenario, wantedScenario, status } = run.store.get()
  if (status === 'starting' || scenario !== wantedScenario || guideStepOf(run) === null) return
  const tick = run.player.store.get().cursorTick
  page.guide.set({ lastOnPath: { scenario, tick, viewState: topicStateOf(run.viewState.get()) } })
}

/** Shows the end of the false positive that is in the spotlight, or else the start of one. */
function showFalsePositive(run: Run, t: Messages, shown: Verdict | undefined): void {
  const verdict = shown ?? pickFalsePositive(run, t)
  if (!verdict) return
  void run.player.showStep({
    tick: shown?.endTick ?? verdict.tick,
    node: verdict.member,
    observer: verdict.observer,
  })
}

/** Stops playback just before the first timeout, so that the user can step onto it. Returns a function that cancels. */
function pauseBeforeTimeout(run: Run): () => void {
  const { player } = run
  let heldTick: number | null = null
  const hold = (tick: number | null): void => {
    if (tick === heldTick) return
    heldTick = tick
    player.hold(tick)
  }
  const follow = (): void => {
    const { playing, cursorTick } = player.store.get()
    const tick = timeoutTickOf(run)
    hold(playing && tick !== null && cursorTick < tick ? tick : null)
  }
  const stop = run.changes.watch(follow)
  follow()
  return () => {
    stop()
    hold(null)
  }
}
