/** Compiles statements to closures. */
import type {
  BlockStatement,
  ForOfStatement,
  ForStatement,
  IfStatement,
  ReturnStatement,
  VariableDeclaration,
  WhileStatement,
} from 'acorn'
import {
  BREAK,
  CONTINUE,
  type CompileContext,
  type Evaluate,
  type Execute,
  type Locals,
  NORMAL,
  RETURN,
} from './compile-context.ts'
import { compileTest } from './expressions.ts'
import { spend } from './machine.ts'
import { type AnyNode, childrenOf } from './parse.ts'
import { fail } from './script-error.ts'
import { failWrongType, isTable } from './value.ts'

export function compileStatement(node: AnyNode, context: CompileContext): Execute {
  switch (node.type) {
    case 'ExpressionStatement': {
      const run = context.expression(node.expression, context)
      return line(node, context, () => (locals) => {
        run(locals)
        return NORMAL
      })
    }
    case 'VariableDeclaration':
      return line(node, context, () => compileDeclaration(node, context))
    case 'ReturnStatement':
      return compileReturn(node, context)
    case 'IfStatement':
      return compileIf(node, context)
    case 'BlockStatement':
      return block(node, { ...context, scope: context.scope.inner() })
    case 'WhileStatement':
      return compileWhile(node, context)
    case 'ForStatement':
      return compileFor(node, context)
    case 'ForOfStatement':
      return compileForOf(node, context)
    case 'ForInStatement':
      return fail(node, 'otherwise', { wrote: 'for (… in …)', write: 'for (const one of …)' })
    case 'BreakStatement':
    case 'ContinueStatement': {
      if (node.label) fail(node, 'not-in-language')
      const next = node.type === 'BreakStatement' ? BREAK : CONTINUE
      return line(node, context, () => () => next)
    }
    case 'EmptyStatement':
      return () => NORMAL
    default:
      return fail(node, 'not-in-language')
  }
}

/** Compiles a `let` or `const` declaration. */
function compileDeclaration(node: VariableDeclaration, context: CompileContext): Execute {
  const { machine, scope } = context
  if (node.kind === 'var') fail(node, 'otherwise', { wrote: 'var', write: 'let' })
  const parts = node.declarations.map(({ id, init }) => {
    if (id.type !== 'Identifier') return fail(id, 'not-in-language')
    // Compile the initialiser first: a variable is not in scope in it.
    const value: Evaluate = init ? context.expression(init, context) : () => null
    return { place: scope.declare(id, node.kind === 'const'), value }
  })
  return (locals) => {
    for (const { place: binding, value } of parts) {
      const values = binding.isGlobal ? machine.globals : locals
      values[binding.slot] = value(locals)
    }
    return NORMAL
  }
}

function block(node: BlockStatement, context: CompileContext): Execute {
  const acts = node.body.map((statement) => context.statement(statement, context))
  return (locals) => {
    for (const act of acts) {
      const next = act(locals)
      if (next !== NORMAL) return next
    }
    return NORMAL
  }
}

function compileReturn(node: ReturnStatement, context: CompileContext): Execute {
  const { machine } = context
  const value: Evaluate = node.argument ? context.expression(node.argument, context) : () => null
  return line(node, context, () => (locals) => {
    machine.returnValue = value(locals)
    return RETURN
  })
}

function compileIf(node: IfStatement, context: CompileContext): Execute {
  const test = compileTest(node.test, context)
  const yes = branch(node.consequent, context)
  const no: Execute = node.alternate ? branch(node.alternate, context) : () => NORMAL
  const trace = head([node.test], context)
  return (locals) => {
    trace(locals)
    return test(locals) ? yes(locals) : no(locals)
  }
}

function compileWhile(node: WhileStatement, context: CompileContext): Execute {
  const test = compileTest(node.test, context)
  const body = branch(node.body, { ...context })
  const trace = head([node.test], context)
  return (locals) => {
    for (;;) {
      trace(locals)
      if (!test(locals)) return NORMAL
      const next = body(locals)
      if (next === BREAK) return NORMAL
      if (next === RETURN) return next
    }
  }
}

function compileFor(node: ForStatement, outer: CompileContext): Execute {
  const context = { ...outer, scope: outer.scope.inner() }
  const { init, test, update, body } = node
  if (init?.type !== 'VariableDeclaration' || !test || !update) return fail(node, 'not-in-language')
  const begin = compileDeclaration(init, context)
  const condition = compileTest(test, context)
  const step = context.expression(update, context)
  const act = branch(body, context)
  const traceFirst = head([init, test], outer)
  const trace = head([test, update], context)
  return (locals) => {
    traceFirst(locals)
    begin(locals)
    while (condition(locals)) {
      const next = act(locals)
      if (next === BREAK) return NORMAL
      if (next === RETURN) return next
      trace(locals)
      step(locals)
    }
    return NORMAL
  }
}

function compileForOf(node: ForOfStatement, outer: CompileContext): Execute {
  const context = { ...outer, scope: outer.scope.inner() }
  const { left, right, body } = node
  if (left.type === 'Identifier')
    return fail(left, 'otherwise', { wrote: `(${left.name} of …)`, write: `(const ${left.name} of …)` })
  const id = left.type === 'VariableDeclaration' ? left.declarations[0]?.id : undefined
  if (left.type !== 'VariableDeclaration' || left.kind === 'var' || id?.type !== 'Identifier' || node.await)
    return fail(node, 'not-in-language')
  const all = outer.expression(right, outer)
  const { slot } = context.scope.declare(id, left.kind === 'const')
  const act = branch(body, context)
  const traceFirst = head([left, right], outer)
  const trace = head([left, right], context)
  return (locals) => {
    traceFirst(locals)
    const list = all(locals)
    if (!Array.isArray(list) && !isTable(list)) return failWrongType(list, 'list', right)
    // Entries appended during the loop are visited too.
    for (let at = 0; at < list.length; at++) {
      locals[slot] = list[at] ?? null
      const next = act(locals)
      if (next === BREAK) return NORMAL
      if (next === RETURN) return next
      trace(locals)
    }
    return NORMAL
  }
}

/** Compiles the body of an `if` or a loop in its own scope. */
function branch(node: AnyNode, context: CompileContext): Execute {
  return context.statement(node, { ...context, scope: context.scope.inner() })
}

/** Wraps a statement so that it consumes fuel and notifies the line listener. */
function line(node: AnyNode, context: CompileContext, compile: () => Execute): Execute {
  // Capture the scope first, without the variables that the statement declares.
  const trace = head([node], context)
  const act = compile()
  return (locals) => {
    trace(locals)
    return act(locals)
  }
}

/** Returns the fuel charge and listener call that precede a line, or each test of a loop. */
function head(parts: readonly AnyNode[], context: CompileContext): (locals: Locals) => void {
  const { machine, listener, routine, scope } = context
  const steps = parts.reduce((sum, part) => sum + countNodes(part), 0)
  const at = { start: parts[0]?.start ?? 0, end: parts.at(-1)?.end ?? 0 }
  if (listener === null) return () => spend(machine, steps, at)
  const names = scope.visible()
  return (locals) => {
    spend(machine, steps, at)
    listener.step({ at, machine, routine, names, locals })
  }
}

function countNodes(node: AnyNode): number {
  return childrenOf(node).reduce((sum, child) => sum + countNodes(child), 1)
}
