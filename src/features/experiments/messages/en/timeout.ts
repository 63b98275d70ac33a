/** The timeout advisor, in English. The `advise` command prints these too. */
import type { Format } from '../../../../locales/format.ts'

interface Conditions {
  readonly nodes: number
  readonly loss: number
  readonly latencyMs: number
  readonly regionMs: number
  readonly pauseMs: number
  readonly pausesPerDay: number
}

/** The current settings against the best alternative. */
interface Comparison {
  /** The longest pause and the loss that the runs assumed. */
  readonly pauseMs: number
  readonly loss: number
  /** Null if there is no alternative to name. */
  readonly change: string | null
  readonly runs: number
  readonly rateBefore: string
  /** Null if there was no false positive. */
  readonly rateAfter: string | null
  readonly timeBefore: string
  readonly timeAfter: string
}

const EXPECTED = { ms: 'a duration such as 500ms or 2s', count: 'a whole number', decimal: 'a number' }
const TIMES = { latencyMs: 'latency', regionMs: 'latency between regions', pauseMs: 'pause' }

export const enTimeout = ({ number, duration, plural }: Format) => ({
  timeout: {
    heading: 'Which timeout should I use?',
    own: {
      heading: 'The playground’s cluster',
      noTimeout:
        'It has no timeout to choose. In the playground, select a failure detector, or switch on SWIM’s suspicion.',
      find: 'Find its timeout',
      answer: (name: string, value: string, runs: number, rounds: number): string =>
        `Set ${name} to ${value}: from there up, ${number(runs)} runs of ${number(rounds)} rounds had no false positive.`,
      allSafe: 'No value failed on this network, so try it with more loss too.',
      noneSafe: (name: string, value: string, count: string, rounds: number): string =>
        `No value tried is safe: even with ${name} at ${value}, false positives average ${count} in ${number(rounds)} rounds.`,
      noHelp: (value: string, count: string): string =>
        `These runs show no clear gain from a longer timeout: at just ${value}, they average ${count}.`,
      detects: (time: string): string => `All nodes then detect a failure in about ${time}.`,
      missed: (count: number, runs: number): string =>
        `In ${number(count)} of ${number(runs)} runs, the failure was not detected by all.`,
      nodeLimit: (nodes: number): string =>
        `This measures ${number(nodes)} nodes, the limit for an experiment. A larger cluster may need a longer timeout.`,
      cleanup: (time: string): string =>
        `T_cleanup is set to ${time} in every run, because it cannot be shorter than the longest timeout tried.`,
      tryIt: 'Try it in the playground',
      legend:
        'Line: the mean. Above a point: the median time until all detect a failure. A longer run can still have a false positive.',
      point: (value: string, count: string, time: string): string =>
        `${value}: ${count} false positives, detected by all after ${time}. Opens a run.`,
    },
    realSystem: 'A real system',
    realSystemAbout: 'Paste its configuration, and see whether other settings would do better.',
    paste: 'Your configuration (optional)',
    pasteHint:
      'Consul HCL or JSON, Loki, Mimir or Tempo YAML, Alertmanager flags, cassandra.yaml, redis.conf, Pekko or Akka HOCON, memberlist in Go. The text stays on this page; links hold only the settings listed here.',
    reading: 'Reading the configuration …',
    system: 'System',
    settings: 'Current settings',
    recognised: (system: string, count: number): string =>
      count > 0
        ? `${system}: ${number(count)} ${plural(count, 'setting', 'settings')} recognised.`
        : `${system}: the text sets none of these, so the defaults are assumed.`,
    alsoFound: (systems: string): string => `Also found: ${systems}. Choose it under System.`,
    fromLine: (line: number): string => `line ${line}`,
    roundedFrom: (line: number, exact: number): string => `line ${line}, rounded from ${exact}`,
    isDefault: 'default',
    errors: {
      tooLong: (maximum: number): string =>
        `The configuration is longer than ${number(maximum)} characters. Give only the part about gossip.`,
      text: {
        'unknown-system':
          'This does not look like the configuration of a supported system. If it is one, name the system with --system, or under “System” on the page.',
        log: 'This looks like a log, not a configuration. Read it with the command “gossip-playground logs”, or with “Replay a cluster’s logs” in the page’s menu.',
        nomad:
          'This looks like Nomad, whose gossip timing cannot be configured. Its clients do not gossip: their timeout is heartbeat_grace.',
        scylla:
          'This looks like ScyllaDB, whose detector is not simulated. It ignores phi_convict_threshold and waits for a fixed time: set failure_detector_timeout_in_ms above your longest pause.',
        sentinel:
          'This looks like Redis or Valkey without cluster mode, so cluster-node-timeout has no effect. Sentinel is not modelled: its timeout is down-after-milliseconds.',
        'alertmanager-file':
          'This looks like alertmanager.yml, which has no gossip settings. Give the command line with its --cluster flags.',
        'serf-agent':
          'This looks like the file of a Serf agent, whose only timing is its profile. For the lan profile, leave the text out and name Serf as the system.',
        alloy: 'This looks like Grafana Alloy, whose clustering is not simulated.',
        'no-profile':
          'This Go code does not show which defaults it starts from. Add the line that calls DefaultLANConfig(), DefaultWANConfig() or DefaultLocalConfig().',
      },
      line: {
        tabs: 'YAML cannot be indented with tabs. Use spaces.',
        syntax: 'the syntax is not valid here.',
        include:
          'the included file may change the settings. Replace this line with that file’s contents, or delete it if the file has no gossip settings.',
        detector:
          'this selects a failure detector that is not modelled. To get advice for the default, φ accrual, delete the line.',
        grep: 'this setting is commented out in the file that grep searched, so it is not in force. Give the file itself.',
        'official-image':
          'the official image does not read this variable. Delete the line to get advice on the value in force, or give the file or the flag that sets it.',
        operator:
          'this operator sets cluster-node-timeout itself, whatever spec.config says. Give the output of CONFIG GET cluster-node-timeout instead.',
        template:
          'the template may write gossip settings here. Give the file that it produces, or replace this line with the settings in use.',
        'variable-block': 'this block of settings comes from a variable. Write out the settings in use.',
        hidden:
          'this line stands for settings that the text does not show. Give those settings, or delete the line if none is about gossip.',
        'loki-or-tempo':
          'this setting may belong to Loki or to Tempo, whose defaults differ. Give the configuration of only one of them.',
        'unnamed-memberlist':
          'these settings may belong to Loki, Mimir or Tempo, whose defaults differ. Name the system with --system loki or --system tempo, or under “System” on the page.',
        'serf-profile':
          'Serf is simulated only with the LAN profile. Start from DefaultLANConfig(), and assign the values in which your profile differs.',
        'tcp-pings':
          'the advisor does not simulate DisableTcpPings. To get advice with TCP pings, delete the line.',
      },
      atLine: (line: number, problem: string): string => `Line ${line}: ${problem}`,
      conflict: (line: number, other: number, key: string): string =>
        `${line === other ? `Line ${line} gives` : `Lines ${line} and ${other} give`} ${key} different values, and the text does not say which wins. Keep only the one in use.`,
      twoClusters: (line: number, other: number): string =>
        `Lines ${line} and ${other} start from different configurations, and the text does not say which is used. Keep only that one.`,
      unread: (line: number, key: string): string =>
        `Line ${line}: ${key} could not be read here. Write it with its value as the system’s own file has it, or delete the line if it is about something else.`,
      conditional: (line: number, key: string): string =>
        `Line ${line}: ${key} is set only if a condition holds. Remove the condition if it holds, and the setting if it does not.`,
      skipped: (line: number, key: string): string =>
        `Line ${line}: the script may skip ${key}. It depends on a branch, a function, a loop, a chain with && or ||, a build stage, or an earlier exit, return or exec. Give only the commands that run on your nodes, each on its own line.`,
      script: (line: number, key: string): string =>
        `Line ${line}: the script around ${key} has a syntax error or is too complex to follow. Give only the commands that run on your nodes.`,
      mentioned: (line: number, key: string): string =>
        `Line ${line}: this command only prints ${key} or tests for it. Delete the line, or give the file or the command that sets it.`,
      replaced: (line: number, key: string): string =>
        `Line ${line}: a later command may overwrite the file to which ${key} is written. Give the file as it is when the node starts.`,
      edited: (line: number, key: string): string =>
        `Line ${line}: this command may change ${key}, and the advisor does not run it. Give the file as it is when the node starts.`,
      someNodes: (line: number, other: number, key: string): string =>
        `Line ${line}: nothing shows that this node gets the ${key} of line ${other}. The advisor simulates nodes with equal settings, so give only the nodes that you want advice on.`,
      misspelt: (line: number, name: string, key: string): string =>
        `Line ${line}: ${name} was not read. Did you mean ${key}? Correct the name, or delete the line.`,
      placeholder: (line: number, key: string): string =>
        `Line ${line}: ${key} comes from a variable. Replace it with the value in use.`,
      badValue: (line: number, key: string, unit: keyof typeof EXPECTED): string =>
        `Line ${line}: ${key} must be ${EXPECTED[unit]}.`,
      outOfRange: (line: number, key: string, minimum: string, maximum: string): string =>
        `Line ${line}: ${key} must be between ${minimum} and ${maximum}.`,
      probeTimeout: 'The probe timeout must not be longer than the probe interval. Set both.',
      otherSystem: (found: string, chosen: string): string =>
        `The text configures ${found}, not ${chosen}. Change the system, or clear the text.`,
      fields: 'Correct the marked fields first.',
      foreignPlan: 'This plan names no system, so there is no advice. You can still save its results.',
    },
    warnings: {
      assumed: (_line: number, _key: string): string =>
        'The text has no known key, so it is read as the system that you chose. If it holds Helm values, check that the advice goes where your chart takes it, such as structuredConfig, extraConfig or extraArgs.',
      tabs: (line: number, _key: string): string =>
        `Line ${line}: YAML cannot be indented with tabs. Use spaces, and check the settings that were recognised.`,
      syntax: (line: number, _key: string): string =>
        `Line ${line}: the syntax is not valid here. Check the settings that were recognised.`,
      outside: (line: number, wrapper: string): string =>
        `Line ${line}: this setting is outside ${wrapper}. The advice is for ${wrapper}, with the top level as its fallback. If your application loads another block, give only that one.`,
      overridden: (line: number, key: string): string =>
        `Line ${line}: this ${key} has no effect, because another value in the text overrides it.`,
      ignored: (line: number, key: string): string =>
        `Line ${line}: this ${key} is outside cluster.failure-detector, so the cluster’s detector keeps its default.`,
      chart: (line: number, key: string): string =>
        `Line ${line}: this ${key} is ignored, because the Helm chart does not pass its block on.`,
    },
    fields: {
      nodes: 'Nodes',
      loss: 'Lost messages (%)',
      latencyMs: 'Latency, one way (ms)',
      regionMs: 'Latency between two regions (ms), 0: one region',
      pauseMs: 'Longest pause of a process (ms)',
      pausesPerDay: 'Such pauses, per node and day',
      trials: 'Runs for each setting',
    },
    about:
      'In each run a random node pauses, as in a garbage collection, and later one is killed. Your settings are compared with a few alternatives.',
    advice: 'Recommendation',
    waiting: 'The first estimate appears after one run.',
    provisional: 'This is an early estimate. It may change until the runs finish.',
    assumingDefaults: (conclusion: string): string =>
      `No timeout or gossip setting was found, so the defaults are assumed. An operator, a chart or a flag may set others, so check the running system. ${conclusion}`,
    withoutMargin: (conclusion: string, pauseMs: number): string =>
      `${conclusion} However, the timeout leaves no margin for a pause of ${duration(pauseMs)}, so such a pause may still cause a flap.`,
    conclusions: {
      fewer: ({ change, runs, rateBefore, rateAfter, timeBefore, timeAfter }: Comparison): string =>
        `Set ${change}: flaps fall from about ${rateBefore} a day to ${rateAfter ? `about ${rateAfter}` : `none in ${number(runs)} runs`}, and detecting a real failure takes ${timeAfter} instead of ${timeBefore}.`,
      faster: ({ change, runs, timeBefore, timeAfter, pauseMs, loss }: Comparison): string =>
        `If ${pauseMs > 0 ? `no process pauses for longer than ${duration(pauseMs)}` : 'no process ever pauses'} and loss stays at ${number(loss)}% or less, set ${change}: detecting a failure takes ${timeAfter} instead of ${timeBefore}, still with no false positive in ${number(runs)} runs.`,
      unclear: ({ change, runs }: Comparison): string =>
        change === null
          ? 'Keep your current settings for now: no alternative has done better so far.'
          : `Keep your current settings for now: ${number(runs)} ${plural(runs, 'run', 'runs')} cannot tell their flap rate from that of ${change}.`,
      'no-false-positives': ({ runs }: Comparison): string =>
        `Keep your current settings: they had no false positive in ${number(runs)} runs.`,
      'no-better': ({ rateBefore }: Comparison): string =>
        `Keep your current settings and reduce the pauses or the loss: they give about ${rateBefore} flaps a day, but no alternative did better.`,
    },
    current: 'Current',
    recommended: 'Recommended',
    alternative: 'Best alternative',
    figures: {
      detection: 'Time until all detect a failure',
      missed: 'Runs in which a node missed it',
      paused: 'Flaps per day, from pauses',
      steady: 'Flaps per day, without a pause',
      runs: 'Runs with a false positive',
      bytes: 'Bytes per node and second',
    },
    noneIn: (minutes: number): string => `none in ${number(minutes)}\u00a0min`,
    notDetected: 'longer than a run',
    runsOf: (some: number, all: number): string => `${number(some)} of ${number(all)}`,
    notes: {
      conditions: (
        system: string,
        { nodes, loss, latencyMs, regionMs, pauseMs, pausesPerDay }: Conditions,
      ): string =>
        `${system} with ${number(nodes)} nodes, ${number(loss)}% loss and ${duration(latencyMs)} latency${regionMs > 0 ? `, in two regions ${duration(regionMs)} apart` : ''}. ${pauseMs > 0 ? `Each node pauses for ${duration(pauseMs)}, ${pausesPerDay === 1 ? 'once' : `${number(pausesPerDay)} times`} a day.` : 'No node pauses.'}`,
      varied: (varied: string, fixed: string): string =>
        `The runs varied ${varied}.${fixed && ` They did not try other values of ${fixed}.`}`,
      missed: 'The detection time leaves out the runs that ended before every node had detected the failure.',
      intervals:
        'A flap is a healthy member being declared failed. It counts once for the whole cluster, while the playground counts a false positive for each node that does so. Parentheses give 90% confidence intervals. Two settings are compared in pairs of runs with the same seed. A rate too low to show in the simulated minutes can still be many a day.',
      belowDefault: (change: string): string =>
        `${change} was faster, but its timeout setting or its interval is below the default. Minutes of simulated time cannot justify that.`,
      noIndirectProbes:
        'Warning: your probe timeout equals the probe interval. That leaves no time for indirect probes or the TCP fallback, so one lost packet raises a suspicion. Set the timeout to about half the interval.',
      notReproduced:
        'If your cluster flaps all the same, enter longer pauses or more loss, or look for a blocked port.',
      moreTraffic: 'The recommended settings send more traffic, because they probe or gossip more often.',
      fixedTimeout: (system: string): string =>
        `${system} has a fixed probe interval and suspicion timeout. Its ring is not simulated, so heartbeat_timeout plays no part, and the bytes leave out the ring’s updates.`,
      rounded: (column: string, name: keyof typeof TIMES, entered: number, simulated: number): string =>
        `${column ? `${column}: the` : 'The'} ${TIMES[name]} of ${number(entered)} ms is simulated as ${number(simulated)} ms, the nearest step at this interval.`,
    },
    moreRuns: (runs: number): string => `Measure ${number(runs)} more runs of each`,
    configuration: 'Configuration',
    within: (keys: string, path: string): string =>
      `Set ${keys} inside ${path}, and keep the rest of its contents. Every node needs the change.`,
    consulClients: 'Client agents take it in client.extraConfig.',
    inLokiChart:
      'The Helm charts ignore a top-level memberlist block. With a chart, put it in structuredConfig.',
    repeated: (key: string, lines: string): string =>
      `${key} is set on lines ${lines}. Change each one that applies to this cluster.`,
    otherRepeated: (key: string, other: string, lines: string): string =>
      `${other} is set on lines ${lines}. If these configure different nodes of this cluster, each needs the new ${key}.`,
    unchanged: 'Configuration (unchanged)',
    preliminary: 'Preliminary configuration: the remaining runs may change it',
    copy: 'Copy',
    copyPreliminary: 'Copy preliminary',
    compare: 'Watch both side by side',
    all: 'All settings tried',
    setting: 'Setting',
    chart: 'Detection time against the flap rate',
    up: 'Flaps per day (logarithmic scale)',
    across: 'Time until all detect a failure (log scale)',
    point: (setting: string, time: string, rate: string): string =>
      `${setting}: ${time}, ${rate} flaps per day. Opens a run.`,
  },
})
