/** memberlist's precedence table. */

import type { PrecedenceTable } from './verdict.ts'

// memberlist's precedence (hashicorp/memberlist, state.go). Unlike in the paper, dead members stay listed for
// a while, can return with a newer incarnation, and are distinct from those that left.
//
// Its known gaps are kept because real clusters have them. Dead on dead is ignored without raising the
// incarnation, so after dead@10 on dead@1 an old alive@2 revives the member. An old alive on dead, and
// accusations of unknown members, are dropped silently, so a restarted process may stay dead to nodes that
// knew a later incarnation. Suspect on suspect does not raise the incarnation either.

export const memberlistPrecedence: PrecedenceTable = {
  alive: {
    unknown: ['enter', 'enter', 'enter', 'enter'],
    alive: ['ignore', 'ignore', 'revive', 'conflict'],
    suspect: ['ignore', 'ignore', 'revive', 'conflict'],
    dead: ['ignore', 'ignore', 'revive', 'reclaim'],
    left: ['ignore', 'ignore', 'revive', 'revive'],
    self: ['ignore', 'dispute', 'refute', 'conflict'],
    leaving: ['ignore', 'ignore', 'ignore', 'ignore'],
    gone: ['ignore', 'ignore', 'ignore', 'ignore'],
  },
  suspect: {
    unknown: ['ignore', 'ignore', 'ignore'],
    alive: ['ignore', 'suspect', 'suspect'],
    suspect: ['ignore', 'confirm', 'confirm'],
    dead: ['ignore', 'ignore', 'ignore'],
    left: ['ignore', 'ignore', 'ignore'],
    self: ['ignore', 'refute', 'refute'],
    leaving: ['ignore', 'refute', 'refute'],
    gone: ['ignore', 'ignore', 'ignore'],
  },
  dead: {
    unknown: ['ignore', 'ignore', 'ignore'],
    alive: ['ignore', 'bury', 'bury'],
    suspect: ['ignore', 'bury', 'bury'],
    dead: ['ignore', 'ignore', 'ignore'],
    left: ['ignore', 'ignore', 'ignore'],
    self: ['ignore', 'refute', 'refute'],
    leaving: ['ignore', 'bury', 'bury'],
    gone: ['ignore', 'ignore', 'ignore'],
  },
}
