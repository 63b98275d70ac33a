/** Emits the service worker next to the built page, with the list of all files that the page can request. */
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { Plugin } from 'vite'

const source = fileURLToPath(new URL('service-worker.js', import.meta.url))

/** Whether a file is one that the page itself never loads. */
const isForOthers = (file: string): boolean =>
  ['sw.js', '_headers', 'element.js', 'inter-licence.txt'].includes(file) || file.startsWith('schemas/')

export const offline = (): Plugin => ({
  name: 'offline',
  apply: 'build',
  writeBundle({ dir = '' }) {
    const files = readdirSync(dir, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => `${parentPath}/${name}`.slice(dir.length + 1).replaceAll('\\', '/'))
      .filter((file) => !isForOthers(file))
      .sort()
    const hash = createHash('sha256')
    for (const file of files) hash.update(file).update(readFileSync(`${dir}/${file}`))
    const listed = files.map((file) => (file === 'index.html' ? './' : file))
    const version = hash.digest('hex').slice(0, 16)
    // The page compares this with the version of a new service worker.
    const html = readFileSync(`${dir}/index.html`, 'utf8')
    writeFileSync(
      `${dir}/index.html`,
      html.replace('</head>', `<meta name="build" content="${version}"></head>`),
    )
    const head = [`const FILES = ${JSON.stringify(listed)}`, `const VERSION = ${JSON.stringify(version)}`]
    writeFileSync(`${dir}/sw.js`, `${head.join('\n')}\n${readFileSync(source, 'utf8')}`)
  },
})
