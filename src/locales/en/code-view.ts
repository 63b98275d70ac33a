/** The Code view and its editor, in English. */
import type { Format } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const enCodeView = ({ number }: Format) => ({
  noScript: (protocol: string): string =>
    `${protocol} has no script yet. Choose another protocol in the settings.`,
  notModelled: (settings: string): string =>
    `There is no script for this run. The protocol’s script matches only runs with these settings: ${settings}.`,
  starts: (node: number): string => `${nodeName(node)} starts`,
  wakes: (node: number): string => `${nodeName(node)} wakes`,
  crashes: (node: number): string => `${nodeName(node)} crashes`,
  /** Notices are plain text, so the backticks around code are removed. */
  crashedBecause: (node: number, why: string): string =>
    `${nodeName(node)} crashed. ${why.replaceAll('`', '')}`,
  reads: (node: number, from: number): string => `${nodeName(node)} reads a message from ${nodeName(from)}`,
  noLinesRan: 'None of these lines ran.',
  notRead: 'No message is read, so no code runs.',
  lineNotReached: (line: number): string => `Line ${number(line)} does not run in the next 100 rounds.`,
  randomDraw: (result: number, sides: number): string =>
    `Random: ${number(result)} (0 to ${number(sides - 1)})`,
  sends: (names: string): string => `Sends to ${names}`,
  deleted: 'deleted',
  perMember: (count: number): string => `${number(count)} values`,
  member: 'member',
  edit: 'Edit the code',
  tasks: 'Ten small tasks',
  editorHeading: 'Edit the protocol',
  closeEditor: 'Close the editor',
  editor: 'Script editor',
  listing: 'The running script',
  editorKeys:
    'Tab indents, or accepts a suggestion. To leave the editor, press Escape and then Tab. Ctrl+Space suggests names, Ctrl+F searches, and F8 goes to the next error.',
  stepKeys:
    'F10 and F9 step through the run line by line. Ctrl+F10, or a click on a line’s number, goes to the next execution of that line.',
  storage: {
    saved: 'Your script stays in this browser.',
    unsaved: 'Your work is not saved: this browser’s storage is full or disabled.',
    replaced:
      'An edit replaced another version of your script, perhaps from another tab. That version is kept.',
    download: 'Download it',
    discard: 'Discard it',
    restore: 'Restore the replaced version',
    backups: {
      saved: (count: number): string =>
        count === 1 ? 'Your last run is saved.' : `Your last ${count} runs are saved.`,
      restore: 'Restore',
      discard: 'Discard',
    },
  },
  /** CodeMirror's labels and announcements, by its own phrase. `$` stands for a number. */
  editorPhrases: {
    Find: 'Find',
    Replace: 'Replace with',
    next: 'Next',
    previous: 'Previous',
    all: 'All',
    'match case': 'Match case',
    regexp: 'Regex',
    'by word': 'Whole word',
    replace: 'Replace',
    'replace all': 'Replace all',
    close: 'Close',
    'current match': 'Current match',
    'on line': 'on line',
    'replaced match on line $': 'Replaced the match on line $',
    'replaced $ matches': 'Matches replaced: $',
    'Go to line': 'Go to line',
    go: 'Go',
    Completions: 'Suggestions',
    'Control character': 'Control character',
    'Selection deleted': 'Selection deleted',
  },
  /** The tooltip of a name that refers to a parameter of the run. */
  setting: (label: string, hint: string): string => `${label}. ${hint}`,
  namesOnLine: 'Names on this line',
  noNames: 'This line uses no built-in names.',
  continueEditing: 'Continue editing',
  draftNotRunning: 'The running script does not include your latest edits. They are saved.',
  panels: {
    original: 'The original',
    output: 'Output',
    declaration: 'Script settings',
    reference: 'Reference',
    drafts: 'Drafts',
  },
  output: {
    empty: 'What the script writes with console.log appears here.',
    omitted: (lines: number): string => `Earlier lines not shown: ${number(lines)}`,
    time: (ms: number): string => `${number(ms)} ms`,
  },
  showCrash: 'Show the crash',
  /** Backticks enclose code. */
  reference: {
    memberList:
      '`memberList` has one whole number under each known member’s id, such as a timestamp or a counter: `{ 0: 1250, 3: 1000 }`. A Map works too. A listed member is alive, unless `beliefs` says otherwise, and `delete memberList[id]` removes it.',
    suspicion:
      'To show a suspicion, declare `let beliefs = {}` and set `beliefs[id] = SUSPECT`. It stays until you set `LIVE` or `DEAD`, or delete it.',
    table: (variables: string): string => `The script must define ${variables}, which the views show.`,
    anyKind: 'In `send(member, kind, body)`, the kind is any string or number.',
    kinds: (kinds: string): string => `Built-in nodes understand the message kinds ${kinds}.`,
    names: (names: string): string => `This script can read ${names}.`,
  },
  files: {
    open: 'Open…',
    save: 'Save .js',
    notRun:
      'Your latest edits have not run, so the link and the saved run lack them. To include them, press Play first.',
    saveEdited: 'Save the edited script',
  },
  playRunsEdit: 'Play runs your edit from the start.',
  fixFirst: 'Your edit cannot run until this is fixed.',
  /** The step that the editor shows. `name` is the focus member's. */
  shownStep: {
    variables: 'Variables',
    variablesOf: (node: number): string => `Variables of ${nodeName(node)}`,
    howTo: 'To see a node’s variables, press Next step, or pause and select it.',
    playFirst: 'Press Play to run your edit first.',
    lineByLine: 'Line by line',
    previousCall: 'Previous call',
    nextCall: 'Next call',
    previousLine: 'Previous line (F9)',
    nextLine: 'Next line (F10)',
    call: (call: string): string => `${call}. `,
    adds: (line: number, name: string): string => `Line ${line} adds ${name}.`,
    drops: (line: number, name: string): string => `Line ${line} drops ${name}.`,
    changes: (line: number, name: string): string => `Line ${line} changes the entry for ${name}.`,
    believes: (line: number, name: string, belief: string): string => `Line ${line} marks ${name} ${belief}.`,
    rewritten: (line: number, name: string): string => `Line ${line} gives ${name} the same value again.`,
    'not-added': (line: number, name: string): string => `Because of line ${line}, ${name} is not added.`,
    'not-changed': (line: number, name: string): string =>
      `Because of line ${line}, the entry for ${name} stays as it is.`,
    'not-dropped': (line: number, name: string): string => `Because of line ${line}, ${name} is not dropped.`,
    untouched: (name: string): string => `No line touches the entry for ${name}.`,
    is: (expression: string, value: string): string => `${expression} is ${value}`,
    stays: (value: string): string => `stays ${value}`,
    mark: (line: number, notes: readonly string[]): string => ` ${[`Line ${line}`, ...notes].join(', ')}.`,
    highlighted: ', highlighted',
    noEntry: 'no entry',
  },
  runIn: 'Run it in',
  allNodes: 'all nodes',
  onlyNode: (name: string): string => `${name} only`,
  selectFirst: 'one node (select it first)',
  discardChanges: 'Discard all changes',
  restoreRunning: 'Restore the script that is running',
  restoreDraft: 'Restore my last edit',
  restoreEarlier: (when: string, lines: number): string =>
    `Restore the script of ${when} (${number(lines)} ${lines === 1 ? 'line' : 'lines'})`,
  skeleton: 'Start from the lab’s skeleton',
  starter: 'Start from the example',
  blank: 'Start from an empty script',
  writeOwn: 'Write it yourself',
  createProtocol: 'Create my own protocol',
  declaring: {
    holds: 'The member list holds',
    stamps: { timestamp: 'timestamps in ms', heartbeat: 'heartbeat counters', number: 'any numbers' },
    lead: 'A setting is a whole number that your script reads by name, and that an experiment can vary.',
    setting: (place: number): string => `Setting ${number(place)}`,
    name: 'Name of the setting',
    default: 'default',
    minimum: 'minimum',
    maximum: 'maximum',
    add: 'Add a setting',
    remove: 'Remove',
  },
  customScriptNotice: 'Nodes in this run execute a custom script instead of the built-in protocol.',
  showScript: 'Show the script',
  truncated: (steps: number): string =>
    `The call continues, but only its first ${number(steps)} steps are recorded.`,
})
