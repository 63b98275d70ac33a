/**
 * Adapts the φ vectors to the phi protocol's code. Times are in milliseconds, or seconds in chitchat's
 * dialect. A detector is given by the mean and sd of its intervals, by the intervals, or by its heartbeat
 * arrivals.
 */

import {
  exceedsPhiThreshold,
  normalCdf,
  type PhiForm,
  type PhiRules,
  phiOf,
} from '../../src/sim/core/math/phi.ts'
import {
  type Arrivals,
  addInterval,
  emptyArrivals,
  type LocalPause,
  mayConvict,
  meanMs,
  PRIOR_WEIGHT,
  phiAt,
  recordArrival,
  variance,
} from '../../src/sim/protocols/phi/arrivals.ts'
import { claim, stepsOf } from './compare.ts'
import { conformEndpoints, speaksOfEndpoints } from './endpoints.ts'
import {
  collect,
  compareCollection,
  type Dead,
  deadIn,
  findDead,
  forgetCollected,
} from './garbage-collection.ts'
import { type Fields, type Reader, readFields, readInitial, takeAny, type Vector } from './vector.ts'

/** The φ dialects, with each system's defaults. */
const DIALECTS: Readonly<Record<string, PhiRules>> = {
  akka: rules('pekko', { estimateMs: 1000, minSdMs: 100, pauseMs: 3000 }),
  pekko: rules('pekko', { estimateMs: 1000, minSdMs: 100, pauseMs: 3000 }),
  cassandra: rules('cassandra', { estimateMs: 2000, maxIntervalMs: 2000 }),
  chitchat: rules('chitchat', { estimateMs: 5000, maxIntervalMs: 10_000 }),
}
export const PHI_DIALECTS = Object.keys(DIALECTS)

const MS_PER_SECOND = 1000
const LONGEST_PAUSE_MS = 5000
const DAY_MS = 86_400_000

interface Case {
  readonly rules: PhiRules
  readonly unitMs: number
  readonly arrivals: Arrivals
  /** A fixed distribution, given instead of learned. */
  readonly given: { readonly mean: number; readonly sd: number } | null
  /**
   * The time of the node's last check, and the longest local pause that it ignores (five seconds in
   * Cassandra).
   */
  readonly pause: LocalPause
  readonly longestPauseMs: number
  /** How long chitchat retains dead members. */
  readonly graceMs: number
  readonly dead: Dead
  /** The current time, for events that give none. */
  nowMs: number
  /** Whether chitchat's dead members were garbage-collected at that time. */
  isCollected: boolean
}

function rules(form: PhiForm, own: Partial<PhiRules>): PhiRules {
  return { form, threshold: 8, window: 1000, minSdMs: 0, pauseMs: 0, estimateMs: 0, maxIntervalMs: 0, ...own }
}

/** Runs a vector. Throws if the outcome differs or the vector has an unknown field. */
export function conformPhi(vector: Vector): void {
  if (vector.dialect === 'cassandra' && speaksOfEndpoints(vector)) {
    conformEndpoints(vector)
    return
  }
  const { event, expected } = vector
  happen(begin(vector), event, expected, 'event')
}

function begin({ dialect, component, initial, event }: Vector): Case {
  const fields = readInitial(initial)
  const unitMs = dialect === 'chitchat' || !countsMs(component, [initial, event]) ? MS_PER_SECOND : 1
  const isGiven = fields.has('mean')
  const defaults = DIALECTS[dialect] as PhiRules
  const window = Number(takeAny(fields, ['window', 'windowSize', 'sampleSize', 'size']) ?? defaults.window)
  const time = (defaultMs: number, ...keys: string[]): number => timeIn(fields, unitMs, defaultMs, keys)
  // If a vector does not mention pauses, the detector has been checking continuously.
  const speaksOfPause = /pause|lastInterpret/i.test(JSON.stringify([component, initial, event]))
  const defaultMs = speaksOfPause ? LONGEST_PAUSE_MS : Number.POSITIVE_INFINITY
  const longestPauseMs = time(defaultMs, 'maxLocalPause', 'localPause')
  const graceMs = time(DAY_MS, 'deadNodeGrace', 'deadNodeGracePeriod')
  const spoken = { ...rulesOf(fields, isGiven ? rules(defaults.form, {}) : defaults, unitMs), window }
  const given = isGiven ? { mean: fields.number('mean') * unitMs, sd: fields.number('sd', 0) * unitMs } : null
  const arrivals = emptyArrivals()
  for (const key of ['heartbeats', 'arrivals'])
    for (const at of numbersIn(fields, key)) recordArrival(arrivals, at * unitMs, spoken)
  for (const interval of numbersIn(fields, 'intervals')) addInterval(arrivals, interval * unitMs, spoken)
  const checkedMs = time(arrivals.lastMs ?? 0, 'lastInterpret', 'lastCheck')
  const pause = { checkedMs, pausedMs: time(Number.NEGATIVE_INFINITY, 'lastPause') }
  const dead = deadIn(fields, unitMs)
  const nowMs = time(arrivals.lastMs ?? 0, 'now', 'clock')
  fields.end()
  const isCollected = false
  return { rules: spoken, unitMs, arrivals, given, pause, longestPauseMs, graceMs, dead, nowMs, isCollected }
}

/**
 * Whether times are in ms: true for detectors, and for any value that would be 15 minutes or more in seconds.
 */
function countsMs(component: string, parts: readonly Fields[]): boolean {
  const numbers = JSON.stringify(parts).match(/\d+(\.\d+)?/g) ?? []
  return /phi|arrival|window/.test(component) || numbers.some((number) => Number(number) >= 900)
}

/** Reads a time under any of these keys, in ms. */
function timeIn(fields: Reader, unitMs: number, defaultMs: number, keys: readonly string[]): number {
  const key = keys.find((candidate) => fields.has(candidate))
  return key === undefined ? defaultMs : fields.number(key) * unitMs
}

function rulesOf(fields: Reader, defaults: PhiRules, unitMs: number): PhiRules {
  const time = (defaultMs: number, ...keys: string[]): number => timeIn(fields, unitMs, defaultMs, keys)
  const { threshold, estimateMs, minSdMs, pauseMs, maxIntervalMs } = defaults
  const read = {
    ...defaults,
    threshold: Number(takeAny(fields, ['threshold', 'phiThreshold']) ?? threshold),
    estimateMs: time(
      estimateMs,
      'firstHeartbeatEstimate',
      'initialInterval',
      'firstSample',
      'prior',
      'priorMean',
      'priorInterval',
    ),
    minSdMs: time(minSdMs, 'minSd'),
    pauseMs: time(pauseMs, 'acceptablePause'),
    maxIntervalMs: time(maxIntervalMs, 'maxInterval', 'maxIntervalSize'),
  }
  // chitchat hard-codes the weight of the prior.
  if (fields.has('priorWeight'))
    claim(fields.number('priorWeight') === PRIOR_WEIGHT, `a prior counts for ${PRIOR_WEIGHT} intervals`)
  return read
}

function happen(one: Case, event: unknown, expected: Fields, what: string): void {
  const fields = readFields(event, what)
  const wanted = readFields(expected, `what ${what} leads to`)
  const { rules: spoken, unitMs, arrivals, given } = one
  const said = fields.string('type')
  // φ is queried after a given silence, or at a given time.
  const type = said === 'phi' && !fields.has('elapsed') ? 'phi-at' : said
  switch (type) {
    case 'sequence':
      for (const [i, step] of stepsOf(fields, what).entries()) {
        const { expected: then = {}, ...rest } = step as { expected?: Fields }
        happen(one, rest, then, `${what}.steps[${i}]`)
      }
      break
    case 'phi':
    case 'cdf': {
      const elapsedMs = fields.number('elapsed') * unitMs
      const { mean, sd } = given ?? { mean: meanMs(arrivals, spoken), sd: Math.sqrt(variance(arrivals)) }
      compareNumbers(wanted, 'phi', [phiOf(elapsedMs, mean, sd, spoken)])
      if (wanted.has('cdf')) compareNumbers(wanted, 'cdf', [normalCdf(elapsedMs, mean, sd)])
      compareAnswers(wanted, [exceedsPhiThreshold(phiOf(elapsedMs, mean, sd, spoken), spoken)])
      break
    }
    case 'interpret': {
      // Cassandra's detector checks only at these times, unless the vector gives the time since its last
      // check.
      const times = fields.has('at') ? numbersIn(fields, 'at').map((at) => at * unitMs) : [one.nowMs]
      const pausedMs = timeIn(fields, unitMs, -1, ['pausedFor', 'localPause', 'pause'])
      if (pausedMs >= 0) one.pause.checkedMs = (times[0] as number) - pausedMs
      const found = times.map((ms) => {
        const canConvict = mayConvict(one.pause, ms, one.longestPauseMs)
        return canConvict && exceedsPhiThreshold(phiAt(arrivals, ms, spoken), spoken)
      })
      compareAnswers(wanted, found)
      break
    }
    case 'advance':
    case 'pause':
    case 'check':
    case 'garbage-collect':
    case 'gc':
    case 'sweep':
    case 'collect': {
      if (one.isCollected) forgetCollected(one.dead, collect(one.dead, one.graceMs, one.nowMs))
      one.isCollected = /collect|gc|sweep/.test(type)
      one.nowMs =
        timeIn(fields, unitMs, one.nowMs, ['at', 'now']) + fields.number('seconds', 0) * MS_PER_SECOND
      const { nowMs, dead } = one
      if (arrivals.lastMs !== null)
        findDead(dead, exceedsPhiThreshold(phiAt(arrivals, nowMs, spoken), spoken), nowMs)
      break
    }
    case 'phi-at':
    case 'available-at':
    case 'convicted-at': {
      const found = numbersIn(fields, fields.has('now') ? 'now' : 'at').map((at) => {
        const phi = phiAt(arrivals, at * unitMs, spoken)
        findDead(one.dead, exceedsPhiThreshold(phi, spoken), at * unitMs)
        return phi
      })
      compareNumbers(wanted, 'phi', found)
      compareAnswers(
        wanted,
        found.map((phi) => exceedsPhiThreshold(phi, spoken)),
      )
      break
    }
    case 'arrival':
    case 'heartbeat': {
      const before = JSON.stringify(arrivals.intervals)
      const atMs = fields.number('at') * unitMs
      recordArrival(arrivals, atMs, spoken)
      compareAnswers(wanted, [exceedsPhiThreshold(phiAt(arrivals, atMs, spoken), spoken)])
      for (const key of ['historyAdded', 'recorded'])
        if (wanted.has(key)) claim(wanted.take(key) === (JSON.stringify(arrivals.intervals) !== before), key)
      break
    }
    case 'heartbeats':
    case 'arrivals':
      for (const at of numbersIn(fields, 'at')) recordArrival(arrivals, at * unitMs, spoken)
      break
    case 'stats':
      break
    default:
      throw new Error(`no event is called ${type}`)
  }
  compareRest(one, wanted)
  fields.end()
  wanted.end()
}

/** Checks what any event may expect: the statistics, and availability at a time given in the key. */
function compareRest(one: Case, wanted: Reader): void {
  const { rules: spoken, unitMs, arrivals } = one
  if (spoken.form === 'chitchat') compareCollection(wanted, collect(one.dead, one.graceMs, one.nowMs))
  compareNumbers(wanted, 'mean', [meanMs(arrivals, spoken) / unitMs])
  compareNumbers(wanted, 'variance', [variance(arrivals) / (unitMs * unitMs)])
  compareNumbers(wanted, 'sd', [Math.sqrt(variance(arrivals)) / unitMs])
  if (wanted.has('intervals'))
    claim(JSON.stringify(wanted.take('intervals')) === JSON.stringify(inOrder(arrivals, unitMs)), 'intervals')
  if (wanted.has('count')) claim(wanted.number('count') === arrivals.intervals.length, 'count')
  for (const key of wanted.keys()) {
    const [, name, at] = /^(available|convicted)At(\d+(?:\.\d+)?)$/.exec(key) ?? []
    if (name === undefined) continue
    const gone = exceedsPhiThreshold(phiAt(arrivals, Number(at) * unitMs, spoken), spoken)
    claim(wanted.take(key) === (name === 'convicted' ? gone : !gone), key)
  }
}

/** The intervals in the window, oldest first. */
function inOrder({ intervals, oldest }: Arrivals, unitMs: number): readonly number[] {
  return [...intervals.slice(oldest), ...intervals.slice(0, oldest)].map((ms) => ms / unitMs)
}

function compareAnswers(wanted: Reader, gone: readonly boolean[]): void {
  for (const [key, answers] of [
    ...['available', 'alive', 'live'].map((key) => [key, gone.map((one) => !one)] as const),
    ...['convicted', 'dead'].map((key) => [key, gone] as const),
  ])
    if (wanted.has(key)) claim(JSON.stringify(listOf(wanted.take(key))) === JSON.stringify(answers), key)
}

function compareNumbers(wanted: Reader, key: string, found: readonly (number | null)[]): void {
  if (!wanted.has(key)) return
  const values = listOf(wanted.take(key))
  const tolerances = listOf(wanted.has('tolerances') ? wanted.take('tolerances') : wanted.take('tolerance'))
  claim(values.length === found.length, `${key} has ${found.length} values`)
  values.forEach((value, i) => {
    const tolerance = (tolerances[i] ?? tolerances[0] ?? 1e-9) as number
    const close = value === found[i] || Math.abs((value as number) - (found[i] ?? Number.NaN)) <= tolerance
    claim(close, `${key} is ${found[i]} and not ${value}`)
  })
}

function numbersIn(fields: Reader, key: string): readonly number[] {
  const list = listOf(fields.take(key))
  if (!list.every((value) => typeof value === 'number')) throw new Error(`${key} is no list of numbers`)
  return list as number[]
}

function listOf(value: unknown): readonly unknown[] {
  if (value === undefined) return []
  return Array.isArray(value) ? value : [value]
}
