import type { ListMemory, ListWork } from '../../protocols/compact/lists.ts'

/** WebAssembly, as far as lists need it. Browsers and Node have it alike, and Node's types do not know it. */
interface Assembly {
  readonly Memory: new (size: { readonly initial: number }) => ListMemory
  readonly Module: new (bytes: Uint8Array) => object
  readonly Instance: new (
    module: object,
    imports: { readonly room: { readonly memory: ListMemory } },
  ) => { readonly exports: ListWork }
}

export const { WebAssembly: assembly } = globalThis as unknown as { readonly WebAssembly: Assembly }
