import { useState } from 'react'
import { crowd } from '../../run/crowd/crowd.ts'
import type { SharedCrowd } from '../../run/crowd/link.ts'
import { sameScenario } from '../../run/same.ts'
import { useLaterWords } from '../../ui/words.ts'
import { openCrowd } from './crowd-address.ts'
import { usualShards } from './many.ts'
import { megabytesOf } from './memory.ts'

/** So much memory a link may take before anybody has agreed to it. */
const UNASKED_MEGABYTES = 256

const weigh = ({ view: { scenario } }: SharedCrowd): number =>
  megabytesOf(scenario.nodes, scenario, usualShards(scenario))

/** Whether the crowd of a link takes so much memory that it is opened only when a person says so. */
export function isHeavyLink(shared: SharedCrowd): boolean {
  return weigh(shared) > UNASKED_MEGABYTES
}

/** Says what the crowd of a link will take, and opens it; nothing where that crowd is there already. */
export function HeavyLink({ shared }: { readonly shared: SharedCrowd }) {
  const { crowd: words } = useLaterWords()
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
      <p role="status">{words.heavy(scenario.nodes, weigh(shared))}</p>
      <button type="button" className="prime" onClick={open}>
        {words.openLink}
      </button>
    </div>
  )
}
