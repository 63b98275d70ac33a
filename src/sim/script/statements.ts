/** Compiles statements to closures. */
import type {
  BlockStatement,
  DoWhileStatement,
  ForInStatement,
  ForOfStatement,
  ForStatement,
  IfStatement,
  LabeledStatement,
  ReturnStatement,
  Statement,
  SwitchStatement,
  ThrowStatement,
  VariableDeclaration,
  WhileStatement,
} from 'acorn'
import { compilePattern } from './assignments.ts'
import { callOwnMethod, compileOwner } from './calls.ts'
import { fieldsOf } from './class-members.ts'
import { compileClass } from './classes.ts'
import {
  BREAK,
  CONTINUE,
  type CompileContext,
  type Evaluate,
  type Execute,
  FIRST_LABEL,
  type Locals,
  NORMAL,
  RETURN,
} from './compile-context.ts'
import { compileTry } from './exceptions.ts'
import { compileFunction, declaredNames } from './functions.ts'
import { guardResult, isGuardedReturn } from './guards.ts'
import { missingFeature } from './hints.ts'
import { enterLoop, startPass } from './loops.ts'
import { type Machine, type RunningLoop, spend, spendOnComparing } from './machine.ts'
import { expectIterable, keysOf } from './member-access.ts'
import { type AnyNode, countNodes, descendantsOf, isFunctionOrClass } from './parse.ts'
import { fail, refuse, Thrown } from './script-error.ts'
import { formatLogLine } from './text.ts'
import { isCollection, isList, isRecordValue, type Value } from './value.ts'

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
    case 'ClassDeclaration':
      return line(node, context, () => {
        const create = compileClass(node, context)
        const store = compilePattern(node.id ?? node, context, 'let')
        return (locals) => {
          store(locals, create(locals))
          return NORMAL
        }
      })
    case 'ReturnStatement':
      return compileReturn(node, context)
    case 'ThrowStatement':
      return compileThrow(node, context)
    case 'TryStatement':
      return compileTry(node, context)
    case 'IfStatement':
      return compileIf(node, context)
    case 'BlockStatement':
      return compileBlock(node, context)
    case 'SwitchStatement':
      return compileSwitch(node, context)
    case 'WhileStatement':
    case 'DoWhileStatement':
      return compileWhile(node, context)
    case 'ForStatement':
      return compileFor(node, context)
    case 'ForOfStatement':
    case 'ForInStatement':
      return compileForEach(node, context)
    case 'LabeledStatement':
      return compileLabeled(node, context)
    case 'BreakStatement':
    case 'ContinueStatement': {
      const isBreak = node.type === 'BreakStatement'
      const label = node.label && (isBreak ? node.label.name : passLabel(node.label.name))
      const unlabeled = isBreak ? BREAK : CONTINUE
      const next = label ? FIRST_LABEL + context.labels.indexOf(label) : unlabeled
      return line(node, context, () => () => next)
    }
    // A function has been hoisted by its block.
    case 'FunctionDeclaration':
    case 'EmptyStatement':
      return () => NORMAL
    default:
      return refuse(node, missingFeature(node.type) ?? 'other')
  }
}

function compileDeclaration({ kind, declarations }: VariableDeclaration, context: CompileContext): Execute {
  const parts = declarations
    .filter(({ init }) => init || kind !== 'var')
    .map(({ id, init }) => {
      if (init && kind === 'const') context.guards.set(id, guardResult(init, context))
      // Compile the initialiser first: a variable is not in scope in it.
      return { value: compileOptional(init, context), store: compilePattern(id, context, kind) }
    })
  return (locals) => {
    for (const { store, value } of parts) store(locals, value(locals))
    return NORMAL
  }
}

function compileOptional(node: AnyNode | null | undefined, context: CompileContext): Evaluate {
  return node ? context.expression(node, context) : () => context.machine.noValue
}

/** Opens a scope. If a function inside may capture its variables, each pass through it needs a new frame. */
function openScope(node: AnyNode, outer: CompileContext): { context: CompileContext; hasFrame: boolean } {
  const hasFrame =
    !outer.isLegacy && descendantsOf(node, (one) => !isFunctionOrClass(one)).some(isFunctionOrClass)
  return { context: { ...outer, scope: outer.scope.inner(hasFrame) }, hasFrame }
}

/** Declares a block's functions, and returns the statements that create them. */
function hoistFunctions(statements: readonly AnyNode[], context: CompileContext): Execute[] {
  return statements.flatMap((node) => {
    if (node.type !== 'FunctionDeclaration' || !node.id) return []
    const store = compilePattern(node.id, context, 'let')
    const create = compileFunction(node, context)
    return (locals: Locals) => {
      spend(context.machine, 1, node)
      store(locals, create(locals))
      return NORMAL
    }
  })
}

function runAll(statements: readonly Execute[], locals: Locals): ReturnType<Execute> {
  for (let i = 0; i < statements.length; i++) {
    const next = (statements[i] as Execute)(locals)
    if (next !== NORMAL) return next
  }
  return NORMAL
}

function compileBlock(node: BlockStatement, outer: CompileContext): Execute {
  const { context, hasFrame } = openScope(node, outer)
  const statements = hoistFunctions(node.body, context)
  let isRuledOut = false
  for (const one of node.body) {
    if (isRuledOut) declareOnly(one, context)
    else statements.push(compileStatement(one, context))
    isRuledOut ||= isGuardedReturn(one, context)
  }
  const [only] = statements
  if (only && statements.length === 1 && !hasFrame) return only
  return (locals) => runAll(statements, hasFrame ? [locals] : locals)
}

/** Declares the names of a statement that never runs, because the block's functions may mention them. */
function declareOnly(node: AnyNode, { scope }: CompileContext): void {
  if (node.type === 'ClassDeclaration' && node.id) scope.declare(node.id, false)
  if (node.type === 'VariableDeclaration' && node.kind !== 'var')
    for (const id of declaredNames(node)) scope.declare(id, node.kind === 'const')
}

function compileLabeled(node: LabeledStatement, outer: CompileContext): Execute {
  const left = FIRST_LABEL + outer.labels.length
  const context = { ...outer, labels: [...outer.labels, node.label.name] }
  const body = compileStatement(withLabeledPass(node.body, node), context)
  return (locals) => {
    const next = body(locals)
    return next === left ? NORMAL : next
  }
}

const passLabel = (label: string): string => `pass of ${label}`

/** To continue a labeled loop is to break out of its body, so that gets a label too. */
function withLabeledPass(statement: Statement, labeled: LabeledStatement): Statement {
  if (statement.type === 'LabeledStatement')
    return { ...statement, body: withLabeledPass(statement.body, labeled) }
  const { label } = labeled
  if (!isLoop(statement) || label.name.startsWith(passLabel(''))) return statement
  const { body } = statement
  const pass = { ...label, name: passLabel(label.name) }
  return {
    ...statement,
    body: { type: 'LabeledStatement', label: pass, body, start: body.start, end: body.end },
  }
}

type Loop = WhileStatement | DoWhileStatement | ForStatement | ForInStatement | ForOfStatement

function isLoop(node: AnyNode): node is Loop {
  return /^(While|DoWhile|For|ForIn|ForOf)Statement$/.test(node.type)
}

function compileReturn(node: ReturnStatement, context: CompileContext): Execute {
  const { machine } = context
  const value = compileOptional(node.argument, context)
  return line(node, context, () => (locals) => {
    machine.returnValue = value(locals)
    return RETURN
  })
}

function compileThrow(node: ThrowStatement, context: CompileContext): Execute {
  const argument = context.expression(node.argument, context)
  return line(node, context, () => (locals) => {
    const value = argument(locals)
    const shown = isRecordValue(value) ? value.message || value : value
    const message = formatLogLine([shown], (steps) => spend(context.machine, steps, node))
    throw new Thrown(node, value, message)
  })
}

function compileIf(node: IfStatement, context: CompileContext): Execute {
  const test = context.expression(node.test, context)
  const result = guardResult(node.test, context)
  const yes: Execute = result === false ? () => NORMAL : compileStatement(node.consequent, context)
  const no: Execute =
    node.alternate && result !== true ? compileStatement(node.alternate, context) : () => NORMAL
  const trace = head([node.test], context, true)
  return (locals) => {
    trace(locals)
    return test(locals) ? yes(locals) : no(locals)
  }
}

function compileSwitch(node: SwitchStatement, outer: CompileContext): Execute {
  const discriminant = outer.expression(node.discriminant, outer)
  const trace = head([node.discriminant], outer)
  const context = { ...outer, scope: outer.scope.inner(true) }
  const functions = hoistFunctions(
    node.cases.flatMap(({ consequent }) => consequent),
    context,
  )
  const cases = node.cases.map(({ test, consequent }) => ({
    test: test && context.expression(test, context),
    body: consequent.map((one) => compileStatement(one, context)),
  }))
  const steps = node.cases.reduce((sum, { test }) => sum + (test ? countNodes(test) : 0), 0)
  const fallback = cases.findIndex(({ test }) => !test)
  return (enclosing) => {
    trace(enclosing)
    spend(context.machine, steps, node.discriminant)
    const value = discriminant(enclosing)
    spendOnComparing(context.machine, value, node.discriminant, cases.length)
    const locals = [enclosing]
    runAll(functions, locals)
    const match = cases.findIndex(({ test }) => test && test(locals) === value)
    if (match < 0 && fallback < 0) return NORMAL
    for (const { body } of cases.slice(match < 0 ? fallback : match)) {
      const next = runAll(body, locals)
      if (next !== NORMAL) return next === BREAK ? NORMAL : next
    }
    return NORMAL
  }
}

/** Lists a loop among the running ones while it runs. */
function tracked(
  node: Loop,
  machine: Machine,
  run: (locals: Locals, loop: RunningLoop) => ReturnType<Execute>,
): Execute {
  return (locals) => {
    const next = run(locals, enterLoop(machine, node))
    machine.loops.pop()
    return next
  }
}

function compileWhile(node: WhileStatement | DoWhileStatement, context: CompileContext): Execute {
  const test = context.expression(node.test, context)
  const body = compileStatement(node.body, context)
  const trace = head([node.test], context)
  const { machine } = context
  return tracked(node, machine, (locals, loop) => {
    let next = node.type === 'DoWhileStatement' ? body(locals) : NORMAL
    while (next === NORMAL || next === CONTINUE) {
      startPass(loop, machine)
      trace(locals)
      next = test(locals) ? body(locals) : BREAK
    }
    return next === BREAK ? NORMAL : next
  })
}

function compileFor(node: ForStatement, outer: CompileContext): Execute {
  const { context, hasFrame } = openScope(node, outer)
  const { init, update, start } = node
  const test: AnyNode = node.test ?? { type: 'Literal', value: true, start, end: node.body.start }
  const begin =
    init?.type === 'VariableDeclaration' ? compileDeclaration(init, context) : compileOptional(init, context)
  const condition = context.expression(test, context)
  const step = compileOptional(update, context)
  const body = compileStatement(node.body, context)
  const traceFirst = head(init ? [init, test] : [test], outer)
  const trace = head(update ? [test, update] : [test], context)
  const { machine } = context
  return tracked(node, machine, (enclosing, loop) => {
    traceFirst(enclosing)
    let locals = hasFrame ? [enclosing] : enclosing
    begin(locals)
    while (condition(locals)) {
      const next = body(locals)
      if (next === BREAK) return NORMAL
      if (next >= RETURN) return next
      if (hasFrame) locals = locals.slice()
      startPass(loop, machine)
      trace(locals)
      step(locals)
    }
    return NORMAL
  })
}

function compileForEach(node: ForOfStatement | ForInStatement, outer: CompileContext): Execute {
  const { context, hasFrame } = openScope(node, outer)
  const { left, right } = node
  const isOf = node.type === 'ForOfStatement'
  if (isOf && node.await) refuse(node, 'async')
  if (left.type === 'Identifier' && !outer.scope.find(left.name)) {
    const wrote = `${left.name} ${isOf ? 'of' : 'in'} …`
    fail(left, 'otherwise', { wrote: `(${wrote})`, write: `(const ${wrote})` })
  }
  const values = isOf ? compileIterable(right, outer) : compileKeys(right, outer)
  const store =
    left.type === 'VariableDeclaration'
      ? compilePattern(left.declarations[0]?.id ?? left, context, left.kind)
      : compilePattern(left, context)
  const body = compileStatement(node.body, context)
  const traceFirst = head([left, right], outer)
  const trace = head([left, right], context)
  const { machine } = context
  return tracked(node, machine, (enclosing, loop) => {
    traceFirst(enclosing)
    for (const value of values(enclosing)) {
      const locals = hasFrame ? [enclosing] : enclosing
      store(locals, value)
      const next = body(locals)
      if (next === BREAK) return NORMAL
      if (next >= RETURN) return next
      startPass(loop, machine)
      trace(locals)
    }
    return NORMAL
  })
}

/** Compiles what a `for…of` visits. The loop sees the entries that are added and deleted while it runs. */
function compileIterable(node: AnyNode, context: CompileContext): (locals: Locals) => Iterable<Value> {
  const callee = node.type === 'CallExpression' && node.arguments.length === 0 ? node.callee : null
  if (callee?.type === 'MemberExpression' && !callee.computed && callee.property.type === 'Identifier') {
    const { name } = callee.property
    // Anywhere else, these methods return a copy.
    if (callee.object.type !== 'Super' && (name === 'keys' || name === 'values' || name === 'entries')) {
      const object = compileOwner(callee, context)
      return (locals) => {
        const owner = object(locals)
        if (isList(owner) || isCollection(owner)) return owner[name]()
        return expectIterable(callOwnMethod(owner, name, context.machine, node), node)
      }
    }
  }
  const value = context.expression(node, context)
  return (locals) => expectIterable(value(locals), node)
}

/** Compiles what a `for…in` visits. A key that is deleted before its turn is skipped. */
function compileKeys(node: AnyNode, context: CompileContext): (locals: Locals) => Iterable<Value> {
  const object = context.expression(node, context)
  return function* (locals) {
    const owner = object(locals)
    const entries = fieldsOf(owner) ?? Object(owner)
    for (const key of keysOf(owner, context.machine, node)) if (Object.hasOwn(entries, key)) yield key
  }
}

/** Wraps a statement so that it consumes fuel and notifies the line listener. */
function line(node: AnyNode, context: CompileContext, compile: () => Execute): Execute {
  const { machine, onStep } = context
  // Capture the scope first, without the variables that the statement declares.
  const trace = onStep && head([node], context)
  const act = compile()
  // A shortcut for the hot path, which saves a call for each line.
  if (!trace) {
    const steps = countNodes(node)
    return (locals) => {
      spend(machine, steps, node)
      return act(locals)
    }
  }
  return (locals) => {
    trace(locals)
    return act(locals)
  }
}

/** Returns the fuel charge and listener call that precede a line, or each test of a loop. */
function head(
  parts: readonly AnyNode[],
  context: CompileContext,
  isCondition = false,
): (locals: Locals) => void {
  const { machine, onStep, routine, routineDepth, scope } = context
  const steps = parts.reduce((sum, part) => sum + countNodes(part), 0)
  const at = { start: parts[0]?.start ?? 0, end: parts.at(-1)?.end ?? 0 }
  if (!onStep) return () => spend(machine, steps, at)
  const names = scope.visible()
  return (locals) => {
    spend(machine, steps, at)
    onStep({ at, machine, routine, routineDepth, names, locals, depth: scope.depth, isCondition })
  }
}
