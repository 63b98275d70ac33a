import './protocol-choice.css'
import { CUSTOM_PROTOCOL } from '../../core/own-protocol.ts'
import type { Params } from '../../core/parameter.ts'
import type { ProtocolText } from '../../locales/declared-words.ts'
import { lookUpLabel, protocolName } from '../../locales/label.ts'
import { DECLARATIONS } from '../../protocols/registry.ts'
import { Explained } from '../../ui/explained.tsx'
import { useMessages } from '../../ui/words.ts'

interface ProtocolChoiceProps {
  readonly protocol: string
  choose(protocol: string): void
  /** Applies a preset's parameters. */
  preset(params: Params): void
}

/** Selects a protocol and shows its description and presets. */
export function ProtocolChoice({ protocol, choose, preset }: ProtocolChoiceProps) {
  const words = useMessages()
  const about: ProtocolText | undefined = words.protocols[protocol]
  const presets = DECLARATIONS.find(({ name }) => name === protocol)?.presets ?? []
  return (
    <div className="protocol-choice">
      <select
        aria-label={words.settings.protocol}
        value={protocol}
        onChange={(event) => choose(event.target.value)}
      >
        {DECLARATIONS.map(({ name }) => (
          <option key={name} value={name}>
            {protocolName(words.protocolNames, name)}
          </option>
        ))}
        <option value={CUSTOM_PROTOCOL}>{protocolName(words.protocolNames, CUSTOM_PROTOCOL)}</option>
      </select>
      {about && (
        <dl>
          <dd className="sentence">
            <Explained>{about.sentence}</Explained>
          </dd>
          <dt>{words.settings.watch}</dt>
          <dd>
            <Explained>{about.watch}</Explained>
          </dd>
          <dt>{words.settings.source}</dt>
          <dd>{about.source}</dd>
        </dl>
      )}
      {presets.length > 0 && (
        // biome-ignore lint/a11y/useSemanticElements: these buttons are not form fields.
        <div className="presets" role="group" aria-label={words.settings.presets}>
          <span className="hint">{words.settings.presets}</span>
          {presets.map(({ name, params }) => (
            <button key={name} type="button" className="small" onClick={() => preset(params)}>
              {lookUpLabel(about?.presets ?? {}, name)}
            </button>
          ))}
        </div>
      )}
    </div>
  )
}
