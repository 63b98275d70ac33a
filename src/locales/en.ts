/** The English messages that the opening page needs. */
import { enGraph } from './en/graph.ts'
import { enPicture } from './en/picture.ts'
import { enChoices, enMessageKinds, enProtocolNames, enStamps } from './en/protocol-names.ts'
import { enShell, enTime } from './en/shell.ts'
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
  picture: enPicture(format),
  tables: enTables(format),
  protocolNames: enProtocolNames,
  choices: enChoices,
  messageKinds: enMessageKinds,
  stamps: enStamps(format),
  time: enTime(format),
  views: { ...enViews(format), names: enViewNames },
}

export type OpeningMessages = typeof en
