import type { Page } from '../../../app/page.ts'
import { TOO_LONG_FOR_ADDRESS } from '../../../app/playground/share/file-limits.ts'
import type { ContentOf } from '../../../formats/reader.ts'
import { MAXIMUM_CHARACTERS } from '../../../session/share/link.ts'
import { err, ok, type Result } from '../../../sim/core/result.ts'
import { blocksInCell, TRIALS_PER_BLOCK, withoutMixedSeeds } from '../sweep/block.ts'
import { editionOf } from '../sweep/table.ts'
import { planRoute } from './links.ts'
import { MAX_PAGE_BLOCKS, measurementOf } from './measurement.ts'

export function openExperiment(page: Page, content: ContentOf<'plan' | 'results'>): Result<unknown> {
  const { plan, text } = content
  if (plan.cells.length * blocksInCell(plan) > MAX_PAGE_BLOCKS)
    return err('too-many-trials-for-page', { maximum: MAX_PAGE_BLOCKS * TRIALS_PER_BLOCK })
  const target = planRoute(text)
  if (String(target.fragment).length > MAXIMUM_CHARACTERS) return TOO_LONG_FOR_ADDRESS
  const all = content.kind === 'results' ? content.found : []
  const found = withoutMixedSeeds(plan, all).filter(
    (block) => block.rules === editionOf(all) && block.plan === plan.key,
  )
  if (content.kind === 'results') measurementOf(page).open(text, plan, found)
  page.route.navigate(target)
  return found.length < all.length ? err('foreign-results') : ok(null)
}
