/**
 * Validation errors as sentences for the command and the library. Unlike the page, they name fields by their
 * JSON keys.
 */
import type { InputError, InputErrorCode } from '../sim/core/result.ts'

const SENTENCES: Partial<Record<InputErrorCode, (values: InputError['values']) => string>> = {
  'not-a-scenario': () =>
    'A scenario must be an object such as { "nodes": 12, "params": {}, "actions": [] }.',
  'not-json': ({ line }) => (line === undefined ? 'This is not valid JSON.' : `Line ${line} is not valid.`),
  'unknown-version': ({ value }) => `Format version ${value} is not supported. Only version 1 is.`,
  'unknown-key': ({ name }) => `There is no field called "${name}".`,
  'unknown-protocol': ({ value }) => `There is no protocol called "${value}".`,
  'unknown-parameter': ({ name }) => `There is no parameter called "${name}".`,
  'unknown-action': ({ value, kinds }) => `There is no action called "${value}". The actions are ${kinds}.`,
  'not-a-number': ({ name }) => `${name} must be a number.`,
  'not-whole': ({ name, value }) => `${name} must be a whole number, not ${value}.`,
  'not-a-choice': ({ name, choices }) => `${name} must be one of: ${choices}.`,
  'not-a-switch': ({ name }) => `${name} must be true or false.`,
  'not-members': ({ name, maximum }) => `${name} must list nodes from 0 to ${maximum}, as in "0-5,8".`,
  'not-some': ({ name }) => `${name} must include at least one node and leave out at least one.`,
  'not-a-name': ({ name }) =>
    `"${name}" must be a unique name of letters and digits that starts with a letter.`,
  'out-of-range': ({ name, value, minimum, maximum }) =>
    `${name} must be between ${minimum} and ${maximum}, not ${value}.`,
  'out-of-order': ({ low, high }) => `${low} is too large for ${high}. Lower the first or raise the second.`,
  missing: ({ name }) => `Something is missing: ${name}.`,
  'to-itself': ({ name }) => `The action needs two different nodes. Change "${name}".`,
  'already-there': ({ node }) => `Node ${node} is in the cluster from the start and cannot join.`,
  'not-there-yet': ({ node }) => `Node ${node} has not joined by then.`,
  'too-many-actions': ({ value, maximum }) => `A scenario can have ${maximum} actions, not ${value}.`,
  'too-long': ({ maximum }) => `The text is longer than the limit of ${maximum} characters.`,
}

export function describeProblem({ code, values }: InputError): string {
  return SENTENCES[code]?.(values) ?? `The input is not valid (${code}).`
}
