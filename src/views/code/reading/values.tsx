import type { FollowedInvocation } from '../../../code/follow.ts'
import type { LineStep, Named } from '../../../code/recording.ts'
import { useWords } from '../../../ui/words.ts'
import { MemberTable } from './member-table.tsx'
import { valueInWords } from './value-words.ts'
import { type Assigned, outcomeOf } from './walk.ts'

interface Props {
  readonly followed: FollowedInvocation
  readonly at: number
  readonly node: number
}

/** Shows all variables after the current line has run, and marks those that it changed. */
export function Values({ followed, at, node }: Props) {
  const { codeView } = useWords()
  const { steps } = followed
  const step = steps[at] as LineStep
  const { named, kept: changes } = outcomeOf(followed, at)
  const locals = applyAssignments(step.locals, named)
  const state = steps[at + 1]?.globals ?? followed.globals
  const tables = [...state, ...locals].filter(({ value }) => value instanceof Float64Array)
  return (
    <div className="code-values">
      {locals.length > 0 && (
        <VariableList heading={codeView.inFunction(step.routine)} names={locals} changes={named} />
      )}
      <VariableList heading={codeView.keeps(node)} names={state} changes={changes} />
      <MemberTable tables={tables} changes={changes} pointers={locals} />
    </div>
  )
}

interface VariableListProps {
  readonly heading: string
  readonly names: readonly Named[]
  readonly changes: readonly Assigned[]
}

function VariableList({ heading, names, changes }: VariableListProps) {
  const words = useWords()
  const single = names.filter(({ value }) => !(value instanceof Float64Array))
  if (single.length === 0) return null
  return (
    <>
      <h2>{heading}</h2>
      <dl>
        {single.map(({ name, value }) => (
          <div key={name} className={changes.some(({ path }) => path === name) ? 'changed' : undefined}>
            <dt>
              <code>{name}</code>
            </dt>
            <dd className="figure">{valueInWords(value, name, words)}</dd>
          </div>
        ))}
      </dl>
    </>
  )
}

/** Returns the locals with a line's assignments applied. */
function applyAssignments(names: readonly Named[], changed: readonly Assigned[]): readonly Named[] {
  const fresh = changed.flatMap(({ path, value }) => (value === undefined ? [] : [{ name: path, value }]))
  const old = names.map((one) => fresh.find(({ name }) => name === one.name) ?? one)
  return [...old, ...fresh.filter(({ name }) => !names.some((one) => one.name === name))]
}
