/** The dialog that takes a cluster's logs, reads them, and opens their replay or says why it cannot. */
import './logs-dialog.css'
import { useEffect, useState } from 'react'
import { usePage } from '../../../app/page.ts'
import { openAnyFiles } from '../../../app/playground/share/file-opener.ts'
import { FilePicker } from '../../../app/playground/share/file-picker.tsx'
import { asksForLogs } from '../../../app/route.ts'
import { useRun } from '../../../model/use-run.ts'
import { useTyped } from '../../../model/use-typed.ts'
import type { SessionProps } from '../../../session/session.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { describeRefusal } from '../describe.ts'
import type { Refused } from '../read.ts'
import { startLogReader } from '../worker/read-in-worker.ts'
import { importOf, incidentFrom, showImport } from './imported-logs.ts'
import { keyOfFiles, takeCorrections } from './kept-corrections.ts'
import { pastedFile } from './log-request.ts'
import { QuotedLines } from './quoted-lines.tsx'

export function LogsForm({ run }: SessionProps) {
  const page = usePage()
  const t = useMessages()
  const { logs } = t
  const files = useStore(page.dialogs, (open) => open.logs?.files ?? null)
  const { share, failure } = useReading(files)
  const [text, setText] = useTyped<string>('logs', '', (typed) => ({ name: 'pasted.log', text: typed }))
  const hasClosed = useRun(run, ({ replay, closedReplay }) => replay === null && closedReplay !== null)
  const isInPlayground = useStore(page.route, asksForLogs)
  const reopen = (): void => {
    page.close('logs')
    void run.leave('finding')
    void run.reopenIncident()
  }
  // A healthy cluster may log nothing about its members.
  const isQuiet = failure !== 'unreadable' && failure?.error.code === 'no-events'
  if (files !== null && failure === null)
    return (
      <div className="logs-form">
        <p role="status">{logs.reading(files.length)}</p>
        <progress value={share} aria-label={logs.reading(files.length)} />
        <div className="row">
          <button type="button" onClick={() => page.close('logs')}>
            {logs.cancel}
          </button>
          <p className="hint">{logs.privacy}</p>
        </div>
      </div>
    )
  return (
    <div className="logs-form">
      {failure && (
        <p className={isQuiet ? 'logs-error neutral' : 'logs-error'} role="alert">
          {failure === 'unreadable' ? logs.unreadable : describeRefusal(failure.error, t)}
        </p>
      )}
      {isQuiet && <QuotedLines quotes={failure.quotes ?? []} title={t.logFindings.quotes.anywhere} isOpen />}
      <div>
        <p>{logs.lead}</p>
        <p className="hint">{logs.privacy}</p>
      </div>
      {hasClosed && isInPlayground && (
        <div className="row">
          <button type="button" onClick={reopen}>
            {t.replay.reopen}
          </button>
          <p className="hint">{t.replay.closed}</p>
        </div>
      )}
      <div className="row">
        <FilePicker
          label={logs.choose}
          className="prime"
          pick={(picked) => void openAnyFiles(page, picked)}
        />
        <p className="hint">{logs.chooseHelp}</p>
      </div>
      <label>
        {logs.paste}
        <textarea
          rows={6}
          spellCheck={false}
          autoComplete="off"
          value={text}
          placeholder={EXAMPLE}
          onChange={(event) => setText(event.target.value)}
          onPaste={(event) => {
            // Laying out megabytes of text would freeze the page.
            const pasted = event.clipboardData.getData('text/plain')
            if (pasted.length <= MAX_SHOWN_LENGTH) return
            event.preventDefault()
            const { selectionStart, selectionEnd } = event.currentTarget
            const parts = [text.slice(0, selectionStart), pasted, text.slice(selectionEnd)]
            page.open({ kind: 'logs', files: [pastedFile(parts.filter(Boolean).join('\n'))] })
          }}
        />
      </label>
      <div className="row">
        <button
          type="button"
          disabled={text.trim() === ''}
          onClick={() => page.open({ kind: 'logs', files: [pastedFile(text)] })}
        >
          {logs.read}
        </button>
      </div>
      <p className="hint">{logs.systems}</p>
    </div>
  )
}

const MAX_SHOWN_LENGTH = 200_000
const EXAMPLE = 'web-1:\n2025/03/04 09:00:02 [INFO] memberlist: Suspect web-2 has failed, no acks received'

interface Reading {
  readonly files: readonly File[] | null
  readonly share: number
  readonly failure: Refused | 'unreadable' | null
}

/** Reads the files while the dialog is open. The run is not touched unless they hold an incident. */
function useReading(files: readonly File[] | null): Reading {
  const page = usePage()
  const fresh: Reading = { files, share: 0, failure: null }
  const [reading, setReading] = useState(fresh)
  useEffect(() => {
    if (files === null) return
    const reader = startLogReader((share) => setReading({ files, share, failure: null }))
    let isShown = false
    const fail = (failure: Reading['failure']): void => {
      reader.dispose()
      setReading({ files, share: 1, failure })
    }
    // The key is taken first, because a browser refuses a file that has changed, as a log in use soon does.
    void Promise.all([keyOfFiles(files).catch(() => null), reader.read(files)]).then(
      async ([key, result]) => {
        if (result !== 'read') return fail(result ?? 'unreadable')
        if (key === null) return fail('unreadable')
        // When files are added to the open ones, the user's answers about those still apply.
        const open = page.run.incident && importOf(page, page.run.incident)?.source
        const isAdded = open && !open.saved && open.files.every((file) => files.includes(file))
        const corrections = { ...(isAdded && open.corrections), ...takeCorrections(page, key) }
        const source = { files, key, reader, corrections }
        const incident = await incidentFrom(page, source)
        if (incident === null) return fail('unreadable')
        isShown = true
        page.close('logs')
        await showImport(page, source, incident)
      },
    )
    return () => {
      if (!isShown) reader.dispose()
    }
  }, [page, files])
  return reading.files === files ? reading : fresh
}
