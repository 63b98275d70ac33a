/** The node's variables after the marked line. */
import { useLayoutEffect, useRef } from 'react'
import { nodeName } from '../../../../locales/node-name.ts'
import { ABSENT } from '../../../../sim/core/members/belief.ts'
import { type LineStep, type NamedValue, snapshotValue } from '../../../../sim/script/line-recorder.ts'
import { isPrimitive } from '../../../../sim/script/value.ts'
import { useMessages } from '../../../../ui/messages.ts'
import { formatAsCode } from './format-value.ts'
import { type MemberRow, sortVariables } from './member-rows.ts'
import { memberChangedBy, variablesAfter } from './step-effects.ts'
import type { ShownStep } from './use-shown-step.ts'

interface Props {
  readonly step: ShownStep
  /** Null if the protocol keeps data instead of members, so that its lists are by key. */
  readonly nodes: number | null
}

export function StepVariables({ step: { followed, at: marked, focus, decision, isAtCursor }, nodes }: Props) {
  const messages = useMessages()
  const at = marked ?? followed.steps.length - 1
  const { state, locals } = variablesAfter(followed, at)
  const given = handlerObjects(followed.steps, at)
  // A message's body is often passed on under another name.
  const own = locals.filter((local) => !given.some((one) => isSameVariable(one, local)))
  const variables = isAtCursor ? [...state, ...given, ...own] : state
  const { rows, others } = nodes === null ? { rows: [], others: variables } : sortVariables(variables, nodes)
  const followsLine = marked !== null && !decision && nodes !== null
  const highlighted = followsLine ? memberChangedBy(followed, marked, focus, nodes) : focus
  return (
    <>
      {rows.length > 0 && <MemberTable rows={rows} focus={highlighted} />}
      <ul className="step-values" translate="no">
        {others.map(({ name, value }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a local variable may have a global's name.
          <li key={i}>
            <code>
              <span>{name} =</span> {formatAsCode(value, name, messages)}
            </code>
          </li>
        ))}
      </ul>
    </>
  )
}

/** Returns the lists and objects of the handler that led to a step, such as the message's body. */
function handlerObjects(steps: readonly LineStep[], at: number): NamedValue[] {
  let caller = steps[steps[at]?.caller ?? -1]
  while (caller && caller.caller >= 0) caller = steps[caller.caller]
  return caller?.locals.filter(({ value }) => !isPrimitive(value)) ?? []
}

function isSameVariable(one: NamedValue, other: NamedValue): boolean {
  return snapshotValue(one.value, other.value) === one.value
}

function MemberTable({ rows, focus }: { readonly rows: readonly MemberRow[]; readonly focus: number }) {
  const messages = useMessages()
  const { shownStep: t, member: memberLabel } = messages.codeView
  const focusHeading = useRef<HTMLTableCellElement>(null)
  // biome-ignore lint/correctness/useExhaustiveDependencies: the ref moves with the focus member.
  useLayoutEffect(() => {
    const heading = focusHeading.current
    const panel = heading?.closest('.code-panel')
    if (!heading || !panel) return
    const offset = heading.getBoundingClientRect().right - panel.getBoundingClientRect().right
    // The next column shows that there are more, unless it would push this one under the names.
    panel.scrollLeft += offset + Math.min(heading.offsetWidth, panel.clientWidth / 8)
  }, [focus])
  const classOf = (member: number): string | undefined => (member === focus ? 'focus-member' : undefined)
  return (
    <table className="step-table">
      <thead>
        <tr>
          <th scope="row">
            <span className="unseen">{memberLabel}</span>
          </th>
          {rows[0]?.cells.map((_, member) => (
            <th
              key={nodeName(member)}
              scope="col"
              className={classOf(member)}
              ref={member === focus ? focusHeading : undefined}
            >
              {nodeName(member)}
              {member === focus && <span className="unseen">{t.highlighted}</span>}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ name, cells }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a local variable may have a global's name.
          <tr key={i}>
            <th scope="row" translate="no">
              {name}
            </th>
            {cells.map((cell, member) => (
              <td key={nodeName(member)} className={classOf(member)}>
                {cell === undefined || cell === ABSENT ? (
                  <span role="img" aria-label={t.noEntry}>
                    –
                  </span>
                ) : (
                  <div className="step-cell">{formatAsCode(cell, name, messages)}</div>
                )}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
