import { join } from 'node:path'
import { build } from 'vite'

/** Bundles a file in this folder as one script without imports, for engines without host APIs. */
export async function bundle(entry: string): Promise<string> {
  const built = await build({
    configFile: false,
    logLevel: 'error',
    build: {
      write: false,
      target: 'es2022',
      copyPublicDir: false,
      rolldownOptions: { input: join(import.meta.dirname, entry), output: { format: 'iife' } },
    },
  })
  const [{ output }] = (Array.isArray(built) ? built : [built]) as unknown as [
    { output: { code?: string }[] },
  ]
  return output.map(({ code }) => code ?? '').join('\n')
}
