/** The bars of an answer, which a race and its experiment share. */
import './answer-bars.css'
import type { CSSProperties } from 'react'
import type { Bar, BarChart } from '../../model/race/answer.ts'
import type { Both } from '../../model/race/race.ts'
import { Names } from '../../ui/names.tsx'

/** The scale extends to this multiple of an unfinished bar, which would otherwise look like a near tie. */
const UNFINISHED_HEADROOM = 1.6

interface Props {
  readonly charts: readonly BarChart[]
  readonly names: Both<string>
}

export function AnswerBars({ charts, names }: Props) {
  return (
    <div className="answer-bars" data-hold>
      {charts.map(({ figure, title, bars, tally }) => {
        const longest = Math.max(
          ...bars.map(({ value, isOpen }) => (isOpen ? UNFINISHED_HEADROOM * value : value)),
        )
        return (
          <div key={figure} className={figure === 'time' ? 'gain' : 'price'}>
            <h3>{title}</h3>
            <dl>
              {bars.map((bar, side) => (
                <BarRow key={names[side]} name={names[side] as string} bar={bar} longest={longest} />
              ))}
            </dl>
            {tally && <p className="note">{tally}</p>}
          </div>
        )
      })}
    </div>
  )
}

function BarRow({
  name,
  bar,
  longest,
}: {
  readonly name: string
  readonly bar: Bar
  readonly longest: number
}) {
  const style = { '--share': longest > 0 ? bar.value / longest : 0 } as CSSProperties
  return (
    <div>
      <dt>
        <Names>{name}</Names>
      </dt>
      <dd style={style} data-open={bar.isOpen || undefined}>
        {bar.text}
      </dd>
    </div>
  )
}
