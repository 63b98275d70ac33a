/**
 * Recovers from failed downloads of the page's own files. Whatever needs such a file waits for the user to try again,
 * so to its callers a network drop is only a slow download.
 */

/** What a file is for: a feature's code, a language's messages, or the workers that run the nodes. */
export type DownloadKind = 'feature' | 'language' | 'cluster'

interface FailedDownload {
  readonly kind: DownloadKind
  /** Whether the user has tried it again already. */
  readonly isRepeated: boolean
  /** What the file threw, if it did arrive. */
  readonly thrown?: string
  retry(isByUser: boolean): void
}

/** How a worker reports that a script which it needs did not arrive. */
export const NOT_DOWNLOADED = 'a script could not be downloaded'

/** Browsers reject a failed import with a plain TypeError, so only its text tells it from a bug in the module. */
const FAILED_IMPORT = /dynamically imported module|module script|MIME type|script load|Load failed/i

export function isDownloadError(error: unknown): boolean {
  if (error instanceof TypeError) return FAILED_IMPORT.test(error.message)
  return error instanceof Error && error.message.endsWith(NOT_DOWNLOADED)
}

let failures: readonly FailedDownload[] = []
const watchers = new Set<() => void>()

function setFailures(next: readonly FailedDownload[]): void {
  failures = next
  for (const watcher of [...watchers]) watcher()
}

/** The downloads that wait for another try. */
export const failedDownloads = {
  get: (): readonly FailedDownload[] => failures,
  watch(watcher: () => void): () => void {
    watchers.add(watcher)
    return () => watchers.delete(watcher)
  },
}

/** Lists a failed download. Returns a function that withdraws it, for when the file is no longer needed. */
export function reportFailedDownload(failure: FailedDownload): () => void {
  setFailures([...failures, failure])
  return () => setFailures(failures.filter((other) => other !== failure))
}

export function retryDownloads({ isByUser = true } = {}): void {
  const waiting = failures
  setFailures([])
  for (const { retry } of waiting) retry(isByUser)
}

/** Resolves once `load` has succeeded. If `signal` aborts while it waits for another try, it never settles. */
export async function loadWithRetry<T>(
  load: () => Promise<T>,
  { kind = 'feature', signal }: { readonly kind?: DownloadKind; readonly signal?: AbortSignal } = {},
): Promise<T> {
  let isRepeated = false
  while (true) {
    try {
      return await load()
    } catch (error) {
      const thrown = isDownloadError(error) ? undefined : String(error)
      if (thrown !== undefined) console.error(error)
      isRepeated = await new Promise<boolean>((retry) => {
        if (signal?.aborted) return
        const withdraw = reportFailedDownload({ kind, isRepeated, thrown, retry })
        signal?.addEventListener('abort', withdraw)
      })
    }
  }
}
