/** The English messages. */

import { enCourseMessages } from '../features/course/messages/en.ts'
import { enLabMessages } from '../features/lab/messages/en.ts'
import { enLogsMessages } from '../features/logs/messages/en.ts'
import { enAges } from './en/ages.ts'
import { enClusterStatus } from './en/cluster-status.ts'
import { enCodeErrors } from './en/code-errors.ts'
import { enCodeView } from './en/code-view.ts'
import { enCodeWarning } from './en/code-warnings.ts'
import { enCompare } from './en/compare.ts'
import { enControls } from './en/controls.ts'
import { enNode, enSwim } from './en/details.ts'
import { enErrors } from './en/errors.ts'
import { enEvents } from './en/events.ts'
import { enFaultMenu } from './en/fault-menu.ts'
import { enFaultFields, enFaults } from './en/faults.ts'
import { enGlossary } from './en/glossary.ts'
import { enGraph } from './en/graph.ts'
import { enGuide, enHelp } from './en/help.ts'
import { enLargeCluster } from './en/large-cluster.ts'
import { enHeartbeats, enMatrix } from './en/matrix.ts'
import { enMessageKinds, enShortKinds, enStamps } from './en/message-kinds.ts'
import { enNarration } from './en/narration.ts'
import { enNumbers } from './en/numbers.ts'
import { enObserver } from './en/observer.ts'
import { enOverlay } from './en/overlay.ts'
import { enPicture } from './en/picture.ts'
import { enChoices, enProtocolNames } from './en/protocol-names.ts'
import { enIntro, enProtocols } from './en/protocols.ts'
import { enRace } from './en/race.ts'
import { enReplay } from './en/replay.ts'
import { enSentences } from './en/sentences.ts'
import { enParameters, enSettings } from './en/settings.ts'
import { enEmbedding, enExportNames, enSharing } from './en/sharing.ts'
import { enShell, enTime } from './en/shell.ts'
import { enSpaceTime } from './en/space-time.ts'
import { enSpread } from './en/spread.ts'
import { enSteps } from './en/steps.ts'
import { enSuggestions } from './en/suggestions.ts'
import { enTables } from './en/tables.ts'
import { enViewNames, enViews } from './en/views.ts'
import { enWhy } from './en/why.ts'
import { enWorkings } from './en/workings.ts'
import { createFormat } from './format.ts'
import { faultNames } from './label.ts'
import type { Language } from './language.ts'

const format = createFormat('en')
const faultMessages = enFaults(format)

export const en = {
  language: 'en' as Language,
  format,
  ...enShell(format),
  ...enGraph(format),
  sentences: enSentences(format),
  ...enNarration(format),
  picture: enPicture(format),
  steps: enSteps(format),
  tables: enTables(format),
  overlay: enOverlay(format),
  messageKinds: enMessageKinds,
  shortKinds: enShortKinds,
  stamps: enStamps(format),
  time: enTime(format),
  views: { ...enViews, names: enViewNames },
  ...enNode(format),
  swim: enSwim(format),
  replay: enReplay(format),
  largeCluster: enLargeCluster(format),
  ...enClusterStatus(format),
  ...enEvents(format),
  ...enMatrix(format),
  ...enSpread(format),
  ...enSettings(format),
  ...enHeartbeats(format),
  ...enEmbedding,
  ...enCompare,
  race: enRace(format),
  workings: enWorkings(format),
  /** By kind. */
  faultMessages,
  faultFields: enFaultFields,
  faults: faultNames(faultMessages),
  acting: enFaultMenu(format),
  exports: enExportNames,
  recording: enSharing(format),
  help: enHelp,
  guide: enGuide,
  suggestions: enSuggestions(format),
  intro: enIntro(format),
  controls: enControls,
  ages: enAges,
  why: enWhy(format),
  observer: enObserver(format),
  glossary: enGlossary,
  parameters: enParameters,
  numbers: enNumbers,
  protocolNames: enProtocolNames,
  choices: enChoices,
  protocols: enProtocols,
  spaceTime: enSpaceTime(format),
  errors: enErrors(format, { ...enFaultFields, ...enParameters }),
  code: enCodeErrors(format),
  codeView: enCodeView(format),
  codeWarning: enCodeWarning(format),
  ...enCourseMessages(format),
  ...enLabMessages(format),
  ...enLogsMessages(format),
}

export type Messages = typeof en
