/**
 * Lets the messages of a block share their strings, as they do within one thread. Posting copies a string wherever it
 * occurs, but an object only once. Without this, a storm of long strings fills the memory before it reaches its limits.
 */

/** Copying a shorter string costs little more than referring to it. */
const MIN_LENGTH = 16

/** Replaces equal strings with one `String` object, in place. Returns whether there were any to replace. */
export function boxStrings(bodies: unknown[]): boolean {
  const boxes = new Map<string, object>()
  replaceStrings(bodies, (text) => {
    if (text.length < MIN_LENGTH) return text
    if (!boxes.has(text)) boxes.set(text, Object(text))
    return boxes.get(text)
  })
  return boxes.size > 0
}

/** Reverses `boxStrings`. */
export function unboxStrings(bodies: readonly unknown[]): void {
  replaceStrings(bodies, (text) => text)
}

/** Visits the values of lists and records, but not keys, maps or sets. A body that `send` has copied has no cycles. */
function replaceStrings(container: object, replace: (text: string) => unknown): void {
  if (ArrayBuffer.isView(container)) return
  const entries = container as Record<string | number, unknown>
  for (const key of Array.isArray(container) ? container.keys() : Object.keys(container)) {
    const entry = entries[key]
    if (typeof entry === 'string' || entry instanceof String) entries[key] = replace(String(entry))
    else if (typeof entry === 'object' && entry !== null) replaceStrings(entry, replace)
  }
}
