/** Connects the editor's text to its stored draft. */
import { useEffect, useRef, useState } from 'react'
import { useStored } from '../../../model/use-stored.ts'
import { readDraft, saveDraft, saveEditedDeclaration, saveOwnCode } from '../../../session/storage/drafts.ts'
import type { Code, CustomDeclaration } from '../../../sim/core/user-code/custom-protocol.ts'

interface Options {
  readonly draftKey: string
  /** The source before any edits. */
  readonly original: string
  /** Puts another tab's text into the editor. */
  show(source: string): void
}

interface Draft {
  readonly text: string
  /** The draft from before the editor opened, or from before another tab discarded it. */
  readonly savedDraft: string | null
  /** Whether the text came from another tab. */
  readonly isFollowed: boolean
  change(source: string): void
}

/** Saves each edit, and follows the edits of other tabs. */
export function useDraft({ draftKey, original, show }: Options): Draft {
  const [savedDraft, setSavedDraft] = useState(() => readDraft(draftKey))
  const [shown, setShown] = useState({ text: savedDraft ?? original, isFollowed: false })
  /** What the next edit starts from. State would lag behind edits that come between two renders. */
  const latest = useRef(shown.text)
  /** The stored draft as this editor last saw it. */
  const seen = useRef(savedDraft)
  const isFollowing = useRef(false)

  // Following waits for a render, because running a script changes the draft's key and the storage together.
  const draft = useStored(() => readDraft(draftKey))
  useEffect(() => {
    // An edit since this render has outdated `draft`, and causes another render.
    if (draft === seen.current || draft !== readDraft(draftKey)) return
    seen.current = draft
    const next = draft ?? original
    if (next === latest.current) return
    if (draft === null) setSavedDraft(latest.current)
    isFollowing.current = true
    show(next)
    isFollowing.current = false
  })

  const change = (text: string): void => {
    setShown({ text, isFollowed: isFollowing.current })
    // Only a text that the editor has shown may be the base of an edit, or the edit could destroy an unseen one.
    const base = latest.current
    latest.current = text
    if (isFollowing.current || text === base) return
    saveDraft(draftKey, text === original ? null : text, base)
    seen.current = readDraft(draftKey)
  }
  return { ...shown, savedDraft, change }
}

/** Saves the user's own protocol when it is edited. `declares` is undefined for a built-in protocol. */
export function useSavedProtocol(
  text: string,
  declares: CustomDeclaration | undefined,
  isFollowed: boolean,
  running: CustomDeclaration | undefined,
): void {
  const latest = useRef<Code>(undefined)
  useEffect(() => {
    const base = latest.current
    latest.current = { text, members: '', declares }
    if (!base || !declares) return
    const isEditedHere = text === base.text ? declares !== base.declares : !isFollowed
    if (!isEditedHere) return
    saveOwnCode(latest.current, base)
    const isRunning = JSON.stringify(declares) === JSON.stringify(running)
    saveEditedDeclaration(running && !isRunning ? running : null)
  }, [text, declares, isFollowed, running])
}
