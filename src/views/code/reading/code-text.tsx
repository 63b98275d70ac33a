import { type KeyboardEvent, type MouseEvent, type RefObject, useId, useMemo, useState } from 'react'
import type { LineStep } from '../../../code/recording.ts'
import type { Params } from '../../../core/parameter.ts'
import { useLaterWords } from '../../../ui/words.ts'
import { CodeLine } from '../code-line.tsx'
import { useInSight } from '../use-in-sight.ts'
import { useWordTip } from '../use-word-tip.tsx'
import { blocksOf, isBeside, type TextBlock } from './blocks.ts'
import type { OriginalPart } from './original.ts'
import { OriginalText } from './original-text.tsx'
import type { Walk } from './use-walk.ts'

interface Props {
  readonly text: string
  /** The settings of the run, which the text may speak of. */
  readonly params: Params
  /** What ran in the call; nothing while none is followed. */
  readonly steps: readonly LineStep[]
  readonly walk: Walk
  /** The functions that are read first; left out, all. */
  readonly rule: readonly string[] | undefined
  /** What stands beside the functions; nothing when nobody asked for it. */
  readonly original: readonly OriginalPart[]
  /** Where it stands: who has it in focus goes from line to line by keys. */
  readonly place: RefObject<HTMLDivElement | null>
}

/** The text, a function under the other, with the line lit that runs. */
export function CodeText({ text, params, steps, walk, rule, original, place }: Props) {
  const { codeView } = useLaterWords()
  const keys = useId()
  const { pointing, tip } = useWordTip(params)
  const blocks = useMemo(() => blocksOf(text), [text])
  const ran = useMemo(() => new Set(steps.map(({ line }) => line)), [steps])
  const step = steps[walk.at] ?? null
  useInSight(place, '[aria-current]', `${step?.line} ${original.length}`)
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for a form, and this is a text.
    <div
      className="code-text"
      ref={place}
      data-walked
      role="group"
      aria-label={codeView.lines}
      aria-describedby={keys}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the keys go from line to line here.
      tabIndex={0}
      onKeyDown={(event) => goAmongNumbers(event) || walk.onKeyDown(event)}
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
          <Lines block={block} step={step} ran={ran} isFolded={rule !== undefined && isBeside(block, rule)} />
          {original
            .filter(({ beside }) => beside === block.name && (beside !== '' || i === 0))
            .map((part) => (
              <OriginalText key={part.beside} part={part} />
            ))}
        </div>
      ))}
      {tip}
    </div>
  )
}

/** From the number of a line the keys go to those above and below it; false where they mean something else. */
function goAmongNumbers(event: KeyboardEvent<HTMLElement>): boolean {
  const numbers = [...event.currentTarget.querySelectorAll<HTMLElement>('button.line-number')]
  const at = numbers.indexOf(event.target as HTMLElement)
  const way = { ArrowDown: 1, ArrowUp: -1 }[event.key]
  if (at < 0 || way === undefined) return false
  event.preventDefault()
  event.stopPropagation()
  numbers[at + way]?.focus()
  return true
}

/** The line of the text that was clicked; null when something else was meant. */
function lineClicked({ target }: MouseEvent): number | null {
  const isMeant = target instanceof Element && !target.closest('.code-fold') && getSelection()?.isCollapsed
  const line = isMeant ? target.closest<HTMLElement>('[data-line]')?.dataset.line : undefined
  return line === undefined ? null : Number(line)
}

interface LinesProps {
  readonly block: TextBlock
  /** Whether it is more than its first line only when somebody asks for it, or when it runs. */
  readonly isFolded: boolean
  readonly step: LineStep | null
  /** The lines that ran in this call. */
  readonly ran: ReadonlySet<number>
}

function Lines({ block: { lines }, isFolded, step, ran }: LinesProps) {
  const { codeView } = useLaterWords()
  const [isOpen, setOpen] = useState(false)
  const isWhole = !isFolded || isOpen || lines.some(({ number }) => number === step?.line)
  return (
    <ol start={lines[0]?.number}>
      {(isWhole ? lines : lines.slice(0, 1)).map(({ number, text, start }, i) => {
        // Of some lines a part runs: the head of a loop, or what is left when a function has answered.
        const lit = step?.line === number ? step : null
        return (
          <li
            key={number}
            data-line={number}
            className={ran.has(number) ? 'ran' : undefined}
            aria-current={lit ? 'step' : undefined}
          >
            <CodeLine
              number={number}
              text={text}
              runs={codeView.runsNext(number)}
              isEntry={number === (step?.line ?? 1)}
              from={lit ? Math.max(0, lit.start - start) : 0}
              to={lit ? Math.min(text.length, lit.end - start) : 0}
            />
            {isFolded && i === 0 && (
              <button
                type="button"
                className="quiet code-fold"
                aria-expanded={isWhole}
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
