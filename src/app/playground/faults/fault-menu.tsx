/** The fault dialog's pages: the faults for a target, one fault's form, and the scheduled actions. */

import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { faultIcon } from '../../../model/simulated/fault-icon.ts'
import { messagesInFlight } from '../../../model/simulated/messages-in-flight.ts'
import { useRun, useSchedule } from '../../../model/use-run.ts'
import { peek, type Run, type RunProps } from '../../../session/session.ts'
import { showView } from '../../../session/view-state.ts'
import type { ActiveFault } from '../../../sim/core/actions/active-fault.ts'
import type { Action } from '../../../sim/core/scenario.ts'
import { RoundButton } from '../../../ui/controls/round-button.tsx'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { MessageContent } from '../../../views/panel/message-content.tsx'
import { describeScheduledAction } from '../../../views/timeline/scheduled-action.ts'
import { usePage } from '../../page.ts'
import { ActionEditor } from './action-editor.tsx'
import {
  appliesToStream,
  type FaultChoice,
  faultChoicesFor,
  faultContextOf,
  type InjectionTarget,
  nodeToBreak,
} from './fault-choices.ts'
import { defaultFaultDraft, injectFault } from './fault-draft.ts'
import { FaultForm } from './fault-form.tsx'
import { FaultList, type FaultListExtra } from './fault-list.tsx'
import { createMenuDefaults } from './menu-defaults.ts'
import { RandomFaultsForm } from './random-faults.tsx'
import { TargetPicker } from './target-picker.tsx'
import './fault-list.css'
import './fault-menu.css'

interface Props extends RunProps {
  /** The clicked target; null shows the target picker. */
  readonly pointed: InjectionTarget | null
}

/** The menu's current page. */
type Page =
  | { readonly page: 'faults' | 'random' | 'scheduled' }
  | { readonly page: 'fault'; readonly choice: FaultChoice }
  | { readonly page: 'action'; readonly action: Action }

/** The fault that can be drawn as a line on the graph. */
const DRAWABLE_FAULT = 'partition'

/** Lists the faults for a target and shows the selected fault's form. */
export function FaultMenu({ run, pointed }: Props) {
  const page = usePage()
  const { close, graph } = page
  const { acting } = useMessages()
  const [context] = useState(() => ({
    ...faultContextOf(peek(run)),
    defaults: page.feature(createMenuDefaults).current,
  }))
  const [picked, setPicked] = useState<InjectionTarget>(() => ({
    kind: 'node',
    node: nodeToBreak(peek(run)),
  }))
  const [shown, setShown] = useState<Page>({ page: 'faults' })
  const target = pointed ?? picked
  const scheduled = useSchedule(run).activeFaults.length
  const isByStream = useMemo(() => isStream(peek(run), target), [run, target])
  const back = (): void => setShown({ page: 'faults' })
  const inject = (choice: FaultChoice): void => {
    close('faults')
    void injectFault(run, choice, defaultFaultDraft(choice, context))
  }
  const drawPartition = (): void => {
    close('faults')
    showView(run.viewState, 'graph')
    graph.set({ partition: { sideA: null } })
  }
  const pageOf = () => {
    switch (shown.page) {
      case 'random':
        return <RandomFaultsForm run={run} back={back} />
      case 'scheduled':
        return <ScheduledList run={run} edit={(action) => setShown({ page: 'action', action })} back={back} />
      case 'action':
        return <ActionEditor run={run} action={shown.action} />
      case 'fault': {
        const { choice } = shown
        return (
          <FaultForm
            context={context}
            fault={choice.fault}
            fields={choice.fields}
            first={defaultFaultDraft(choice, context)}
            firstTick={null}
            submitLabel={(what) => what}
            help={
              choice.fault.kind === DRAWABLE_FAULT && (
                <button type="button" className="draw-cut" onClick={drawPartition}>
                  <Icon name="cut" /> {acting.cutting.open}
                </button>
              )
            }
            perform={async (draft, tick) => {
              const done = await injectFault(run, choice, draft, tick)
              run.dismiss()
              if (done.ok) close('faults')
              return done
            }}
          >
            <button type="button" className="quiet" onClick={back}>
              <Icon name="back" /> {acting.menu.back}
            </button>
          </FaultForm>
        )
      }
    }
    const known = target.kind !== 'message' || target.from >= 0
    const choices = known ? faultChoicesFor(target, context) : []
    const extras: FaultListExtra[] = [
      {
        icon: 'storm',
        name: acting.storm.name,
        does: acting.storm.brief,
        open: () => setShown({ page: 'random' }),
      },
    ]
    if (scheduled > 0)
      extras.push({
        icon: 'list',
        name: acting.menu.scheduledCount(scheduled),
        does: acting.menu.scheduledDoes,
        open: () => setShown({ page: 'scheduled' }),
      })
    return (
      <>
        {pointed === null && <TargetPicker run={run} context={context} target={target} choose={setPicked} />}
        {target.kind === 'message' && known && (
          <MessageContent run={run} from={target.from} seq={target.seq} />
        )}
        <FaultList
          choices={isByStream ? choices.filter(appliesToStream) : choices}
          context={context}
          extras={target.kind === 'cluster' ? extras : []}
          inject={inject}
          adjust={(choice) => setShown({ page: 'fault', choice })}
        />
      </>
    )
  }
  return <MenuPage key={shown.page}>{pageOf()}</MenuPage>
}

/** Whether the target is a message that travels by stream. */
function isStream(run: Run, target: InjectionTarget): boolean {
  if (target.kind !== 'message') return false
  const { from, seq } = target
  return messagesInFlight(run).some((one) => one.isStream && one.from === from && one.seq === seq)
}

/** The elements worth focusing first. */
const FOCUSABLE = 'input[type=radio]:checked, .fault, input, select, button'

/** Focuses its first control when it mounts. */
function MenuPage({ children }: { readonly children: ReactNode }) {
  const ref = useRef<HTMLDivElement>(null)
  useEffect(() => {
    // Deferred, because an opening dialog focuses its first button after this effect.
    queueMicrotask(() => ref.current?.querySelector<HTMLElement>(FOCUSABLE)?.focus())
  }, [])
  return (
    <div className="break-body" ref={ref}>
      {children}
    </div>
  )
}

interface ScheduledListProps extends RunProps {
  edit(action: Action): void
  back(): void
}

/** Lists the scheduled actions. It is the text alternative to the timeline's lanes. */
function ScheduledList({ run, edit, back }: ScheduledListProps) {
  const t = useMessages()
  const { menu } = t.acting
  const scenario = useRun(run, (state) => state.scenario)
  const activeFaults = useSchedule(run).activeFaults
  const remove = (faults: readonly ActiveFault[]): void =>
    void run.revise(faults.map(({ action }) => ({ old: action, next: null })))
  return (
    <>
      {activeFaults.length === 0 && <p className="fault-none">{menu.nothingScheduled}</p>}
      <ul className="fault-list scheduled">
        {activeFaults.map((activeFault, i) => {
          const name = describeScheduledAction(activeFault, scenario.params, t)
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: an action is identified by its index.
            <li key={i}>
              <button type="button" className="bare fault" onClick={() => edit(activeFault.action)}>
                <Icon name={faultIcon(activeFault.fault)} />
                <span>{name}</span>
              </button>
              <RoundButton
                icon="trash"
                label={menu.removeThis(name)}
                title={menu.remove}
                onClick={() => remove([activeFault])}
              />
            </li>
          )
        })}
      </ul>
      <div className="dialog-foot">
        <button type="button" className="quiet" onClick={back}>
          <Icon name="back" /> {menu.back}
        </button>
        {activeFaults.length > 0 && (
          <button type="button" onClick={() => remove(activeFaults)}>
            <Icon name="trash" /> {t.recording.more.clearPlan}
          </button>
        )}
      </div>
    </>
  )
}
