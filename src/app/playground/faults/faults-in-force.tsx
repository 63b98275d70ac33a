/** The faults in force, each with the button that ends it, those still to come, and the button that splits the cluster. */
import { isEmbedded } from '../../../session/page-parts.ts'
import './faults-in-force.css'
import { useId } from 'react'
import { comingFaults } from '../../../model/coming-faults.ts'
import { faultsInForce } from '../../../model/faults-in-force.ts'
import { useLive, useViewState } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { firstRunningHalf } from '../../../sim/core/members/truth.ts'
import { ignoreSecondClick } from '../../../ui/controls/double-click.ts'
import { labelWidth } from '../../../ui/draw/text-width.ts'
import { useWidth } from '../../../ui/hooks/use-width.ts'
import { Icon } from '../../../ui/icon.tsx'
import { useMessages } from '../../../ui/messages.ts'
import { Names } from '../../../ui/names.tsx'
import { closeMenu, Menu } from '../../../ui/overlays/menu.tsx'
import { ComingList } from './coming-list.tsx'
import { faultContextOf } from './fault-choices.ts'

/** As wide as the padding and the gaps of a chip or a button, at any font size. */
const PADDING = ' '.repeat(12)

/**
 * Shows a single fault as a chip, if it fits. A button lists the other faults, and those still to come. Split comes
 * last. Once the cluster is split, Heal takes its place, so that both are always one click away.
 */
export function FaultsInForce({ run: handle }: RunProps) {
  const run = useLive(handle)
  const t = useMessages()
  const id = useId()
  const [ref, width] = useWidth<HTMLDivElement>()
  const { label, count, toCome, split, splitTitle } = t.acting.inForce
  const { nodes } = run.store.get().scenario
  const faults = faultsInForce(run, t)
  const partition = faults.findLast(({ isPartition }) => isPartition)
  const canSplit = !useViewState(run, isEmbedded) && !partition && nodes > 1
  const room = width - (canSplit ? labelWidth(split + PADDING) : 0)
  const coming = comingFaults(run)
  const comingCount = coming.faults.length > 0 ? toCome(coming.faults.length) : null
  const chipRoom = room - (comingCount ? labelWidth(comingCount + PADDING) : 0)
  const wordings = faults.flatMap((fault) => [fault, { ...fault, text: fault.brief ?? fault.text }])
  const inRow =
    faults.length === 1 &&
    wordings.find(({ text, remedy }) => labelWidth(text + remedy + PADDING) <= chipRoom)
  const listed = inRow ? [inRow] : faults
  const countsActive = !inRow && faults.some((fault) => fault !== partition)
  const counts = [countsActive && count(faults.length), comingCount].filter((one) => typeof one === 'string')
  const healRoom = !inRow && partition ? labelWidth(partition.remedy + PADDING) : 0
  const isStacked = labelWidth(counts.join(' ') + PADDING) > room - healRoom
  const perform = (command: () => Promise<unknown>) => (): void => {
    closeMenu()
    void command()
  }
  const chips = listed.map((fault, at) => (
    <li key={fault.key}>
      <span id={`${id}-${at}`}>
        <Names>{fault.text}</Names>
      </span>
      <button type="button" aria-describedby={`${id}-${at}`} onClick={perform(fault.end)}>
        {fault.remedy}
      </button>
    </li>
  ))
  return (
    <div className="faults-in-force" ref={ref} onClickCapture={ignoreSecondClick}>
      {inRow && <ul aria-label={label}>{chips}</ul>}
      {counts.length > 0 && (
        <>
          <button
            type="button"
            className={countsActive ? 'active' : 'only-coming'}
            aria-label={t.format.list(counts)}
            popoverTarget={id}
          >
            <span className="full" data-stacked={isStacked || undefined}>
              {counts.map((text) => (
                <span key={text}>{text}</span>
              ))}
            </span>
            <span className="brief">
              {countsActive && (
                <span>
                  <Icon name="warning" />
                  {t.format.number(faults.length)}
                </span>
              )}
              {comingCount && (
                <span>
                  <Icon name="clock" />
                  {t.format.number(coming.faults.length)}
                </span>
              )}
            </span>
          </button>
          <Menu id={id} placement="bottom-end">
            {countsActive && <ul aria-label={label}>{chips}</ul>}
            {comingCount && <ComingList run={run} faults={coming.faults} remove={perform(coming.remove)} />}
          </Menu>
        </>
      )}
      {!inRow && partition && (
        <button type="button" className="active" title={partition.text} onClick={perform(partition.end)}>
          {partition.remedy}
        </button>
      )}
      {canSplit && (
        <button
          type="button"
          className="split-button"
          title={splitTitle}
          onClick={perform(() =>
            run.inject({ kind: 'partition', members: firstRunningHalf(faultContextOf(run).truths) }),
          )}
        >
          {split}
        </button>
      )}
    </div>
  )
}
