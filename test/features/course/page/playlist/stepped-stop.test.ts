/** A stop that was added at a step opens on that step. */
import { expect, test } from 'vitest'
import { startLesson } from '../../../../../src/features/course/page/lesson-session.ts'
import { readCustomLesson } from '../../../../../src/features/course/page/playlist/custom-lesson.ts'
import {
  captureMoment,
  showMoment,
  withRange,
} from '../../../../../src/features/course/page/playlist/stops.ts'
import { en } from '../../../../../src/locales/en.ts'
import { readCluster } from '../../../../../src/model/read.ts'
import { RULES_EDITION } from '../../../../../src/sim/core/records/digest.ts'
import { drawAt, openLocalRun } from '../../../../support/open-run.ts'
import { scenarioOf } from '../../../../support/play.ts'

const SCENARIO = scenarioOf({ nodes: 5, actions: [{ at: 40, kind: 'kill', node: 3 }] })

async function shownBy(run) {
  run.player.draw(1000, false)
  // The first read asks for the contents of the messages.
  readCluster(run, en)?.caption()
  await run.details.idle()
  const cluster = readCluster(run, en)
  return {
    tick: run.player.store.get().cursorTick,
    caption: cluster?.caption().text,
    isStep: !!cluster?.step,
  }
}

const eventually = (run) => expect.poll(() => shownBy(run), { interval: 5, timeout: 20_000 })

function present(...questions) {
  const run = openLocalRun(scenarioOf({ nodes: 3 }))
  const { lesson, warnings } = readCustomLesson(
    { rules: RULES_EDITION, title: 'a', questions },
    run.registry,
  ).value
  expect(warnings).toEqual([])
  return { run, session: startLesson(run, lesson, { branchName: String }) }
}

/** Returns a run that rests on a step which ends with its tick, so that its position does not tell. */
async function atWholeStep() {
  const run = openLocalRun(SCENARIO)
  await drawAt(run, 60)
  do await run.player.stepMessage(1)
  while (!Number.isInteger(run.player.store.get().cursorTick))
  return run
}

test.each([true, false])('each step keeps its caption (keeping to the topic: %s)', async (followsFocus) => {
  const run = openLocalRun(SCENARIO)
  await drawAt(run, 40)
  run.player.setFollowsFocus(followsFocus)
  for (let steps = 0; steps < 6; steps++) {
    await run.player.stepMessage(1)
    const shown = await shownBy(run)
    expect(shown.isStep).toBe(true)
    const stop = captureMoment(run, undefined)
    for (const question of [stop, { ...stop, question: 'Why?' }]) {
      const student = present(question).run
      await eventually(student).toEqual(shown)
    }
    const editor = openLocalRun(scenarioOf({ nodes: 3 }))
    await showMoment(editor, stop)
    expect(await shownBy(editor)).toEqual(shown)
  }
})

test('a stop that plays ends on its step, and the next stop there shows none', async () => {
  const run = await atWholeStep()
  const shown = await shownBy(run)
  const stop = captureMoment(run, { scenario: SCENARIO, asked: 40 })
  expect(stop).toMatchObject({ asked: 40, answered: shown.tick })
  await run.player.seek(shown.tick)
  const plain = await shownBy(run)
  expect(plain.isStep).toBe(false)
  const { run: student, session } = present(stop, captureMoment(run, undefined))
  await eventually(student).toMatchObject({ tick: 40, isStep: false })
  session.next()
  await eventually(student).toEqual(shown)
  for (const [press, expected] of [
    [session.next, plain],
    [session.back, shown],
    [session.next, plain],
  ]) {
    press()
    await eventually(student).toEqual(expected)
  }
})

test('a stop loses its step if it gets another end, but not another start', async () => {
  const stop = captureMoment(await atWholeStep(), undefined)
  const stepOf = (asked, end) => ({ ...stop, ...withRange(stop, asked, end) }).display.stepping
  expect(stepOf(20, stop.asked)).toBe('topic')
  expect(stepOf(20, 200)).toBeUndefined()
})
