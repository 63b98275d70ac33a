/** The dialog that asks what the logs leave open about their times. Nothing is replayed until it is answered. */
import './logs-dialog.css'
import './quoted-lines.css'
import { useState } from 'react'
import { usePage } from '../../../app/page.ts'
import type { Messages } from '../../../locales/index.ts'
import { showControls } from '../../../sim/core/input/control-characters.ts'
import { Select } from '../../../ui/controls/select.tsx'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { Dialog } from '../../../ui/overlays/dialog.tsx'
import { describeDoubt } from '../describe.ts'
import type { Corrections } from '../incident.ts'
import { isAboutClocks, type TimeDoubt } from '../time/doubts.ts'
import { spellZoneOffset, ZONE_OFFSETS } from '../time/zones.ts'
import { ClockForm } from './clock-form.tsx'
import { createTimeQuestion, type TimeQuestion } from './imported-logs.ts'

const OFFERED_YEARS = 12

interface Choices {
  readonly label: string
  readonly answers: readonly { readonly label: string; readonly change: Corrections }[]
}

function zoneAnswers(names: readonly string[]): Choices['answers'] {
  return ZONE_OFFSETS.map((minutes) => ({
    label: `UTC${spellZoneOffset(minutes)}`,
    change: { zones: new Map(names.map((name) => [name, minutes])) },
  }))
}

/** Null if only other logs can settle the doubt. */
function choicesFor(doubt: TimeDoubt, { logs, logFindings }: Messages): Choices | null {
  switch (doubt.kind) {
    case 'dates':
      return {
        label: logs.dateOrder,
        answers: doubt.orders.map((dateOrder) => ({
          label: logs.dateOrders[dateOrder],
          change: { dateOrder },
        })),
      }
    case 'zone':
    case 'zone-name':
      return { label: logs.zoneOf(logFindings.names(doubt.names)), answers: zoneAnswers(doubt.names) }
    case 'zone-gap': {
      const [hosts, ms] = [logFindings.names(doubt.names), -doubt.aheadMinutes * 60_000]
      const shift = {
        label: ms > 0 ? logs.shift(hosts, ms) : logs.shiftBack(hosts, -ms),
        change: { offsetsMs: new Map(doubt.names.map((name) => [name, ms])) },
      }
      return { label: logs.zoneOf(hosts), answers: [shift, ...zoneAnswers(doubt.names)] }
    }
    case 'year': {
      const years = Array.from({ length: OFFERED_YEARS }, (_, ago) => new Date().getFullYear() - ago)
      return { label: logs.firstYear, answers: years.map((year) => ({ label: `${year}`, change: { year } })) }
    }
    default:
      return null
  }
}

export function TimeQuestionDialog() {
  const { logs } = useMessages()
  const { question } = useStore(usePage().feature(createTimeQuestion))
  return (
    <Dialog heading={logs.checkTimes} open={question !== null} close={() => question?.answer(null)}>
      {question && <TimeForm key={JSON.stringify(question.doubt)} {...question} />}
    </Dialog>
  )
}

function TimeForm(question: TimeQuestion) {
  const t = useMessages()
  const { doubt } = question
  return (
    <div className="logs-form">
      <p className="logs-error neutral" role="alert">
        {describeDoubt(doubt, t)}
      </p>
      <div className="quoted-lines">
        <samp translate="no">{showControls(doubt.line.text, '\t\n')}</samp>
      </div>
      {isAboutClocks(doubt) ? <ClockForm {...question} /> : <Choice {...question} />}
    </div>
  )
}

function Choice({ doubt, answer }: TimeQuestion) {
  const t = useMessages()
  const [chosen, setChosen] = useState(-1)
  const choices = choicesFor(doubt, t)
  if (!choices) return null
  const change = choices.answers[chosen]?.change
  return (
    <div className="row">
      <label className="row">
        {choices.label}
        <Select
          options={[-1, ...choices.answers.keys()]}
          value={chosen}
          labelOf={(index) => choices.answers[index]?.label ?? t.logs.unanswered}
          change={(index: number) => setChosen(index)}
        />
      </label>
      <button type="button" className="prime" disabled={!change} onClick={() => change && answer(change)}>
        {t.logs.proceed}
      </button>
    </div>
  )
}
