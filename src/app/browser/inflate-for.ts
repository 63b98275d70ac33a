import { type Inflate, isDeflatedLink } from '../../session/share/link.ts'

/** Downloads `inflate` if the link needs it. */
export async function inflateFor(text: string): Promise<Inflate | undefined> {
  return isDeflatedLink(text) ? (await import('../../session/share/deflate.ts')).inflate : undefined
}
