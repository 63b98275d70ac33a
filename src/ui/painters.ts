/**
 * The paint callbacks of the animated views. The app's single animation loop calls them all once per frame,
 * so they show the same cursor.
 */
const painters = new Set<() => void>()
let suspensions = 0

/** Registers a painter. Returns a function that removes it. */
export function addPainter(paint: () => void): () => void {
  painters.add(paint)
  return () => painters.delete(paint)
}

/** Suspends painting while a large animated overlay covers the page. Returns a function that resumes it. */
export function suspendPainting(): () => void {
  suspensions++
  return () => void suspensions--
}

/** Calls every painter, unless painting is suspended. */
export function paintAll(): void {
  if (suspensions > 0) return
  for (const paint of painters) paint()
}
