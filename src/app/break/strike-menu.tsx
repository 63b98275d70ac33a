import './strike-menu.css'
import { useState } from 'react'
import type { Action } from '../../core/scenario.ts'
import type { Run } from '../../run/run.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/words.ts'
import { messagesInFlight } from '../../views/panel/in-flight.ts'
import { MessageContent } from '../../views/panel/message-content.tsx'
import { ActionEditor } from './action-editor.tsx'
import { appliesToStream, type FaultChoice, faultChoicesFor, type InjectionTarget } from './choices.ts'
import { defaultFaultDraft } from './fault-draft.ts'
import { FaultForm } from './fault-form.tsx'
import { FaultList, type FaultListExtra } from './fault-list.tsx'
import { faultContextOf } from './moment.ts'
import { injectFault } from './perform.ts'
import { ScheduledList } from './scheduled-list.tsx'
import { RandomFaultsForm } from './storm-form.tsx'
import { TargetPicker } from './target-picker.tsx'
import { useFirstFocus } from './use-first-focus.ts'

interface Props {
  readonly run: Run
  /** The clicked target; null shows the target picker. */
  readonly pointed: InjectionTarget | null
  /** Starts drawing a partition line on the graph. */
  cut(): void
  close(): void
}

/** The menu's current page. */
type Page =
  | { readonly page: 'faults' | 'storm' | 'scheduled' }
  | { readonly page: 'fault'; readonly choice: FaultChoice }
  | { readonly page: 'action'; readonly action: Action }

/** The fault that can be drawn as a line on the graph. */
const DRAWABLE_FAULT = 'partition'

/** The last target picked in this menu, until the page closes. */
let lastTarget: InjectionTarget = { kind: 'cluster' }

/** Lists the faults for a target and shows the selected fault's form. */
export function FaultMenu({ run, pointed, cut, close }: Props) {
  const { acting } = useMessages()
  const [context] = useState(() => faultContextOf(run))
  const [picked, setPicked] = useState(() => initialTarget(run))
  const [shown, setShown] = useState<Page>({ page: 'faults' })
  const target = pointed ?? picked
  const back = (): void => setShown({ page: 'faults' })
  const pick = (next: InjectionTarget): void => {
    lastTarget = next
    setPicked(next)
  }
  const inject = (choice: FaultChoice): void => {
    close()
    void injectFault(run, choice, defaultFaultDraft(choice, context))
  }
  const pageOf = () => {
    switch (shown.page) {
      case 'storm':
        return <RandomFaultsForm run={run} back={back} close={close} />
      case 'scheduled':
        return <ScheduledList run={run} edit={(action) => setShown({ page: 'action', action })} back={back} />
      case 'action':
        return <ActionEditor run={run} action={shown.action} close={close} />
      case 'fault': {
        const { choice } = shown
        return (
          <FaultForm
            moment={context}
            fault={choice.fault}
            fields={choice.fields}
            first={defaultFaultDraft(choice, context)}
            firstTick={null}
            submitLabel={(what) => what}
            help={
              choice.fault.kind === DRAWABLE_FAULT && (
                <button type="button" className="draw-cut" onClick={cut}>
                  <Icon name="cut" /> {acting.cutting.open}
                </button>
              )
            }
            perform={async (draft, tick) => {
              const done = await injectFault(run, choice, draft, tick)
              run.dismiss()
              if (done.ok) close()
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
    const scheduled = run.store.get().scenario.actions.length
    const extras: FaultListExtra[] = [
      {
        icon: 'storm',
        name: acting.storm.name,
        does: acting.storm.brief,
        open: () => setShown({ page: 'storm' }),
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
        {pointed === null && <TargetPicker run={run} moment={context} struck={target} choose={pick} />}
        {target.kind === 'message' && known && (
          <MessageContent run={run} from={target.from} seq={target.seq} />
        )}
        <FaultList
          choices={isStream(run, target) ? choices.filter(appliesToStream) : choices}
          moment={context}
          extras={target.kind === 'cluster' ? extras : []}
          strike={inject}
          adjust={(choice) => setShown({ page: 'fault', choice })}
        />
      </>
    )
  }
  const focus = useFirstFocus<HTMLDivElement>(shown.page)
  return (
    <div className="break-body" ref={focus}>
      {pageOf()}
    </div>
  )
}

/** Whether the target is a message that travels by stream. */
function isStream(run: Run, target: InjectionTarget): boolean {
  if (target.kind !== 'message') return false
  const { from, seq } = target
  return messagesInFlight(run).some((one) => one.isStream && one.from === from && one.seq === seq)
}

/** Returns the initial target: the selected node, else the last target if it still exists. */
function initialTarget(run: Run): InjectionTarget {
  const { selected } = run.viewState.get()
  const { scenario } = run.store.get()
  if (selected !== null) return { kind: 'node', node: selected }
  if (lastTarget.kind === 'node' && lastTarget.node < scenario.nodes) return lastTarget
  if (lastTarget.kind === 'link' && Math.max(lastTarget.from, lastTarget.to) < scenario.nodes)
    return lastTarget
  return { kind: 'cluster' }
}
