import { describe, expect, test } from 'vitest'
import { lesson as noticing } from '../../../../src/features/course/lessons/failure-detection/lesson.ts'
import { lesson as rumour } from '../../../../src/features/course/lessons/rumour-spreading/lesson.ts'
import { startLesson } from '../../../../src/features/course/page/lesson-session.ts'
import { readCustomLesson } from '../../../../src/features/course/page/playlist/custom-lesson.ts'
import { LESSONS } from '../../../../src/features/course/registry.ts'
import {
  comparisonScenario,
  msPerTick,
  readComparison,
} from '../../../../src/session/comparison/comparison.ts'
import type { Run } from '../../../../src/session/session.ts'
import { topicOf } from '../../../../src/session/topic/topic.ts'
import { WORKER_REGISTRY } from '../../../../src/sim/engine/browser-registry.ts'
import { detectionCountsOf } from '../../../../src/sim/trace/queries/detection.ts'
import { verdictsAbout } from '../../../../src/sim/trace/queries/verdicts.ts'
import { slowTest } from '../../../support/cases.ts'
import { play, traceOf } from '../../../support/play.ts'
import { openSmallRun, pictureOf } from '../../../support/small-run.ts'

const names = { branchName: (question: number) => `lesson ${question}` }

/** A custom lesson that waits for a failure that never happens. */
const neverAnswered = {
  version: 1,
  title: 'A death',
  questions: [
    {
      scenario: { nodes: 3 },
      asked: 10,
      answered: { news: 'all-noticed', node: 2 },
      question: 'Who notices it?',
      form: { kind: 'nodes', right: 1 },
    },
  ],
}

/** Waits for pending work to finish. */
async function settled(run: Run): Promise<void> {
  await new Promise((done) => setTimeout(done, 0))
  await run.revise([])
  await new Promise((done) => setTimeout(done, 0))
}

/** Plays frame by frame until playback stops. */
async function playOut(run: Run): Promise<void> {
  for (let frame = 0; frame < 400 && run.player.store.get().playing; frame++) {
    run.player.draw(100, true)
    await new Promise((done) => setTimeout(done, 0))
  }
}

async function begin() {
  const { run } = openSmallRun()
  await run.player.seek(70)
  const before = pictureOf(run)
  const session = startLesson(run, rumour, names)
  await settled(run)
  return { run, session, before }
}

describe('a lesson', () => {
  test('blocks playback while the question is asked', async () => {
    const { run } = await begin()
    expect(run.store.get().scenario).toMatchObject({ protocol: 'rumour', nodes: 8 })
    await run.player.step(3)
    run.player.play()
    run.player.draw(100, true)
    expect(run.player.store.get()).toMatchObject({ cursorTick: 1, playing: false })
  })

  test('stops at the exact tick of the answer', async () => {
    const { run, session } = await begin()
    session.guess([12])
    session.next()
    await settled(run)
    expect(run.player.store.get().playing).toBe(true)
    await playOut(run)
    expect(session.get()).toMatchObject({ phase: 'reveal', guesses: [[12], null] })
    expect(session.get().outcomes[0]).toMatchObject({ tick: 50, answer: [5] })
    expect(run.player.store.get().cursorTick).toBe(50)
    await run.player.step(1)
    expect(run.player.store.get().cursorTick, 'and then lets everybody go on').toBe(60)
  })

  test('takes a node that the student selects as the guess, but none that the lesson or a presenter selects', async () => {
    const { run } = openSmallRun()
    const [stop] = neverAnswered.questions
    const questions = [1, 2].map((selected) => ({ ...stop, answered: undefined, display: { selected } }))
    const { lesson } = readCustomLesson({ ...neverAnswered, questions }, run.registry).value
    const session = startLesson(run, lesson, names)
    await settled(run)
    expect([run.viewState.get().selected, session.get().guesses]).toEqual([1, [null, null]])
    run.viewState.dispatch({ type: 'select', node: 0 })
    for (const step of ['next', 'back', 'next', 'next']) {
      session[step]()
      await settled(run)
    }
    expect(run.viewState.get().selected).toBe(2)
    run.viewState.set({ present: true })
    run.viewState.dispatch({ type: 'select', node: 0 })
    expect(session.get()).toMatchObject({ question: 1, phase: 'ask', guesses: [[0], null] })
  })

  test.each([
    [[], null],
    [[2], null],
    [
      [2, 0, 1],
      [2, 0, 1],
    ],
  ])('runs the order %j as the prediction %j', async (entered, prediction) => {
    const { run } = openSmallRun()
    const form = { kind: 'order', events: ['a', 'b', 'c'], right: [0, 1, 2] }
    const questions = [{ ...neverAnswered.questions[0], answered: undefined, form }]
    const { lesson } = readCustomLesson({ ...neverAnswered, questions }, run.registry).value
    const session = startLesson(run, lesson, names)
    await settled(run)
    session.guess(entered)
    session.next()
    expect(session.get()).toMatchObject({ phase: 'reveal', guesses: [prediction] })
    await settled(run)
  })

  test('keeps the focus on the member that it asks about when the answer marks another', async () => {
    const { run } = openSmallRun()
    const marksN3 = { ...noticing.questions[1], markedNode: () => 3 }
    const session = startLesson(run, { ...noticing, questions: [marksN3] }, names)
    for (const _ of ['run', 'reveal']) {
      await settled(run)
      session.next()
    }
    await expect.poll(() => run.viewState.get().selected).toBe(3)
    expect(topicOf(run).member).toBe(5)
  })

  test('skips straight to the answer', async () => {
    const { run, session } = await begin()
    session.next()
    await settled(run)
    session.next()
    await settled(run)
    expect(session.get().phase).toBe('reveal')
    expect(run.player.store.get().cursorTick).toBe(50)
  })

  test.each([0, 1, 2, 4, 8, 16])(
    'stops at the answer however early the run is skipped (%i turns)',
    async (turns) => {
      const { run, session } = await begin()
      session.next()
      for (const _ of Array(turns)) await Promise.resolve()
      session.next()
      await settled(run)
      expect(session.get().phase).toBe('reveal')
      expect(run.player.store.get()).toMatchObject({ cursorTick: 50, playing: false })
    },
  )

  test('goes back by one step, as far as the first question', async () => {
    const { run, session } = await begin()
    const seen: string[] = []
    const at = () => `${session.get().question} ${session.get().phase}`
    for (const _ of Array(5)) {
      session.next()
      await settled(run)
      seen.push(at())
    }
    expect(seen).toEqual(['0 run', '0 reveal', '0 why', '1 ask', '1 run'])
    for (const _ of Array(5)) {
      session.back()
      await settled(run)
      seen.push(at())
    }
    expect(seen.slice(5)).toEqual(['1 ask', '0 why', '0 reveal', '0 ask', '0 ask'])
    expect(run.store.get().scenario.nodes).toBe(8)
  })

  test.each([false, true])(
    'continues when the awaited event never happens (in class: %s)',
    async (inClass) => {
      const own = readCustomLesson(neverAnswered, WORKER_REGISTRY)
      if (!own.ok) throw new Error(own.error.code)
      const { run } = openSmallRun()
      const session = startLesson(run, own.value.lesson, names)
      session.setInClass(inClass)
      await settled(run)
      session.next()
      await settled(run)
      session.next()
      await settled(run)
      expect(session.get()).toMatchObject({ phase: 'reveal', outcomes: [{ didHappen: false }] })
      expect(run.trace.rounds, 'and nobody waits for long').toBeLessThan(600)
      session.next()
      session.next()
      expect(session.get().question).toBe(1)
    },
  )

  test('selects no node for a question that was left before its answer was found', async () => {
    const { run } = openSmallRun()
    const [first] = rumour.questions
    if (!first) throw new Error('the lesson asks nothing')
    const lesson = { ...rumour, questions: [{ ...first, markedNode: () => 3 }, ...rumour.questions.slice(1)] }
    const session = startLesson(run, lesson, { ...names, at: { question: 0, phase: 'why' } })
    // Leave the question while the run is still seeking to the answer.
    const stop = run.player.store.watch(() => {
      if (run.player.store.get().settledRounds < 5 || session.get().question !== 0) return
      stop()
      session.next()
    })
    for (let i = 0; i < 5; i++) await settled(run)
    expect(session.get()).toMatchObject({ question: 1, phase: 'ask' })
    expect(run.viewState.get().selected).toBe(null)
    expect(run.player.store.get().cursorTick).toBe(lesson.questions[1]?.askedTick)
  })

  test('hides the answer in classroom mode until it is requested', async () => {
    const { run, session } = await begin()
    session.setInClass(true)
    for (const beat of ['run', 'stopped', 'reveal']) {
      session.next()
      await settled(run)
      expect(session.get().phase).toBe(beat)
    }
  })

  test('lets the student change the run and return to the lesson', async () => {
    const { run, session } = await begin()
    await run.inject({ kind: 'kill', node: 3 })
    expect(session.get().isAway).toBe(true)
    await run.player.step(2)
    expect(run.player.store.get().cursorTick).toBe(20)
    session.returnToLesson()
    await settled(run)
    expect(session.get().isAway).toBe(false)
    expect(run.store.get().scenario.actions).toEqual([])
  })

  test('restores the original run and removes its own branches', async () => {
    const { run, session, before } = await begin()
    session.next()
    await settled(run)
    await session.leave()
    const { branches, ...now } = pictureOf(run)
    const { branches: _, ...then } = before
    expect(now).toEqual(then)
    expect(branches).toMatchObject([{ name: null, scenario: before.scenario }])
  })

  test('keeps the page-level settings between phases and on leaving', async () => {
    const { run } = openSmallRun()
    const session = startLesson(run, rumour, names)
    const page = { hide: ['tools'], present: true, language: 'zh' } as const
    run.viewState.set(page)
    for (const _ of Array(4)) {
      session.next()
      await settled(run)
      expect(run.viewState.get()).toMatchObject(page)
    }
    expect(session.get()).toMatchObject({ question: 1, phase: 'ask' })
    await session.leave()
    expect(run.viewState.get()).toMatchObject({ ...page, followed: null })
  })

  test('keeps the branches that the student made', async () => {
    const { run, session } = await begin()
    await run.inject({ kind: 'kill', node: 3 })
    await session.leave()
    const done = run.store.get().branches.map(({ scenario }) => scenario.actions.map(({ kind }) => kind))
    expect(done).toContainEqual(['kill'])
    expect(run.store.get().scenario.nodes).toBe(6)
  })
})

describe('the end of a lesson', () => {
  async function openPractice(name: string) {
    const [lesson] = await LESSONS.find((one) => one.name === name).load()
    const { run } = openSmallRun()
    const at = { question: lesson.questions.length, phase: 'ask' } as const
    const session = startLesson(run, lesson, { ...names, at })
    await settled(run)
    return { run, session }
  }

  function hasFalsePositive(run: Run): boolean {
    const frame = run.frameAtCursor()
    const counts = [...frame.up.keys()].map((node) => detectionCountsOf(frame, node))
    return counts.some(({ truth, detected }) => truth === 'up' && detected > 0)
  }

  test('the closing exercise on timeouts opens on false positives and a detected failure', async () => {
    const { run } = await openPractice('patience')
    expect(hasFalsePositive(run)).toBe(true)
    expect(detectionCountsOf(run.frameAtCursor(), 3)).toMatchObject({ truth: 'down', believers: 0 })
  })

  test.each(['patience', 'clock'])('%s finishes on a false positive', async (name) => {
    const { run, session } = await openPractice(name)
    session.finish()
    await settled(run)
    expect(hasFalsePositive(run)).toBe(true)
  })

  slowTest.each([
    ['growing', [true, false]],
    ['accused', [false, true]],
  ])('%s finishes on two runs, of which one shows a false positive', async (name, expected) => {
    const { run, session } = await openPractice(name)
    session.finish()
    await settled(run)
    const { scenario } = run.store.get()
    const { focus, story, twin } = run.viewState.get()
    const other = comparisonScenario(scenario, readComparison(twin, run.registry), run.registry).value
    const [from, to] = story.rangeMs.map((ms) => ms / msPerTick(scenario))
    const errs = (trace) =>
      verdictsAbout(trace, focus, from, to).some(
        ({ kind, observer }) => kind === 'false-positive' && observer === story.observer,
      )
    expect([run.trace, traceOf(other, play(other, run.trace.rounds))].map(errs)).toEqual(expected)
  })

  test('shows the last answer', async () => {
    const { run, session } = await openPractice('rumour')
    expect(run.player.store.get().cursorTick).toBe(0)
    session.finish()
    await settled(run)
    expect(run.store.get().scenario.nodes).toBe(64)
    expect(run.player.store.get().cursorTick).toBe(session.get().outcomes[1].tick)
  })

  slowTest('passes through the closing exercise on the way back, and on the way on again', async () => {
    const { run, session } = await openPractice('patience')
    const seen = []
    for (const move of [session.finish, session.back, session.back, session.next]) {
      move()
      await settled(run)
      seen.push([session.get().isFinished, run.store.get().scenario.nodes])
    }
    expect(seen).toEqual([
      [true, 10],
      [false, 20],
      [false, 40],
      [false, 20],
    ])
  })
})
