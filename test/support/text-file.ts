/** Pasted text as a file. */
export function textFile(name: string, text: string) {
  const blob = new Blob([text])
  return { name, size: blob.size, stream: () => blob.stream() }
}
