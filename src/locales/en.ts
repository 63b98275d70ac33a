/** The English messages that the opening page needs. */

import { enAges } from './en/ages.ts'
import { enClusterStatus } from './en/cluster-status.ts'
import { enCompare } from './en/compare.ts'
import { enControls } from './en/controls.ts'
import { enNode, enSwim } from './en/details.ts'
import { enEvents } from './en/events.ts'
import { enFaultMenu } from './en/fault-menu.ts'
import { enFaultFields, enFaults } from './en/faults.ts'
import { enGlossary } from './en/glossary.ts'
import { enGraph } from './en/graph.ts'
import { enGuide, enHelp } from './en/help.ts'
import { enLargeCluster } from './en/large-cluster.ts'
import { enLessons, enLessonTitles } from './en/lessons.ts'
import { enHeartbeats, enMatrix } from './en/matrix.ts'
import { enMessageKinds, enStamps } from './en/message-kinds.ts'
import { enNarration } from './en/narration.ts'
import { enNumbers } from './en/numbers.ts'
import { enOverlay } from './en/overlay.ts'
import { enPicture } from './en/picture.ts'
import { enChoices, enProtocolNames } from './en/protocol-names.ts'
import { enIntro, enProtocols } from './en/protocols.ts'
import { enReplay } from './en/replay.ts'
import { enParameters, enSettings } from './en/settings.ts'
import { enEmbedding, enExportNames, enSharing } from './en/sharing.ts'
import { enShell, enTime } from './en/shell.ts'
import { enSpread } from './en/spread.ts'
import { enSteps } from './en/steps.ts'
import { enSuggestions } from './en/suggestions.ts'
import { enTables } from './en/tables.ts'
import { enViewNames, enViews } from './en/views.ts'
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
  ...enNarration(format),
  picture: enPicture(format),
  steps: enSteps(format),
  tables: enTables(format),
  overlay: enOverlay(format),
  messageKinds: enMessageKinds,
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
  /** By kind. */
  faultMessages,
  faultFields: enFaultFields,
  faults: faultNames(faultMessages),
  acting: enFaultMenu(format),
  exports: enExportNames,
  recording: enSharing(format),
  lessons: enLessons(format),
  lessonTitles: enLessonTitles,
  help: enHelp,
  guide: enGuide,
  suggestions: enSuggestions(format),
  intro: enIntro(format),
  controls: enControls,
  ages: enAges,
  glossary: enGlossary,
  parameters: enParameters,
  numbers: enNumbers,
  protocolNames: enProtocolNames,
  choices: enChoices,
  protocols: enProtocols,
}

export type OpeningMessages = typeof en
