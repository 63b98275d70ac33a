import '../../../ui/table.css'
import { useMessages } from '../../../ui/words.ts'
import { axisLabel } from '../value-words.ts'
import { SYSTEMS } from './systems.ts'
import type { SettingResult } from './weighed.ts'

interface TimeoutTableProps {
  readonly settings: readonly SettingResult[]
  readonly chosen: number
  choose(cell: number): void
}

/** The chart as a table, in which a setting can also be selected. */
export function TimeoutTable({ settings, chosen, choose }: TimeoutTableProps) {
  const words = useMessages()
  const { timeout, measure, format } = words
  const { table } = timeout
  const short = (value: number): string => format.number(Number(value.toPrecision(2)))
  const rateOf = ({ falseDeaths, low, high }: SettingResult): string =>
    falseDeaths === 0
      ? measure.table.below(short(high))
      : `${short(falseDeaths)} (${short(low)} – ${short(high)})`
  return (
    <table className="twin timeout-table">
      <thead>
        <tr>
          <th scope="col">{table.setting}</th>
          <th scope="col">{table.noticed}</th>
          <th scope="col">{table.falseDeaths}</th>
          <th scope="col">{table.bytes}</th>
        </tr>
      </thead>
      {SYSTEMS.filter((system) => settings.some((one) => one.system === system)).map((system) => (
        <tbody key={system.name}>
          <tr>
            <th scope="rowgroup" colSpan={4}>
              <strong>{system.name}</strong> {axisLabel(system.knob, words)}
            </th>
          </tr>
          {settings
            .filter((one) => one.system === system)
            .map((one) => (
              <tr key={one.cell}>
                <th scope="row">
                  <button
                    type="button"
                    className="quiet"
                    aria-label={`${format.number(one.value)}, ${system.name}`}
                    aria-pressed={one.cell === chosen}
                    onClick={() => choose(one.cell)}
                  >
                    {format.number(one.value)} {one.value === system.shipped && table.shipped}
                  </button>
                </th>
                <td>
                  {format.roughly(one.noticedMs)}{' '}
                  <span>
                    ({format.roughly(one.fromMs)} – {format.roughly(one.toMs)})
                  </span>
                </td>
                <td>{rateOf(one)}</td>
                <td>{short(one.bytes)}</td>
              </tr>
            ))}
        </tbody>
      ))}
    </table>
  )
}
