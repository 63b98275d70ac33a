/** The form that runs the edited script. */
import { useId, useState } from 'react'
import { nodeName } from '../../../locales/node-name.ts'
import { useViewState } from '../../../model/use-run.ts'
import type { Run } from '../../../session/session.ts'
import { parametersOf } from '../../../sim/core/cluster-parameters.ts'
import { type Code, type CustomDeclaration, customDeclarationOf } from '../../../sim/core/custom-protocol.ts'
import { type Params, readValue } from '../../../sim/core/parameter.ts'
import { type Registry, type Scenario, withoutDefaults } from '../../../sim/core/scenario.ts'
import { useMessages } from '../../../ui/messages.ts'

/** Returns the scenario's parameter values that are still valid under the new declaration. */
function settingsFor(declares: CustomDeclaration, scenario: Scenario, registry: Registry): Params {
  const { params = {} } = withoutDefaults(scenario, registry) as { readonly params?: Params }
  const declared = parametersOf(customDeclarationOf(declares))
  const valid = declared.flatMap((parameter) => {
    const read = readValue(parameter, params[parameter.name])
    return read.ok ? [[parameter.name, read.value] as const] : []
  })
  return Object.fromEntries(valid)
}

interface Props {
  readonly run: Run
  /** The source and, for a custom protocol, its declaration. */
  readonly code: Omit<Code, 'members'>
  readonly hasErrors: boolean
  /** Called once the script is running. */
  done(): void
}

/** Reruns the scenario with the script on all nodes or on the selected one, as a new branch. */
export function RunScriptForm({ run, code, hasErrors, done }: Props) {
  const { codeView } = useMessages()
  const id = useId()
  const selected = useViewState(run, (viewState) => viewState.selected)
  const [isForOne, setForOne] = useState(false)
  const start = async (): Promise<void> => {
    const members = isForOne && selected !== null ? String(selected) : ''
    const { scenario } = run.store.get()
    const params = code.declares ? settingsFor(code.declares, scenario, run.registry) : scenario.params
    const opening = run.load({ ...scenario, params, code: { ...code, members } })
    void run.player.playAfter(opening)
    if ((await opening).ok) done()
  }
  return (
    <form
      className="code-run"
      onSubmit={(event) => {
        event.preventDefault()
        void start()
      }}
    >
      <label htmlFor={id}>{codeView.runIn}</label>
      <select
        id={id}
        value={isForOne ? 'one' : 'all'}
        onChange={({ target }) => setForOne(target.value === 'one')}
      >
        <option value="all">{codeView.allNodes}</option>
        <option value="one" disabled={selected === null || code.declares !== undefined}>
          {selected === null ? codeView.selectFirst : codeView.onlyNode(nodeName(selected))}
        </option>
      </select>
      <button type="submit" className="prime" disabled={hasErrors}>
        {codeView.runThis}
      </button>
    </form>
  )
}
