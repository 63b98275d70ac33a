/** All English messages: those of the first screen plus those of the features that load after it. */

import { enChallenges } from './en/challenges.ts'
import { enCodeErrors } from './en/code-errors.ts'
import { enBuiltins, enKeywords } from './en/code-reference.ts'
import { enScriptTests, enTasks } from './en/code-tasks.ts'
import { enCodeView } from './en/code-view.ts'
import { enCodeWarning } from './en/code-warnings.ts'
import { enCourse } from './en/course.ts'
import { enErrors } from './en/errors.ts'
import { enExercises, enExerciseTitles } from './en/exercises.ts'
import { enExperiments } from './en/experiments.ts'
import { enLab } from './en/lab.ts'
import { enLogFindings } from './en/log-findings.ts'
import { enLogs } from './en/logs.ts'
import { enMeasure } from './en/measure.ts'
import { enPlaylist } from './en/playlist.ts'
import { enSpaceTime } from './en/space-time.ts'
import { enTimeout } from './en/timeout.ts'
import { en } from './en.ts'

const { format, faultFields, parameters } = en

export const enLazy = {
  ...en,
  ...enMeasure(format),
  ...enTimeout(format),
  ...enLogFindings(format),
  spaceTime: enSpaceTime(format),
  experiments: enExperiments(format),
  logs: enLogs(format),
  playlist: enPlaylist(format),
  challengeMessages: enChallenges,
  taskMessages: enTasks,
  exercises: enExercises,
  exerciseTitles: enExerciseTitles,
  course: enCourse(format),
  errors: enErrors(format, { ...faultFields, ...parameters }),
  code: enCodeErrors(format),
  codeView: enCodeView(format),
  codeWarning: enCodeWarning(format),
  codeNames: enBuiltins,
  codeMessages: enKeywords,
  lab: enLab,
  ownText: enScriptTests(format),
}

export type Messages = typeof enLazy
