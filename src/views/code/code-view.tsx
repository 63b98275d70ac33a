/** The code view: shows the protocol's script, or says why there is none. */
import { parameterLabel, protocolName } from '../../locales/label.ts'
import { formatSettingValue } from '../../model/race/describe-change.ts'
import { useRun } from '../../model/use-run.ts'
import type { RunProps } from '../../session/session.ts'
import type { Scenario } from '../../sim/core/scenario.ts'
import { listingRequirements, scriptOf } from '../../sim/script/listings/registry.ts'
import { useMessages } from '../../ui/messages.ts'
import { useShell } from '../shell.ts'
import { Listing } from './listing.tsx'
import './code.css'

export function CodeView({ run }: RunProps) {
  const scenario = useRun(run, (state) => state.scenario)
  const text = scriptOf(scenario)
  // The editor owns its text, so another script gets a new one.
  return text === null ? <NoListing scenario={scenario} /> : <Listing key={text} run={run} text={text} />
}

/** Explains why there is no listing, and offers to write a script. */
function NoListing({ scenario }: { readonly scenario: Scenario }) {
  const { open } = useShell()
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
      <button type="button" onClick={() => open({ kind: 'editor', line: 1 })}>
        {codeView.writeOwn}
      </button>
    </div>
  )
}
