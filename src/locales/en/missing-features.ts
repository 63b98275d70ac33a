/** What to write instead of each part of JavaScript that the teaching language leaves out, in English. */
import type { MissingFeature } from '../../sim/core/user-code/diagnostic.ts'

/** The Language reference lists those that have a name. */
export const enMissingFeatures: Readonly<Record<MissingFeature, { name?: string; remedy: string }>> = {
  inheritance: {
    name: 'Extending `Map`, `Set` or `Array`',
    remedy: 'Keep one in a field instead. A class can extend your own classes and `Error`.',
  },
  prototype: { name: 'Prototypes', remedy: 'Write a `class`, and put the methods inside it.' },
  overload: {
    name: 'A second constructor',
    remedy: 'Write one, with default values: `constructor(id, time = 0)`.',
  },
  'computed-member': {
    name: 'Computed names in a class',
    remedy: 'Give the method or field a plain name, such as `values()`.',
  },
  'object-accessor': {
    name: '`get` and `set` outside a class',
    remedy: 'Write a method, such as `size() { … }`, or use a `class`.',
  },
  'global-this': {
    name: '`this` outside a method',
    remedy: 'Use `self` for the node’s id, and top-level variables for its state.',
  },
  async: {
    name: '`async`, `await`, `Promise`',
    remedy: 'Call `send(…)`, and handle the reply in `onMessage`.',
  },
  timeout: {
    name: '`setTimeout`',
    remedy:
      'Declare `let timer` at the top, set `timer = elapsed() + 500`, and put the code in `function onTimer()`.',
  },
  interval: {
    name: '`setInterval`',
    remedy: 'Put the code in `function onRound()`, which runs once per round.',
  },
  generator: { name: 'Generators', remedy: 'Collect the values in a list, and return it.' },
  module: {
    name: '`import`, `require`',
    remedy: 'Delete it: a script is one file, and needs no imports or exports.',
  },
  regex: {
    name: 'Regular expressions',
    remedy: 'Use `includes`, `startsWith`, `split` or `replaceAll` with a string.',
  },
  locale: {
    name: '`localeCompare`, `toLocaleString`',
    remedy: 'Compare with `a < b ? -1 : 1`, and format with `String(value)`.',
  },
  date: { name: '`Date` objects', remedy: 'Use `Date.now()`, which is a number of milliseconds.' },
  nan: { name: '`NaN`', remedy: 'Use `null` for a missing number.' },
  bigint: { name: '`BigInt`', remedy: 'Use an ordinary number, without the `n`.' },
  symbol: { name: '`Symbol`', remedy: "Use a string, such as `'alive'`." },
  arguments: { name: '`arguments`', remedy: 'Write a rest parameter: `function f(...args)`.' },
  host: {
    name: '`window`, `process`, `fetch`, `eval`',
    remedy: 'Use top-level variables for state, `send(…)` for messages, and `console.log(…)` for output.',
  },
  namespace: { remedy: 'Name one of its functions after a dot, as in `Math.floor(x)`.' },
  'reserved-key': { remedy: 'Choose another name for the key.' },
  'key-list': { remedy: 'Leave out the list, and build an object with just those keys.' },
  hole: { remedy: 'Delete the extra comma, or write `undefined` there.' },
  tag: { remedy: 'Call the function with parentheses, as in `f(text)`.' },
  delete: { remedy: 'Write `if (object) delete object[key]`.' },
  other: { remedy: 'Delete it, or write it with functions, loops and objects.' },
}
