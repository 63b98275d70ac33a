/** Builds the page as one file: scripts, styles and workers are inlined, and the CSP lists their hashes. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { build, type Plugin } from 'vite'
import { TYPEFACE_LICENCE } from '../vite/typeface-licence.ts'

const WORKER = /\.worker\.ts\?worker&url$/
const ONE_FILE = 'gossip-playground.html'

/** Replaces each worker's URL with its source text. */
export const workersAsText = (root: string): Plugin => ({
  name: 'workers-as-text',
  enforce: 'pre',
  load: {
    filter: { id: WORKER },
    async handler(id) {
      const built = await build({
        root,
        configFile: false,
        publicDir: false,
        logLevel: 'warn',
        build: {
          write: false,
          target: 'es2022',
          rolldownOptions: {
            input: id.replace(/\?.*$/, ''),
            output: { format: 'iife', codeSplitting: false },
          },
        },
      })
      const [result] = [built].flat()
      const [script] = result && 'output' in result ? result.output : []
      if (script?.type !== 'chunk') throw new Error(`${id} produced no script`)
      return `export default new Blob([${JSON.stringify(script.code)}], { type: 'text/javascript' })`
    },
  },
})

const hashOf = (text: string): string => `'sha256-${createHash('sha256').update(text).digest('base64')}'`

/** Escapes anything that would close the enclosing script element, and NUL, which an HTML parser replaces. */
const asInline = (code: string): string =>
  code.replaceAll('</script', '<\\/script').replaceAll('<!--', '<\\!--').replaceAll('\0', '\\x00')

export const intoOneFile = (root: string): Plugin => ({
  name: 'into-one-file',
  enforce: 'post',
  // Run last, because Vite still modifies the scripts at the very end.
  generateBundle: {
    order: 'post',
    handler(_options, bundle) {
      const files = Object.values(bundle)
      const page = files.find(({ fileName }) => fileName === 'index.html')
      const main = files.find((file) => file.type === 'chunk')
      const sheets = files.filter(({ fileName }) => fileName.endsWith('.css'))
      if (page?.type !== 'asset' || main?.type !== 'chunk') throw new Error('the build has no page to inline')
      const style = sheets.map((sheet) => ('source' in sheet ? String(sheet.source) : '')).join('\n')
      const icon = readFileSync(`${root}/public/favicon.svg`).toString('base64')
      const scripts = [readFileSync(`${root}/public/start.js`, 'utf8'), main.code].map(asInline)
      const policy = [
        "default-src 'none'",
        `script-src ${scripts.map(hashOf).join(' ')}`,
        'worker-src blob:',
        `style-src ${hashOf(style)}`,
        'img-src data: blob:',
        "base-uri 'none'",
        "form-action 'none'",
        "require-trusted-types-for 'script'",
        'trusted-types gossip-playground',
      ].join('; ')
      const head = [
        `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
        `<link rel="icon" href="data:image/svg+xml;base64,${icon}">`,
        `<style>${style}</style>`,
        `<!-- The typeface's licence:\n${TYPEFACE_LICENCE}-->`,
      ]
      const [first, second] = scripts
      const html = String(page.source)
        .replace(/<link\b[^>]*>\s*/g, '')
        .replace(/<script\b[^>]*><\/script>\s*/g, '')
        .replace('<meta charset="utf-8" />', (charset) => `${charset}\n${head.join('\n')}`)
        .replace(
          '</body>',
          () => `<script>${first}</script>\n<script type="module">${second}</script>\n</body>`,
        )
      for (const name of Object.keys(bundle)) delete bundle[name]
      this.emitFile({ type: 'asset', fileName: ONE_FILE, source: html })
    },
  },
})
