/** The registry of protocol-specific sections in a node's panel. */
import type { ComponentType } from 'react'
import type { Run } from '../../session/session.ts'
import { lazy } from '../../ui/lazy.tsx'
import { PHI_PANEL } from './phi.ts'

interface Props {
  readonly run: Run
  readonly node: number
}

const PhiPanel = lazy(async () => (await import('./phi-curve.tsx')).PhiPanel)
const RumourState = lazy(async () => (await import('./rumour-state.tsx')).RumourState)

/** Keyed by the `panel` name in a protocol's declaration. */
const PANELS: Readonly<Record<string, ComponentType<Props>>> = { [PHI_PANEL]: PhiPanel, rumour: RumourState }

/** Returns the named section, or null if the protocol declares none. */
export function protocolPanel(name: string | undefined): ComponentType<Props> | null {
  return name !== undefined && Object.hasOwn(PANELS, name) ? (PANELS[name] ?? null) : null
}
