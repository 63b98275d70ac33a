import { useState } from 'react'
import { type CustomDeclaration, customDeclarationOf } from '../../../core/own-protocol.ts'
import type { InputError } from '../../../core/problem.ts'
import type { Declaration } from '../../../core/protocol.ts'
import type { Run } from '../../../run/run.ts'
import { type DeclarationDraft, parseDeclarationDraft, toDeclarationDraft } from './declaring.ts'

export interface DeclarationEditor {
  /** The declaration that the script is compiled against. */
  readonly protocol: Declaration
  /** The custom declaration to store in the run. Undefined for a built-in protocol. */
  readonly declares: CustomDeclaration | undefined
  readonly draft: DeclarationDraft | null
  /** The form's validation error. Until it is fixed, the last valid declaration applies. */
  readonly problem: InputError | null
  change(typed: DeclarationDraft): void
}

/** Holds the declaration form's state and the last valid declaration. */
export function useDeclarationEditor(run: Run): DeclarationEditor {
  const [declares, setDeclares] = useState(() => run.store.get().scenario.code?.declares)
  const [typed, setTyped] = useState(() => declares && toDeclarationDraft(declares))
  const [problem, setProblem] = useState<InputError | null>(null)
  return {
    declares,
    draft: typed ?? null,
    problem,
    protocol: declares ? customDeclarationOf(declares) : run.protocol,
    change(next) {
      setTyped(next)
      const read = parseDeclarationDraft(next)
      setProblem(read.ok ? null : read.problem)
      if (read.ok) setDeclares(read.value)
    },
  }
}
