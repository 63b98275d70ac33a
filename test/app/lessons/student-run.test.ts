import { expect, test } from 'vitest'
import { openScenarioBranch, saveStudentRun, waitForRestore } from '../../../src/app/lessons/student-run.ts'
import { scenarioOf } from '../../support/play.ts'
import { openSmallRun, pictureOf } from '../../support/small-run.ts'

test('the original run is restored after going straight from one lesson to the next', async () => {
  const { run } = openSmallRun()
  await run.player.seek(70)
  const before = pictureOf(run)
  for (const nodes of [3, 4, 5]) {
    const lesson = scenarioOf({ nodes })
    await waitForRestore(run)
    const home = saveStudentRun(run, 'home', [lesson])
    await run.load(lesson)
    // The page does not await this before it opens the next lesson.
    void home()
  }
  await waitForRestore(run)
  const { branches, ...now } = pictureOf(run)
  const { branches: _, ...then } = before
  expect(now).toEqual(then)
  expect(branches).toMatchObject([{ name: null, scenario: before.scenario }])
})

test('after a reload within a lesson, its comparison and story stay out of the original run', async () => {
  const { run } = openSmallRun()
  const [{ scenario }, before] = [run.store.get(), run.viewState.get()]
  const lesson = scenarioOf({ nodes: 3 })
  saveStudentRun(run, 'home', [lesson])
  await openScenarioBranch(run, lesson, 'lesson')
  const twin = { changes: [{ name: 'nodes', value: 4 }], brief: true }
  run.viewState.set({ twin, story: { rangeMs: [0, 500] }, muted: ['stale'] })
  // A reload keeps the branches and the view, and starts the lesson again.
  await saveStudentRun(run, 'home', [lesson])()
  expect(run.store.get().scenario).toEqual(scenario)
  expect(run.viewState.get()).toEqual(before)
})
