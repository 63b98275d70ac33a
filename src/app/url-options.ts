/** Reads the URL query options for embedding pages. `docs/scripting.md` lists them. */

import { MAX_WORKERS } from '../session/samples/limits.ts'
import { readHiddenNames, readLanguage, type ViewState } from '../session/view-state.ts'
import { THEMES, type Theme } from './preferences.ts'

interface UrlOptions {
  /** Memory budget of the trace; undefined uses the trace's default. */
  readonly budgetBytes: number | undefined
  /** Overrides the number of workers for a large cluster. */
  readonly workers: number | undefined
  /** Overrides the user's stored theme. */
  readonly theme: Theme | undefined
  readonly isEmbedded: boolean
  readonly viewState: Partial<ViewState>
}

const MEGABYTE = 1024 * 1024
const MAX_MEGABYTES = 4096

/** Parses the query string. Invalid values are ignored. */
export function readUrlOptions(search: string): UrlOptions {
  const given = new URLSearchParams(search)
  const megabytes = Number(given.get('budget'))
  const workers = Number(given.get('workers'))
  const hide = readHiddenNames(given.get('hide')?.split(',') ?? []) ?? []
  const isEmbedded = given.get('embed') === '1'
  return {
    isEmbedded,
    budgetBytes: megabytes >= 1 && megabytes <= MAX_MEGABYTES ? megabytes * MEGABYTE : undefined,
    workers: Number.isInteger(workers) && workers >= 1 && workers <= MAX_WORKERS ? workers : undefined,
    theme: THEMES.find((theme) => theme === given.get('theme')),
    viewState: {
      hide: isEmbedded ? ['header', 'speed', 'more', ...hide] : hide,
      language: readLanguage(given.get('locale')?.slice(0, 2)) ?? null,
    },
  }
}
