/** Builds the lessons as a SCORM 1.2 package: a manifest, and the page that each entry opens. */
import { strToU8, type Zippable, zipSync } from 'fflate'
import { LESSONS } from '../../src/features/course/registry.ts'
import { loadMessages } from '../../src/locales/index.ts'
import type { Language } from '../../src/locales/language.ts'

export { LANGUAGES } from '../../src/locales/language.ts'

/** A fixed date makes the build reproducible. */
const MADE_AT = new Date(2000, 0, 1)

const SIGNS: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' }
const plain = (text: string): string => text.replace(/[&<>"]/g, (sign) => SIGNS[sign] ?? sign)

/** An item in the platform's menu, which has its own status in the gradebook. */
interface Entry {
  /** Platforms keep their records by it. Never rename one. */
  readonly id: string
  readonly query: string
  readonly title: string
}

/** Returns the SCORM manifest: the entries, and the list of files. */
const manifest = (entries: readonly Entry[], files: readonly string[]): string => `\
<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="gossip-playground" version="1.0"
          xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
          xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="lessons">
    <organization identifier="lessons">
      <title>Gossip Playground</title>
${entries
  .map(
    ({ id, query, title }) => `\
      <item identifier="${id}" identifierref="lesson" parameters="${plain(query)}">
        <title>${plain(title)}</title>
      </item>`,
  )
  .join('\n')}
    </organization>
  </organizations>
  <resources>
    <resource identifier="lesson" type="webcontent" adlcp:scormtype="sco" href="lesson.html">
${files.map((name) => `      <file href="${name}" />`).join('\n')}
    </resource>
  </resources>
</manifest>
`

/**
 * Returns the package as a ZIP file, with an entry for each lesson or one for the whole course. `files` is keyed by
 * name and includes lesson.html.
 */
export async function coursePackage(
  language: Language,
  files: Zippable,
  isOneEntry = false,
): Promise<Uint8Array> {
  const { course, lessonTitles } = await loadMessages(language)
  const titleOf = (name: string): string => lessonTitles[name]?.title ?? name
  const entries: readonly Entry[] = isOneEntry
    ? [{ id: 'course', query: `?page=lessons&locale=${language}`, title: 'Gossip Playground' }]
    : LESSONS.map(({ name }) => ({
        id: `lesson-${name}`,
        query: `?lesson=${name}&locale=${language}`,
        title: titleOf(name),
      }))
  const notices = Object.fromEntries(LESSONS.map(({ name }) => [name, course.openEntry(titleOf(name))]))
  const titles = Object.fromEntries(LESSONS.map(({ name }) => [name, titleOf(name)]))
  const texts = { titles, notices, onlyInBrowser: course.onlyInBrowser }
  const all = { ...files, 'course.js': strToU8(`window.course = ${JSON.stringify(texts)}\n`) }
  const contents = strToU8(manifest(entries, Object.keys(all)))
  return zipSync({ 'imsmanifest.xml': contents, ...all }, { mtime: MADE_AT })
}
