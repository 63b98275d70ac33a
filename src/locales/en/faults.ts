/** Names, descriptions and fields of the faults, in English. */
import type { Action } from '../../sim/core/actions/fault.ts'
import { nodeLabel, withLabels } from '../fault-labels.ts'
import type { Format } from '../format.ts'
import { linkEndpoints, nodeName } from '../node-name.ts'
import type { ByName, FaultEntry, FaultText, ParameterText } from '../types.ts'

/** A set of members as the action writes it; the empty string means all. */
function membersLabel(members: unknown): string {
  return members === '' ? 'all' : `n${members}`
}

/** The links that an action affects, as a suffix for its label. */
function linksLabel({ from, to }: Action): string {
  const pair = linkEndpoints(from, to)
  if (pair) return ` between ${pair.map(nodeName).join(' and ')}`
  return from === '' && to === '' ? '' : ` from ${membersLabel(from)} to ${membersLabel(to)}`
}

/** The transport that is cut, unless both are. */
function transportLabel(transport: unknown): string {
  return transport === 'datagrams' ? ' (UDP only)' : transport === 'streams' ? ' (TCP only)' : ''
}

function messageLabel({ from }: Action): string {
  return `${nodeLabel(from)}’s message`
}

/** The suffix of the default label, for faults without an `of`. */
function targetLabel(action: Action): string {
  if (action.node !== undefined) return ` ${nodeLabel(action.node)}`
  if (action.seq !== undefined) return `: ${messageLabel(action)}`
  if (action.members !== undefined) return `: ${membersLabel(action.members)}`
  return action.from === undefined ? '' : linksLabel(action)
}

/** By fault kind. */
const FAULTS: ByName<FaultEntry> = {
  kill: {
    name: 'Kill',
    does: 'The process ends at once, without a message.',
    expect: 'The others can detect it only from its silence.',
  },
  restart: {
    name: 'Restart',
    does: 'A new process takes its place.',
    expect:
      'It knows only its seed nodes, unless it keeps its state, as Redis always does. The others have to hear from it again.',
    of: (action) => `Restart ${nodeLabel(action.node)}${action.memory ? ' with its state' : ''}`,
  },
  crash: {
    name: 'Crash',
    does: 'Its worker throws a real exception.',
    expect: 'The same as after a kill.',
  },
  freeze: {
    name: 'Pause process',
    does: 'The process pauses, as in a long garbage collection. Incoming messages queue up.',
    expect:
      'The others believe it failed. When it resumes, it may believe the same of them until it has read the queued messages.',
  },
  thaw: {
    name: 'Resume',
    does: 'A paused process resumes.',
    expect: 'It checks its clock first, then reads the queued messages.',
  },
  slow: {
    name: 'Slow down',
    does: 'The node gets to run that many times less often.',
    expect:
      'Its replies come late. If it waits longer than a round, so do its own messages. That can cause false positives on both sides.',
    of: ({ node, every }, { number }) =>
      every === 1
        ? `Run ${nodeLabel(node)} at full speed`
        : `Slow ${nodeLabel(node)} down ${number(Number(every))}×`,
  },
  leave: {
    name: 'Leave',
    does: 'The process announces that it is leaving, if the protocol supports it, and ends.',
    expect: 'Nodes that hear the announcement do not wait for a timeout.',
    of: (action) => `${nodeLabel(action.node)} leaves`,
  },
  join: {
    name: 'Join',
    does: 'A node starts and joins the cluster through one member.',
    expect: 'The update spreads from that member, round by round.',
    of: ({ node, through }) => `${nodeLabel(node)} joins through ${nodeLabel(through)}`,
  },
  conflict: {
    name: 'Name conflict',
    does: 'A new node starts with the name, or the address, of another one.',
    expect:
      'In memberlist no node lists a second node with the same name. In Serf the nodes vote, and the loser shuts down.',
    of: ({ node, other, shared }) =>
      `${nodeLabel(node)} starts with the ${shared === 'name' ? 'name' : 'address'} of ${nodeLabel(other)}`,
  },
  remove: {
    name: 'Remove',
    does: 'An operator tells one member that this node is gone for good.',
    expect:
      'Serf no longer tries to reach it. In Cassandra only a new process can return. In Redis Cluster others may bring it back.',
    of: ({ node, by }) => `Remove ${nodeLabel(node)} at ${nodeLabel(by)}`,
  },
  write: {
    name: 'Write a key',
    does: 'A client stores a value at this node, if it is running.',
    expect: 'The new version spreads and replaces older ones.',
    of: ({ node, key, value }) => `Write ${key} = ${value} at ${nodeLabel(node)}`,
  },
  delete: {
    name: 'Delete a key',
    does: 'A client deletes a key at this node, if it is running.',
    expect: 'A tombstone spreads in place of the value, and is dropped later.',
    of: ({ node, key }) => `Delete ${key} at ${nodeLabel(node)}`,
  },
  call: {
    name: 'Call',
    does: 'Chooses the node’s partner in its next round.',
    expect: 'If the protocol could not pick that partner, its random choice stands.',
    of: ({ node, to }) => `Have ${nodeLabel(node)} call ${nodeLabel(to)}`,
  },
  offset: {
    name: 'Skew the clock',
    brief: 'Skew clock',
    does: 'Its clock is ahead of or behind the true time.',
    expect:
      'With timestamps: behind by more than T_fail, it looks stale to all others. Ahead, all others look stale to it, and its own failure is detected late.',
    of: ({ node, aheadMs }, { duration }) =>
      Number(aheadMs) < 0
        ? `${nodeLabel(node)}’s clock ${duration(-Number(aheadMs))} behind`
        : `${nodeLabel(node)}’s clock ${duration(Number(aheadMs))} ahead`,
  },
  drift: {
    name: 'Make the clock drift',
    does: 'Its clock runs too fast or too slowly.',
    expect: 'No effect at first. With timestamps, once the error reaches T_fail, the same as a skewed clock.',
    of: ({ node, ppt }, { number }) => `${nodeLabel(node)}’s clock drifts ${number(Number(ppt) / 10)}%`,
  },
  sync: {
    name: 'Correct the clock',
    does: 'Its clock shows the true time again.',
    expect: 'It re-evaluates all members at once.',
    of: (action) => `Correct ${nodeLabel(action.node)}’s clock`,
  },
  loss: {
    name: 'Lose messages',
    does: 'A share of the messages is lost.',
    expect:
      'What is lost is soon sent again, so a little loss only slows things down. To see false positives, lose more or shorten the timeouts in the settings.',
    of: (action, { number }) => `${number(Number(action.percent))} % loss${linksLabel(action)}`,
  },
  latency: {
    name: 'Change the latency',
    does: 'Messages take more or less time to arrive.',
    expect:
      'With a higher latency, updates arrive later. To see false positives, shorten the timeouts in the settings.',
    of: (action, { lasting }) =>
      action.minTicks === action.maxTicks
        ? `Latency ${lasting(action.minTicks)}${linksLabel(action)}`
        : `Latency ${lasting(action.minTicks)}–${lasting(action.maxTicks)}${linksLabel(action)}`,
  },
  spikes: {
    name: 'Latency spikes',
    does: 'A share of the messages takes much longer.',
    expect: 'Late updates are ignored, because newer ones win. A node that waits for a reply may time out.',
    of: (action, { number, lasting }) =>
      `${number(Number(action.percent))} % delayed by ${lasting(action.ticks)}${linksLabel(action)}`,
  },
  reorder: {
    name: 'Reorder messages',
    does: 'A share of the messages arrives after later ones.',
    expect:
      'No effect where lists are merged, because the order does not matter. A node that waits for a reply may time out.',
    of: (action, { number }) => `${number(Number(action.percent))} % out of order${linksLabel(action)}`,
  },
  duplicates: {
    name: 'Duplicate messages',
    does: 'A share of the messages arrives twice.',
    expect: 'No effect: merging the same list again changes nothing.',
    of: (action, { number }) => `${number(Number(action.percent))} % duplicated${linksLabel(action)}`,
  },
  garble: {
    name: 'Corrupt messages',
    does: 'In a share of the messages, one bit of one member’s entry is flipped.',
    expect:
      'A timestamp far in the future keeps a failed member alive in the lists, unless such timestamps are rejected.',
    of: (action, { number }) => `${number(Number(action.percent))} % corrupted${linksLabel(action)}`,
  },
  cut: {
    name: 'Cut the link',
    does: 'No message gets through between the two nodes.',
    expect:
      'Hardly any effect with gossip: they hear of each other through the rest. Without it, they believe each other failed.',
    of: ({ from, to, transport }) => `Cut ${nodeLabel(from)} – ${nodeLabel(to)}${transportLabel(transport)}`,
  },
  'one-way': {
    name: 'Cut the link one way',
    does: 'No message gets through in one direction. The other direction works.',
    expect:
      'Hardly any effect with push. Where replies are expected, they time out and cause false positives.',
    of: ({ from, to, transport }) => `Cut ${nodeLabel(from)} → ${nodeLabel(to)}${transportLabel(transport)}`,
  },
  firewall: {
    name: 'Put behind a firewall',
    does: 'It can contact others and gets replies on those connections, but no one can contact it.',
    expect:
      'In SWIM it is suspected again and again, and refutes each time. With push, it hears from no one.',
    of: ({ node, transport }) => `Firewall ${nodeLabel(node)}${transportLabel(transport)}`,
  },
  partition: {
    name: 'Partition',
    does: 'No message gets through between some members and the rest.',
    expect:
      'Each side believes the other failed. Once they have removed each other, most reunite only through a seed node; Serf also reconnects to failed members.',
    of: (action) =>
      `Partition: ${membersLabel(action.members)} from the rest${transportLabel(action.transport)}`,
  },
  heal: {
    name: 'Heal the network',
    does: 'All link faults end.',
    expect: 'Both sides have to hear from each other again.',
  },
  region: {
    name: 'Distant region',
    does: 'Messages between some members and the rest take longer.',
    expect: 'Updates spread fast within a region and slowly between them.',
    of: (action, { lasting }) =>
      `Region: ${membersLabel(action.members)}, ${lasting(action.minTicks)}–${lasting(action.maxTicks)} away`,
  },
  swizzle: {
    name: 'Cut links one by one',
    does: 'Links are cut one by one, then restored in a different order.',
    expect: 'Partial partitions that keep changing.',
    of: (action, { number }) => `Cut ${number(Number(action.percent))} % of the links one by one`,
  },
  drop: {
    name: 'Drop',
    does: 'This message is lost.',
    expect: 'The next round sends the same information again.',
    of: (action) => `Drop ${messageLabel(action)}`,
  },
  delay: {
    name: 'Delay',
    does: 'This message arrives later.',
    expect: 'Its information may be outdated by then.',
    of: (action, { lasting }) => `Delay ${messageLabel(action)} by ${lasting(action.ticks)}`,
  },
  deliver: {
    name: 'Deliver now',
    does: 'This message arrives at once.',
    expect: 'Its updates arrive before those of any other message.',
    of: (action) => `Deliver ${messageLabel(action)} now`,
  },
  duplicate: {
    name: 'Duplicate',
    does: 'This message arrives twice.',
    expect: 'The second copy has no effect.',
    of: (action) => `Duplicate ${messageLabel(action)}`,
  },
  flip: {
    name: 'Corrupt an entry',
    does: 'One bit of one member’s entry in this message is flipped.',
    expect: 'Flipping a high bit creates a timestamp in the future, which hides a failure.',
    of: (action) => `Corrupt the entry for ${nodeLabel(action.subject)} in ${messageLabel(action)}`,
  },
}

export const enFaults = (format: Format): ByName<FaultText> => withLabels(FAULTS, targetLabel, format)

/** By field name. */
export const enFaultFields: ByName<ParameterText> = {
  node: { label: 'Node', hint: 'The affected node.' },
  forTicks: { label: 'Duration', hint: '0: until you end it, under “Break something”.' },
  memory: {
    label: 'Keep state',
    hint: 'It starts with the member list or the data that it had when it ended.',
  },
  every: { label: 'Slowdown', hint: 'How many times less often it gets to run.' },
  through: { label: 'Through', hint: 'The member it contacts first.' },
  by: { label: 'At', hint: 'The member at which the command is given.' },
  other: { label: 'Same as', hint: 'The node whose name or address it has.' },
  shared: { label: 'Conflict in', hint: 'Names must be unique, and so must addresses.' },
  running: { label: 'Already running', hint: 'The node is running, and an operator makes it join.' },
  aheadMs: { label: 'Ahead by', hint: 'Negative: the clock is behind.' },
  ppt: {
    label: 'Drift',
    hint: 'How much too fast the clock runs. Negative: too slowly.',
  },
  from: { label: 'From', hint: 'Senders. Empty: all.' },
  only: {
    label: 'Only my calls',
    hint: 'In that round the other nodes call nobody. They still stamp and reply.',
  },
  to: { label: 'To', hint: 'Receivers. Empty: all.' },
  transport: { label: 'Affects', hint: 'TCP resends what is lost, but needs both directions.' },
  percent: { label: 'Share', hint: 'Percentage of the messages.' },
  minTicks: { label: 'Minimum latency', hint: 'The shortest time a message takes.' },
  maxTicks: { label: 'Maximum latency', hint: 'The longest time a message takes.' },
  ticks: { label: 'Delay', hint: 'The extra time.' },
  members: { label: 'Members', hint: 'The selected nodes are side A, the rest side B.' },
  seq: { label: 'Message', hint: 'Its sequence number at the sender.' },
  subject: { label: 'Whose entry', hint: 'The member whose timestamp, counter or age is flipped.' },
  key: { label: 'Key', hint: 'Every node has a replica of it.' },
  value: { label: 'Value', hint: 'A whole number from 0 to 99.' },
  bit: { label: 'Bit', hint: 'Which bit to flip, counted from the lowest.' },
}
