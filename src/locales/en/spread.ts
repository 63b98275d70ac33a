/** Following an update and the Spread view, in English. */

import type { Format } from '../format.ts'

export const enSpread = ({ number, plural }: Format) => {
  const rounds = (count: number): string => `${number(count)} ${plural(count, 'round', 'rounds')}`
  const chain = (first: string, names: readonly string[]): string =>
    `${[`${first} ${names[1]}`, ...names.slice(2).map((name) => `who heard it from ${name}`)].join(', ')}.`
  return {
    followed: {
      stop: 'Stop following',
      followNext: (stamp: string): string => `Follow its next ${stamp}`,
      notYet: (name: string): string => `${name} does not have it.`,
      itself: (name: string): string => `The spread starts at ${name}.`,
      unknown: (name: string): string => `${name} has it. Who sent it is no longer in memory.`,
      chain: (names: readonly string[]): string => chain(`${names[0]} heard it from`, names),
      newerChain: (names: readonly string[]): string =>
        chain(`${names[0]} has a newer one and heard it from`, names),
      fromStart: (name: string): string => `${name} had it when it started.`,
      letGo: 'Earlier senders are no longer in memory.',
    },
    chart: {
      keys: 'Arrow keys move between the points.',
      keysToOpen: 'Arrow keys move between the points, and Enter opens a run.',
    },
    spread: {
      heading: 'Spread',
      nothing: (stamp: string): string =>
        `Follow one ${stamp} to see how many nodes have it after each round.`,
      follow: (name: string, stamp: string): string => `Follow ${name}’s next ${stamp}`,
      detection: {
        heading: 'Failure detection',
        crashed: (name: string): string => `${name} crashed. Space–time shows when each node detects that.`,
        show: (name: string): string => `Show ${name}’s detection`,
      },
      rounds: 'rounds since it was sent',
      roundsShort: 'rounds',
      roundAxis: 'round',
      numbers: 'As a table',
      thisRun: 'this run',
      holders: 'nodes that have it',
      secondHalf: (count: number): string => `half to all: ${rounds(count)}`,
      missed: {
        push: 'calls to nodes that already had it',
        pull: 'nodes that asked and still lack it',
      },
      countedUntil: (what: string, round: number): string => `${what}, counted up to round ${number(round)}`,
      expected: 'expected mean',
      band: '5 % to 95 % of runs',
      ends: (from: number, to: number, share: string): string =>
        `${share} of runs finish after ${number(from)} to ${number(to)} rounds`,
      endsSign: 'where about 90 % of runs finish',
      point: (round: number, count: number, nodes: number): string =>
        `after ${rounds(round)}: ${number(count)} of ${number(nodes)}`,
      /** How many had it at the end of some rounds. */
      soFar: (
        had: number,
        nodes: number,
        round: number,
        expected: number,
        low: number,
        high: number,
      ): string =>
        `After ${rounds(round)}, ${number(had)} of ${number(nodes)} had it. Expected: ${number(expected)}, and ${low === high ? number(low) : `${number(low)} to ${number(high)}`} in 90 % of runs.`,
      took: (nodes: number, count: number, mean: number, from: number, to: number, share: string): string =>
        `All ${number(nodes)} had it within ${rounds(count)}. Expected: ${number(mean)} on average, and ${from === to ? number(from) : `${number(from)} to ${number(to)}`} in ${share} of runs.`,
      gossipModes: { push: 'push', pull: 'pull', 'push-pull': 'push-pull' },
      source: (nodes: number, gossipMode: string, fanout: number): string =>
        `Computed exactly as a Markov chain over the number of nodes that have it: ${number(nodes)} nodes, ${gossipMode}, fanout ${number(fanout)}. It assumes synchronous rounds, uniformly random targets, replies with the state at the start of the round, and no failures. After Frieze and Grimmett 1985, Pittel 1987 (push), Demers et al. 1987 (pull), Karp et al. 2000 (push-pull). The range is in whole rounds, so its share is only close to 90 %.`,
      mismatches: {
        protocol: 'No theory curve: there is no exact one for this protocol.',
        topology: 'No theory curve: it assumes that any node can pick any other, as on the full graph.',
        stagger:
          'No theory curve: it assumes that all nodes start their rounds together. Switch off “Staggered rounds” under All settings to see it.',
        late: 'No theory curve: it assumes that messages and replies arrive within the round, and here they can take longer.',
        replies:
          'No theory curve: it assumes that replies carry the state at the start of the round. Switch on the setting “Snapshot replies” to see it.',
        notConverged: 'No theory curve: the cluster had not converged when this was sent.',
        chosen: 'No theory curve: it assumes random partners, and some were chosen.',
        disturbed: 'No theory curve: there was a fault or a false positive while this spread.',
        'let-go': 'No theory curve: the rounds in which this was sent are no longer in memory.',
      },
      table: {
        byRound: 'Round by round',
        byNode: 'Node by node',
        round: 'round',
        have: 'have it',
        expected: 'expected',
        band: '5–95 %',
        range: (low: number, high: number): string =>
          low === high ? number(low) : `${number(low)} – ${number(high)}`,
        node: 'node',
        when: 'when',
        from: 'from',
        hops: 'hops',
      },
      ratesHeading: 'Network load',
      rates: (messages: number, bytes: number): string =>
        `In the last round, a node sent ${number(messages)} ${plural(messages, 'message', 'messages')} and ${number(bytes)} bytes on average.`,
      messages: 'messages per node and round',
      bytes: 'bytes per node and round',
      /** For two compared runs whose periods differ. */
      perSecond: {
        rates: (messages: number, bytes: number): string =>
          `In the last round, a node sent ${number(messages)} ${plural(messages, 'message', 'messages')} and ${number(bytes)} bytes per second on average.`,
        messages: 'messages per node and second',
        bytes: 'bytes per node and second',
      },
      timeAxes: {
        rounds: 'time since it was sent',
        roundAxis: 'time',
      },
      rateAt: (round: number, value: number): string => `round ${number(round)}: ${number(value)}`,
      storm: {
        heading: 'Message storm',
        originalRule: 'The article’s rule: every message that arrives causes one to every member.',
        messages: 'messages sent',
        gossip: (count: number): string => `push gossip: ${number(count)}`,
        sent: (messages: number, gossip: number): string =>
          `The nodes sent ${number(messages)} ${plural(messages, 'message', 'messages')} in the last round. Push gossip sends ${number(gossip)}.`,
        limit: 'The run ends here, because the next round’s messages would take too much memory.',
        risk: 'If you continue, save your work first: the tab may run out of memory.',
        goOn: 'Continue anyway',
      },
      ages: {
        heading: 'How old the timestamps are',
        summary: (count: number, share: string): string =>
          `Sampled once a round for the last ${rounds(count)}, ${share} of the entries for running members were stale.`,
        axis: 'age of an entry’s timestamp',
        bar: (from: string, to: string, share: string): string =>
          `${from} to ${to} old: ${share} of the rows`,
        timeout: (time: string): string => `timeout: ${time}`,
        live: 'alive',
        stale: (share: string): string => `wrongly stale: ${share}`,
      },
    },
  }
}
