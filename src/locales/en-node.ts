/** What the page says about single nodes and their member lists, in English. */
import type { Format } from './format.ts'
import { nodeName } from './node-name.ts'

export const enNode = ({ number, plural }: Format) => ({
  observer: {
    see: (node: number): string => `View as ${nodeName(node)}`,
    seeTitle: 'Show the cluster as this node sees it (E)',
    heading: (node: number): string => `Viewing as ${nodeName(node)}`,
    text: 'Bodies and rings show what it believes. Where it is wrong, a small badge shows the actual state.',
    ended: 'This process has ended and has no beliefs.',
    mistaken: (count: number): string =>
      count === 0
        ? 'All its beliefs are correct.'
        : `It is wrong about ${number(count)} ${plural(count, 'member', 'members')}.`,
    stop: 'Show the actual state',
  },
  node: {
    worker: (name: string): string => `worker ${name}`,
    clock: (time: string): string => `clock: ${time}`,
    actions: (node: number): string => `Actions for ${nodeName(node)}`,
    more: 'More',
    close: 'Close the member list',
    holders: {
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
  /** One line about what the pointer or the keyboard is at. */
  tips: {
    body: (name: string, state: string): string => `${name}: ${state}`,
    ring: (name: string, opinions: readonly string[]): string =>
      opinions.length === 0 ? `No other node is running` : `${name}’s ring: ${opinions.join(', ')}`,
    message: (kind: string, from: string, to: string): string =>
      `${from} → ${to}: ${kind}. Click to open it.`,
  },
  faultOn: (fault: string, node: number): string => `${fault} ${nodeName(node)}`,
  message: {
    sent: (kind: string, ago: string, bytes: number): string =>
      `${kind}, sent ${ago} ago, ${number(bytes)} ${plural(bytes, 'byte', 'bytes')}`,
    carries: 'in the message',
    held: (receiver: string): string => `${receiver} holds`,
    isNew: '▲ new',
    empty: 'It carries no entries.',
    actions: 'Actions',
  },
  members: {
    heading: 'Member list',
    caption: (observer: number, time: string): string => `what ${nodeName(observer)} believes at ${time}`,
    member: 'member',
    none: '–',
    ended: 'This process has ended and has no beliefs.',
    follow: (member: number, stamp: string): string => `Follow ${nodeName(member)}’s ${stamp}`,
    followTitle: 'Follow it through the cluster',
  },
  twin: {
    caption: 'All nodes: actual state, and what the others believe',
    node: 'node',
    truth: 'actual state',
    ages: 'age at the others',
    actions: 'action',
    range: (least: string, most: string): string => (least === most ? least : `${least} – ${most}`),
    select: (node: number): string => `Show ${nodeName(node)}’s member list`,
  },
})
