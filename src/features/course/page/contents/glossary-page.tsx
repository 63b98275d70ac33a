/** The glossary in alphabetical order, with the lessons that teach each term. */

import { ContentPage } from '../../../../app/content-page.tsx'
import { usePage } from '../../../../app/page.ts'
import { RouteLink } from '../../../../app/route-link.tsx'
import { useMessages } from '../../../../ui/messages.ts'
import { LESSONS } from '../../registry.ts'
import { titleOf } from './outline.ts'
import { place, useScrollToPlace } from './page-parts.tsx'

export function GlossaryPage() {
  const page = usePage()
  const messages = useMessages()
  const { help, glossary, language } = messages
  const { compare } = new Intl.Collator(language)
  const entries = Object.entries(glossary).sort(([, a], [, b]) => compare(a.word, b.word))
  useScrollToPlace()
  return (
    <ContentPage heading={help.glossary} parent="lessons">
      <dl className="course-glossary">
        {entries.map(([term, { word, means }]) => {
          const at = `glossary-${term}`
          return (
            <div key={term} {...place(at)} className={page.route.get().at === at ? 'wanted' : undefined}>
              <dt>{word}</dt>
              <dd>
                {means}
                <p className="course-links">
                  {LESSONS.filter(({ terms }) => terms.includes(term)).map(({ name }) => (
                    <RouteLink key={name} to={{ lesson: name }}>
                      {titleOf(name, messages)}
                    </RouteLink>
                  ))}
                </p>
              </dd>
            </div>
          )
        })}
      </dl>
    </ContentPage>
  )
}
