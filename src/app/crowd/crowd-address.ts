import { useEffect } from 'react'
import type { Registry } from '../../core/scenario.ts'
import { FAULTS } from '../../faults/registry.ts'
import { DECLARATIONS } from '../../protocols/registry.ts'
import { type Column, type CrowdState, crowd } from '../../run/crowd/crowd.ts'
import { readCrowd, writeCrowd } from '../../run/crowd/link.ts'
import { dialogOf } from '../../run/share/link.ts'
import { knownManner } from '../../views/spread/premise.ts'
import { pageAddress } from '../page-address.ts'
import { REST_MS } from '../surroundings/address.ts'
import { usualShards } from './many.ts'
import { MOST_NODES } from './sizes.ts'

const REGISTRY: Registry = { protocols: DECLARATIONS, faults: FAULTS, maximumNodes: MOST_NODES }

/** Returns the link to the large cluster as it is shown now. */
export function crowdAddress(view: CrowdState, { round }: Column): string {
  return new URL(writeCrowd({ view, round }, REGISTRY), pageAddress()).href
}

/** Reads the large cluster in the page's URL; null if there is none. */
export function crowdInAddress(): ReturnType<typeof readCrowd> | null {
  return dialogOf(location.hash) === 'crowd' ? readCrowd(location.hash, REGISTRY) : null
}

/** Opens a large cluster from a link. */
export function openCrowd({ view, round }: Parameters<typeof writeCrowd>[0]): void {
  crowd.open(view, round, knownManner(view.scenario), usualShards(view.scenario))
}

/** Keeps the page's URL in step with the large cluster while it is shown, and returns that URL. */
export function useCrowdAddress(state: CrowdState, now: Column): string {
  const address = crowdAddress(state, now)
  const isAtRest = !state.playing && state.awaited === null
  useEffect(() => {
    if (!isAtRest) return
    const timer = setTimeout(() => history.replaceState(null, '', new URL(address).hash), REST_MS)
    return () => clearTimeout(timer)
  }, [address, isAtRest])
  return address
}
