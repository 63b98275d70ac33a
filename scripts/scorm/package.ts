/** The lessons as a SCORM 1.2 package: a table of contents for the platform, and the page that each entry opens. */
import { strToU8, type Zippable, zipSync } from 'fflate'
import { LESSONS } from '../../src/app/lessons/registry.ts'
import { loadLaterMessages } from '../../src/locales/index.ts'
import type { Language } from '../../src/locales/language.ts'

export { LANGUAGES } from '../../src/locales/language.ts'

/** The same sources give the same file, whenever it is made. */
const MADE_AT = new Date(2000, 0, 1)

const SIGNS: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' }
const plain = (text: string): string => text.replace(/[&<>"]/g, (sign) => SIGNS[sign] ?? sign)

/** What the platform reads first: one entry a lesson, and the files that are there. */
const manifest = (language: Language, titles: readonly string[], files: readonly string[]): string => `\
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
${LESSONS.map(
  ({ name }, at) => `\
      <item identifier="lesson-${name}" identifierref="lesson" parameters="?lesson=${name}&amp;locale=${language}">
        <title>${plain(titles[at] ?? name)}</title>
      </item>`,
).join('\n')}
    </organization>
  </organizations>
  <resources>
    <resource identifier="lesson" type="webcontent" adlcp:scormtype="sco" href="lesson.html">
${files.map((name) => `      <file href="${name}" />`).join('\n')}
    </resource>
  </resources>
</manifest>
`

/** The package as the bytes of a ZIP file; `files` by their names, lesson.html among them. */
export async function coursePackage(language: Language, files: Zippable): Promise<Uint8Array> {
  const { lessonTitles } = await loadLaterMessages(language)
  const titles = LESSONS.map(({ name }) => lessonTitles[name]?.title ?? name)
  const contents = strToU8(manifest(language, titles, Object.keys(files)))
  return zipSync({ 'imsmanifest.xml': contents, ...files }, { mtime: MADE_AT })
}
