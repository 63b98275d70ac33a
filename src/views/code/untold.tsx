import { protocolListingOf } from '../../code/texts/registry.ts'
import type { Scenario } from '../../core/scenario.ts'
import { parameterLabel, protocolName } from '../../locales/label.ts'
import { useMessages } from '../../ui/words.ts'
import { unsupportedParameters } from './text-to-read.ts'

interface NoListingProps {
  readonly scenario: Scenario
  edit(): void
}

/** Explains why there is no listing, and offers to write a script. */
export function NoListing({ scenario, edit }: NoListingProps) {
  const { codeView, format, parameters, protocolNames } = useMessages()
  const teaching = protocolListingOf(scenario.protocol)
  return (
    <div className="code-untold">
      <p>
        {teaching
          ? codeView.leavesOut(
              format.list(
                unsupportedParameters(scenario, teaching).map((name) => parameterLabel(parameters, name)),
              ),
            )
          : codeView.untold(protocolName(protocolNames, scenario.protocol))}
      </p>
      <button type="button" onClick={edit}>
        {codeView.writeOwn}
      </button>
    </div>
  )
}
