import { expect, test } from 'vitest'
import { saveStudentRun, waitForRestore } from '../../../src/app/lessons/student-run.ts'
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
