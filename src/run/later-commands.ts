/**
 * The commands that are not needed for the first paint: editing the schedule, exporting and searching for
 * events. They load as one chunk afterwards.
 */

/**
 * What nobody can ask for before the first picture stands: to change what is scheduled, to export, and to look for what
 * happened. It is fetched then, so that opening the page need not wait for it.
 */
export { createActing } from './acting.ts'
export { writeExport } from './exports/write-export.ts'
export { backToNews, goToNews, nextMessage } from './player/search.ts'
