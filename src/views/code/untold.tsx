import { teachingTextOf } from '../../code/texts/registry.ts'
import type { Scenario } from '../../core/scenario.ts'
import { labelOf, protocolName } from '../../locales/label.ts'
import { useWords } from '../../ui/words.ts'
import { leftOut } from './text-to-read.ts'

interface NoListingProps {
  readonly scenario: Scenario
  edit(): void
}

/** Explains why there is no listing, and offers to write a script. */
export function Untold({ scenario, edit }: NoListingProps) {
  const { codeView, format, parameters, protocolNames } = useWords()
  const teaching = teachingTextOf(scenario.protocol)
  return (
    <div className="code-untold">
      <p>
        {teaching
          ? codeView.leavesOut(
              format.list(leftOut(scenario, teaching).map((name) => labelOf(parameters, name))),
            )
          : codeView.untold(protocolName(protocolNames, scenario.protocol))}
      </p>
      <button type="button" onClick={edit}>
        {codeView.writeOwn}
      </button>
    </div>
  )
}
