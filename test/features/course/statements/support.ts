/** Ties a sentence of a lesson to an assertion on the run that the student sees. */
import { describe, expect, test } from 'vitest'
import { changesBetween } from '../../../../src/features/course/challenges/queries.ts'
import { fillFigures } from '../../../../src/features/course/lesson-text.ts'
import { LESSONS } from '../../../../src/features/course/registry.ts'
import { en } from '../../../../src/locales/en.ts'
import { BELIEFS } from '../../../../src/sim/core/members/belief.ts'
import { clockAt } from '../../../../src/sim/core/time/clock.ts'
import { LOCAL_REGISTRY } from '../../../../src/sim/engine/registry.ts'
import { frameAt } from '../../../../src/sim/trace/derived.ts'
import { messagesSentBetween } from '../../../../src/sim/trace/queries/sent-messages.ts'
import { run } from '../causes-support.ts'

export const lessons = Object.fromEntries(
  await Promise.all(LESSONS.map(async ({ name, load }) => [name, await load()])),
)

/** Plays a question. Beliefs and stamps are read at its answer, unless a tick is given. */
export function playQuestion(name, number) {
  const [{ questions }, texts] = lessons[name]
  const question = questions[number - 1]
  const played = run(question, question.lastRound)
  const { trace, scenario } = played
  const end = question.end(played)
  const nodes = Array.from({ length: trace.nodes }, (_, node) => node)
  const belief = (observer, member, tick = end) =>
    BELIEFS[frameAt(trace, tick).beliefs[observer * trace.nodes + member]]
  const running = (tick = end) => nodes.filter((node) => frameAt(trace, tick).up[node] === 1)
  const { messageKinds } = LOCAL_REGISTRY.protocols.find((one) => one.name === scenario.protocol)
  const figures = question.figures(played, end)
  const text = texts.en.questions[number - 1]
  return {
    ...played,
    question,
    text,
    figures,
    end,
    asked: question.askedTick,
    nodes,
    running,
    belief,
    evidence: question.evidence?.(played, end),
    happened: fillFigures(text.happened, figures, en).replaceAll('\u00a0', ' '),
    seconds: (tick) => clockAt(tick, scenario.params) / 1000,
    stamp: (observer, member, tick = end) => frameAt(trace, tick).stamps[observer * trace.nodes + member],
    /** The other running nodes that hold this belief about the member. */
    holders: (member, wanted, tick = end) =>
      running(tick).filter((node) => node !== member && belief(node, member, tick) === wanted),
    /** The changes of belief about a member since the question was asked. */
    changes: (member, to = end) =>
      [...changesBetween(played, question.askedTick, to)]
        .filter((change) => member === undefined || change.member === member)
        .map((change) => ({ ...change, belief: BELIEFS[change.belief] })),
    sent: (firstRound, lastRound = firstRound) =>
      messagesSentBetween(trace, firstRound, lastRound).map((one) => ({
        ...one,
        kind: messageKinds[one.kind].name,
      })),
  }
}

/**
 * Tests what a question says about its own run. Each key is quoted from its English text, so a rewording has to pass
 * here. The result must be among them, with its figures.
 */
export function statements(name, number, checks) {
  describe(`${name}, question ${number}`, () => {
    let played = null
    const shown = () => (played ??= playQuestion(name, number))
    for (const [quote, check] of Object.entries(checks))
      test(quote, () => {
        const { text, happened } = shown()
        const note = lessons[name][1].en.notes.pointAt[number - 1]
        expect([text.scene, text.hint, happened, text.picture, text.why, note].join(' ')).toContain(quote)
        const before = expect.getState().assertionCalls
        check(shown())
        expect(expect.getState().assertionCalls).toBeGreaterThan(before)
      })
    test('has its result checked', () => expect(Object.keys(checks)).toContain(shown().happened))
    test('says what its answer shows, if that is in another view', () => {
      const { evidence, question } = shown()
      const isElsewhere = evidence && (evidence.view !== question.viewState.view || evidence.beside)
      for (const { questions } of Object.values(lessons[name][1]))
        expect(!isElsewhere || Boolean(questions[number - 1].picture)).toBe(true)
    })
  })
}
