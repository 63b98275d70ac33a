/** The file reader's errors and warnings, and the place that precedes an error, in English. */
import { stepsOf } from '../../sim/core/input/input-path.ts'
import type { FileErrorCode, FileKind, InputError, SyntaxCause } from '../../sim/core/result.ts'
import type { Format } from '../format.ts'

type Values = InputError['values']

const SYNTAX: Readonly<Record<SyntaxCause, (found: string) => string>> = {
  bracket: (found) => `${found} does not match the bracket that is open.`,
  colon: () => 'A colon is missing after the key.',
  comma: (found) => `A comma is missing before ${found}.`,
  comment: () => 'A comment must start with // or /*.',
  end: () => 'The text ends too early. A closing bracket is missing, or the file is incomplete.',
  escape: () => 'This string has a tab or a lone backslash. Write \\t for a tab and \\\\ for a backslash.',
  extra: (found) => `${found} follows the end of the JSON. Remove it, or check the brackets before it.`,
  key: (found) => `A key in double quotes is expected, not ${found}.`,
  number: (found) =>
    `${found} is not a number in JSON. Write it like 5000 or 0.5, or put it in double quotes.`,
  quotes: () => 'Use straight double quotes (").',
  string: () => 'The closing quote of this string is missing. Write \\n for a line break.',
  unquoted: (found) =>
    `${found} is not valid JSON. Put keys and text in double quotes, and write true, false and null in lower case.`,
  value: (found) => `A value is missing before ${found}.`,
}

const KINDS: Readonly<Record<FileKind, string>> = {
  scenario: 'This is a scenario. Drop it on the page to open it.',
  run: 'This is a saved run. Drop it on the page to open it.',
  lesson: 'This is a lesson, not a scenario. Drop it on the page to open it.',
  plan: 'This is the plan of an experiment, not a scenario. Drop it on the page to run it.',
  results: 'These are the results of an experiment, not a scenario. Drop them on the page to see them.',
  incident: 'This is an incident, not a scenario. Drop it on the page to replay it.',
  table: 'This is the table of an experiment, not a scenario. Drop it on the page to run its plan.',
  report: 'This is a report that the command printed. Open the scenario that it was made from.',
  export: 'This is an export for other programs. To open a run again, save it as a file.',
  other: 'This is not a scenario, a saved run, a lesson, a plan or its results.',
}

const UNITS: Readonly<Record<string, string>> = {
  ms: 'Write a time, such as 500 ms or 5 s.',
  ticks: 'Write a number of ticks.',
  percent: 'Write a percentage.',
  member: 'Write a node, such as n3.',
}

const quoted = (text: string | number | undefined): string => `“${text}”`

export const enFileErrors = ({
  duration,
  number,
}: Format): Readonly<Record<FileErrorCode, (values: Values) => string>> => {
  const figure = (value: string | number | undefined): string => number(Number(value))
  return {
    'empty-file': () => 'The file is empty.',
    'not-text': () => 'This is not a text file. Save it as JSON in UTF-8.',
    'unknown-encoding': () =>
      'This character is not in UTF-8. Save the file again, and choose UTF-8 as the encoding in your editor’s Save As dialog.',
    'bad-syntax': ({ cause, found }) => SYNTAX[cause as SyntaxCause](quoted(found)),
    'too-deep': ({ maximum }) => `This is nested too deeply. The limit is ${figure(maximum)} levels.`,
    'too-many-values': () => 'The file has too many values to open.',
    'wrong-kind': ({ kind }) => KINDS[kind as FileKind],
    'duplicate-key': ({ name }) => `${quoted(name)} is given twice, with different values. Remove one.`,
    'duplicate-value': ({ value }) => `${quoted(value)} is in the list twice. Remove one.`,
    'missing-key': ({ name }) => `${quoted(name)} is missing or empty.`,
    'not-an-object': ({ name }) => `${name === undefined ? 'This' : quoted(name)} must be an object in { }.`,
    'not-a-list': ({ name }) => `${quoted(name)} must be a list in [ ].`,
    'not-a-text': ({ name }) => `${quoted(name)} must be text in double quotes.`,
    'not-a-time': ({ value }) => `${quoted(value)} is not a time. Write it like 2025-03-04T09:00:02.500Z.`,
    'not-an-index': ({ value, maximum }) =>
      `There is no answer ${quoted(value)}. Give its text, or its position from 0 to ${figure(maximum)}: the first is 0.`,
    'not-a-block': () => 'This line is not a result of the plan on the first line.',
    'wrong-length': ({ name, value, minimum, maximum }) =>
      `${quoted(name)} must have ${minimum === maximum ? '' : `${figure(minimum)} to `}${figure(maximum)} items, not ${figure(value)}.`,
    'text-too-long': ({ name, maximum }) => `${quoted(name)} is longer than ${figure(maximum)} characters.`,
    'two-readings': ({ value, first, second }) =>
      `${quoted(value)} can mean ${first} or ${second}. Write the number without quotes.`,
    'two-editions': ({ name, formerMs, currentMs, former, current }) =>
      `${quoted(name)} is read as ${duration(Number(currentMs))}, but was ${duration(Number(formerMs))} up to rules edition ${former}, when the φ presets had longer ticks and more latency. Add "rules": ${former} at the top for the old time, or "rules": ${current} to keep this one.`,
    'unit-not-allowed': ({ value, unit }) =>
      `The unit of ${quoted(value)} does not apply here. ${UNITS[String(unit)] ?? 'Write a plain number.'}`,
    'between-ticks': ({ value, ticks }) =>
      `${quoted(value)} lies between ${figure(ticks)} and ${figure(Number(ticks) + 1)} ticks. Write one of them.`,
    'too-many-trials': ({ cells, trials, maximum }) =>
      `${figure(cells)} settings with ${figure(trials)} runs each are too many. A plan can have ${figure(maximum)} runs in all.`,
    'too-many-trials-for-page': ({ maximum }) =>
      `The page measures at most ${figure(maximum)} runs. Run this plan in a terminal with “gossip-playground sweep”.`,
    'plan-too-large': ({ maximum }) =>
      `The actions and scripts of all settings together are longer than ${figure(maximum)} characters. Split the plan.`,
    'ignored-key': ({ name }) => `There is no field called ${quoted(name)}, so it was ignored.`,
    'ignored-value': ({ name }) => `The value of ${quoted(name)} cannot be used here, so it was ignored.`,
    'other-branch': ({ branch }) =>
      `“scenario” differs from the scenario of branch ${branch}, which was opened. Edit that one, in “takes”.`,
    'foreign-results': () =>
      'Some results belong to another plan, or were measured by another version, so they were left out.',
  }
}

/** Returns the advice that follows an error's sentence, if there is any. */
export function enAdvice({ suggestion, validEdition }: Values): string {
  if (validEdition !== undefined)
    return ` The file is valid under rules edition ${validEdition}. If it was written for that, add "rules": ${validEdition} at the top.`
  return suggestion === undefined ? '' : ` Did you mean ${quoted(suggestion)}?`
}

/** Puts the place before an error's sentence, and any advice after it. */
export function enWithPlace(sentence: string, values: Values): string {
  const { line, column, path, name } = values
  const steps = path === undefined || path === name ? [] : stepsOf(String(path))
  const where = steps
    .map((step) => (typeof step === 'string' ? step : `${step.noun} ${step.number}`))
    .join(', ')
  const position =
    line === undefined ? '' : `Line ${line}${column === undefined ? '' : `, column ${column}`}: `
  return `${position}${where && `In ${where}: `}${sentence}${enAdvice(values)}`
}

/** Says how to write a cleanup delay, with the names that the page or a file gives the two timeouts. */
export function enShortCleanup(cleanup: string, fail: string): string {
  return `${cleanup} counts from the last heartbeat, so it cannot be less than ${fail}. For no cleanup delay, set it equal to ${fail}. For a delay, add that to ${fail}.`
}
