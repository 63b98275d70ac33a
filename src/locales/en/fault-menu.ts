/** The fault menu, its forms and the timeline of scheduled faults, in English. */
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const enFaultMenu = ({ plural, number }: Format) => {
  return {
    /** Dialog headings, by the kind of target. */
    headings: {
      link: (from: number, to: number): string => `Link ${nodeName(from)} – ${nodeName(to)}`,
      message: (from: number, to: number): string => `Message ${nodeName(from)} → ${nodeName(to)}`,
      cluster: 'The whole cluster',
      scheduled: 'Scheduled',
    },
    crashNotice: (nodes: readonly number[], message: string): string => {
      const [first = 0, last = first] = [nodes[0], nodes.at(-1)]
      const who =
        first === last
          ? nodeName(first)
          : `A worker with ${number(nodes.length)} nodes (${nodeName(first)} to ${nodeName(last)})`
      return `${who} crashed (${message}). The other nodes keep running.`
    },
    inForce: {
      label: 'Faults in force',
      count: (count: number): string => `${number(count)} ${plural(count, 'fault', 'faults')}`,
      toCome: (count: number): string => `${number(count)} to come`,
      coming: 'Still to come',
      andMore: (count: number): string => `and ${number(count)} more`,
      removeComing: (count: number): string => (count === 1 ? 'Remove it' : 'Remove them'),
      restart: 'Restart',
      resume: 'Resume',
      split: 'Split',
      splitTitle: 'Partition the running nodes into two halves',
      heal: 'Heal',
      healAll: 'Heal all links',
      correct: 'Correct',
      speedUp: 'Full speed',
    },
    lanes: {
      label: 'Scheduled',
      at: (what: string, when: string): string => `${what}, ${when}`,
      whenOpen: (from: string): string => `from ${from} on`,
      keys: 'Left and right move it by one round; with Shift they move its end, with Alt its start. Up and down select another. Delete removes it, Enter shows more.',
      repeated: (name: string, count: number): string => `${name} ×${number(count)}`,
      alike: (name: string, count: number): string => `${name}: ${number(count)} nodes`,
      many: (count: number, when: string): string => `${number(count)} actions in ${when}: show all`,
      fewer: 'Show fewer lanes',
    },
    menu: {
      moreFor: (node: number): string => `More actions for ${nodeName(node)}`,
      more: (name: string): string => `${name} …`,
      adjust: (name: string): string => `${name}: options and time`,
      how: 'Click a fault to apply it now. The button beside it sets the options and the round.',
      nothing: 'Nothing to do here right now.',
      back: 'Back',
      change: (what: string): string => `Change to: ${what}`,
      remove: 'Remove',
      removeThis: (what: string): string => `Remove: ${what}`,
      scheduledCount: (count: number): string => `Scheduled faults (${number(count)})`,
      scheduledDoes: 'Change, move or remove them.',
      nothingScheduled: 'Nothing is scheduled.',
    },
    pick: {
      label: 'What to break',
      kinds: { node: 'Node', link: 'Link', message: 'Message', cluster: 'Cluster' },
      node: 'Node',
      from: 'Between',
      to: 'and',
      message: 'Message',
      noMessage:
        'No message is in flight. To drop one that has arrived, press Lose this message at its step.',
      /** `left` is the time until it arrives; null once it has. */
      messageOf: (kind: string, from: number, to: number, left: string | null): string =>
        `${nodeName(from)} → ${nodeName(to)}: ${kind}, ${left === null ? 'arrived, not yet read' : `arrives in ${left}`}`,
      truths: { up: 'up', frozen: 'paused', down: 'down' },
    },
    form: {
      when: 'Round',
      now: 'now',
      whenHint: 'Leave empty for now. You can move it later on the timeline.',
      newNode: (node: number): string => `${nodeName(node)} (new)`,
      sideA: 'A',
      sideB: 'B',
      firstHalf: 'First half',
      everyOther: 'Every other',
      invert: 'Invert',
    },
    storm: {
      name: 'Fault storm',
      brief: 'Many faults, drawn from one random seed.',
      does: (duration: string): string => `Random faults for the next ${duration}.`,
      expect: 'When it is over, watch whether the cluster recovers by itself.',
      intensity: 'Intensity',
      intensities: { breeze: 'Light', gale: 'Strong', hurricane: 'Extreme' },
      start: 'Start the storm',
    },
    cutting: {
      label: 'Partition the cluster',
      open: 'Draw the partition in the graph',
      draw: 'Draw a line through the cluster, or select the nodes of side A.',
      nobody: 'One side has no nodes.',
      partition: 'Partition',
      again: 'Draw again',
      cancel: 'Cancel',
    },
    undo: (what: string): string => `Undo: ${what}`,
    redo: (what: string | null): string => (what === null ? 'Redo' : `Redo: ${what}`),
    nothingToUndo: 'No earlier change',
    undoBranch: 'Undo: back to the previous run',
    undoEdit: (what: string): string => `Undo the change to: ${what}`,
    undoRemoval: (what: string): string => `Undo: restore ${what}`,
  }
}
