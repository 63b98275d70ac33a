/** Runs one call again and again, with one number raised by 1, to see where that number ends up. */
import { entryFor } from '../../core/records/round-details.ts'
import type { LineListener } from '../compile-context.ts'
import type { Machine } from '../machine.ts'
import { type AnyNode, descendantsOf } from '../parse.ts'
import { compile } from '../program.ts'
import { tryCall } from '../replay-call.ts'
import { SPECIAL_GLOBALS } from '../script-api.ts'
import { scriptProtocol } from '../script-protocol.ts'
import { type MemberTable, numbersFor, tablesIn, tablesOf } from './member-tables.ts'
import { type CallToExplain, copyCall } from './trials.ts'

export interface ValueTrial {
  /** The evaluations that gave the watched value. */
  readonly sources: { readonly node: AnyNode; readonly step: number }[]
  /** What the variables held before and after the call, and what it sent. */
  before: readonly MemberTable[]
  after: readonly MemberTable[]
  sent: readonly MemberTable[]
  /** What `memberList` held for the member after the call. */
  entry?: unknown
  /** The first step that changed what the variables hold for the member. */
  changedAt: number | null
}

/** Returns a function that runs the call with one of the sources raised, or null if the script does not compile. */
export function prepareValueTrials(
  { text, base, call, env, copyState }: CallToExplain,
  member: number,
  watched?: number,
): ((raised?: number) => ValueTrial) | null {
  let trial: ValueTrial
  let raised: number | undefined
  let step = -1
  let machine: Machine | null = null
  let passedOn: ReadonlySet<unknown> | undefined

  const observe = (): void => {
    trial.after = tablesOf(machine?.globals, env.nodes)
    if (step < 0) trial.before = trial.after
    if (String(numbersFor(trial.after, member)) !== String(numbersFor(trial.before, member)))
      trial.changedAt ??= step
  }
  const listener: LineListener = {
    step(moment) {
      machine = moment.machine
      if (raised === undefined && trial.changedAt === null) observe()
      step++
    },
    wrapExpression(node, evaluate, context) {
      passedOn ??= findPassedOn(context.tree)
      if (watched === undefined || passedOn.has(node)) return evaluate
      return (locals) => {
        const value = evaluate(locals)
        if (value !== watched) return value
        trial.sources.push({ node, step })
        return trial.sources.length - 1 === raised ? watched + 1 : value
      }
    },
  }

  const compiled = compile(text, base, listener)
  if (!compiled.ok) return null
  const protocol = scriptProtocol(compiled.program, base)
  return (source) => {
    trial = { sources: [], before: [], after: [], sent: [], changedAt: null }
    raised = source
    step = -1
    tryCall(protocol, copyCall(call), copyState(), env)
    observe()
    trial.sent = (machine?.outgoing ?? []).flatMap(({ body }) => tablesIn(body, env.nodes))
    trial.entry = entryFor(machine?.globals[compiled.program.names.indexOf(SPECIAL_GLOBALS.stamps)], member)
    return trial
  }
}

/** Naming or returning a value does not yet give it to a member. */
function findPassedOn(tree: AnyNode): ReadonlySet<unknown> {
  return new Set(
    descendantsOf(tree).map((node) => {
      if (node.type === 'VariableDeclarator') return node.init
      if (node.type === 'ArrowFunctionExpression') return node.body
      return node.type === 'ReturnStatement' ? node.argument : null
    }),
  )
}
