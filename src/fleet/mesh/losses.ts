/** An unscheduled loss: one node that threw, or all nodes of a lost worker. */
export interface NodeLoss {
  readonly nodes: readonly number[]
  readonly message: string
}

/** Buffers losses so that thread timing cannot affect the order in which they are reported. */
export interface Losses {
  add(loss: NodeLoss): void
  flush(): void
}

/** On `flush`, `crashed` receives all buffered losses in node order. */
export function createLosses(crashed: (lost: readonly NodeLoss[]) => void): Losses {
  let lost: NodeLoss[] = []
  return {
    add: (loss) => lost.push(loss),
    flush() {
      if (lost.length === 0) return
      const all = lost.sort((a, b) => (a.nodes[0] as number) - (b.nodes[0] as number))
      lost = []
      crashed(all)
    },
  }
}
