/** Nodes that ended together: one by an exception nobody had planned, or all whose worker was lost. */
export interface NodeLoss {
  readonly nodes: readonly number[]
  readonly message: string
}

/** Those of whom nobody was told yet: which thread is quicker must not decide in which order they ended. */
export interface Losses {
  add(loss: NodeLoss): void
  tell(): void
}

/** Nobody is lost; `crashed` hears of all at once, in the order of the nodes. */
export function createLosses(crashed: (lost: readonly NodeLoss[]) => void): Losses {
  let lost: NodeLoss[] = []
  return {
    add: (loss) => lost.push(loss),
    tell() {
      if (lost.length === 0) return
      const all = lost.sort((a, b) => (a.nodes[0] as number) - (b.nodes[0] as number))
      lost = []
      crashed(all)
    },
  }
}
