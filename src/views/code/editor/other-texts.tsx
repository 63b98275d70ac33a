import type { RefObject } from 'react'
import { OWN } from '../../../core/own-protocol.ts'
import type { Run } from '../../../run/run.ts'
import { useWords } from '../../../ui/words.ts'
import { BLANK } from './blank.ts'
import { ownCode } from './own-code.ts'
import { write } from './text-editor.tsx'

interface ScriptPresetsProps {
  readonly run: Run
  readonly field: RefObject<HTMLTextAreaElement | null>
  readonly text: string
  /** The source before any edits. */
  readonly original: string
  /** The draft saved earlier, if any. */
  readonly kept: string | null
  /** Whether the protocol is already a custom one. */
  readonly isOwn: boolean
}

/**
 * Buttons that replace the source with the original, the saved draft or a blank script. Each can be undone.
 */
export function OtherTexts({ run, field, text, original, kept, isOwn }: ScriptPresetsProps) {
  const { codeView } = useWords()
  const others = [
    { label: codeView.takeBack, other: original },
    { label: codeView.bringBack, other: kept ?? original },
    { label: codeView.blank, other: BLANK },
  ].filter(({ other }, i, all) => other !== text && all.findIndex((one) => one.other === other) === i)
  const replace = (other: string): void => {
    if (field.current) write(field.current, { text: other, from: 0, to: text.length, chosen: [0, 0] })
  }
  const makeOwn = (): void => {
    const { nodes, seed, actions } = run.store.get().scenario
    void run.load({ protocol: OWN, nodes, seed, actions, code: ownCode() })
  }
  return (
    <p className="code-others">
      {others.map(({ label, other }) => (
        <button key={label} type="button" className="quiet" onClick={() => replace(other)}>
          {label}
        </button>
      ))}
      {!isOwn && (
        <button type="button" className="quiet" onClick={makeOwn}>
          {codeView.makeOwn}
        </button>
      )}
    </p>
  )
}
