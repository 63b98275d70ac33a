/** A number input that selects one of thousands of nodes. */

interface Props {
  readonly label: string
  readonly nodes: number
  /** Null if no node is selected. */
  readonly value: number | null
  choose(node: number): void
}

/** Selects a node by its number. */
export function NodeInput({ label, nodes, value, choose }: Props) {
  return (
    <label className="node-input">
      {label}{' '}
      <input
        type="number"
        min={0}
        max={nodes - 1}
        value={value ?? ''}
        onChange={({ target }) => {
          const node = target.valueAsNumber
          if (Number.isInteger(node) && node >= 0 && node < nodes) choose(node)
        }}
      />
    </label>
  )
}
