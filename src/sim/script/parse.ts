/** Parses a script into a syntax tree. The source is never passed to `eval`. */
import { type AnyNode, type Program, parse, type Token } from 'acorn'
import { MAX_SCRIPT_LENGTH } from '../core/user-code/custom-protocol.ts'
import type { DiagnosticCode } from '../core/user-code/diagnostic.ts'
import { CLOSERS, findUnclosed, isCloser } from './brackets.ts'
import { invisibleIn, javaHintAt, lookalikeAt, nearestName, syntaxHintAt } from './hints.ts'
import { MAX_TREE_DEPTH } from './limits.ts'
import { fail, NO_RANGE, refuse, ScriptError } from './script-error.ts'

export type { AnyNode } from 'acorn'

const OPTIONS = { ecmaVersion: 2022, sourceType: 'module', allowHashBang: true } as const

/** Parses a script. Throws a ScriptError if it is too long, too deeply nested or syntactically invalid. */
export function parseScript(text: string): Program {
  if (text.length > MAX_SCRIPT_LENGTH)
    fail({ start: MAX_SCRIPT_LENGTH, end: MAX_SCRIPT_LENGTH }, 'too-long', { maximum: MAX_SCRIPT_LENGTH })
  const tree = parseSafely(text)
  if (tree === null || depthOf(tree) > MAX_TREE_DEPTH) fail(NO_RANGE, 'too-deep', { maximum: MAX_TREE_DEPTH })
  return { ...tree, body: tree.body.flatMap(withoutExport) }
}

export function parses(text: string): boolean {
  try {
    parseScript(text)
    return true
  } catch (error) {
    if (error instanceof ScriptError) return false
    throw error
  }
}

/** Nothing imports a script, so `export` has no effect. */
function withoutExport(node: Program['body'][number]): Program['body'] {
  if (node.type !== 'ExportNamedDeclaration' || node.source) return [node]
  return node.declaration ? [node.declaration] : []
}

const SIGNS = new Set(['+/-', '++/--', '!/~'])

class TooDeep extends Error {}

/**
 * Returns a token callback that limits the nesting of brackets and prefix operators, some of which leave no
 * trace in the tree. It throws before the parser recurses too deeply.
 */
function createDepthWatch(): (token: Token) => void {
  let depth = 0
  let signs = 0
  return ({ type: { label } }) => {
    if (CLOSERS.has(label)) depth++
    else if (isCloser(label)) depth--
    signs = SIGNS.has(label) ? signs + 1 : 0
    if (depth + signs > MAX_TREE_DEPTH) throw new TooDeep()
  }
}

/** Returns the syntax tree, or null if it is so deep that the parser could overflow the stack. */
function parseSafely(text: string): Program | null {
  try {
    return parse(text, { ...OPTIONS, onToken: createDepthWatch() })
  } catch (error) {
    if (!(error instanceof SyntaxError) || error.message.startsWith('Not enough stack')) return null
    const { pos = 0 } = error as { readonly pos?: number }
    const found = /^(\w+|\S)/u.exec(text.slice(pos))?.[0] ?? ''
    const at = { start: pos, end: pos + found.length }
    const character = invisibleIn(found)
    if (character) fail(at, 'invisible', { character })
    const code = codeOf(error)
    const lookalike = lookalikeAt(text, pos, code === 'no-end')
    if (lookalike) {
      const { start, ...values } = lookalike
      fail({ start, end: start + 1 }, 'wrong-character', values)
    }
    const unclosed = findUnclosed(text, pos, OPTIONS)
    if (unclosed) throw unclosed
    if (found === 'await') refuse(at, 'async')
    if (found === 'yield' && code === 'reserved' && /^yield +[\w[(]/.test(text.slice(pos)))
      refuse(at, 'generator')
    if (found === 'super' || error.message.startsWith('super()')) fail(at, 'lonely-super')
    if (error.message.startsWith('Duplicate constructor')) refuse(at, 'overload')
    const [, undeclared] = /^Private field '(#.+)' must be declared/.exec(error.message) ?? []
    if (undeclared) {
      const others = (text.match(/(?<!\.)#\w+/g) ?? []).filter((name) => name !== undeclared)
      const meant = nearestName(undeclared, others, undeclared.length - 1) ?? ''
      fail({ start: pos, end: pos + undeclared.length }, 'no-private', { name: undeclared, meant })
    }
    const otherwise = javaHintAt(text, pos) ?? (code === 'syntax' ? syntaxHintAt(text, pos) : null)
    if (otherwise) throw new ScriptError(at, 'otherwise', { ...otherwise })
    throw new ScriptError(at, found === 'else' ? 'lonely-else' : code, { name: found })
  }
}

/** The parser's messages are English only, so those that help a beginner are mapped to error codes. */
function codeOf({ message }: SyntaxError): DiagnosticCode {
  if (message.startsWith('Unterminated')) return 'no-end'
  if (/is reserved|^Unexpected keyword|^Binding \w+ in strict mode/.test(message)) return 'reserved'
  return message.includes('already been declared') ? 'taken-name' : 'syntax'
}

/** Returns a node's direct children. */
export function childrenOf(node: AnyNode): AnyNode[] {
  // Every worker calls this for every syntax node, and `flat` is several times slower.
  const children: AnyNode[] = []
  for (const value of Object.values(node)) {
    if (typeof value !== 'object' || value === null) continue
    if (Array.isArray(value)) {
      for (const child of value) if (child) children.push(child)
    } else if ('type' in value) children.push(value)
  }
  return children
}

/** Lists a node and those below it, parents first. `enters` says whether to look inside a node. */
export function descendantsOf(root: AnyNode, enters = (_: AnyNode): boolean => true): AnyNode[] {
  const nodes: AnyNode[] = []
  const visit = (node: AnyNode): void => {
    nodes.push(node)
    if (enters(node)) for (const child of childrenOf(node)) visit(child)
  }
  visit(root)
  return nodes
}

export type FunctionNode = Extract<AnyNode, { params: unknown }>

export function isFunction(node: AnyNode): node is FunctionNode {
  return 'params' in node
}

export type ClassNode = Extract<AnyNode, { type: 'ClassDeclaration' | 'ClassExpression' }>

export function isClass(node: AnyNode): node is ClassNode {
  return node.type === 'ClassDeclaration' || node.type === 'ClassExpression'
}

/** Whether a node has code that runs later, and may use the variables around it. */
export function isFunctionOrClass(node: AnyNode): boolean {
  return isFunction(node) || isClass(node)
}

/** Returns the name after a dot or before a colon, or of a class's member. A private one starts with `#`. */
export function keyNameOf(key: AnyNode): string | undefined {
  if (key.type === 'PrivateIdentifier') return `#${key.name}`
  if (key.type === 'Literal') return String(key.value)
  return key.type === 'Identifier' ? key.name : undefined
}

/** Lists the names of a class's methods, accessors and declared fields. */
export function memberNamesOf({ body }: ClassNode): string[] {
  return body.body.flatMap((member) => (member.type === 'StaticBlock' ? [] : (keyNameOf(member.key) ?? [])))
}

/** Counts the operations of a statement or expression. A function's body only counts when it is called. */
export function countNodes(node: AnyNode): number {
  return isFunction(node) ? 1 : childrenOf(node).reduce((sum, child) => sum + countNodes(child), 1)
}

/** Returns a node's depth, itself included. Counting stops one past the limit. */
export function depthOf(node: AnyNode, level = 1): number {
  if (level > MAX_TREE_DEPTH) return level
  return childrenOf(node).reduce((depth, child) => Math.max(depth, depthOf(child, level + 1)), level)
}
