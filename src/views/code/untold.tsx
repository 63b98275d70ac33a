import { teachingTextOf } from '../../code/texts/registry.ts'
import type { Scenario } from '../../core/scenario.ts'
import { labelOf, protocolName } from '../../locales/label.ts'
import { useLaterWords } from '../../ui/words.ts'
import { leftOut } from './text-to-read.ts'

interface Props {
  readonly scenario: Scenario
  edit(): void
}

/** Why there is no text to read, and the way to one of one's own. */
export function Untold({ scenario, edit }: Props) {
  const { codeView, format, parameters, protocolNames } = useLaterWords()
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
