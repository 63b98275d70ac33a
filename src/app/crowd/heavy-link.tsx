import { useState } from 'react'
import { crowd } from '../../run/crowd/crowd.ts'
import type { SharedCrowd } from '../../run/crowd/link.ts'
import { sameScenario } from '../../run/same.ts'
import { useMessages } from '../../ui/words.ts'
import { openCrowd } from './crowd-address.ts'
import { defaultShards } from './many.ts'
import { estimateMegabytes } from './memory.ts'

/** A link that needs more memory than this asks for confirmation. */
const CONFIRM_ABOVE_MEGABYTES = 256

const megabytesOfLink = ({ view: { scenario } }: SharedCrowd): number =>
  estimateMegabytes(scenario.nodes, scenario, defaultShards(scenario))

/** Whether a linked cluster needs so much memory that the user must confirm it. */
export function isHeavyLink(shared: SharedCrowd): boolean {
  return megabytesOfLink(shared) > CONFIRM_ABOVE_MEGABYTES
}

/** Shows a linked cluster's memory estimate and a button to open it. Renders nothing if it is already open. */
export function HeavyLink({ shared }: { readonly shared: SharedCrowd }) {
  const { crowd: words } = useMessages()
  const { scenario } = shared.view
  const [isOpen, setOpen] = useState(() => {
    const { state } = crowd.get()
    return state !== null && sameScenario(state.scenario, scenario)
  })
  if (isOpen) return null
  const open = (): void => {
    setOpen(true)
    openCrowd(shared)
  }
  return (
    <div className="crowd-heavy">
      <p role="status">{words.heavy(scenario.nodes, megabytesOfLink(shared))}</p>
      <button type="button" className="prime" onClick={open}>
        {words.openLink}
      </button>
    </div>
  )
}
