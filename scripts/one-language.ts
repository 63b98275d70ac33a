/**
 * What is said of things that are declared elsewhere stands in src/locales/declared, all languages side by side, so that
 * whoever adds one says it in one place. Whoever reads one language must not fetch the others: in the built page each
 * file of a language takes a copy of these tables, in which only its language is left. What of its copy it does not use
 * is left out as ever, and so what is said later is fetched later.
 */
import { basename } from 'node:path'
import { type ESTree, type Plugin, Visitor } from 'vite'
import { LANGUAGES } from '../src/locales/language.ts'

const isTable = (path: string): boolean => path.includes('/src/locales/declared/')
const isOfLanguage = (path: string): boolean =>
  LANGUAGES.some((language) => path.includes(`/src/locales/${language}`))

/** A file, and which copy of it is meant. */
const split = (id: string): readonly [path: string, copy: string | undefined] => {
  const [path = id, copy] = id.split('?')
  return [path, copy]
}

export const oneLanguage = (): Plugin => ({
  name: 'one-language',
  apply: 'build',
  resolveId: {
    order: 'pre',
    async handler(source, importer = '') {
      const [path, of] = split(importer)
      const copy = of ?? (isOfLanguage(path) ? basename(path, '.ts') : undefined)
      if (copy === undefined) return null
      const found = await this.resolve(source, importer, { skipSelf: true })
      return found && isTable(found.id) ? `${found.id}?${copy}` : null
    },
  },
  transform(code, id) {
    const [path, copy = ''] = split(id)
    const spoken = LANGUAGES.find((language) => copy.startsWith(language))
    return isTable(path) && spoken ? { code: keepOnly(spoken, code, this.parse(code)), map: null } : null
  },
})

/** The code, and of each object that has an entry for every language only the entry of one. */
const keepOnly = (spoken: string, code: string, program: ESTree.Program): string => {
  let kept = ''
  let at = 0
  new Visitor({
    ObjectExpression({ properties, start, end }) {
      const named = new Map(properties.map((property) => [nameOf(property), property]))
      const own = named.get(spoken)
      if (!own || named.size !== LANGUAGES.length || !LANGUAGES.every((name) => named.has(name))) return
      kept += `${code.slice(at, start)}{ ${code.slice(own.start, own.end)} }`
      at = end
    },
  }).visit(program)
  return kept + code.slice(at)
}

const nameOf = (property: ESTree.ObjectPropertyKind): string | null =>
  property.type === 'Property' && property.key.type === 'Identifier' ? property.key.name : null
