/** Builds the custom element into element.js, next to the page. */
import { build, type Plugin, type Rolldown } from 'vite'

export const element = (): Plugin => {
  let root: string
  return {
    name: 'element',
    apply: 'build',
    configResolved(config) {
      root = config.root
    },
    async generateBundle() {
      const [bundle] = (await build({
        root,
        configFile: false,
        logLevel: 'warn',
        build: {
          write: false,
          target: 'es2022',
          // A classic script, because a module from another origin would need CORS headers.
          lib: { entry: 'src/element/index.ts', formats: ['iife'], name: 'GossipPlayground' },
          rolldownOptions: { treeshake: { moduleSideEffects: false } },
        },
      })) as [Rolldown.RolldownOutput]
      this.emitFile({ type: 'asset', fileName: 'element.js', source: bundle.output[0].code })
    },
  }
}
