/** Hooks for a form's state that survives a reload. */
import { useEffect, useMemo, useState } from 'react'
import type { WorkFile } from '../session/storage/storage.ts'
import { typedWork } from '../session/storage/typed-work.ts'
import { digestOfText } from '../sim/core/records/digest.ts'

type State<T> = readonly [T, (value: T) => void]

/** Like `useState`, but the value lasts as long as the tab. Each name has its own value. */
export function useTyped<T>(name: string, initial: T, toFile?: (value: T) => WorkFile): State<T> {
  const [latest, setLatest] = useState<{ readonly name: string; readonly value: T } | null>(null)
  const kept = useMemo(() => typedWork<T>(name).read(), [name])
  const change = (value: T): void => {
    setLatest({ name, value })
    typedWork(name, toFile).write(Object.is(value, initial) ? undefined : value)
  }
  return [latest?.name === name ? latest.value : (kept ?? initial), change]
}

/**
 * Like `useState`, for a dialog: closing it discards the value, but a reload does not. The value comes back only if the
 * dialog opens on the same `subject`.
 */
export function useTypedInDialog<T>(dialog: string, subject: unknown, initial: T): State<T> {
  const [name] = useState(() => `${dialog} ${digestOfText(JSON.stringify(subject))}`)
  const [first] = useState(initial)
  useEffect(() => () => typedWork(name).write(undefined), [name])
  return useTyped(name, first)
}
