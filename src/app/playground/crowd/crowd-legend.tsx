/** The legend of a large cluster's grid. */
import { memo } from 'react'
import { BELIEFS, LIVE, UNKNOWN } from '../../../sim/core/belief.ts'
import { useMessages } from '../../../ui/messages.ts'
import { REDUCED_MOTION, useMedia } from '../../../ui/use-media.ts'
import { beliefsOfProtocol, displayModeOf } from './display-mode.ts'
import { SQUARE_DOWN, SQUARE_INFORMED, SQUARE_OLDER, squareShapes } from './grid/grid.ts'
import { SmallPicture } from './small-picture.tsx'

interface Props {
  readonly protocol: string
  readonly member: number
  /** The round that produced the followed update; null if it is the last one of a member that stopped. */
  readonly updateRound: number | null
  /** The square styles on screen, separated by spaces. The legend lists only these. */
  readonly looks: string
}

/** Returns a function that gives a belief's legend text. */
export function useSquareLabel(): (belief: number) => string {
  const { crowd, beliefs } = useMessages()
  return (belief) => {
    const name = BELIEFS[belief] ?? 'unknown'
    return crowd.squares[name] ?? beliefs[name]
  }
}

/** A list of squares with their meanings. */
export function SquareLegend({ signs }: { readonly signs: readonly (readonly [number, string])[] }) {
  return (
    <ul className="crowd-signs">
      {signs.map(([look, meaning]) => (
        <li key={look}>
          <SmallPicture className="crowd-sign" scene={({ width }) => squareShapes(look, width)} /> {meaning}
        </li>
      ))}
    </ul>
  )
}

/** The grid's legend. It is memoised so that it is not repainted every round. */
export const CrowdLegend = memo(({ protocol, member, updateRound, looks }: Props) => {
  const { crowd } = useMessages()
  const inWords = useSquareLabel()
  const telling = displayModeOf(protocol)
  const doubts = [
    ...beliefsOfProtocol(protocol).filter((belief) => belief !== LIVE || telling === 'beliefs'),
    UNKNOWN,
  ]
  const signs: readonly (readonly [number, string])[] =
    telling === 'rumour'
      ? [
          [SQUARE_INFORMED, crowd.heard],
          [SQUARE_OLDER, crowd.unheard],
        ]
      : [
          ...(telling === 'news'
            ? ([
                [SQUARE_INFORMED, updateRound === null ? crowd.hasLast : crowd.has(updateRound)],
                [SQUARE_OLDER, crowd.lacks],
              ] as const)
            : []),
          ...doubts.map((belief) => [belief, inWords(belief)] as const),
          [SQUARE_DOWN, crowd.down],
        ]
  const seen = new Set(looks.split(' '))
  const isStill = useMedia(REDUCED_MOTION)
  return (
    <section className="crowd-legend">
      <h3>{telling === 'rumour' ? crowd.squareOfRumour : crowd.squareOf(member)}</h3>
      <SquareLegend signs={signs.filter(([look]) => seen.has(String(look)))} />
      {!isStill && <p className="note">{crowd.flights}</p>}
    </section>
  )
})
