/** Opens a file of any kind where it belongs: a run, a script or logs in the playground, a lesson, or an experiment. */

import { CUSTOM_LESSON } from '../../../features/course/page/custom/custom-lesson.ts'
import { lessonFileFragment } from '../../../features/course/page/custom/lesson-address.ts'
import { planRoute } from '../../../features/experiments/page/links.ts'
import { MAX_PAGE_BLOCKS, measurementOf } from '../../../features/experiments/page/measurement.ts'
import {
  blocksInCell,
  TRIALS_PER_BLOCK,
  withoutMixedSeeds,
} from '../../../features/experiments/sweep/block.ts'
import { editionOf } from '../../../features/experiments/sweep/table.ts'
import { openInEditor } from '../../../features/lab/page/open-lab.ts'
import { hasScriptName, looksLikeScript, withUnixLineEndings } from '../../../features/lab/script-file.ts'
import { showSaved } from '../../../features/logs/page/imported-logs.ts'
import { isLogFile } from '../../../features/logs/page/log-file.ts'
import { decodeLossily } from '../../../formats/encoding.ts'
import {
  ALL_KINDS,
  type Content,
  type ContentOf,
  MAX_FILE_BYTES,
  readFile,
  TOO_LONG,
} from '../../../formats/reader.ts'
import { decodeScript } from '../../../formats/script-encoding.ts'
import { loadWithRetry } from '../../../session/downloads.ts'
import { MAXIMUM_CHARACTERS } from '../../../session/share/link.ts'
import { err, ok, type Result } from '../../../sim/core/result.ts'
import { MAX_SCRIPT_LENGTH } from '../../../sim/core/user-code/custom-protocol.ts'
import { VIEW_NAMES } from '../../../views/registry.ts'
import type { Page } from '../../page.ts'

/** Lessons and plans live in the address, as if they came from a link. */
const TOO_LONG_FOR_ADDRESS = err('too-long', { maximum: Math.floor((MAXIMUM_CHARACTERS * 3) / 4) })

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

async function isScriptFile(file: File): Promise<boolean> {
  const bytes = await readBytes(file.slice(0, MAX_SCRIPT_LENGTH))
  const head = bytes.ok ? decodeLossily(bytes.value) : ''
  // A scenario opens as one under any name.
  return looksLikeScript(head) || (hasScriptName(file.name) && !/^\s*\{\s*"/m.test(head))
}

async function openScriptFile(page: Page, file: File): Promise<void> {
  const { run } = page
  page.close('logs')
  const text = run.reportError(await readScript(file))
  if (!text.ok) return
  run.dismiss()
  await openInEditor(page, text.value)
}

async function readScript(file: File): Promise<Result<string>> {
  const bytes = await readBytes(file)
  const decoded = bytes.ok ? decodeScript(bytes.value) : bytes
  if (!decoded.ok) return decoded
  const text = withUnixLineEndings(decoded.value)
  return text.length > MAX_SCRIPT_LENGTH ? err('too-long', { maximum: MAX_SCRIPT_LENGTH }) : ok(text)
}

async function readBytes(file: Blob): Promise<Result<Uint8Array>> {
  if (file.size > MAX_FILE_BYTES) return TOO_LONG
  // A dropped folder cannot be read.
  return file.arrayBuffer().then(
    (buffer) => ok(new Uint8Array(buffer)),
    () => err('not-text'),
  )
}

async function open(page: Page, content: Content): Promise<Result<unknown>> {
  const { run, route } = page
  if (content.kind === 'plan' || content.kind === 'results') return openExperiment(page, content)
  if (content.kind === 'incident') return ok(await showSaved(page, content.incident))
  if (content.kind === 'lesson') {
    const fragment = lessonFileFragment(content)
    if (fragment.length > MAXIMUM_CHARACTERS) return TOO_LONG_FOR_ADDRESS
    const warning = content.warnings.find(({ code }) => code === 'two-editions')
    page.course.set({ fileWarning: { fragment, warning } })
    return ok(route.navigate({ lesson: CUSTOM_LESSON, fragment }))
  }
  const opened = await run.openSaved(content.run)
  if (opened.ok && route.get().page !== 'playground') route.navigate({})
  const { failedTest } = content.run
  if (opened.ok && failedTest) {
    const { openSavedFailure } = await loadWithRetry(() => import('../../../features/lab/page/run-tests.ts'))
    openSavedFailure(page, failedTest)
  }
  return opened
}

function openExperiment(page: Page, content: ContentOf<'plan' | 'results'>): Result<unknown> {
  const { plan, text } = content
  if (plan.cells.length * blocksInCell(plan) > MAX_PAGE_BLOCKS)
    return err('too-many-trials-for-page', { maximum: MAX_PAGE_BLOCKS * TRIALS_PER_BLOCK })
  const target = planRoute(text)
  if (String(target.fragment).length > MAXIMUM_CHARACTERS) return TOO_LONG_FOR_ADDRESS
  const all = content.kind === 'results' ? content.found : []
  const found = withoutMixedSeeds(plan, all).filter(
    (block) => block.rules === editionOf(all) && block.plan === plan.key,
  )
  if (content.kind === 'results') measurementOf(page).open(text, plan, found)
  page.route.navigate(target)
  return found.length < all.length ? err('foreign-results') : ok(null)
}
