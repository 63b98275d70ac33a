import { type KeyboardEvent, type MouseEvent, type RefObject, useId, useMemo, useState } from 'react'
import type { LineStep } from '../../../code/recording.ts'
import type { Params } from '../../../core/parameter.ts'
import { useMessages } from '../../../ui/words.ts'
import { CodeLine } from '../code-line.tsx'
import { useScrollIntoView } from '../use-in-sight.ts'
import { useTokenTooltip } from '../use-word-tip.tsx'
import { isHelperBlock, splitIntoBlocks, type TextBlock } from './blocks.ts'
import type { OriginalPart } from './original.ts'
import { GoListing } from './original-text.tsx'
import type { Stepper } from './use-walk.ts'

interface Props {
  readonly text: string
  /** The run's parameters, which the script can refer to. */
  readonly params: Params
  /** The steps that the call executed. Empty if no call is shown. */
  readonly steps: readonly LineStep[]
  readonly walk: Stepper
  /** The protocol's main functions. The others start folded. If undefined, none are folded. */
  readonly rule: readonly string[] | undefined
  /** The Go functions to show alongside. Empty unless requested. */
  readonly original: readonly OriginalPart[]
  /** The listing's element. While it has the focus, the keys step through the lines. */
  readonly place: RefObject<HTMLDivElement | null>
}

/** Renders the script function by function, highlighting the current line. */
export function Listing({ text, params, steps, walk, rule, original, place }: Props) {
  const { codeView } = useMessages()
  const keys = useId()
  const { pointing, tip } = useTokenTooltip(params)
  const blocks = useMemo(() => splitIntoBlocks(text), [text])
  const ran = useMemo(() => new Set(steps.map(({ line }) => line)), [steps])
  const step = steps[walk.at] ?? null
  useScrollIntoView(place, '[aria-current]', `${step?.line} ${original.length}`)
  return (
    // biome-ignore lint/a11y/useSemanticElements: a code listing is not a form.
    <div
      className="code-text"
      ref={place}
      data-walked
      role="group"
      aria-label={codeView.lines}
      aria-describedby={keys}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the arrow keys step through the lines.
      tabIndex={0}
      onKeyDown={(event) => moveBetweenLineNumbers(event) || walk.onKeyDown(event)}
      onClick={(event) => {
        const line = lineClicked(event)
        if (line !== null) walk.run(line)
      }}
      {...pointing}
    >
      <p className="unseen" id={keys}>
        {codeView.keys}
      </p>
      {blocks.map((block, i) => (
        <div className="code-block" key={block.lines[0]?.number}>
          <Lines
            block={block}
            step={step}
            ran={ran}
            isFolded={rule !== undefined && isHelperBlock(block, rule)}
          />
          {original
            .filter(
              ({ scriptFunction }) => scriptFunction === block.name && (scriptFunction !== '' || i === 0),
            )
            .map((part) => (
              <GoListing key={part.scriptFunction} part={part} />
            ))}
        </div>
      ))}
      {tip}
    </div>
  )
}

/** Moves the focus between line numbers with the arrow keys. Returns whether it handled the event. */
function moveBetweenLineNumbers(event: KeyboardEvent<HTMLElement>): boolean {
  const numbers = [...event.currentTarget.querySelectorAll<HTMLElement>('button.line-number')]
  const at = numbers.indexOf(event.target as HTMLElement)
  const direction = { ArrowDown: 1, ArrowUp: -1 }[event.key]
  if (at < 0 || direction === undefined) return false
  event.preventDefault()
  event.stopPropagation()
  numbers[at + direction]?.focus()
  return true
}

/** Returns the clicked line. Null for a click on a fold button or the end of a text selection. */
function lineClicked({ target }: MouseEvent): number | null {
  const isLineClick =
    target instanceof Element && !target.closest('.code-fold') && getSelection()?.isCollapsed
  const line = isLineClick ? target.closest<HTMLElement>('[data-line]')?.dataset.line : undefined
  return line === undefined ? null : Number(line)
}

interface LinesProps {
  readonly block: TextBlock
  /** Whether only the first line shows until the block is expanded or executed. */
  readonly isFolded: boolean
  readonly step: LineStep | null
  /** The lines that ran in this call. */
  readonly ran: ReadonlySet<number>
}

function Lines({ block: { lines }, isFolded, step, ran }: LinesProps) {
  const { codeView } = useMessages()
  const [isOpen, setOpen] = useState(false)
  const isExpanded = !isFolded || isOpen || lines.some(({ number }) => number === step?.line)
  return (
    <ol start={lines[0]?.number}>
      {(isExpanded ? lines : lines.slice(0, 1)).map(({ number, text, start }, i) => {
        // A step can cover part of a line: a loop header, or the rest of a statement after a call returns.
        const current = step?.line === number ? step : null
        return (
          <li
            key={number}
            data-line={number}
            className={ran.has(number) ? 'ran' : undefined}
            aria-current={current ? 'step' : undefined}
          >
            <CodeLine
              number={number}
              text={text}
              runs={codeView.runsNext(number)}
              isEntry={number === (step?.line ?? 1)}
              from={current ? Math.max(0, current.start - start) : 0}
              to={current ? Math.min(text.length, current.end - start) : 0}
            />
            {isFolded && i === 0 && (
              <button
                type="button"
                className="quiet code-fold"
                aria-expanded={isExpanded}
                onClick={() => setOpen(!isOpen)}
              >
                {codeView.more(lines.length - 1)}
              </button>
            )}
          </li>
        )
      })}
    </ol>
  )
}
