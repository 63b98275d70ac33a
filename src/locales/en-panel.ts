/** The English messages of the opening page plus those of the side panel and the controls. */

import { enAges } from './en/ages.ts'
import { enClusterStatus } from './en/cluster-status.ts'
import { enCompare } from './en/compare.ts'
import { enControls } from './en/controls.ts'
import { enEvents } from './en/events.ts'
import { enFaultMenu } from './en/fault-menu.ts'
import { enFaultFields, enFaults } from './en/faults.ts'
import { enGlossary } from './en/glossary.ts'
import { enGuide, enHelp } from './en/help.ts'
import { enLessons, enLessonTitles } from './en/lessons.ts'
import { enHeartbeats, enMatrix } from './en/matrix.ts'
import { enNumbers } from './en/numbers.ts'
import { enChoices, enProtocolNames } from './en/protocol-names.ts'
import { enIntro, enProtocols } from './en/protocols.ts'
import { enParameters, enSettings } from './en/settings.ts'
import { enEmbedding, enExportNames, enSharing } from './en/sharing.ts'
import { enSpread } from './en/spread.ts'
import { enSuggestions } from './en/suggestions.ts'
import { en } from './en.ts'
import { faultNames } from './label.ts'

const { format } = en
const faultMessages = enFaults(format)

export const enPanel = {
  ...en,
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

export type PanelMessages = typeof enPanel
