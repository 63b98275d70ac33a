import { useState } from 'react'
import { RoundButton } from '../../ui/round-button.tsx'
import { useStore } from '../../ui/use-store.ts'
import { useMessages } from '../../ui/words.ts'
import { newVersion } from '../surroundings/offline.ts'

/** Offers to load a newer version of the page. It stays until dismissed. */
export function NewVersion() {
  const words = useMessages()
  const isThere = useStore(newVersion, (version) => version.isThere)
  const [isRead, setRead] = useState(false)
  if (!isThere || isRead) return null
  return (
    <div className="toast">
      <p>{words.newVersion.isThere}</p>
      <button type="button" onClick={() => location.reload()}>
        {words.newVersion.load}
      </button>
      <RoundButton icon="close" label={words.dismiss} onClick={() => setRead(true)} />
    </div>
  )
}
