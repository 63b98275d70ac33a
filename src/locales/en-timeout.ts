/** What the page says where one looks for a timeout, in English. */
import type { Format } from './format.ts'

/** What was asked, as far as the answer names it. */
interface Asked {
  readonly nodes: number
  readonly loss: number
  readonly regionMs: number
}

export const enTimeout = ({ number, duration }: Format) => ({
  timeout: {
    heading: 'Which timeout?',
    question: 'Measure the cluster on the page',
    systems: 'Systems',
    fields: {
      nodes: 'Nodes',
      loss: 'Lost messages (%)',
      latencyMs: 'Latency, one way (ms)',
      regionMs: 'Latency between two regions (ms), 0: one region',
      pauseMs: 'Longest pause of a process (ms)',
      trials: 'Runs for each setting',
    },
    about:
      'In each run all is well at first, then a random node pauses, for example to collect garbage, and at last one is killed. Each system is tried with several values of one setting.',
    wrong: 'Choose at least one system, and whole numbers.',
    pauses: 'Such pauses, per node and day',
    up: 'Healthy nodes declared failed, per node and day (logarithmic scale)',
    across: 'Seconds until all know that a node failed: the median (logarithmic scale)',
    chart: 'How soon a failure is noticed, against how often a healthy node is declared failed',
    legend:
      'Lower and further left is better. The sign with a name is what the system ships with. Dotted: how often it may be all the same, 90 % confidence; more runs shorten that.',
    advice: {
      heading: 'What these runs say',
      quickest: (setting: string, time: string): string =>
        `The quickest that declared no healthy node failed so far: ${setting}. After ${time} all know of a failure.`,
      calmest: (setting: string, time: string, rate: string): string =>
        `With each of these settings some healthy node was declared failed. It happened least often with ${setting}: ${rate} times per node and day. After ${time} all know of a failure.`,
      bound: (most: string): string =>
        `These runs show no more than that it happens less than ${most} times per node and day.`,
      amongAll: (most: string): string => `Among all nodes that may still be ${most} times a day.`,
      /** Of what the same system ships with, which is slower, and gave up nobody either. */
      shipped: (value: string, time: string): string =>
        `The default, ${value}, declared none failed either. All know after ${time} then, and it leaves room for troubles that these runs did not contain. Keep it unless you have a reason not to.`,
      measuredFor: ({ nodes, loss, regionMs }: Asked): string =>
        `Measured with ${number(nodes)} nodes, ${number(loss)}% of messages lost${regionMs > 0 ? `, two regions ${duration(regionMs)} apart` : ''}.`,
      holds: (pauseMs: number): string =>
        pauseMs > 0
          ? `This holds if no node pauses for longer than ${duration(pauseMs)}.`
          : 'This holds if no node ever pauses.',
      tooFew: 'These are too few runs of each setting to recommend one.',
      moreRuns: (runs: number): string => `Measure ${number(runs)} more of each`,
      choose: 'Show its configuration',
      more: (runs: number, goal: string): string =>
        `Measure ${runs} more of each, to know whether it stays below ${goal}`,
    },
    write: 'Configuration',
    openRun: 'Open a run with these settings',
    table: {
      setting: 'Setting',
      noticed: 'Until all know: median (range of nine runs in ten)',
      falseDeaths: 'Wrongly failed, per node and day (90 % confidence)',
      bytes: 'Bytes per node and second',
      shipped: '(default)',
    },
  },
})
