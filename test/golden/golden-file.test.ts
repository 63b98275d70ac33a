import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { fold, unfold } from './golden-file.ts'

const curve = `<path d="${Array.from({ length: 40 }, (_, i) => `${i === 0 ? 'M' : 'L'}${i}.25,-${i}`).join('')}Z" fill="ink"/>`
const words = `<p>${'nobody is lost or doubted meanwhile '.repeat(9)}</p>`

describe('a golden file', () => {
  test('is wrapped at separators where a line is too long, without loss', () => {
    const arrows = `<path d="${'M46,25.63L890,25.63'.repeat(12)}" fill="none"/>`
    const folded = fold(`<svg>\n${arrows}\n</svg>`)
    expect(folded.split('\n').slice(1, 4)).toEqual([
      '<path d="',
      '    M46,25.63L890,25.63',
      '    M46,25.63L890,25.63',
    ])
    for (const text of [arrows, curve, words, `${words}${curve}${arrows}`]) {
      expect(unfold(fold(text))).toBe(text)
      expect(
        Math.max(
          ...fold(text)
            .split('\n')
            .map((line) => line.length),
        ),
      ).toBeLessThanOrEqual(160)
    }
    expect(fold('<g>\n  <rect/>\n</g>')).toBe('<g>\n  <rect/>\n</g>')
  })

  test('is stored wrapped', () => {
    const folder = join(import.meta.dirname, 'expected')
    const names = readdirSync(folder)
    expect(names.length).toBeGreaterThan(20)
    for (const name of names) {
      const text = readFileSync(join(folder, name), 'utf8')
      expect(fold(unfold(text)), name).toBe(text)
    }
  })
})
