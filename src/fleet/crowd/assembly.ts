import { type ListMemory, type ListOps, PAGE } from '../../protocols/compact/lists.ts'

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
export function instantiateListModule(bytes: Uint8Array, memory: ListMemory): ListOps {
  return new WebAssembly.Instance(new WebAssembly.Module(bytes), { room: { memory } }).exports
}
