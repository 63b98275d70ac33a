/** All English messages: those of the opening page plus those of the lazily loaded features. */

import { enAges } from './en/ages.ts'
import { enChallenges } from './en/challenges.ts'
import { enCodeErrors } from './en/code-errors.ts'
import { enBuiltins, enKeywords } from './en/code-reference.ts'
import { enScriptTests, enTasks } from './en/code-tasks.ts'
import { enCodeView } from './en/code-view.ts'
import { enCompare } from './en/compare.ts'
import { enControls } from './en/controls.ts'
import { enCourse } from './en/course.ts'
import { enHeartbeats, enMatrix } from './en/details.ts'
import { enErrors } from './en/errors.ts'
import { enEvents } from './en/events.ts'
import { enExercises, enExerciseTitles } from './en/exercises.ts'
import { enExperiments } from './en/experiments.ts'
import { enFaultMenu } from './en/fault-menu.ts'
import { enFaultFields, enFaults } from './en/faults.ts'
import { enGlossary } from './en/glossary.ts'
import { enGuide, enHelp } from './en/help.ts'
import { enLessons, enLessonTitles } from './en/lessons.ts'
import { enLogFindings } from './en/log-findings.ts'
import { enLogs } from './en/logs.ts'
import { enMeasure } from './en/measure.ts'
import { enNumbers } from './en/numbers.ts'
import { enPlaylist } from './en/playlist.ts'
import { enIntro, enProtocols } from './en/protocols.ts'
import { enParameters, enSettings } from './en/settings.ts'
import { enEmbedding, enExportNames, enSharing } from './en/sharing.ts'
import { enSpaceTime } from './en/space-time.ts'
import { enSpread } from './en/spread.ts'
import { enSuggestions } from './en/suggestions.ts'
import { enTimeout } from './en/timeout.ts'
import { en } from './en.ts'
import { faultNames } from './label.ts'

const { format } = en
const faultMessages = enFaults(format)

export const enLazy = {
  ...en,
  ...enEvents(format),
  ...enMatrix(format),
  ...enSpread(format),
  ...enSettings(format),
  ...enHeartbeats(format),
  ...enEmbedding,
  ...enCompare,
  ...enMeasure(format),
  ...enTimeout(format),
  ...enLogFindings(format),
  spaceTime: enSpaceTime(format),
  experiments: enExperiments(format),
  /** By kind. */
  faultMessages,
  faultFields: enFaultFields,
  faults: faultNames(faultMessages),
  acting: enFaultMenu(format),
  logs: enLogs(format),
  exports: enExportNames,
  recording: enSharing(format),
  lessons: enLessons(format),
  playlist: enPlaylist(format),
  lessonTitles: enLessonTitles,
  challengeMessages: enChallenges,
  taskMessages: enTasks,
  exercises: enExercises,
  exerciseTitles: enExerciseTitles,
  help: enHelp,
  guide: enGuide,
  suggestions: enSuggestions(format),
  intro: enIntro(format),
  controls: enControls,
  ages: enAges,
  course: enCourse(format),
  glossary: enGlossary,
  parameters: enParameters,
  numbers: enNumbers,
  errors: enErrors(format, { ...enFaultFields, ...enParameters }),
  protocols: enProtocols,
  code: enCodeErrors(format),
  codeView: enCodeView(format),
  codeNames: enBuiltins,
  codeMessages: enKeywords,
  ownText: enScriptTests(format),
}

export type Messages = typeof enLazy
