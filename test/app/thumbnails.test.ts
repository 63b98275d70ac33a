import { readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { inProject } from '../../scripts/project.mjs'
import { LAB } from '../../src/app/route.ts'
import { LESSONS } from '../../src/features/course/registry.ts'
import { QUESTIONS } from '../../src/features/experiments/page/questions.ts'

interface Picture {
  readonly shapes: readonly Readonly<Record<string, string>>[]
}

const read = (path: string): string => readFileSync(inProject(`src/app/${path}`), 'utf8')
const files = [read('thumbnails/lesson-thumbnails.json'), read('thumbnails/experiment-thumbnails.json')]
const [lessons = {}, experiments = {}] = files.map((file): Record<string, Picture> => JSON.parse(file))
const pictures = [...Object.values(lessons), ...Object.values(experiments)]
const shapes = pictures.flatMap((picture) => picture.shapes)

test('each lesson, the lab and each ready-made experiment has a picture (`npm run pictures -- gallery`)', () => {
  expect(Object.keys(lessons).sort()).toEqual([...LESSONS.map(({ name }) => name), LAB].sort())
  expect(Object.keys(experiments).sort()).toEqual(QUESTIONS.map(({ name }) => name).sort())
})

test('no picture is empty, or the same as another', () => {
  for (const picture of pictures) expect(picture.shapes.length).toBeGreaterThan(5)
  expect(new Set(pictures.map((picture) => JSON.stringify(picture.shapes))).size).toBe(pictures.length)
})

test('the pictures have no text, and only colours that the theme defines', () => {
  for (const tag of new Set(shapes.map((shape) => shape.tag)))
    expect(['path', 'circle', 'line', 'polygon', 'rect']).toContain(tag)
  const variables = [...read('theme.css').matchAll(/(--[\w-]+):/g)].map(([, name]) => `var(${name})`)
  for (const colour of new Set(shapes.flatMap(({ fill, stroke = 'none' }) => [fill, stroke])))
    expect(['none', ...variables]).toContain(colour)
})

test('the pictures weigh at most 200 kB together, gzipped', () => {
  expect(files.reduce((sum, file) => sum + gzipSync(file).length, 0)).toBeLessThanOrEqual(200_000)
})
