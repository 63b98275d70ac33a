/** From a text to a tree of syntax. Nothing of it is ever handed to the engine to be run. */
import { type AnyNode, type Program, parse, type Token } from 'acorn'
import { LONGEST_CODE } from '../core/code.ts'
import type { ComplaintCode } from '../core/complaint.ts'
import { otherwiseAt } from './elsewhere.ts'
import { Failure, fail, WHOLE } from './failure.ts'
import { DEEPEST_TREE } from './limits.ts'

export type { AnyNode } from 'acorn'

const OPTIONS = { ecmaVersion: 2022, sourceType: 'module' } as const

/**
 * Parses a text.
 * @throws {Failure} when it is too long, too deep, or no program in any language like ours.
 */
export function parseText(text: string): Program {
  if (text.length > LONGEST_CODE)
    fail({ start: LONGEST_CODE, end: LONGEST_CODE }, 'too-long', { maximum: LONGEST_CODE })
  const tree = parseSafely(text)
  if (tree === null || depthOf(tree) > DEEPEST_TREE) fail(WHOLE, 'too-deep', { maximum: DEEPEST_TREE })
  return tree
}

const OPENS = new Set(['(', '[', '{'])
const CLOSES = new Set([')', ']', '}'])
const SIGNS = new Set(['+/-', '++/--', '!/~'])

class TooDeep extends Error {}

/**
 * Counts how deep brackets stand in brackets, and signs before signs: of some of them the tree has no trace. It hears of each
 * before the parser goes into it, and ends it in time.
 */
function createDepthWatch(): (token: Token) => void {
  let depth = 0
  let signs = 0
  return ({ type: { label } }) => {
    if (OPENS.has(label)) depth++
    else if (CLOSES.has(label)) depth--
    signs = SIGNS.has(label) ? signs + 1 : 0
    if (depth + signs > DEEPEST_TREE) throw new TooDeep()
  }
}

/** The tree of a text; null when it is so deep that some engine has no room for its parser. */
function parseSafely(text: string): Program | null {
  try {
    return parse(text, { ...OPTIONS, onToken: createDepthWatch() })
  } catch (error) {
    if (!(error instanceof SyntaxError) || error.message.startsWith('Not enough stack')) return null
    const { pos = 0 } = error as { readonly pos?: number }
    const found = /^(\w+|\S)/.exec(text.slice(pos))?.[0] ?? ''
    const at = { start: pos, end: pos + found.length }
    const code = codeOf(error)
    const otherwise = code === 'syntax' ? otherwiseAt(text, pos) : null
    if (otherwise) throw new Failure(at, 'otherwise', { ...otherwise })
    throw new Failure(at, found === 'else' ? 'lonely-else' : code, { name: found })
  }
}

/** The parser speaks English only; of what it says we tell apart what helps a beginner. */
function codeOf({ message }: SyntaxError): ComplaintCode {
  if (message.startsWith('Unterminated')) return 'no-end'
  return message.includes('already been declared') ? 'taken-name' : 'syntax'
}

/** The nodes right below one. */
export function childrenOf(node: AnyNode): AnyNode[] {
  // Every worker asks this of each node of a text, and `flat` takes several times as long.
  const none: readonly unknown[] = []
  return none
    .concat(...Object.values(node))
    .filter((child): child is AnyNode => typeof child === 'object' && child !== null && 'type' in child)
}

/** How many levels of syntax a node has, itself among them; of more than are allowed, only the first is counted. */
export function depthOf(node: AnyNode): number {
  let depth = 0
  for (
    let level: AnyNode[] = [node];
    level.length > 0 && depth <= DEEPEST_TREE;
    level = level.flatMap(childrenOf)
  )
    depth++
  return depth
}
