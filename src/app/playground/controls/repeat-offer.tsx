/** The notice after another protocol or size: which settings changed with it, and an offer to repeat the faults. */
import { describeActions } from '../../../model/describe-actions.ts'
import { compact } from '../../../model/figures/figure.ts'
import { useViewState } from '../../../model/use-run.ts'
import type { UndoStep } from '../../../session/branches.ts'
import { actionTarget } from '../../../session/commands/action-target.ts'
import { FIRST_WRITES } from '../../../session/commands/new-cluster.ts'
import { subtractActions } from '../../../session/equality.ts'
import type { RunHandle, RunProps } from '../../../session/session.ts'
import { type CarriedActions, carryOverActions } from '../../../sim/core/actions/carry-over.ts'
import { isCall } from '../../../sim/core/actions/chosen-calls.ts'
import type { Action, Scenario } from '../../../sim/core/scenario.ts'
import { useMedia } from '../../../ui/hooks/use-media.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { PHONE } from '../../../ui/layouts.ts'
import { useMessages } from '../../../ui/messages.ts'
import { Notice } from '../../../ui/overlays/notice.tsx'
import { useComparing } from '../../../views/compare/compare-button.tsx'
import { usePage } from '../../page.ts'
import { describeSwitch } from './switch-changes.ts'
import './repeat-offer.css'

interface Props extends RunProps {
  /** It shows in one of these at a time. On a phone or a projector, a toast would cover what the panel shows. */
  readonly place: 'toast' | 'header' | 'panel'
}

/** A dismissed notice does not return in another place. */
const dismissed = new WeakSet<UndoStep>()

/** It is not shown to someone whom the guide is leading on. */
export function RepeatOffer({ run, place }: Props) {
  const page = usePage()
  const t = useMessages()
  const { notice, except, repeat } = t.controls.earlierFaults
  const isGuided = useStore(page.guide, ({ isFollowed }) => isFollowed)
  const state = useStore(run.store)
  // A presented comparison has no panel.
  const isComparing = useComparing(run)
  const widePlace = useViewState(run, ({ present }) => present) && !isComparing ? 'panel' : 'toast'
  const isHere = place === (useMedia(PHONE) ? 'header' : widePlace)
  if (isGuided || !isHere) return null
  const last = state.history.at(-1)
  const switched = last?.isSwitch && !dismissed.has(last) ? last : null
  const sentences = switched ? describeSwitch(switched.scenario, state.wantedScenario, run.registry, t) : []
  const earlier = earlierFaults(run, state)
  const faults = earlier && !dismissed.has(earlier.step) ? earlier : null
  const steps = compact([sentences.length > 0 && switched, faults?.step])
  const [cause] = steps
  if (!cause) return null
  if (faults?.dropped.length)
    sentences.push(except(describeActions(faults.dropped, faults.step.scenario.params, t)))
  // Below a presented chart there is no room for what the button implies.
  else if (faults && place !== 'panel') sentences.push(notice)
  return (
    <Notice
      isToast
      cause={cause}
      onDismiss={() => {
        for (const step of steps) dismissed.add(step)
      }}
      text={sentences.join(t.steps.space)}
      {...(faults && { label: repeat, act: () => void repeatFaults(run) })}
    />
  )
}

interface EarlierFaults extends CarriedActions {
  /** The step that left them behind. */
  readonly step: UndoStep
}

function faultsOf({ actions }: Scenario): readonly Action[] {
  return subtractActions(actions, FIRST_WRITES).filter((action) => action.kind !== 'join' && !isCall(action))
}

/** Returns null if none can be repeated. They stay on offer while only the protocol, size or a slider's setting changes. */
export function earlierFaults({ store, registry }: RunHandle, state = store.get()): EarlierFaults | null {
  const { history, wantedScenario } = state
  const lastEdit = history.findLastIndex(({ isSwitch, isRerun }) => !isSwitch && !isRerun)
  const step = history
    .slice(lastEdit + 1)
    .findLast(({ isSwitch, scenario }) => isSwitch && faultsOf(scenario).length > 0)
  if (!step) return null
  const faulty = { ...step.scenario, actions: faultsOf(step.scenario) }
  const { retained, dropped } = carryOverActions(faulty, wantedScenario, registry)
  // The settings dialog keeps its loss from the start.
  const missing = subtractActions(retained, wantedScenario.actions)
  return missing.length > 0 ? { step, retained: missing, dropped } : null
}

/** Schedules the earlier faults in their rounds, as one undo step, and shows the first taking effect. */
export async function repeatFaults(run: RunHandle): Promise<void> {
  const faults = earlierFaults(run)?.retained ?? []
  const [first] = faults
  if (!first) return
  const { playing } = run.player.store.get()
  const revised = run.revise(faults.map((next) => ({ old: null, next })))
  const arrived = run.player.seek(first.at + 1)
  run.viewState.dispatch({ type: 'act', target: actionTarget(run, first) })
  if (playing) run.player.play()
  await Promise.all([revised, arrived])
}
