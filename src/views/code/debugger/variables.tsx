/** The debugger's variables panel: locals, node state and per-member arrays. */

import { nodeName } from '../../../locales/node-name.ts'
import type { LineStep, NamedValue } from '../../../sim/script/line-recorder.ts'
import type { ReplayedCall } from '../../../sim/script/replay-call.ts'
import { useMessages } from '../../../ui/messages.ts'
import { formatScriptValue } from './format-value.ts'
import { type Assignment, stepEffects } from './step-effects.ts'

interface Props {
  readonly followed: ReplayedCall
  readonly at: number
  readonly node: number
}

/** Shows all variables after the current line has run, and marks those that it changed. */
export function Variables({ followed, at, node }: Props) {
  const { codeView } = useMessages()
  const { steps } = followed
  const step = steps[at] as LineStep
  const { localChanges, stateChanges: changes } = stepEffects(followed, at)
  const locals = applyAssignments(step.locals, localChanges)
  const state = steps[at + 1]?.globals ?? followed.globals
  const tables = [...state, ...locals].filter(({ value }) => value instanceof Float64Array)
  return (
    <div className="code-values">
      {locals.length > 0 && (
        <VariableList heading={codeView.inFunction(step.routine)} names={locals} changes={localChanges} />
      )}
      <VariableList heading={codeView.nodeState(node)} names={state} changes={changes} />
      <PerMemberTable tables={tables} changes={changes} pointers={locals} />
    </div>
  )
}

interface VariableListProps {
  readonly heading: string
  readonly names: readonly NamedValue[]
  readonly changes: readonly Assignment[]
}

function VariableList({ heading, names, changes }: VariableListProps) {
  const messages = useMessages()
  const single = names.filter(({ value }) => !(value instanceof Float64Array))
  if (single.length === 0) return null
  return (
    <>
      <h2>{heading}</h2>
      <dl>
        {single.map(({ name, value }) => (
          <div key={name} className={changes.some(({ path }) => path === name) ? 'changed' : undefined}>
            <dt>
              <code translate="no">{name}</code>
            </dt>
            <dd className="figure">{formatScriptValue(value, name, messages)}</dd>
          </div>
        ))}
      </dl>
    </>
  )
}

/** Returns the locals with a line's assignments applied. */
function applyAssignments(
  names: readonly NamedValue[],
  changed: readonly Assignment[],
): readonly NamedValue[] {
  const fresh = changed.flatMap(({ path, value }) => (value === undefined ? [] : [{ name: path, value }]))
  const old = names.map((one) => fresh.find(({ name }) => name === one.name) ?? one)
  return [...old, ...fresh.filter(({ name }) => !names.some((one) => one.name === name))]
}

interface PerMemberTableProps {
  /** The per-member arrays. */
  readonly tables: readonly NamedValue[]
  readonly changes: readonly Assignment[]
  /** Variables that may hold a member's id. */
  readonly pointers: readonly NamedValue[]
}

/** Variable names that scripts conventionally use for a member's id. */
const MEMBER_NAMES = new Set(['id', 'member', 'node', 'from'])

/** Shows a node's per-member arrays side by side, one row per member. */
function PerMemberTable({ tables, changes, pointers }: PerMemberTableProps) {
  const messages = useMessages()
  const members = Math.max(0, ...tables.map(({ value }) => (value as Float64Array).length))
  if (members === 0) return null
  const pointed = pointers.filter(({ name, value }) => MEMBER_NAMES.has(name) && typeof value === 'number')
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">{messages.codeView.member}</th>
          {tables.map(({ name }) => (
            <th key={name} scope="col" className="figure">
              <code translate="no">{name}</code>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {Array.from({ length: members }, (_, member) => {
          const names = pointed.filter(({ value }) => value === member).map(({ name }) => name)
          return (
            <tr key={nodeName(member)} className={names.length > 0 ? 'current-member' : undefined}>
              <th scope="row" translate="no">
                {nodeName(member)} {names.length > 0 && <code translate="no">{names.join(', ')}</code>}
              </th>
              {tables.map(({ name, value }) => {
                const path = `${name}[${member}]`
                const isChanged = changes.some((one) => one.path === path || one.path === name)
                return (
                  <td key={name} className={isChanged ? 'figure changed' : 'figure'}>
                    {formatScriptValue((value as Float64Array)[member], path, messages)}
                  </td>
                )
              })}
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}
