/** The captions of single steps, in English: what a message is for, why a timer fired, and what that changed. */
import type { Format } from '../format.ts'
import { MAX_NAMED, nodeName } from '../node-name.ts'
import { route } from '../route.ts'

export type Nodes = readonly number[]

export const enSteps = ({ number, plural, list }: Format) => {
  const names = (nodes: Nodes): string =>
    nodes.length <= MAX_NAMED
      ? list(nodes.map(nodeName))
      : list([...nodes.slice(0, 2).map(nodeName), `${number(nodes.length - 2)} other nodes`])
  const by = (nodes: Nodes, one: string, other: string): string => (nodes.length === 1 ? one : other)
  /** The nodes with their verb: "n0 asks", "n0 and n1 ask". */
  const does = (nodes: Nodes, one: string, other = one.replace(/s$/, '')): string =>
    `${names(nodes)} ${by(nodes, one, other)}`
  const its = (nodes: Nodes): string => by(nodes, 'its', 'their')
  const entries = (count: number): string => `${number(count)} newer ${plural(count, 'entry', 'entries')}`
  const sends = (what: string) => (from: Nodes, to: Nodes) => `${does(from, 'sends')} ${what} to ${names(to)}`
  const announces = (state: string) => (from: Nodes, to: Nodes, about: Nodes) =>
    `${does(from, 'tells')} ${names(to)} that ${about.length === 0 ? 'a member is' : does(about, 'is', 'are')} ${state}`
  const timestamps = (observers: Nodes, members: Nodes): string =>
    observers.length === 1 && members.length === 1
      ? `${names(observers)}’s timestamp for ${names(members)} is`
      : `The timestamps for ${names(members)} at ${names(observers)} are`
  const purposes = {
    push: (from: Nodes, to: Nodes) => `${does(from, 'sends')} ${its(from)} list to ${names(to)}`,
    pull: (from: Nodes, to: Nodes) => `${does(from, 'asks')} ${names(to)} for ${its(to)} list`,
    'push-pull': (from: Nodes, to: Nodes) => `${does(from, 'offers')} to swap lists with ${names(to)}`,
    reply: (from: Nodes, to: Nodes) => `${does(from, 'answers')} ${names(to)} with ${its(from)} list`,
    'push-pull-reply': (from: Nodes, to: Nodes) => purposes.reply(from, to),
    beat: sends('a heartbeat'),
    'beat-request': (from: Nodes, to: Nodes) => `${does(from, 'asks')} ${names(to)} for a heartbeat`,
    'beat-reply': (from: Nodes, to: Nodes) => `${does(from, 'answers')} ${names(to)} with a heartbeat`,
    echo: (from: Nodes, to: Nodes) => `${does(from, 'checks')} with an echo that ${does(to, 'is', 'are')} up`,
    'echo-reply': (from: Nodes, to: Nodes) => `${does(from, 'answers')} the echo from ${names(to)}`,
    'reply-ack': (from: Nodes, to: Nodes) => `${does(from, 'completes')} the exchange with ${names(to)}`,
    ping: (from: Nodes, to: Nodes) => `${does(from, 'pings')} ${names(to)}`,
    ack: (from: Nodes, to: Nodes) =>
      `${does(from, 'answers')} the ${from.length + to.length > 2 ? 'pings' : 'ping'} from ${names(to)} with an ack (acknowledgement)`,
    gossip: (from: Nodes, to: Nodes) => `${does(from, 'gossips')} ${its(from)} updates to ${names(to)}`,
    meet: (from: Nodes, to: Nodes) => `${does(from, 'asks')} to meet ${names(to)}`,
    hello: (from: Nodes, to: Nodes) => `${does(from, 'reports')} to ${names(to)} as running`,
    farewell: (from: Nodes, to: Nodes) => `${does(from, 'announces')} ${its(from)} leaving to ${names(to)}`,
    // In the ring, a node that leaves announces itself.
    gone: (from: Nodes, to: Nodes, about: Nodes) =>
      about.length === 1 && about[0] === from[0]
        ? purposes.farewell(from, to)
        : announces('dead')(from, to, about),
    fail: announces('FAIL'),
    back: announces('back'),
    removal: announces('removed'),
    rumour: (from: Nodes, to: Nodes) => `${does(from, 'tells')} ${names(to)} the rumour`,
    'rumour-request': (from: Nodes, to: Nodes) => `${does(from, 'asks')} ${names(to)} for a rumour`,
    news: (from: Nodes, to: Nodes) => `${does(from, 'tells')} ${names(to)} that the rumour was new`,
    known: (from: Nodes, to: Nodes) => `${does(from, 'tells')} ${names(to)} that the rumour was known`,
  }
  return {
    rumourStart: (origin: number) => `${nodeName(origin)} is about to start a rumour.`,
    calls: {
      button: 'Call…',
      cancel: 'Cancel call',
      nobodyElse: 'Nobody else calls.',
      about: (node: number) => `Choose ${nodeName(node)}’s partner for its next round`,
      pick: (node: number) =>
        `Whom should ${nodeName(node)} call in its next round? Pick a dashed square, or use the arrow keys and Enter.`,
      nobody: (node: number) => `${nodeName(node)} has nobody to call, or nothing to pass on.`,
      pending: (
        calls: readonly { readonly node: number; readonly to: number }[],
        round: number,
        startsNow: boolean,
      ) =>
        `Chosen for round ${number(round)}${startsNow ? ', starting now' : ''}: ${calls.map(({ node, to }) => `${nodeName(node)} calls ${nodeName(to)}`).join(', ')}.`,
      late: 'This round’s call is already made. To change it: ⋯ below → Back one round.',
      beaten: (node: number, to: number, informant: number) =>
        `${nodeName(informant)} told ${nodeName(to)} before ${nodeName(node)} could.`,
      timedOut: (node: number, to: number) =>
        `${nodeName(node)} marked ${nodeName(to)} stale mid-call. Try a round earlier.`,
      chosen: 'You chose this partner.',
      impossible: (node: number, to: number, drawn: number) =>
        `${nodeName(node)} could not pick ${nodeName(to)} in this round, so its random choice, ${nodeName(drawn)}, stands.`,
      unused: (node: number, to: number) =>
        `${nodeName(node)} has made no call in this round, so your choice of ${nodeName(to)} is unused.`,
    },
    /** By the kind of message, or by the name that a presenter gives it. `about` is empty if it is not known. */
    purposes: purposes as Readonly<Record<string, (from: Nodes, to: Nodes, about: Nodes) => string>>,
    sends: (from: Nodes, to: Nodes, kind: string): string =>
      `${does(from, 'sends')} ${kind ? `“${kind}”` : 'a message'} to ${names(to)}`,
    /** By a message's role in a probe. */
    roles: {
      ping: purposes.ping,
      'tcp-ping': (from: Nodes, to: Nodes) => `${does(from, 'pings')} ${names(to)} again, over TCP`,
      'ping-req': (from: Nodes, to: Nodes, _prober: number, target: number) =>
        `${does(from, 'asks')} ${names(to)} to ping ${nodeName(target)}`,
      'indirect-ping': (from: Nodes, to: Nodes, prober: number) =>
        `${does(from, 'pings')} ${names(to)} for ${nodeName(prober)}`,
      ack: purposes.ack,
      'indirect-ack': (from: Nodes, to: Nodes, _prober: number, target: number) =>
        `${does(from, 'passes', 'pass')} ${nodeName(target)}’s ack on to ${names(to)}`,
      nack: (from: Nodes, to: Nodes, _prober: number, target: number) =>
        `${does(from, 'tells')} ${names(to)} with a nack that ${nodeName(target)} has not answered`,
    },
    /** Each completes a purpose to a sentence. */
    fates: {
      read: (purpose: string): string => `${purpose}.`,
      down: (purpose: string, to: Nodes): string => `${purpose}, but ${does(to, 'is', 'are')} down.`,
      paused: (purpose: string, to: Nodes, count: number): string =>
        `${purpose}, but ${does(to, 'is', 'are')} paused. The ${plural(count, 'message waits', 'messages wait')}.`,
      lost: (purpose: string, _to: Nodes, count: number): string =>
        `${purpose}, but the ${plural(count, 'message is', 'messages are')} lost.`,
    },
    took: (node: number, newer: number): string =>
      newer === 0
        ? `Nothing in it is new to ${nodeName(node)}.`
        : `${nodeName(node)} takes ${entries(newer)}.`,
    changed: (node: number, count: number): string =>
      `${nodeName(node)} changes ${number(count)} ${plural(count, 'entry', 'entries')}.`,
    agreed: (node: number): string => `The states that it carries match ${nodeName(node)}’s list.`,
    ignored: (node: number, newer: number, ignored: number): string =>
      `It has ${entries(newer)}, but ${nodeName(node)} ignores ${ignored === newer ? plural(newer, 'it', 'them') : number(ignored)}.`,
    expired: (node: number, members: Nodes, taken: number): string =>
      taken === 0
        ? `${nodeName(node)} ignores the expired ${by(members, 'timestamp', 'timestamps')} of ${names(members)}.`
        : `${nodeName(node)} takes ${number(taken)} ${plural(taken, 'timestamp', 'timestamps')}, but ${by(members, `${names(members)}’s has`, `those of ${names(members)} have`)} expired.`,
    updated: (node: number, member: number, column: string, old: string, now: string): string =>
      `${nodeName(node)} updates its ${column} for ${nodeName(member)}: ${old} → ${now}.`,
    replyOnItsWay: 'The reply is on its way.',
    showReply: 'Show the reply',
    lose: {
      only: 'Lose this message',
      oneOfSeveral: (from: number, to: number): string => `Lose ${route(from, to)}`,
    },
    duplicate: 'This is a duplicate that the network made.',
    losses: (routes: readonly string[]): string =>
      `The network loses ${number(routes.length)} messages${routes.length > MAX_NAMED ? '' : `: ${list(routes)}`}.`,
    toDownNodes: (routes: readonly string[]): string =>
      `${number(routes.length)} messages go to nodes that are down${routes.length > MAX_NAMED ? '' : `: ${list(routes)}`}.`,
    toPausedNodes: (routes: readonly string[]): string =>
      `${number(routes.length)} messages wait at paused nodes${routes.length > MAX_NAMED ? '' : `: ${list(routes)}`}.`,
    garbled: 'A fault flipped a bit in it.',
    retimed: (time: string): string => `A fault made it take ${time}.`,
    lateAck: 'A fault has delayed the ping or its ack.',
    stillSuspects: (prober: number, target: number): string =>
      `No ack reaches ${nodeName(prober)}, which already suspects ${nodeName(target)}.`,
    later: (rounds: number): string => `${number(rounds)} rounds pass.`,
    noStep: {
      any: (rounds: number): string => `There is no step in the next ${number(rounds)} rounds.`,
      member: (rounds: number, member: number): string =>
        `Nothing concerns ${nodeName(member)} in the next ${number(rounds)} rounds.`,
      network: (rounds: number): string =>
        `The fault brings nothing new in the next ${number(rounds)} rounds.`,
      hint: 'To see all steps, clear the checkbox under ⋯.',
    },
    noEvent: (rounds: number): string =>
      `There is no event to stop at in the next ${number(rounds)} rounds. Press again to look further.`,
    /** How the cluster got round a fault. */
    harmless: {
      cut: (a: number, b: number): string => `The link ${nodeName(a)}–${nodeName(b)} is cut.`,
      oneWay: (from: number, to: number): string =>
        `The link is cut from ${nodeName(from)} to ${nodeName(to)}.`,
      reached: (prober: number, target: number, helper: number): string =>
        `${nodeName(prober)} could not reach ${nodeName(target)}, but ${nodeName(helper)} could.`,
      heard: (prober: number, target: number, helper: number): string =>
        `${nodeName(prober)} had no ack from ${nodeName(target)}, but ${nodeName(helper)} had one.`,
      tcp: 'The ping over TCP got through.',
      nobody: 'Nobody is suspected.',
      trusts: (prober: number, target: number): string =>
        `${nodeName(prober)} does not suspect ${nodeName(target)}.`,
      detour: (observer: number, member: number, informant: number): string =>
        `${nodeName(observer)} still hears of ${nodeName(member)} through others, last from ${nodeName(informant)}.`,
    },
    newerStamp: (from: Nodes, to: Nodes, member: number, stamp: string): string =>
      `${does(to, 'receives')} a newer ${stamp} for ${nodeName(member)} from ${names(from)}.`,
    refutes: (node: number, isSuspicion: boolean, incarnation: string): string =>
      `${nodeName(node)} refutes ${isSuspicion ? 'the suspicion' : 'what is said of it'} with incarnation ${incarnation}, a version number that only it may raise.`,
    ackIsNotEnough: 'That alone does not end the suspicion: it takes a higher incarnation (version number).',
    ackLacksRefutation: (member: number): string =>
      `That alone does not end the suspicion: ${nodeName(member)}’s new incarnation is not in it.`,
    relay: {
      purpose: (from: Nodes, to: Nodes, sources: Nodes): string =>
        `${names(from)} learned something${from.length === 1 ? ` from ${names(sources)}` : ''}, so ${by(from, 'it relays its', 'they relay their')} list to ${names(to)}`,
      onward: (nodes: Nodes): string => `That is news, so ${does(nodes, 'relays')} it.`,
    },
    /** The original system's wording, with the article's functions. */
    original: {
      gossip: (from: Nodes, to: Nodes): string => `Gossip: ${purposes.push(from, to)}`,
      purpose: (from: Nodes, to: Nodes, sources: Nodes): string =>
        `UpdateMemberList: ${from.length === 1 ? `after news from ${names(sources)}, ` : ''}${purposes.push(from, to)}`,
      took: (newer: number): string =>
        `Receive ${newer === 0 ? 'finds nothing newer' : `merges ${entries(newer)}`}.`,
      onward: (nodes: Nodes): string => `That is news, so ${does(nodes, 'calls')} UpdateMemberList.`,
      either: 'Gossip or UpdateMemberList',
      round: 'Nodes call Gossip each round, and UpdateMemberList on news.',
      removal: 'The article leaves that to selectRandomNode.',
    },
    /** Why a node calls a member that it has given up. */
    stillCalled: {
      seed: (member: number): string =>
        `This is a seed retry: ${nodeName(member)} is presumed dead, but is a seed node, and may come back.`,
      reconnect: (member: number): string =>
        `${nodeName(member)} was declared dead, but failed members are retried now and then.`,
    },
    sentWhileDown: (node: number): string =>
      `${nodeName(node)} has restarted since, and gets nothing that was meant for its old process.`,
    sentEarlier: (node: number): string => `${nodeName(node)} sent this before it went down.`,
    waits: (observer: number, member: number, time: string): string =>
      `${nodeName(observer)} waits another ${time} to hear from ${nodeName(member)}.`,
    wakes: (node: number, to: Nodes): string =>
      `${nodeName(node)} sends ${to.length === 0 ? 'nothing' : `to ${names(to)}`}, and adds or drops no member.`,
    reunion: 'The two sides are in touch again.',
    /** The next six are clauses. */
    marks: (observers: Nodes, members: Nodes, belief: string): string =>
      `${does(observers, 'marks')} ${names(members)} ${belief}`,
    adds: (observers: Nodes, members: Nodes, belief: string): string =>
      `${does(observers, 'adds')} ${names(members)} as ${belief}`,
    timer: (observers: Nodes): string => `A timer runs out at ${names(observers)}`,
    piggyback: (): string => 'It also carries an update (piggybacking)',
    operator: (): string => 'An operator commands it',
    starts: (nodes: Nodes): string => does(nodes, 'starts'),
    /** Ends a clause, after its reason if there is one. */
    sentence: (clause: string, reason: string | null): string =>
      reason === null ? `${clause}.` : `${reason}, so ${clause}.`,
    /** After a reason that has named both, a shorter clause will do. */
    soMarks: (observers: Nodes, members: Nodes, belief: string): string =>
      `${by(observers, `${names(observers)} marks`, 'they mark')} ${by(members, 'it', observers.length === 1 ? 'them' : names(members))} ${belief}`,
    reasons: {
      timestamp: (observers: Nodes, members: Nodes, age: string): string =>
        `${timestamps(observers, members)} now more than ${age} old`,
      counter: (observers: Nodes, members: Nodes, time: string): string =>
        `${does(observers, 'has', 'have')} seen no new heartbeat of ${names(members)} for more than ${time}`,
      phi: (observers: Nodes, members: Nodes, threshold: string, value: string | null): string =>
        `At ${names(observers)}, φ for ${names(members)} ${value === null ? 'is' : `has risen to ${value},`} past the threshold of ${threshold}`,
      noAck: (observers: Nodes, members: Nodes, time: string): string =>
        `${does(observers, 'has', 'have')} had no ack (reply) from ${names(members)} for ${time}`,
      probe: (observers: Nodes, members: Nodes, time: string): string =>
        `${names(observers)}’s probe of ${names(members)} ends after ${time} without any ack`,
      pausedProbe: (observers: Nodes, members: Nodes, time: string): string =>
        `${does(observers, 'was', 'were')} paused and has read no ack from ${names(members)} for ${time}`,
      unrefuted: (observers: Nodes, members: Nodes, time: string | null): string =>
        `${does(observers, 'has', 'have')} heard no refutation from ${names(members)} ${time === null ? 'in time' : `in ${time}`}`,
      expired: (observers: Nodes, members: Nodes, time: string): string =>
        `${does(observers, 'has', 'have')} held ${names(members)} as failed for at least ${time}`,
      unanswered: (observers: Nodes, members: Nodes, time: string): string =>
        `${does(observers, 'has', 'have')} had no answer from ${names(members)} for more than ${time}`,
      forgotten: (observers: Nodes, members: Nodes): string =>
        `${does(observers, 'has', 'have')} removed ${names(members)} and cannot tell an old heartbeat from a new one`,
      newStamp: (observers: Nodes, members: Nodes, stamp: string): string =>
        `${does(observers, 'gets')} a new ${stamp} for ${names(members)}`,
      incarnation: (members: Nodes, now: string, old: string): string =>
        `It carries a higher incarnation (version number) for ${names(members)}, ${old} → ${now}`,
      startsAfresh: (observers: Nodes): string =>
        `${does(observers, 'has', 'have')} no live member left and must join again`,
      rejoinByPing: (): string => 'No remembered verdict covers the ping’s incarnation',
      rejoin: (_observers: Nodes, members: Nodes): string =>
        `It says that ${does(members, 'is', 'are')} alive, at an incarnation that no remembered verdict covers`,
      majority: (observers: Nodes, members: Nodes): string =>
        `${does(observers, 'counts')} a majority that cannot reach ${names(members)}`,
    },
    timeToRefute: (member: number, time: string): string => `${nodeName(member)} has ${time} to refute that.`,
    maxTimeToRefute: (member: number, time: string): string =>
      `${nodeName(member)} has up to ${time} to refute that, less if others confirm it.`,
    /** How a wrong clock changes an age or a timeout. */
    clocks: {
      /** A clause. */
      skew: (node: number, isAhead: boolean, time: string, isPast: boolean): string =>
        `${nodeName(node)}’s clock ${isPast ? 'was' : 'is'} ${time} ${isAhead ? 'ahead' : 'behind'}`,
      /** `member` is null if its own clock is the only wrong one. */
      age: (skews: readonly string[], member: number | null, subtraction: string): string =>
        `${list(skews)}: ${member === null ? '' : `for ${nodeName(member)}, `}the age is ${subtraction}.`,
      count: (node: number, isAhead: boolean, counted: string, real: string): string =>
        `${nodeName(node)}’s clock ${isAhead ? 'ran ahead' : 'fell behind'}: it counted ${counted} in ${real}.`,
    },
    /** What a node does after a timeout, as clauses. */
    retries: {
      'ping-req': (helpers: number): string =>
        `it asks ${number(helpers)} ${plural(helpers, 'other', 'others')} to try`,
      tcp: 'it tries TCP',
      nack: (helper: number, to: Nodes): string =>
        `${nodeName(helper)} has had no ack either, so it sends a nack to ${names(to)}.`,
      ping: (node: number, to: Nodes, time: string): string =>
        `A timer makes ${nodeName(node)} ping ${names(to)}. Redis pings on every new link, or after ${time} of silence.`,
    },
    /** On the graph. */
    labels: {
      'ping-req': (_prober: number, target: number): string => `ping-req: try ${nodeName(target)}`,
      'indirect-ping': (): string => 'relayed ping',
      'indirect-ack': (_prober: number, target: number): string => `${nodeName(target)}’s ack`,
      'tcp-ping': (): string => 'ping over TCP',
    },
    piggybacked: 'piggybacked',
    waiting: (member: number): string => `waiting for ${nodeName(member)}`,
    noAnswer: (member: number): string => `${nodeName(member)} is silent`,
    verdict: (member: number, belief: string): string => `${nodeName(member)}: ${belief}`,
    follows: (member: number): string => `only ${nodeName(member)}`,
    followsTitle: (member: number): string => `Step only to what concerns ${nodeName(member)}`,
    followsVictims: 'only the failures',
    followsVictimsTitle: 'Step only to what concerns the nodes in trouble',
    followsFault: 'only the fault',
    followsFaultTitle: 'Step only to what the network’s fault affects',
    followsCall: 'only the call',
    followsNewsTitle: 'Step only to the messages that bring something newer',
    followsCallTitle: 'Step only to what comes of your call',
    /** Between two sentences. */
    space: ' ',
  }
}
