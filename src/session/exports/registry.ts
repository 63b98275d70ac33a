/** The registry of export formats. */
import type { ExportFormat } from './export.ts'
import { jsonLines } from './json-lines.ts'
import { memberLists } from './member-lists.ts'
import { shiviz } from './shiviz.ts'

/** Add a format here to offer it on the page. */
export const EXPORTS: readonly ExportFormat[] = [jsonLines, shiviz, memberLists]
