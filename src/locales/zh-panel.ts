/** The Chinese messages of the opening page plus those of the side panel and the controls. */

import type { PanelMessages } from './en-panel.ts'
import { faultNames } from './label.ts'
import { zhAges } from './zh/ages.ts'
import { zhClusterStatus } from './zh/cluster-status.ts'
import { zhCompare } from './zh/compare.ts'
import { zhControls } from './zh/controls.ts'
import { zhEvents } from './zh/events.ts'
import { zhFaultMenu } from './zh/fault-menu.ts'
import { zhFaultFields, zhFaults } from './zh/faults.ts'
import { zhGlossary } from './zh/glossary.ts'
import { zhGuide, zhHelp } from './zh/help.ts'
import { zhLessons, zhLessonTitles } from './zh/lessons.ts'
import { zhHeartbeats, zhMatrix } from './zh/matrix.ts'
import { zhNumbers } from './zh/numbers.ts'
import { zhChoices, zhProtocolNames } from './zh/protocol-names.ts'
import { zhIntro, zhProtocols } from './zh/protocols.ts'
import { zhParameters, zhSettings } from './zh/settings.ts'
import { zhEmbedding, zhExportNames, zhSharing } from './zh/sharing.ts'
import { zhSpread } from './zh/spread.ts'
import { zhSuggestions } from './zh/suggestions.ts'
import { zh } from './zh.ts'

const { format } = zh
const faultMessages = zhFaults(format)

export const zhPanel: PanelMessages = {
  ...zh,
  ...zhClusterStatus(format),
  ...zhEvents(format),
  ...zhMatrix(format),
  ...zhSpread(format),
  ...zhSettings(format),
  ...zhHeartbeats(format),
  ...zhEmbedding,
  ...zhCompare,
  faultMessages,
  faultFields: zhFaultFields,
  faults: faultNames(faultMessages),
  acting: zhFaultMenu(format),
  exports: zhExportNames,
  recording: zhSharing(format),
  lessons: zhLessons(format),
  lessonTitles: zhLessonTitles,
  help: zhHelp,
  guide: zhGuide,
  suggestions: zhSuggestions(format),
  intro: zhIntro(format),
  controls: zhControls,
  ages: zhAges,
  glossary: zhGlossary,
  parameters: zhParameters,
  numbers: zhNumbers,
  protocolNames: zhProtocolNames,
  choices: zhChoices,
  protocols: zhProtocols,
}
