/** The table of an in-flight message's entries. */
import { scriptForNode } from '../../sim/core/user-code/custom-protocol.ts'
import '../../ui/table.css'
import './message-content.css'
import { kindName } from '../../locales/label.ts'
import { nodeName } from '../../locales/node-name.ts'
import { messageRows } from '../../model/lists/changes.ts'
import { readMemberLists } from '../../model/lists/rows.ts'
import { runTimeBase } from '../../model/simulated/actual-state.ts'
import { recentFlights } from '../../model/simulated/messages-in-flight.ts'
import { sendingFunctionOf } from '../../model/simulated/relay.ts'
import { useLive } from '../../model/use-run.ts'
import type { RunHandle } from '../../session/session.ts'
import { clockAt } from '../../sim/core/time/clock.ts'
import { useMessages } from '../../ui/messages.ts'

interface Props {
  readonly run: RunHandle
  /** The sender and the message's sequence number. */
  readonly from: number
  readonly seq: number
}

/** What an in-flight message carries, beside what its receiver holds now. */
export function MessageContent({ run: handle, from, seq }: Props) {
  const run = useLive(handle)
  const t = useMessages()
  const { protocol, frame } = run
  const flight = recentFlights(run).find((one) => one.from === from && one.seq === seq)
  if (flight === undefined) return null
  const { message } = t
  const lists = readMemberLists(run, t)
  const entries = run.details.contentOf(flight, frame.tick)
  const rows = entries && messageRows(lists, flight.to, entries)
  const isScripted = scriptForNode(run.schedule.scenario, from) !== undefined
  const receiver = nodeName(flight.to)
  const kind = sendingFunctionOf(run, flight) ?? kindName(t.messageKinds, protocol.messageKinds[flight.kind])
  const agoMs = clockAt(frame.tick, runTimeBase(run)) - clockAt(flight.sentTick, runTimeBase(run))
  return (
    <section className="message-content">
      <p>{message.sent(kind, t.format.seconds(agoMs), flight.bytes)}</p>
      {rows === null && <p className="note">{t.later.loading}</p>}
      {rows?.length === 0 && <p className="note">{isScripted ? message.opaque : message.empty}</p>}
      {rows !== null && rows.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: scroll containers must be focusable.
        <div className="entries" tabIndex={0}>
          <table>
            <thead>
              <tr>
                <th scope="col">{lists.table ? t.tables.row : t.members.member}</th>
                <th scope="col">{message.carries}</th>
                <th scope="col">{message.held(receiver)}</th>
              </tr>
            </thead>
            <tbody>
              {rows.map(({ member, name = nodeName(member), text, isNew }) => (
                <tr key={`${member} ${text}`} className={isNew ? 'new' : undefined}>
                  <th scope="row" translate="no">
                    {name}
                  </th>
                  <td>
                    {text} {isNew && <small>{message.isNew}</small>}
                  </td>
                  <td>{lists.inWords(flight.to, member)}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      <h3>{message.actions}</h3>
    </section>
  )
}
