/** Works out which lines the editor marks, and the values that it writes beside them. */
import type { Messages } from '../../../../locales/index.ts'
import { nodeName } from '../../../../locales/node-name.ts'
import type { EntryExplanation, ExplainedCall } from '../../../../sim/script/explain/explain-entry.ts'
import type { Condition } from '../../../../sim/script/explain/trials.ts'
import { declaredNames } from '../../../../sim/script/functions.ts'
import type { LineStep } from '../../../../sim/script/line-recorder.ts'
import { descendantsOf, isFunction, parseScript } from '../../../../sim/script/parse.ts'
import { lineAndColumn } from '../../../../sim/script/script-error.ts'
import { isPrimitive } from '../../../../sim/script/value.ts'
import { formatAsCode } from './format-value.ts'
import { localChanges } from './step-effects.ts'

/** The first mark of a list is the main one. A line has at most one. */
export interface LineMark {
  /** 1-based. */
  readonly line: number
  readonly notes: readonly string[]
  /** False for the head of the enclosing function, which only has a note. */
  readonly isHighlighted: boolean
}

interface Source {
  readonly text: string
  readonly followed: ExplainedCall
  readonly messages: Messages
}

const MAX_CHANGES = 3

/** Returns the step to open at, or null if no line concerns the entry. */
export function decidingStep({ deciding, writeStep }: EntryExplanation): number | null {
  return deciding[0]?.step ?? writeStep
}

/** Whether the decision names no other line than that of one step. */
export function isAllOnLine(
  { steps }: ExplainedCall,
  { deciding, writeStep }: EntryExplanation,
  at: number,
): boolean {
  const lines = [...deciding, steps[writeStep ?? at]].map((part) => part?.line)
  return lines.every((line) => line === steps[at]?.line)
}

/** Marks the condition that decided the entry, and the line that wrote it. */
export function marksOfDecision(source: Source, explanation: EntryExplanation, at: number): LineMark[] {
  const { followed, messages } = source
  const { deciding, writeStep, member, outcome, after } = explanation
  const marks = deciding.map((condition) => markOfCondition(condition, messages))
  const write = writeStep === null ? undefined : followed.steps[writeStep]
  if (write) {
    const changes = write.changes.filter(({ path }) => path.includes(`[${member}]`))
    const notes =
      outcome === 'rewritten'
        ? [messages.codeView.shownStep.stays(String(after.stamp))]
        : describeChanges(changes, messages)
    marks.push({ line: write.line, notes, isHighlighted: true })
  }
  return mergeByLine([...marks, ...markOfArguments(source, at)])
}

/** Marks one executed line, with its conditions and effects. */
export function marksOfLine(source: Source, at: number): LineMark[] {
  const { followed, messages } = source
  const { line, changes, sent, rng } = followed.steps[at] as LineStep
  const condition = followed.explanation?.conditions.findLast(({ step }) => step === at)
  const locals = localChanges(followed, at).filter(({ value }) => isPrimitive(value))
  const recipients = messages.format.list(sent.map(({ to }) => nodeName(to)))
  const notes = [
    ...(condition ? markOfCondition(condition, messages).notes : []),
    ...rng.map(({ result, sides }) => messages.codeView.randomDraw(result, sides)),
    ...locals.map(({ name, value }) => `${name} = ${formatAsCode(value, name, messages)}`),
    ...describeChanges(changes, messages),
    ...(sent.length > 0 ? [messages.codeView.sends(recipients)] : []),
  ]
  return mergeByLine([{ line, notes, isHighlighted: true }, ...markOfArguments(source, at)])
}

function markOfCondition({ line, text, result }: Condition, { codeView }: Messages): LineMark {
  return { line, notes: [codeView.shownStep.is(text, result)], isHighlighted: true }
}

function describeChanges(changes: LineStep['changes'], messages: Messages): string[] {
  const notes = changes.slice(0, MAX_CHANGES).map(({ path, before, after }) => {
    const old = before === undefined ? 'undefined' : formatAsCode(before, path, messages)
    return `${path}: ${old} → ${formatAsCode(after, path, messages)}`
  })
  return changes.length > MAX_CHANGES ? [...notes, '…'] : notes
}

/** Lists and objects are left to the table of variables. */
function markOfArguments({ text, followed, messages }: Source, at: number): LineMark[] {
  const { start, locals } = followed.steps[at] as LineStep
  const enclosing = descendantsOf(parseScript(text))
    .filter(isFunction)
    .findLast(({ body }) => body.start <= start && start < body.end)
  const names = enclosing?.params.flatMap(declaredNames).map(({ name }) => name) ?? []
  const given = locals.filter(({ name, value }) => names.includes(name) && isPrimitive(value))
  if (!enclosing || given.length === 0) return []
  const note = given.map(({ name, value }) => `${name} = ${formatAsCode(value, name, messages)}`).join(', ')
  return [{ line: lineAndColumn(text, enclosing.start).line, notes: [note], isHighlighted: false }]
}

function mergeByLine(marks: readonly LineMark[]): LineMark[] {
  const byLine = new Map<number, LineMark>()
  for (const mark of marks) {
    const first = byLine.get(mark.line)
    byLine.set(mark.line, first ? { ...first, notes: [...first.notes, ...mark.notes] } : mark)
  }
  return [...byLine.values()]
}
