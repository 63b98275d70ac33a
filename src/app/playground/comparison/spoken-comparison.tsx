/** Has the live region speak of both runs of a comparison, in place of the first one's beliefs. */
import { useEffect, useMemo } from 'react'
import { comparisonManagerOf } from '../../../model/race/comparison-manager.ts'
import { areInSync } from '../../../model/race/divergence.ts'
import { describePairing } from '../../../model/race/pairing.ts'
import { useLiveOn } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { NO_PROMPT, usePage } from '../../page.ts'
import { createComparisonNarrator } from './comparison-narrator.ts'

export function SpokenComparison({ run: handle, hasPanel }: RunProps & { readonly hasPanel: boolean }) {
  const page = usePage()
  const t = useMessages()
  const run = useLiveOn(handle, ({ store }) => [store.get().scenario])
  const { scenario } = run.store.get()
  const manager = comparisonManagerOf(run)
  const { comparison, otherRun, isChoosing } = useStore(manager.store)
  // biome-ignore lint/correctness/useExhaustiveDependencies: a question that is chosen again is said again.
  const tell = useMemo(() => createComparisonNarrator(run), [run, isChoosing])
  useEffect(() => {
    const pairing = comparison && describePairing(run, comparison, t, scenario)
    if (!pairing || !otherRun || isChoosing) return
    const narrate = (isRepeated: boolean): string | null =>
      areInSync(run, otherRun) && !manager.isUpdating
        ? tell({ otherRun, pairing, hasPanel, isRepeated, t })
        : null
    page.prompt.set({ ...NO_PROMPT, narrate })
    return () => page.prompt.set(NO_PROMPT)
  }, [page, run, manager, tell, scenario, comparison, otherRun, isChoosing, hasPanel, t])
  return null
}
