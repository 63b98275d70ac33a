/** Errors in scenarios, links, files and API calls, each with its remedy, in English. */
import type { InputError } from '../../sim/core/result.ts'
import type { Format } from '../format.ts'
import { isCleanupTooShort, parameterLabel, wrapErrorMessages } from '../label.ts'
import type { ErrorMessages, ParameterText } from '../types.ts'
import { enFileErrors, enShortCleanup, enWithPlace } from './file-errors.ts'

/** Labels for keys of scenarios, actions and API calls that are not parameters. */
const KEYS: Readonly<Record<string, ParameterText>> = {
  nodes: { label: 'The number of nodes', hint: '' },
  at: { label: 'The tick of an action', hint: '' },
  node: { label: 'The node', hint: '' },
  rounds: { label: 'The number of rounds', hint: '' },
  tick: { label: 'The tick', hint: '' },
  stamp: { label: 'The timestamp', hint: '' },
  kind: { label: 'The kind', hint: '' },
  asked: { label: 'The tick of the question', hint: '' },
  answered: { label: 'The tick of the answer', hint: '' },
  right: { label: 'The right answer', hint: '' },
  news: { label: 'The event', hint: '' },
  view: { label: 'The view', hint: '' },
  measure: { label: 'The measure', hint: '' },
  trials: { label: 'The number of runs', hint: '' },
  cells: { label: 'The number of settings', hint: '' },
}

const quoted = (text: string | number | undefined): string => `“${String(text).slice(0, 40)}”`

/** Lists the names that exist, unless one is suggested. */
const listed = (plural: string, { choices, suggestion }: InputError['values']): string =>
  suggestion ? '' : choices ? ` The ${plural} are ${choices}.` : ' Check the spelling.'

/** Messages by error code. `parameters` supplies the labels of parameters and action fields. */
export const enErrors = (
  format: Format,
  parameters: Readonly<Record<string, ParameterText>>,
): ErrorMessages => {
  const named = { ...parameters, ...KEYS }
  const label = (name: string | number | undefined, fieldLabel?: string | number): string =>
    String(fieldLabel ?? parameterLabel(named, String(name)))
  const figure = (value: string | number | undefined): string =>
    typeof value === 'number' ? format.number(value) : String(value)
  const shortCleanup = enShortCleanup('T_cleanup', 'T_fail')
  const sentences: ErrorMessages = {
    ...enFileErrors(format),
    'not-a-scenario': () =>
      'This is not a scenario. A scenario is an object such as { "version": 1, "nodes": 12, "seed": 7 }.',
    'unknown-version': ({ value }) =>
      `This file or link has version ${quoted(value)}, but this page reads version 1. Set the version to 1, or open it on a newer page.`,
    'unknown-key': (values) => `There is no field called ${quoted(values.name)}.${listed('fields', values)}`,
    'unknown-protocol': (values) =>
      `There is no protocol called ${quoted(values.value)}.${listed('protocols', values)}`,
    'not-a-name': ({ name }) =>
      `${quoted(name)} is not a valid name. Use letters and digits, start with a letter, and use each name once.`,
    'unknown-parameter': (values) =>
      values.owners
        ? `${quoted(values.name)} is a parameter of ${values.owners}, but the protocol is ${values.protocol}.`
        : `There is no parameter called ${quoted(values.name)}.${listed('parameters', values)}`,
    'unknown-action': (values) =>
      `There is no action called ${quoted(values.value)}.${listed('actions', { choices: values.kinds ?? '', ...values })}`,
    'not-a-number': ({ name, fieldLabel }) => `${label(name, fieldLabel)} must be a number. Use digits.`,
    'not-whole': ({ name, fieldLabel, value }) =>
      `${label(name, fieldLabel)} must be a whole number, not ${figure(value)}. Round it up or down.`,
    'too-fine': ({ name, fieldLabel, value, step }) =>
      `${label(name, fieldLabel)} must be a multiple of ${step}, not ${value}. Round it up or down.`,
    'not-a-choice': ({ name, choices }) => `${label(name)} must be one of: ${choices}.`,
    'not-a-switch': ({ name }) => `${label(name)} must be true or false.`,
    'not-members': ({ name, fieldLabel, maximum }) =>
      `${label(name, fieldLabel)} must be a list of nodes such as 0-5,8, none above ${figure(maximum)}.`,
    'not-some': ({ name, fieldLabel }) =>
      `${label(name, fieldLabel)} must be some of the nodes, but not all. Include at least one, and leave out at least one.`,
    'already-there': ({ node }) =>
      `n${node} is in the cluster from the start and cannot join. Kill it first, or let the next node join.`,
    'not-there-yet': ({ node }) => `n${node} has not joined by then. Choose a later time or another node.`,
    'to-itself': ({ name, fieldLabel }) =>
      `${label(name, fieldLabel)} is the same node twice. Choose two different nodes.`,
    'out-of-range': (values) => {
      const { name, fieldLabel, value, minimum, maximum } = values
      return isCleanupTooShort(values)
        ? shortCleanup
        : `${label(name, fieldLabel)} must be between ${figure(minimum)} and ${figure(maximum)}, not ${figure(value)}.`
    },
    'out-of-order': (values) =>
      isCleanupTooShort(values)
        ? shortCleanup
        : `${label(values.high)} must not be less than ${label(values.low)}. Raise the first or lower the second.`,
    missing: ({ name }) => `An action is incomplete. Add this field: ${label(name)}.`,
    'no-such-action': () => 'This is no longer scheduled.',
    'call-unsupported': () =>
      'This protocol takes no calls. A partner can be chosen in timestamp gossip, heartbeat counters, rumour mongering, anti-entropy, push-sum and SWIM.',
    'call-only-unsupported': () =>
      'SWIM and relay send updates without drawing a partner, so a call cannot be the only one. Leave out “only”.',
    'call-without-draw': () =>
      'A call replaces a random choice of partner. Broadcast and round-robin probing make no such choice.',
    'call-too-large': ({ maximum }) => `A partner can be chosen only in a cluster of up to ${maximum} nodes.`,
    'too-many-actions': ({ value, maximum }) =>
      `${figure(value)} actions are too many: a run can have ${figure(maximum)}. Remove some, or start over.`,
    'not-a-lesson': ({ name }) =>
      `This is not a lesson that the page can open: “${name}” is missing or wrong. Ask for the link again.`,
    'not-json': () => 'No run could be read here. The link or file may be incomplete: copy all of it again.',
    'too-long': ({ maximum }) => `This is too long to open. The limit is ${figure(maximum)} characters.`,
    'too-long-for-file': ({ maximum }) =>
      `With all its branches this run is too long for a file: the limit is ${figure(maximum)} characters. Share the current branch as a link instead.`,
    'too-long-for-link': () => 'This run is too long for a link. Save it as a file instead.',
    'link-cut-short': () =>
      'This link was cut short: part of it is missing. Copy all of it, or ask the sender for a file instead.',
    'link-inflates-too-far': ({ maximum }) =>
      `Uncompressed, this link is longer than the limit of ${figure(maximum)} characters. Ask the sender for a file.`,
    'link-damaged': () =>
      'This link was changed on its way and cannot be read. Ask the sender for it again, or for a file.',
    'other-digest': () =>
      'This run differs from the original: the digests do not match. It may come from another version of the page.',
    'other-rules': () =>
      'This run differs from when it was saved or shared, because the rules of its protocol or of a fault were corrected since.',
    'corrected-rules': () =>
      'This run may differ from when it was saved or shared, because a rule of its protocol was corrected since.',
    'silence-too-short': ({ name, neededMs }) =>
      `${label(name)} must be longer than a round and a message together, ${figure(Number(neededMs) / 1000)} s. Otherwise there will be false positives.`,
    'answer-too-late': ({ name, neededMs }) =>
      `A ping and its ack can take ${figure(Number(neededMs) / 1000)} s, and ${label(name)} is shorter. Healthy nodes will seem not to answer.`,
    'help-too-late': ({ name, neededMs }) =>
      `Indirect probes can take ${figure(Number(neededMs) / 1000)} s, and ${label(name)} is shorter. Their acks arrive after the probe has ended.`,
    'intervals-too-long': ({ name, neededMs }) =>
      `A heartbeat comes every ${figure(Number(neededMs) / 1000)} s, and ${label(name)} is shorter. No interval will be recorded.`,
    'too-many-branches': ({ maximum }) =>
      `The page keeps at most ${figure(maximum)} branches. Save the run as a file, then reload the page to start again.`,
    'needs-trace': () =>
      'This needs a record of every message, which the page keeps for up to 256 nodes. Choose fewer nodes in the settings.',
    'truth-hidden': () => 'That would show more than this node can know. Reveal the truth first.',
    'nothing-to-break': () =>
      'Every other member is broken already. Undo a fault, or reveal the truth and end one.',
    'incident-open': () =>
      'The page is replaying a real cluster’s logs, and this needs a simulation. Close the logs to return to your run.',
    'frame-too-large': ({ pairs }) =>
      `A whole frame of this cluster has ${figure(pairs)} entries. Ask for one row or column: frame({ observer: 0 }) or frame({ subject: 0 }).`,
    'too-large-for-protocol': ({ maximum }) =>
      `This protocol runs with at most ${figure(maximum)} nodes. Choose fewer, or choose timestamps, SWIM or rumours, which run with 10,000.`,
    'needs-members': ({ name, protocol, choices }) =>
      `The measure “${name}” does not apply to ${protocol}. Choose another protocol, or a measure that does: ${choices}.`,
    'too-large-for-script': ({ maximum }) =>
      `Your own code runs with at most ${figure(maximum)} nodes. Choose fewer, or a built-in protocol.`,
    'relay-replaced': ({ maximum }) =>
      `This cluster uses gossip. Relay runs with at most ${figure(maximum)} nodes, because twice the nodes send about eight times the messages.`,
    'too-large-for-relay': ({ maximum }) =>
      `Relay runs with at most ${figure(maximum)} nodes, because twice the nodes send about eight times the messages. Choose fewer, or gossip.`,
    'too-large-for-broadcast': ({ maximum }) =>
      `Broadcast runs with at most ${figure(maximum)} nodes: a thousand would send a million messages a round. Choose gossip.`,
    'too-large-for-device': ({ maximum }) =>
      `A phone has memory for at most ${figure(maximum)} nodes. Choose fewer, or use a larger screen.`,
    'out-of-memory': ({ maximum }) =>
      `There is not enough memory for this many nodes. ${figure(maximum)} would fit.`,
    'worker-lost': ({ worker, workers, names }) =>
      `${workers === 1 ? 'The worker' : `Worker ${figure(worker)} of ${figure(workers)}`}, which ran ${names}, failed and may be out of memory. The rounds so far are kept. Try fewer nodes.`,
    'message-storm': ({ tick, before, limitMb }) =>
      `Messages are multiplying, so the run stopped at tick ${figure(tick)}. Within one more round, ${before ? `the ${figure(before)} in flight` : 'they'} would grow beyond the limit of ${figure(limitMb)} MB. Check what the code sends when it receives a message.`,
    'no-cluster': () => 'The cluster is not running, so nothing was done. Reload the page: the run is kept.',
  }
  return wrapErrorMessages(sentences, enWithPlace)
}
