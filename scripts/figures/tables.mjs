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
  says: [`SWIM, ${nodes} nodes: the period of the first detection`, published],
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
  title: 'What others published or measured',
  about: 'Means of the trials that the command names, beside what is printed elsewhere.',
  columns: ['figure', 'published', 'found'],
  asksBeside: true,
  rows: [
    firstDetection(4, '1.42'),
    firstDetection(8, '1.52'),
    firstDetection(32, '1.57'),
    {
      says: ['a real cluster of memberlist, 8 nodes: first suspicion, all dead', '2.07, 6.22'],
      asks: [
        'detect --protocol swim --nodes 8 --trials 2000 --seed 1 --quiet-rounds 1 --param dialect=memberlist',
      ],
      finds: ({ firstSuspicion, allDead }) => [`${mean(firstSuspicion)}, ${mean(allDead)}`],
    },
    {
      says: ['van Renesse, 50 nodes: T_fail in rounds for a mistake in 10³, in 10⁶', '20.9, 28.2'],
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
  title: 'What it costs to notice a death, and how soon it is noticed',
  about: `Among 32 nodes. Times are in periods since a kill at a random moment, means of 100; messages and bytes are what a node
sends in a period in which nobody dies; false alarms and false deaths are per node and hour while one message in twenty
gets lost, and each counts once, however many believe it. The first column names the cluster in both plans:

    npm run -s lab -- ${sweep('deaths')}
    npm run -s lab -- ${sweep('alarms')}`,
  columns: [
    'protocol and its parameters',
    'period',
    'first suspicion',
    'all suspect',
    'first dead',
    'all dead',
    'messages',
    'bytes',
    'false alarms',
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
  after: `T_fail is 20 periods in the first two, and 4 in the last three. \`phi carrier=direct\` is Pekko's form. Where there is a
dash the protocol knows no death, only doubt. \`redis\` sends by streams, which lose nothing; memberlist's
second ping by a stream and its exchange of whole lists are off here. The monitor's own death is noticed by nobody, and left out. \`rumour\`
notices nothing at all. Lifeguard, of which the four rows switch parts off, shows where members are slow, more than where
messages get lost: see \`test/sim/protocols/swim/cluster.test.ts\`.`,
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
  title: 'How loss makes healthy members look stale',
  about: `The share of ordered pairs that are stale when a round begins; a simulation of its own in \`test/experiments/false-positives.test.ts\` agrees
within 5 %.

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
  title: 'What a second way saves',
  about: `How often a member of 8 is suspected though it lives, per node and hour, by how many datagrams of memberlist get lost. A
member that does not answer is pinged by a stream too, which loses nothing, unless that is switched off. Real clusters
agree: at 30 % streams saved 183 probes of 8 members in 100 periods, here 175, and none failed; without streams 111 failed,
here 115.

    npm run -s lab -- ${sweep('pings')}`,
  columns: ['pings', ...DATAGRAMS_LOST.map((loss) => `${loss} % lost`)],
  rows: [pinged('by datagrams, then by a stream', true), pinged('by datagrams only', false)],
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
  title: 'How gossip grows with the cluster',
  about: `What it takes until all know one new timestamp, when each node pushes its list to one other a round: the rounds, the messages
that all send meanwhile, and what these weigh. Beside each stands what arithmetic expects; found is the mean of 16 trials,
single ones of which differ by a round or two. The last column has the messages of one round in which each would tell all
others instead.

    npm run -s lab -- ${sweep('growth')}
    npm run -s lab -- theory --nodes N`,
  columns: [
    'nodes',
    'rounds expected',
    'rounds found',
    'messages expected',
    'messages found',
    'MB expected',
    'MB found',
    'messages of one broadcast by all',
  ],
  rows: [16, 64, 256, 1024, 4096, 10_000].map(grown),
}

/** @type {readonly Table[]} */
export const tables = [published, deaths, secondWay, staleness, growth]
