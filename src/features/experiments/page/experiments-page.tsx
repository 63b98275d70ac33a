/** The Experiments page: a list of questions, and for each the experiment that answers it. */
import { useEffect, useMemo, useRef } from 'react'
import { ContentPage, LinkCard } from '../../../app/content-page.tsx'
import { usePage } from '../../../app/page.ts'
import { lossAtCursor, withSteadyLoss } from '../../../app/playground/controls/loss.ts'
import { thumbnailsFrom } from '../../../app/thumbnail.tsx'
import { attempt, rootField } from '../../../formats/field.ts'
import { describeQuestion } from '../../../model/race/question.ts'
import { useLiveValue, useRun } from '../../../model/use-run.ts'
import type { RunProps } from '../../../session/session.ts'
import { readLink } from '../../../session/share/link.ts'
import type { InputError } from '../../../sim/core/result.ts'
import type { Registry } from '../../../sim/core/scenario.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { useMessages } from '../../../ui/messages.ts'
import { lazy } from '../../../views/lazy.tsx'
import { experimentsIn } from '../messages/experiments.ts'
import { measureIn } from '../messages/measure.ts'
import { withTimeoutText } from '../messages/timeout.ts'
import { readWrittenPlan } from '../plan-file.ts'
import { planText, readPlan, type SweepPlan } from '../sweep/plan.ts'
import {
  type FormName,
  fillAdvisorForm,
  formOf,
  isAdvisorPlan,
  questionDiffersFromPlan,
} from './form-state.ts'
import { keepForms } from './kept-forms.ts'
import { formRoute, planRoute } from './links.ts'
import { fitsPage, type MeasurementProgress, measurementOf, runsOf } from './measurement.ts'
import { ChangeExperiment, NewExperiment } from './plan-editor.tsx'
import { findReadyMadeQuestion, QUESTIONS, type Question } from './questions.ts'
import { racedPlanOf } from './raced-plan.ts'
import type { PlanFormProps } from './sweep-form.tsx'
import { SweepResults } from './sweep-results.tsx'
import { isClusterTimeoutPlan } from './timeout/cluster-timeout.ts'
import { ClusterTimeoutForm, ClusterTimeoutResults } from './timeout/cluster-timeout-view.tsx'
import { TimeoutResults } from './timeout/timeout-results.tsx'
import './experiments-page.css'

/** Lazy, because it brings the parsers of configuration files. */
const TimeoutForm = lazy(async () => (await import('./timeout/timeout-form.tsx')).TimeoutForm, undefined, {
  prefetch: false,
})

const Thumbnail = thumbnailsFrom(() => import('../../../app/thumbnails/experiment-thumbnails.json'))

/** Shows what the address names, and runs the plan in it. */
export function ExperimentsPage({ run }: RunProps) {
  const page = usePage()
  const measurement = measurementOf(page)
  page.feature(keepForms)
  const { registry } = run
  const at = useStore(page.route, (state) => state.at)
  const fragment = useStore(page.route, (state) => state.fragment)
  const { linked, error } = useMemo(() => readLinkedPlan(fragment, registry), [fragment, registry])
  const latest = useStore(measurement, (state) => state.progress)
  const progress = linked && latest?.text === linked.text ? latest : null
  const question = useMemo(() => linked && findReadyMadeQuestion(linked.text), [linked])
  useEffect(() => {
    measurement.restore(registry)
    if (!linked) return
    const { progress: restored } = measurement.get()
    if (linked.text !== restored?.text) {
      // An earlier version left a link that names no edition, and its results do.
      if (restored && planText(linked.raw, restored.plan.rules) === restored.text)
        return page.route.update(planRoute(restored.text, page.route.get().at))
      measurement.start(linked.text, linked.plan)
    }
    fillAdvisorForm(page.forms, linked.plan, registry)
  }, [page, measurement, registry, linked])
  const form = useMemo(() => (linked ? formOf(linked.plan, registry) : at), [linked, registry, at])
  if (!error && (form === 'custom' || form === 'timeout'))
    return <Experiment run={run} form={form} linked={linked} question={question} progress={progress} />
  return <QuestionList latest={latest} error={error} />
}

interface QuestionListProps {
  readonly latest: MeasurementProgress | null
  readonly error: LinkedPlan['error']
}

function QuestionList({ latest, error }: QuestionListProps) {
  const t = withTimeoutText(useMessages())
  const { pages, timeout, logs, errors } = t
  const measure = measureIn(t)
  const experiments = experimentsIn(t)
  const isListed = latest !== null && findReadyMadeQuestion(latest.text, QUESTIONS) !== undefined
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

interface ExperimentProps extends RunProps {
  readonly form: FormName
  readonly linked: LinkedPlan['linked']
  readonly question: Question | undefined
  /** Null until the experiment has started. */
  readonly progress: MeasurementProgress | null
}

/** An experiment's results, with the form that changes it. Without a plan, only the form. */
function Experiment({ run, form, linked, question, progress }: ExperimentProps) {
  const page = usePage()
  const measurement = measurementOf(page)
  const t = withTimeoutText(useMessages())
  const { errors, timeout } = t
  const measure = measureIn(t)
  const experiments = experimentsIn(t)
  const { registry } = run
  const scenario = useRun(run, (state) => state.scenario)
  const loss = useLiveValue(run, lossAtCursor)
  const cluster = useMemo(() => {
    // The playground can hold more nodes than an experiment.
    const nodes = Math.min(scenario.nodes, registry.maximumNodes)
    return { scenario: withSteadyLoss({ ...scenario, nodes }, loss), registry }
  }, [scenario, loss, registry])
  const at = useStore(page.route, (state) => state.at)
  // A plan's fragment may have been pasted behind the address of a form.
  const outcome = at !== null && linked?.plan.measure.outcomes[at] ? at : question?.outcome
  const isChangeable = useMemo(() => linked && !isAdvisorPlan(linked.plan, registry), [linked, registry])
  const top = useRef<HTMLDivElement>(null)
  const showResults = (): void => {
    top.current?.focus({ preventScroll: true })
    top.current?.parentElement?.scrollIntoView()
  }
  const start = (text: string, plan: SweepPlan): void => {
    measurement.start(text, plan)
    page.route.update(planRoute(text))
    showResults()
  }
  /** Back returns to the results from before the change. */
  const startChanged = (text: string, plan: SweepPlan): void => {
    measurement.start(text, plan)
    if (text !== linked?.text)
      page.route.navigate(planRoute(text, plan.measure === linked?.plan.measure ? outcome : null))
    showResults()
  }
  const asked = question && experiments.questions[question.name]
  const raced = useMemo(
    () => (linked && form === 'custom' ? racedPlanOf(linked.plan, registry, t) : null),
    [linked, form, registry, t],
  )
  const title = raced ? describeQuestion(raced, raced.goal, t) : asked?.title
  const own = (linked && measure.names[linked.plan.measure.name]) ?? experiments.custom
  return (
    <ContentPage heading={title ?? (form === 'timeout' ? timeout.heading : own)} parent="experiments">
      <div className="measure" ref={top} tabIndex={-1}>
        {linked?.warning && (
          <p className="refused" role="alert">
            {errors[linked.warning.code](linked.warning.values)}
          </p>
        )}
        {linked && isChangeable && (
          <ChangeExperiment key={linked.text} text={linked.text} registry={registry} start={startChanged}>
            {asked?.about ?? measure.about[linked.plan.measure.name]}
          </ChangeExperiment>
        )}
        {form === 'timeout' && <TimeoutAdvice progress={progress} cluster={cluster} start={start} />}
        {form === 'custom' && !linked && <NewExperiment cluster={cluster} start={start} />}
        {form === 'custom' && progress && (
          <SweepResults
            progress={progress}
            registry={registry}
            wanted={outcome}
            question={question}
            raced={raced}
          />
        )}
      </div>
    </ContentPage>
  )
}

/** The advice on timeouts, above the two forms that ask for it. */
function TimeoutAdvice({ progress, cluster, start }: PlanFormProps & Pick<ExperimentProps, 'progress'>) {
  const t = withTimeoutText(useMessages())
  const { timeout } = t
  const measure = measureIn(t)
  const { registry } = cluster
  const question = useStore(usePage().forms, (state) => state.question)
  const measured = progress?.plan ?? null
  // Memoised, because this parses a plan and progress arrives several times a second.
  const isOutdated = useMemo(
    () => measured !== null && questionDiffersFromPlan(question, measured, registry),
    [question, measured, registry],
  )
  const Results = measured && isClusterTimeoutPlan(measured) ? ClusterTimeoutResults : TimeoutResults
  return (
    <>
      {progress && <Results progress={progress} registry={registry} />}
      <ClusterTimeoutForm cluster={cluster} start={start} />
      <h3>{timeout.realSystem}</h3>
      <p className="hint">{timeout.realSystemAbout}</p>
      <TimeoutForm cluster={cluster} start={start} />
      {isOutdated && (
        <p className="measure-old" aria-live="polite" aria-atomic="true">
          {measure.old}
        </p>
      )}
    </>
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
  const link = readLink(fragment)
  if (!link.ok) return { error: link.error }
  const plan = readPlan(link.value, registry)
  if (!plan.ok) return { error: plan.error }
  if (!fitsPage(plan.value)) return { error: 'too-large' }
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
