// The manual's pictures, in the order of its pages.

/**
 * What a user does, in this order.
 * @typedef {object} Step
 * @property {string} [press] The name of a button
 * @property {string} [click] The selector of any other element
 * @property {string} [key]
 * @property {string} [type]
 */

/**
 * @typedef {object} Picture
 * @property {object} [run] What a link holds: a scenario, a tick and the view keys of docs/playlists.md
 * @property {string} [address] What to open if there is no `run`
 * @property {Step[]} [steps]
 * @property {string} shows Text to wait for, so that no picture is taken too early or of another outcome
 * @property {[number, number]} [size] The window's width and height. GitHub's column is about 900 pixels wide.
 * @property {string} [crop] The selector of the elements to keep; by default, the view with its caption
 * @property {number} [margin] Pixels to add around them
 */

const FIVE_NODES = {
  nodes: 5,
  params: { exchange: 'push-pull', tFailMs: 1500, latencyMinTicks: 4, latencyMaxTicks: 4 },
}
export const KILL_TICK = 70
export const KILLED = { ...FIVE_NODES, actions: [{ at: KILL_TICK, kind: 'kill', node: 3 }] }
const SPLIT = { ...FIVE_NODES, actions: [{ at: 70, kind: 'partition', members: '3-4' }] }
/** @param {number} tFailMs */
const twelveNodes = (tFailMs) => ({ nodes: 12, seed: 3, params: { ...FIVE_NODES.params, tFailMs } })
const ALL_BUT_VIEW = ['header', 'tools', 'panel', 'playback']
const NEXT_STEP = { press: 'Next step' }

/** The answer to the skeleton's TODO that docs/code.md gives. */
export const MERGE_LINE = 'memberList[id] = Math.max(time, memberList[id] ?? time)'

/** @type {Record<string, Picture>} */
export const PICTURES = {
  // getting-started.md
  opening: {
    shows: 'Press Next step',
    size: [1100, 660],
    crop: 'body',
  },
  faults: {
    shows: 'Kill n0',
    steps: [{ press: 'Break something' }],
    size: [1100, 466],
    crop: 'dialog[open]',
    margin: -5,
  },
  present: {
    shows: 'until all presumed n3 dead',
    run: { scenario: KILLED, tick: 140, hide: [] },
    steps: [{ key: 'p' }],
    size: [1280, 720],
    crop: 'body',
  },
  'view-as': {
    shows: 'n0 cannot tell',
    run: { scenario: KILLED, tick: 150, observer: 0, hideTruth: true },
  },
  compare: {
    shows: 'a crash is detected sooner',
    run: {
      scenario: { ...KILLED, nodes: 12, params: { ...KILLED.params, tFailMs: 2000 } },
      tick: 110,
      view: 'compare',
      hide: [],
      twin: { changes: [{ name: 'tFailMs', value: 1000 }] },
    },
    size: [1200, 650],
    crop: 'main, aside',
  },
  'large-cluster': {
    shows: 'by 1,023 of 1,023',
    run: { scenario: { nodes: 1024, params: { exchange: 'push-pull', tFailMs: 5000 } }, tick: 300, focus: 3 },
  },

  // graph.md
  undetected: {
    shows: '4 nodes still list it as alive',
    run: { scenario: KILLED, tick: 110 },
    size: [900, 640],
  },
  detected: {
    shows: '4 of 4 nodes presume it dead',
    run: { scenario: KILLED, tick: 140 },
    size: [900, 640],
  },
  news: {
    shows: '11 of 11 nodes presume it dead',
    run: { scenario: { ...twelveNodes(2000), actions: [{ at: 80, kind: 'kill', node: 5 }] }, tick: 220 },
    size: [900, 640],
  },
  'false-positive': {
    shows: 'n0 and 10 other nodes are wrongly presumed dead',
    run: {
      scenario: { ...twelveNodes(1000), actions: [{ at: 0, kind: 'loss', percent: 30 }] },
      tick: 200,
      hide: ['header', 'tools', 'playback'],
    },
    size: [1100, 520],
    crop: 'main, aside',
  },
  tree: {
    shows: '58 nodes suspect it',
    run: {
      scenario: {
        protocol: 'swim',
        nodes: 64,
        seed: 3,
        params: { roundMs: 250 },
        actions: [{ at: 0, kind: 'loss', percent: 12 }],
      },
      tick: 600,
      arrange: 'tree',
    },
    size: [1200, 640],
  },
  merge: {
    shows: 'n1 takes 1 newer entry',
    run: { scenario: FIVE_NODES, tick: 60 },
    steps: [NEXT_STEP],
    size: [900, 640],
  },
  matrix: {
    shows: 'n1 takes 1 newer entry',
    run: { scenario: FIVE_NODES, tick: 60, view: 'matrix' },
    steps: [NEXT_STEP],
  },
  'space-time': {
    shows: 'so they mark it stale',
    run: { scenario: KILLED, tick: 119, view: 'space-time', focus: 3 },
    steps: [NEXT_STEP],
  },
  pair: {
    shows: '4 of 4 nodes presume it dead',
    run: {
      scenario: { nodes: 5, params: { tFailMs: 1250 }, actions: [{ at: 300, kind: 'kill', node: 3 }] },
      tick: 380,
      view: 'space-time',
      focus: 3,
      story: { observer: 0, rangeMs: [0, 9500] },
    },
  },
  follow: {
    shows: '10 of 12 have it after 4 rounds',
    run: { scenario: { nodes: 12 }, tick: 240, followed: { member: 0, stamp: 5000 }, arrange: 'tree' },
  },
  partition: {
    shows: 'wrongly presumes the other dead',
    run: { scenario: SPLIT, tick: 150 },
    size: [900, 640],
  },
  age: {
    shows: 'The further out a node',
    run: { scenario: { nodes: 16, params: { tFailMs: 1500 } }, tick: 200, focus: 3, arrange: 'age' },
  },

  // lessons.md, exercises.md and playlists.md
  lesson: {
    shows: '5 nodes marked n3 stale',
    address: '?lesson=clock&at=1-why',
    size: [1100, 660],
    crop: 'body',
  },
  challenge: {
    shows: 'Not reached yet',
    address: '?lesson=challenge-liar',
    size: [1100, 660],
    crop: 'body',
  },
  exercise: {
    shows: 'n0 afterwards',
    address: '?lesson=exercise-merge&at=week-3',
    size: [1100, 700],
    crop: '.blank-table',
    margin: 4,
  },
  worksheet: {
    shows: 'Seed week-3. Name:',
    address: '?page=worksheet&at=week-3',
    size: [900, 900],
    crop: '.worksheet-choice, .worksheet:not(.worksheet-key) > section:first-of-type',
    margin: 10,
  },
  playlist: {
    shows: 'rounds 11–13',
    run: { scenario: KILLED, tick: 110, hide: ['header', 'tools'] },
    steps: [
      { key: 'a' },
      { type: 'Undetected' },
      { press: 'Next round' },
      { press: 'Next round' },
      { key: 'a' },
      { type: 'Detected' },
    ],
    size: [1100, 600],
    crop: '.playlist',
    margin: 10,
  },

  // code.md
  lab: {
    shows: '3 of 9 tests passed',
    address: '?at=lab',
    steps: [
      { click: '.cm-line:has-text("TODO")', key: 'End' },
      { key: 'Shift+Home', type: MERGE_LINE },
      { press: 'Run tests' },
    ],
    size: [1600, 900],
    crop: '.lab-head, .script-case',
    margin: 6,
  },
  listing: {
    shows: 'Line 59',
    run: { scenario: FIVE_NODES, tick: 60, view: 'code' },
    steps: [NEXT_STEP],
    crop: 'body',
  },
  editor: {
    shows: 'Line 20',
    run: { scenario: FIVE_NODES, tick: 60, view: 'code' },
    steps: [
      { press: 'Edit the code' },
      { click: '.edit-pane .cm-line:has-text("id === self ||")', key: 'End' },
      { key: 'Shift+Home', type: 'if (memberList[id] = ABSENT) continue' },
      // Closes the suggestions.
      { click: '.code-editor-heading' },
    ],
    size: [1600, 533],
    crop: '.edit-pane',
  },

  // protocols.md
  swim: {
    shows: 'n5 is listed as alive by 5 of 5',
    run: {
      scenario: {
        protocol: 'swim',
        nodes: 6,
        seed: 11,
        actions: [{ at: 200, kind: 'freeze', node: 5, forTicks: 100 }],
      },
      tick: 340,
      view: 'space-time',
      focus: 5,
    },
    steps: [{ press: 'One pair' }],
  },
  phi: {
    shows: 'n3 is at heartbeat 80',
    run: {
      scenario: {
        protocol: 'phi',
        nodes: 5,
        params: {
          carrier: 'direct',
          monitors: 0,
          pauseMs: 0,
          estimateMs: 250,
          latencyMinTicks: 1,
          latencyMaxTicks: 2,
        },
        actions: [{ at: 200, kind: 'latency', minTicks: 1, maxTicks: 60 }],
      },
      tick: 800,
      view: 'space-time',
      focus: 3,
      story: { observer: 0, rangeMs: [0, 20_000] },
    },
  },
  redis: {
    shows: '2 of 2 nodes presume it dead',
    run: {
      scenario: {
        protocol: 'redis',
        nodes: 3,
        params: { nodeTimeoutMs: 2000 },
        actions: [{ at: 100, kind: 'kill', node: 2 }],
      },
      tick: 150,
      view: 'space-time',
      focus: 2,
      story: { rangeMs: [9700, 14_000] },
    },
    size: [900, 440],
  },
  rumour: {
    shows: '99 of 100 have it',
    run: {
      scenario: { protocol: 'rumour', nodes: 100 },
      tick: 130,
      view: 'spread',
      chart: 'curve',
      hide: ALL_BUT_VIEW,
    },
    size: [900, 420],
    crop: 'body',
  },
  'anti-entropy': {
    shows: 'updates b and c',
    run: {
      scenario: {
        protocol: 'anti-entropy',
        nodes: 4,
        actions: [
          { at: 50, kind: 'write', node: 1, key: 'b', value: 7 },
          { at: 50, kind: 'write', node: 2, key: 'c', value: 9 },
          { at: 60, kind: 'write', node: 3, key: 'a', value: 5 },
        ],
      },
      tick: 60,
    },
    steps: [NEXT_STEP],
  },
  'push-sum': {
    shows: 'Estimates of the mean',
    run: {
      scenario: { protocol: 'push-sum', nodes: 6 },
      tick: 150,
      view: 'spread',
      chart: 'table',
      hide: ALL_BUT_VIEW,
    },
    size: [900, 380],
    crop: 'body',
  },
  'peer-sampling': {
    shows: 'it adds n9, and drops n4',
    run: { scenario: { protocol: 'peer-sampling', nodes: 10, params: { viewSize: 4 } }, tick: 300 },
    steps: [NEXT_STEP],
    size: [900, 600],
  },
  call: {
    shows: 'Whom should n0 call',
    run: { scenario: FIVE_NODES, tick: 60, selected: 0, hide: ['header', 'tools', 'playback'] },
    steps: [{ press: 'Call…' }],
    size: [1000, 508],
    crop: 'body',
  },
  grid: {
    shows: '7 of 16 have it after 5 rounds',
    run: { scenario: { protocol: 'rumour', nodes: 16, params: { topology: 'grid', k: 100 } }, tick: 50 },
  },
}

const ANIMATION = 'kill'
export const NAMES = [...Object.keys(PICTURES), ANIMATION]

/** @param {string} name */
export const pathOf = (name) => (name === ANIMATION ? `docs/${name}.gif` : `docs/pictures/${name}.png`)
