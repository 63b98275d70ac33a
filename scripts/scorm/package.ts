/** Builds the lessons as a SCORM 1.2 package: a manifest, and the page that each entry opens. */
import { strToU8, type Zippable, zipSync } from 'fflate'
import { LESSONS } from '../../src/lessons/registry.ts'
import { loadAllMessages } from '../../src/locales/index.ts'
import type { Language } from '../../src/locales/language.ts'

export { LANGUAGES } from '../../src/locales/language.ts'

/** A fixed date makes the build reproducible. */
const MADE_AT = new Date(2000, 0, 1)

const SIGNS: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' }
const plain = (text: string): string => text.replace(/[&<>"]/g, (sign) => SIGNS[sign] ?? sign)

/** Returns the SCORM manifest: one entry per lesson, and the list of files. */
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

/** Returns the package as a ZIP file. `files` is keyed by name and includes lesson.html. */
export async function coursePackage(language: Language, files: Zippable): Promise<Uint8Array> {
  const { lessonTitles } = await loadAllMessages(language)
  const titles = LESSONS.map(({ name }) => lessonTitles[name]?.title ?? name)
  const contents = strToU8(manifest(language, titles, Object.keys(files)))
  return zipSync({ 'imsmanifest.xml': contents, ...files }, { mtime: MADE_AT })
}
