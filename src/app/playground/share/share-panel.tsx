/** The Share dialog of runs, experiments, custom lessons and pages: a link, an embed code, and files. */
import { useId, useMemo, useState } from 'react'
import {
  CUSTOM_LESSON,
  customLessonLink,
  type LessonJson,
  readCustomLessonFragment,
} from '../../../features/course/page/playlist/custom-lesson.ts'
import { measurementOf } from '../../../features/experiments/page/measurement.ts'
import { ResultDownloads } from '../../../features/experiments/page/result-downloads.tsx'
import { UnrunEditsNote } from '../../../features/lab/page/script-files.tsx'
import { IncidentShare } from '../../../features/logs/page/incident-share.tsx'
import { LANGUAGE_NAMES } from '../../../locales/language.ts'
import type { RunProps, SessionProps } from '../../../session/session.ts'
import { linkKindOf } from '../../../session/share/link.ts'
import { shortenLink } from '../../../session/share/short-link.ts'
import { Choices } from '../../../ui/controls/choices.tsx'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { NumberField } from '../../../views/fields/number-field.tsx'
import { runLink } from '../../api/api.ts'
import { embedHeightFor } from '../../embed/height.ts'
import { type ShareContent, usePage } from '../../page.ts'
import { pageUrl } from '../../route.ts'
import { download } from './download.ts'
import { ShareAnimation } from './share-animation.tsx'
import { ShareFiles, SharePicture, ShareTrace } from './share-files.tsx'
import { CopyLine, NoLink, ShareLink, SharePart } from './share-link.tsx'
import './share-panel.css'

interface Props extends SessionProps {
  readonly content: ShareContent
  /** Whether the run belongs to a lesson, which is then offered first. */
  readonly offersLesson: boolean
}

export function SharePanel({ run, content, offersLesson }: Props) {
  const { lessons, recording } = useMessages()
  const { share } = lessons
  const [choice, setChoice] = useState<'lesson' | 'run'>('lesson')
  const shared = offersLesson ? choice : content
  return (
    <div className="share-dialog">
      {offersLesson && (
        <Choices<typeof choice>
          aria-label={share.label}
          options={['lesson', 'run']}
          value={choice}
          labelOf={(option) => share.choices[option]}
          change={setChoice}
        />
      )}
      {shared === 'lesson' && <ShareOpenLesson />}
      {shared === 'run' && run.simulation && <UnrunEditsNote run={run.simulation} />}
      {shared === 'run' &&
        (run.replay ? <IncidentShare incident={run.replay.incident} /> : <ShareRun run={run.simulation} />)}
      {shared === 'page' && <SharePage />}
      {typeof shared === 'object' && (
        <ShareLesson link={customLessonLink(shared)} help={recording.share.lessonHelp} file={shared} />
      )}
    </div>
  )
}

/** The page that is showing. An experiment's link holds its plan, and its results can be saved. */
function SharePage() {
  const page = usePage()
  const measurement = measurementOf(page)
  const { share } = useMessages().recording
  const progress = useStore(measurement, (state) => state.progress)
  const isExperiment = progress !== null && linkKindOf(page.route.get().fragment) === 'plan'
  const link = pageUrl(page.route.get()).href
  return (
    <>
      <ShareLink
        link={link}
        help={isExperiment ? share.experimentHelp : share.pageHelp}
        hasFile={isExperiment}
      />
      {isExperiment && <ResultDownloads progress={progress} />}
      <ShareEmbed link={link} />
    </>
  )
}

/** The link keeps a custom lesson's fragment as it is, because students' answers are stored by it. */
function ShareOpenLesson() {
  const { route, run } = usePage()
  const { share } = useMessages().lessons
  const { lesson, fragment } = useStore(route)
  const custom = useMemo(
    () => (lesson === CUSTOM_LESSON ? readCustomLessonFragment(fragment, run.registry) : null),
    [lesson, fragment, run],
  )
  const file = custom?.ok ? custom.value.written : null
  return <ShareLesson link={pageUrl({ lesson, fragment }).href} help={share.help} file={file} />
}

interface ShareLessonProps {
  readonly link: string
  readonly help: string
  /** A built-in lesson has no file. */
  readonly file: LessonJson | null
}

function ShareLesson({ link, help, file }: ShareLessonProps) {
  const { recording, playlist } = useMessages()
  const save = (): void => download('playlist.json', [JSON.stringify(file, null, 2)], 'application/json')
  return (
    <>
      <ShareLink link={link} help={help} hasFile={file !== null} />
      <ShareEmbed link={link} />
      {file && (
        <SharePart heading={recording.share.file}>
          <p className="hint">{recording.share.lessonFileHelp}</p>
          <button type="button" onClick={save}>
            {playlist.save}
          </button>
        </SharePart>
      )}
    </>
  )
}

function ShareRun({ run }: RunProps) {
  const { language, recording } = useMessages()
  const [options, setOptions] = useState(DEFAULT_LINK_OPTIONS)
  const viewState = useStore(run.viewState)
  const link = runLink(run, {
    ...(options.fromStart ? { tick: 0, digest: null } : {}),
    viewState: {
      ...viewState,
      language: options.inLanguage ? language : viewState.language,
      present: options.present || viewState.present,
    },
  })
  return (
    <>
      {link.ok ? (
        <ShareLink
          link={link.value}
          help={recording.share.linkHelp}
          hasFile
          options={<ShareOptions run={run} value={options} change={setOptions} />}
        />
      ) : (
        <NoLink error={link.error} />
      )}
      <SharePicture run={run} />
      <ShareAnimation run={run} />
      <ShareFiles run={run} isOpenAtFirst={!link.ok} />
      <ShareTrace run={run} />
      {link.ok && <ShareEmbed link={link.value} isRun />}
    </>
  )
}

/** The options that a link can carry in addition to the run. */
interface ShareLinkOptions {
  /** Whether the link opens at the start instead of the current moment. */
  readonly fromStart: boolean
  /** Whether the link forces this page's language over the reader's preference. */
  readonly inLanguage: boolean
  readonly present: boolean
}

const DEFAULT_LINK_OPTIONS: ShareLinkOptions = {
  fromStart: false,
  inLanguage: false,
  present: false,
}

interface ShareOptionsProps extends RunProps {
  readonly value: ShareLinkOptions
  change(value: ShareLinkOptions): void
}

/** The inputs for a link's options. */
function ShareOptions({ run, value, change }: ShareOptionsProps) {
  const { language, recording } = useMessages()
  const { options } = recording.share
  const box = (name: 'fromStart' | 'inLanguage' | 'present', label: string) => (
    <label>
      <input
        type="checkbox"
        checked={value[name]}
        onChange={(event) => change({ ...value, [name]: event.target.checked })}
      />{' '}
      {label}
    </label>
  )
  return (
    <div className="link-options">
      {/* The caption belongs to the run, so that the stage, the link and all exports show the same one. */}
      <label className="caption-field">
        {options.caption}{' '}
        <input
          type="text"
          maxLength={200}
          defaultValue={run.viewState.get().caption ?? ''}
          onChange={({ target }) => run.viewState.set({ caption: target.value.trim() || null })}
        />
      </label>
      {box('fromStart', options.fromStart)}
      {box('inLanguage', options.inLanguage(LANGUAGE_NAMES[language]))}
      {box('present', options.present)}
    </div>
  )
}

interface ShareEmbedProps {
  readonly link: string
  /** Only a run can do without the panel. */
  readonly isRun?: boolean
}

const DEFAULT_WIDTH = 800
const SIZE = { unit: 'px', minimum: 280, maximum: 2000 } as const
/** The scale of the size preview. */
const SCALE = 1 / 8

/** Shows the iframe code that embeds a link, with a preview of its size. */
function ShareEmbed({ link, isRun = false }: ShareEmbedProps) {
  const { embed, title } = useMessages()
  const [width, setWidth] = useState(DEFAULT_WIDTH)
  const [height, setHeight] = useState(embedHeightFor(DEFAULT_WIDTH))
  const [panel, setPanel] = useState(false)
  const id = useId()
  const url = new URL(link)
  if (isRun) url.search = panel ? '?embed=1' : '?embed=1&hide=panel'
  else url.searchParams.set('embed', '1')
  const src = shortenLink(url.href).replaceAll('&', '&amp;')
  // Without `data-external`, Pandoc and Quarto copy the page's HTML into a self-contained document, where it cannot run.
  const line = `<iframe src="${src}" width="${width}" height="${height}" style="border:0;max-width:100%" allow="clipboard-write; fullscreen" title="${title}" data-external="1"></iframe>`
  return (
    <SharePart heading={embed.heading}>
      <p className="hint">{embed.help}</p>
      <div className="share-embed">
        <div className="fields">
          <div>
            <label htmlFor={`${id}-width`}>{embed.width}</label>{' '}
            <NumberField
              id={`${id}-width`}
              spec={SIZE}
              value={width}
              change={(next) => {
                if (Number.isNaN(next)) return
                setWidth(next)
                setHeight(embedHeightFor(next))
              }}
            />
          </div>
          <div>
            <label htmlFor={`${id}-height`}>{embed.height}</label>{' '}
            <NumberField
              id={`${id}-height`}
              spec={SIZE}
              value={height}
              change={(next) => Number.isNaN(next) || setHeight(next)}
            />
          </div>
          {isRun && (
            <label htmlFor={id}>
              <input id={id} type="checkbox" checked={panel} onChange={() => setPanel(!panel)} />{' '}
              {embed.panel}
            </label>
          )}
        </div>
        <div
          className="embed-preview"
          style={{ width: width * SCALE, height: height * SCALE }}
          aria-hidden="true"
        >
          {width} × {height}
        </div>
      </div>
      <CopyLine label={embed.line} text={line} copy={embed.copy} />
    </SharePart>
  )
}
