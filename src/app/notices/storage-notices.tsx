/** The notices about stored work: what the browser refused to save, what an edit replaced, and a frame's earlier runs. */
import { useEffect } from 'react'
import { useStored } from '../../model/use-stored.ts'
import { fileOfText } from '../../session/storage/drafts.ts'
import { discardReplaced, replacedTexts } from '../../session/storage/replaced-texts.ts'
import {
  readTabValue,
  retryPending,
  unsavedWork,
  type WorkFile,
  writeTabValue,
} from '../../session/storage/storage.ts'
import { digestOfText } from '../../sim/core/records/digest.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useMessages } from '../../ui/messages.ts'
import { Notice } from '../../ui/overlays/notice.tsx'
import { usePage } from '../page.ts'
import { download } from '../playground/share/download.ts'
import './notices.css'

const DISMISSED_KEY = 'gossip-playground-dismissed-replacement'

/** The texts that the user has downloaded, and so cannot lose by leaving. */
const downloaded = new Set<string>()

/** These notices can last for the whole visit, so they get a row of the page and cover nothing. */
export function StorageNotices() {
  return (
    <div className="storage-notices">
      <UnsavedNotice />
      <ReplacedNotice />
      <BackupNotice />
    </div>
  )
}

/** Says that work is not saved, offers it as files, and asks before the page is left. */
function UnsavedNotice() {
  const { codeView } = useMessages()
  const { files } = useStore(unsavedWork)
  useEffect(() => {
    addEventListener('beforeunload', askIfUnsaved)
    return () => removeEventListener('beforeunload', askIfUnsaved)
  }, [])
  if (files.size === 0) return null
  return (
    <Notice
      text={codeView.storage.unsaved}
      label={codeView.storage.download}
      act={downloadUnsaved}
      cause="unsaved"
    />
  )
}

/** Offers the latest version of a script that an edit overwrote. */
function ReplacedNotice() {
  const { storage } = useMessages().codeView
  const isEditing = useStore(usePage().editor, ({ code }) => code !== null)
  const replaced = useStored(() => (isEditing ? replacedTexts().at(-1) : undefined))
  if (!replaced) return null
  const digest = digestOfText(replaced.text)
  if (digest === readTabValue(DISMISSED_KEY)) return null
  return (
    <Notice
      text={storage.replaced}
      label={storage.download}
      act={() => downloadFile(fileOfText(replaced))}
      cause={digest}
      onDismiss={() => writeTabValue(DISMISSED_KEY, digest)}
    >
      <button type="button" className="quiet" onClick={() => discardReplaced(replaced)}>
        {storage.discard}
      </button>
    </Notice>
  )
}

/** Offers what the user had done in an embedded page before it crashed or its host reloaded it. */
function BackupNotice() {
  const { backups } = useMessages().codeView.storage
  const { offer } = useStore(usePage().backups)
  if (offer === null) return null
  return (
    <Notice text={backups.saved(offer.count)} label={backups.restore} act={() => void offer.restore()}>
      <button type="button" className="quiet" onClick={offer.discard}>
        {backups.discard}
      </button>
    </Notice>
  )
}

const unsavedFiles = (): WorkFile[] => [...unsavedWork.get().files.values()].map((toFile) => toFile())

function askIfUnsaved(event: Event): void {
  retryPending()
  // Learning platforms often block a frame's storage, and the question would then come with each of their pages.
  // So an embedded page asks only about text that the user wrote.
  const files = unsavedFiles().filter(({ isProgress }) => !isProgress || window.parent === window)
  if (files.some(({ text }) => !downloaded.has(text))) event.preventDefault()
}

function downloadUnsaved(): void {
  // All the answers of a lesson give the same file.
  for (const file of new Map(unsavedFiles().map((one) => [one.text, one])).values()) downloadFile(file)
}

function downloadFile({ name, text }: WorkFile): void {
  downloaded.add(text)
  download(name, [text], 'application/octet-stream')
}
