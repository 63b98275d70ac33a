/** Lists each language's scripts in the page, so that public/start.js can request them together with the entry. */
import type { Plugin } from 'vite'
import { LANGUAGES } from '../../src/locales/language.ts'

export const languageFiles = (): Plugin => ({
  name: 'language-files',
  transformIndexHtml(_html, { bundle = {}, chunk: entry }) {
    return Object.values(bundle)
      .filter((file) => file.type === 'chunk')
      .filter(({ name }) => LANGUAGES.some((language) => language === name))
      .map(({ name, fileName, imports }) => {
        const files = [fileName, ...imports].filter((file) => file !== entry?.fileName)
        return { tag: 'meta', attrs: { name: `scripts-${name}`, content: files.join(' ') }, injectTo: 'head' }
      })
  },
})
