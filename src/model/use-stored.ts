import { storageChanges } from '../session/storage/storage.ts'
import { useStore } from '../ui/hooks/use-store.ts'

/** Reads from browser storage, and re-renders when this tab or another changes it. */
export function useStored<Value>(read: () => Value): Value {
  useStore(storageChanges)
  return read()
}
