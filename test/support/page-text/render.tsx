/** Renders a component and extracts its text. */
import type { ReactNode } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { PageProvider } from '../../../src/app/page-provider.tsx'
import type { Messages } from '../../../src/locales/index.ts'
import type { Run } from '../../../src/session/session.ts'
import { openPage } from '../page.ts'
import type { Witness } from '../witness.ts'

/** One text on the page: the actual text, and the text that the witness expects. */
export interface TextCheck {
  readonly name: string
  says(run: Run, t: Messages): readonly string[]
  should(witness: Witness, run: Run, t: Messages): readonly string[]
}

/** Returns the text that a component renders. */
export function textsOf(part: ReactNode, t: Messages, within: RegExp): string[] {
  return textsIn(markupOf(part, t), within)
}

export function textsIn(markup: string, within: RegExp): string[] {
  return [...markup.matchAll(within)].map((found) => plain(found.slice(1).join(' = ')))
}

/** Renders a component on a fresh page, unless one is given. */
export function markupOf(part: ReactNode, t: Messages, page = openPage(part.props?.run, { t })): string {
  return withoutStacks(() => renderToStaticMarkup(<PageProvider page={page}>{part}</PageProvider>))
}

/**
 * React captures a stack trace for every element, which is slower than rendering it. React sets its own stack
 * limit for that, so writes to the limit are ignored here.
 */
function withoutStacks<Made>(make: () => Made): Made {
  const limit = Error.stackTraceLimit
  Object.defineProperty(Error, 'stackTraceLimit', { get: () => 0, set: () => {}, configurable: true })
  try {
    return make()
  } finally {
    Object.defineProperty(Error, 'stackTraceLimit', { value: limit, writable: true, configurable: true })
  }
}

export function plain(markup: string): string {
  return markup
    .replaceAll(/<[^>]*>/g, '')
    .replaceAll('&#x27;', "'")
    .replaceAll('&amp;', '&')
    .replaceAll(/\s+/g, ' ')
    .trim()
}
