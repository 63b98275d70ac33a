/**
 * The commands that are not needed for the first paint: editing the schedule, exporting and searching for
 * events. They load as one chunk afterwards.
 */

export { writeExport } from './exports/export.ts'
export { goToNextEvent, goToPreviousEvent, nextMessage } from './player/search.ts'
export { createScheduleEditor } from './schedule-editor.ts'
