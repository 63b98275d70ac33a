/** The fault buttons in a node's panel. */
import './node-actions.css'
import type { Truth } from '../../core/truth.ts'
import { lookUpLabel } from '../../locales/label.ts'
import type { Run } from '../../run/run.ts'
import { Icon } from '../../ui/icon.tsx'
import { useMessages } from '../../ui/words.ts'
import { elementCentre, useOpenMenu } from '../../views/pointing.ts'
import { faultChoicesFor } from '../break/choices.ts'
import { defaultFaultDraft } from '../break/fault-draft.ts'
import { faultContextOf } from '../break/moment.ts'
import { injectFault } from '../break/perform.ts'

interface Props {
  readonly run: Run
  readonly node: number
}

/** The most common faults get a button. The rest are in the menu. */
const OFFERED: Readonly<Record<Truth, readonly string[]>> = {
  up: ['kill', 'freeze', 'offset'],
  frozen: ['thaw', 'kill'],
  down: ['restart'],
}

/** The fault buttons for a node. */
export function NodeActions({ run, node }: Props) {
  const words = useMessages()
  const point = useOpenMenu()
  const moment = faultContextOf(run)
  const offered = OFFERED[moment.truths[node] ?? 'down']
  const choices = faultChoicesFor({ kind: 'node', node }, moment).filter(({ fault }) =>
    offered.includes(fault.kind),
  )
  return (
    // biome-ignore lint/a11y/useSemanticElements: these buttons are not form fields.
    <div className="actions" role="group" aria-label={words.node.actions(node)}>
      {choices.map((choice) => {
        const { kind } = choice.fault
        const name = lookUpLabel(words.faults, kind)
        return (
          <button
            key={kind}
            type="button"
            className={kind}
            aria-label={words.faultOn(words.faultWords[kind]?.brief ?? name, node)}
            title={words.faultWords[kind]?.does}
            onClick={() => void injectFault(run, choice, defaultFaultDraft(choice, moment))}
          >
            {words.faultWords[kind]?.brief ?? name}
          </button>
        )
      })}
      <button
        type="button"
        className="quiet"
        aria-haspopup="dialog"
        aria-label={words.acting.menu.moreFor(node)}
        onClick={({ currentTarget }) =>
          point({ target: { kind: 'node', node }, ...elementCentre(currentTarget) })
        }
      >
        {words.node.more} <Icon name="more" />
      </button>
    </div>
  )
}
