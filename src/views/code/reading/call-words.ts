import type { Messages } from '../../../locales/index.ts'
import type { Call } from '../../../trace/questions/calls.ts'

/** Describes a handler call in a few words. */
export function describeCall({ kind, node, from }: Call, { codeView }: Messages): string {
  if (kind === 'deliver') return codeView.reads(node, from)
  if (kind === 'down') return codeView.ended(node)
  return kind === 'up' ? codeView.starts(node) : codeView.wakes(node)
}
