import './side-panel.css'
import { useCallback, useState } from 'react'
import { detectsFailures } from '../core/protocol.ts'
import type { Run } from '../run/run.ts'
import { isRunFragment } from '../run/share/link.ts'
import { isRunning } from '../trace/frame.ts'
import { Icon } from '../ui/icon.tsx'
import { later } from '../ui/later.tsx'
import { useWords } from '../ui/words.ts'
import { Legend } from '../views/legend/legend.tsx'
import { focusOf } from '../views/lists/focus.ts'
import { News } from '../views/news/news.tsx'
import { BeliefTruth } from '../views/panel/belief-truth.tsx'
import { Intro } from '../views/panel/intro.tsx'
import { useRefresh } from '../views/use-refresh.ts'
import { useLooks, useRun } from '../views/use-run.ts'
import { doneLessons } from './lessons/done.ts'

const Guide = later(async () => (await import('./guide/guide.tsx')).Guide)
const NodePanel = later(async () => (await import('./node/node-panel.tsx')).NodePanel)
const Holders = later(async () => (await import('../views/panel/holders.tsx')).Holders)
const NextSteps = later(async () => (await import('./lessons/next-steps.tsx')).NextSteps)
const TextPanel = later(async () => (await import('./text/text-panel.tsx')).TextPanel)
const LessonPanel = later(async () => (await import('./lessons/lesson-panel.tsx')).LessonPanel)

/** What a newcomer begins with. */
const FIRST_LESSON = 'rumour'

interface Props {
  readonly run: Run
  /** The lesson that is open, by its name. */
  readonly lesson: string | null
  /** Opens a lesson, or closes the one that is open. */
  learn(name: string | null): void
}

/** A lesson, or the chosen node with the cluster in brief, or the cluster in full. On a phone it can be given more room. */
export function SidePanel({ run, lesson, learn }: Props) {
  const { panel } = useWords()
  const selected = useLooks(run, (looks) => looks.selected)
  // Who has done something needs no first hint any more.
  const isNew = useRun(run, (state) => state.scenario.actions.length === 0)
  const nodes = useRun(run, (state) => state.scenario.nodes)
  const hasText = useRun(run, ({ scenario }) => scenario.code !== undefined)
  const isPresenting = useLooks(run, (looks) => looks.present)
  const [large, setLarge] = useState(false)
  // Whoever comes by a link comes to see a run, and not the page.
  const [guided, setGuided] = useState(() => !isRunFragment(location.hash))
  const endGuide = useCallback(() => setGuided(false), [])
  return (
    <aside className={large ? 'large' : undefined} aria-label={panel.label}>
      <button
        type="button"
        className="quiet handle"
        aria-expanded={large}
        aria-label={large ? panel.smaller : panel.larger}
        onClick={() => setLarge(!large)}
      >
        <Icon name={large ? 'down' : 'up'} />
      </button>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be within the keyboard's reach. */}
      <section className="panel" tabIndex={0} aria-label={panel.label}>
        {guided && !isPresenting && lesson === null && <Guide run={run} close={endGuide} />}
        {hasText && lesson === null && <TextPanel run={run} />}
        {lesson !== null ? (
          <LessonPanel key={lesson} run={run} name={lesson} learn={learn} />
        ) : selected !== null ? (
          <>
            <NodePanel key={selected} run={run} node={selected} />
            <FailedFocus run={run} />
            <div className="brief">
              <BeliefTruth run={run} />
              <News run={run} />
            </div>
          </>
        ) : (
          <>
            {isNew && detectsFailures(run.protocol) && (
              <Intro nodes={nodes} learn={guided ? null : () => learn(FIRST_LESSON)}>
                {!guided && doneLessons().size > 0 && <NextSteps learn={learn} />}
              </Intro>
            )}
            <FailedFocus run={run} />
            <BeliefTruth run={run} />
            <News run={run} />
            <Legend run={run} />
          </>
        )}
      </section>
    </aside>
  )
}

/** What the survivors hold for a focus member that has failed. A selected node's own panel says that itself. */
function FailedFocus({ run }: Pick<Props, 'run'>) {
  useRefresh(run)
  const focus = focusOf(run)
  const isShown = !isRunning(run.frame, focus) && focus !== run.looks.get().selected
  return isShown ? <Holders run={run} member={focus} /> : null
}
