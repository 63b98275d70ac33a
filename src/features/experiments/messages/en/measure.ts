/** The forms and results of experiments, in English. */
import type { Format } from '../../../../locales/format.ts'

export const enMeasure = ({ number, plural, duration, tenths }: Format) => ({
  leftOut: 'Scheduled faults are left out. The playground’s current loss applies from the start.',
  change: 'Change this experiment',
  settings: 'Protocol and network settings',
  ignoresSettings: (names: string): string =>
    `The chosen protocols run with settings of their own. These are ignored: ${names}.`,
  keepsFaults: (count: number): string =>
    `The plan also schedules ${number(count)} ${plural(count, 'fault', 'faults')} in this cluster. To change that, edit the plan’s file.`,
  shortTimeout: (ms: number): string =>
    `With a timeout of ${duration(ms)}, false positives may slow down the update.`,
  setTimeoutTo: (ms: number): string => `Use ${duration(ms)}`,
  what: 'Measure',
  names: {
    noticing: 'Failure detection time',
    spreading: 'How fast an update spreads',
    telling: 'How many nodes a rumour misses',
    calm: 'False positives and cost',
    weighing: 'Detection time, false positives and cost',
    growing: 'What it costs to spread an update',
    overlay: 'Shape and repair of the overlay',
  } as Readonly<Record<string, string>>,
  about: {
    noticing: 'A random node is killed at a random moment.',
    spreading: 'A random node issues an update, and the others gossip it.',
    telling: 'The rumour spreads until every node has stopped sending it.',
    calm: 'No node is killed.',
    weighing: 'False positives and traffic are counted in a healthy cluster. Then a random node is killed.',
    growing: 'A random node issues an update, and all messages are counted until every node has it.',
    overlay:
      'The overlay is measured after 100 rounds. Then a random half of the nodes is killed, and the survivors run for 10 more.',
  } as Readonly<Record<string, string>>,
  outcome: 'Show',
  never: 'This did not happen in any run.',
  outcomes: {
    allDetected: 'Detected by all',
    firstDetected: 'First detected',
    firstSuspicion: 'First suspected or presumed dead',
    allSuspicion: 'Suspected or presumed dead by all',
    firstDead: 'First declared dead or removed',
    allDead: 'Declared dead or removed by all',
    halfKnow: 'Half of the nodes know',
    allKnow: 'All nodes know',
    falsePositives: 'False positives',
    falseAlarms: 'Healthy members newly suspected or presumed dead',
    falseDeaths: 'Healthy members newly declared dead or removed',
    pausedFlaps: 'Flaps after a pause',
    falsePairs: 'Entries that do not say alive',
    residue: 'Never heard it',
    traffic: 'Times it was sent',
    lastHeard: 'Heard for the last time',
    messages: 'Messages',
    bytes: 'Bytes',
    messageRate: 'Messages',
    byteRate: 'Bytes',
    deadLinks: 'Links to dead nodes',
    inDegreeSd: 'Standard deviation of in-degree',
    clustering: 'Clustering coefficient',
    pathLength: 'Mean path length in hops',
    parts: 'Separate parts (1 is connected)',
    survivorParts: 'Separate parts after the failures',
  } as Readonly<Record<string, string>>,
  /** What an outcome counts, where its name is not enough. */
  counts: {
    falsePositives: 'Each node that presumes a healthy member dead counts once. A suspicion does not count.',
    falseAlarms: 'An accused member counts once, and again only after all its accusers have withdrawn.',
    falseDeaths:
      'A member that any node has given up counts once, and again only after all have taken it back.',
  } as Readonly<Record<string, string>>,
  stayAccused: (places: string, percent: number): string =>
    `Members stay accused${places && ` (${places})`}: on average, ${number(percent)} % or more of the entries do not say alive. A lasting accusation counts only once, so a low count is not a good result here.`,
  mayStayAccused: (places: string): string =>
    `With so many false positives (${places}), a lower count need not be better: an accusation counts once, however long it lasts. The measure “False positives and cost” also counts the wrong entries.`,
  suspicionsNotCounted:
    'Suspicions are not counted here. The measure “False positives and cost” counts them.',
  logarithmic: 'logarithmic scale',
  units: {
    ms: 'seconds',
    rounds: 'rounds',
    times: 'per pause',
    'verdicts/run': 'in 180 rounds',
    number: '',
    percent: '%',
    'messages/node': 'per node',
    'bytes/node': 'per node',
    'alarms/node/hour': 'per node and hour',
    'messages/node/s': 'per node and second',
    'bytes/node/s': 'per node and second',
  },
  across: 'For different',
  values: 'Values',
  lines: 'One line for each',
  oneLine: 'no lines',
  wrongValues:
    'Tick at least one value, or give different numbers that this setting can have, separated by spaces.',
  trials: 'Runs for each point',
  start: 'Measure',
  pause: 'Pause',
  olderRules:
    'These results were measured before some rules were corrected. Run the experiment again to measure the same settings under the current rules.',
  sameTrials:
    'These results are from an earlier version, in which every seed had the same runs. Run the experiment again to vary the seed.',
  renamed: (before: string, now: string): string => `Its ${before} is now called ${now}. `,
  lacks: (renamed: readonly string[], outcomes: string): string =>
    `These runs are from an earlier version. ${renamed.join('')}They do not have this version’s count of ${outcomes} yet.`,
  complete: 'Complete the runs',
  replaces: (runs: number): string =>
    `Replace the older runs (${number(runs)})? They cannot be measured again, so download the table first if you need it.`,
  keep: 'Keep them',
  replace: 'Replace them',
  rerun: 'Run again',
  goOn: 'Continue',
  cancel: 'Cancel',
  clear: 'Clear results',
  old: 'The fields have changed since these results. Measure again to update them.',
  cancelled: (done: number, all: number): string =>
    `Cancelled after ${number(done)} of ${number(all)} runs. The results so far are kept`,
  done: (done: number, all: number): string => `${number(done)} of ${number(all)} runs`,
  left: (ms: number): string =>
    ms > 120_000
      ? `about ${number(Math.ceil(ms / 60_000))} minutes left`
      : `about ${duration(Math.max(1, Math.ceil(ms / 1000)) * 1000)} left`,
  finished: (all: number): string => `${number(all)} ${plural(all, 'run', 'runs')}, done.`,
  failed:
    'The measurement stopped, because a worker could not run. The results so far are kept: continue, or measure fewer nodes.',
  point: (place: string, value: string): string => `${place}: ${value}. Opens a typical run.`,
  dot: (place: string, run: number, value: string): string =>
    `${place}, run ${number(run)}: ${value}. Opens it.`,
  measured: 'measured',
  theoryGrows: 'theory: grows with log n',
  theoryLine: {
    spread: 'theory',
    mistake: 'theory: upper bound',
    firstDetection: 'theory',
    lists: 'theory',
    baseline: 'random graph',
  },
  /** `line` holds the fitted coefficients, or null if the chart has several lines. */
  growth: (line: { readonly intercept: number; readonly slope: number } | null): string =>
    line
      ? `growth with log n, fitted: ${tenths(line.intercept)} + ${tenths(line.slope)} · log₂ n`
      : 'growth with log n, fitted to each line',
  centres: { mean: 'mean', p50: 'median' },
  legend: (centre: string, hasUnfinished: boolean): string =>
    `Line: the ${centre}. Band: 90 % of ${hasUnfinished ? 'the runs that finished' : 'runs'}.`,
  intervalLegend: (intervals: string): string =>
    `Large mark: the mean. Bar: its 90 % confidence interval${intervals && `, ${intervals}`}.`,
  valueAt: (value: string, place: string): string => `${value} (${place})`,
  valueIs: (centre: string, values: string): string => `The ${centre} is ${values}.`,
  bothAre: (centre: string, value: string): string => `The ${centre} is ${value} for both.`,
  valueRanges: (centre: string, low: string, high: string): string =>
    `The ${centre} ranges from ${low} to ${high}.`,
  unfinished: (count: number, all: number, rounds: number): string =>
    `That leaves out ${number(count)} of ${number(all)} runs, which did not get there within ${number(rounds)} rounds.`,
  unfinishedMark: 'unfinished runs (off the scale)',
  /** The meaning and source of the dotted line. */
  theories: {
    spread:
      'Dotted: the theoretical mean, computed exactly as a Markov chain (Pittel 1987, Demers et al. 1987, Karp et al. 2000).',
    mistake:
      'Dotted: the theoretical upper bound P_mistake (van Renesse et al. 1998), computed for nodes that all gossip at once.',
    firstDetection: 'Dotted: the theoretical mean (Das, Gupta and Motivala 2002).',
    lists:
      'Dotted: the theoretical cost. Each message holds the whole list, so the cluster’s messages grow with n and its bytes with n².',
    baseline:
      'Dotted, without markers: a random graph with as many links, which never drops one to a dead node. The overlay’s shape is measured before the failures.',
  },
  worst: 'Open the worst run',
  dots: 'Show every run',
  someDots: (most: number): string => `Only the first ${number(most)} runs are drawn.`,
  openRun: 'Open this run',
  table: {
    heading: 'In numbers',
    median: 'Median',
    ninth: '90 % of runs',
    mean: 'Mean (90 % confidence)',
    accused: 'members stay accused',
    never: (rounds: number): string => `Not within ${number(rounds)} rounds`,
    look: 'Open a run',
    typical: 'typical',
    unfinished: 'unfinished',
    ninthOfFinished: '90 % of finished runs',
    slowest: 'highest',
  },
  someRuns: (count: number, trials: number): string =>
    `${number(count)} of ${number(trials)} ${plural(trials, 'run', 'runs')}`,
  share: 'Save or share …',
  planTooLarge: 'This plan is too large for the page. It can run in a terminal.',
})
