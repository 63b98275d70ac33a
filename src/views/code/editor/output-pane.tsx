/** What the running script has written with `console.log`, up to the cursor. */
import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { nodeName } from '../../../locales/node-name.ts'
import { useRun } from '../../../model/use-run.ts'
import { type CallStepper, startCallStepper } from '../../../session/script/call-stepper.ts'
import type { RunHandle, RunProps } from '../../../session/session.ts'
import { useMessages } from '../../../ui/messages.ts'

type ScriptOutput = NonNullable<Awaited<ReturnType<CallStepper['output']>>>

const NO_OUTPUT: ScriptOutput = { lines: [], omitted: 0 }

/** Collecting the output replays the run, which is not worth it for a script that cannot log. */
export function mayLog(text: string | undefined): boolean {
  return text?.includes('console') ?? false
}

export function OutputPane({ run }: RunProps) {
  const { codeView } = useMessages()
  const { roundMs, ticksPerRound } = useRun(run, ({ scenario }) => scenario.params)
  const { lines, omitted } = useOutput(run)
  const pane = useRef<HTMLElement>(null)
  const isAtEnd = useRef(true)
  useLayoutEffect(() => {
    if (lines.length > 0 && isAtEnd.current) pane.current?.scrollTo({ top: pane.current.scrollHeight })
  }, [lines])
  return (
    <section
      ref={pane}
      className="code-output"
      aria-label={codeView.panels.output}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable.
      tabIndex={0}
      onScroll={({ currentTarget: { scrollTop, scrollHeight, clientHeight } }) => {
        isAtEnd.current = scrollHeight - scrollTop - clientHeight < 2
      }}
    >
      {lines.length === 0 && <p className="note">{codeView.output.empty}</p>}
      {omitted > 0 && <p className="note">{codeView.output.omitted(omitted)}</p>}
      <ol>
        {lines.map(({ node, tick, text }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a line is identified by its place in the output.
          <li key={omitted + i}>
            <span>{codeView.output.time(Math.floor((tick * roundMs) / ticksPerRound))}</span>
            <span>{nodeName(node)}</span>
            <code translate="no">{text}</code>
          </li>
        ))}
      </ol>
    </section>
  )
}

function useOutput(run: RunHandle): ScriptOutput {
  const scenario = useRun(run, (state) => state.scenario)
  const [output, setOutput] = useState(NO_OUTPUT)
  useEffect(() => {
    const text = scenario.code?.text ?? ''
    if (!mayLog(text)) return
    const stepper = startCallStepper()
    let shownTick = -1
    let isBusy = false
    let isCurrent = true
    // One request at a time: during playback, each would otherwise supersede the one before.
    const update = async (): Promise<void> => {
      const tick = Math.ceil(run.player.store.get().cursorTick) - 1
      if (isBusy || tick === shownTick) return
      isBusy = true
      const next = tick < 0 ? NO_OUTPUT : await stepper.output({ scenario, text, tick })
      if (!isCurrent) return
      setOutput(next ?? NO_OUTPUT)
      shownTick = tick
      isBusy = false
      void update()
    }
    const unwatch = run.player.store.watch(() => void update())
    void update()
    return () => {
      isCurrent = false
      unwatch()
      stepper.dispose()
      setOutput(NO_OUTPUT)
    }
  }, [run, scenario])
  return output
}
