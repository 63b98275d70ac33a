/** The settings beside the picture: protocol, cluster size, main parameter and message loss. */
import './control-bar.css'
import { useRef, useState } from 'react'
import type { PracticeSlider } from '../../../features/course/lesson.ts'
import type { Messages } from '../../../locales/index.ts'
import { choiceLabel, protocolName } from '../../../locales/label.ts'
import { useCapabilities } from '../../../model/capabilities.ts'
import { useLiveValue, useRun, useViewState } from '../../../model/use-run.ts'
import { menuEntryOf, ORIGINAL_ENTRY, ORIGINAL_SYSTEM } from '../../../session/original-system.ts'
import { hasSettings } from '../../../session/page-parts.ts'
import { peek, type RunProps } from '../../../session/session.ts'
import { scheduleOf } from '../../../sim/core/actions/schedule.ts'
import { LOSS } from '../../../sim/core/actions/steady-loss.ts'
import { parametersOf, TOPOLOGY } from '../../../sim/core/parameters/cluster-parameters.ts'
import type { Scenario } from '../../../sim/core/scenario.ts'
import { CUSTOM_PROTOCOL, scenarioDeclaration } from '../../../sim/core/user-code/custom-protocol.ts'
import { DECLARATIONS, systemOf } from '../../../sim/protocols/registry.ts'
import { Select } from '../../../ui/controls/select.tsx'
import { useMedia } from '../../../ui/hooks/use-media.ts'
import { useStore } from '../../../ui/hooks/use-store.ts'
import { Icon } from '../../../ui/icon.tsx'
import { MAX_WIDTH_MD } from '../../../ui/layouts.ts'
import { useMessages } from '../../../ui/messages.ts'
import { usePage } from '../../page.ts'
import { LAB } from '../../route.ts'
import { addNode } from '../commands.ts'
import { MANY_NODES } from '../guide/guide-state.ts'
import { rerunWithBaseline } from './baseline.ts'
import { initialScenarioOf, withSetting } from './changes.ts'
import { lossAtCursor, lossEdits } from './loss.ts'
import { SettingSlider } from './setting-slider.tsx'

const LOSS_RANGE = { name: LOSS.name, minimum: LOSS.minimum, maximum: LOSS.maximum, step: 5 }

interface Props extends RunProps {
  /** Whether the settings wait behind one button, as on a phone. */
  readonly folds: boolean
}

export function ControlBar({ run, folds }: Props) {
  const page = usePage()
  const t = useMessages()
  const scenario = useRun(run, (state) => state.wantedScenario)
  const progress = useRun(run, (state) => state.rerunProgress)
  const slider = useStore(page.layout, (layout) => layout.taskSlider)
  const { showsTruth } = useCapabilities(run)
  const [isOpen, setOpen] = useState(false)
  const toggle = useRef<HTMLButtonElement>(null)
  // A cluster of another size needs the room that the open settings take.
  const fold = (): void => {
    setOpen(false)
    toggle.current?.focus()
  }
  const brief = t.header.summary(scenario.nodes, protocolName(t.protocolNames, menuEntryOf(scenario)), [])
  const summary = `${describeScenario(scenario, t)} · ${t.header.seed(scenario.seed)}`
  return (
    <>
      {folds && (
        <button
          ref={toggle}
          type="button"
          className="quiet settings-toggle"
          aria-label={`${t.dialogs.settings}: ${brief}`}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          <span>{brief}</span>
          <Icon name={isOpen ? 'up' : 'down'} />
        </button>
      )}
      {/* biome-ignore lint/a11y/useSemanticElements: these controls belong to no form. */}
      <div
        className={folds && !isOpen ? 'control-bar folded' : 'control-bar'}
        role="group"
        aria-label={t.controls.label}
      >
        <ProtocolSelect run={run} />
        <SizePresets run={run} onChoose={fold} />
        {slider ? <TaskSlider run={run} slider={slider} /> : <MainSlider run={run} />}
        <LossSlider run={run} />
        <button
          type="button"
          className="chip quiet"
          title={t.header.change}
          aria-disabled={!showsTruth || undefined}
          onClick={() => page.open({ kind: 'settings' })}
        >
          <Icon name="tune" />
          <span className="word">{t.controls.all}</span>
          {/* In print and during a question, this stands in for the controls. */}
          <span className="summary">{summary}</span>
        </button>
        {progress !== null && <progress value={progress} aria-label={t.controls.rerunning} />}
      </div>
    </>
  )
}

const MENU = DECLARATIONS.flatMap(({ name }) =>
  name === ORIGINAL_SYSTEM.protocol ? [name, ORIGINAL_ENTRY] : name,
)

function ProtocolSelect({ run }: RunProps) {
  const page = usePage()
  const t = useMessages()
  const scenario = useRun(run, (state) => state.wantedScenario)
  const system = systemOf(scenario)
  const labelOf = (protocol: string): string => {
    if (protocol === CUSTOM_PROTOCOL && protocol !== scenario.protocol) return t.controls.lab
    const name = protocolName(t.protocolNames, protocol)
    if (protocol !== scenario.protocol) return name
    if (scenario.code && protocol !== CUSTOM_PROTOCOL) return t.controls.edited(name)
    return system !== null && system !== name ? `${system}, ${name}` : name
  }
  const choose = (protocol: string): void => {
    if (protocol === CUSTOM_PROTOCOL) {
      page.route.navigate({ at: LAB }, { replace: page.route.get().lesson === null })
      return
    }
    page.guide.set({ isSuggesting: true })
    void run.switchProtocol(initialScenarioOf(protocol, run.registry))
  }
  return (
    <Select
      aria-label={t.controls.protocol}
      options={[...new Set([...MENU, scenario.protocol, CUSTOM_PROTOCOL])]}
      value={menuEntryOf(scenario)}
      labelOf={labelOf}
      change={choose}
    />
  )
}

/** One size for each level of detail: tables, sentences, tags and dots. A phone has less memory. */
const SIZES = [5, 12, 64, 4096]
const PHONE_SIZES = [5, 12, 64, 1024]

/** Starts the same protocol with another number of nodes. The run that was on the page stays as a branch. */
function SizePresets({ run, onChoose }: RunProps & { onChoose(): void }) {
  const page = usePage()
  const t = useMessages()
  const nodes = useRun(run, (state) => state.wantedScenario.nodes)
  const sizes = useMedia(MAX_WIDTH_MD) ? PHONE_SIZES : SIZES
  return (
    // biome-ignore lint/a11y/useSemanticElements: these buttons are not form fields.
    <div className="sizes" role="group" aria-label={t.header.sizesLabel}>
      <span aria-hidden="true">{t.header.sizes}</span>
      {sizes.map((size) => (
        <button
          key={size}
          type="button"
          className="quiet"
          translate="no"
          aria-label={t.nodes(size)}
          aria-pressed={size === nodes}
          onClick={() => {
            if (size !== nodes) void run.resize(size)
            if (size >= MANY_NODES) page.guide.set({ isSuggesting: true })
            onChoose()
          }}
        >
          {t.format.number(size)}
        </button>
      ))}
      <button
        type="button"
        className="quiet add-node"
        aria-label={t.header.addNode}
        title={t.header.addNode}
        disabled={nodes >= run.registry.maximumNodes}
        onClick={() => addNode(peek(run))}
      >
        <Icon name="plus" />
      </button>
    </div>
  )
}

/** Whether the user can reach the sliders. `modes.css` hides them otherwise. */
function useHasSliders(run: RunProps['run']): boolean {
  const page = usePage()
  const isInLesson = useStore(page.route, ({ lesson }) => lesson !== null)
  const isPractice = useStore(page.layout, ({ step }) => step === 'practice')
  return useViewState(run, hasSettings) && (isPractice || !isInLesson)
}

function MainSlider({ run }: RunProps) {
  const page = usePage()
  const { format } = useMessages()
  const hasSliders = useHasSliders(run)
  const scenario = useRun(run, (state) => state.wantedScenario)
  const { params, nodes, code } = scenario
  const { mainParameter, parameters } = scenarioDeclaration(scenario, run.registry)
  const range = mainParameter?.(params, nodes)
  if (range === undefined) return null
  // If all nodes run a script that never names the parameter, its value says nothing about the run.
  if (code?.members === '' && !code.text.includes(range.name)) return null
  const parameter = parameters.find(({ name }) => name === range.name)
  const unitMs = parameter?.kind === 'number' && parameter.unit === 'ms' ? 1 : range.unitMs
  return (
    <SettingSlider
      key={`${range.name} ${range.maximum}`}
      range={range}
      hasHandles={hasSliders}
      canFollow={run.canPreview}
      change={(value, gesture) =>
        void rerunWithBaseline(page, (base) => withSetting(base, range.name, value, run.registry), gesture)
      }
      value={Number(params[range.name])}
      describe={(value) => (unitMs ? format.exactSeconds(value * unitMs) : format.number(value))}
    />
  )
}

/** The slider of a lesson's closing exercise, which takes the place of the protocol's. */
function TaskSlider({ run, slider }: RunProps & { readonly slider: PracticeSlider }) {
  const page = usePage()
  const { format } = useMessages()
  const hasSliders = useHasSliders(run)
  const value = slider.valueIn(useRun(run, (state) => state.wantedScenario))
  return (
    <SettingSlider
      range={slider.range}
      hasHandles={hasSliders}
      canFollow={run.canPreview}
      change={(next, gesture) => void rerunWithBaseline(page, () => slider.scenarioWith(next), gesture)}
      value={Number.isNaN(value) ? slider.range.minimum : value}
      describe={format.exactSeconds}
    />
  )
}

/** Loss is a fault, so the slider shows and changes it at the cursor. */
function LossSlider({ run }: RunProps) {
  const { format } = useMessages()
  const { faults } = run.registry
  const value = useLiveValue(run, lossAtCursor)
  // A node cannot know how many messages are lost. The empty box keeps the other controls in place.
  if (!useCapabilities(run).showsTruth) return <div className="setting-slider" data-setting={LOSS.name} />
  return (
    <SettingSlider
      range={LOSS_RANGE}
      value={value}
      describe={(percent) => `${format.number(percent)}%`}
      change={(percent, gesture) =>
        void run.reviseBy((scenario, tick) => lossEdits(scheduleOf(scenario, faults), tick, percent), gesture)
      }
    />
  )
}

/** Summarises a scenario in one line: node count, and real system or protocol and gossip mode. */
function describeScenario(scenario: Scenario, t: Messages): string {
  const protocol = DECLARATIONS.find(({ name }) => name === scenario.protocol)
  const choices = (protocol ? parametersOf(protocol) : []).filter(({ kind }) => kind === 'choice')
  // The last choice apart from the topology is the gossip mode. The others are shown only if they differ from
  // the default.
  const mode = choices.findLast((one) => one !== TOPOLOGY)
  const shown = choices.filter((one) => one === mode || scenario.params[one.name] !== one.default)
  const modes = shown.map(({ name }) => choiceLabel(t.choices, name, String(scenario.params[name])))
  const name = protocolName(t.protocolNames, scenario.protocol)
  const system = systemOf(scenario)
  return t.header.summary(scenario.nodes, system ?? name, system ? [name] : modes)
}
