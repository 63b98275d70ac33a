/** Links to large clusters: writing and opening them, and confirming those that need much memory. */
import { useEffect, useState } from 'react'
import { type CrowdState, crowd, type RoundSample } from '../../../session/crowd/crowd.ts'
import { readCrowd, type SharedCrowd, writeCrowd } from '../../../session/crowd/link.ts'
import { sameScenario } from '../../../session/equality.ts'
import { linkKindOf } from '../../../session/share/link.ts'
import type { Registry } from '../../../sim/core/scenario.ts'
import { FAULTS } from '../../../sim/faults/registry.ts'
import { DECLARATIONS } from '../../../sim/protocols/registry.ts'
import { useMessages } from '../../../ui/messages.ts'
import { modelledGossipMode } from '../../../views/spread/applicability.ts'
import { URL_DEBOUNCE_MS } from '../../browser/url-sync.ts'
import { pageUrl } from '../../page-url.ts'
import { defaultShards } from './scale-up.ts'
import { estimateMegabytes, MAX_CROWD_NODES } from './sizes.ts'

const REGISTRY: Registry = { protocols: DECLARATIONS, faults: FAULTS, maximumNodes: MAX_CROWD_NODES }

/** Returns the link to the large cluster as it is shown now. */
export function crowdUrl(view: CrowdState, { round }: RoundSample): string {
  return new URL(writeCrowd({ view, round }, REGISTRY), pageUrl()).href
}

/** Reads the large cluster in the page's URL; null if there is none. */
export function crowdInUrl(): ReturnType<typeof readCrowd> | null {
  return linkKindOf(location.hash) === 'crowd' ? readCrowd(location.hash, REGISTRY) : null
}

/** Opens a large cluster from a link. */
export function openCrowd({ view, round }: Parameters<typeof writeCrowd>[0]): void {
  crowd.open(view, round, modelledGossipMode(view.scenario), defaultShards(view.scenario))
}

/** Keeps the page's URL in step with the large cluster while it is shown, and returns that URL. */
export function useCrowdUrl(state: CrowdState, now: RoundSample): string {
  const address = crowdUrl(state, now)
  const isAtRest = !state.playing && state.awaited === null
  useEffect(() => {
    if (!isAtRest) return
    const timer = setTimeout(
      () => history.replaceState(history.state, '', new URL(address).hash),
      URL_DEBOUNCE_MS,
    )
    return () => clearTimeout(timer)
  }, [address, isAtRest])
  return address
}

/** A link that needs more memory than this asks for confirmation. */
const CONFIRM_ABOVE_MEGABYTES = 256

const megabytesOfLink = ({ view: { scenario } }: SharedCrowd): number =>
  estimateMegabytes(scenario.nodes, scenario, defaultShards(scenario))

/** Whether a linked cluster needs so much memory that the user must confirm it. */
export function isHeavyLink(shared: SharedCrowd): boolean {
  return megabytesOfLink(shared) > CONFIRM_ABOVE_MEGABYTES
}

/**
 * Shows a linked cluster's memory estimate and a button to open it. Renders nothing if it is already open.
 */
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
