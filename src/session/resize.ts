import { openCluster } from './branch-commands.ts'
import type { CommandContext } from './reconciler.ts'

export function createResize(parts: CommandContext): (nodes: number) => Promise<void> {
  return (nodes) => parts.commands.run(() => openCluster(parts, { ...parts.wanted.scenario, nodes }))
}
