import { expect, test } from 'vitest'
import { startLesson } from '../../../../../src/features/course/page/lesson-session.ts'
import { readCustomLesson } from '../../../../../src/features/course/page/playlist/custom-lesson.ts'
import { captureMoment } from '../../../../../src/features/course/page/playlist/stops.ts'
import { chooseObserver, explainedObserverOf } from '../../../../../src/model/why/observer.ts'
import { RULES_EDITION } from '../../../../../src/sim/core/records/digest.ts'
import { drawAt, openLocalRun } from '../../../../support/open-run.ts'
import { scenarioOf } from '../../../../support/play.ts'

test('a playlist’s stop explains the node that the teacher chose', async () => {
  const run = openLocalRun(scenarioOf({ nodes: 12, seed: 21, actions: [{ at: 80, kind: 'kill', node: 9 }] }))
  await drawAt(run, 125)
  expect(explainedObserverOf(run)).not.toBe(2)
  chooseObserver(run, 2, 9)
  const questions = [captureMoment(run, undefined)]
  const read = readCustomLesson({ rules: RULES_EDITION, title: 'a', questions }, run.registry)

  const student = openLocalRun(scenarioOf({ nodes: 3 }))
  startLesson(student, read.value.lesson, { branchName: String })
  await expect.poll(() => student.player.store.get().cursorTick).toBe(125)
  student.player.draw(0, false)
  expect(explainedObserverOf(student)).toBe(2)
})
