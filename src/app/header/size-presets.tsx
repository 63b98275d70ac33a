/** The buttons for the usual cluster sizes, and the one that adds a node. */

import { useRun } from '../../model/use-run.ts'
import { peek, type RunProps } from '../../session/session.ts'
import { useMedia } from '../../ui/hooks/use-media.ts'
import { Icon } from '../../ui/icon.tsx'
import { MAX_WIDTH_MD } from '../../ui/layouts.ts'
import { useMessages } from '../../ui/messages.ts'
import { usePage } from '../page.ts'
import { addNode } from '../playground/commands.ts'
import { MANY_NODES } from '../playground/guide/guide-state.ts'

/** One size for each level of detail: tables, strips, tags and dots. A phone has less memory. */
const SIZES = [5, 12, 64, 4096]
const PHONE_SIZES = [5, 12, 64, 1024]

/** Starts the same protocol with another number of nodes. The run that was on the page stays as a branch. */
export function SizePresets({ run, onChoose }: RunProps & { onChoose(): void }) {
  const page = usePage()
  const t = useMessages()
  const nodes = useRun(run, (state) => state.wantedScenario.nodes)
  const sizes = useMedia(MAX_WIDTH_MD) ? PHONE_SIZES : SIZES
  return (
    // biome-ignore lint/a11y/useSemanticElements: these buttons are not form fields.
    <div className="sizes" role="group" aria-label={t.header.sizesLabel}>
      <span aria-hidden="true">{t.header.sizes}</span>
      {sizes.map((size) => (
        <button
          key={size}
          type="button"
          className="quiet"
          translate="no"
          aria-label={t.nodes(size)}
          aria-pressed={size === nodes}
          onClick={() => {
            if (size !== nodes) void run.resize(size)
            if (size >= MANY_NODES) page.guide.set({ isSuggesting: true })
            onChoose()
          }}
        >
          {t.format.number(size)}
        </button>
      ))}
      <button
        type="button"
        className="quiet add-node"
        aria-label={t.header.addNode}
        title={t.header.addNode}
        disabled={nodes >= run.registry.maximumNodes}
        onClick={() => addNode(peek(run))}
      >
        <Icon name="plus" />
      </button>
    </div>
  )
}
