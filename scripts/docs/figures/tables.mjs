// The tables of docs/figures.md: the figures, the commands that measure them and the published values.

/**
 * A row: its fixed cells, the command lines that it runs, and the cells that it derives from their output.
 * @typedef {object} Row
 * @property {readonly string[]} says
 * @property {readonly string[]} asks
 * @property {(...answers: any[]) => readonly string[]} finds The commands' output is untyped here.
 * @property {boolean} [isQuick] Fast enough for a test to measure on every run.
 */

/**
 * @typedef {object} Table
 * @property {string} title
 * @property {string} about What is measured, and how; a paragraph or several.
 * @property {readonly string[]} columns
 * @property {boolean} [asksBeside] Whether the last column shows the command. Otherwise the text does.
 * @property {readonly Row[]} rows
 * @property {string} [after] Notes on how to read the table.
 */

/** @param {number} value @param {number} digits */
const fixed = (value, digits) => value.toFixed(digits)

/**
 * Formats a mean, or a dash if the protocol has no such stage.
 * @param {{ mean: number } | null} summary
 */
const mean = (summary) => (summary === null ? '–' : fixed(summary.mean, 2))

/** Drops trailing zeros. @param {number} value */
const short = (value) => String(Number(value.toFixed(4)))

/**
 * @param {number} nodes
 * @param {string} published
 * @returns {Row}
 */
const firstDetection = (nodes, published) => ({
  says: [`SWIM, ${nodes} nodes: periods until the first detection`, published],
  asks: [`detect --protocol swim --nodes ${nodes} --trials 2000 --seed 1 --rounds 12 --quiet-rounds 1`],
  finds: ({ firstDetection: found }) => [mean(found)],
})

/**
 * @param {string} table
 * @param {string} flags
 * @param {number} k
 * @param {string} published
 * @returns {Row}
 */
const demers = (table, flags, k, published) => ({
  says: [`Demers, table ${table}, k = ${k}: s, m, last delivery`, published],
  asks: [`rumour ${flags} --k ${k} --trials 200 --seed 1`],
  finds: ({ s, m, tLast }) => [
    `${Number(fixed(s.mean, s.mean < 0.01 ? 5 : 3))}, ${fixed(m.mean, 2)}, ${fixed(tLast.mean, 1)}`,
  ],
})

/** @type {Table} */
const published = {
  title: 'Published figures and real clusters',
  about: `Each simulated figure is the mean of the trials that its command runs, except in the van Renesse row, which is computed. A period is one
round of the protocol. In the Demers rows, s is the share of nodes that never hear the rumour, and m is the number of messages per node.`,
  columns: ['figure', 'published', 'simulated'],
  asksBeside: true,
  rows: [
    firstDetection(4, '1.42'),
    firstDetection(8, '1.52'),
    firstDetection(32, '1.57'),
    {
      says: ['a real memberlist cluster, 8 nodes: first suspicion, all dead', '2.07, 6.22'],
      asks: [
        'detect --protocol swim --nodes 8 --trials 2000 --seed 1 --quiet-rounds 1 --param dialect=memberlist',
      ],
      finds: ({ firstSuspicion, allDead }) => [`${mean(firstSuspicion)}, ${mean(allDead)}`],
    },
    {
      says: ['van Renesse, 50 nodes: T_fail in rounds for one false positive in 10³, in 10⁶', '20.9, 28.2'],
      asks: ['mistake --nodes 50'],
      finds: ({ roundsNeeded }) => [`${fixed(roundsNeeded['1e-3'], 2)}, ${fixed(roundsNeeded['1e-6'], 2)}`],
      isQuick: true,
    },
    demers('1', '--exchange push --feedback --counter', 2, '0.037, 3.3, 16.9'),
    demers('2', '--exchange push --blind --coin', 2, '0.20, 1.6, 33'),
    demers('3', '--exchange pull --feedback --counter', 2, '0.00058, 4.5, 15.4'),
  ],
}

/** The command that runs a plan in docs/plans. @param {string} name */
const sweep = (name) => `sweep docs/plans/${name}.json`

/**
 * Returns the mean of an outcome in a cell, or null if it never happened.
 * @param {{ rows: readonly { across: unknown, line: unknown, outcome: string, mean: number | null }[] }} found
 * @param {string} outcome
 * @param {unknown} across
 * @param {unknown} [line]
 * @returns {number | null}
 */
const meanIn = ({ rows }, outcome, across, line = null) =>
  rows.find((row) => row.outcome === outcome && row.across === across && row.line === line)?.mean ?? null

const DIED = ['firstSuspicion', 'allSuspicion', 'firstDead', 'allDead']

/** @param {number} periodMs @param {...string} words @returns {Row} */
const noticed = (periodMs, ...words) => {
  const name = words.join(' ')
  return {
    says: [`\`${name}\``, periodMs === 1000 ? '1 s' : `${periodMs} ms`],
    asks: [sweep('deaths'), sweep('alarms')],
    finds: (deaths, alarms) => [
      ...DIED.map((outcome) => {
        const ms = meanIn(deaths, outcome, name)
        return ms === null ? '–' : fixed(ms / periodMs, 2)
      }),
      short(Number(fixed(((meanIn(alarms, 'messages', name, 0) ?? 0) * periodMs) / 1000, 2))),
      fixed(((meanIn(alarms, 'bytes', name, 0) ?? 0) * periodMs) / 1000, 0),
      ...['falseAlarms', 'falseDeaths'].map((outcome) =>
        short(Number(fixed(meanIn(alarms, outcome, name, 5) ?? 0, 2))),
      ),
    ],
  }
}

const MEMBERLIST = 'dialect=memberlist'

/** @type {Table} */
const deaths = {
  title: 'Detection time and cost',
  about: `This table compares the protocols in a cluster of 32 nodes. It combines three measurements:

- **Detection time.** One node is killed at a random moment. The columns from "first suspicion" to "all dead" count the periods since then,
  as means of 100 trials.
- **Traffic.** Messages and bytes are counted per node and period, in a cluster without failures.
- **False positives.** One message in twenty is lost. False suspicions and false deaths are counted per node and hour. Each counts once,
  however many nodes believe it.

The first column gives each cluster's name in the two plans that measure it:

    npm run -s lab -- ${sweep('deaths')}
    npm run -s lab -- ${sweep('alarms')}`,
  columns: [
    'protocol and parameters',
    'period',
    'first suspicion',
    'all suspect',
    'first dead',
    'all dead',
    'messages',
    'bytes',
    'false suspicions',
    'false deaths',
  ],
  rows: [
    noticed(250, 'timestamps'),
    noticed(250, 'heartbeats'),
    noticed(1000, 'swim'),
    noticed(1000, 'swim', MEMBERLIST),
    noticed(1000, 'swim', MEMBERLIST, 'awareness=false', 'dynamicSuspicion=false', 'buddy=false'),
    noticed(1000, 'swim', MEMBERLIST, 'dynamicSuspicion=false', 'buddy=false'),
    noticed(1000, 'swim', MEMBERLIST, 'awareness=false', 'buddy=false'),
    noticed(1000, 'swim', MEMBERLIST, 'awareness=false', 'dynamicSuspicion=false'),
    noticed(1000, 'phi', 'carrier=direct', 'roundMs=1000'),
    noticed(1000, 'phi', 'form=cassandra', 'roundMs=1000'),
    noticed(1000, 'phi', 'form=chitchat', 'roundMs=1000', 'fanout=3'),
    noticed(1000, 'redis', 'nodeTimeoutMs=4000'),
    noticed(250, 'all-to-all'),
    noticed(250, 'ring'),
    noticed(250, 'central'),
  ],
  after: `When you compare rows, keep in mind:

- A dash means that the protocol never declares a member dead.
- The timeout, T_fail, is 20 periods in the first two rows, and 4 in the last three.
- \`phi carrier=direct\` is the detector that Pekko uses.
- \`redis\` uses TCP, so it loses no messages.
- \`central\` leaves out failures of the monitor itself, which are never detected.
- In the memberlist rows, the TCP fallback ping and push-pull are off.
- The four rows with \`=false\` switch off parts of Lifeguard. Lifeguard helps more with slow members than with message loss:
  see \`test/sim/protocols/swim/cluster.test.ts\`.`,
}

const LOSSES = [0, 10, 20, 30]

/** @param {number} tFail @returns {Row} */
const stale = (tFail) => ({
  says: [`32, ${tFail} rounds`],
  asks: [sweep('staleness')],
  finds: (found) =>
    LOSSES.map((loss) => fixed((meanIn(found, 'falsePairs', loss, 1000 * tFail) ?? Number.NaN) / 100, 3)),
})

/** @type {Table} */
const staleness = {
  title: 'False positives under message loss',
  about: `No node fails in this experiment, so every stale entry in a member list is a false positive. The table shows the share of entries that are
stale at the start of a round. An independent simulation in \`test/analysis/false-positives.test.ts\` agrees within 5 %.

    npm run -s lab -- ${sweep('staleness')}`,
  columns: ['nodes, T_fail', ...LOSSES.map((loss) => `${loss} % lost`)],
  rows: [stale(5), stale(10)],
}

const DATAGRAMS_LOST = [5, 10, 20, 30]

/** @param {string} says @param {boolean} tcpPing @returns {Row} */
const pinged = (says, tcpPing) => ({
  says: [says],
  asks: [sweep('pings')],
  finds: (found) =>
    DATAGRAMS_LOST.map((loss) => fixed(meanIn(found, 'falseAlarms', loss, tcpPing) ?? Number.NaN, 0)),
})

/** @type {Table} */
const secondWay = {
  title: 'The TCP fallback ping',
  about: `When a UDP ping gets no answer, memberlist tries again over TCP. In a real cluster of 8 at 30 % loss, TCP saved 183 probes in 100 periods,
and no probe failed. Without TCP, 111 probes failed.

The table shows false suspicions per node and hour in a simulated cluster of 8, at each rate of UDP loss.

    npm run -s lab -- ${sweep('pings')}`,
  columns: ['pings', ...DATAGRAMS_LOST.map((loss) => `${loss} % lost`)],
  rows: [pinged('UDP, then TCP', true), pinged('UDP only', false)],
}

/** The size of one list entry. */
const ENTRY_BYTES = 8

/** @param {number} value */
const rough = (value) => Number(value.toPrecision(3)).toLocaleString('en')

/** @param {number} nodes @returns {Row} */
const grown = (nodes) => ({
  says: [nodes.toLocaleString('en')],
  asks: [sweep('growth'), `theory --nodes ${nodes}`],
  finds: (found, { mean: expected }) => {
    /** @param {string} outcome */
    const ofAll = (outcome) => nodes * (meanIn(found, outcome, nodes) ?? Number.NaN)
    return [
      fixed(expected, 2),
      fixed(meanIn(found, 'allKnow', nodes) ?? Number.NaN, 2),
      rough(nodes * expected),
      rough(ofAll('messages')),
      rough((ENTRY_BYTES * nodes * nodes * expected) / 1e6),
      rough(ofAll('bytes') / 1e6),
      rough(nodes * (nodes - 1)),
    ]
  },
})

/** @type {Table} */
const growth = {
  title: 'Dissemination and cluster size',
  about: `Each node pushes its list to one peer per round. The table shows how many rounds it takes until all nodes know one new timestamp, and how
many messages and bytes the whole cluster sends in that time.

The expected values are computed by \`theory\`. The simulated values are means of 16 trials. Single trials differ by a round or two.

    npm run -s lab -- ${sweep('growth')}
    npm run -s lab -- theory --nodes N`,
  columns: [
    'nodes',
    'rounds expected',
    'rounds simulated',
    'messages expected',
    'messages simulated',
    'MB expected',
    'MB simulated',
    'messages per all-to-all round',
  ],
  rows: [16, 64, 256, 1024, 4096, 10_000].map(grown),
}

/**
 * @param {string} cluster
 * @param {string | null} policy Null for the random graph, whose values are those beside the swapper.
 * @param {string} reference
 * @returns {Row}
 */
const sampled = (cluster, policy, reference) => ({
  says: [cluster, policy ? `\`${policy}\`` : 'random graph', reference],
  asks: [sweep('overlay')],
  finds: (found) => {
    /** @param {string} own @param {string} random @param {number} digits */
    const figure = (own, random, digits) =>
      fixed(meanIn(found, policy ? own : random, cluster, policy ?? 'swapper') ?? Number.NaN, digits)
    return [
      `${figure('inDegreeSd', 'randomInDegreeSd', 1)}, ${figure('deadLinks', 'randomDeadLinks', 0)} %`,
      figure('clustering', 'randomClustering', 2),
      figure('pathLength', 'randomPathLength', 2),
      figure('parts', 'randomParts', 1),
    ]
  },
})

/** @type {Table} */
const sampling = {
  title: 'Peer sampling',
  about: `In peer sampling, each node knows only a few others, and these links form a graph called the overlay. Each trial starts from a ring lattice,
and measures the overlay after 100 rounds of push-pull. It then kills a random half of the nodes. After 10 more rounds, it counts the
survivors' links to dead nodes. The figures are means of 10 trials.

The reference values are not published results. They come from a separate simulation of the same rules, in which an exchange takes no time.

    npm run -s lab -- ${sweep('overlay')}`,
  columns: [
    'nodes, view size',
    'policy',
    'reference: in-degree s.d., dead links',
    'simulated',
    'clustering',
    'path length',
    'parts',
  ],
  rows: [
    sampled('200, 20', 'blind', '9.8, 48 %'),
    sampled('200, 20', 'healer', '7.2, 1 %'),
    sampled('200, 20', 'swapper', '3.4, 42 %'),
    sampled('200, 20', null, '4.2, –'),
    sampled('64, 8', 'blind', '4.7, 43 %'),
    sampled('64, 8', 'healer', '2.9, 6 %'),
    sampled('64, 8', 'swapper', '2.1, 34 %'),
    sampled('64, 8', null, '2.6, –'),
  ],
  after: `A connected overlay has one part. With views of 8 and the policy \`healer\`, the overlay can fall apart before any node is killed.
Its path length then counts only the pairs of nodes that are in the same part.`,
}

/** @param {number} nodes @param {string} real @returns {Row} */
const halved = (nodes, real) => ({
  says: [String(nodes), real],
  asks: [`split ${nodes} 400`],
  finds: ({ listed, standardError }) => [`${fixed(listed, 2)} ± ${fixed(standardError, 2)}`],
})

/** @type {Table} */
const split = {
  title: 'A split memberlist cluster',
  about: `A cluster is split into halves for 12 periods. The table shows how many members a node still lists after that time, including itself.
Each figure is a mean ± one standard error, from 48 real runs or 400 simulated runs.

The nodes start at different points within a period, and the moment of the split varies too. The simulated runs use the preset \`lan\` with
\`stagger\`. They run for at least 30 s before the split, because a younger cluster keeps more members.

To repeat the simulation, run \`npm run figures\`. Its code is in \`scripts/docs/figures/split.ts\`.`,
  columns: ['nodes', 'memberlist 0.2.2', 'simulated'],
  rows: [halved(10, '5.97 ± 0.10'), halved(12, '6.98 ± 0.09')],
}

/** @type {readonly Table[]} */
export const tables = [published, split, deaths, secondWay, staleness, growth, sampling]
