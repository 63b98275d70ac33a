import { deflate } from './deflate.ts'
import { linkKindOf, readLink, toBase64Url } from './link.ts'

/** Some mail programs do not link a longer URL. */
const MAX_PLAIN_URL_CHARACTERS = 2000

/** Returns the URL for a person to send, which is deflated if it is long. Programs get plain links, since they decode them. */
export function shortenLink(url: string): string {
  if (url.length <= MAX_PLAIN_URL_CHARACTERS) return url
  const content = readLink(url)
  if (!content.ok) return url
  const digits = toBase64Url(deflate(JSON.stringify(content.value)))
  return new URL(`#${linkKindOf(url)}z=${digits}`, url).href
}
