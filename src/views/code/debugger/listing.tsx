/**
 * The debugger's listing: the script with its current line highlighted, optionally with a note beside each function.
 */
import {
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
  type RefObject,
  useId,
  useMemo,
  useState,
} from 'react'
import type { Params } from '../../../sim/core/parameters/parameter.ts'
import type { LineStep } from '../../../sim/script/line-recorder.ts'
import { useMessages } from '../../../ui/messages.ts'
import { useTokenTooltip } from '../token-help.tsx'
import { CodeLine } from './code-line.tsx'
import type { Stepper } from './use-stepper.ts'

interface Props {
  readonly text: string
  /** The run's parameters, which the script can refer to. */
  readonly params: Params
  /** The steps that the call executed. Empty if no call is shown. */
  readonly steps: readonly LineStep[]
  readonly stepper: Stepper
  /** The protocol's main functions. The others start folded. If undefined, none are folded. */
  readonly rule: readonly string[] | undefined
  /** Returns what to show beside a function, or beside top-level code if the name is empty. */
  noteFor(name: string): ReactNode
  /** The listing's element. While it has the focus, the keys step through the lines. */
  readonly ref: RefObject<HTMLDivElement | null>
}

/** Renders the script function by function, highlighting the current line. */
export function Listing({ text, params, steps, stepper, rule, noteFor, ref }: Props) {
  const { codeView } = useMessages()
  const keys = useId()
  const { handlers, tip } = useTokenTooltip(params)
  const blocks = useMemo(() => splitIntoBlocks(text), [text])
  const ran = useMemo(() => new Set(steps.map(({ line }) => line)), [steps])
  const step = steps[stepper.at] ?? null
  return (
    // biome-ignore lint/a11y/useSemanticElements: a code listing is not a form.
    <div
      className="code-text"
      ref={ref}
      data-walked
      role="group"
      aria-label={codeView.lines}
      aria-describedby={keys}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the arrow keys step through the lines.
      tabIndex={0}
      onKeyDown={(event) => moveBetweenLineNumbers(event) || stepper.onKeyDown(event)}
      onClick={(event) => {
        const line = lineClicked(event)
        if (line !== null) stepper.run(line)
      }}
      {...handlers}
    >
      <p className="unseen" id={keys}>
        {codeView.keys}
      </p>
      {blocks.map((block) => (
        <div className="code-block" key={block.lines[0]?.number}>
          <Lines
            block={block}
            step={step}
            ran={ran}
            isFolded={rule !== undefined && isHelperBlock(block, rule)}
          />
          {noteFor(block.name)}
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
              label={codeView.runToLine(number)}
              isTabStop={number === (step?.line ?? 1)}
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

/** A top-level block of a script. */
interface TextBlock {
  /** The function's name, or empty for top-level code. */
  readonly name: string
  readonly lines: readonly TextLine[]
}

interface TextLine {
  /** 1-based. */
  readonly number: number
  /** The line's character offset in the source. */
  readonly start: number
  readonly text: string
}

/** A block starts at an unindented line after a blank line. */
export function splitIntoBlocks(text: string): readonly TextBlock[] {
  const blocks: { name: string; lines: TextLine[] }[] = []
  let start = 0
  let isAfterBlank = true
  text.split('\n').forEach((line, i) => {
    const isBlank = line.trim() === ''
    if (isAfterBlank && /^[^\s})\]]/.test(line)) blocks.push({ name: '', lines: [] })
    const block = blocks.at(-1)
    if (block && !(isBlank && isAfterBlank)) block.lines.push({ number: i + 1, start, text: line })
    if (block?.name === '') block.name = /^function\s+([\w$]+)/.exec(line)?.[1] ?? ''
    isAfterBlank = isBlank
    start += line.length + 1
  })
  return blocks.map(({ name, lines }) => ({
    name,
    lines: lines.at(-1)?.text.trim() === '' ? lines.slice(0, -1) : lines,
  }))
}

/** Whether a block is a multi-line helper function, as opposed to one of the protocol's main functions. */
export function isHelperBlock({ name, lines }: TextBlock, rule: readonly string[]): boolean {
  return name !== '' && lines.length > 1 && !rule.includes(name)
}
