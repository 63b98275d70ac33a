/** Sample files, and short ways to read input as the page does. */
import { readFileSync } from 'node:fs'
import { inProject } from '../../scripts/project.mjs'
import { ALL_KINDS, type Content, readFile } from '../../src/formats/reader.ts'
import { en } from '../../src/locales/en.ts'
import type { InputError, Result } from '../../src/sim/core/result.ts'
import { LOCAL_REGISTRY } from '../../src/sim/engine/registry.ts'
import { VIEW_NAMES } from '../../src/views/registry.ts'

export const samplePath = (name: string): string => inProject(`test/formats/samples/${name}.json`)
export const sample = (name: string): Buffer => readFileSync(samplePath(name))
export const sampleJson = (name: string) => JSON.parse(sample(name).toString())

export function read(input: unknown): Result<Content> {
  return readFile(input, ALL_KINDS, { registry: LOCAL_REGISTRY, views: VIEW_NAMES })
}

export const sentenceOf = ({ code, values }: InputError, messages = en): string =>
  messages.errors[code](values)

/** Returns the content, or throws the error's sentence. */
export function contentOf(input: unknown): Content {
  const content = read(input)
  if (!content.ok) throw new Error(sentenceOf(content.error))
  return content.value
}

/** Returns the sentence with which the page rejects the input. */
export function errorOf(input: unknown, messages = en): string {
  const content = read(input)
  return content.ok ? 'accepted' : sentenceOf(content.error, messages)
}
