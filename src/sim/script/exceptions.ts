/**
 * Compiles `try`. A script catches only what is thrown as a value. It cannot catch the interpreter's errors:
 * they enforce the limits, and most of them would be no exception in JavaScript.
 */
import type { CatchClause, TryStatement } from 'acorn'
import { compilePattern } from './assignments.ts'
import { type CompileContext, type Execute, type Locals, NORMAL } from './compile-context.ts'
import { spend } from './machine.ts'
import { countNodes } from './parse.ts'
import { Thrown } from './script-error.ts'
import type { Value } from './value.ts'

/** The fuel cost of an exception, for which the host records and unwinds its stack. */
const CATCH_STEPS = 250

type Outcome = ReturnType<Execute> | Thrown

export function compileTry(node: TryStatement, context: CompileContext): Execute {
  const { machine } = context
  const block = context.statement(node.block, context)
  const handler = node.handler && compileCatch(node.handler, context)
  const finalizer = node.finalizer && context.statement(node.finalizer, context)
  const attempt = (run: () => Outcome): Outcome => {
    const { levels } = machine
    const loops = machine.loops.length
    try {
      return run()
    } catch (error) {
      if (!(error instanceof Thrown)) throw error
      machine.levels = levels
      machine.loops.length = loops
      spend(machine, CATCH_STEPS, node)
      return error
    }
  }
  return (locals) => {
    spend(machine, 1, node)
    const tried = attempt(() => block(locals))
    const outcome =
      handler && tried instanceof Thrown ? attempt(() => handler(locals, tried.value as Value)) : tried
    // A call in `finally` overwrites the value that is being returned.
    const { returnValue } = machine
    const next = finalizer?.(locals) ?? NORMAL
    if (next !== NORMAL) return next
    machine.returnValue = returnValue
    if (outcome instanceof Thrown) throw outcome
    return outcome
  }
}

function compileCatch(
  { param, body }: CatchClause,
  outer: CompileContext,
): (locals: Locals, value: Value) => Outcome {
  const context = { ...outer, scope: outer.scope.inner(true) }
  const store = param && compilePattern(param, context, 'let')
  const steps = param ? countNodes(param) : 0
  const run = context.statement(body, context)
  return (enclosing, value) => {
    spend(context.machine, steps, body)
    const locals = [enclosing]
    store?.(locals, value)
    return run(locals)
  }
}
