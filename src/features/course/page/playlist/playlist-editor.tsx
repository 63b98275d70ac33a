/** The playlist editor. It sits above the side panel's usual content, so that the run stays at hand. */
import './playlist-editor.css'
import { type KeyboardEvent, useEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { ErrorNotice } from '../../../../app/notices/notices.tsx'
import { usePage } from '../../../../app/page.ts'
import type { RunProps } from '../../../../session/session.ts'
import type { InputError } from '../../../../sim/core/result.ts'
import { RoundButton } from '../../../../ui/controls/round-button.tsx'
import { useStore } from '../../../../ui/hooks/use-store.ts'
import { Icon } from '../../../../ui/icon.tsx'
import { useMessages } from '../../../../ui/messages.ts'
import { Notice } from '../../../../ui/overlays/notice.tsx'
import { type LessonJson, MAX_QUESTIONS, MAX_TEXT_LENGTH } from '../../lesson-file.ts'
import { parseScenario } from '../lesson-state.ts'
import { addMoment } from './add-moment.ts'
import { ownPlaylist, presentLesson } from './playlist.ts'
import { StopFields } from './stop-fields.tsx'
import { endOf, isUnfinished, type Stop } from './stops.ts'
import { playlistToLesson } from './stored-playlist.ts'

export function PlaylistEditor({ run }: RunProps) {
  const page = usePage()
  const { playlist: t } = useMessages()
  const store = ownPlaylist(page)
  const { playlist, past, future, error, isStored } = useStore(store)
  const { title, stops } = playlist
  const [expanded, setExpanded] = useState<number | null>(null)
  /** The stop that kept the playlist from being presented or shared. */
  const [refused, setRefused] = useState<Stop | null>(null)
  const list = useRef<HTMLOListElement>(null)
  const refusal = useRef<HTMLParagraphElement>(null)
  const addButton = useRef<HTMLButtonElement>(null)
  // An open stop's fields would push the new stop and Present out of sight.
  useEffect(() => store.watch(() => store.get().added !== null && setExpanded(null)), [store])
  const undoKeys = (event: KeyboardEvent): void => {
    if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 'z') return
    event.preventDefault()
    if (event.shiftKey) store.redo()
    else store.undo()
  }
  const historyButton = (name: 'undo' | 'redo', steps: number) => (
    <RoundButton icon={name} label={t[name]} aria-disabled={steps === 0} onClick={store[name]} />
  )
  /** Removes something together with the button that was pressed. */
  const removeWith = (remove: () => void): void => {
    addButton.current?.focus()
    remove()
  }
  /** Hands the playlist on, unless students would get something other than what the editor shows. */
  const handOn = (use: (lesson: LessonJson) => void): void => {
    const invalid = list.current?.querySelector('input:invalid')
    const atFault = invalid ? stops.find(({ id }) => id === expanded) : stops.find(isUnfinished)
    if (!atFault) {
      setRefused(null)
      use(playlistToLesson(playlist, t.heading))
      return
    }
    flushSync(() => {
      setRefused(atFault)
      setExpanded(atFault.id)
    })
    // On a phone the panel shows only a few lines.
    refusal.current?.scrollIntoView({ block: 'nearest' })
  }
  // The message goes once its stop has been finished or removed.
  const refusedAt = stops.findIndex(
    (stop) => stop === refused || (stop.id === refused?.id && isUnfinished(stop)),
  )
  const close = (): void => {
    focusRun()
    page.route.update({ at: null })
  }
  return (
    <section className="playlist" aria-label={t.heading} data-own-undo onKeyDown={undoKeys}>
      <h2 className="unseen">{t.heading}</h2>
      <div className="playlist-head">
        <input
          type="text"
          aria-label={t.title}
          placeholder={t.heading}
          maxLength={200}
          value={title}
          onChange={(event) => store.rename(event.target.value)}
        />
        {historyButton('undo', past.length)}
        {historyButton('redo', future.length)}
        <RoundButton icon="close" label={t.close} onClick={close} />
      </div>
      {stops.length === 0 && <p className="hint">{t.empty}</p>}
      <ol ref={list}>
        {stops.map((stop, index) => (
          <StopRow
            key={stop.id}
            run={run}
            stop={stop}
            place={index + 1}
            isExpanded={stop.id === expanded}
            toggle={() => setExpanded(stop.id === expanded ? null : stop.id)}
            remove={() => removeWith(() => store.remove(stop.id))}
          />
        ))}
      </ol>
      {error?.code === 'wrong-length' || error?.code === 'too-long' ? (
        <p role="alert">{error.code === 'too-long' ? t.tooLong : t.full(MAX_QUESTIONS)}</p>
      ) : (
        error && <PlaylistNotice error={error} dismiss={() => store.report(null)} />
      )}
      {refusedAt >= 0 && (
        <p ref={refusal} role="alert">
          {t.unfinished(refusedAt + 1)}
        </p>
      )}
      {!isStored && <p role="alert">{t.notStored}</p>}
      <button
        ref={addButton}
        type="button"
        className="prime"
        title={t.addTitle}
        onClick={() => addMoment(page)}
      >
        {t.add}
      </button>
      {stops.length > 0 && (
        <div className="playlist-row">
          <button type="button" onClick={() => handOn((lesson) => presentLesson(page, lesson))}>
            {t.present}
          </button>
          <button type="button" onClick={() => handOn((content) => page.open({ kind: 'share', content }))}>
            {t.share}
          </button>
          <button type="button" className="quiet" onClick={() => removeWith(() => store.open(null))}>
            {t.clear}
          </button>
        </div>
      )}
    </section>
  )
}

/** Hands the keyboard back to the run. */
function focusRun(): void {
  document.querySelector('main')?.focus({ preventScroll: true })
}

interface RowProps extends RunProps {
  readonly stop: Stop
  /** Counted from 1. */
  readonly place: number
  readonly isExpanded: boolean
  toggle(): void
  remove(): void
}

/** One line for a stop: its caption and its rounds, and a button for the rest. */
function StopRow({ run, stop, place, isExpanded, toggle, remove }: RowProps) {
  const page = usePage()
  const { playlist: t } = useMessages()
  const store = ownPlaylist(page)
  const caption = useRef<HTMLInputElement>(null)
  const isAdded = useStore(store, ({ added }) => added === stop.id)
  const [announced, setAnnounced] = useState(false)
  useEffect(() => {
    if (!isAdded) return
    caption.current?.focus()
    store.clearAdded()
  }, [isAdded, store])
  const move = (by: 1 | -1): void => {
    setAnnounced(true)
    store.move(stop.id, by)
  }
  const moveKeys = (event: KeyboardEvent): void => {
    if (!event.altKey || !['ArrowUp', 'ArrowDown'].includes(event.key)) return
    event.preventDefault()
    move(event.key === 'ArrowUp' ? -1 : 1)
  }
  const scenario = parseScenario(stop, run)
  const roundOf = (tick: number): number => Math.floor(tick / scenario.params.ticksPerRound)
  return (
    <li onKeyDown={moveKeys}>
      <div className="stop-line">
        <b aria-hidden="true">{place}</b>
        <input
          ref={caption}
          type="text"
          aria-label={t.captionOf(place)}
          placeholder={stop.question?.trim() || t.caption}
          maxLength={MAX_TEXT_LENGTH}
          value={stop.scene ?? ''}
          onChange={(event) => store.edit(stop.id, { scene: event.target.value })}
          onKeyDown={({ key, nativeEvent }) =>
            ['Enter', 'Escape'].includes(key) && !nativeEvent.isComposing && focusRun()
          }
        />
        <button
          type="button"
          className="quiet"
          title={t.edit(place)}
          aria-expanded={isExpanded}
          onClick={toggle}
        >
          <span className="unseen">{t.edit(place)}</span>
          {stop.question?.trim() && <Icon name="help" />}
          {t.rounds(roundOf(stop.asked), roundOf(endOf(stop)))}
          <Icon name={isExpanded ? 'up' : 'down'} />
        </button>
      </div>
      <span className="unseen" role="status">
        {announced && t.moved(place)}
      </span>
      {isExpanded && (
        <StopFields run={run} stop={stop} place={place} scenario={scenario} move={move} remove={remove} />
      )}
    </li>
  )
}

/** The general message about a corrected rule would be read as being about the run on the stage. */
function PlaylistNotice({ error, dismiss }: { readonly error: InputError; dismiss(): void }) {
  const { playlist: t } = useMessages()
  if (error.code !== 'corrected-rules') return <ErrorNotice error={error} dismiss={dismiss} />
  return <Notice text={t.corrected} cause={error} onDismiss={dismiss} />
}
