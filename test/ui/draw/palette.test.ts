import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { INK_VARIABLES } from '../../../src/ui/draw/palette.ts'

const SRC = join(import.meta.dirname, '../../../src')
const THEME = join('app', 'theme.css')
const read = (file: string): string => readFileSync(join(SRC, file), 'utf8')

const [light = {}, ...overrides] = [...read(THEME).matchAll(/:root[^{]*\{([^}]*)\}/g)].map(([, body = '']) =>
  Object.fromEntries([...body.matchAll(/(--[a-z-]+): (#[0-9a-f]{6});/g)].map(([, name, hex]) => [name, hex])),
)
const THEMES: Record<string, string>[] = [light, ...overrides.map((theme) => ({ ...light, ...theme }))]

function isGrey(hex: string): boolean {
  const channels = [1, 3, 5].map((at) => Number.parseInt(hex.slice(at, at + 2), 16))
  return Math.max(...channels) - Math.min(...channels) < 48
}

test('in every theme, the only hues that a picture can use are those of the five meanings', () => {
  expect(THEMES).toHaveLength(3)
  for (const theme of THEMES) {
    const hues = Object.values(INK_VARIABLES).filter((variable) => !isGrey(theme[variable] as string))
    const meanings = new Set(hues.map((variable) => variable.replace(/-(text|soft)$/, '')))
    expect([...meanings].sort()).toEqual(['--alarm', '--follow', '--live', '--ok', '--stale'])
    expect(new Set([...meanings].map((variable) => theme[variable])).size).toBe(meanings.size)
  }
})

test('no source file but the theme defines a colour', () => {
  const files = readdirSync(SRC, { recursive: true, encoding: 'utf8' }).filter((file) =>
    /\.(css|tsx?)$/.test(file),
  )
  expect(files.filter((file) => /#[0-9a-f]{6}\b/i.test(read(file)))).toEqual([THEME])
})
