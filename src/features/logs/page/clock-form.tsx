/** Asks for the hosts' clock offsets, if the logs suggest that their clocks differ. */
import './clock-form.css'
import { useMemo, useState } from 'react'
import { typedWork } from '../../../session/storage/typed-work.ts'
import { useMessages } from '../../../ui/messages.ts'
import { NumberField } from '../../../views/fields/number-field.tsx'
import type { TimeQuestion } from './imported-logs.ts'

/** Two days cover every pair of time zones. */
export const OFFSET = { unit: 'ms', minimum: -172_800_000, maximum: 172_800_000 } as const

/** Only the changed offsets are sent, so that the logs are checked again. A 0 would say that all is well. */
export function ClockForm({ imported: { incident, summary, corrections, source }, answer }: TimeQuestion) {
  const { logs } = useMessages()
  const keptAs = `clock offsets ${source.key}`
  const kept = useMemo(() => typedWork<[string, number][]>(keptAs), [keptAs])
  const current = new Map(summary.hosts.map(({ id }) => [id, corrections.offsetsMs?.get(id) ?? 0]))
  const [typed, setTyped] = useState(() => new Map(kept.read()))
  const changed = new Map([...typed].filter(([id, ms]) => ms !== current.get(id)))
  const isValid = ![...typed.values()].some(Number.isNaN)

  function change(id: string, ms: number): void {
    const next = new Map(typed).set(id, ms)
    kept.write([...next])
    setTyped(next)
  }

  function finish(offsetsMs: ReadonlyMap<string, number>): void {
    kept.write(undefined)
    answer({ offsetsMs })
  }

  return (
    <form
      className="clock-form"
      onSubmit={(event) => {
        event.preventDefault()
        finish(changed)
      }}
    >
      <p>{[...current.values()].some(Boolean) ? logs.checkOffsets : logs.enterOffsets}</p>
      <table>
        <thead>
          <tr>
            <th scope="col">{logs.host}</th>
            <th scope="col">{logs.offset}</th>
          </tr>
        </thead>
        <tbody>
          {summary.hosts.map(({ id, member }) => {
            const name = incident.members[member]?.name ?? id
            return (
              <tr key={id}>
                <th scope="row" translate="no" title={id}>
                  {name}
                </th>
                <td>
                  <NumberField
                    aria-label={logs.offsetOf(name)}
                    spec={OFFSET}
                    keptAs={`${keptAs} ${id}`}
                    value={typed.get(id) ?? current.get(id) ?? 0}
                    change={(ms) => change(id, ms)}
                  />
                </td>
              </tr>
            )
          })}
        </tbody>
      </table>
      <div className="row">
        <button type="submit" className="prime" disabled={changed.size === 0 || !isValid}>
          {logs.proceed}
        </button>
        <button type="button" onClick={() => finish(current)}>
          {logs.clocksAgree}
        </button>
      </div>
    </form>
  )
}
