/** The slider of a lesson's closing exercise, which takes the place of the protocol's. */
import type { PracticeSlider } from '../../../lessons/lesson.ts'
import { useRun } from '../../../model/use-run.ts'
import { peek, type RunProps } from '../../../session/session.ts'
import { useMessages } from '../../../ui/messages.ts'
import { rerunWithBaseline } from './baseline.ts'
import { SettingSlider } from './setting-slider.tsx'

export function TaskSlider({ run, slider }: RunProps & { readonly slider: PracticeSlider }) {
  const { format } = useMessages()
  const value = slider.valueIn(useRun(run, (state) => state.wantedScenario))
  return (
    <SettingSlider
      range={slider.range}
      canFollow={run.canPreview}
      change={(next, gesture) => void rerunWithBaseline(peek(run), () => slider.scenarioWith(next), gesture)}
      value={Number.isNaN(value) ? slider.range.minimum : value}
      describe={format.exactSeconds}
    />
  )
}
