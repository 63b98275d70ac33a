/** Titles, goals and hints of the challenges, in English. */
import type { ByName, ChallengeText } from '../types.ts'

export const enChallenges: ByName<ChallengeText> = {
  liar: {
    title: 'Fool the monitor',
    goal: 'n0 monitors all other nodes, and they accept its decisions. Make them believe that n5 is dead. Both must keep running: a paused node does not count.',
    hint: 'The monitor knows only the nodes whose heartbeats reach it. Run a few rounds first, so that it hears from all of them.',
  },
  buried: {
    title: 'Buried alive',
    goal: 'Make all other nodes mark a running node stale. You may use only one action.',
    hint: 'They rely on the timestamps that the node writes itself. A clock can also be set back.',
  },
  last: {
    title: 'The last to know',
    goal: 'n0 starts a rumour. Make n7 the last to hear it, after all others.',
    hint: 'Keep messages from reaching n7, but only for a while.',
  },
  quarrel: {
    title: 'Disagreement',
    goal: 'Make two nodes disagree about a third for 50 rounds: one believes it is alive, the other does not. All three must keep running.',
    hint: 'Two nodes with the same list may compare it with different clocks.',
  },
  undead: {
    title: 'The undead',
    goal: 'Make a node remove a dead one from its list, and later believe that it is alive again.',
    hint: 'Here failed nodes are removed at once. What do older lists still contain?',
  },
  parted: {
    title: 'Permanent partition',
    goal: 'Partition the network for a while. A minute after it heals, the halves must still not know each other.',
    hint: 'No node contacts a member that it has removed. But removal takes a while.',
  },
  reunion: {
    title: 'Just in time',
    goal: 'Partition the network until each half has declared the other dead. Within a minute after it heals, all must know each other again.',
    hint: 'Dead nodes are remembered for a while, and contacted occasionally. Try a partition of 10 rounds, then a longer one.',
  },
  lifeguard: {
    title: 'One slow link',
    goal: 'With one action, make these nodes declare 5 healthy members dead. Nodes with Lifeguard must withstand the same action.',
    hint: 'A node that receives every ack too late declares all others dead. Make the messages to one node very slow.',
    tooMuch:
      'Reached. But nodes with Lifeguard did not withstand it either. Do less: one target node is enough.',
  },
  thrifty: {
    title: 'On a budget',
    goal: 'n5 fails in round 40. All others must detect it within 10 seconds, without a false positive until a minute later. A node may send at most 1,500 bytes a second.',
    hint: 'Longer rounds save the most. Then raise the fanout and the timeout.',
    soFar: 'So far: {bytes} a second from each node, {alarms}.',
  },
  lossy: {
    title: 'A lossy network',
    goal: 'Lose 20% of all messages for 100 rounds, without a single false positive. T_fail may be at most 5 seconds.',
    hint: 'Open the settings at the top. What if the fanout were greater than 1?',
  },
}
