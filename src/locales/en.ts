/** The English messages that the opening page needs. */

import { enNode, enSwim } from './en/details.ts'
import { enGraph } from './en/graph.ts'
import { enLargeCluster } from './en/large-cluster.ts'
import { enMessageKinds, enStamps } from './en/message-kinds.ts'
import { enNarration } from './en/narration.ts'
import { enOverlay } from './en/overlay.ts'
import { enPicture } from './en/picture.ts'
import { enReplay } from './en/replay.ts'
import { enShell, enTime } from './en/shell.ts'
import { enSteps } from './en/steps.ts'
import { enTables } from './en/tables.ts'
import { enViewNames, enViews } from './en/views.ts'
import { createFormat } from './format.ts'
import type { Language } from './language.ts'

const format = createFormat('en')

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
}

export type OpeningMessages = typeof en
