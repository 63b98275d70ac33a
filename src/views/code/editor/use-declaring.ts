import { useState } from 'react'
import { declarationOf, type OwnDeclaration } from '../../../core/own-protocol.ts'
import type { Problem } from '../../../core/problem.ts'
import type { Declaration } from '../../../core/protocol.ts'
import type { Run } from '../../../run/run.ts'
import { readTyped, type Typed, typedOf } from './declaring.ts'

export interface Declaring {
  /** The declaration that the script is compiled against. */
  readonly protocol: Declaration
  /** The custom declaration to store in the run. Undefined for a built-in protocol. */
  readonly declares: OwnDeclaration | undefined
  readonly draft: Typed | null
  /** The form's validation error. Until it is fixed, the last valid declaration applies. */
  readonly problem: Problem | null
  change(typed: Typed): void
}

/** Holds the declaration form's state and the last valid declaration. */
export function useDeclaring(run: Run): Declaring {
  const [declares, setDeclares] = useState(() => run.store.get().scenario.code?.declares)
  const [typed, setTyped] = useState(() => declares && typedOf(declares))
  const [problem, setProblem] = useState<Problem | null>(null)
  return {
    declares,
    draft: typed ?? null,
    problem,
    protocol: declares ? declarationOf(declares) : run.protocol,
    change(next) {
      setTyped(next)
      const read = readTyped(next)
      setProblem(read.ok ? null : read.problem)
      if (read.ok) setDeclares(read.value)
    },
  }
}
