/**
 * A posting is a sent message as reported to the coordinator, in one word: the receiver (14 bits), the drop
 * reason plus one (13 bits), a flag for a duplicate of the previous message, and a flag for a stream.
 */
const RECEIVER = 0x3fff
const LOST_SHIFT = 14
const LOST = 0x1fff
const COPY = 0x8000000
const STREAM = 0x10000000

/** Packs a posting. `lost` is the drop reason, or −1. */
export function packPosting(to: number, lost: number, isCopy: boolean, isStream = false): number {
  return to | ((lost + 1) << LOST_SHIFT) | (isCopy ? COPY : 0) | (isStream ? STREAM : 0)
}

export function postingReceiver(posting: number): number {
  return posting & RECEIVER
}

export function postingDropReason(posting: number): number {
  return ((posting >>> LOST_SHIFT) & LOST) - 1
}

export function isDuplicatePosting(posting: number): boolean {
  return (posting & COPY) !== 0
}

export function isStreamPosting(posting: number): boolean {
  return (posting & STREAM) !== 0
}
