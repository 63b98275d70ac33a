/** Branches, sharing, exports and embedding, in English. */

import type { Format } from '../format.ts'
import type { ByName } from '../types.ts'

export const enSharing = (format: Format) => ({
  branches: {
    heading: 'Branches',
    lead: 'A change in the past starts a new branch. The earlier run stays here, and you can return to it.',
    open: (branch: number, count: number): string =>
      `Branch ${format.number(branch)} of ${format.number(count)}`,
    short: (branch: number, count: number): string => `${format.number(branch)}/${format.number(count)}`,
    name: (branch: number): string => `Branch ${format.number(branch)}`,
    /** Why the branch was created: an action was added, edited or removed. */
    cause: {
      act: (what: string, when: string): string => `${what}, ${when}`,
      edit: (what: string, when: string): string => `Changed: ${what}, ${when}`,
      removal: (what: string, when: string): string => `Removed: ${what}, ${when}`,
    },
    seen: (duration: string): string => `${duration} seen`,
    current: 'current',
    go: 'Open',
    choose: (name: string): string => `Open ${name}`,
    rename: (name: string): string => `Name of ${name}`,
  },
  share: {
    link: 'Link',
    linkHelp: 'The link contains the whole run. It opens the same run at this moment.',
    headings: { page: 'Share this page', lesson: 'Share your question' },
    pageHelp: 'The link opens this page.',
    experimentHelp: 'The link contains the plan. It runs the experiment again, with the same results.',
    lessonHelp: 'The link contains the whole question and its run. Nothing is uploaded.',
    lessonFileHelp: 'You can edit the file to add questions. To open it, drop it on the page.',
    onlyHere: 'This link works on this computer only. For others, save a file.',
    options: {
      caption: 'With a caption',
      fromStart: 'From the start',
      inLanguage: (language: string): string => `In this language (${language})`,
      present: 'In presentation mode',
    },
    copy: 'Copy',
    copied: 'Copied',
    code: 'QR code of the link',
    enlarge: 'Enlarge for the class',
    shrink: 'Shrink',
    codeTooLong: 'This run is too long for a QR code. Use the link or a file.',
    file: 'File',
    fileHelp: 'One file with all branches. To open it, you can also drop it on the page.',
    save: 'Save',
    open: 'Open …',
    export: 'Export',
    exportHelp: 'The run so far, for other tools.',
    shivizParser: 'Parser expression for ShiViz:',
    svg: 'Picture (SVG)',
    png: 'Picture (PNG)',
    record: 'Record a video',
    stopRecording: 'Stop recording and save',
    noVideo: 'This browser cannot record video.',
  },
  more: {
    playBackward: 'Play backward',
    messageBack: 'Previous message',
    untilEvent: 'Run until',
    conditions: {
      any: 'the next event',
      'first-noticed': 'a node detects a failure',
      'all-noticed': 'all nodes have detected a failure',
      'false-alarm': 'a running node is suspected',
      agreed: 'the cluster has converged',
    },
    go: 'Go',
    present: 'Presentation mode',
    clicker: 'Clicker moves by',
    clickerSteps: { round: 'round', event: 'event' },
    clearPlan: 'Clear the schedule',
  },
})

export const enEmbedding = {
  dropHere: 'Drop a run, a lesson or a plan here',
  toast: {
    started: 'New run started.',
    restore: 'Restore the previous run',
  },
  newVersion: {
    isThere: 'A new version of this page is available. Your run continues in it.',
    load: 'Load new version',
  },
  embed: {
    heading: 'Embed',
    help: 'Paste this code into a web page, a course or slides. Readers see what you see now.',
    width: 'Width',
    height: 'Height',
    panel: 'With the details panel',
    line: 'Embed code',
    copy: 'Copy the code',
    noCommand: (name: string) =>
      `There is no command called “${name}”. Those on window.playground are listed in docs/scripting.md.`,
  },
}

export const enExportNames: ByName<string> = {
  'json-lines': 'Events (JSON lines)',
  shiviz: 'Vector clocks (ShiViz)',
  'member-lists': 'Member lists (CSV)',
}
