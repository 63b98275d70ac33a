/** The editor's Language reference: what the views read, every name that this script can use, and what is left out. */
import { CODE_REFERENCE } from '../../../locales/code-reference.ts'
import { SUSPECT } from '../../../sim/core/members/belief.ts'
import { tableOf } from '../../../sim/core/members/holding.ts'
import type { Params } from '../../../sim/core/parameters/parameter.ts'
import type { Declaration } from '../../../sim/core/protocol.ts'
import { CUSTOM_PROTOCOL } from '../../../sim/core/user-code/custom-protocol.ts'
import { HOOKS, isHook, predefinedNames } from '../../../sim/script/script-api.ts'
import { useMessages } from '../../../ui/messages.ts'
import { InlineCode } from '../inline-code.tsx'
import { LineGlossary, ReferenceList } from '../token-help.tsx'

interface Props {
  readonly protocol: Declaration
  readonly params: Params
  /** The line that the cursor is on. */
  readonly line: string
}

export function LanguageReference({ protocol, params, line }: Props) {
  const { code, codeView, format, language } = useMessages()
  const { builtins } = CODE_REFERENCE[language]
  const { reference } = codeView
  const asCode = (names: Iterable<string>): string => format.list([...names].map((name) => `\`${name}\``))
  const table = tableOf(protocol)
  const kinds = protocol.messageKinds.map(({ name }) => `'${name}'`)
  const paragraphs = [
    table ? reference.table(asCode(table.variables)) : reference.memberList,
    ...(protocol.beliefs.includes(SUSPECT) ? [reference.suspicion] : []),
    protocol.name === CUSTOM_PROTOCOL ? reference.anyKind : reference.kinds(asCode(kinds)),
    reference.names(asCode(predefinedNames(protocol).keys())),
    code.reference.javascript,
  ]
  const functions = Object.entries(builtins).filter(([name]) => !(name in HOOKS) || isHook(name, protocol))
  return (
    <>
      {paragraphs.map((text) => (
        <p key={text} className="code-reference">
          <InlineCode>{text}</InlineCode>
        </p>
      ))}
      <LineGlossary line={line} params={params} />
      <p className="note">{codeView.editorKeys}</p>
      <p className="note">{codeView.stepKeys}</p>
      <ReferenceList entries={functions.map(([, entry]) => entry)} />
      <p className="code-reference">
        <strong>{code.reference.leftOut}</strong>
      </p>
      <dl className="code-names">
        {code.reference.features.map(({ name, remedy }) => (
          <div key={name}>
            <dt>
              <InlineCode>{name}</InlineCode>
            </dt>
            <dd>
              <InlineCode>{remedy}</InlineCode>
            </dd>
          </div>
        ))}
      </dl>
    </>
  )
}
