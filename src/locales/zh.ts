/** The Chinese messages that the opening page needs. */

import type { OpeningMessages } from './en.ts'
import { createFormat } from './format.ts'
import { zhNode, zhSwim } from './zh/details.ts'
import { zhGraph } from './zh/graph.ts'
import { zhLargeCluster } from './zh/large-cluster.ts'
import { zhMessageKinds, zhStamps } from './zh/message-kinds.ts'
import { zhNarration } from './zh/narration.ts'
import { zhOverlay } from './zh/overlay.ts'
import { zhPicture } from './zh/picture.ts'
import { zhReplay } from './zh/replay.ts'
import { zhShell, zhTime } from './zh/shell.ts'
import { zhSteps } from './zh/steps.ts'
import { zhTables } from './zh/tables.ts'
import { zhViewNames, zhViews } from './zh/views.ts'

const format = createFormat('zh-CN')

export const zh: OpeningMessages = {
  language: 'zh',
  format,
  ...zhShell(format),
  ...zhGraph(format),
  ...zhNarration(format),
  picture: zhPicture(format),
  steps: zhSteps(format),
  tables: zhTables(format),
  overlay: zhOverlay(format),
  messageKinds: zhMessageKinds,
  stamps: zhStamps(format),
  time: zhTime(format),
  views: { ...zhViews, names: zhViewNames },
  ...zhNode(format),
  swim: zhSwim(format),
  replay: zhReplay(format),
  largeCluster: zhLargeCluster(format),
}
