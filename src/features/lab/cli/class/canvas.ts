/** Finds the students in Canvas's file names. Anyone may write such a name, so a folder's names are judged together. */
import { hasScriptName } from '../../script-file.ts'
import { isContainer, type TreeNode } from './file-tree.ts'

interface CanvasName {
  readonly node: TreeNode
  readonly name: string
  readonly late?: string
  readonly id: string
  /** The number of the upload, or the name of a link or text. */
  readonly upload: string
  /** What the rest begins with, if that could be the upload as well. */
  readonly next?: string
}

/**
 * `lovelaceada_123_456_gossip.js`, with `LATE` after the name if it was. 456 identifies the upload. A group's name may
 * have underscores, and may end in a small number, as `team_1` does.
 */
const CANVAS =
  /^(?<name>.+?(_\d\d?(?=_\d{2,}_\d{2,}_))?)_(?<late>late_)?(?<id>\d+)_(?<upload>\d+(?=_)|(link|text)\.html$)(_(?<next>\d+(?=_)|(link|text)\.html$))?/i

/** An archive's extensions, and what unpacking it twice adds to the folder's name. */
const ENDING = /( \(?\d\)?)?(\..*)?$/

/** Returns nothing unless Canvas's names outnumber the scripts with other names. */
export function canvasNamesIn(nodes: readonly TreeNode[]): CanvasName[] {
  const found = nodes.flatMap((node) => {
    const groups = CANVAS.exec(node.name)?.groups
    return groups ? ({ ...groups, node } as CanvasName) : []
  })
  const otherScripts = nodes.filter(({ name }) => hasScriptName(name) && !CANVAS.test(name))
  if (found.length <= otherScripts.length) return []
  const names = found.map((one) =>
    endsInNumber(one, found) ? { ...one, name: `${one.name}_${one.id}`, id: one.upload } : one,
  )
  const hasSeveralStudents = countOf(names, ({ name }) => name) > 1 && countOf(names, ({ id }) => id) > 1
  if (hasSeveralStudents || names.some(({ late }) => late === 'LATE_')) return names
  // One upload, with or without reports, is a student's. In `lab_3_2701_ada.js` and `lab_3_2702_bob.js`, `lab_3` is not.
  const work = names.filter(({ node }) => isContainer(node) || hasScriptName(node.name))
  const uploads = countOf(work.length > 0 ? work : names, ({ node }) => node.name.replace(ENDING, ''))
  return uploads === 1 ? names : []
}

function countOf(names: readonly CanvasName[], part: (one: CanvasName) => string): number {
  return new Set(names.map(part)).size
}

/** Of three numbers, the first is part of the name in `team_101_22_9001_a.js`, but not in `ada_22_9001_2027_a.js`. */
function endsInNumber({ name, id, upload, next }: CanvasName, all: readonly CanvasName[]): boolean {
  if (next === undefined) return false
  const knownUploads = all.filter((other) => other.next === undefined && /^\d/.test(other.upload))
  if (knownUploads.length === 0) return all.some((other) => other.name === name && other.id !== id)
  const isLikeUpload = (text: string): boolean =>
    text.endsWith('.html') || knownUploads.some((other) => other.upload.length === text.length)
  return isLikeUpload(next) && !isLikeUpload(upload)
}
