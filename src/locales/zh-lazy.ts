/** All Chinese messages: those of the opening page plus those of the lazily loaded features. */

import type { Messages } from './en-lazy.ts'
import { faultNames } from './label.ts'
import { zhAges } from './zh/ages.ts'
import { zhChallenges } from './zh/challenges.ts'
import { zhCodeErrors } from './zh/code-errors.ts'
import { zhBuiltins, zhKeywords } from './zh/code-reference.ts'
import { zhScriptTests, zhTasks } from './zh/code-tasks.ts'
import { zhCodeView } from './zh/code-view.ts'
import { zhCompare } from './zh/compare.ts'
import { zhControls } from './zh/controls.ts'
import { zhCourse } from './zh/course.ts'
import { zhHeartbeats, zhMatrix } from './zh/details.ts'
import { zhErrors } from './zh/errors.ts'
import { zhEvents } from './zh/events.ts'
import { zhExercises, zhExerciseTitles } from './zh/exercises.ts'
import { zhExperiments } from './zh/experiments.ts'
import { zhFaultMenu } from './zh/fault-menu.ts'
import { zhFaultFields, zhFaults } from './zh/faults.ts'
import { zhGlossary } from './zh/glossary.ts'
import { zhGuide, zhHelp } from './zh/help.ts'
import { zhLessons, zhLessonTitles } from './zh/lessons.ts'
import { zhLogFindings } from './zh/log-findings.ts'
import { zhLogs } from './zh/logs.ts'
import { zhMeasure } from './zh/measure.ts'
import { zhNumbers } from './zh/numbers.ts'
import { zhPlaylist } from './zh/playlist.ts'
import { zhIntro, zhProtocols } from './zh/protocols.ts'
import { zhParameters, zhSettings } from './zh/settings.ts'
import { zhEmbedding, zhExportNames, zhSharing } from './zh/sharing.ts'
import { zhSpaceTime } from './zh/space-time.ts'
import { zhSpread } from './zh/spread.ts'
import { zhSuggestions } from './zh/suggestions.ts'
import { zhTimeout } from './zh/timeout.ts'
import { zh } from './zh.ts'

const { format } = zh
const faultMessages = zhFaults(format)

export const zhLazy: Messages = {
  ...zh,
  ...zhEvents(format),
  ...zhMatrix(format),
  ...zhSpread(format),
  ...zhSettings(format),
  ...zhHeartbeats(format),
  ...zhEmbedding,
  ...zhCompare,
  ...zhMeasure(format),
  ...zhTimeout(format),
  ...zhLogFindings(format),
  spaceTime: zhSpaceTime(format),
  experiments: zhExperiments(format),
  faultMessages,
  faultFields: zhFaultFields,
  faults: faultNames(faultMessages),
  acting: zhFaultMenu(format),
  logs: zhLogs(format),
  exports: zhExportNames,
  recording: zhSharing(format),
  lessons: zhLessons(format),
  playlist: zhPlaylist(format),
  lessonTitles: zhLessonTitles,
  challengeMessages: zhChallenges,
  taskMessages: zhTasks,
  exercises: zhExercises,
  exerciseTitles: zhExerciseTitles,
  help: zhHelp,
  guide: zhGuide,
  suggestions: zhSuggestions(format),
  intro: zhIntro(format),
  controls: zhControls,
  ages: zhAges,
  course: zhCourse(format),
  glossary: zhGlossary,
  parameters: zhParameters,
  numbers: zhNumbers,
  errors: zhErrors(format, { ...zhFaultFields, ...zhParameters }),
  protocols: zhProtocols,
  code: zhCodeErrors(format),
  codeView: zhCodeView(format),
  codeNames: zhBuiltins,
  codeMessages: zhKeywords,
  ownText: zhScriptTests(format),
}
