/** The Experiments page: a list of questions, and for each the experiment that answers it. */
import { useEffect, useMemo, useRef } from 'react'
import { blocksInCell, measuredOutcomes } from '../../experiments/sweep/block.ts'
import { planText, readPlan, type SweepPlan } from '../../experiments/sweep/plan.ts'
import { sweepRows } from '../../experiments/sweep/table.ts'
import { attempt, rootField } from '../../formats/field.ts'
import { readWrittenPlan } from '../../formats/plan.ts'
import { useLiveValue, useRun } from '../../model/use-run.ts'
import type { RunProps } from '../../session/session.ts'
import { inflate } from '../../session/share/deflate.ts'
import { readLink } from '../../session/share/link.ts'
import type { InputError } from '../../sim/core/result.ts'
import type { Registry } from '../../sim/core/scenario.ts'
import { useStore } from '../../ui/hooks/use-store.ts'
import { useMessages } from '../../ui/messages.ts'
import { lazy } from '../../views/lazy.tsx'
import { ContentPage, LinkCard } from '../content-page.tsx'
import { usePage } from '../page.ts'
import { lossAtCursor, withSteadyLoss } from '../playground/controls/loss.ts'
import { thumbnailsFrom } from '../thumbnail.tsx'
import { type FormName, fillFormsFromPlan, formDiffersFromPlan, formOf } from './form-state.ts'
import { formRoute, planRoute } from './links.ts'
import { MAX_PAGE_BLOCKS, type MeasurementProgress, measurementOf, runsOf } from './measurement.ts'
import { answerOf, QUESTIONS, type Question, questionOf } from './questions.ts'
import { SweepForm } from './sweep-form.tsx'
import { SweepResults } from './sweep-results.tsx'
import { isClusterTimeoutPlan } from './timeout/cluster-timeout.ts'
import { ClusterTimeoutForm, ClusterTimeoutResults } from './timeout/cluster-timeout-view.tsx'
import { TimeoutResults } from './timeout/timeout-results.tsx'
import './experiments-page.css'

/** Lazy, because it brings the parsers of configuration files. */
const TimeoutForm = lazy(async () => (await import('./timeout/timeout-form.tsx')).TimeoutForm, undefined, {
  prefetch: false,
})

const Thumbnail = thumbnailsFrom(() => import('../thumbnails/experiment-thumbnails.json'))

/** Shows what the address names, and runs the plan in it. */
export function ExperimentsPage({ run }: RunProps) {
  const page = usePage()
  const measurement = measurementOf(page)
  const { registry } = run
  const at = useStore(page.route, (state) => state.at)
  const fragment = useStore(page.route, (state) => state.fragment)
  const { linked, error } = useMemo(() => readLinkedPlan(fragment, registry), [fragment, registry])
  const latest = useStore(measurement, (state) => state.progress)
  const progress = linked && latest?.text === linked.text ? latest : null
  const question = useMemo(() => linked && questionOf(linked.text), [linked])
  useEffect(() => {
    measurement.restore(registry)
    if (!linked) return
    const { progress: restored } = measurement.get()
    if (linked.text !== restored?.text) {
      // An earlier version left a link that names no edition, and its results do.
      if (restored && planText(linked.raw, restored.plan.rules) === restored.text)
        return page.route.update(planRoute(restored.text))
      measurement.start(linked.text, linked.plan)
    }
    if (!question) fillFormsFromPlan(page.forms, linked.plan, registry)
  }, [page, measurement, registry, linked, question])
  if (question) return <AnsweredQuestion run={run} question={question} progress={progress} />
  const form = linked ? formOf(linked.plan) : at
  if (form === 'custom' || form === 'timeout')
    return <Experiment run={run} form={form} progress={progress} warning={linked?.warning} />
  return <QuestionList latest={latest} error={error} />
}

interface QuestionListProps {
  readonly latest: MeasurementProgress | null
  readonly error: LinkedPlan['error']
}

function QuestionList({ latest, error }: QuestionListProps) {
  const { pages, experiments, measure, timeout, logs, errors } = useMessages()
  const isListed = latest !== null && questionOf(latest.text) !== undefined
  return (
    <ContentPage heading={pages.experiments}>
      <p className="hint">{experiments.lead}</p>
      {error && (
        <p className="refused" role="alert">
          {error === 'too-large' ? measure.planTooLarge : errors[error.code](error.values)}
        </p>
      )}
      <ul className="cards gallery">
        {QUESTIONS.map(({ name, text }) => {
          const { title, about } = experiments.questions[name]
          return (
            <LinkCard
              key={name}
              to={planRoute(text)}
              title={title}
              about={about}
              picture={<Thumbnail name={name} />}
            />
          )
        })}
      </ul>
      <h3>{experiments.own}</h3>
      <ul className="cards">
        <LinkCard to={formRoute('timeout')} title={timeout.heading} about={experiments.timeoutAbout} />
        <LinkCard to={{ at: 'logs' }} title={logs.heading} about={logs.about} />
        <LinkCard to={formRoute('custom')} title={experiments.custom} about={experiments.customAbout} />
        {latest && !isListed && (
          <LinkCard
            to={planRoute(latest.text)}
            title={experiments.latest}
            about={measure.done(latest.done, runsOf(latest.plan))}
          />
        )}
      </ul>
    </ContentPage>
  )
}

interface ResultsProps extends RunProps {
  /** Null until the experiment has started. */
  readonly progress: MeasurementProgress | null
}

/** A ready-made question, with its answer above the chart. */
function AnsweredQuestion({ run, question, progress }: ResultsProps & { readonly question: Question }) {
  const t = useMessages()
  const { title, about } = t.experiments.questions[question.name]
  const isAnswered =
    progress?.state === 'done' && measuredOutcomes(progress.plan, progress.found).includes(question.outcome)
  const answer = isAnswered
    ? answerOf(question, sweepRows(progress.plan, progress.found, [question.outcome]), t)
    : undefined
  return (
    <ContentPage heading={title} parent="experiments">
      <div className="measure">
        <p className="hint">{about}</p>
        {progress && (
          <SweepResults
            progress={progress}
            registry={run.registry}
            first={question.outcome}
            answer={answer}
          />
        )}
      </div>
    </ContentPage>
  )
}

interface ExperimentProps extends ResultsProps {
  readonly form: FormName
  readonly warning: InputError | undefined
}

/** One of the two forms, with its results above it. */
function Experiment({ run, form, progress, warning }: ExperimentProps) {
  const page = usePage()
  const measurement = measurementOf(page)
  const { errors, experiments, measure, timeout } = useMessages()
  const scenario = useRun(run, (state) => state.scenario)
  const loss = useLiveValue(run, lossAtCursor)
  const cluster = useMemo(() => {
    const { registry } = run
    // The playground can hold more nodes than an experiment.
    const nodes = Math.min(scenario.nodes, registry.maximumNodes)
    return { scenario: withSteadyLoss({ ...scenario, nodes }, loss), registry }
  }, [scenario, loss, run])
  const typed = useStore(page.forms, (state) => state)
  const measured = progress?.plan ?? null
  // Memoised, because this parses a plan and progress arrives several times a second.
  const isOutdated = useMemo(
    () => measured !== null && formDiffersFromPlan(typed, form, measured, cluster),
    [typed, form, measured, cluster],
  )
  const Advice = measured && isClusterTimeoutPlan(measured) ? ClusterTimeoutResults : TimeoutResults
  const [Form, Results] = form === 'timeout' ? [TimeoutForm, Advice] : [SweepForm, SweepResults]
  const top = useRef<HTMLDivElement>(null)
  const start = (text: string, plan: SweepPlan): void => {
    measurement.start(text, plan)
    page.route.update(planRoute(text))
    // The results appear above the form.
    top.current?.focus({ preventScroll: true })
    top.current?.parentElement?.scrollIntoView()
  }
  return (
    <ContentPage heading={form === 'timeout' ? timeout.heading : experiments.custom} parent="experiments">
      <div className="measure" ref={top} tabIndex={-1}>
        {warning && (
          <p className="refused" role="alert">
            {errors[warning.code](warning.values)}
          </p>
        )}
        {progress && <Results progress={progress} registry={run.registry} />}
        {form === 'timeout' && (
          <>
            <ClusterTimeoutForm cluster={cluster} start={start} />
            <h3>{timeout.realSystem}</h3>
          </>
        )}
        <p className="hint">{form === 'timeout' ? timeout.realSystemAbout : experiments.customAbout}</p>
        <Form cluster={cluster} start={start} />
        {isOutdated && (
          <p className="measure-old" role="status">
            {measure.old}
          </p>
        )}
      </div>
    </ContentPage>
  )
}

/** A link's plan, or why it cannot run. Empty if there is no link. */
interface LinkedPlan {
  readonly linked?: {
    readonly raw: object
    readonly text: string
    readonly plan: SweepPlan
    readonly warning: InputError | undefined
  }
  readonly error?: InputError | 'too-large' | undefined
}

function readLinkedPlan(fragment: string, registry: Registry): LinkedPlan {
  if (fragment === '') return {}
  const link = readLink(fragment, inflate)
  if (!link.ok) return { error: link.error }
  const plan = readPlan(link.value, registry)
  if (!plan.ok) return { error: plan.error }
  if (plan.value.cells.length * blocksInCell(plan.value) > MAX_PAGE_BLOCKS) return { error: 'too-large' }
  const raw = link.value
  return { linked: { raw, text: planText(raw), plan: plan.value, warning: editionWarning(raw, registry) } }
}

/** Returns the warning that a file would get if its times depend on an edition that it does not name. */
function editionWarning(plan: object, registry: Registry): InputError | undefined {
  if ('rules' in plan) return undefined
  const root = rootField(plan, true)
  attempt(() => readWrittenPlan(root, registry))
  return root.source.warnings.find(({ code }) => code === 'two-editions')
}
