import { DECLARATIONS } from '../../src/sim/protocols/registry.ts'
import { PROTOCOL_LISTINGS } from '../../src/sim/script/listings/registry.ts'
import { STARTER_SCRIPT } from '../../src/sim/script/templates.ts'

/** A named scenario for each protocol: built in, as a script, and the user's own. */
export const EVERY_PROTOCOL = [
  ...DECLARATIONS.map(({ name }) => [name, { protocol: name }]),
  ...PROTOCOL_LISTINGS.map(({ protocol, text }) => [`${protocol} as a script`, { protocol, code: { text } }]),
  ['own', { protocol: 'own', code: { text: STARTER_SCRIPT, declares: { messages: ['push'] } } }],
]

/** Gossiped lists, probes, a node table and a partial view. */
export const ONE_OF_EACH_KIND = ['timestamps', 'swim', 'push-sum', 'peer-sampling']
