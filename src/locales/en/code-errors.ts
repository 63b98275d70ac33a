/** Diagnostics of the teaching language, worded for beginners, in English. */
import type { Diagnostic, DiagnosticCode, MissingFeature } from '../../sim/core/user-code/diagnostic.ts'
import type { Format } from '../format.ts'
import { enMissingFeatures } from './missing-features.ts'

type Values = Diagnostic['values']

/** The types of values, with their articles. */
const KINDS: Readonly<Record<string, string>> = {
  nothing: 'nothing (null)',
  truth: 'true or false',
  number: 'a number',
  text: 'a string',
  list: 'a list',
  table: 'a list with a number for each member',
  record: 'an object',
  undefined: '`undefined`',
  map: 'a Map',
  set: 'a Set',
  function: 'a function',
}

/** What lacks a field, unless it is a list. */
const OWNERS: Readonly<Record<string, string>> = {
  record: 'This object',
  text: 'A string',
  map: 'A Map',
  set: 'A Set',
}

/** What a loop has made too much of, unless it is steps. */
const UNITS: Readonly<Record<string, string>> = { list: 'entries', line: 'characters', messages: 'messages' }

const CHARACTERS: Readonly<Record<string, string>> = {
  quote: 'a curly quote',
  'full-width': 'full-width punctuation',
  other: 'a typographic symbol',
}

/** What is too large, and what to do about it. */
const SIZES: Readonly<Record<string, readonly [string, string]>> = {
  list: ['This list', 'Remove the entries that you no longer need.'],
  text: [
    'This string',
    'Only a line to print may be longer. Keep and send the data itself, without `JSON.stringify`.',
  ],
  line: ['This string', 'Print the data itself, as in `console.log(table)`.'],
  value: ['The copied value', 'Copy or send only the fields that you need, such as `{ id, time }`.'],
  state: ['The node’s state', 'Remove old entries, and refer to other members by their ids.'],
  messages: ['The number of messages', 'Send to a few members in each round.'],
}

const CHECK_FIRST = 'Check for it first with `if`, or give a default, as in `value ?? 0`.'

/** What to do about a value of the wrong type, by the type that is needed. */
const CONVERSIONS: Readonly<Record<string, string>> = {
  number: 'Use a number, such as `entry.time`, `list.length`, `Number(id)` or `a - b`.',
  text: 'Use a string, or a number such as `entry.id`.',
  list: 'Use a list, such as `[value]` or `Object.keys(object)`.',
  table: 'Create it with `perMember(0)`.',
  record: 'Use an object, such as `{ id, time }`, or index a list with a number.',
  function: 'Pass a function, such as `(x) => …`. To read a field or a getter, leave out the `()`.',
}

function remedyForKind({ found, wanted }: Values): string {
  if (found === 'function') return 'Call it, with `()`.'
  if (found !== 'undefined' && found !== 'nothing') return CONVERSIONS[String(wanted)] ?? CHECK_FIRST
  return wanted === 'number' ? CHECK_FIRST : 'Check for it first, as in `if (value) …`.'
}

const code = (text: string | number | undefined): string => `\`${String(text).slice(0, 40)}\``
const meant = (name: string | number | undefined, otherwise: string): string =>
  name ? `Did you mean ${code(name)}?` : otherwise

export const enCodeErrors = ({ number, plural }: Format) => {
  const figure = (value: string | number | undefined): string =>
    typeof value === 'number' && Number.isFinite(value) ? number(value) : String(value)
  /** Names the read outside a list that probably gave an `undefined`. */
  const source = ({ read, readLine, index, length }: Values): string => {
    if (read === undefined) return ''
    const reason = length === 0 ? 'the list is empty' : `the list has no entry ${figure(index ?? 'NaN')}`
    return ` It may come from ${code(read)} in line ${figure(readLine)}, where ${reason}.`
  }
  const endlessLoop = ({ what, maximum }: Values): string =>
    `This loop was stopped at the limit of ${figure(maximum)} ${UNITS[String(what)] ?? 'steps'}. Is it an infinite loop? Check that each pass brings it closer to its end.`
  const sentences: Readonly<Record<DiagnosticCode, (values: Values, piece: string) => string>> = {
    syntax: (_, piece) =>
      piece === ''
        ? 'The script ends unexpectedly. Is a bracket missing?'
        : `${code(piece)} is not expected here. Is a bracket, a comma or an operator missing before it?`,
    'no-end': ({ closer, indentLine }, piece) => {
      if (closer === undefined) return `${code(piece)} is never closed. Add the closing mark.`
      if (closer === '`') return 'This template string is never closed. Add the closing backtick.'
      const problem = `This ${code(piece)} is never closed.`
      if (indentLine === undefined) return `${problem} Add the missing ${code(closer)}.`
      return `${problem} The indentation first disagrees with the brackets in line ${figure(indentLine)}. Add the missing ${code(closer)}, probably before that line.`
    },
    'too-long': ({ maximum }) =>
      `The script is too long: ${figure(maximum)} characters at most. Delete unused code and long comments.`,
    'too-deep': () => 'This is nested too deeply. Split it into several functions.',
    'not-in-language': ({ feature }, piece) =>
      `${code(piece)} is not part of this language. ${enMissingFeatures[feature as MissingFeature].remedy}`,
    otherwise: ({ wrote, write }) => `Write ${code(write)} here, not ${code(wrote)}.`,
    'lonely-else': () => 'Put `else` right after the `}` of an `if (…) { … }`.',
    'lonely-super': () =>
      '`super` needs a class with `extends`. Write `super(…)` only in its constructor, and `super.name(…)` in its methods.',
    'wrong-character': ({ wrote, write, kind }) =>
      `${code(wrote)} is ${CHARACTERS[String(kind)]}. Write ${code(write)} instead.`,
    invisible: ({ character }) =>
      `There is an invisible character here, ${character}. Delete it, or type the line again.`,
    reserved: ({ name }) => `${code(name)} is a reserved word in JavaScript. Choose another name.`,
    'unknown-name': ({ name, meant: other }) =>
      `${code(name)} is not defined. ${meant(other, String(name).includes('.') ? 'Type the dot again to see what there is.' : `Declare it first, as in ${code(`let ${name} = …`)}.`)}`,
    'new-name': ({ name, meant: other }) =>
      other
        ? `${code(name)} is not defined. Did you mean ${code(other)}?`
        : `${code(name)} is new. Write ${code(`let ${name} = …`)} the first time.`,
    'unknown-function': ({ name, meant: other, isMethod }) => {
      const remedy =
        isMethod || String(name).includes('.')
          ? 'Write it yourself, or type the dot again to see what there is.'
          : `Define it, as in ${code(`function ${name}() { … }`)}.`
      return `There is no function ${code(name)}. ${meant(other, remedy)}`
    },
    'used-early': ({ name }) =>
      `${code(name)} is used before it is declared. Move its declaration above this line.`,
    'taken-name': ({ name }) => `${code(name)} is already defined. Choose another name.`,
    constant: ({ name, isOwn }) =>
      `${code(name)} cannot be changed. ${isOwn ? 'Declare it with `let`.' : 'Use a variable with another name.'}`,
    arguments: ({ name, count, least, most }) => {
      const takes =
        least === most
          ? plural(Number(most), `${figure(most)} argument`, `${figure(most)} arguments`)
          : `${figure(least)} to ${figure(most)} arguments`
      const remedy = Number(count) < Number(least) ? 'Add what is missing.' : 'Remove what is extra.'
      return `${code(name)} takes ${takes}, not ${figure(count)}. ${remedy}`
    },
    'missing-name': ({ name, initial, isField }) =>
      `The script must define ${code(name)}. Add a line such as ${code(`let ${name} = ${initial}`)}${isField ? ` at the top level, and use that instead of ${code(`this.${name}`)}` : ''}.`,
    'wrong-kind': (values, piece) =>
      `In ${code(piece)} there is ${KINDS[String(values.found)]} where ${KINDS[String(values.wanted)]} is needed.${source(values)} ${remedyForKind(values)}`,
    thrown: ({ message }) => `Uncaught error: ${message}`,
    'no-number': (_, piece) =>
      `${code(piece)} has no result. Check its values first, for example that a list is not empty.`,
    'not-whole': ({ value, minimum, maximum }) =>
      `A whole number from ${figure(minimum)} to ${figure(maximum)} is needed here, not ${figure(value)}. ${Number(value) % 1 ? 'Round it with `Math.floor`.' : 'Check it first with `if`.'}`,
    'no-entry': ({ index, length }, piece) => {
      if (Number(index) % 1)
        return `${code(piece)}: a list has no entry ${figure(index)}. Round it with \`Math.floor\`.`
      return length === 0
        ? `${code(piece)}: the list is empty. Check its \`length\` first.`
        : `${code(piece)}: the list has no entry ${figure(index)}. Use an index from 0 to ${figure(Number(length) - 1)}.`
    },
    'no-field': ({ name, found, meant: other, fields, errorLine }) => {
      const owner = OWNERS[String(found)] ?? 'A list'
      const effect = errorLine ? `, which leads to an error in line ${figure(errorLine)}` : ''
      return `${owner} has no ${code(name)}${effect}. ${meant(other, `It has \`${fields}\`. Use one of those, or set ${code(name)} first.`)}`
    },
    'no-method': (values, piece) => {
      const { name, found, meant: other, className } = values
      const problem = `In ${code(piece)} there is ${KINDS[String(found)]}, which has no method ${code(name)}.`
      if (className)
        return `${problem} A message or a copy has only the fields. Create an instance from them with ${code(`new ${className}(…)`)}.`
      if (found === 'undefined' || found === 'nothing')
        return `${problem}${source(values)} ${remedyForKind(values)}`
      return `${problem} ${meant(other, 'Print the value with `console.log` to see what it is.')}`
    },
    'not-inherited': ({ name, className }) =>
      `The parent class${className ? ` ${code(className)}` : ''} has no method ${code(name)}. Define it there, or call it with \`this\` instead of \`super\`.`,
    'super-call': () =>
      'Call `super(…)` exactly once in the constructor of a class with `extends`, before it uses `this` or returns.',
    'no-this': (_, piece) =>
      `In ${code(piece)}, \`this\` is \`undefined\`, because the function was not called on an object. Use an arrow function, as in \`(x) => this.update(x)\`.`,
    'no-private': ({ name, found, meant: other }, piece) =>
      found === undefined
        ? `${code(name)} is ${other ? 'not declared' : 'private'}. ${meant(other, 'Declare it in the class, and use it only inside that class.')}`
        : `In ${code(piece)} there is ${KINDS[String(found)]} without ${code(name)}. Use a field without \`#\` for what you send or copy.`,
    'no-setter': (_, piece) =>
      `${code(piece)} cannot be changed. Add a \`set\` accessor, or assign to a field.`,
    'function-field': (_, piece) =>
      `In ${code(piece)} there is a function, which has no fields. Use a variable, or a \`static\` field of a class. If you meant its result, add \`()\`.`,
    'not-a-class': ({ found }, piece) =>
      `In ${code(piece)} there is ${KINDS[String(found)]} where a class is needed. Declare a \`class\` before this runs.`,
    'wrong-access': ({ found, write }, piece) =>
      `In ${code(piece)} there is ${KINDS[String(found)]}. Use ${code(write)} with it.`,
    'stored-function': () =>
      'A function cannot be copied or sent. Send only data, such as `{ id, time }`, or make the function a method of a class.',
    'not-a-key': ({ name, key, maximum }) =>
      `${code(name)} has an entry for ${code(key)}. Use only the members’ numbers, 0 to ${figure(maximum)}, as its keys.`,
    'too-many-steps': ({ maximum }) =>
      `This took more than ${figure(maximum)} steps and was stopped. Is there an infinite loop? Check that each loop ends.`,
    'too-many-calls': () =>
      'Too many nested calls. Does a function call itself forever? Add a case in which it returns.',
    'too-large': ({ what, maximum }) => {
      const [noun, remedy] = SIZES[String(what)] ?? []
      return maximum === undefined
        ? `${noun} is too large, or contains itself. ${remedy}`
        : `${noun} is too large: ${figure(maximum)} at most. ${remedy}`
    },
    'no-receiver': (values, piece) =>
      `In ${code(piece)} the receiver is ${KINDS[String(values.found)]}.${source(values)} Check for it first, as in ${code(`if (peer !== ${values.found === 'nothing' ? 'null' : 'undefined'}) send(peer, …)`)}.`,
    'to-itself': ({ key }) =>
      `A node cannot send a message to itself. ${key ? 'An object’s keys are strings, so compare `Number(id)` with `self`.' : 'Check first that `id !== self`.'}`,
    'not-a-member': ({ value, maximum }) =>
      `This message offers ${code(value)} as a member. Use a number from 0 to ${figure(maximum)}.`,
    'not-entries': ({ node, fields }) =>
      `Node ${node} runs the built-in protocol. Send it a list of objects with the numbers ${code(`{ ${fields} }`)}.`,
    'unknown-kind': ({ name, kinds }) =>
      `The receiver runs the built-in protocol, which has no message kind ${code(name)}. Use one of ${kinds}.`,
    'unknown-transport': ({ name }) =>
      `There is no transport ${code(name)}. Use ${code("'datagram'")} or ${code("'stream'")}.`,
    'not-per-member': ({ name }) =>
      `${code(name)} must have a number for each known member. Use a plain object, a list or a Map.`,
    'no-sense': () => 'It received a malformed message from a node that runs a custom script.',
    'not-to-be-shown': ({ name, value, allowed }) => {
      const problem = `${code(value)} is not allowed in ${code(name)}.`
      if (allowed) return `${problem} Use one of ${allowed}.`
      if (typeof value === 'number' && !Number.isInteger(value))
        return `${problem} Round it with ${code('Math.floor')}.`
      return `${problem} It holds one whole number per member. Keep anything else in another variable, and write ${code(`${name}[id] = entry.time`)}.`
    },
  }
  return {
    reference: {
      javascript:
        'Scripts are JavaScript, with functions, classes, lists, objects, `Map` and `Set`. An instance arrives in a message as a plain object, without its methods.',
      leftOut: 'Left out of JavaScript',
      features: Object.values(enMissingFeatures).flatMap(({ name, remedy }) =>
        name ? [{ name, remedy }] : [],
      ),
    },
    /** Formats a diagnostic, prefixed with its line number. */
    diagnostic: ({ code: of, line, piece, values }: Diagnostic): string =>
      `${line > 0 ? `Line ${number(line)}: ` : ''}${values.isLoop ? endlessLoop(values) : sentences[of](values, piece)}`,
  }
}
