/** Details of a node or a message, in English. */
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const enNode = ({ number, plural }: Format) => ({
  node: {
    actions: (node: number): string => `Actions for ${nodeName(node)}`,
    more: 'More',
    details: 'Details',
    /** Short for “seed node”, below the node’s name. */
    seed: 'seed',
    seeds: (names: string): string => `Seed nodes, whose addresses it started with: ${names}.`,
    worker: {
      own: (name: string): string => `While it is up, it runs in a Web Worker of its own, named “${name}”.`,
      shared: (name: string): string => `The nodes ${name} share one Web Worker.`,
      large: 'It shares a Web Worker with many other nodes.',
      preview: 'To open quickly, a run may spend its first moments in a single worker.',
    },
    address: 'Made-up address',
    close: 'Close the member list',
    entries: {
      heading: (node: number): string => `What the others hold for ${nodeName(node)}`,
      rule: {
        timestamp: (timeout: string): string =>
          `An entry goes stale ${timeout} after its timestamp (T_fail).`,
        heartbeat: (timeout: string): string =>
          `An entry goes stale ${timeout} after its heartbeat last increased (T_fail).`,
      },
      runOn: 'Run to the next event',
    },
  },
  faultOn: (fault: string, node: number): string => `${fault} ${nodeName(node)}`,
  message: {
    sent: (kind: string, ago: string, bytes: number): string =>
      `${kind}, sent ${ago} ago, ${number(bytes)} ${plural(bytes, 'byte', 'bytes')}`,
    carries: 'in the message',
    held: (receiver: string): string => `${receiver} holds`,
    isNew: '▲ new',
    empty: 'It carries no entries.',
    opaque: 'A script sent it, and its content is not a member list.',
    actions: 'Actions',
  },
  members: {
    held: (node: number): string => `${nodeName(node)}’s copy of n0’s rumour`,
    caption: (observer: number, time: string): string => `what ${nodeName(observer)} believes at ${time}`,
    /** For a node whose clock is wrong. */
    captionByClock: (observer: number, time: string): string =>
      `what ${nodeName(observer)} believes; its clock says ${time}`,
    member: 'member',
    none: '–',
    follow: (member: number, stamp: string): string => `Follow ${nodeName(member)}’s ${stamp}`,
    followTitle: 'Follow it through the cluster',
  },
  tableView: {
    caption: 'All nodes: actual state, and what the others believe',
    node: 'node',
    truth: 'actual state',
    ages: 'age at the others',
    actions: 'action',
    range: (least: string, most: string): string => (least === most ? least : `${least} – ${most}`),
    select: (node: number): string => `Show ${nodeName(node)}’s member list`,
  },
})

export const enSwim = ({ number, plural }: Format) => ({
  healthy: 'local health: good',
  slow: (score: number): string => `local health: degraded, timeouts ×${number(score + 1)}`,
  confirmed: (count: number): string => `confirmed by ${number(count)} ${plural(count, 'other', 'others')}`,
  conflict: 'conflict',
})
