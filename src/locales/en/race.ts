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
  const timesAs = (times: number | null, many: string, more: string): string => {
    if (times === null) return more
    return `${times === 2 ? 'twice' : `${number(times)} times`} as ${many}`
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
      /** These and the costs are clauses. `by` is the gap, or empty. */
      sooner: {
        detect: (by: string): string => `a crash is detected ${by && `${by} `}sooner`,
        forget: (by: string): string => `a crashed node is forgotten ${by && `${by} `}sooner`,
        spread: (by: string): string => `an update reaches all nodes ${by && `${by} `}sooner`,
      },
      /** `times` is null if the other side has none. `isMixed` means that it sends less by the other measure. */
      costs: {
        falsePositives: (_times: number | null, _isMixed: boolean): string =>
          'running nodes are presumed dead more often',
        messages: (times: number | null, isMixed: boolean): string =>
          `a node sends ${timesAs(times, 'many', 'more')} messages${isMixed ? ', although fewer bytes' : ''}`,
        bytes: (times: number | null, isMixed: boolean): string =>
          `a node sends ${timesAs(times, 'many', 'more')} bytes${isMixed ? ', although in fewer messages' : ''}`,
        rumours: (times: number | null, _isMixed: boolean): string =>
          `the rumour is sent ${timesAs(times, 'often', 'more often')}`,
      },
      with: (name: string, clause: string): string => `With ${name}, ${clause}.`,
      withTimeouts: (name: string, clause: string): string => `With ${name} and these timeouts, ${clause}.`,
      noRace: 'No race is under way. The figures follow both runs as they play.',
      but: (clause: string): string => `But ${clause}.`,
      tie: 'It is a tie.',
      tooRare: 'The risk is false positives, which can be too rare for one run to show.',
      stillSent: 'Its price is known once both rumours have died out.',
      same: 'The two runs now have the same settings.',
      alreadyDead: (names: string, node: number): string =>
        `No winner: with ${names}, all had presumed ${nodeName(node)} dead before it crashed.`,
      partlyDead: (names: string, node: number): string =>
        `No winner: with ${names}, some nodes had presumed ${nodeName(node)} dead before it crashed.`,
      notListed: (names: string, node: number): string =>
        `No winner: with ${names}, no view had ${nodeName(node)} when it crashed.`,
      level: {
        noMistakes: 'Neither has presumed a running node dead.',
        mistakes: 'Neither has clearly more false positives.',
        traffic: 'Their traffic is similar.',
      },
    },
    bars: {
      titles: {
        detect: 'Time until all detect the crash',
        forget: 'Time until no view has the crashed node',
        spread: 'Time until all have the update',
        falsePositives: 'False positives',
        messages: 'Messages per node and second',
        bytes: 'Bytes per node and second',
        rumours: 'Rumours sent per node',
      },
      inRounds: (title: string, rounds: number): string =>
        `${title} in ${number(rounds)} ${plural(rounds, 'round', 'rounds')}`,
      unfinished: 'not yet',
      never: 'never',
      spoken: (title: string, bars: readonly string[]): string => `${title}. ${bars.join('; ')}.`,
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
      allIn: (time: string): string => `all, in ${time}`,
      firstDetection: 'First detection',
      suspicions: 'Suspicions raised about running nodes',
      deadLinks: 'Links to dead nodes',
      inDegreeDeviation: 'In-degree, std. dev.',
      clustering: 'Clustering',
    },
    chart: {
      beliefs: (node: number): string => `What the others believe about ${nodeName(node)}`,
      beliefNames: { alive: 'alive', suspect: 'suspect', dead: 'dead' },
      crash: 'crash',
      summary: (name: string | null, alive: number, suspect: number, dead: number): string =>
        `${name === null ? '' : `${name}: `}${alive} believe it is alive, ${suspect} suspect it, and ${dead} presume it dead`,
      holders: 'Nodes that have the update',
      round0: 'round 0',
      point: (name: string, point: string): string => `${name}: ${point}`,
    },
    notes: {
      network: (name: string, latency: string): string =>
        `${name} needs a faster network, so both runs get a latency of ${latency}.`,
      detection: (name: string, node: number, note: string): string =>
        `${name}, about ${nodeName(node)}: ${note}.`,
      lastTimestamp: 'A timeout counts from the last timestamp, which is older than the crash.',
      olderNews:
        'Loss does not help. The last news of the crashed node is just older, so its timeout ends earlier.',
      acquainted: 'SWIM starts with all members known, so its joins are not counted.',
      joins: 'This traffic may include the joins.',
      mayNeverForget: 'Nothing guarantees that every view drops a crashed node.',
      paused: 'A paused node cannot get the update until it resumes.',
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
