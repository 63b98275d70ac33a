import type { Params } from '../core/parameters/parameter.ts'
import type { CustomSetting } from '../core/user-code/custom-protocol.ts'
import { parses } from './parse.ts'

/** Makes a script run without its declaration, as a `.js` file must. A name that it defines itself is left alone. */
export function withSettingsAsConstants(
  text: string,
  settings: readonly CustomSetting[],
  values: Params,
): string {
  const lines = settings.map(
    (setting) => `const ${setting.name} = ${values[setting.name] ?? setting.default};\n`,
  )
  // A line with `#!` must stay the first.
  const [first = ''] = /^#!.*\n/.exec(text) ?? []
  const rest = text.slice(first.length)
  return first + lines.filter((line) => parses(line + rest) || !parses(rest)).join('') + rest
}
