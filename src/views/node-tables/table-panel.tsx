/** A node's table in its panel, with a form to write or delete a key where the protocol takes writes. */
import './table-panel.css'
import { type FormEvent, useId, useState } from 'react'
import { presenterFor } from '../../model/presenters/registry.ts'
import type { NodeProps } from '../../model/use-run.ts'
import { KEYS, MAX_VALUE } from '../../sim/core/members/node-table.ts'
import { isRunning } from '../../sim/trace/frame.ts'
import { Select } from '../../ui/controls/select.tsx'
import { useMessages } from '../../ui/messages.ts'
import { NumberField } from '../fields/lazy-number-field.ts'

export function TablePanel({ run, node }: NodeProps) {
  const t = useMessages()
  const { frameOf, table } = presenterFor(run.protocol)
  const frame = frameOf(run)
  const presenter = table?.({ run, frame, t })
  if (!presenter || frame.up[node] !== 1) return null
  return (
    <section className="table-panel" data-hold>
      <h3 aria-level={2}>{t.tables.of(node)}</h3>
      <dl>
        {presenter.rowNames.map((name, row) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{presenter.row(node, row).inWords}</dd>
          </div>
        ))}
      </dl>
      {presenter.takesWrites && <WriteForm run={run} node={node} />}
    </section>
  )
}

function WriteForm({ run, node }: NodeProps) {
  const { faultFields, tables } = useMessages()
  const id = useId()
  const [key, setKey] = useState<string>(KEYS[0])
  const [value, setValue] = useState(2)
  const isPaused = !isRunning(run.frame, node)
  const write = (event: FormEvent): void => {
    event.preventDefault()
    if (!isPaused && !Number.isNaN(value)) void run.inject({ kind: 'write', node, key, value })
  }
  return (
    <form onSubmit={write} noValidate>
      <label htmlFor={`${id}-key`}>{faultFields.key?.label}</label>
      <Select id={`${id}-key`} options={KEYS} value={key} labelOf={String} change={setKey} />
      <label htmlFor={id}>{faultFields.value?.label}</label>
      <NumberField id={id} spec={{ minimum: 0, maximum: MAX_VALUE }} value={value} change={setValue} />
      <span className="actions">
        <button type="submit" disabled={isPaused || Number.isNaN(value)}>
          {tables.keys.write(key)}
        </button>
        <button
          type="button"
          disabled={isPaused}
          onClick={() => void run.inject({ kind: 'delete', node, key })}
        >
          {tables.keys.delete(key)}
        </button>
      </span>
      {isPaused && <p className="note">{tables.keys.paused}</p>}
    </form>
  )
}
