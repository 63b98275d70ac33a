import './crowd-matrix.css'
import { useEffect, useMemo, useState } from 'react'
import { BELIEFS, LIVE, UNKNOWN } from '../../../core/belief.ts'
import { blockSide, crowd, type RoundSample } from '../../../run/crowd/crowd.ts'
import { useMessages } from '../../../ui/words.ts'
import { SquareLegend, useSquareLabel } from '../crowd-legend.tsx'
import { NodeInput } from '../node-input.tsx'
import { beliefsOfProtocol } from '../telling.ts'
import { BlockPicture } from './block-picture.tsx'
import { cellsOfPairs, liveShare } from './paint-blocks.ts'

interface Props {
  readonly protocol: string
  readonly now: RoundSample
}

/** Shows all pairs aggregated into blocks, and one block pair by pair. */
export function CrowdMatrix({ protocol, now }: Props) {
  const { crowd: words, beliefs, format } = useMessages()
  const inWords = useSquareLabel()
  const [{ observer, member }, setPair] = useState({ observer: 0, member: now.member })
  const nodes = now.up.length
  const side = blockSide(nodes)
  const [row, column] = [observer, member].map((node) => Math.floor(node / side)) as [number, number]
  useEffect(() => crowd.selectBlock({ row, column }), [row, column])
  useEffect(() => () => crowd.selectBlock(null), [])
  const { blocks } = now
  const pairs = useMemo(() => blocks && cellsOfPairs(blocks), [blocks])
  if (!blocks || !pairs) return <p className="hint">{words.blocks.unknown}</p>
  const kinds = [...new Set([LIVE, ...beliefsOfProtocol(protocol), UNKNOWN])]
  const { place } = blocks
  const everybody = [0, nodes - 1] as const
  const range = (block: number): readonly [number, number] => [
    block * side,
    Math.min(nodes, (block + 1) * side) - 1,
  ]
  const entries = BELIEFS.flatMap((belief, kind) => {
    const count = blocks.pairs.reduce((sum, each) => sum + (each === kind ? 1 : 0), 0)
    return count > 0 ? [`${format.number(count)} ${beliefs[belief]}`] : []
  })
  const all = words.blocks.all(format.percent(liveShare(blocks)))
  const close = words.blocks.close(range(place.row), range(place.column), format.list(entries))
  return (
    <div className="crowd-matrix">
      <p className="hint">{words.blocks.lead(side, blocks.asked)}</p>
      <figure>
        <BlockPicture
          cells={blocks}
          rows={everybody}
          columns={everybody}
          label={all}
          marked={place}
          choose={({ row, column }) => setPair({ observer: row * side, member: column * side })}
        />
        <figcaption>{all}</figcaption>
      </figure>
      <figure>
        <BlockPicture cells={pairs} rows={range(place.row)} columns={range(place.column)} label={close} />
        <figcaption>{close}</figcaption>
      </figure>
      <div className="crowd-tools">
        <NodeInput
          label={words.blocks.observer}
          nodes={nodes}
          value={observer}
          choose={(observer) => setPair({ observer, member })}
        />
        <NodeInput
          label={words.blocks.member}
          nodes={nodes}
          value={member}
          choose={(member) => setPair({ observer, member })}
        />
      </div>
      <SquareLegend signs={kinds.map((belief) => [belief, inWords(belief)])} />
    </div>
  )
}
