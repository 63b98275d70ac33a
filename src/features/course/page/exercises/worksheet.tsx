/** The worksheet page: the exercises of one seed, to print with a key or to export to Moodle. */
import { type FormEvent, useCallback } from 'react'
import { ContentPage } from '../../../../app/content-page.tsx'
import { usePage } from '../../../../app/page.ts'
import { download } from '../../../../app/playground/share/download.ts'
import { RouteLink } from '../../../../app/route-link.tsx'
import { useTyped } from '../../../../model/use-typed.ts'
import type { RunProps } from '../../../../session/session.ts'
import { useStore } from '../../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../../ui/messages.ts'
import { type Blank, keyOf, type Problem, type Simulate } from '../../exercises/exercise.ts'
import { worksheetAsGift } from '../../exercises/export.ts'
import { EXERCISE_PREFIX, EXERCISES } from '../../exercises/list.ts'
import {
  type DrawnExercise,
  drawWorksheet,
  EXERCISE_TEXTS,
  MAX_SEED_LENGTH,
  readSeed,
} from '../../exercises/registry.ts'
import { BlankTable } from './blanks.tsx'
import { useDrawn } from './use-drawn.ts'

/** Stands for the answer key among the names of the exercises that are left out. */
const KEY = 'key'

export function Worksheet({ run }: RunProps) {
  const page = usePage()
  const messages = useMessages()
  const { exercises: t, exerciseTitles, later } = messages
  const wanted = useStore(page.route, ({ at }) => readSeed(at))
  // The seed comes back with the exercises, so that a sheet never shows one seed over another's numbers.
  const draw = useCallback(
    async (simulate: Simulate) => ({ seed: wanted, all: await drawWorksheet(wanted, simulate) }),
    [wanted],
  )
  const drawn = useDrawn(run, draw)
  // The address holds the choices, so that a link opens the same sheet.
  const omitted = useStore(page.route, ({ without = '' }) => without)
    .split(',')
    .filter(Boolean)
  const toggle = (name: string): void => {
    const next = omitted.includes(name) ? omitted.filter((one) => one !== name) : [...omitted, name]
    page.route.update({ without: next.join(',') })
  }
  const hasKey = !omitted.includes(KEY)
  const [seed, setSeed] = useTyped(`worksheet seed ${wanted}`, wanted)
  const sheet = drawn === 'failed' ? null : drawn
  const exercises = sheet?.all.filter(({ name }) => !omitted.includes(name)) ?? []
  // An exam must not go out with another seed than the one in the field.
  const isPending = readSeed(seed) !== wanted
  const isReady = exercises.length > 0 && sheet?.seed === readSeed(seed)
  const applySeed = (event: FormEvent): void => {
    event.preventDefault()
    // The address holds the seed from now on.
    setSeed(wanted)
    page.route.update({ at: readSeed(seed) })
  }
  const saveGift = (): void => {
    if (sheet)
      download(
        `exercises-${sheet.seed}.gift`,
        [worksheetAsGift(exercises, sheet.seed, messages)],
        'text/plain',
      )
  }
  return (
    <ContentPage heading={t.worksheet} parent="lessons">
      <div className="worksheet-controls">
        <p className="hint">{t.lead}</p>
        <form className="exercise-buttons" onSubmit={applySeed}>
          <label>
            {t.seed}{' '}
            <input
              type="text"
              value={seed}
              maxLength={MAX_SEED_LENGTH}
              onChange={({ target }) => setSeed(target.value)}
            />
          </label>
          <button type="submit" className={isPending ? 'prime' : undefined}>
            {t.apply}
          </button>
        </form>
        <fieldset className="worksheet-choice">
          <legend>{t.include}</legend>
          {EXERCISES.map(({ name }) => (
            <label key={name}>
              <input type="checkbox" checked={!omitted.includes(name)} onChange={() => toggle(name)} />{' '}
              {exerciseTitles[name]?.title}
            </label>
          ))}
        </fieldset>
        <div className="exercise-buttons">
          <button type="button" className="prime" disabled={!isReady} onClick={() => print()}>
            {t.print}
          </button>
          <button type="button" disabled={!isReady} onClick={saveGift}>
            {t.gift}
          </button>
          <label>
            <input type="checkbox" checked={hasKey} onChange={() => toggle(KEY)} /> {t.withKey}
          </label>
        </div>
      </div>
      {drawn === null && <p className="note">{t.drawing}</p>}
      {drawn === 'failed' && <p role="alert">{later.failed}</p>}
      {sheet && (
        <div className="worksheet">
          <p className="worksheet-name">{t.student(sheet.seed)}</p>
          <Sheet exercises={exercises} seed={sheet.seed} isKey={false} />
        </div>
      )}
      {sheet && hasKey && (
        <div className="worksheet worksheet-key">
          <h3>{t.answerKey(sheet.seed)}</h3>
          <Sheet exercises={exercises} seed={sheet.seed} isKey />
        </div>
      )}
    </ContentPage>
  )
}

interface SheetProps {
  readonly exercises: readonly DrawnExercise[]
  readonly seed: string
  readonly isKey: boolean
}

function Sheet({ exercises, seed, isKey }: SheetProps) {
  const { exerciseTitles, language } = useMessages()
  const Heading = isKey ? 'h4' : 'h3'
  return exercises.map(({ name, toProblem }, at) => {
    const title = `${at + 1}. ${exerciseTitles[name]?.title}`
    return (
      <section key={name}>
        <Heading>
          {isKey ? title : <RouteLink to={{ lesson: EXERCISE_PREFIX + name, at: seed }}>{title}</RouteLink>}
        </Heading>
        <PrintedProblem problem={toProblem(language)} isKey={isKey} />
      </section>
    )
  })
}

function PrintedProblem({ problem, isKey }: { readonly problem: Problem; readonly isKey: boolean }) {
  const { statement, table, blanks, why } = problem
  const text = EXERCISE_TEXTS[useMessages().language]
  const answerSpace = (blank: Blank) =>
    blank.kind === 'number' ? (
      <>
        <span className="worksheet-line" /> {blank.unit && text.units[blank.unit]}
      </>
    ) : (
      // One box, so that a line breaks before the options and not between them.
      <span className={blank.options.length > 2 ? undefined : 'worksheet-options'}>
        {blank.options.map((option) => (
          <span
            key={option.text}
            className={blank.options.length > 2 ? 'worksheet-option long' : 'worksheet-option'}
          >
            {`☐ ${option.text}`}
          </span>
        ))}
      </span>
    )
  return (
    <>
      {!isKey && <p>{statement}</p>}
      {table ? (
        <BlankTable
          table={table}
          cell={(at) => (isKey ? <b>{blanks[at]?.answer}</b> : <span className="worksheet-line" />)}
        />
      ) : (
        <ol>
          {blanks.map((blank) => (
            <li key={blank.label}>
              {blank.label}{' '}
              {isKey ? <b className="worksheet-option">{keyOf(blank, text)}</b> : answerSpace(blank)}
            </li>
          ))}
        </ol>
      )}
      {isKey && <p className="hint">{why}</p>}
    </>
  )
}
