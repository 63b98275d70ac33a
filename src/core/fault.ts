import type { Action, ActionSpan } from './action.ts'
import type { Dice } from './dice.ts'
import { choice, type NumberParameter, number, type Parameter, type Read } from './parameter.ts'
import type { Transport } from './protocol.ts'

/**
 * A fault is data and one pure function: it answers one question, and nothing else of the run asks it anything. Its
 * action's fields are declared as parameters are. An action that has the field `forTicks` lasts: it is in force for so
 * many ticks, or, with 0, until another ends it.
 */
export type Fault<Fields extends AnyFields = AnyFields> = Declared<Fields> &
  (
    | LifeFault<ActionOf<Fields>>
    | PaceFault<ActionOf<Fields>>
    | ClockFault<ActionOf<Fields>>
    | PassageFault<ActionOf<Fields>>
    | DelayFault<ActionOf<Fields>>
    | CopyFault<ActionOf<Fields>>
    | ContentFault<ActionOf<Fields>>
    | FlightFault<ActionOf<Fields>>
    | Remedy
  )

type AnyFields = readonly Parameter[]

/** An action that asks for a fault with these fields. */
export type ActionOf<Fields extends AnyFields> = Pick<Action, 'at' | 'kind'> & Read<Fields>

/** Declares a fault, so that its functions know the fields of its action by their names and kinds. */
export function fault<Fields extends AnyFields>(declared: Fault<Fields>): Fault {
  return declared
}

interface Declared<Fields extends AnyFields> {
  readonly kind: string
  /** What a person points at to do it. */
  readonly strikes: 'node' | 'link' | 'message' | 'cluster'
  readonly fields: Fields
  /** Two fields that must differ. */
  readonly apart?: readonly [string, string]
  /** Two fields of which the first must not be larger. */
  readonly ordered?: readonly [string, string]
  /** Whether what it does changes while it lasts. The page then asks it anew at each tick, and runs it anew when its end moves. */
  readonly unfolds?: boolean
  /** The field that may name a node which is not there yet: the next one. */
  readonly newcomer?: string
  /** Whether its action ends another's that began before it. */
  ends?(action: ActionOf<Fields>, earlier: Action, of: Fault): boolean
}

/** Is the process there? */
interface LifeFault<Asked> {
  readonly question: 'life'
  change(action: Asked): ProcessChange
}

/** Which ticks does the node use? Every so many. */
interface PaceFault<Asked> {
  readonly question: 'pace'
  node(action: Asked): number
  every(action: Asked): number
}

/** How far ahead of the true time is the node's wall clock, `elapsedMs` after the fault began? */
interface ClockFault<Asked> {
  readonly question: 'clock'
  node(action: Asked): number
  aheadMs(action: Asked, elapsedMs: number): number
  /** By how many thousandths its monotonic clock runs too fast; left out, that one is right. */
  drift?(action: Asked): number
}

/** Does the message get through? */
interface PassageFault<Asked> {
  readonly question: 'passage'
  passes(span: ActionSpan<Asked>, flight: FlightPlan, dice: Dice): boolean
}

/** How many ticks is the message under way? Null leaves it as it is. */
interface DelayFault<Asked> {
  readonly question: 'delay'
  ticks(span: ActionSpan<Asked>, flight: FlightPlan, dice: Dice): number | null
  /** The bounds of what it answers, where `most` is the longest that a message takes without it. */
  least(action: Asked): number
  most(action: Asked, most: number): number
}

/** Does the message come twice? */
interface CopyFault<Asked> {
  readonly question: 'copies'
  doubles(span: ActionSpan<Asked>, flight: FlightPlan, dice: Dice): boolean
}

/** Is one bit of what the message says turned over? */
interface ContentFault<Asked> {
  readonly question: 'content'
  garbles(span: ActionSpan<Asked>, flight: FlightPlan, dice: Dice): boolean
}

/** What is done to one message under way? */
interface FlightFault<Asked> {
  readonly question: 'flight'
  touch(action: Asked): Touch
}

/** It only ends others. */
interface Remedy {
  readonly question: 'none'
}

/** What becomes of a process. */
export type ProcessChange =
  | { readonly does: 'kill' | 'crash' | 'leave' | 'thaw'; readonly node: number }
  /** Of a node that runs it takes the place; with `memory` it goes on from what the last process left behind. */
  | { readonly does: 'restart'; readonly node: number; readonly memory: boolean }
  /** A new process knows one member only; one that runs asks that member for its list, as an operator tells it to. */
  | { readonly does: 'join'; readonly node: number; readonly through: number; readonly running?: boolean }
  /** A new process with something of another member's, in place of its own if one runs. */
  | { readonly does: 'pose'; readonly node: number; readonly as: Guise }
  | { readonly does: 'freeze'; readonly node: number; readonly forTicks: number }
  /** An operator tells a node that runs that a member is gone for good. */
  | { readonly does: 'remove'; readonly node: number; readonly member: number }

/** What the configuration of a process says wrongly: that it is called, or is to be reached, as another member is. */
export interface Guise {
  readonly name?: number
  readonly address?: number
}

/** A message as a link sees it, before it travels. */
export interface FlightPlan {
  readonly from: number
  readonly to: number
  readonly seq: number
  /** Index into the protocol's kinds of messages. */
  readonly kind: number
  readonly sentTick: number
  readonly transport: Transport
  /** How long it would be under way. */
  readonly ticks: number
  /** The scenario's. */
  readonly seed: number
}

/** What is done to a message under way; it is named by its sender and number. */
export type Touch = { readonly from: number; readonly seq: number } & (
  | { readonly does: 'drop' }
  | { readonly does: 'delay'; readonly ticks: number }
  | { readonly does: 'deliver' }
  | { readonly does: 'duplicate'; readonly ticks: number }
  | { readonly does: 'flip'; readonly subject: number; readonly bit: number }
)

/** A field that names a member. */
export function memberField<Name extends string>(name: Name): NumberParameter<Name> {
  return number(name, { unit: 'member', default: 0, minimum: 0, maximum: 0 })
}

/** The field that names the node a fault strikes. */
export const NODE_FIELD = memberField('node')

/** A span longer than any run. */
const LONGEST_TICKS = 1_000_000_000

/** How long a fault is in force; 0 until something ends it. */
export const FOR_TICKS = number('forTicks', { unit: 'ticks', default: 0, minimum: 0, maximum: LONGEST_TICKS })

const TRANSPORTS = ['both', 'datagrams', 'streams'] as const

/** What a fault of links strikes, by how it travels; a fault without this field strikes both. */
export function transportField(usual: (typeof TRANSPORTS)[number]) {
  return choice('transport', TRANSPORTS, { default: usual, rare: true })
}

/** Whether an action strikes what travels so. */
export function strikesTransport(action: Action, transport: Transport): boolean {
  const { transport: struck = 'both' } = action
  return struck === 'both' || struck === `${transport}s`
}

/** Whether a fault lasts. */
export function isSpan(fault: Fault): boolean {
  return fault.fields.some(({ name }) => name === FOR_TICKS.name)
}
