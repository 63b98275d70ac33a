/** Branches, sharing, exports and embedding, in English. */

import type { Format } from '../format.ts'
import type { ByName } from '../types.ts'

export const enSharing = (format: Format) => ({
  branches: {
    heading: 'Branches',
    lead: 'Another setting, or a change in the past, starts a new branch. The earlier run stays here, and you can return to it.',
    open: (branch: number, count: number): string =>
      `Branch ${format.number(branch)} of ${format.number(count)}`,
    name: (branch: number): string => `Branch ${format.number(branch)}`,
    /** Why the branch was created: an action was added, edited or removed. */
    cause: {
      act: (what: string, when: string): string => `${what}, ${when}`,
      edit: (what: string, when: string): string => `Changed: ${what}, ${when}`,
      removal: (what: string, when: string): string => `Removed: ${what}, ${when}`,
    },
    /** Numbers the different scripts among the branches. */
    script: (script: number): string => `script ${format.number(script)}`,
    seen: (duration: string): string => `${duration} seen`,
    current: 'current',
    go: 'Open',
    choose: (name: string): string => `Open ${name}`,
    rename: (name: string): string => `Name of ${name}`,
  },
  blockedDownload: {
    heading: 'Finish saving in your browser',
    text: (file: string): string =>
      `This page does not use HTTPS, so your browser may block ${file}. To save it, open the browser’s list of downloads, and press “Keep” beside the file.`,
  },
  share: {
    link: 'Link',
    linkHelp: 'The link contains the whole run. It opens the same run at this moment.',
    headings: { page: 'Share this page', lesson: 'Share your playlist' },
    pageHelp: 'The link opens this page.',
    experimentHelp: 'The link contains the plan. It runs the experiment again, with the same results.',
    lessonHelp: 'The link contains every stop and its run. Nothing is uploaded.',
    lessonFileHelp: 'To open the file, drop it on the page.',
    onlyHere: 'This link works on this computer only.',
    onlyHereOrFile: 'This link works on this computer only. For others, save a file.',
    options: {
      caption: 'With a caption',
      fromStart: 'From the start',
      inLanguage: (language: string): string => `In this language (${language})`,
      present: 'In presentation mode',
    },
    copy: 'Copy',
    copied: 'Copied',
    copyRefused: 'The browser does not let this page copy. Select the text and copy it yourself.',
    codeHeading: 'QR code',
    code: 'QR code of the link',
    enlarge: 'Enlarge for the class',
    shrink: 'Shrink',
    codeTooLong: 'This link is too long for a QR code.',
    file: 'File',
    fileHelp:
      'One file with all branches, except those that run another script. To open it, you can also drop it on the page.',
    save: 'Save',
    open: 'Open …',
    export: 'Export for other tools',
    exportHelp: 'The run so far.',
    shivizParser: 'Parser expression for ShiViz:',
    picture: 'Picture',
    pictureHelp: (views: readonly string[]): string =>
      `${views.join(' and ')} at this moment, with the caption and the legend.`,
    noPicture: 'Only the Graph, Matrix and Space–time diagrams can be saved. Print this view instead.',
    notDrawn: 'The picture is not drawn yet. Try again in a moment.',
    nothingToRecord: 'A video needs the Graph, Matrix or Space–time diagram.',
    svg: 'Picture (SVG)',
    png: 'Picture (PNG)',
    record: 'Record a video',
    stopRecording: 'Stop recording and save',
    noVideo: 'This browser cannot record video.',
  },
  /** An experiment's files. */
  downloads: {
    csv: 'Save as CSV',
    results: 'Save as JSON',
    picture: 'Save as SVG',
    json: 'Save the plan',
    planHint:
      'The plan is in each of these files and in the link. It gives the same results everywhere, including a terminal: npm run -s lab -- sweep PLAN.json',
  },
  animation: {
    heading: 'Animation for slides',
    help: 'The graph over a range of rounds, in 16:9. Your run stays where it is.',
    from: 'From round',
    to: 'To round',
    speed: 'Played at',
    formats: { gif: 'Save as GIF', mp4: 'Save as MP4' },
    length: (seconds: number): string => `It lasts ${format.number(Math.round(seconds * 10) / 10)} s.`,
    progress: 'Progress of the animation',
    cancel: 'Cancel',
    saved: (megabytes: number): string => `Saved: ${format.number(Math.ceil(megabytes * 10) / 10)} MB.`,
    needsTrace: 'This needs a run of up to 256 nodes. For a larger one, use “Record a video” under ⋯.',
    empty: 'Enter a last round that is later than the first.',
    tooLong: (seconds: number): string =>
      `An animation lasts at most ${format.number(seconds)} s. Choose fewer rounds or a higher speed.`,
    tooLarge: (megabytes: number): string =>
      `The file would exceed ${format.number(megabytes)} MB. Choose fewer rounds or a higher speed.`,
    unsupported:
      'This browser cannot encode MP4 here. That needs an H.264 encoder, and a page opened over HTTPS or on this computer. Save a GIF instead.',
    failed: 'The animation could not be made. Try again, or choose the other format.',
  },
  more: {
    playBackward: 'Play backward',
    untilEvent: 'Run until',
    conditions: {
      any: 'the next event',
      'first-noticed': 'a node detects a failure',
      'all-noticed': 'all nodes have detected a failure',
      'false-alarm': 'a running node is suspected',
      agreed: 'the cluster has converged',
    },
    go: 'Go',
    clicker: 'Clicker moves by',
    clickerSteps: { message: 'step', round: 'round', event: 'event' },
    clearPlan: 'Clear all faults',
  },
})

export const enEmbedding = {
  dropHere: 'Drop a run, a lesson, a plan or a cluster’s logs here',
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
    fullPage: 'Open the full page, with lessons',
    storedText:
      'This run holds text that is stored in the reader’s browser. Call again after the reader has clicked or typed in the playground.',
    noCommand: (name: string) =>
      `There is no command called “${name}”. Those on window.playground are listed in docs/scripting.md.`,
  },
}

export const enExportNames: ByName<string> = {
  'json-lines': 'Events (JSON lines)',
  shiviz: 'Vector clocks (ShiViz)',
  'member-lists': 'Member lists (CSV)',
}
