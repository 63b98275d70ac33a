/**
 * Validation errors as sentences for the command and the library. Unlike the page, they name fields by their
 * JSON keys.
 */

import { enFindings } from '../features/experiments/messages/en/findings.ts'
import { enAdvice, enFileErrors, enShortCleanup } from '../locales/en/file-errors.ts'
import { createFormat } from '../locales/format.ts'
import { isCleanupTooShort } from '../locales/label.ts'
import { showControls } from '../sim/core/input/control-characters.ts'
import { stepsOf } from '../sim/core/input/input-path.ts'
import type { FileKind, InputError, InputErrorCode } from '../sim/core/result.ts'

type Values = InputError['values']

const KINDS: Readonly<Record<FileKind, string>> = {
  scenario: 'This is a scenario. Run it with "gossip-playground run".',
  run: 'This is a saved run. Run it with "gossip-playground run", or drop it on the page.',
  lesson: 'This is a lesson. Drop it on the page, or check it with "gossip-playground check".',
  plan: 'This is a plan. Run it with "gossip-playground sweep".',
  results: 'These are the results of a sweep. Print their table with "gossip-playground merge".',
  incident: 'This is an incident, saved from logs. Drop it on the page to replay it.',
  table: 'This is the table of an experiment. Run its plan again with "gossip-playground sweep".',
  report: 'This is a report that the command printed. No command reads it.',
  export: 'This is an export for other programs, not a scenario, a plan or results.',
  other: 'This is not a scenario, a saved run, a lesson, a plan or its results.',
}

/** Lists the names that exist, unless one is suggested. */
const listed = (plural: string, { choices, suggestion }: Values): string =>
  choices && !suggestion ? ` The ${plural} are ${choices}.` : ''

const SENTENCES: Partial<Record<InputErrorCode, (values: Values) => string>> = {
  ...enFileErrors(createFormat('en')),
  'wrong-kind': ({ kind }) => KINDS[kind as FileKind],
  'too-many-trials': ({ cells, trials, maximum }) =>
    `${cells} cells of ${trials} trials each are too many. The limit is ${maximum} trials in all.`,
  'plan-too-large': ({ maximum }) =>
    `The actions and scripts of all cells together are longer than the limit of ${maximum} characters.`,
  'needs-members': ({ name, protocol, choices }) =>
    `The measure "${name}" does not apply to ${protocol}. ${enFindings(createFormat('en')).needs[String(name)]} Choose another protocol, or a measure that does: ${choices}.`,
  'too-large-for-protocol': ({ maximum }) => `This protocol runs with at most ${maximum} nodes.`,
  'too-large-for-script': ({ maximum }) => `A script runs with at most ${maximum} nodes.`,
  'too-large-for-relay': ({ maximum }) =>
    `Relay runs with at most ${maximum} nodes, because twice the nodes send about eight times the messages. Choose fewer, or gossip.`,
  'too-large-for-broadcast': ({ maximum }) => `Broadcast runs with at most ${maximum} nodes.`,
  'not-a-lesson': () => 'A lesson must be an object with a title and questions.',
  'not-a-scenario': () =>
    'A scenario must be an object such as { "nodes": 12, "params": {}, "actions": [] }.',
  'not-json': () => 'This is not valid JSON.',
  'unknown-version': ({ value }) => `Format version ${value} is not supported. Only version 1 is.`,
  'unknown-key': (values) => `There is no field called "${values.name}".${listed('fields', values)}`,
  'unknown-protocol': (values) =>
    `There is no protocol called "${values.value}".${listed('protocols', values)}`,
  'unknown-parameter': (values) =>
    values.owners
      ? `"${values.name}" is a parameter of ${values.owners}, but the protocol is ${values.protocol}.`
      : `There is no parameter called "${values.name}".${listed('parameters', values)}`,
  'unknown-action': (values) =>
    `There is no action called "${values.value}".${listed('actions', { choices: values.kinds ?? '', ...values })}`,
  'not-a-number': ({ name }) => `${name} must be a number.`,
  'not-whole': ({ name, value }) => `${name} must be a whole number, not ${value}.`,
  'too-fine': ({ name, value, step }) => `${name} must be a multiple of ${step}, not ${value}.`,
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
  'call-unsupported': () =>
    'This protocol takes no calls. A partner can be chosen in timestamp gossip, heartbeat counters, rumour mongering, anti-entropy, push-sum and SWIM.',
  'call-only-unsupported': () =>
    'SWIM and relay send updates without drawing a partner, so a call cannot be the only one. Leave out “only”.',
  'call-without-draw': () =>
    'A call replaces a random choice of partner. Broadcast and round-robin probing make no such choice.',
  'call-too-large': ({ maximum }) => `A partner can be chosen only in a cluster of up to ${maximum} nodes.`,
  'too-many-actions': ({ value, maximum }) => `A scenario can have ${maximum} actions, not ${value}.`,
  'too-many-branches': ({ maximum }) => `A saved run can have ${maximum} branches.`,
  'link-cut-short': () => 'The link was cut short.',
  'link-damaged': () => 'The link was changed on its way, and cannot be read.',
  'link-inflates-too-far': ({ maximum }) => `Uncompressed, the link has more than ${maximum} characters.`,
  'too-long': ({ maximum }) => `The text is longer than the limit of ${maximum} characters.`,
}

/** Returns the place, the cause and any advice as one line. */
export function describeError({ code, values }: InputError): string {
  const { line, column, path = '', name = '' } = values
  const sentence = isCleanupTooShort(values)
    ? enShortCleanup('tCleanupMs', 'tFailMs')
    : (SENTENCES[code]?.(values) ?? `The input is not valid (${code}).`)
  const where = stepsOf(String(path))
    .map((step) => (typeof step === 'string' ? step : `${step.noun} ${step.number}`))
    .join(', ')
  const position =
    line === undefined ? '' : `line ${line}${column === undefined ? '' : `, column ${column}`}: `
  // "action 1, node must be…" does not need the name twice.
  const startsWithName = name !== '' && sentence.startsWith(`${name} `) && where.endsWith(String(name))
  const located = startsWithName
    ? where + sentence.slice(String(name).length)
    : where === '' || where === name
      ? sentence
      : `${where}: ${sentence}`
  const text = `${position}${located}${enAdvice(values)}`
  return showControls(text.replace(/[“”]/g, '"'))
}
