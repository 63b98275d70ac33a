import type { NamedValue } from '../../../code/recording.ts'
import { nodeName } from '../../../locales/node-name.ts'
import { useMessages } from '../../../ui/words.ts'
import { formatScriptValue } from './value-words.ts'
import type { Assignment } from './walk.ts'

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
export function PerMemberTable({ tables, changes, pointers }: PerMemberTableProps) {
  const words = useMessages()
  const members = Math.max(0, ...tables.map(({ value }) => (value as Float64Array).length))
  if (members === 0) return null
  const pointed = pointers.filter(({ name, value }) => MEMBER_NAMES.has(name) && typeof value === 'number')
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">{words.codeView.member}</th>
          {tables.map(({ name }) => (
            <th key={name} scope="col" className="figure">
              <code>{name}</code>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {Array.from({ length: members }, (_, member) => {
          const names = pointed.filter(({ value }) => value === member).map(({ name }) => name)
          return (
            <tr key={nodeName(member)} className={names.length > 0 ? 'pointed' : undefined}>
              <th scope="row">
                {nodeName(member)} {names.length > 0 && <code>{names.join(', ')}</code>}
              </th>
              {tables.map(({ name, value }) => {
                const path = `${name}[${member}]`
                const isChanged = changes.some((one) => one.path === path || one.path === name)
                return (
                  <td key={name} className={isChanged ? 'figure changed' : 'figure'}>
                    {formatScriptValue((value as Float64Array)[member], path, words)}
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
