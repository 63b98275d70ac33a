/** Finds the misspelt field behind an `undefined` that has caused an error. */
import { namesOf } from './class-members.ts'
import { declaredNames } from './functions.ts'
import { nearestName } from './hints.ts'
import type { Machine } from './machine.ts'
import { METHOD_NAMES } from './methods.ts'
import { type FieldUse, fieldsReaching, fieldUseOf } from './origins.ts'
import { type AnyNode, childrenOf, descendantsOf } from './parse.ts'
import { lineAndColumn, ScriptError } from './script-error.ts'

/** The fields that values have without the script's doing. */
const BUILT_IN_FIELDS = ['length', 'size', 'name', 'message', 'cause', 'value', 'done', 'constructor']

const MAX_LISTED_FIELDS = 6

/** Returns an error at the misspelt name, if one explains the given error. */
export function atMisspelling(
  error: ScriptError,
  tree: AnyNode,
  text: string,
  machine: Machine,
): ScriptError | undefined {
  const { code, at, values } = error
  const isOfUndefined =
    values.found === 'undefined' || /^'?undefined'?$/.test(String(values.key)) || code === 'no-number'
  if (!isOfUndefined) return undefined
  const failed = descendantsOf(tree)
    .reverse()
    .find(({ start, end }) => start === at.start && end === at.end)
  if (!failed) return undefined
  const { written, read } = findFieldNames(tree)
  // `resume(last)` has the top-level variables as fields.
  const globals = childrenOf(tree).flatMap((node) =>
    node.type === 'VariableDeclaration' ? declaredNames(node) : [],
  )
  const known = new Set([
    ...written,
    ...BUILT_IN_FIELDS,
    ...(machine.entryFields ?? []),
    ...globals.map(({ name }) => name),
  ])

  const adviceFor = ({ name, key }: FieldUse): Record<string, string> | undefined => {
    const miss = machine.missedFields.get(name)
    if (!miss || key.start < miss.at.start || key.end > miss.at.end) {
      // The read was in an earlier call, or on another node. Only a name that nothing has is sure to have failed.
      const isForeign = known.has(name) || METHOD_NAMES.includes(name)
      const meant = isForeign ? undefined : nearestName(name, written)
      return meant ? { meant } : undefined
    }
    const names = namesOf(miss.owner)
    // If the script both writes and reads both names, they are two fields, and this one is not set yet.
    const candidates = written.has(name) ? names.filter((other) => !read.has(other)) : names
    const meant = nearestName(name, candidates)
    if (meant) return { meant }
    if (written.has(name) || names.length === 0) return undefined
    const listed = names.slice(0, MAX_LISTED_FIELDS).join(', ')
    return { fields: names.length > MAX_LISTED_FIELDS ? `${listed}, …` : listed }
  }
  for (const use of fieldsReaching(failed, tree)) {
    const advice = adviceFor(use)
    if (!advice) continue
    const { line } = lineAndColumn(text, at.start)
    const isElsewhere = line !== lineAndColumn(text, use.key.start).line
    return new ScriptError(use.key, 'no-field', {
      name: use.name,
      found: 'record',
      ...advice,
      ...(isElsewhere && { errorLine: line }),
    })
  }
  return undefined
}

/** Lists the names of the fields that a script creates, and of those that it reads. */
function findFieldNames(tree: AnyNode): { written: Set<string>; read: Set<string> } {
  const nodes = descendantsOf(tree)
  const writes = new Set(nodes.flatMap(fieldsCreatedBy))
  const written = new Set<string>()
  const read = new Set<string>()
  for (const node of nodes) {
    const use = fieldUseOf(node)
    if (use) (writes.has(node) ? written : read).add(use.name)
  }
  return { written, read }
}

function fieldsCreatedBy(node: AnyNode): readonly AnyNode[] {
  if (node.type === 'ObjectExpression') return node.properties
  if (node.type === 'ClassBody') return node.body
  if (node.type !== 'AssignmentExpression' || !['=', '??=', '||='].includes(node.operator)) return []
  // Like `a.count++`, `a.count = a.count + 1` needs the field to exist.
  const { left, right } = node
  const isUpdate =
    right.type === 'BinaryExpression' && fieldUseOf(right.left)?.name === fieldUseOf(left)?.name
  return isUpdate ? [] : [left]
}
