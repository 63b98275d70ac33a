/** Lets style sheets use the layouts of src/ui/layouts.ts by name. `@custom-media` would not cover containers or scripts. */
import type { Plugin } from 'vite'
import { CONTAINERS, WINDOWS } from '../../src/ui/layouts.ts'

const expand = (layouts: Record<string, string>) => (rule: { params: string }) => {
  rule.params = rule.params.replace(/\(--([\w-]+)\)/g, (_query, name: string) => {
    const condition = layouts[name]
    if (!condition)
      throw new Error(`Unknown layout --${name}. Use one of: ${Object.keys(layouts).join(', ')}.`)
    return condition
  })
}

export function namedLayouts(): Plugin {
  const name = 'named-layouts'
  const plugin = { postcssPlugin: name, AtRule: { media: expand(WINDOWS), container: expand(CONTAINERS) } }
  return { name, config: () => ({ css: { postcss: { plugins: [plugin] } } }) }
}
