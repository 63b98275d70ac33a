/** Opens the context menu for the run that the calling view shows. */
import { useContext } from 'react'
import { PlacementContext } from './canvas/stage-pictures.tsx'
import type { MenuRequest } from './menu-request.ts'
import { useShell } from './shell.ts'

export function useOpenMenu(): (request: MenuRequest) => void {
  const { open } = useShell()
  const run = useContext(PlacementContext)?.run
  return (request) => open({ kind: 'faults', target: { ...request, run } })
}
