import { useEffect, useState } from 'react'
import type { Complaint } from '../../core/complaint.ts'
import { startTrying, type TextVerdict, type TryOrder } from '../../lab/page/trying-text.ts'
import type { Run } from '../../run/run.ts'
import { useRun } from '../../views/use-run.ts'
import { runDraft } from './run-draft.ts'
import { type Example, useExample } from './use-example.ts'

export interface Trying {
  /** What is known of the text on the page; null before anybody asked. */
  readonly verdict: TextVerdict | null
  /** Why what was written last cannot be tried out; null when it can, or nobody asked. */
  readonly complaint: Complaint | null
  /** The run that shows how a law falls. */
  readonly example: Example
  /** Whether the worker that tried it out was lost. */
  readonly isLost: boolean
  start(): Promise<void>
}

/** It takes a moment until there is more to say. */
const BEGUN: TextVerdict = { runs: 0, broken: [], isOver: false }

/** Holds the text on the page to the laws, in so many other runs; another text has not been asked about. */
export function useTrying(run: Run, { runs, hasTrueClocks }: Omit<TryOrder, 'scenario'>): Trying {
  const text = useRun(run, ({ scenario }) => scenario.code?.text)
  const example = useExample(run)
  const [asked, setAsked] = useState<{ readonly text: string } | null>(null)
  const [said, setSaid] = useState<TextVerdict | 'lost' | null>(null)
  const [complaint, setComplaint] = useState<Complaint | null>(null)
  const isAsked = text !== undefined && asked?.text === text
  useEffect(() => {
    if (asked === null) return
    const { scenario } = run.store.get()
    const trying = startTrying({ scenario, runs, hasTrueClocks }, (verdict) => setSaid(verdict ?? 'lost'))
    return () => trying.end()
  }, [asked, run, runs, hasTrueClocks])
  return {
    verdict: isAsked && said !== 'lost' ? said : null,
    complaint,
    example,
    isLost: isAsked && said === 'lost',
    async start() {
      const wrong = await runDraft(run, example.leave)
      setComplaint(wrong)
      const { code } = run.store.get().scenario
      // The same text can be asked about again.
      setAsked(wrong || !code ? null : { text: code.text })
      setSaid(BEGUN)
    },
  }
}
