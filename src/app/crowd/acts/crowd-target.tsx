import '../../break/target-picker.css'
import { useId } from 'react'
import { useMessages } from '../../../ui/words.ts'
import type { InjectionTarget } from '../../break/choices.ts'
import { NodeInput } from '../node-input.tsx'

interface CrowdTargetPickerProps {
  readonly nodes: number
  readonly struck: InjectionTarget
  choose(struck: InjectionTarget): void
}

const KINDS = ['node', 'link', 'cluster'] as const

/** Picks a fault's target by node number, since there are too many nodes to list. */
export function CrowdTargetPicker({ nodes, struck, choose }: CrowdTargetPickerProps) {
  const { pick } = useMessages().acting
  const id = useId()
  const { kind } = struck
  const node = kind === 'node' ? struck.node : 0
  const chooseKind = (next: (typeof KINDS)[number]): void => {
    if (next === 'node') choose({ kind: next, node })
    else if (next === 'link') choose({ kind: next, from: node, to: node === 0 ? 1 : 0 })
    else choose({ kind: next })
  }
  return (
    <div className="target-picker">
      <div className="choices" role="radiogroup" aria-label={pick.label}>
        {KINDS.map((each) => (
          <label key={each}>
            <input type="radio" name={id} checked={kind === each} onChange={() => chooseKind(each)} />
            <span>{pick.kinds[each]}</span>
          </label>
        ))}
      </div>
      {kind === 'node' && (
        <NodeInput
          label={pick.node}
          nodes={nodes}
          value={node}
          choose={(one) => choose({ kind, node: one })}
        />
      )}
      {kind === 'link' && (
        <span className="ends">
          <NodeInput
            label={pick.from}
            nodes={nodes}
            value={struck.from}
            choose={(from) => from !== struck.to && choose({ ...struck, from })}
          />
          <NodeInput
            label={pick.to}
            nodes={nodes}
            value={struck.to}
            choose={(to) => to !== struck.from && choose({ ...struck, to })}
          />
        </span>
      )}
    </div>
  )
}
