import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import wabt from 'wabt'
import { inProject } from '../../../../scripts/project.mjs'
import { createListOps, LIST_WASM_BASE64 } from '../../../../src/sim/engine/fast/wasm-lists.ts'
import {
  createPlainListOps,
  type ListMemory,
  type ListOps,
  PAGE,
} from '../../../../src/sim/protocols/compact/lists.ts'

test('the embedded WebAssembly matches its source', async () => {
  const { parseWat } = await wabt()
  const text = readFileSync(inProject('test/sim/engine/fast/wasm-lists.wat'), 'utf8')
  const { buffer } = parseWat('list-work.wat', text, { simd: true }).toBinary({})
  expect(LIST_WASM_BASE64).toBe(Buffer.from(buffer).toString('base64'))
})

test('the SIMD operations match the scalar ones', async () => {
  const width = 24
  const length = 2 * width
  const numbers = fc.array(fc.oneof(fc.nat(3), fc.nat(65_535)), {
    minLength: 3 * width,
    maxLength: 3 * width,
  })
  const outcome = (make: (memory: ListMemory) => ListOps, lists: readonly number[], place: number) => {
    const memory = new WebAssembly.Memory({ initial: 1 })
    expect(memory.buffer.byteLength).toBe(PAGE)
    new Uint16Array(memory.buffer).set(lists)
    const work = make(memory)
    work.merge(0, length, 2 * length, length)
    const left = work.copy(length, 3 * length, 2 * length, length)
    const copied = [...new Uint16Array(memory.buffer, 3 * length, width)]
    const there = copied.filter((number) => number !== 0).length
    const found = there === 0 ? null : work.nth(3 * length, place % there)
    return { left, found, all: [...new Uint16Array(memory.buffer, 0, 4 * width)] }
  }
  await fc.assert(
    fc.property(numbers, fc.nat(width), (lists, place) => {
      expect(outcome(createListOps, lists, place)).toEqual(outcome(createPlainListOps, lists, place))
    }),
  )
})
