/** Diagnostics of the teaching language, worded for beginners, in English. */
import type { Diagnostic, DiagnosticCode } from '../../sim/core/user-code/diagnostic.ts'
import type { Format } from '../format.ts'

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

/** What to write instead of a feature that the language lacks. */
const ALTERNATIVES: Readonly<Record<string, string>> = {
  class: ' Use a plain object, such as `{ id, time }`, and pass it to your functions.',
  async: ' Call `send(…)`, and handle the reply in `onMessage`.',
  timeout:
    ' Declare `let timer` at the top, set `timer = elapsed() + 500`, and put the code in `function onTimer()`.',
  module: ' Delete it: a script is one file, and needs no imports or exports.',
  interval: ' Put the code in `function onRound()`, which runs once per round.',
}

const CHARACTERS: Readonly<Record<string, string>> = {
  quote: 'a curly quote',
  'full-width': 'full-width punctuation',
  other: 'a typographic symbol',
}

const SIZES: Readonly<Record<string, string>> = {
  list: 'This list',
  text: 'This string',
  value: 'The copied value',
  state: 'The node’s state',
  messages: 'The number of messages',
}

const code = (text: string | number | undefined): string => `\`${String(text).slice(0, 40)}\``
const meant = (name: string | number | undefined): string => (name ? ` Did you mean ${code(name)}?` : '')

export const enCodeErrors = ({ number, plural }: Format) => {
  const figure = (value: string | number | undefined): string =>
    typeof value === 'number' && Number.isFinite(value) ? number(value) : String(value)
  const sentences: Readonly<Record<DiagnosticCode, (values: Values, piece: string) => string>> = {
    syntax: (_, piece) =>
      piece === ''
        ? 'The script ends unexpectedly. Is a bracket missing?'
        : `${code(piece)} is not expected here. Is a bracket, a comma or an operator missing before it?`,
    'no-end': (_, piece) => `${code(piece)} is never closed.`,
    'too-long': ({ maximum }) => `The script is too long: ${figure(maximum)} characters at most.`,
    'too-deep': () => 'This is nested too deeply. Split it into several functions.',
    'not-in-language': ({ feature }, piece) =>
      `${code(piece)} is not part of this language.${ALTERNATIVES[String(feature)] ?? ''}`,
    otherwise: ({ wrote, write }) => `Write ${code(write)} here, not ${code(wrote)}.`,
    'lonely-else': () => '`else` must come right after the `}` of an `if (…) { … }`.',
    'wrong-character': ({ wrote, write, kind }) =>
      `${code(wrote)} is ${CHARACTERS[String(kind)]}. Write ${code(write)} instead.`,
    invisible: ({ character }) =>
      `There is an invisible character here, ${character}. Delete it, or type the line again.`,
    reserved: ({ name }) => `${code(name)} is a reserved word in JavaScript, and cannot be used as a name.`,
    'unknown-name': ({ name, meant: other }) => `${code(name)} is not defined.${meant(other)}`,
    'new-name': ({ name, meant: other }) =>
      other
        ? `${code(name)} is not defined.${meant(other)}`
        : `${code(name)} is new. Write ${code(`let ${name} = …`)} the first time.`,
    'unknown-function': ({ name, meant: other }) => `There is no function ${code(name)}.${meant(other)}`,
    'unknown-operator': ({ name, meant: other }) => `There is no operator ${code(name)}.${meant(other)}`,
    'taken-name': ({ name }) => `${code(name)} is already defined. Choose another name.`,
    constant: ({ name }) => `${code(name)} cannot be changed.`,
    arguments: ({ name, count, least, most }) =>
      least === most
        ? `${code(name)} takes ${plural(Number(most), `${figure(most)} argument`, `${figure(most)} arguments`)}, not ${figure(count)}.`
        : `${code(name)} takes ${figure(least)} to ${figure(most)} arguments, not ${figure(count)}.`,
    'missing-name': ({ name, initial }) =>
      `The script must define ${code(name)}. Add a line such as ${code(`let ${name} = ${initial}`)}.`,
    'wrong-kind': ({ found, wanted }, piece) =>
      `In ${code(piece)} there is ${KINDS[String(found)]} where ${KINDS[String(wanted)]} is needed.`,
    thrown: ({ message }) => `Uncaught error: ${message}`,
    'no-number': (_, piece) => `${code(piece)} has no result.`,
    'not-whole': ({ value, minimum, maximum }) =>
      `A whole number from ${figure(minimum)} to ${figure(maximum)} is needed here, not ${figure(value)}.`,
    'no-entry': ({ index, length }, piece) =>
      length === 0
        ? `${code(piece)}: the list is empty.`
        : `${code(piece)}: the list has no entry ${figure(index)}. The first is 0, and the last ${figure(Number(length) - 1)}.`,
    'no-method': ({ name, found, meant: other }, piece) =>
      `In ${code(piece)} there is ${KINDS[String(found)]}, which has no method ${code(name)}.${meant(other)}`,
    'wrong-access': ({ found, write }, piece) =>
      `In ${code(piece)} there is ${KINDS[String(found)]}. Use ${code(write)} with it.`,
    'stored-function': () =>
      "A function cannot be kept in the node’s state, copied or sent. Store data such as `{ action: 'ping' }`, and choose the function with `if` or `switch`.",
    'not-a-key': ({ name, key, maximum }) =>
      `${code(name)} has an entry for ${code(key)}, but the members are the numbers 0 to ${figure(maximum)}.`,
    'too-many-steps': ({ maximum }) =>
      `This took more than ${figure(maximum)} steps and was stopped. Is there an infinite loop?`,
    'too-many-calls': () => 'Too many nested calls. Does a function call itself forever?',
    'too-large': ({ what, maximum }) =>
      maximum === undefined
        ? `${SIZES[String(what)]} is too large, or contains itself.`
        : `${SIZES[String(what)]} is too large: ${figure(maximum)} at most.`,
    'to-itself': ({ key }) =>
      `A node cannot send a message to itself.${key ? ' An object’s keys are strings, so compare `Number(id)` with `self`.' : ''}`,
    'not-a-member': ({ value, maximum }) =>
      `This message offers ${code(value)} as a member, but the members are the numbers 0 to ${figure(maximum)}.`,
    'not-entries': ({ node, fields }) =>
      `Node ${node} runs the built-in protocol, so the body must be a list of objects with the numbers ${code(`{ ${fields} }`)}.`,
    'unknown-kind': ({ name, kinds }) =>
      `The receiver runs the built-in protocol, which has no message kind ${code(name)}. Its kinds are ${kinds}.`,
    'unknown-transport': ({ name }) =>
      `The transport must be ${code("'datagram'")} or ${code("'stream'")}, not ${code(name)}.`,
    'not-per-member': ({ name }) =>
      `${code(name)} must be a list, an object or a Map that has a number for each known member.`,
    'no-sense': () => 'It received a malformed message from a node that runs a custom script.',
    'not-to-be-shown': ({ name, value, allowed }) => {
      const problem = `${code(value)} is not allowed in ${code(name)}.`
      if (allowed) return `${problem} Use one of ${allowed}.`
      if (typeof value === 'number' && !Number.isInteger(value))
        return `${problem} Round it with ${code('Math.floor')}.`
      return `${problem} It holds one whole number per member. Keep anything else in another variable.`
    },
  }
  return {
    /** Formats a diagnostic, prefixed with its line number. */
    diagnostic: ({ code: of, line, piece, values }: Diagnostic): string =>
      `${line > 0 ? `Line ${number(line)}: ` : ''}${sentences[of](values, piece)}`,
  }
}
