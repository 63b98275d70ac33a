import { useEffect } from 'react'
import type { Registry } from '../../core/scenario.ts'
import { FAULTS } from '../../faults/registry.ts'
import { DECLARATIONS } from '../../protocols/registry.ts'
import { type CrowdState, crowd, type RoundSample } from '../../run/crowd/crowd.ts'
import { readCrowd, writeCrowd } from '../../run/crowd/link.ts'
import { dialogOf } from '../../run/share/link.ts'
import { modelledGossipMode } from '../../views/spread/premise.ts'
import { pageUrl } from '../page-address.ts'
import { URL_DEBOUNCE_MS } from '../surroundings/address.ts'
import { defaultShards } from './many.ts'
import { MAX_CROWD_NODES } from './sizes.ts'

const REGISTRY: Registry = { protocols: DECLARATIONS, faults: FAULTS, maximumNodes: MAX_CROWD_NODES }

/** Returns the link to the large cluster as it is shown now. */
export function crowdUrl(view: CrowdState, { round }: RoundSample): string {
  return new URL(writeCrowd({ view, round }, REGISTRY), pageUrl()).href
}

/** Reads the large cluster in the page's URL; null if there is none. */
export function crowdInUrl(): ReturnType<typeof readCrowd> | null {
  return dialogOf(location.hash) === 'crowd' ? readCrowd(location.hash, REGISTRY) : null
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
    const timer = setTimeout(() => history.replaceState(null, '', new URL(address).hash), URL_DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [address, isAtRest])
  return address
}
