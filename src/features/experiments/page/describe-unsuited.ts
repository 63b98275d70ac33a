/** Says why a measure does not apply to some protocols, and which one does. */
import { groups } from 'd3'
import type { Messages } from '../../../locales/index.ts'
import { protocolName } from '../../../locales/label.ts'
import type { Declaration } from '../../../sim/core/protocol.ts'
import { findingsIn } from '../messages/findings.ts'
import { measureIn } from '../messages/measure.ts'
import type { Measure } from '../sweep/measure.ts'
import { measuresFor } from '../sweep/measures.ts'

/** Empty if the measure applies to all the protocols. */
export function describeUnsuited(measure: Measure, protocols: readonly Declaration[], t: Messages): string {
  const text = findingsIn(t)
  const unsuited = protocols.filter((protocol) => !measure.appliesTo(protocol))
  if (unsuited.length === 0) return ''
  const list = (some: readonly Declaration[]): string =>
    t.format.list([...new Set(some.map(({ name }) => protocolName(t.protocolNames, name)))])
  const others = groups(unsuited, (protocol) => measuresFor(protocol)[0]?.name).flatMap(([name, some]) =>
    name ? text.instead(list(some), measureIn(t).names[name] ?? name) : [],
  )
  return [text.doesNotApply(list(unsuited)), text.needs[measure.name], ...others].join(t.steps.space)
}
