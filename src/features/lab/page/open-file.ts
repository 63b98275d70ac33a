import type { Page } from '../../../app/page.ts'
import { readBytes } from '../../../app/playground/share/file-limits.ts'
import { decodeLossily } from '../../../formats/encoding.ts'
import { err, ok, type Result } from '../../../sim/core/result.ts'
import { MAX_SCRIPT_LENGTH } from '../../../sim/core/user-code/custom-protocol.ts'
import { decodeScript } from '../script-encoding.ts'
import { hasScriptName, looksLikeScript, withUnixLineEndings } from '../script-file.ts'
import { openInEditor } from './open-lab.ts'

export async function isScriptFile(file: File): Promise<boolean> {
  const bytes = await readBytes(file.slice(0, MAX_SCRIPT_LENGTH))
  const head = bytes.ok ? decodeLossily(bytes.value) : ''
  // A scenario opens as one under any name.
  return looksLikeScript(head) || (hasScriptName(file.name) && !/^\s*\{\s*"/m.test(head))
}

export async function openScriptFile(page: Page, file: File): Promise<void> {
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
