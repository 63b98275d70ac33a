import { type ListMemory, type ListWork, PAGE } from '../../protocols/compact/lists.ts'

/** WebAssembly, as far as lists need it. Browsers and Node have it alike, and Node's types do not know it. */
interface Assembly {
  readonly Memory: new (size: { readonly initial: number }) => ListMemory
  readonly Module: new (bytes: Uint8Array) => object
  readonly Instance: new (
    module: object,
    imports: { readonly room: { readonly memory: ListMemory } },
  ) => { readonly exports: ListWork }
}

declare const WebAssembly: Assembly

/**
 * So many pages of zeros. A browser that is locked down has no WebAssembly, and gets an ordinary buffer.
 * @throws RangeError when there is no memory for them.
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
 * The functions of a module that works in a memory.
 * @throws where there is no WebAssembly, or where it may not be compiled.
 */
export function instantiate(bytes: Uint8Array, memory: ListMemory): ListWork {
  return new WebAssembly.Instance(new WebAssembly.Module(bytes), { room: { memory } }).exports
}
