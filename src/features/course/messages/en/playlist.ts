/** The playlist editor, in English. */

import type { Format } from '../../../../locales/format.ts'

export const enPlaylist = ({ number }: Format) => ({
  card: {
    title: 'Make a playlist',
    about:
      'Collect moments of your own runs, with captions and questions. Present them with a clicker, or share a link.',
  },
  heading: 'Playlist',
  title: 'Title of the playlist',
  close: 'Close the playlist editor',
  empty:
    'Play the run to a moment that you want to show, and add it. A later moment of the same run plays on from the one before.',
  add: 'Add this moment',
  addTitle: 'Add this moment (A)',
  addToPlaylist: 'Add this moment to a playlist',
  undo: 'Undo in the playlist',
  redo: 'Redo in the playlist',
  present: 'Present',
  share: 'Share playlist',
  clear: 'Clear',
  save: 'Save as a file',
  editCopy: 'Edit as my playlist',
  editCopyTitle: 'Replaces the playlist in your editor. Undo there brings it back.',
  end: 'End of the playlist',
  progress: (place: number, stops: number): string => `Stop ${number(place)} of ${number(stops)}`,
  full: (maximum: number): string =>
    `A playlist has at most ${number(maximum)} stops. Save this one as a file, and start another.`,
  tooLong:
    'With this change the playlist would be too long for a link. Save it as a file, and start another.',
  corrected: 'Check your stops. A rule of their protocol was corrected after you made them.',
  notStored: 'This browser does not keep the playlist. Save it as a file before you leave.',
  caption: 'Caption (optional)',
  captionOf: (place: number): string => `Caption of stop ${number(place)}`,
  edit: (place: number): string => `Edit stop ${number(place)}`,
  rounds: (from: number, to: number): string =>
    from === to ? `round ${number(from)}` : `rounds ${number(from)}–${number(to)}`,
  up: 'Move up',
  upTitle: 'Move up (Alt ↑)',
  down: 'Move down',
  downTitle: 'Move down (Alt ↓)',
  moved: (place: number): string => `Now stop ${number(place)}`,
  remove: 'Remove',
  show: 'Go there',
  replace: 'Replace with this moment',
  from: 'From round',
  to: 'To round',
  untilEvent: 'It plays up to the event that its file names.',
  question: 'Question (optional)',
  askedFirst: 'It is asked before these rounds play.',
  kind: 'Type of answer',
  kinds: {
    aloud: 'Aloud, in class',
    choice: 'One of a few answers',
    number: 'A number',
    nodes: 'A node',
    order: 'An order of events',
  },
  answers: 'The answers. Mark the right one.',
  answer: (place: number): string => `Answer ${number(place)}`,
  isRight: (place: number): string => `Answer ${number(place)} is right`,
  incomplete: 'Give two or more different answers, and mark one.',
  unfinished: (place: number): string =>
    `Finish stop ${number(place)} before you present or share the playlist.`,
  rightNumber: 'The right number',
  rightNode: 'The right node',
  why: 'Explanation, shown last (optional)',
})
