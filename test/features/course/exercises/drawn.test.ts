/** The keys of drawn exercises, checked against what the simulator does. */
import { describe, expect, test } from 'vitest'
import { worksheetsAsGift } from '../../../../src/features/course/cli/gift.ts'
import { mark, type Simulate } from '../../../../src/features/course/exercises/exercise.ts'
import type { ExerciseName } from '../../../../src/features/course/exercises/list.ts'
import { drawExercise, drawWorksheet } from '../../../../src/features/course/exercises/registry.ts'
import { writeGift } from '../../../../src/features/course/gift.ts'
import { DEAD, LIVE, REMOVED, SUSPECT } from '../../../../src/sim/core/members/belief.ts'
import { probeFailureProbability } from '../../../../src/sim/core/members/false-positive.ts'
import { PING } from '../../../../src/sim/protocols/swim/messages.ts'
import { frameAt } from '../../../../src/sim/trace/derived.ts'
import { detectionCountsOf } from '../../../../src/sim/trace/queries/detection.ts'
import { arrivalsOf } from '../../../../src/sim/trace/queries/sent-messages.ts'
import { share, slowTest, someOf } from '../../../support/cases.ts'
import { hear, play, scenarioOf, traceOf } from '../../../support/play.ts'

const SEEDS = Array.from({ length: Math.max(3, share(40)) }, (_, at) => String(at + 1))

const simulate: Simulate = async (raw, rounds) => {
  const scenario = scenarioOf(raw)
  return { scenario, trace: traceOf(scenario, play(scenario, rounds)) }
}

/** Draws an exercise and runs its demo to the end. */
async function watch(name: ExerciseName, seed: string) {
  const { demo, toProblem } = await drawExercise(name, seed, simulate)
  const { ticksPerRound } = scenarioOf(demo.scenario).params
  const end = demo.until === 'message' ? demo.askedTick + 1 : demo.until
  const played = await simulate(demo.scenario, Math.ceil(end / ticksPerRound))
  const problem = toProblem('en')
  return { ...played, demo, end, problem, key: problem.blanks.map(({ answer }) => answer) }
}

test('no exercise writes a power with a caret', async () => {
  for (const { toProblem } of await drawWorksheet('1', simulate))
    expect(JSON.stringify([toProblem('en'), toProblem('zh')])).not.toContain('^')
})

describe.each(someOf(SEEDS, 1))('seed %s', (seed) => {
  test('the key of the merge is the receiver’s table after the next message', async () => {
    const { trace, demo, key } = await watch('merge', seed)
    const arrivals = arrivalsOf(trace, Math.floor(demo.askedTick / trace.ticksPerRound))
    const { to = 0, after = 0 } = arrivals.find(({ before }) => before >= demo.askedTick) ?? {}
    const { stamps, learnedTicks, nodes } = frameAt(trace, after)
    const pairs = Array.from({ length: nodes }, (_, member) => to * nodes + member)
    expect(key).toEqual(pairs.flatMap((pair) => [stamps[pair], learnedTicks[pair]]))
  })

  test('the entry goes stale and is deleted in the second after the key’s times', async () => {
    const { trace, problem, key } = await watch('expiry', seed)
    const [, observer, member] = /n(\d) holds counter \d+ for n(\d)/.exec(problem.statement) ?? []
    const beliefAfter = (second: number) =>
      frameAt(trace, second + 1).beliefs[Number(observer) * trace.nodes + Number(member)]
    const [stale = 0, deleted = 0] = key
    expect([stale, stale + 1].map((second) => beliefAfter(second) === LIVE)).toEqual([true, false])
    expect([deleted, deleted + 1].map((second) => beliefAfter(second) === REMOVED)).toEqual([false, true])
  })

  test('one crash more than the key says goes undetected', async () => {
    const { trace, scenario, end, key } = await watch('complete', seed)
    expect(scenario.actions).toHaveLength((key[0] as number) + 1)
    expect(detectionCountsOf(frameAt(trace, end), 1).detected).toBe(0)
  })

  test('the designed ring detects every crash, at the price in the key', async () => {
    const { trace, scenario, end, key } = await watch('design', seed)
    for (const { node } of scenario.actions)
      expect(detectionCountsOf(frameAt(trace, end), Number(node)).believers).toBe(0)
    let sent = 0
    hear(play(scenario, 4).slice(3), { send: () => void sent++ })
    expect(sent / (scenario.params.roundMs / 1000)).toBe(key[1])
  })

  test('Redis flags the master FAIL if a quorum survives, and not with one fewer', async () => {
    const { trace, scenario, end, key } = await watch('quorum', seed)
    expect(frameAt(trace, end).beliefs[1]).toBe(DEAD)
    const failsWith = async (survivors: number): Promise<boolean> => {
      const kill = (_: unknown, at: number) => ({ ...scenario.actions[0], node: at + 1 })
      const actions = Array.from({ length: scenario.nodes - survivors }, kill)
      const played = await simulate({ ...scenario, actions }, 30)
      return frameAt(played.trace, 30 * trace.ticksPerRound).beliefs[1] === DEAD
    }
    expect([await failsWith(key[0] as number), await failsWith((key[0] as number) - 1)]).toEqual([
      true,
      false,
    ])
  })

  test('both languages have the same key, valid demos, and feedback for every wrong answer', async () => {
    for (const { toProblem, demo } of await drawWorksheet(seed, simulate)) {
      const [en, zh] = [toProblem('en'), toProblem('zh')]
      expect(() => scenarioOf(demo.scenario)).not.toThrow()
      expect(zh.blanks.map(({ answer }) => answer)).toEqual(en.blanks.map(({ answer }) => answer))
      expect(JSON.stringify([en, zh])).not.toMatch(/undefined|NaN|null/)
      for (const blank of [...en.blanks, ...zh.blanks]) {
        const wrong =
          blank.kind === 'number' ? blank.mistakes.map(({ value }) => value) : [...blank.options.keys()]
        for (const value of wrong.filter((one) => one !== blank.answer))
          expect(mark(blank, String(value))).toEqual({ kind: 'wrong', reply: expect.stringMatching(/./) })
      }
    }
  })
})

test('a seed gives the same numbers every time, and another seed gives others', async () => {
  const problemOf = async (seed: string) => (await drawExercise('merge', seed, simulate)).toProblem('en')
  expect(await problemOf('group a')).toEqual(await problemOf('group a'))
  expect(await problemOf('group a')).not.toEqual(await problemOf('group b'))
})

slowTest.each([0, 3])(
  'SWIM’s probes fail as often as the formula says, with %i helpers',
  (indirectChecks) => {
    // Later probes can hit a member that is suspected already, so each run counts only its first.
    const [nodes, runs] = [24, 30]
    const actions = [{ at: 0, kind: 'loss', percent: 30 }]
    let failures = 0
    for (let seed = 0; seed < runs; seed++) {
      const scenario = scenarioOf({
        protocol: 'swim',
        nodes,
        seed,
        params: { indirectChecks, acquainted: true },
        actions,
      })
      hear(play(scenario, 2), {
        judge(tick, _observer, _subject, _from, to) {
          if (to === SUSPECT && tick <= scenario.params.ticksPerRound) failures++
        },
      })
    }
    expect(failures / (nodes * runs)).toBeCloseTo(probeFailureProbability(0.3, indirectChecks), 1)
  },
)

slowTest('probing in turn leaves at most the key’s periods between two probes of a member', async () => {
  const { demo, toProblem } = await drawExercise('tradeoffs', '1', simulate)
  const scenario = scenarioOf(demo.scenario)
  const lastRounds = new Map<string, number>()
  let longest = 0
  hear(play(scenario, 400), {
    send(tick, from, _seq, to, _due, kind) {
      if (kind !== PING) return
      const round = Math.floor(tick / scenario.params.ticksPerRound)
      longest = Math.max(longest, round - (lastRounds.get(`${from} ${to}`) ?? round))
      lastRounds.set(`${from} ${to}`, round)
    },
  })
  expect(longest).toBe(toProblem('en').blanks.at(-1)?.answer)
})

slowTest('no tolerance of any exercise covers a known mistake', async () => {
  const rounded = (await drawWorksheet('1', simulate)).filter(({ toProblem }) =>
    toProblem('en').blanks.some((blank) => blank.kind === 'number' && blank.tolerance > 0),
  )
  expect(rounded).not.toEqual([])
  for (const { name } of rounded)
    for (let seed = 0; seed < 300; seed++) {
      const { blanks } = (await drawExercise(name, String(seed), simulate)).toProblem('en')
      for (const { label, answer, tolerance, mistakes } of blanks.filter((blank) => blank.kind === 'number'))
        expect(
          mistakes.filter(({ value }) => Math.abs(value - answer) <= tolerance + 1e-9),
          label,
        ).toEqual([])
    }
})

describe('GIFT', () => {
  test('a number has its known mistakes as answers worth nothing, and signs are escaped', () => {
    const wrong = [{ value: 41, tolerance: 0, reply: 'a = b' }]
    const answers = { kind: 'number', right: { value: 44, tolerance: 0.5 }, wrong } as const
    expect(writeGift([{ title: 'T: 1', text: 'one\n{two}', answers, why: '#3' }])).toBe(
      '::T\\: 1:: one\\n\\{two\\} {#\n  =44:0.5\n  =%0%41:0#a \\= b\n  ####\\#3\n}\n',
    )
  })

  // Moodle may show a question alone, so it cannot lean on the one before.
  test.each([
    ['The smallest k', /smallest k that detects every crash, how many messages a second/],
    ['The unit', /messages a second would all-to-all/],
    ['The crash', /after a crash is it detected at the latest/],
    ['The detector', /is the ring or any other detector with timeouts accurate/],
  ])('%s is named in the question that needs it', async (_, question) => {
    expect(await worksheetsAsGift(['7'], 'en')).toMatch(question)
  })

  test('a worksheet has a question for each blank, with its key', async () => {
    const blanks = (await drawWorksheet('7', simulate)).flatMap(({ toProblem }) => toProblem('en').blanks)
    const questions = (await worksheetsAsGift(['7'], 'en')).split('\n\n')
    expect(questions).toHaveLength(blanks.length)
    for (const [at, blank] of blanks.entries())
      expect(questions[at]).toMatch(
        blank.kind === 'number'
          ? new RegExp(`\\{#(\n  =)?${blank.answer}:`)
          : `=${blank.options[blank.answer]?.text}#`,
      )
  })
})
