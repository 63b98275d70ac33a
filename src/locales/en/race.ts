/** The questions and answers of a comparison, in English. */
import type { ParameterValue } from '../../sim/core/parameters/parameter.ts'
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'
import type { ByName } from '../types.ts'

export const enRace = ({ number, plural }: Format) => {
  const falsePositives = (text: string, count: number): string =>
    `${text} ${plural(count, 'false positive', 'false positives')}`
  /** A run's name, by the setting in which it differs. */
  const names: ByName<(value: ParameterValue) => string> = {
    fanout: (value) => `Fanout ${value}`,
    loss: (value) => `Loss ${value}%`,
    seed: (value) => `Seed ${value}`,
    nodes: (value) => `Size ${value}`,
  }
  /** What a setting does, by its name and value. */
  const choices: ByName<string> = {
    'exchange push': 'With push, only the caller sends what it knows.',
    'exchange pull': 'With pull, the caller asks for what the other knows.',
    'exchange push-pull': 'With push-pull, both nodes of a call send what they know.',
    'spread relay': 'With relay, a node passes every update on to all the others at once.',
  }
  return {
    /** The last four are for any difference: by what the runs race for, or without a race. */
    questions: {
      timeout: 'What does a shorter timeout change?',
      threshold: 'What does a lower threshold change?',
      fanout: 'How much faster does a higher fanout spread an update?',
      relay: 'What does it cost to tell everyone at once?',
      loss: 'What changes if messages are lost?',
      seed: 'How much of the result is chance?',
      without: (faults: string): string => `What changes without ${faults}?`,
      detect: 'Which detects a crash sooner, and at what cost?',
      forget: 'Which forgets a crashed node sooner?',
      spread: 'Which spreads an update faster, and at what cost?',
      difference: 'What difference does it make?',
    },
    versus: (here: string, there: string): string => `${here} vs ${there}`,
    name: (label: string, value: string): string => `${label} ${value}`,
    names,
    baseLoss: (percent: number): string => `Base loss ${percent}%`,
    letters: ['Run A', 'Run B'] as readonly [string, string],
    rounds: (count: number): string => `${number(count)} ${plural(count, 'round', 'rounds')}`,
    falsePositives,
    answer: {
      open: {
        detect: (node: number): string =>
          `${nodeName(node)} has crashed. Neither run has finished detecting it.`,
        forget: (node: number): string => `${nodeName(node)} has crashed. Neither run has forgotten it yet.`,
        spread: (_node: number): string => 'Neither run has spread the update to all nodes yet.',
      },
      abandoned: {
        detect: (node: number): string =>
          `No winner: ${nodeName(node)} restarted before either run had finished.`,
        forget: (node: number): string =>
          `No winner: ${nodeName(node)} restarted before either run had forgotten it.`,
        spread: (_node: number): string => 'No winner: in both runs, the rumour died out before all had it.',
      },
      won: {
        detect: (name: string): string => `${name} detected the crash first`,
        forget: (name: string): string => `${name} forgot the crashed node first`,
        spread: (name: string): string => `${name} reached all nodes first`,
      },
      after: (won: string, time: string): string => `${won}, after ${time}.`,
      against: (won: string, time: string, other: string): string => `${won}: ${time} against ${other}.`,
      tie: (time: string): string => `A tie: both runs took ${time}.`,
      noRace: 'No race is under way. The table follows both runs as they play.',
      tooRare: 'False positives can be too rare for one run to show.',
      noWinner: 'No winner.',
      alreadyDead: (names: string, node: number): string =>
        `With ${names}, all had presumed ${nodeName(node)} dead before it crashed.`,
      notListed: (names: string, node: number): string =>
        `With ${names}, no view had ${nodeName(node)} when it crashed.`,
      costs: {
        falsePositives: (text: string, other: string, count: number): string =>
          `had ${falsePositives(text, count)} (a live node presumed dead), against ${other}`,
        messagesPerSecond: (count: string, other: string): string =>
          `recently sent ${count} messages a second, against ${other}`,
        bytesPerSecond: (count: string, other: string): string =>
          `recently sent ${count} bytes a second, against ${other}`,
        messages: (count: string, other: string): string => `sent ${count} messages, against ${other}`,
      },
      winnerPaid: (costs: readonly string[]): string => `But that run ${costs.join(', and ')}.`,
      paid: (name: string, costs: readonly string[]): string => `${name} ${costs.join(', and ')}.`,
      level: {
        noMistakes: 'So far neither has presumed a live node dead, and their recent traffic is similar.',
        sameMistakes: 'They have had equally many false positives, and their recent traffic is similar.',
        traffic: 'Their traffic is similar.',
      },
    },
    /** Each follows the name of a run. */
    standing: {
      open: {
        detect: (count: number, total: number, node: number): string =>
          `${count} of ${total} ${plural(count, 'has', 'have')} detected ${nodeName(node)}`,
        forget: (count: number, total: number, node: number): string =>
          `${total - count} of ${total} still ${plural(total - count, 'lists', 'list')} ${nodeName(node)}`,
        spread: (count: number, total: number, _node: number): string =>
          `${count} of ${total} ${plural(count, 'has', 'have')} the update`,
      },
      abandoned: {
        detect: (_count: number, _total: number, node: number): string =>
          `cut short: ${nodeName(node)} restarted`,
        forget: (_count: number, _total: number, node: number): string =>
          `cut short: ${nodeName(node)} restarted`,
        spread: (count: number, total: number, _node: number): string => `died out at ${count} of ${total}`,
      },
      suspecting: (count: number, total: number, node: number): string =>
        `${count} of ${total} only ${plural(count, 'suspects', 'suspect')} ${nodeName(node)}`,
      already: 'gave it up before the crash',
      finished: (time: string): string => `done after ${time}`,
      tied: (time: string): string => `tied, after ${time}`,
      first: (time: string): string => `first, after ${time}`,
      second: (time: string): string => `second, after ${time}`,
    },
    rows: {
      detect: (node: number): string => `Detected ${nodeName(node)}`,
      forget: (node: number): string => `Views without ${nodeName(node)}`,
      spread: (_node: number): string => 'Have the update',
      allIn: (time: string): string => `all, in ${time}`,
      firstDetection: 'First detection',
      falsePositives: 'False positives',
      suspicions: 'Suspicions raised about running nodes',
      messagesPerSecond: 'Messages a second',
      bytesPerSecond: 'Bytes a second',
      messages: 'Messages so far',
      deadLinks: 'Links to dead nodes',
      inDegreeDeviation: 'In-degree, std. dev.',
      clustering: 'Clustering',
    },
    chart: {
      beliefs: (node: number): string => `What the others believe about ${nodeName(node)}`,
      beliefNames: { alive: 'alive', suspect: 'suspect', dead: 'dead' },
      all: (count: number): string => `all ${count}`,
      crash: 'crash',
      until: (what: string, time: string): string => `${what} until ${time}`,
      summary: (name: string | null, alive: number, suspect: number, dead: number): string =>
        `${name === null ? '' : `${name}: `}${alive} believe it is alive, ${suspect} suspect it, and ${dead} presume it dead`,
      holders: 'Nodes that have the update',
      round0: 'round 0',
      point: (name: string, point: string): string => `${name}: ${point}`,
    },
    notes: {
      timeout: (name: string, label: string, value: string): string =>
        `${name}: ${label.toLowerCase()} ${value}.`,
      network: (name: string, latency: string): string =>
        `${name} needs a faster network, so both runs get a latency of ${latency}.`,
      detection: (name: string, node: number, note: string): string =>
        `${name}, about ${nodeName(node)}: ${note}.`,
      lastTimestamp: (node: number): string =>
        `A timeout counts from ${nodeName(node)}’s last timestamp, which is older than the crash.`,
      crashTraffic: 'The traffic includes the reaction to the crash.',
      furtherLoss: 'The loss that you added during the run comes on top, in both runs.',
      mayNeverForget: 'Nothing guarantees that every view drops a crashed node.',
      paused: 'A paused node cannot get the update until it resumes.',
      fanout: 'The fanout is the number of nodes that each node calls in a round.',
      choices,
    },
    buttons: {
      finish: 'Run until both finish',
      again: 'Watch it again',
      kill: 'Race to detect a crash',
      follow: 'Race to spread an update',
    },
    another: 'Another question',
    back: 'Back to the comparison',
    more: 'Other figures',
    onlyIn: (name: string, fault: string): string => `${name}: ${fault}, in that run only`,
  }
}
