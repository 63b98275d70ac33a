/** Finds a `memberList` or `beliefs` that holds, or means, something else than the views can show. */
import { BELIEFS, beliefName } from '../core/members/belief.ts'
import type { AnyNode } from './parse.ts'
import { SPECIAL_GLOBALS } from './script-api.ts'
import { type Finding, isNamed, type Script } from './warning-check.ts'

const { stamps: MEMBER_LIST, beliefs: BELIEF_LIST } = SPECIAL_GLOBALS

/** In a list of ids, each position would be read as a member, and each id as its timestamp. */
export function listsOfIds({ nodes }: Script): Finding[] {
  const at = nodes.find((node) => {
    const assigned = assignmentOf(node)
    if (assigned) return isNamed(assigned.target, MEMBER_LIST) && holdsIds(assigned.value)
    const call = methodCallOf(node)
    if (!call || !isNamed(call.owner, MEMBER_LIST)) return false
    const [first] = call.args
    if (call.method === 'push') return first !== undefined && holdsIds(first)
    return (
      ['includes', 'indexOf'].includes(call.method) && first?.type === 'Identifier' && first.name !== 'ABSENT'
    )
  })
  return at ? [{ code: 'list-of-ids', at }] : []
}

/** An object in the member list crashes the node, unless the same call replaces it. */
export function recordsAsStamps({ nodes }: Script): Finding[] {
  const isRecord = ({ type }: AnyNode): boolean =>
    type === 'ObjectExpression' || type === 'ArrayExpression' || type === 'NewExpression'
  const recordNames = nodes.flatMap((node) =>
    node.type === 'VariableDeclaration' && node.kind === 'const'
      ? node.declarations.flatMap(({ id, init }) =>
          id.type === 'Identifier' && init && isRecord(init) ? [id.name] : [],
        )
      : [],
  )
  const at = nodes
    .flatMap((node) => storedIn(MEMBER_LIST, node))
    .flatMap(alternativesOf)
    .find((value) => isRecord(value) || recordNames.some((name) => isNamed(value, name)))
  return at ? [{ code: 'record-as-stamp', at }] : []
}

const ID_SOURCES = ['self', 'from', 'seeds', 'range', 'neighbours', 'having']

/** Whether an expression is a member's id, or a list of them. */
function holdsIds(node: AnyNode): boolean {
  if (node.type === 'Identifier') return ID_SOURCES.includes(node.name)
  if (node.type === 'SpreadElement') return holdsIds(node.argument)
  if (node.type === 'ArrayExpression') return node.elements.some((one) => one !== null && holdsIds(one))
  const call = methodCallOf(node)
  if (!call) return node.type === 'CallExpression' && holdsIds(node.callee)
  const { owner, method, args } = call
  // Filtering moves the entries, so their positions cannot stand for members.
  if (method === 'keys' || method === 'filter') return true
  if (method === 'map') return args.some((one) => isNamed(one, 'Number')) && holdsIds(owner)
  return ['concat', 'slice', 'sort'].includes(method) && holdsIds(owner)
}

const BELIEF_NAMES = BELIEFS.map((name) => name.toUpperCase())

/** A script's own `ALIVE = 0` would be read as the built-in belief with that number. */
export function ownBeliefs({ protocol, nodes, globals }: Script): Finding[] {
  if (!globals.some(({ name }) => name === BELIEF_LIST)) return []
  const stored = nodes.flatMap((node) => storedIn(BELIEF_LIST, node)).flatMap(alternativesOf)
  const constants = nodes.flatMap((node) => {
    const assigned = node.type === 'Property' ? { target: node.key, value: node.value } : assignmentOf(node)
    if (assigned?.target.type !== 'Identifier' || assigned.value.type !== 'Literal') return []
    const { value } = assigned.value
    return typeof value === 'number' && BELIEF_NAMES[value] !== assigned.target.name ? [assigned.target] : []
  })
  const isStored = (name: string): boolean =>
    stored.some((node) =>
      isNamed(node.type === 'MemberExpression' && !node.computed ? node.property : node, name),
    )
  const builtIn = protocol.beliefs.map((belief) => beliefName(belief).toUpperCase())
  const usesBuiltIn = builtIn.some(
    (name) => nodes.some((node) => isNamed(node, name)) && !constants.some((node) => isNamed(node, name)),
  )
  const at = constants.find(({ name }) => isStored(name)) ?? (usesBuiltIn ? undefined : stored[0])
  return at ? [{ code: 'own-beliefs', at, hint: builtIn.join(', ') }] : []
}

/** Returns the value that `variable[id] = …` or `variable.set(id, …)` stores. */
function storedIn(variable: string, node: AnyNode): AnyNode[] {
  const call = methodCallOf(node)
  if (call) return call.method === 'set' && isNamed(call.owner, variable) ? call.args.slice(1) : []
  const assigned = assignmentOf(node)
  return assigned?.target.type === 'MemberExpression' && isNamed(assigned.target.object, variable)
    ? [assigned.value]
    : []
}

function alternativesOf(node: AnyNode): AnyNode[] {
  return node.type === 'ConditionalExpression'
    ? [node.consequent, node.alternate].flatMap(alternativesOf)
    : [node]
}

function assignmentOf(node: AnyNode): { target: AnyNode; value: AnyNode } | null {
  if (node.type === 'AssignmentExpression') return { target: node.left, value: node.right }
  return node.type === 'VariableDeclarator' && node.init ? { target: node.id, value: node.init } : null
}

function methodCallOf(node: AnyNode): { owner: AnyNode; method: string; args: AnyNode[] } | null {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return null
  const { object, property } = node.callee
  return property.type === 'Identifier'
    ? { owner: object, method: property.name, args: node.arguments }
    : null
}
