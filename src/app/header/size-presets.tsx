import type { Run } from '../../run/run.ts'
import { useMessages } from '../../ui/words.ts'
import { useRun } from '../../views/use-run.ts'
import { resize } from '../commands.ts'

/** One size for each level of detail: tables, strips and rings. */
const SIZES = [5, 12, 64]

/** Starts the same protocol with another number of nodes. The run that was on the page stays as a branch. */
export function SizePresets({ run }: { readonly run: Run }) {
  const words = useMessages()
  const nodes = useRun(run, (state) => state.scenario.nodes)
  return (
    // biome-ignore lint/a11y/useSemanticElements: these buttons are not form fields.
    <div className="sizes" role="group" aria-label={words.header.sizes}>
      <span aria-hidden="true">{words.header.sizes}</span>
      {SIZES.map((size) => (
        <button
          key={size}
          type="button"
          className="quiet"
          aria-label={words.nodes(size)}
          aria-pressed={size === nodes}
          onClick={() => size !== nodes && resize(run, size)}
        >
          {size}
        </button>
      ))}
    </div>
  )
}
