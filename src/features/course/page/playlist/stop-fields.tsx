/** The fields of one stop in the playlist editor: its place, its rounds, and its question. */

import { useId } from 'react'
import { usePage } from '../../../../app/page.ts'
import { nodeName } from '../../../../locales/node-name.ts'
import { roundsSpec } from '../../../../model/rounds-input.ts'
import type { RunProps } from '../../../../session/session.ts'
import type { Scenario } from '../../../../sim/core/scenario.ts'
import { Select } from '../../../../ui/controls/select.tsx'
import { useMessages } from '../../../../ui/messages.ts'
import { NumberField } from '../../../../views/fields/number-field.tsx'
import {
  type AnswerFormJson,
  MAX_CHOICES,
  MAX_DECIMALS,
  MAX_NUMBER,
  MAX_ROUNDS,
  MAX_TEXT_LENGTH,
  type QuestionJson,
} from '../../lesson-file.ts'
import { ownPlaylist, takeMoment } from './playlist.ts'
import { completeForm, endOf, type Stop, showMoment, withRange } from './stops.ts'

interface Props extends RunProps {
  readonly stop: Stop
  /** Counted from 1. */
  readonly place: number
  readonly scenario: Scenario
  move(by: 1 | -1): void
  remove(): void
}

export function StopFields({ run, stop, place, scenario, move, remove }: Props) {
  const page = usePage()
  const { playlist: t } = useMessages()
  const id = useId()
  const store = ownPlaylist(page)
  const edit = (change: Partial<QuestionJson>): void => store.edit(stop.id, change)
  const replace = (): void => {
    const { stops } = store.get().playlist
    const moment = takeMoment(page, stops[stops.indexOf(stop) - 1])
    if (moment) edit({ answered: undefined, ...moment })
  }
  const text = (key: 'question' | 'why') => (
    <label>
      {t[key]}
      <input
        type="text"
        maxLength={MAX_TEXT_LENGTH}
        value={stop[key] ?? ''}
        onChange={(event) => edit({ [key]: event.target.value })}
      />
    </label>
  )
  return (
    <div className="stop-fields">
      <div className="playlist-row">
        <button type="button" title={t.upTitle} onClick={() => move(-1)}>
          {t.up}
        </button>
        <button type="button" title={t.downTitle} onClick={() => move(1)}>
          {t.down}
        </button>
        <button type="button" onClick={remove}>
          {t.remove}
        </button>
      </div>
      <div className="playlist-row">
        <button type="button" onClick={() => void showMoment(run, stop)}>
          {t.show}
        </button>
        <button type="button" onClick={replace}>
          {t.replace}
        </button>
      </div>
      <RoundFields id={id} place={place} stop={stop} scenario={scenario} edit={edit} />
      {text('question')}
      {stop.question?.trim() && (
        <AnswerFields id={id} place={place} stop={stop} scenario={scenario} edit={edit} />
      )}
      {text('why')}
    </div>
  )
}

interface FieldsProps extends Pick<Props, 'stop' | 'place' | 'scenario'> {
  /** The prefix of the fields' ids. */
  readonly id: string
  edit(change: Partial<QuestionJson>): void
}

/** Where the stop starts and ends. With both the same it is a still. */
function RoundFields({ id, place, stop, scenario: { params }, edit }: FieldsProps) {
  const { playlist: t } = useMessages()
  const { ticksPerRound } = params
  const [from, to] = [Math.floor(stop.asked), Math.floor(endOf(stop))]
  const endsAtEvent = typeof stop.answered === 'object'
  const last = MAX_ROUNDS * ticksPerRound
  const setRange = (asked: number, end: number): void => edit(withRange(stop, asked, end))
  const field = (
    key: 'from' | 'to',
    tick: number,
    minimum: number,
    maximum: number,
    set: (tick: number) => void,
  ) => (
    <div>
      <label htmlFor={`${id}-${key}`}>{t[key]}</label>
      <NumberField
        id={`${id}-${key}`}
        keptAs={`stop ${place} ${key}`}
        spec={roundsSpec({ minimum, maximum }, params)}
        value={tick / ticksPerRound}
        change={(rounds) => Number.isNaN(rounds) || set(Math.round(rounds * ticksPerRound))}
      />
    </div>
  )
  return (
    <div className="playlist-row">
      {field('from', from, 0, endsAtEvent ? last : to, (tick) => setRange(tick, to))}
      {endsAtEvent ? (
        <p className="hint">{t.untilEvent}</p>
      ) : (
        field('to', to, from, last, (tick) => setRange(from, tick))
      )}
    </div>
  )
}

/** The answer forms that the editor offers. An order of events can only come from a file. */
const NEW_FORMS: Readonly<Record<'aloud' | 'choice' | 'number' | 'nodes', AnswerFormJson | undefined>> = {
  aloud: undefined,
  choice: { kind: 'choice', answers: [], right: 0 },
  number: { kind: 'number', minimum: 0, maximum: 10, right: Number.NaN },
  nodes: { kind: 'nodes', right: 0 },
}
type Kind = keyof typeof NEW_FORMS

/** The range of the students' answers. */
function rangeFor(right: number) {
  return { minimum: 0, maximum: Math.min(Math.max(10, Math.ceil(right * 3)), MAX_NUMBER) }
}

/** How the question is answered, and the right answer. */
function AnswerFields({ id, place, stop: { form, answered }, scenario, edit }: FieldsProps) {
  const { playlist: t } = useMessages()
  return (
    <>
      {answered !== undefined && <p className="hint">{t.askedFirst}</p>}
      <label htmlFor={`${id}-kind`}>{t.kind}</label>
      <select
        id={`${id}-kind`}
        value={form?.kind ?? 'aloud'}
        onChange={({ target }) => edit({ form: NEW_FORMS[target.value as Kind] })}
      >
        {(Object.keys(NEW_FORMS) as Kind[]).map((kind) => (
          <option key={kind} value={kind}>
            {t.kinds[kind]}
          </option>
        ))}
        {form?.kind === 'order' && <option value={form.kind}>{t.kinds.order}</option>}
      </select>
      {form?.kind === 'choice' && <AnswerChoices id={id} form={form} edit={edit} />}
      {form?.kind === 'number' && (
        <>
          <label htmlFor={`${id}-number`}>{t.rightNumber}</label>
          <NumberField
            id={`${id}-number`}
            keptAs={`stop ${place} right`}
            spec={{ minimum: 0, maximum: MAX_NUMBER, decimals: MAX_DECIMALS }}
            value={form.right}
            change={(right) =>
              edit({ form: { ...form, ...(!Number.isNaN(right) && rangeFor(right)), right } })
            }
          />
        </>
      )}
      {form?.kind === 'nodes' && (
        <>
          <label htmlFor={`${id}-node`}>{t.rightNode}</label>
          <Select
            id={`${id}-node`}
            options={[...Array(scenario.nodes).keys()]}
            value={form.right}
            labelOf={nodeName}
            change={(right) => edit({ form: { ...form, right } })}
          />
        </>
      )}
    </>
  )
}

interface ChoicesProps extends Pick<FieldsProps, 'id' | 'edit'> {
  readonly form: AnswerFormJson & { readonly kind: 'choice' }
}

/** The answers to choose from, with an empty field for one more. */
function AnswerChoices({ id, form, edit }: ChoicesProps) {
  const { playlist: t } = useMessages()
  const filled = form.answers.findLastIndex((answer) => answer !== '') + 1
  const length = Math.min(Math.max(filled + 1, form.right + 1, 2), MAX_CHOICES)
  const answers = Array.from({ length }, (_, i) => form.answers[i] ?? '')
  return (
    <fieldset>
      <legend>{t.answers}</legend>
      {answers.map((answer, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a choice is identified by its index.
        <div key={i} className="stop-line">
          <input
            type="radio"
            name={`${id}-right`}
            aria-label={t.isRight(i + 1)}
            checked={form.right === i}
            onChange={() => edit({ form: { ...form, right: i } })}
          />
          <input
            type="text"
            maxLength={200}
            aria-label={t.answer(i + 1)}
            value={answer}
            onChange={(event) => edit({ form: { ...form, answers: answers.with(i, event.target.value) } })}
          />
        </div>
      ))}
      {completeForm(form) === null && <p className="hint">{t.incomplete}</p>}
    </fieldset>
  )
}
