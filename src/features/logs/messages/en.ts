/** The log reader's messages that load with the language, in English. */
import type { Format } from '../../../locales/format.ts'
import { enLogFindings } from './en/log-findings.ts'
import { enLogs } from './en/logs.ts'

export const enLogsMessages = (format: Format) => ({
  ...enLogFindings(format),
  logs: enLogs(format),
})
