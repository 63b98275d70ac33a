/** The faults in force, each with the button that ends it, and the button that splits the cluster. */
import { isEmbedded } from '../../../session/page-parts.ts'
import '../../../ui/menu.css'
import './faults-in-force.css'
import { type MouseEvent, useId } from 'react'
import { useChanges, useViewState } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { firstHalf } from '../../../sim/core/member-set.ts'
import { labelWidth } from '../../../ui/draw/text-width.ts'
import { Icon } from '../../../ui/icon.tsx'
import { MAX_WIDTH_MD } from '../../../ui/layouts.ts'
import { useMessages } from '../../../ui/messages.ts'
import { Names } from '../../../ui/names.tsx'
import { ignoreSecondClick } from '../../../ui/slips.ts'
import { useMedia } from '../../../ui/use-media.ts'
import { useWidth } from '../../../ui/use-width.ts'
import { faultsInForce } from './in-force.ts'

/** As wide as a chip's padding and gaps, at any font size. */
const PADDING = ' '.repeat(6)

function widthOf(labels: readonly string[]): number {
  return labels.reduce((sum, label) => sum + labelWidth(label + PADDING), 0)
}

/**
 * Shows a chip for each fault or, if they do not fit, a button that lists them. Split comes last. Once the cluster
 * is split, Heal takes its place, so that both are always one click away.
 */
export function FaultsInForce({ run }: RunProps) {
  useChanges(run)
  const t = useMessages()
  const id = useId()
  const [ref, width] = useWidth<HTMLDivElement>()
  const isNarrow = useMedia(MAX_WIDTH_MD)
  const { label, count, split, splitTitle } = t.acting.inForce
  const { nodes } = run.store.get().scenario
  const faults = faultsInForce(run, t).toSorted((a, b) => Number(!!a.isPartition) - Number(!!b.isPartition))
  const partition = faults.findLast(({ isPartition }) => isPartition)
  const canSplit = !useViewState(run, isEmbedded) && !partition && nodes > 1
  const shortened = faults.map((fault) => ({ ...fault, text: fault.brief ?? fault.text }))
  const room = width - (canSplit ? widthOf([split]) : 0)
  const inRow = [faults, shortened].find(
    (chips) => widthOf(chips.map(({ text, remedy }) => text + remedy)) <= room,
  )
  const listed = inRow ?? faults
  const hasMenu = !inRow && faults.some((fault) => fault !== partition)
  const perform =
    (command: () => Promise<unknown>) =>
    ({ currentTarget }: MouseEvent): void => {
      currentTarget.closest<HTMLElement>('[popover]')?.hidePopover()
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
      {inRow && listed.length > 0 && <ul aria-label={label}>{chips}</ul>}
      {hasMenu && (
        <>
          <button type="button" className="active" aria-label={count(listed.length)} popoverTarget={id}>
            {isNarrow ? (
              <>
                <Icon name="warning" />
                {t.format.number(listed.length)}
              </>
            ) : (
              count(listed.length)
            )}
          </button>
          <ul id={id} popover="auto" className="menu" aria-label={label}>
            {chips}
          </ul>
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
          onClick={perform(() => run.inject({ kind: 'partition', members: firstHalf(nodes) }))}
        >
          {split}
        </button>
      )}
    </div>
  )
}
