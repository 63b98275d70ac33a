import './header.css'
import type { Run } from '../../run/run.ts'
import { Icon } from '../../ui/icon.tsx'
import { NARROW, useMedia } from '../../ui/use-media.ts'
import { useMessages } from '../../ui/words.ts'
import { useRun } from '../../views/use-run.ts'
import { describeScenario } from '../settings/scenario-words.ts'
import { PageMenu } from './page-menu.tsx'
import { RunTools } from './run-tools.tsx'
import { SizePresets } from './size-presets.tsx'

interface Props {
  readonly run: Run
  openBreaking(): void
  openSettings(): void
  openShare(): void
  openHelp(): void
  openLessons(): void
  openMeasure(): void
  openCrowd(): void
}

/** Shows the title, the scenario summary and the buttons that open dialogs. */
export function Header({
  run,
  openBreaking,
  openSettings,
  openShare,
  openHelp,
  openLessons,
  openMeasure,
  openCrowd,
}: Props) {
  const words = useMessages()
  const scenario = useRun(run, (state) => state.scenario)
  const narrow = useMedia(NARROW)
  return (
    <header>
      <h1>{words.title}</h1>
      <button type="button" className="chip" title={words.header.change} onClick={openSettings}>
        <Icon name="tune" />
        <span>{describeScenario(scenario, words)}</span>
      </button>
      <SizePresets run={run} />
      {narrow && <RunTools run={run} openBreaking={openBreaking} branches />}
      <span className="gap" />
      <button type="button" className="learn" onClick={openLessons}>
        {words.dialogs.learn}
      </button>
      <button type="button" className="learn" onClick={openMeasure}>
        {words.dialogs.measure}
      </button>
      <button type="button" className="learn" onClick={openCrowd}>
        {words.dialogs.crowdButton}
      </button>
      <button type="button" className="share" title={words.header.shareTitle} onClick={openShare}>
        <Icon name="share" />
        <span className="word">{words.header.share}</span>
      </button>
      <PageMenu run={run} openHelp={openHelp} />
    </header>
  )
}
