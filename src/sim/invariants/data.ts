/** Invariants of the protocols that spread data: anti-entropy and push-sum. They hold under any faults. */
import { ABSENT } from '../core/members/belief.ts'
import { entryIn, KEYS, MAX_CELLS, startingValue, TOMBSTONE } from '../core/members/node-table.ts'
import { LINK_COPY, MANUAL_COPY } from '../core/records/event.ts'
import type { EventListener } from '../trace/reader.ts'
import { assertAt, type FinishedRun, faultScheduleOf, type Invariant, visitEvents } from './invariant.ts'

/** One call of a node's protocol, and what it did to the node's cells. */
interface Step {
  readonly kind: 'up' | 'wake' | 'deliver'
  readonly tick: number
  readonly node: number
  /** The message that was read, as `sender/seq`. */
  readonly message: string | null
  /** For a start: the cells with which the node's last process ended. */
  readonly before: readonly number[]
  readonly after: number[]
  readonly sent: { readonly message: string; readonly isCopy: boolean }[]
}

const noCells = (): number[] => Array.from({ length: MAX_CELLS }, () => ABSENT)

/** Reports each step once it is complete, and in order with it the events that belong to no step. */
function visitSteps(
  run: FinishedRun,
  onStep: (step: Step) => void,
  others: Pick<EventListener, 'down' | 'drop' | 'copied'> = {},
): void {
  const cells = Array.from({ length: run.scenario.nodes }, noCells)
  /** The same, but without the processes that never ran. */
  const ended = [...cells]
  let step: Step | null = null
  const finish = (): void => {
    // A start without cells leaves nothing to check. The process may have ended before it ever ran.
    if (step && (step.kind !== 'up' || step.after.some((cell) => cell !== ABSENT))) {
      ended[step.node] = step.after
      onStep(step)
    }
    if (step) cells[step.node] = step.after
    step = null
  }
  const begin = (kind: Step['kind'], tick: number, node: number, message: string | null): void => {
    finish()
    const before = (kind === 'up' ? ended : cells)[node] as number[]
    step = { kind, tick, node, message, before, after: kind === 'up' ? noCells() : [...before], sent: [] }
  }
  const between =
    <Args extends unknown[]>(listener?: (...args: Args) => void) =>
    (...args: Args): void => {
      finish()
      listener?.(...args)
    }
  visitEvents(run, {
    up: (tick, node) => begin('up', tick, node, null),
    wake: (tick, node) => begin('wake', tick, node, null),
    deliver: (tick, from, seq, to) => begin('deliver', tick, to, `${from}/${seq}`),
    cell(_tick, _node, cell, value) {
      if (step) step.after[cell] = value
    },
    send: (_tick, from, seq) => step?.sent.push({ message: `${from}/${seq}`, isCopy: seq >= LINK_COPY }),
    down: between(others.down),
    drop: between(others.drop),
    copied: between(others.copied),
  })
  finish()
}

// Anti-entropy.

const newerVersionWins: Invariant = {
  name: 'newest',
  sentence: 'an entry is only replaced by a newer version, and only a tombstone past its time is dropped',
  protocols: ['anti-entropy'],
  check(run) {
    const { clockOf } = faultScheduleOf(run)
    const tombstoneMs = Number(run.scenario.params.tombstoneMs)
    visitSteps(run, ({ kind, tick, node, before, after }) => {
      if (kind === 'up') return
      for (const [key, name] of KEYS.entries()) {
        const [old, now] = [entryIn(before, key), entryIn(after, key)]
        if (now.version > old.version || (now.version === old.version && now.value === old.value)) continue
        const isExpired = old.value === TOMBSTONE && old.version < clockOf(node).at(tick) - tombstoneMs
        assertAt(
          isExpired && now.version === ABSENT && now.value === ABSENT,
          tick,
          () => `${node} replaces version ${old.version} of ${name} with ${now.version}`,
        )
      }
    })
  },
}

const entryHasSource: Invariant = {
  name: 'written',
  sentence: 'every entry was written by a client at that node, or held by the sender of the message',
  protocols: ['anti-entropy'],
  check(run) {
    // Node 0 starts with a = 1.
    const writes = new Set(['0/0/0/1'])
    for (const { action, fault } of faultScheduleOf(run).activeFaults) {
      const change = fault.category === 'process' ? fault.change(action) : null
      if (change?.does === 'write')
        writes.add(`${action.at}/${change.node}/${change.key}/${change.value ?? TOMBSTONE}`)
    }
    const heldWhenSent = new Map<string | null, readonly number[]>()
    const check = ({ kind, tick, node, message, before, after, sent }: Step): void => {
      for (const one of sent) heldWhenSent.set(one.message, after)
      for (const [key, name] of KEYS.entries()) {
        const { value, version } = entryIn(after, key)
        const isIn = (cells: readonly number[] = []): boolean =>
          entryIn(cells, key).value === value && entryIn(cells, key).version === version
        if (value === ABSENT || isIn(before)) continue
        assertAt(
          kind === 'deliver'
            ? isIn(heldWhenSent.get(message))
            : writes.has(`${tick}/${node}/${key}/${value}`),
          tick,
          () => `${node} invents ${name} = ${value}`,
        )
      }
    }
    visitSteps(run, check, {
      copied: (_tick, from, seq) =>
        heldWhenSent.set(`${from}/${seq}`, heldWhenSent.get(`${from}/${seq - MANUAL_COPY}`) ?? []),
    })
  },
}

// Push-sum.

/** Additions round, so totals match only to about this share of their size. */
const TOLERANCE = 1e-9

const massConserved: Invariant = {
  name: 'conserved',
  sentence:
    'the sums and the weights at the nodes and in flight keep their totals, apart from what faults lose or add',
  protocols: ['push-sum'],
  check(run) {
    for (const [cell, name] of ['sum', 'weight'].entries()) {
      /** By node or message. */
      const amounts = new Map<number | string | null, number>()
      let expected = 0
      const add = (holder: number | string, amount: number): void => {
        amounts.set(holder, amount)
        expected += amount
      }
      const lose = (holder: number | string): void => {
        expected -= amounts.get(holder) ?? 0
        amounts.delete(holder)
      }
      const check = ({ kind, tick, node, message, before, after, sent }: Step): void => {
        const [old, now] = [before[cell] as number, after[cell] as number]
        // A node starts with its own value, or resumes with what it had.
        const first = cell === 0 ? startingValue(node) : 1
        if (kind === 'up') add(node, now === old ? old : first)
        amounts.set(node, now)
        amounts.delete(message)
        // The trace has no message bodies. A message must carry as much as its sender keeps.
        for (const one of sent) {
          if (one.isCopy) add(one.message, now)
          else amounts.set(one.message, now)
        }
        let total = 0
        for (const amount of amounts.values()) total += amount
        assertAt(
          Math.abs(total - expected) <= TOLERANCE * Math.max(1, expected),
          tick,
          () => `${node} changes the total ${name} from ${expected} to ${total}`,
        )
      }
      visitSteps(run, check, {
        down: (_tick, node) => lose(node),
        drop: (_tick, from, seq) => lose(`${from}/${seq}`),
        copied: (_tick, from, seq) => add(`${from}/${seq}`, amounts.get(`${from}/${seq - MANUAL_COPY}`) ?? 0),
      })
    }
  },
}

const estimatesInRange: Invariant = {
  name: 'bounded',
  sentence: 'every estimate lies between the smallest and the largest starting value',
  protocols: ['push-sum'],
  check(run) {
    const values = Array.from({ length: run.scenario.nodes }, (_, node) => startingValue(node))
    const [min, max] = [Math.min(...values) - TOLERANCE, Math.max(...values) + TOLERANCE]
    visitSteps(run, ({ tick, node, after: [sum = ABSENT, weight = ABSENT] }) =>
      assertAt(
        weight > 0 && sum / weight >= min && sum / weight <= max,
        tick,
        () => `${node} estimates ${sum} / ${weight}`,
      ),
    )
  },
}

export const DATA_INVARIANTS = [newerVersionWins, entryHasSource, massConserved, estimatesInRange]
