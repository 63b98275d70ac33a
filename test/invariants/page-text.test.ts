/**
 * The page is truthful: after every round of random runs of every protocol and fault, each figure and
 * sentence is checked against an independent reader of the trace. Planted falsehoods are caught.
 */
import { describe, expect } from 'vitest'
import { en } from '../../src/locales/en.ts'
import type { Messages } from '../../src/locales/index.ts'
import type { Run } from '../../src/session/session.ts'
import { DEAD, STALE, SUSPECT, UNKNOWN } from '../../src/sim/core/members/belief.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { cloneFrame, type Frame } from '../../src/sim/trace/frame.ts'
import { IS_FULL, IS_NIGHTLY, share, slowShare, slowTest, someOf, TIMEOUT_MS } from '../support/cases.ts'
import { invariant } from '../support/invariant.ts'
import { TEXT_CHECKS, textChecksFor } from '../support/page-text/checks.tsx'
import { momentsOf } from '../support/page-text/moments.ts'
import { scenarioOf } from '../support/play.ts'

/** Runs per protocol. Rendering every statement about a moment is slow. */
const RUNS = IS_NIGHTLY ? share(200) : slowShare(40)
const SIZES = { nodes: { min: 1, max: IS_FULL ? 6 : 5 }, rounds: { min: 3, max: IS_FULL ? 24 : 8 } }

describe('the page’s statements are true after every round of any run', () => {
  for (const { name, holds } of someOf(LOCAL_REGISTRY.protocols, 4))
    invariant(
      `of ${name}`,
      // A node table has far fewer statements than a member list.
      holds.kind === 'table' ? Math.ceil(RUNS / 5) : RUNS,
      { protocols: [name], ...SIZES },
      async (one) => {
        for await (const { round, run, witness } of momentsOf(one))
          for (const { name, says, should } of textChecksFor(run.protocol))
            expect(says(run, en), `${name}, after ${round} rounds`).toEqual(should(witness, run, en))
      },
      20 * TIMEOUT_MS,
    )
})

/** A planted error: the page reads the wrong data, or misreports what it reads. */
interface Lie {
  run?(run: Run): Partial<Run>
  t?(t: Messages): Partial<Messages>
}

/** The page reads the wrong frame. */
const inFrame = (spoil: (frame: Frame, run: Run) => void): Lie => ({
  run(run) {
    const frame = cloneFrame(run.frame)
    spoil(frame, run)
    return { frame }
  },
})

/** The page confuses two beliefs. */
const mistaking = (one: number, other: number): Lie =>
  inFrame(({ beliefs }) => beliefs.set(beliefs.map((belief) => (belief === one ? other : belief))))

const truth = en.clusterStatus
const inTruth = (lie: Partial<typeof truth>): Lie => ({
  t: () => ({ clusterStatus: { ...truth, ...lie } }),
})

const LIES: Readonly<Record<string, Lie>> = {
  'the count of detections is one too high': inTruth({
    noticed: (notice) => truth.noticed({ ...notice, detected: notice.detected + 1 }),
  }),
  'the total counts all nodes instead of those that could detect it': inTruth({
    noticed: (notice) => truth.noticed({ ...notice, observers: 6 }),
  }),
  'a node that never knew a member counts as having detected its failure': mistaking(UNKNOWN, STALE),
  'a suspicion is a death': mistaking(SUSPECT, DEAD),
  'a frozen node runs': inFrame(({ frozen }) => frozen.fill(0)),
  'a killed node is up': inFrame(({ up }) => up.fill(1)),
  'observer and subject are swapped': inFrame(({ nodes, beliefs }) => {
    const before = beliefs.slice()
    beliefs.forEach((_, pair) => {
      beliefs[pair] = before[(pair % nodes) * nodes + Math.floor(pair / nodes)] as number
    })
  }),
  'what is so now was so a round ago': inFrame((frame, { trace }) =>
    trace.seek(frame, frame.tick - trace.ticksPerRound),
  ),
  'partitions are ignored': {
    run: ({ schedule }) => ({
      schedule: {
        ...schedule,
        activeFaults: schedule.activeFaults.filter(({ fault }) => fault.category !== 'omission'),
      },
    }),
  },
  'the first detection is reported as the last': {
    run: ({ events }) => ({
      events: events.map((item) =>
        item.kind === 'first-noticed' ? { ...item, kind: 'all-noticed', wrongly: false } : item,
      ),
    }),
  },
  'false alarms are hushed up': {
    run: ({ events }) => ({ events: events.filter(({ kind }) => kind !== 'false-alarm') }),
  },
  'a failure is reported a tick late': {
    run: ({ events }) => ({
      events: events.map((item) => (item.kind === 'down' ? { ...item, tick: item.tick + 1 } : item)),
    }),
  },
  'messages and bytes are swapped': {
    t: ({ spread }) => ({ spread: { ...spread, rates: (messages, bytes) => spread.rates(bytes, messages) } }),
  },
}

/** An eventful run: two nodes are killed, one freezes, messages are lost, and some nodes are partitioned. */
const EVENTFUL = {
  scenario: scenarioOf({
    protocol: 'swim',
    nodes: 6,
    seed: 3,
    params: { suspicionMult: 2 },
    actions: [
      { at: 0, kind: 'loss', from: '', to: '', percent: 30, forTicks: 0 },
      { at: 3, kind: 'kill', node: 4 },
      { at: 60, kind: 'freeze', node: 2, forTicks: 60 },
      { at: 90, kind: 'kill', node: 5 },
      { at: 300, kind: 'partition', members: '0-1', forTicks: 0 },
    ],
  }),
  rounds: 24,
}

slowTest(
  'a planted false statement is caught, and a true one is not',
  { timeout: 5 * TIMEOUT_MS },
  async () => {
    const free = new Set(Object.keys(LIES))
    for await (const { run, witness, round } of momentsOf(EVENTFUL)) {
      if (free.size === 0) break
      const should = TEXT_CHECKS.map((one) => one.should(witness, run, en))
      const isSo = (shown: Run, t: Messages): boolean =>
        TEXT_CHECKS.every(({ says }, i) => JSON.stringify(says(shown, t)) === JSON.stringify(should[i]))
      TEXT_CHECKS.forEach((one, i) => {
        expect(one.says({ ...run }, en), `${one.name}, after ${round} rounds`).toEqual(should[i])
      })
      for (const name of free) {
        const lie = LIES[name] as Lie
        const shown: Run = { ...run, ...lie.run?.(run) }
        if (!isSo(shown, { ...en, ...lie.t?.(en) })) free.delete(name)
      }
    }
    expect([...free]).toEqual([])
  },
)
