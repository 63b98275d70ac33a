/** The legend of a large cluster's grid. */
import { memo } from 'react'
import { BELIEFS, LIVE, UNKNOWN } from '../../core/belief.ts'
import { STILL, useMedia } from '../../ui/use-media.ts'
import { useWords } from '../../ui/words.ts'
import { DOWN, lookShapes, NEWS, OLDER } from './field/field.ts'
import { SmallPicture } from './small-picture.tsx'
import { beliefsIn, tellingOf } from './telling.ts'

interface Props {
  readonly protocol: string
  readonly member: number
  /** The round that produced the followed update; null if it is the last one of a member that stopped. */
  readonly newsRound: number | null
  /** The square styles on screen, separated by spaces. The legend lists only these. */
  readonly looks: string
}

/** Returns a function that gives a belief's legend text. */
export function useSquareWords(): (belief: number) => string {
  const { crowd, beliefs } = useWords()
  return (belief) => {
    const name = BELIEFS[belief] ?? 'unknown'
    return crowd.squares[name] ?? beliefs[name]
  }
}

/** A list of squares with their meanings. */
export function Signs({ signs }: { readonly signs: readonly (readonly [number, string])[] }) {
  return (
    <ul className="crowd-signs">
      {signs.map(([look, meaning]) => (
        <li key={look}>
          <SmallPicture className="crowd-sign" scene={({ width }) => lookShapes(look, width)} /> {meaning}
        </li>
      ))}
    </ul>
  )
}

/** The grid's legend. It is memoised so that it is not repainted every round. */
export const CrowdLegend = memo(({ protocol, member, newsRound, looks }: Props) => {
  const { crowd } = useWords()
  const inWords = useSquareWords()
  const telling = tellingOf(protocol)
  const doubts = [
    ...beliefsIn(protocol).filter((belief) => belief !== LIVE || telling === 'beliefs'),
    UNKNOWN,
  ]
  const signs: readonly (readonly [number, string])[] =
    telling === 'rumour'
      ? [
          [NEWS, crowd.heard],
          [OLDER, crowd.unheard],
        ]
      : [
          ...(telling === 'news'
            ? ([
                [NEWS, newsRound === null ? crowd.hasLast : crowd.has(newsRound)],
                [OLDER, crowd.lacks],
              ] as const)
            : []),
          ...doubts.map((belief) => [belief, inWords(belief)] as const),
          [DOWN, crowd.down],
        ]
  const seen = new Set(looks.split(' '))
  const isStill = useMedia(STILL)
  return (
    <section className="crowd-legend">
      <h3>{telling === 'rumour' ? crowd.squareOfRumour : crowd.squareOf(member)}</h3>
      <Signs signs={signs.filter(([look]) => seen.has(String(look)))} />
      {!isStill && <p className="note">{crowd.flights}</p>}
    </section>
  )
})
