/** Decides by its contents whether something that is named like a backup or a handout gets a row. */

import { parses } from '../../../../sim/script/parse.ts'
import { unchangedTemplate } from '../../../../sim/script/templates.ts'
import { withUnixLineEndings } from '../../script-file.ts'
import { isContainer, type TreeNode } from './file-tree.ts'
import { submissionsIn } from './hand-in.ts'
import { mapInTurn } from './in-turn.ts'
import type { Item } from './layout.ts'

/** Takes the row from each backup or handout that is known to hold no work of its own, and says why. */
export async function withoutNeedlessExtras(
  items: readonly Item[],
  roots: readonly TreeNode[],
): Promise<readonly Item[]> {
  const isExtra = ({ owner, extraOwner }: Item): boolean => !owner && extraOwner !== undefined
  if (!items.some(isExtra)) return items
  // A file on the command line may be a pipe, which can be read only once.
  const owned = items.filter(({ node, owner }) => owner && (isContainer(node) || !roots.includes(node)))
  const rows = (await mapInTurn(owned, ({ node }) => submissionsIn([node]))).flatMap(({ rows }) => rows)
  const graded = new Set(rows.flatMap(({ text }) => (text ? withUnixLineEndings(text) : [])))
  return mapInTurn(items, async (item) => {
    const skipReason = isExtra(item) && (await reasonToSkip(item.node, graded))
    return skipReason ? { node: item.node, owner: null, skipReason } : item
  })
}

async function reasonToSkip(node: TreeNode, graded: ReadonlySet<string>): Promise<string | null> {
  const { rows, unread } = await submissionsIn([node])
  if (unread.length > 0) return null
  if (rows.some(({ isMissing }) => isMissing))
    return "its name is not a student's, and it has no script. If it is someone's work, rename it after them."
  const texts = rows.map(({ text = '' }) => withUnixLineEndings(text))
  if (texts.every(isTemplate)) return 'it has only an unchanged template.'
  const areCopies = texts.every((text) => graded.has(text) || isTemplate(text))
  return areCopies ? 'its scripts are copies of others, which are graded.' : null
}

export function isTemplate(text: string): boolean {
  return parses(text) && unchangedTemplate(text) !== null
}
