import './members-field.css'
import { useId } from 'react'
import { formatMembers, parseMembers } from '../../core/members.ts'
import { nodeName } from '../../locales/node-name.ts'
import { useMessages } from '../../ui/words.ts'

interface MembersFieldProps {
  readonly label: string
  readonly hint: string
  readonly nodes: number
  /** In scenario syntax, such as `0-3`. */
  readonly value: string
  /** Whether the field splits the members into two sides. */
  readonly sides: boolean
  readonly problem: string | null
  change(value: string): void
}

/** Above this many nodes, members are typed by number instead of listed. */
export const MAX_LISTED = 256

/** Checkboxes for a set of members. A letter or a check mark shows the selection, so colour is not the only cue. */
export function MembersField({ label, hint, nodes, value, sides, problem, change }: MembersFieldProps) {
  const words = useMessages()
  const { form } = words.acting
  const id = useId()
  const selected = new Set(parseMembers(value, nodes) ?? [])
  const all = Array.from({ length: nodes }, (_, node) => node)
  const choose = (wanted: (node: number) => boolean) => (): void => change(formatMembers(all.filter(wanted)))
  return (
    <fieldset className="members-field" aria-describedby={`${id}-hint`}>
      <legend>{label}</legend>
      {nodes > MAX_LISTED && (
        <input
          type="text"
          className="members-text"
          aria-label={label}
          placeholder={`0-${nodes - 1}`}
          value={value}
          onChange={(event) => change(event.target.value)}
        />
      )}
      <div className="members-choice">
        {(nodes > MAX_LISTED ? [] : all).map((node) => (
          <label key={node} className={sides && selected.has(node) ? 'side-a' : undefined}>
            <input
              type="checkbox"
              checked={selected.has(node)}
              onChange={() => choose((each) => (each === node ? !selected.has(each) : selected.has(each)))()}
            />
            <span>
              {nodeName(node)}
              {sides && <b>{selected.has(node) ? form.sideA : form.sideB}</b>}
            </span>
          </label>
        ))}
      </div>
      <div className="members-helpers">
        <button type="button" className="quiet" onClick={choose((node) => node < nodes / 2)}>
          {form.firstHalf}
        </button>
        <button type="button" className="quiet" onClick={choose((node) => node % 2 === 0)}>
          {form.everyOther}
        </button>
        <button type="button" className="quiet" onClick={choose((node) => !selected.has(node))}>
          {form.invert}
        </button>
      </div>
      <p className={problem ? 'hint wrong' : 'hint'} id={`${id}-hint`}>
        {problem ?? hint}
      </p>
    </fieldset>
  )
}
