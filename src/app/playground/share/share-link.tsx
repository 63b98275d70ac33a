/** Shows a link as text and as a QR code. */

import { generate } from 'lean-qr'
import { type ReactNode, useMemo, useState } from 'react'
import { shortenLink } from '../../../session/share/short-link.ts'
import type { InputError } from '../../../sim/core/result.ts'
import { CopyButton } from '../../../ui/controls/copy-button.tsx'
import { useMessages } from '../../../ui/messages.ts'
import './qr-code.css'

/** Explains why the run has no link. */
export function NoLink({ error }: { readonly error: InputError }) {
  const { recording, errors } = useMessages()
  return (
    <section>
      <h3>{recording.share.link}</h3>
      <p className="hint">{errors[error.code](error.values)}</p>
    </section>
  )
}

interface Props {
  readonly link: string
  /** What the link opens. */
  readonly help: string
  /** Whether the dialog offers the same as a file. */
  readonly hasFile: boolean
  /** The link's options. */
  readonly options?: ReactNode
}

/** URLs that do not work from another computer. */
const LOCAL_URL = /^(file:|https?:\/\/(localhost|127\.|\[::1\]))/

/** Shows a link as text, and offers its QR code. */
export function ShareLink({ link: plain, help, hasFile, options }: Props) {
  const { share } = useMessages().recording
  const link = useMemo(() => shortenLink(plain), [plain])
  return (
    <>
      <section>
        <h3>{share.link}</h3>
        <p className="hint">{help}</p>
        {LOCAL_URL.test(link) && <p className="note">{hasFile ? share.onlyHereOrFile : share.onlyHere}</p>}
        <CopyLine label={share.link} text={link} copy={share.copy} />
        {options}
      </section>
      <SharePart heading={share.codeHeading}>
        <QrCode text={link} />
      </SharePart>
    </>
  )
}

interface PartProps {
  readonly heading: string
  readonly className?: string
  readonly isOpenAtFirst?: boolean
  readonly children: ReactNode
}

/** Another way to share, folded under its heading. */
export function SharePart({ heading, className = '', isOpenAtFirst, children }: PartProps) {
  return (
    <details
      className={`share-part ${className}`.trim()}
      open={isOpenAtFirst}
      onToggle={({ currentTarget }) =>
        currentTarget.open && currentTarget.scrollIntoView({ block: 'nearest' })
      }
    >
      <summary>
        <h3>{heading}</h3>
      </summary>
      {children}
    </details>
  )
}

interface CopyLineProps {
  readonly label: string
  readonly text: string
  /** The button's label. */
  readonly copy: string
}

/** A read-only line of text with a copy button. */
export function CopyLine({ label, text, copy }: CopyLineProps) {
  return (
    <div className="share-link">
      <input type="text" readOnly aria-label={label} value={text} onFocus={(e) => e.target.select()} />
      <CopyButton label={copy} className="prime" toText={() => text} />
    </div>
  )
}

/** A camera at the back of a room cannot read a denser code from a screen. */
const MAX_CHARACTERS = 1800
/** The quiet zone that the standard requires, in modules. */
const QUIET = 4

/** Draws text as a QR code in one path. A click toggles full screen. */
function QrCode({ text }: { readonly text: string }) {
  const { share } = useMessages().recording
  const [large, setLarge] = useState(false)
  const code = useMemo(() => (text.length > MAX_CHARACTERS ? null : drawCode(text)), [text])
  if (code === null) return <p className="hint">{share.codeTooLong}</p>
  const size = code.size + 2 * QUIET
  return (
    <button
      type="button"
      className={large ? 'qr large' : 'qr'}
      title={large ? share.shrink : share.enlarge}
      onClick={() => setLarge(!large)}
    >
      <svg viewBox={`${-QUIET} ${-QUIET} ${size} ${size}`} role="img" aria-label={share.code}>
        <rect className="qr-paper" x={-QUIET} y={-QUIET} width={size} height={size} />
        <path className="qr-ink" d={code.path} />
      </svg>
      <span className="unseen">{large ? share.shrink : share.enlarge}</span>
    </button>
  )
}

function drawCode(text: string): { readonly size: number; readonly path: string } {
  const code = generate(text)
  let path = ''
  for (let y = 0; y < code.size; y++)
    for (let x = 0; x < code.size; x++) if (code.get(x, y)) path += `M${x},${y}h1v1h-1z`
  return { size: code.size, path }
}
