/** The code view: shows the protocol's script, to step through or to edit. */
import { parameterLabel, protocolName } from '../../locales/label.ts'
import { useRun } from '../../model/use-run.ts'
import { useStored } from '../../model/use-stored.ts'
import type { RunProps } from '../../session/session.ts'
import { draftKeyOf, readDraft } from '../../session/storage/drafts.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { listingRequirements, scriptOf } from '../../sim/script/listings/registry.ts'
import { useMessages } from '../../ui/messages.ts'
import { formatSettingValue } from '../compare/describe-change.ts'
import { useShell } from '../shell.ts'
import { ScriptDebugger } from './debugger/debugger.tsx'
import './code.css'

/** Shows the protocol's script in the debugger. */
export function CodeView({ run }: RunProps) {
  const scenario = useRun(run, (state) => state.scenario)
  const text = scriptOf(scenario)
  const { open } = useShell()
  const edit = (line: number): void => open({ kind: 'editor', line })
  const draft = useStored(() => readDraft(draftKeyOf(scenario)))
  return text === null ? (
    <NoListing scenario={scenario} edit={() => edit(1)} />
  ) : (
    <ScriptDebugger run={run} text={text} hasDraft={draft !== null && draft !== text} edit={edit} />
  )
}

interface NoListingProps {
  readonly scenario: Scenario
  edit(): void
}

/** Explains why there is no listing, and offers to write a script. */
function NoListing({ scenario, edit }: NoListingProps) {
  const messages = useMessages()
  const { codeView, format, parameters, protocolNames } = messages
  const required = listingRequirements(scenario).map(({ name, value }) =>
    messages.compare.is(
      parameterLabel(parameters, name),
      formatSettingValue(name, value, scenario.protocol, messages),
    ),
  )
  return (
    <div className="code-missing">
      <p>
        {required.length > 0
          ? codeView.notModelled(format.list(required))
          : codeView.noScript(protocolName(protocolNames, scenario.protocol))}
      </p>
      <button type="button" onClick={edit}>
        {codeView.writeOwn}
      </button>
    </div>
  )
}
