/** The action buttons of a large cluster. */
import { useState } from 'react'
import { type CrowdState, crowd, type RoundSample } from '../../../session/crowd/crowd.ts'
import { Dialog } from '../../../ui/dialog.tsx'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { CrowdFaultMenu } from './crowd-fault-menu.tsx'
import { displayModeOf } from './display-mode.ts'
import { NodeInput } from './node-input.tsx'
import type { MemberCondition } from './summary.ts'

interface Props {
  readonly state: CrowdState
  readonly now: RoundSample
  readonly condition: MemberCondition
  /** Whether the network is partitioned. */
  readonly isCut: boolean
  /** Whether there is a network fault that Heal would end. */
  readonly hasFault: boolean
}

/** The focus member's input, the common actions, and the button that opens all faults. */
export function CrowdActions({ state, now, condition, isCut, hasFault }: Props) {
  const { crowd: words, breaking } = useMessages()
  const [isBreaking, setBreaking] = useState(false)
  const { scenario, member } = state
  const { nodes } = scenario
  const telling = displayModeOf(scenario.protocol)
  const button = (label: string, act: object) => (
    <button type="button" onClick={() => crowd.inject(act)}>
      {label}
    </button>
  )
  const close = (): void => setBreaking(false)
  return (
    <div className="crowd-tools">
      {telling !== 'rumour' && (
        <>
          <NodeInput label={words.member} nodes={nodes} value={member} choose={crowd.setFocus} />
          {now.up[member] === 1
            ? button(words.kill(member), { kind: 'kill', node: member })
            : button(words.restart(member), { kind: 'restart', node: member })}
          {condition === 'frozen' && button(words.thaw(member), { kind: 'thaw', node: member })}
        </>
      )}
      {isCut
        ? button(words.heal, { kind: 'heal' })
        : button(words.partition, { kind: 'partition', members: `0-${Math.floor(nodes / 2) - 1}` })}
      {hasFault && !isCut && button(words.heal, { kind: 'heal' })}
      <button type="button" className="break-button" aria-haspopup="dialog" onClick={() => setBreaking(true)}>
        <Icon name="bolt" /> {breaking.anything}
      </button>
      {telling === 'news' && (
        <button type="button" onClick={crowd.follow}>
          {words.news}
        </button>
      )}
      <Dialog heading={breaking.anything} open={isBreaking} className="break" close={close}>
        <CrowdFaultMenu state={state} now={now} close={close} />
      </Dialog>
    </div>
  )
}
