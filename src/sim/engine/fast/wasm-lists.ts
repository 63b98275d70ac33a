/** WebAssembly SIMD operations on compact member lists, with a plain JavaScript fallback. */
import { createPlainListOps, type ListMemory, type ListOps, PAGE } from '../../protocols/compact/lists.ts'

/**
 * Returns list operations that handle eight entries at a time, which is five times as fast. Falls back to
 * scalar code if SIMD is unsupported or the content security policy forbids WebAssembly.
 */
export function createListOps(memory: ListMemory): ListOps {
  try {
    const bytes = Uint8Array.from(atob(LIST_WASM_BASE64), (char) => char.charCodeAt(0))
    return instantiateListModule(bytes, memory)
  } catch {
    return createPlainListOps(memory)
  }
}

/** The part of the WebAssembly API used here. Node has it too, but its type declarations lack it. */
interface Assembly {
  readonly Memory: new (size: { readonly initial: number }) => ListMemory
  readonly Module: new (bytes: Uint8Array) => object
  readonly Instance: new (
    module: object,
    imports: { readonly room: { readonly memory: ListMemory } },
  ) => { readonly exports: ListOps }
}

declare const WebAssembly: Assembly

/**
 * Allocates zeroed pages, in an ordinary buffer if the browser has WebAssembly disabled.
 * @throws RangeError if there is not enough memory.
 */
export function createListMemory(pages: number): ListMemory {
  if (typeof WebAssembly !== 'undefined') return new WebAssembly.Memory({ initial: pages })
  const memory = {
    buffer: new ArrayBuffer(pages * PAGE),
    grow(more: number) {
      const old = new Uint8Array(memory.buffer)
      memory.buffer = new ArrayBuffer(old.length + more * PAGE)
      new Uint8Array(memory.buffer).set(old)
      return old.length / PAGE
    },
  }
  return memory
}

/**
 * Instantiates a module on `memory` and returns its exports.
 * @throws if WebAssembly is missing or may not be compiled.
 */
function instantiateListModule(bytes: Uint8Array, memory: ListMemory): ListOps {
  return new WebAssembly.Instance(new WebAssembly.Module(bytes), { room: { memory } }).exports
}

/** The test folder's `list-work.wat`, compiled and in base64. A test recompiles it and compares. */
export const LIST_WASM_BASE64 =
  'AGFzbQEAAAABFgNgBH9/f38AYAR/f39/AX9gAn9/AX8CEAEEcm9vbQZtZW1vcnkCAAEDBAMAAQIHFgMFbWVyZ2UAAARjb3B5AAED' +
  'bnRoAAIKpwIDSAIBfwF7A0AgASAEav0ABAAhBSAAIARqIAAgBGr9AAQAIAUgBSACIARq/QAEAP02/U79mQH9CwQAIARBEGohBCAE' +
  'IANJDQALC2YCAX8DewNAIAAgBGr9AAQAIQUgBSACIARq/QAEAP02IQYgByAG/ZEBIQcgASAEaiAFIAb9Tv0LBAAgBEEQaiEEIAQg' +
  'A0kNAAsgB/1/IQcgB/0bACAH/RsBaiAH/RsCIAf9GwNqagt1AQN/IAAhAgNAQf8BIAL9AAQA/QwAAAAAAAAAAAAAAAAAAAAA/S39' +
  'hAFzIQMgA2khBCABIARPBEAgASAEayEBIAJBEGohAgwBCwsCQANAIAFFDQEgAyADQQFrcSEDIAFBAWshAQwACwsgAiAAa0EBdiAD' +
  'aGoL'
