/** The debugger's variables panel: locals, node state and per-member lists. */

import { nodeName } from '../../../locales/node-name.ts'
import { entryFor } from '../../../sim/core/records/round-details.ts'
import type { LineStep, NamedValue } from '../../../sim/script/line-recorder.ts'
import type { ReplayedCall } from '../../../sim/script/replay-call.ts'
import { SPECIAL_GLOBALS } from '../../../sim/script/script-api.ts'
import { isPrimitive, toIndex, type Value } from '../../../sim/script/value.ts'
import { useMessages } from '../../../ui/messages.ts'
import { formatScriptValue } from './format-value.ts'
import { type Assignment, stepEffects, variablesAfter } from './step-effects.ts'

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
  const { state, locals } = variablesAfter(followed, at)
  const tables = [...state, ...locals].filter(isPerMember)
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

/** Returns the members for which a variable has an entry, or none if its keys are not members. */
function membersIn({ name, value }: NamedValue): number[] {
  if (value instanceof Float64Array) return [...value.keys()]
  // The keys of any other variable may be sequence numbers, for example.
  if (isPrimitive(value) || (name !== SPECIAL_GLOBALS.stamps && name !== SPECIAL_GLOBALS.beliefs)) return []
  const keys = (value instanceof Map ? [...value.keys()] : Object.keys(value)).map(toIndex)
  return keys.every((key): key is number => typeof key === 'number' && key >= 0) ? keys : []
}

function isPerMember(variable: NamedValue): boolean {
  return membersIn(variable).length > 0
}

interface VariableListProps {
  readonly heading: string
  readonly names: readonly NamedValue[]
  readonly changes: readonly Assignment[]
}

function VariableList({ heading, names, changes }: VariableListProps) {
  const messages = useMessages()
  const single = names.filter((one) => !isPerMember(one))
  if (single.length === 0) return null
  return (
    <>
      <h2>{heading}</h2>
      <dl>
        {single.map(({ name, value }) => (
          <div
            key={name}
            className={changes.some(({ path }) => path.split(/[.[]/)[0] === name) ? 'changed' : undefined}
          >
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

interface PerMemberTableProps {
  /** The per-member lists. */
  readonly tables: readonly NamedValue[]
  readonly changes: readonly Assignment[]
  /** Variables that may hold a member's id. */
  readonly pointers: readonly NamedValue[]
}

/** Variable names that scripts conventionally use for a member's id. */
const MEMBER_NAMES = new Set(['id', 'member', 'node', 'from'])

/** Shows a node's per-member lists side by side, one row per member. */
function PerMemberTable({ tables, changes, pointers }: PerMemberTableProps) {
  const messages = useMessages()
  const members = [...new Set(tables.flatMap(membersIn))].sort((a, b) => a - b)
  if (members.length === 0) return null
  const pointed = pointers.filter(({ name }) => MEMBER_NAMES.has(name))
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
        {members.map((member) => {
          const names = pointed.filter(({ value }) => toIndex(value) === member).map(({ name }) => name)
          return (
            <tr key={nodeName(member)} className={names.length > 0 ? 'current-member' : undefined}>
              <th scope="row" translate="no">
                {nodeName(member)} {names.length > 0 && <code translate="no">{names.join(', ')}</code>}
              </th>
              {tables.map(({ name, value }) => {
                const path = `${name}[${member}]`
                const entry = entryFor(value, member) as Value
                const isChanged = changes.some((one) => one.path === path || one.path === name)
                return (
                  <td key={name} className={isChanged ? 'figure changed' : 'figure'}>
                    {entry !== undefined && formatScriptValue(entry, path, messages)}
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
