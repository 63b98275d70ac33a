/** The engine's recovery from failed downloads, for the views and the shell, which do not import the engine. */
export { failedDownloads, loadWithRetry, retryDownloads } from '../sim/engine/workers/downloads.ts'
