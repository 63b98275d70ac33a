import { useState } from 'react'
import { showView } from '../../run/look-commands.ts'
import type { Run } from '../../run/run.ts'
import { Notice } from '../../ui/notice.tsx'
import { useMessages } from '../../ui/words.ts'
import { useRun, useViewState } from '../../views/use-run.ts'

/** Points out that the run uses a custom script, until the user has viewed it. */
export function CustomScriptNotice({ run }: { readonly run: Run }) {
  const { codeView } = useMessages()
  const text = useRun(run, ({ scenario }) => scenario.code?.text)
  const isShown = useViewState(run, ({ view, beside }) => view === 'code' || beside === 'code')
  const [seen, setSeen] = useState<string | undefined>()
  if (isShown && seen !== text) setSeen(text)
  if (text === undefined || isShown || seen === text) return null
  return (
    <Notice text={codeView.otherText} label={codeView.showText} act={() => showView(run.viewState, 'code')} />
  )
}
