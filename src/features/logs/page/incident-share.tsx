/** Saves the open incident as a file. Logs are too long and too private for a link. */
import { useState } from 'react'
import type { Incident } from '../../../sim/trace/incident.ts'
import { anonymize } from '../incident.ts'
import { writeIncident } from '../incident-file.ts'
import '../../../ui/controls/form.css'
import { download } from '../../../app/playground/share/download.ts'
import { useMessages } from '../../../ui/messages.ts'

export function IncidentShare({ incident }: { readonly incident: Incident }) {
  const { share } = useMessages().logs
  const [isAnonymous, setAnonymous] = useState(true)
  const [isTooLong, setTooLong] = useState(false)
  const save = (): void => {
    const text = writeIncident(isAnonymous ? anonymize(incident) : incident)
    setTooLong(!text.ok)
    const day = new Date(incident.events[0]?.timeMs ?? 0).toISOString().slice(0, 10)
    if (text.ok) download(`incident-${incident.system}-${day}.json`, [text.value], 'application/json')
  }
  return (
    <section>
      <p className="hint">{share.help}</p>
      <label className="toggle">
        <input
          type="checkbox"
          checked={isAnonymous}
          onChange={({ target }) => {
            setAnonymous(target.checked)
            setTooLong(false)
          }}
        />
        {share.anonymize}
      </label>
      <p className="hint">{isAnonymous ? share.anonymousHelp : share.fullHelp}</p>
      <button type="button" className="prime" onClick={save}>
        {share.save}
      </button>
      {isTooLong && (
        <p className="hint wrong" role="alert">
          {isAnonymous ? share.tooManyEvents : share.tooManyLines}
        </p>
      )}
    </section>
  )
}
