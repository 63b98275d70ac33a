/** Next step under a fault of the network. */
import { expect, test } from 'vitest'
import { initialScenarioOf } from '../../../src/app/playground/controls/changes.ts'
import { lossEdits } from '../../../src/app/playground/controls/loss.ts'
import { en } from '../../../src/locales/en.ts'
import { readCluster } from '../../../src/model/read.ts'
import { stepAtCursor } from '../../../src/model/simulated/current-step.ts'
import { stepsOf } from '../../../src/session/steps/steps.ts'
import { isSuspectedOrFailed } from '../../../src/sim/core/members/belief.ts'
import { WORKER_REGISTRY } from '../../../src/sim/engine/browser-registry.ts'
import { someOf } from '../../support/cases.ts'
import { drawAt, openLocalRun } from '../../support/open-run.ts'
import { pressStep, stepUntil } from '../../support/steps.ts'

const CUT = { kind: 'cut', from: 0, to: 1 }
const SPLIT = { kind: 'partition', members: '0,1' }
const SEEDS = someOf([1, 2, 3, 4, 5, 6, 7, 8, 9, 10], 2)

/** The playground's cluster of that protocol, just after the faults. */
async function runWith(protocol, faults, settings = {}) {
  const run = openLocalRun({ ...initialScenarioOf(protocol, WORKER_REGISTRY), nodes: 5, ...settings })
  await drawAt(run, 12 * run.trace.ticksPerRound)
  for (const fault of faults) await run.inject(fault)
  run.player.draw(0, false)
  return run
}

const captionOf = (run) => readCluster(run, en).caption().text
const roundOf = (run) => Math.floor(run.frame.tick / run.trace.ticksPerRound)

const INDIRECT_PROBE = [
  /n[01] pings n[01], but the message is lost/,
  /has had no ack .* asks 3 others/,
  /asks .* to ping n[01]/,
  /ping n[01] for n[01]/,
  /answers the pings/,
  /ack on to n[01]\. n[01] could not reach n[01], but n\d+ could\. Nobody is suspected\.$/,
].map((pattern) => expect.stringMatching(pattern))

test.each([5, 12].flatMap((nodes) => SEEDS.map((seed) => ({ nodes, seed }))))(
  'SWIM, $nodes nodes, seed $seed: six steps show an indirect probe, and Back retraces them',
  async (settings) => {
    const run = await runWith('swim', [CUT], settings)
    const seen = [[captionOf(run), run.frame.tick]]
    while (seen.length <= 6) seen.push([await pressStep(run), run.frame.tick])
    expect(seen.slice(1).map(([caption]) => caption)).toEqual(INDIRECT_PROBE)
    for (const step of seen.toReversed().slice(1))
      expect([await pressStep(run, -1), run.frame.tick]).toEqual(step)
  },
)

test.each(SEEDS)(
  'timestamps, seed %i: the first step after a cut, a split or loss is a lost message',
  async (seed) => {
    for (const faults of [[CUT], [SPLIT], []]) {
      const run = await runWith('timestamps', faults, { seed })
      // The Loss slider is a gesture, which leaves the topic alone.
      if (faults.length === 0) await run.reviseBy((_, tick) => lossEdits(run.schedule, tick, 20), {})
      const caption = await pressStep(run)
      expect(new Set(stepAtCursor(run).happenings.map(({ kind }) => kind))).toEqual(new Set(['drop']))
      const rounds = roundOf(run) - 12
      expect(/^(\d+) rounds pass/.exec(caption)?.[1]).toBe(rounds > 1 ? String(rounds) : undefined)
    }
  },
)

test.each([
  [{ kind: 'spikes', ticks: 20 }, /A fault made it take 0\.50? s/],
  [{ kind: 'duplicates' }, /This is a duplicate/],
  [{ kind: 'garble', percent: 5 }, /A fault flipped a bit/],
  [{ kind: 'firewall', node: 2 }, /with n2, but the messages? (is|are) lost/],
])('the first step under %j is a message that it affects', async (fault, caption) => {
  expect(await pressStep(await runWith('timestamps', [fault]))).toMatch(caption)
})

test('clearing the checkbox gives every step', async () => {
  const run = await runWith('swim', [CUT])
  run.player.setFollowsFocus(false)
  const steps = stepsOf(run, 12, null)
  expect(steps.length).toBeGreaterThanOrEqual(10)
  for (const { after } of steps) {
    await pressStep(run)
    expect(run.frame.tick).toBe(after)
  }
})

test.each([1, 2, 3])(
  'under heavy loss, the focus member’s probe is followed to its end (seed %i)',
  async (seed) => {
    const run = await runWith('swim', [{ kind: 'loss', percent: 40 }], { nodes: 12, seed })
    const [first, ...others] = stepsOf(run, 12, { kind: 'network', member: 0 }).map(({ probe }) => probe)
    // Its probe goes wrong in the same round as the first, but later.
    const member = others.find(({ prober }) => prober !== first.prober && prober !== first.target).prober
    run.viewState.dispatch({ type: 'select', node: member })
    let caption = await pressStep(run)
    const { prober, target, startTick } = stepAtCursor(run).probe
    expect([prober, target]).toContain(member)
    while (!/without any ack|but n\d+ (could|had one)/.test(caption)) {
      caption = await pressStep(run)
      expect(stepAtCursor(run).probe).toMatchObject({ prober, startTick })
    }
  },
)

test('a chosen call over a cut link is followed to its end', async () => {
  const run = await runWith('swim', [CUT], { nodes: 12 })
  await run.act({ kind: 'call', node: 0, to: 1 })
  expect(await stepUntil(run, /could not reach/)).toEqual(INDIRECT_PROBE)
  expect(roundOf(run)).toBeLessThanOrEqual(14)
})

test('if the fault affects nothing, the cursor stays and the caption says so', async () => {
  const run = await runWith('timestamps', [{ ...CUT, transport: 'streams' }])
  const { tick } = run.frame
  expect(await pressStep(run)).toMatch(/^The fault brings nothing new in the next 64 rounds/)
  await run.player.runToEvent()
  expect(captionOf(run)).toMatch(/^There is no event/)
  expect(run.player.store.get()).toMatchObject({ cursorTick: tick, followsFocus: true })
  await drawAt(run, tick + 10)
  expect(captionOf(run)).not.toMatch(/There is no|is cut/)
})

test('“Nobody is suspected” is said only while that is so', async () => {
  const run = await runWith('swim', [{ kind: 'loss', percent: 15 }])
  const cases = new Set()
  for (let press = 0; press < 200; press++) {
    const caption = await pressStep(run)
    if (!caption.includes('could not reach')) continue
    const isAnyAccused = run.frame.beliefs.some(isSuspectedOrFailed)
    expect(caption.includes('Nobody is suspected')).toBe(!isAnyAccused)
    cases.add(isAnyAccused)
  }
  expect(cases.size).toBe(2)
})

test('with gossip, the caption names the node through which a cut is bypassed', async () => {
  const run = await runWith('timestamps', [CUT])
  run.player.setFollowsFocus(false)
  await drawAt(run, 140)
  const stamp = run.frame.stamps[1]
  while (run.frame.stamps[1] === stamp) await pressStep(run)
  const [{ from }] = stepAtCursor(run).happenings
  await drawAt(run, Math.ceil(run.frame.tick))
  expect(captionOf(run)).toBe(
    `The link n0–n1 is cut. n0 still hears of n1 through others, last from n${from}.`,
  )
})

test.each([
  ['all-to-all', [CUT]],
  ['timestamps', [CUT, { kind: 'partition', members: '1' }]],
  ['timestamps', [{ kind: 'kill', node: 1 }, CUT]],
  ['swim', [CUT, { kind: 'partition', members: '1' }]],
])('%s under %j is never said to get round the cut', async (protocol, faults) => {
  const run = await runWith(protocol, faults)
  for (let round = 13; round < 25; round++) {
    await drawAt(run, round * run.trace.ticksPerRound)
    expect(captionOf(run) + (await pressStep(run))).not.toMatch(/still hears|could\.|Nobody is suspected/)
  }
})

test.each(SEEDS)(
  'seed %i: a probe’s steps draw one arrow between two nodes, and none ahead of its caption',
  async (seed) => {
    const run = await runWith('swim', [CUT], { seed })
    const told = new Set()
    for (const _ of INDIRECT_PROBE) {
      await pressStep(run)
      const { calls, earlier } = readCluster(run, en).step
      expect(earlier.filter(({ from, to }) => !told.has(`${from} ${to}`))).toEqual([])
      const links = [...calls, ...earlier].map(({ from, to }) => [from, to].sort().join())
      expect(new Set(links).size).toBe(links.length)
      for (const { from, to } of calls) told.add(`${from} ${to}`)
    }
  },
)

test('in a split, every probe that is followed gets an ending', async () => {
  const run = await runWith('swim', [SPLIT])
  let last = { caption: '', probe: undefined }
  while (!last.caption.includes('dead')) {
    const caption = await pressStep(run)
    const { probe } = stepAtCursor(run)
    if (last.probe && (last.probe.prober !== probe?.prober || last.probe.startTick !== probe.startTick))
      expect(last.caption).toMatch(/without any ack|already suspects/)
    last = { caption, probe }
  }
})

test.each(SEEDS)('seed %i: looking for the focus member’s probe skips no change of belief', async (seed) => {
  const run = await runWith('swim', [{ kind: 'loss', percent: 30 }], { nodes: 12, seed })
  expect(await pressStep(run)).toContain('lost')
  expect(run.frame.beliefs.some(isSuspectedOrFailed)).toBe(false)
})

test('after a pause in the middle of a probe, the steps go on with it', async () => {
  const run = await runWith('swim', [CUT])
  await pressStep(run)
  await drawAt(run, Math.ceil(run.frame.tick) + 3)
  expect(await stepUntil(run, /could not reach/)).toEqual(INDIRECT_PROBE.slice(1))
})

test('a cut of one direction is named as such', async () => {
  expect(captionOf(await runWith('swim', [{ kind: 'one-way', from: 1, to: 0 }]))).toMatch(
    /^The link is cut from n1 to n0\./,
  )
})

test('the cards speak of the member that a step probes', async () => {
  const run = await runWith('swim', [{ kind: 'cut', from: 5, to: 7 }], { nodes: 12 })
  const [, target] = /pings n(\d+)/.exec(await pressStep(run))
  expect(readCluster(run, en).focus).toBe(Number(target))
})

test('a paused member beyond a split is not called only cut off', async () => {
  const run = await runWith('timestamps', [{ kind: 'freeze', node: 0 }, SPLIT])
  await drawAt(run, 230)
  const { checkVerdict, belief } = readCluster(run, en)
  expect([0, 1].map((member) => checkVerdict(4, member, belief(4, member)))).toEqual(['paused', 'cutOff'])
})

test('a position that is opened, as from a link, shows its own message and not the fault’s group', async () => {
  const run = await runWith('swim', [CUT])
  await stepUntil(run, /ping n[01] for/)
  const { after, happenings } = stepAtCursor(run)
  expect(happenings).toHaveLength(3)
  await drawAt(run, 0)
  await drawAt(run, after)
  expect(stepAtCursor(run).happenings).toMatchObject([{ after }])
})

test('verdicts on a paused member are not put down to a later split', async () => {
  const run = await runWith('timestamps', [{ kind: 'freeze', node: 1 }])
  await drawAt(run, 220)
  await run.inject(SPLIT)
  await drawAt(run, 230)
  expect(captionOf(run)).toContain('still lists the other as alive')
})
