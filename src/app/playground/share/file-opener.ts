/** Opens a file of any kind where it belongs: a run, a script or logs in the playground, a lesson, or an experiment. */

import { openLesson } from '../../../features/course/page/open-file.ts'
import { openExperiment } from '../../../features/experiments/page/open-file.ts'
import { isScriptFile, openScriptFile } from '../../../features/lab/page/open-file.ts'
import { showSaved } from '../../../features/logs/page/imported-logs.ts'
import { isLogFile } from '../../../features/logs/page/log-file.ts'
import { ALL_KINDS, type Content, readFile } from '../../../formats/reader.ts'
import { loadWithRetry } from '../../../session/downloads.ts'
import { ok, type Result } from '../../../sim/core/result.ts'
import { VIEW_NAMES } from '../../../views/registry.ts'
import type { Page } from '../../page.ts'
import { readBytes } from './file-limits.ts'

/**
 * Opens the first file if it is a script or there are no logs, and otherwise all the logs. If a file is invalid,
 * the page shows why and nothing else changes.
 */
export async function openAnyFiles(page: Page, files: readonly File[]): Promise<void> {
  const { run } = page
  const [file] = files
  if (file === undefined) return
  if (await isScriptFile(file)) return openScriptFile(page, file)
  const areLogs = await Promise.all(files.map(isLogFile))
  const logs = files.filter((_, at) => areLogs[at])
  if (logs.length > 0) return page.open({ kind: 'logs', files: logs })
  page.close('logs')
  const input = run.reportError(await readBytes(file))
  if (!input.ok) return
  const options = {
    registry: run.registry,
    runRegistry: run.loadRegistry,
    views: VIEW_NAMES,
  }
  const read = run.reportError(readFile(input.value, ALL_KINDS, options))
  if (!read.ok) return
  run.dismiss()
  const opened = run.reportError(await open(page, read.value))
  const [error] = read.value.kind === 'lesson' ? [] : read.value.warnings
  if (opened.ok && error && run.store.get().error === null) run.reportError({ ok: false, error })
}

async function open(page: Page, content: Content): Promise<Result<unknown>> {
  const { run, route } = page
  if (content.kind === 'plan' || content.kind === 'results') return openExperiment(page, content)
  if (content.kind === 'incident') return ok(await showSaved(page, content.incident))
  if (content.kind === 'lesson') return openLesson(page, content)
  const opened = await run.openSaved(content.run)
  if (opened.ok && route.get().page !== 'playground') route.navigate({})
  const { failedTest } = content.run
  if (opened.ok && failedTest) {
    const { openSavedFailure } = await loadWithRetry(() => import('../../../features/lab/page/run-tests.ts'))
    openSavedFailure(page, failedTest)
  }
  return opened
}
