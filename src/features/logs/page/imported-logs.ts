/** Remembers which logs an incident was built from, so that the user can correct it. */

import type { Page } from '../../../app/page.ts'
import { showsOwnRun, waitForLessonToClose } from '../../../app/route.ts'
import type { Replay } from '../../../session/incident/replay.ts'
import { createStore, type Store } from '../../../session/store.ts'
import type { Incident } from '../../../sim/trace/incident.ts'
import type { Corrections } from '../incident.ts'
import type { TimeDoubt } from '../time/doubts.ts'
import type { Analysis } from '../worker/calls.ts'
import { type LogReader, startLogReader } from '../worker/read-in-worker.ts'
import { keepCorrections, keyOfIncident, takeCorrections } from './kept-corrections.ts'

/** The files and the worker from which an incident is rebuilt after each correction. */
interface LogSource {
  /** Empty if the source is a `saved` incident. */
  readonly files: readonly File[]
  readonly saved?: Incident
  /** Identifies the logs after a reload. */
  readonly key: string
  readonly reader: LogReader
  /** The user's latest corrections. The incident on screen may not have them yet. */
  corrections: Corrections
}

export interface ImportedLogs extends Analysis {
  readonly source: LogSource
  readonly corrections: Corrections
}

const createImports = (): WeakMap<Incident, ImportedLogs> => new WeakMap()

/** Returns the import behind an incident, or null if the incident belongs to a lesson. */
export function importOf(page: Page, incident: Incident): ImportedLogs | null {
  return page.feature(createImports).get(incident) ?? null
}

/** Builds an incident with the source's corrections. Resolves to null if the worker has failed. */
export async function incidentFrom(page: Page, source: LogSource): Promise<Incident | null> {
  const { reader, corrections } = source
  keepCorrections(source.key, corrections)
  const analysis = await reader.build(corrections)
  if (analysis) page.feature(createImports).set(analysis.incident, { ...analysis, source, corrections })
  return analysis?.incident ?? null
}

export interface TimeQuestion {
  readonly doubt: TimeDoubt
  readonly imported: ImportedLogs
  /** Null declines to answer. */
  answer(change: Corrections | null): void
}

export const createTimeQuestion = (): Store<{ readonly question: TimeQuestion | null }> =>
  createStore<{ readonly question: TimeQuestion | null }>({ question: null })

/** Asks the user until no time is in doubt, and returns the incident with their answers. Null if they decline. */
async function withoutDoubts(page: Page, source: LogSource, incident: Incident): Promise<Incident | null> {
  const imported = importOf(page, incident)
  const store = page.feature(createTimeQuestion)
  // Newer logs replace those that are still waiting for an answer.
  store.get().question?.answer(null)
  if (imported?.doubt === undefined) return incident
  const { doubt } = imported
  const change = await new Promise<Corrections | null>((resolve) => {
    const answer = (given: Corrections | null): void => {
      store.set({ question: null })
      resolve(given)
    }
    store.set({ question: { doubt, imported, answer } })
  })
  if (change === null) return null
  source.corrections = merged(source.corrections, change)
  const next = await incidentFrom(page, source)
  if (next === null) page.open({ kind: 'logs', files: source.files })
  return next && withoutDoubts(page, source, next)
}

function merged(old: Corrections, change: Corrections): Corrections {
  return {
    ...old,
    ...change,
    writers: new Map([...(old.writers ?? []), ...(change.writers ?? [])]),
    offsetsMs: new Map([...(old.offsetsMs ?? []), ...(change.offsetsMs ?? [])]),
    zones: new Map([...(old.zones ?? []), ...(change.zones ?? [])]),
  }
}

function isFrom(page: Page, source: LogSource, replay: Replay | null): boolean {
  return replay !== null && importOf(page, replay.incident)?.source === source
}

/** Brings an incident on screen, from whichever page is showing. */
async function showIncident(page: Page, incident: Incident): Promise<void> {
  const { run, route } = page
  if (!showsOwnRun(route.get())) {
    route.navigate({})
    // Restoring the user's run would close the incident.
    await waitForLessonToClose()
  }
  // Closing the logs shows the run behind them, and the button for that says "Back to my run".
  await run.leave('finding')
  await run.openIncident(incident)
}

/** Shows an incident, and keeps its worker for as long as it is open or can be reopened. */
export async function showImport(page: Page, source: LogSource, built: Incident): Promise<void> {
  const incident = await withoutDoubts(page, source, built)
  if (incident === null) return source.reader.dispose()
  await showIncident(page, incident)
  // An incident is neither stored nor in the address, so leaving the page drops it, even while it is closed.
  const warn = (event: Event): void => {
    const isInFile = source.saved !== undefined && source.corrections.offsetsMs === undefined
    if (!isInFile) event.preventDefault()
  }
  addEventListener('beforeunload', warn)
  const unwatch = page.run.store.watch(() => {
    const { replay, closedReplay } = page.run.store.get()
    if (isFrom(page, source, replay) || isFrom(page, source, closedReplay)) return
    unwatch()
    removeEventListener('beforeunload', warn)
    source.reader.dispose()
  })
}

/** Shows an incident from a file. A worker looks for its findings and corrects its clocks, as it does for logs. */
export async function showSaved(
  page: Page,
  saved: Incident,
  corrections = takeCorrections(page, keyOfIncident(saved)),
): Promise<void> {
  const source = { files: [], saved, key: keyOfIncident(saved), reader: startLogReader(), corrections }
  await source.reader.keep(saved)
  const incident = await incidentFrom(page, source)
  await (incident ? showImport(page, source, incident) : showIncident(page, saved))
}

/** Adds to the corrections, and replaces the open incident unless the user has moved on by then. */
export async function correctImport(page: Page, source: LogSource, change: Corrections): Promise<void> {
  const old = source.corrections
  const corrections = merged(old, change)
  source.corrections = corrections
  const incident = await incidentFrom(page, source)
  if (source.corrections !== corrections || !isFrom(page, source, page.run.store.get().replay)) return
  if (incident) {
    const settled = await withoutDoubts(page, source, incident)
    if (settled) await page.run.openIncident(settled, true)
    else source.corrections = old
  }
  // The worker is lost, so a new one starts over.
  else if (source.saved) await showSaved(page, source.saved, corrections)
  else page.open({ kind: 'logs', files: source.files })
}
