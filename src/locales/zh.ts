/** The Chinese messages. */

import { zhCourseMessages } from '../features/course/messages/zh.ts'
import { zhLabMessages } from '../features/lab/messages/zh.ts'
import { zhLogsMessages } from '../features/logs/messages/zh.ts'
import type { Messages } from './en.ts'
import { createFormat } from './format.ts'
import { faultNames } from './label.ts'
import { zhAges } from './zh/ages.ts'
import { zhClusterStatus } from './zh/cluster-status.ts'
import { zhCodeErrors } from './zh/code-errors.ts'
import { zhCodeView } from './zh/code-view.ts'
import { zhCodeWarning } from './zh/code-warnings.ts'
import { zhCompare } from './zh/compare.ts'
import { zhControls } from './zh/controls.ts'
import { zhNode, zhSwim } from './zh/details.ts'
import { zhErrors } from './zh/errors.ts'
import { zhEvents } from './zh/events.ts'
import { zhFaultMenu } from './zh/fault-menu.ts'
import { zhFaultFields, zhFaults } from './zh/faults.ts'
import { zhGlossary } from './zh/glossary.ts'
import { zhGraph } from './zh/graph.ts'
import { zhGuide, zhHelp } from './zh/help.ts'
import { zhLargeCluster } from './zh/large-cluster.ts'
import { zhHeartbeats, zhMatrix } from './zh/matrix.ts'
import { zhMessageKinds, zhShortKinds, zhStamps } from './zh/message-kinds.ts'
import { zhNarration } from './zh/narration.ts'
import { zhNumbers } from './zh/numbers.ts'
import { zhObserver } from './zh/observer.ts'
import { zhOverlay } from './zh/overlay.ts'
import { zhPicture } from './zh/picture.ts'
import { zhChoices, zhProtocolNames } from './zh/protocol-names.ts'
import { zhIntro, zhProtocols } from './zh/protocols.ts'
import { zhRace } from './zh/race.ts'
import { zhReplay } from './zh/replay.ts'
import { zhSentences } from './zh/sentences.ts'
import { zhParameters, zhSettings } from './zh/settings.ts'
import { zhEmbedding, zhExportNames, zhSharing } from './zh/sharing.ts'
import { zhShell, zhTime } from './zh/shell.ts'
import { zhSpaceTime } from './zh/space-time.ts'
import { zhSpread } from './zh/spread.ts'
import { zhSteps } from './zh/steps.ts'
import { zhSuggestions } from './zh/suggestions.ts'
import { zhTables } from './zh/tables.ts'
import { zhViewNames, zhViews } from './zh/views.ts'
import { zhWhy } from './zh/why.ts'
import { zhWorkings } from './zh/workings.ts'

const format = createFormat('zh-CN')
const faultMessages = zhFaults(format)

export const zh: Messages = {
  language: 'zh',
  format,
  ...zhShell(format),
  ...zhGraph(format),
  sentences: zhSentences(format),
  ...zhNarration(format),
  picture: zhPicture(format),
  steps: zhSteps(format),
  tables: zhTables(format),
  overlay: zhOverlay(format),
  messageKinds: zhMessageKinds,
  shortKinds: zhShortKinds,
  stamps: zhStamps(format),
  time: zhTime(format),
  views: { ...zhViews, names: zhViewNames },
  ...zhNode(format),
  swim: zhSwim(format),
  replay: zhReplay(format),
  largeCluster: zhLargeCluster(format),
  ...zhClusterStatus(format),
  ...zhEvents(format),
  ...zhMatrix(format),
  ...zhSpread(format),
  ...zhSettings(format),
  ...zhHeartbeats(format),
  ...zhEmbedding,
  ...zhCompare,
  race: zhRace(format),
  workings: zhWorkings(format),
  faultMessages,
  faultFields: zhFaultFields,
  faults: faultNames(faultMessages),
  acting: zhFaultMenu(format),
  exports: zhExportNames,
  recording: zhSharing(format),
  help: zhHelp,
  guide: zhGuide,
  suggestions: zhSuggestions(format),
  intro: zhIntro(format),
  controls: zhControls,
  ages: zhAges,
  why: zhWhy(format),
  observer: zhObserver(format),
  glossary: zhGlossary,
  parameters: zhParameters,
  numbers: zhNumbers,
  protocolNames: zhProtocolNames,
  choices: zhChoices,
  protocols: zhProtocols,
  spaceTime: zhSpaceTime(format),
  errors: zhErrors(format, { ...zhFaultFields, ...zhParameters }),
  code: zhCodeErrors(format),
  codeView: zhCodeView(format),
  codeWarning: zhCodeWarning(format),
  ...zhCourseMessages(format),
  ...zhLabMessages(format),
  ...zhLogsMessages(format),
}
