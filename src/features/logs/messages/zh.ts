/** The log reader's messages that load with the language, in Chinese. */
import type { Format } from '../../../locales/format.ts'
import { zhLogFindings } from './zh/log-findings.ts'
import { zhLogs } from './zh/logs.ts'

export const zhLogsMessages = (format: Format) => ({
  ...zhLogFindings(format),
  logs: zhLogs(format),
})
