import { useState } from 'react'
import { declarationOf, type OwnDeclaration } from '../../../core/own-protocol.ts'
import type { Problem } from '../../../core/problem.ts'
import type { Declaration } from '../../../core/protocol.ts'
import type { Run } from '../../../run/run.ts'
import { readTyped, type Typed, typedOf } from './declaring.ts'

export interface Declaring {
  /** What the text is about. */
  readonly protocol: Declaration
  /** The declaration that the run is to carry; undefined where the protocol is one of the page's. */
  readonly declares: OwnDeclaration | undefined
  readonly typed: Typed | null
  /** What is wrong with what was typed; until it is mended, the last that was right holds. */
  readonly problem: Problem | null
  change(typed: Typed): void
}

/** What a text is about, and the declaration while it is being changed. */
export function useDeclaring(run: Run): Declaring {
  const [declares, setDeclares] = useState(() => run.store.get().scenario.code?.declares)
  const [typed, setTyped] = useState(() => declares && typedOf(declares))
  const [problem, setProblem] = useState<Problem | null>(null)
  return {
    declares,
    typed: typed ?? null,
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
