/** The SWIM paper's precedence table. */

import type { PrecedenceTable } from './verdict.ts'

// The paper's precedence (Das, Gupta and Motivala 2002, section 4.2). Alive needs a newer incarnation;
// suspect overrides alive at the same incarnation; confirm overrides both at any incarnation and deletes the
// member. Where the paper is silent: an alive for a deleted member is a join, and other updates about it are
// ignored. A member accused at an incarnation it has not reached, which only an earlier process can have
// used, skips past it. A confirm cannot be refuted, but the member takes a newer incarnation and is
// readmitted.

export const paperPrecedence: PrecedenceTable = {
  alive: {
    unknown: ['enter', 'enter', 'enter', 'enter'],
    alive: ['ignore', 'ignore', 'revive', 'ignore'],
    suspect: ['ignore', 'ignore', 'revive', 'ignore'],
    dead: ['enter', 'enter', 'enter', 'enter'],
    left: ['enter', 'enter', 'enter', 'enter'],
    self: ['ignore', 'ignore', 'ignore', 'ignore'],
    leaving: ['ignore', 'ignore', 'ignore', 'ignore'],
    gone: ['ignore', 'ignore', 'ignore', 'ignore'],
  },
  suspect: {
    unknown: ['ignore', 'ignore', 'ignore'],
    alive: ['ignore', 'suspect', 'suspect'],
    suspect: ['ignore', 'confirm', 'suspect'],
    dead: ['ignore', 'ignore', 'ignore'],
    left: ['ignore', 'ignore', 'ignore'],
    self: ['ignore', 'refute', 'refute'],
    leaving: ['ignore', 'ignore', 'ignore'],
    gone: ['ignore', 'ignore', 'ignore'],
  },
  dead: {
    unknown: ['ignore', 'ignore', 'ignore'],
    alive: ['bury', 'bury', 'bury'],
    suspect: ['bury', 'bury', 'bury'],
    dead: ['ignore', 'ignore', 'ignore'],
    left: ['ignore', 'ignore', 'ignore'],
    self: ['ignore', 'refute', 'refute'],
    leaving: ['bury', 'bury', 'bury'],
    gone: ['ignore', 'ignore', 'ignore'],
  },
}
