/** Compiles `x = 3`, `x += 3` and `x++` for variables, list entries and fields. */
import type { AssignmentExpression, UpdateExpression } from 'acorn'
import type { CompileContext, Evaluate } from './compiler.ts'
import { fail } from './failure.ts'
import { type Assignable, memberTarget } from './members.ts'
import { readName } from './names.ts'
import { OPERATORS } from './operators.ts'
import type { AnyNode } from './parse.ts'
import type { Locals } from './scope.ts'
import { similarName } from './similar.ts'

export function compileAssignment(node: AssignmentExpression, context: CompileContext): Evaluate {
  const target = targetOf(node.left, context)
  const value = context.expression(node.right, context)
  if (node.operator === '=')
    return (locals) => {
      const { write } = target(locals)
      const assigned = value(locals)
      write(locals, assigned)
      return assigned
    }
  const compute = OPERATORS.get(node.operator.slice(0, -1))
  if (compute === undefined) return fail(node, 'not-in-language')
  return (locals) => {
    const { read, write } = target(locals)
    const assigned = compute(read(locals), value(locals), node)
    write(locals, assigned)
    return assigned
  }
}

export function compileUpdate(node: UpdateExpression, context: CompileContext): Evaluate {
  const target = targetOf(node.argument, context)
  const compute = OPERATORS.get(node.operator.slice(1))
  if (compute === undefined) return fail(node, 'not-in-language')
  return (locals) => {
    const { read, write } = target(locals)
    const before = read(locals)
    const after = compute(before, 1, node)
    write(locals, after)
    return node.prefix ? after : before
  }
}

function targetOf(node: AnyNode, context: CompileContext): (locals: Locals) => Assignable {
  if (node.type === 'MemberExpression') return memberTarget(node, context)
  if (node.type !== 'Identifier') return fail(node, 'not-in-language')
  const { machine } = context
  const { name } = node
  const binding = context.scope.find(name)
  if (binding === undefined && !context.isTaken(name))
    return fail(node, 'new-name', { name, meant: similarName(name, context.scope.names()) ?? '' })
  const read = readName(node, context)
  if (binding === undefined || binding.isConstant) return fail(node, 'constant', { name })
  const { slot, isGlobal } = binding
  const target: Assignable = {
    read,
    write(locals, value) {
      if (isGlobal) machine.globals[slot] = value
      else locals[slot] = value
    },
  }
  return () => target
}
