/** Writes the JSON Schemas into the folder `schemas`, next to the page. */
import { build, type Plugin, type Rolldown } from 'vite'

export const schemas = (): Plugin => {
  let root: string
  return {
    name: 'schemas',
    apply: 'build',
    configResolved(config) {
      root = config.root
    },
    async generateBundle() {
      // Importing the module here would make the simulator part of Vite's configuration, and every edit of it
      // would restart the development server.
      const { output } = (await build({
        root,
        configFile: false,
        logLevel: 'warn',
        build: {
          ssr: 'src/formats/schemas.ts',
          write: false,
          rolldownOptions: { checks: { pluginTimings: false } },
        },
      })) as Rolldown.RolldownOutput
      const { SCHEMAS } = await import(`data:text/javascript,${encodeURIComponent(output[0].code)}`)
      for (const [kind, schema] of Object.entries(SCHEMAS))
        this.emitFile({
          type: 'asset',
          fileName: `schemas/${kind}.json`,
          source: `${JSON.stringify(schema)}\n`,
        })
    },
  }
}
