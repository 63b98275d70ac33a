import type { RefObject } from 'react'
import { CUSTOM_PROTOCOL } from '../../../core/own-protocol.ts'
import type { Run } from '../../../run/run.ts'
import { useMessages } from '../../../ui/words.ts'
import { BLANK_SCRIPT } from './blank.ts'
import { savedOrBlankScript } from './own-code.ts'
import { applyEdit } from './text-editor.tsx'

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
export function ScriptPresets({ run, field, text, original, kept, isOwn }: ScriptPresetsProps) {
  const { codeView } = useMessages()
  const others = [
    { label: codeView.takeBack, other: original },
    { label: codeView.bringBack, other: kept ?? original },
    { label: codeView.blank, other: BLANK_SCRIPT },
  ].filter(({ other }, i, all) => other !== text && all.findIndex((one) => one.other === other) === i)
  const replace = (other: string): void => {
    if (field.current) applyEdit(field.current, { text: other, from: 0, to: text.length, chosen: [0, 0] })
  }
  const makeOwn = (): void => {
    const { nodes, seed, actions } = run.store.get().scenario
    void run.load({ protocol: CUSTOM_PROTOCOL, nodes, seed, actions, code: savedOrBlankScript() })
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
