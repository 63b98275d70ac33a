/** Finds the message kinds that a script sends, without running it. */
import { type AnyNode, descendantsOf, isFunction, parseScript } from './parse.ts'
import { ScriptError } from './script-error.ts'

/**
 * Lists the strings that reach `send` as its kind: directly, or through conditions, variables, fields, loops and
 * the parameters of helpers. A script that does not parse has none.
 */
export function sentKinds(text: string): string[] {
  const nodes = nodesOf(text)
  const kinds = new Set<string>()
  const seen = new Set<AnyNode | string>()
  const follow = (start: AnyNode): void => {
    const pending = [start]
    for (const node of pending) {
      const key = node.type === 'Identifier' ? node.name : node
      if (seen.has(key)) continue
      seen.add(key)
      if (node.type === 'Literal' && typeof node.value === 'string') kinds.add(node.value)
      else if (node.type === 'TemplateLiteral' && node.expressions.length === 0)
        kinds.add(node.quasis[0]?.value.cooked ?? '')
      else pending.push(...new Set(sourcesOf(node, nodes)))
    }
  }
  for (const kind of argumentsOf('send', 1, nodes)) follow(kind)
  return [...kinds]
}

function nodesOf(text: string): AnyNode[] {
  try {
    return descendantsOf(parseScript(text))
  } catch (error) {
    if (error instanceof ScriptError) return []
    throw error
  }
}

/** Returns the expressions whose value an expression may have. Names are matched regardless of their scope. */
function sourcesOf(node: AnyNode, nodes: readonly AnyNode[]): AnyNode[] {
  if (node.type === 'ConditionalExpression') return [node.consequent, node.alternate]
  if (node.type === 'LogicalExpression') return [node.left, node.right]
  // A list is reached through a loop over it.
  if (node.type === 'ArrayExpression') return node.elements.filter((element) => element !== null)
  if (node.type === 'Identifier') return nodes.flatMap((one) => valuesGivenTo(node.name, one, nodes))
  if (node.type !== 'MemberExpression' || node.computed || node.property.type !== 'Identifier') return []
  return fieldValues(node.property.name, nodes)
}

/** Returns the values that any object in the script has under a name. */
function fieldValues(name: string, nodes: readonly AnyNode[]): AnyNode[] {
  return nodes.flatMap((one) => (one.type === 'Property' && isNamed(one.key, name) ? [one.value] : []))
}

/** Returns the values that one declaration or assignment gives to a variable or parameter. */
function valuesGivenTo(name: string, node: AnyNode, nodes: readonly AnyNode[]): AnyNode[] {
  if (node.type === 'AssignmentExpression' || node.type === 'AssignmentPattern')
    return isNamed(node.left, name) ? [node.right] : []
  if (node.type === 'ForOfStatement' && node.left.type === 'VariableDeclaration')
    return node.left.declarations.some(({ id }) => isNamed(id, name)) ? [node.right] : []
  if (node.type === 'ObjectPattern')
    return node.properties.flatMap((one) =>
      one.type === 'Property' && one.key.type === 'Identifier' && isNamed(one.value, name)
        ? fieldValues(one.key.name, nodes)
        : [],
    )
  if (
    node.type === 'VariableDeclarator' &&
    node.id.type === 'ArrayPattern' &&
    node.init?.type === 'ArrayExpression'
  ) {
    const element = node.init.elements[node.id.elements.findIndex((one) => one && isNamed(one, name))]
    return element ? [element] : []
  }
  if (node.type !== 'VariableDeclarator' && node.type !== 'FunctionDeclaration') return []
  const value = node.type === 'VariableDeclarator' ? node.init : node
  if (!value || node.id?.type !== 'Identifier') return []
  if (!isFunction(value)) return node.id.name === name ? [value] : []
  const index = value.params.findIndex((one) =>
    isNamed(one.type === 'AssignmentPattern' ? one.left : one, name),
  )
  return index < 0 ? [] : argumentsOf(node.id.name, index, nodes)
}

function argumentsOf(callee: string, index: number, nodes: readonly AnyNode[]): AnyNode[] {
  return nodes.flatMap((node) =>
    node.type === 'CallExpression' && isNamed(node.callee, callee) ? (node.arguments[index] ?? []) : [],
  )
}

function isNamed(node: AnyNode, name: string): boolean {
  return node.type === 'Identifier' && node.name === name
}
