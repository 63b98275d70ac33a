/** All Chinese messages: those of the first screen plus those of the features that load after it. */

import type { Messages } from './en-lazy.ts'
import { zhChallenges } from './zh/challenges.ts'
import { zhCodeErrors } from './zh/code-errors.ts'
import { zhBuiltins, zhKeywords } from './zh/code-reference.ts'
import { zhScriptTests, zhTasks } from './zh/code-tasks.ts'
import { zhCodeView } from './zh/code-view.ts'
import { zhCodeWarning } from './zh/code-warnings.ts'
import { zhCourse } from './zh/course.ts'
import { zhErrors } from './zh/errors.ts'
import { zhExercises, zhExerciseTitles } from './zh/exercises.ts'
import { zhExperiments } from './zh/experiments.ts'
import { zhLab } from './zh/lab.ts'
import { zhLogFindings } from './zh/log-findings.ts'
import { zhLogs } from './zh/logs.ts'
import { zhMeasure } from './zh/measure.ts'
import { zhPlaylist } from './zh/playlist.ts'
import { zhSpaceTime } from './zh/space-time.ts'
import { zhTimeout } from './zh/timeout.ts'
import { zh } from './zh.ts'

const { format, faultFields, parameters } = zh

export const zhLazy: Messages = {
  ...zh,
  ...zhMeasure(format),
  ...zhTimeout(format),
  ...zhLogFindings(format),
  spaceTime: zhSpaceTime(format),
  experiments: zhExperiments(format),
  logs: zhLogs(format),
  playlist: zhPlaylist(format),
  challengeMessages: zhChallenges,
  taskMessages: zhTasks,
  exercises: zhExercises,
  exerciseTitles: zhExerciseTitles,
  course: zhCourse(format),
  errors: zhErrors(format, { ...faultFields, ...parameters }),
  code: zhCodeErrors(format),
  codeView: zhCodeView(format),
  codeWarning: zhCodeWarning(format),
  codeNames: zhBuiltins,
  codeMessages: zhKeywords,
  lab: zhLab,
  ownText: zhScriptTests(format),
}
