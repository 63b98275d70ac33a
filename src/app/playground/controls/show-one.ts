import type { Run } from '../../../session/session.ts'
import type { FalsePositives } from '../../../sim/trace/queries/failure-record.ts'

/** Goes back to a false positive. */
export function showOne(
  { player, viewState }: Run,
  mistake: NonNullable<FalsePositives['latest']>,
): Promise<void> {
  const arrival = player.revisit({ ...mistake, node: mistake.member })
  const { present, selected } = viewState.get()
  // A presenter's buttons act on the selected node, so select the one that made the mistake.
  if (present) {
    viewState.dispatch({ type: 'select', node: mistake.observer })
    viewState.dispatch({ type: 'highlight', member: mistake.member })
  } else if (selected !== mistake.observer && selected !== mistake.member)
    viewState.dispatch({ type: 'select', node: null })
  return arrival
}
