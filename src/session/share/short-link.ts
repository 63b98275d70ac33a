import { deflate } from './deflate.ts'
import { linkKindOf, readLink, toBase64Url } from './link.ts'

/** Some mail programs do not link a longer URL. */
const MAX_PLAIN_URL_CHARACTERS = 2000

/** Returns the URL for a person to send, which is deflated if it is long. Programs get plain links, since they decode them. */
export function shortenLink(url: string): string {
  if (url.length <= MAX_PLAIN_URL_CHARACTERS) return url
  const content = readLink(url)
  if (!content.ok) return url
  const json = JSON.stringify(content.value)
  let digits = toBase64Url(deflate(json))
  // Markdown and mail programs can drop such an ending. A space changes the checksum, and with it the last digit.
  if (/[-_]$/.test(digits)) digits = toBase64Url(deflate(`${json} `))
  const short = new URL(`#${linkKindOf(url)}z=${digits}`, url).href
  // The longest link has no room for the space.
  return readLink(short).ok ? short : url
}
