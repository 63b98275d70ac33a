import type { ReactNode } from 'react'
import type { InputError } from '../../core/problem.ts'
import { useMessages } from '../../ui/words.ts'
import { CopyLine } from './copy-line.tsx'
import { QrCode } from './qr-code.tsx'

interface NoLinkProps {
  readonly problem: InputError
}

/** Explains why the run has no link. */
export function NoLink({ problem }: NoLinkProps) {
  const { recording, problems } = useMessages()
  return (
    <section>
      <h3>{recording.share.link}</h3>
      <p className="hint">{problems[problem.code](problem.values)}</p>
    </section>
  )
}

interface Props {
  readonly link: string
  /** The link's options. */
  readonly options?: ReactNode
}

/** URLs that do not work from another computer. */
const LOCAL_URL = /^(file:|https?:\/\/(localhost|127\.|\[::1\]))/

/** Shows the link to the current moment, as text and as a QR code. */
export function ShareLink({ link, options }: Props) {
  const { share } = useMessages().recording
  return (
    <section>
      <h3>{share.link}</h3>
      <p className="hint">{share.linkHelp}</p>
      {LOCAL_URL.test(link) && <p className="note">{share.onlyHere}</p>}
      <CopyLine label={share.link} text={link} copy={share.copy} />
      {options}
      <QrCode text={link} />
    </section>
  )
}
