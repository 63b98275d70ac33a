/** Log lines that the reader does not understand, shown as plain text. */
import './quoted-lines.css'
import { useEffect, useState } from 'react'
import { usePage } from '../../../app/page.ts'
import { showControls } from '../../../sim/core/input/control-characters.ts'
import type { Incident } from '../../../sim/trace/incident.ts'
import { useMessages } from '../../../ui/messages.ts'
import type { Quote, QuoteScope } from '../findings/quotes.ts'
import { importOf } from './imported-logs.ts'

interface Props {
  readonly quotes: readonly Quote[]
  readonly title: string
  readonly isOpen: boolean
}

export function QuotedLines({ quotes, title, isOpen }: Props) {
  const { logFindings } = useMessages()
  if (quotes.length === 0) return null
  return (
    <details className="quoted-lines" open={isOpen}>
      <summary>{title}</summary>
      <ol>
        {quotes.map(({ file, number, text, count }) => (
          <li key={`${file}:${number}`}>
            <bdi translate="no">{`${showControls(file)}:${number}`}</bdi>{' '}
            {logFindings.quotes.similar(count - 1)}
            <samp translate="no">{showControls(text, '\t')}</samp>
          </li>
        ))}
      </ol>
    </details>
  )
}

interface OtherLinesProps {
  readonly incident: Incident
  readonly occasion?: QuoteScope
  readonly isOpen: boolean
}

/** Asks the worker that holds the logs for its quotes. A saved incident or a lesson's has none. */
export function OtherLines({ incident, occasion, isOpen }: OtherLinesProps) {
  const page = usePage()
  const words = useMessages().logFindings.quotes
  const [quotes, setQuotes] = useState<readonly Quote[]>([])
  useEffect(() => {
    let isCurrent = true
    const reader = importOf(page, incident)?.source.reader
    void reader?.quote(occasion).then((found) => isCurrent && setQuotes(found ?? []))
    return () => {
      isCurrent = false
      setQuotes([])
    }
  }, [page, incident, occasion])
  const scopedTitle = occasion === 'untimed' ? words.untimed : words.around
  return <QuotedLines quotes={quotes} title={occasion ? scopedTitle : words.anywhere} isOpen={isOpen} />
}
