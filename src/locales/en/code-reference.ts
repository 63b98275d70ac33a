/** Tooltips for the built-ins and keywords of the teaching language, in English. */
import type { ByName, ReferenceEntry } from '../types.ts'

/** Handlers and built-in functions, by name. */
export const enBuiltins: ByName<ReferenceEntry> = {
  start: { written: 'function start()', means: 'Called when the node starts.' },
  resume: {
    written: 'function resume()',
    means:
      'Called when the node restarts with its saved state. With resume(last), it starts fresh and receives that state as last.',
  },
  onRound: { written: 'function onRound()', means: 'Called at the start of each round.' },
  onAlarm: { written: 'function onAlarm()', means: 'Called when the clock passes alarm, or is adjusted.' },
  onTimer: { written: 'function onTimer()', means: 'Called when elapsed() passes timer.' },
  onWake: { written: 'function onWake()', means: 'Called at the tick stored in wake.' },
  onMessage: { written: 'function onMessage(from, kind, body)', means: 'Called when a message arrives.' },
  onLeave: { written: 'function onLeave()', means: 'Called when the node leaves the cluster.' },
  onJoin: {
    written: 'function onJoin(member)',
    means: 'Called when the node is told to join through a member.',
  },
  onRemove: { written: 'function onRemove(member)', means: 'Called when an operator removes a member.' },
  onWrite: {
    written: 'function onWrite(key, value)',
    means: 'Called when a client writes key 0, 1 or 2. For a delete, value is null.',
  },
  now: { written: 'now()', means: 'The time on the node’s own clock, in ms.' },
  elapsed: { written: 'elapsed()', means: 'The time on a monotonic clock, in ms. It cannot be adjusted.' },
  tick: { written: 'tick()', means: 'The current tick. Clock faults do not affect it.' },
  after: { written: 'after(ms)', means: 'The tick that is ms milliseconds from now.' },
  round: {
    written: 'round()',
    means: 'The node’s round, counted from 1; the timeline counts from 0. To round a number, use Math.round.',
  },
  beginRound: { written: 'beginRound()', means: 'Starts the next round now.' },
  newGeneration: {
    written: 'newGeneration()',
    means: 'A generation number, greater than that of any earlier process of this node.',
  },
  send: { written: 'send(member, kind, body)', means: 'Sends a message.' },
  pick: { written: 'pick(list, count, purpose)', means: 'Picks count entries of a list at random.' },
  neighbours: { written: 'neighbours()', means: 'The nodes that this one is linked to in the topology.' },
  random: {
    written: 'random(below, purpose)',
    means: 'A random whole number from 0 to below − 1. Math.random() gives a fraction below 1.',
  },
  range: { written: 'range(count)', means: 'The whole numbers from 0 to count − 1.' },
  perMember: { written: 'perMember(value)', means: 'A list with the same number for each member.' },
  join: {
    written: 'join(a, b)',
    means: 'Concatenates two per-member lists. The method list.join makes a string instead.',
  },
  copy: { written: 'copy(value)', means: 'An independent copy.' },
  min: { written: 'min(a, b, …)', means: 'The smallest argument.' },
  max: { written: 'max(a, b, …)', means: 'The largest argument.' },
  floor: { written: 'floor(a)', means: 'Rounds down.' },
  abs: { written: 'abs(a)', means: 'The absolute value.' },
  ceil: { written: 'ceil(a)', means: 'Rounds up.' },
  sqrt: { written: 'sqrt(a)', means: 'The square root.' },
  exp: { written: 'exp(a)', means: 'e to the power of a number.' },
  log: { written: 'log(a)', means: 'The natural logarithm. To print, use console.log.' },
  log10: { written: 'log10(a)', means: 'The logarithm to base 10.' },
  mean: { written: 'mean(list)', means: 'The mean of a list.' },
  deviation: { written: 'deviation(list)', means: 'The standard deviation of a list.' },
  having: {
    written: 'having(list, value)',
    means: 'The indices at which a list has a value: having(beliefs, LIVE) gives the members believed alive.',
  },
  sorted: {
    written: "sorted(list, 'field')",
    means: 'The objects of a list, sorted by a field.',
  },
}

/** Variables, constants, keywords and operators, explained for readers who know Python. */
export const enKeywords: ByName<ReferenceEntry> = {
  self: { written: 'self', means: 'The number of the node that runs this script.' },
  nodes: { written: 'nodes', means: 'The number of nodes, including this one.' },
  seeds: { written: 'seeds', means: 'The seed nodes: the members that every node knows at the start.' },
  lateJoiners: {
    written: 'lateJoiners',
    means: 'The members that are not there at the start, and may join later.',
  },
  memberList: {
    written: 'memberList',
    means: 'The member list: for each member its last timestamp or counter. The views display it.',
  },
  beliefs: {
    written: 'beliefs',
    means:
      'What the node believes of each member. Without it, a listed member is alive and a deleted one removed.',
  },
  alarm: {
    written: 'alarm',
    means: 'As soon as now() has passed it, onAlarm is called.',
  },
  timer: { written: 'timer', means: 'As soon as elapsed() has passed it, onTimer is called.' },
  wake: { written: 'wake', means: 'The tick at which onWake is called.' },
  awake: { written: 'awake', means: 'Whether the node runs its rounds. True if it is not defined.' },
  UNKNOWN: { written: 'UNKNOWN', means: 'A belief: the node has never heard of the member.' },
  LIVE: { written: 'LIVE', means: 'A belief: the member is alive.' },
  SUSPECT: { written: 'SUSPECT', means: 'A belief: the member may be dead, but can still refute that.' },
  STALE: { written: 'STALE', means: 'A belief: the member has not been heard from for too long.' },
  DEAD: { written: 'DEAD', means: 'A belief: the member has failed.' },
  REMOVED: { written: 'REMOVED', means: 'A belief: the member is not in the list any more.' },
  ABSENT: { written: 'ABSENT', means: 'Marks a missing timestamp. It is less than any number.' },
  Infinity: { written: 'Infinity', means: 'Greater than any number: as a time it means never.' },
  length: { written: 'list.length', means: 'How many entries a list has: len(list) in Python.' },
  push: { written: 'list.push(value)', means: 'Adds it at the end: append in Python.' },
  pop: { written: 'list.pop()', means: 'Removes and returns the last entry.' },
  shift: { written: 'list.shift()', means: 'Removes and returns the first entry: pop(0) in Python.' },
  splice: {
    written: 'list.splice(place, count, value)',
    means: 'Removes count entries at that index, and inserts value if it is given.',
  },
  concat: {
    written: 'list.concat(other)',
    means: 'Concatenates two lists: list + other in Python.',
  },
  includes: {
    written: 'list.includes(value)',
    means: 'Whether it is in the list: value in list, in Python.',
  },
  indexOf: {
    written: 'list.indexOf(value)',
    means: 'Its index in the list, from 0; −1 if it is not there.',
  },
  slice: { written: 'list.slice(from, to)', means: 'A copy of a part of the list: list[from:to] in Python.' },
  filter: {
    written: 'list.filter(one => …)',
    means: 'A new list of the entries for which the function is true.',
  },
  forEach: { written: 'list.forEach(one => …)', means: 'Calls the function for each entry.' },
  Object: {
    written: 'Object.keys(object)',
    means: 'The keys of an object, as strings. There are also Object.values and Object.entries.',
  },
  Map: {
    written: 'new Map()',
    means: 'A dictionary with get, set, has, delete and size. Its keys keep their type.',
  },
  Set: { written: 'new Set()', means: 'A set with add, has, delete and size.' },
  Number: { written: 'Number(key)', means: 'Converts a string, such as an object’s key, to a number.' },
  Math: {
    written: 'Math.floor(a), Math.random(), …',
    means: 'JavaScript’s maths functions. Math.random() follows the run’s random seed.',
  },
  Date: { written: 'Date.now()', means: 'The time on the node’s own clock, in ms.' },
  performance: { written: 'performance.now()', means: 'The node’s monotonic clock in ms, like elapsed().' },
  console: { written: 'console.log(value, …)', means: 'Prints to the output, with the node and the time.' },
  undefined: {
    written: 'undefined',
    means: 'What an object or Map returns for a key that it does not have.',
  },
  delete: { written: 'delete object[key]', means: 'Removes an entry. For a Map, write map.delete(key).' },
  const: { written: 'const name = value', means: 'Declares a constant.' },
  let: { written: 'let name = value', means: 'Declares a variable.' },
  function: { written: 'function name(value) { … }', means: 'Declares a function: def in Python.' },
  for: { written: 'for (const one of list) …', means: 'Once for each entry: for one in list, in Python.' },
  continue: { written: 'continue', means: 'Skips to the next iteration of the loop.' },
  '===': { written: 'a === b', means: 'Equal: == in Python.' },
  '!==': { written: 'a !== b', means: 'Not equal: != in Python.' },
  '&&': { written: 'a && b', means: 'a and b.' },
  '||': { written: 'a || b', means: 'a or b.' },
  '!': { written: '!a', means: 'not a.' },
  '?': { written: 'a ? b : c', means: 'b if a is true, else c.' },
}
