/** Compiles everything that stores a value: assignments, `x++`, and the patterns of declarations and parameters. */
import type { ArrayPattern, AssignmentExpression, Identifier, ObjectPattern, UpdateExpression } from 'acorn'
import { accessTo, compileKey, compileOwner } from './calls.ts'
import {
  type Binding,
  type CompileContext,
  type Evaluate,
  type Locals,
  outerFrame,
} from './compile-context.ts'
import { similarName } from './hints.ts'
import { noteAssignment } from './machine.ts'
import { assignFields, deleteEntry, readEntry, toList } from './member-access.ts'
import { freeName, memberMeantBy } from './names.ts'
import { BINARY_OPERATORS, SHORT_CIRCUITS } from './operators.ts'
import type { AnyNode } from './parse.ts'
import { fail, refuse, type SourceRange } from './script-error.ts'
import { classOf, type Fields, isList, isRecordValue, toNumber, type Value } from './value.ts'

export type Store = (locals: Locals, value: Value) => void

/** Compiles a target. With the keyword `let` or `const`, it declares its names; a `var` has been hoisted. */
export function compilePattern(node: AnyNode, context: CompileContext, keyword = 'var'): Store {
  switch (node.type) {
    case 'Identifier': {
      const binding =
        keyword === 'var' ? findVariable(node, context) : context.scope.declare(node, keyword === 'const')
      return storeVariable(binding, node, context)
    }
    case 'MemberExpression': {
      const owner = compileOwner(node, context)
      const { write } = accessTo(node)
      const key = compileKey(node.property, node.computed, context)
      return (locals, value) => write(owner(locals), key(locals), value, context.machine, node)
    }
    case 'AssignmentPattern': {
      const fallback = context.expression(node.right, context)
      const store = compilePattern(node.left, context, keyword)
      return (locals, value) => store(locals, value === undefined ? fallback(locals) : value)
    }
    case 'ArrayPattern': {
      const store = compileElements(node.elements, context, keyword)
      return (locals, value) => store(locals, toList(value, context.machine, node))
    }
    case 'ObjectPattern':
      return compileObjectPattern(node, context, keyword)
    case 'RestElement':
      return compilePattern(node.argument, context, keyword)
    default:
      return refuse(node, 'other')
  }
}

/** Compiles the elements of a list pattern, or a function's parameters. */
export function compileElements(
  elements: ArrayPattern['elements'],
  context: CompileContext,
  keyword: string,
): (locals: Locals, values: readonly Value[]) => void {
  const stores = elements.map((element) => element && compilePattern(element, context, keyword))
  const rest = elements.findIndex((element) => element?.type === 'RestElement')
  return (locals, values) => {
    for (let i = 0; i < stores.length; i++) stores[i]?.(locals, i === rest ? values.slice(i) : values[i])
  }
}

function compileObjectPattern(node: ObjectPattern, context: CompileContext, keyword: string): Store {
  const parts = node.properties.map((part) => ({
    key: part.type === 'Property' ? compileKey(part.key, part.computed, context) : null,
    store: compilePattern(part.type === 'Property' ? part.value : part, context, keyword),
  }))
  return (locals, value) => {
    const taken: Value[] = []
    for (const { key, store } of parts) {
      if (key) {
        const name = key(locals)
        taken.push(name)
        store(locals, readEntry(value, name, context.machine, node))
      } else {
        const rest: Fields = {}
        assignFields(rest, value, context.machine, node)
        for (const name of taken) deleteEntry(rest, name, node)
        store(locals, rest)
      }
    }
  }
}

function findVariable(node: Identifier, context: CompileContext): Binding {
  const { name } = node
  const binding = context.scope.find(name)
  if (binding && !binding.isConstant) return binding
  if (freeName(node, context) === undefined)
    return fail(node, 'constant', { name, isOwn: Number(Boolean(binding)) })
  const meant = memberMeantBy(name, context) ?? similarName(name, context.scope.names()) ?? ''
  return fail(node, 'new-name', { name, meant })
}

function storeVariable(
  { slot, isGlobal, depth }: Binding,
  at: SourceRange,
  { machine, scope }: CompileContext,
): Store {
  if (isGlobal)
    return (_, value) => {
      machine.globals[slot] = value
      noteAssignment(machine, slot, at)
    }
  const levels = scope.depth - depth
  return (locals, value) => {
    outerFrame(locals, levels)[slot] = value
  }
}

export function compileAssignment(node: AssignmentExpression, context: CompileContext): Evaluate {
  const value = context.expression(node.right, context)
  if (node.operator === '=') return compileChange(node.left, context, value, { readsFirst: false })
  const operator = node.operator.slice(0, -1)
  const keeps = SHORT_CIRCUITS[operator]
  if (keeps) return compileChange(node.left, context, value, { keeps })
  const compute = BINARY_OPERATORS[operator] ?? refuse(node, 'other')
  return compileChange(node.left, context, (locals, old) =>
    compute(old, value(locals), node, context.machine),
  )
}

export function compileUpdate(node: UpdateExpression, context: CompileContext): Evaluate {
  const step = node.operator === '++' ? 1 : -1
  let before = 0
  const update = compileChange(node.argument, context, (_, old) => {
    before = toNumber(old, node)
    return before + step
  })
  if (node.prefix) return update
  return (locals) => {
    // A setter may run this same expression again.
    const interrupted = before
    update(locals)
    const result = before
    before = interrupted
    return result
  }
}

interface ChangeOptions {
  readonly readsFirst?: boolean
  /** Whether the old value stays, so that nothing is computed or stored. */
  readonly keeps?: (old: Value) => boolean
}

/** Stores a new value in a target, and returns it. An entry's owner and key are evaluated first, and only once. */
function compileChange(
  target: AnyNode,
  context: CompileContext,
  compute: (locals: Locals, old: Value) => Value,
  { readsFirst = true, keeps }: ChangeOptions = {},
): Evaluate {
  if (target.type !== 'MemberExpression') {
    const store = compilePattern(target, context)
    const read = readsFirst ? context.expression(target, context) : undefined
    return (locals) => {
      const old = read?.(locals)
      if (keeps?.(old)) return old
      const value = compute(locals, old)
      store(locals, value)
      return value
    }
  }
  const { machine } = context
  const { read, write } = accessTo(target)
  const object = compileOwner(target, context)
  const property = compileKey(target.property, target.computed, context)
  return (locals) => {
    const owner = object(locals)
    const key = property(locals)
    const old = readsFirst ? read(owner, key, machine, target) : undefined
    if (keeps?.(old)) {
      // Unlike in JavaScript, `&&=` creates a missing entry of a list or plain object. Existing runs depend on it.
      if (old === undefined && (isList(owner) || (isRecordValue(owner) && !classOf(owner))))
        write(owner, key, old, machine, target)
      return old
    }
    const value = compute(locals, old)
    write(owner, key, value, machine, target)
    return value
  }
}
