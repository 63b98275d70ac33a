/** Process faults: kill, restart, crash, freeze, slow, leave, join, conflict and remove. */
import { type Action, type Fault, FOR_TICKS, fault, memberField, NODE_FIELD } from '../core/actions/fault.ts'
import { choice, number, onOrOff } from '../core/parameters/parameter.ts'

export const PROCESS_FAULTS: readonly Fault[] = [
  // Ends the process at once: its worker is terminated and messages in flight to it are lost.
  fault({
    kind: 'kill',
    targetKind: 'node',
    fields: [NODE_FIELD],
    category: 'process',
    change: ({ node }) => ({ does: 'kill', node }),
    ends: endsFreeze,
  }),
  // Replaces the process. By default it starts empty and joins through its seeds; with `memory` it resumes
  // from the old state, as if that had been kept on disk. A protocol that does keep it there always resumes.
  fault({
    kind: 'restart',
    targetKind: 'node',
    fields: [NODE_FIELD, onOrOff('memory', { default: false })],
    category: 'process',
    change: ({ node, memory }) => ({ does: 'restart', node, memory }),
    ends: endsFreeze,
  }),
  // Ends the process by throwing a real exception in its worker.
  fault({
    kind: 'crash',
    targetKind: 'node',
    fields: [NODE_FIELD],
    category: 'process',
    change: ({ node }) => ({ does: 'crash', node }),
    ends: endsFreeze,
  }),
  // Pauses the process, like SIGSTOP, a long GC pause or a closed laptop. Messages queue in its port. On
  // resuming, its overdue timers run before it reads them.
  fault({
    kind: 'freeze',
    targetKind: 'node',
    fields: [NODE_FIELD, FOR_TICKS],
    category: 'process',
    change: ({ node, forTicks }) => ({ does: 'freeze', node, forTicks }),
    ends: endsFreeze,
  }),
  // Resumes a frozen process.
  fault({
    kind: 'thaw',
    targetKind: 'node',
    fields: [NODE_FIELD],
    category: 'process',
    change: ({ node }) => ({ does: 'thaw', node }),
    ends: endsFreeze,
  }),
  // An overloaded node runs only on every `every`-th tick; its messages and rounds wait until then.
  fault({
    kind: 'slow',
    targetKind: 'node',
    fields: [
      NODE_FIELD,
      number('every', { unit: 'ticks', default: 10, minimum: 1, maximum: 1000 }),
      FOR_TICKS,
    ],
    category: 'slowdown',
    node: ({ node }) => node,
    every: ({ every }) => every,
    ends: ({ node }, earlier, of) => of.category === 'slowdown' && earlier.node === node,
  }),
  // Graceful leave: the process sends its protocol's leave messages, if any, and exits.
  fault({
    kind: 'leave',
    targetKind: 'node',
    fields: [NODE_FIELD],
    category: 'process',
    change: ({ node }) => ({ does: 'leave', node }),
  }),
  // A new process joins, knowing only `through`. If this is the node's first action it is absent until then,
  // unless `running` is set: then an operator tells the running node to join.
  fault({
    kind: 'join',
    targetKind: 'cluster',
    fields: [NODE_FIELD, memberField('through'), onOrOff('running', { default: false, rare: true })],
    apart: ['node', 'through'],
    newcomer: 'node',
    category: 'process',
    change: ({ node, through, running }) => ({ does: 'join', node, through, running }),
  }),
  // Starts a process with a copied configuration, so that it claims another member's name or address.
  // Protocols that identify members by node index ignore the claim.
  fault({
    kind: 'conflict',
    targetKind: 'cluster',
    fields: [
      NODE_FIELD,
      memberField('other'),
      choice('shared', ['name', 'address'], { default: 'name' }),
      onOrOff('running', { default: false, rare: true }),
    ],
    apart: ['node', 'other'],
    newcomer: 'node',
    category: 'process',
    change: ({ node, other, shared }) => ({ does: 'impersonate', node, as: { [shared]: other } }),
    ends: endsFreeze,
  }),
  // An operator tells one member to remove another: Serf's force-leave, Cassandra's removenode, Redis's
  // CLUSTER FORGET. The effect depends on the protocol.
  fault({
    kind: 'remove',
    targetKind: 'node',
    fields: [NODE_FIELD, memberField('by')],
    apart: ['node', 'by'],
    category: 'process',
    change: ({ node, by }) => ({ does: 'remove', node: by, member: node }),
  }),
]

/** A process fault ends the node's earlier freeze. */
function endsFreeze({ node }: { readonly node: number }, earlier: Action, of: Fault): boolean {
  return of.category === 'process' && earlier.node === node
}
