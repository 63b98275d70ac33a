// The moment that each lesson's card shows. It must look unlike the others, and give no answer away.

/**
 * Any other key is a view key of docs/playlists.md, and replaces the question's own.
 * @typedef {object} Framing
 * @property {number} [question] Whose run to show, from 1. The number after the last is "Your turn".
 * @property {number} [tick] By default, the tick at which the question is asked
 * @property {[number, number]} [size] The window's width and height, which decide how much detail is drawn
 * @property {[number, number, number, number]} [crop] Left, top, width and height, as shares of the drawing
 * @property {boolean} [showsWords] Whether text becomes bars, as tables need. Otherwise it is left out.
 */

/** @typedef {Framing & Record<string, unknown>} Moment */

/** @type {Record<string, Moment>} */
export const MOMENTS = {
  // The tree of a rumour that has not reached everyone.
  rumour: { question: 2, tick: 70, arrange: 'tree' },
  // The curve, up to where half of the nodes know.
  asking: { question: 2, view: 'spread', chart: 'curve', size: [480, 440] },
  // A rumour on its way across the grid.
  topology: { question: 2, tick: 120 },
  // One node is dead, and every list still holds it.
  noticing: { size: [760, 480], showsWords: true },
  // The ages of one member's timestamp, all within the timeout.
  patience: { view: 'graph', arrange: 'age', focus: 0, size: [360, 340] },
  // A part of the 32 × 32 beliefs, before any can time out.
  growing: { question: 2, tick: 95, view: 'matrix', crop: [0.12, 0.2, 0.8, 0.48] },
  // The monitor's star, before any crash.
  watchman: { tick: 192, followed: { member: 0, stamp: 18 } },
  // Two neighbours on the ring have just crashed.
  completeness: {},
  // Messages pile up at the paused node.
  pause: { tick: 260, size: [560, 560], crop: [0.25, 0.52, 0.8, 0.48] },
  // The node whose clock has just been set back.
  clock: { size: [700, 540], showsWords: true, crop: [0.49, 0.61, 0.18, 0.18] },
  // A dead node's last heartbeat is still passed on.
  zombies: {
    tick: 140,
    view: 'space-time',
    story: { rangeMs: [27_000, 35_000], omit: ['values'] },
    size: [480, 420],
  },
  // The paused node is suspected, and has not resumed.
  suspicion: { question: 2, tick: 295, size: [700, 540] },
  // One node's share of all-to-all heartbeats.
  cost: { tick: 401 },
  // The two sides, before the network heals.
  healing: { tick: 400 },
  // Suspicions by and about the three slow nodes, before any verdict.
  accused: { tick: 470, view: 'matrix', focus: null, size: [420, 400] },
  // The first late heartbeats, before any false positive.
  learning: {
    tick: 356,
    view: 'space-time',
    story: { observer: 0, rangeMs: [5000, 8900], maxSilenceMs: 1000 },
    size: [480, 420],
  },
  // Four agents suspect a silent one. Logs have no export, so this is the lesson's simulation of them.
  incident: {
    question: 4,
    tick: 200,
    view: 'space-time',
    focus: 1,
    story: { rangeMs: [4000, 10_000], omit: ['values', 'brackets', 'probes'] },
    size: [480, 420],
  },
  // Two writes spread on the two sides of a partition.
  replicas: { view: 'spread', chart: 'table', size: [480, 440] },
  // The estimates close in, in the run that loses no message.
  averaging: { question: 2, tick: 80, view: 'spread', chart: 'table', size: [480, 480] },
  // The overlay begins to mix, and one node's view stands out.
  sampling: { question: 3, tick: 99 },
}
