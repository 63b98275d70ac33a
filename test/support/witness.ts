/**
 * A deliberately naive second reader of a trace: word by word, with its own table, recounting everything after each
 * event. It shares no code with the page, so the page can be checked against it.
 */

/** The name and size in words of each event kind, indexed by its number. */
const KINDS = [
  '',
  'tick',
  'down',
  'drop',
  'up',
  'deliver',
  'wake',
  'learn',
  'judge',
  'send',
  'note',
  'pause',
  'touch',
  'cell',
]
const WORDS = [0, 2, 1, 3, 1, 3, 1, 3, 1, 4, 2, 1, 4, 3]

/** Indexes into BELIEFS. */
const [UNKNOWN, LIVE, , REMOVED, SUSPECT, DEAD] = [0, 1, 2, 3, 4, 5]

export type Truth = 'up' | 'frozen' | 'down'

/** An event or state change to report. */
export interface Fact {
  /** It only removes an entry for a node's earlier process. */
  readonly isOutOfDate?: boolean
  readonly isAboutPause?: boolean
  readonly tick: number
  readonly what: string
  readonly node?: number
  readonly observer?: number
  readonly to?: number | null
  readonly reason?: number
  /** For an agreement, the tick at which some node was wrong again. */
  untilTick?: number
}

/** Decodes the trace's code for how a process ended. */
export function endOf(reason = 0): 'killed' | 'crashed' | 'left' | 'quit' {
  return ({ 1: 'crashed', 3: 'left', 5: 'quit' } as const)[reason] ?? 'killed'
}

/** A period in which a node was unresponsive. */
export interface Silence {
  readonly kind: 'crash' | 'leave' | 'pause'
  /** All that know the node have given it up, so the counts are final. */
  isFinished: boolean
  /** The last tick in which it was not finished yet. Missing if all had given the node up beforehand. */
  awaitedTick?: number
  readonly node: number
  readonly tick: number
  endTick: number | null
  /** When each observer began to suspect the node, for observers that are running or paused. */
  readonly since: Map<number, number>
  /** The others' beliefs about it, indexed like BELIEFS. Final once the period has ended. */
  opinions: number[]
  /** The running nodes that suspect it, each with the tick. */
  noticed: readonly (readonly [observer: number, tick: number])[]
  /** The same for nodes that have given it up. */
  readonly lostSince: Map<number, number>
  /** By observer: when it had last taken a stamp of the node, at the period's start. */
  readonly learned: readonly number[]
  lost: readonly (readonly [observer: number, tick: number])[]
}

/** An observer gave a node up. */
interface Verdict {
  readonly kind: string
  readonly observer: number
  readonly node: number
  readonly tick: number
  readonly wasPaused: boolean
  endTick: number | null
  /** Whether the node has been down while it was held. */
  wasRight: boolean
}

export class Witness {
  readonly verdicts: Verdict[] = []
  readonly nodes: readonly number[]
  readonly truth: Truth[]
  readonly reason: number[]
  readonly beliefs: number[][]
  readonly stamps: (number | null)[][]
  readonly learned: number[][]
  /** Each node's table, in a protocol that has one. A cell that was never set is a hole. */
  readonly cells: number[][]
  /** For each message in flight, its sender's table just after sending it. */
  readonly carried = new Map<string, readonly number[]>()
  readonly facts: Fact[] = []
  /** A stopped node is believed alive after its removal, or after a convergence. Only the page reports these. */
  readonly revivals: Fact[] = []
  /** A node raised its own stamp while it read a message. Only the page reports these, and only of incarnation numbers. */
  readonly refutations: Fact[] = []
  readonly silences: Silence[] = []
  /** Every belief change of a running observer about a node that does not answer, with the number of facts before it. */
  private readonly detections: (Omit<Fact, 'what'> & { readonly after: number })[] = []
  /** By message kind: when a message from each node was last read. */
  readonly heard = new Map<number, (number | null)[]>()
  /** When each process started or ended. */
  private readonly lives: { readonly tick: number; readonly node: number; readonly isUp: boolean }[]
  private readonly kinds = new Map<string, number>()
  /** In the last round. */
  messages = 0
  bytes = 0
  private tick = 0
  private actor = -1
  /** Whether the actor is reading a message, and has not refuted anything in it yet. */
  private mayRefute = false
  private converged = false
  /**
   * What has been reported about a node since it went silent or, if it is running, since it was last trusted
   * again.
   */
  private readonly reported: Set<string>[]
  /** The current observer and tick. */
  private judging = ''

  constructor(count: number, absent: ReadonlySet<number>) {
    this.nodes = Array.from({ length: count }, (_, node) => node)
    this.cells = this.nodes.map(() => [])
    this.truth = this.nodes.map((node) => (absent.has(node) ? 'down' : 'up'))
    this.reason = this.nodes.map((node) => (absent.has(node) ? 4 : 0))
    this.beliefs = this.nodes.map(() => this.nodes.map(() => UNKNOWN))
    this.stamps = this.nodes.map(() => this.nodes.map(() => null))
    this.learned = this.nodes.map(() => this.nodes.map(() => 0))
    this.reported = this.nodes.map(() => new Set())
    this.lives = this.nodes.map((node) => ({ tick: 0, node, isUp: !absent.has(node) }))
    this.converged = this.isConverged()
  }

  /** Returns, for each node, whether its process existed at the end of a tick. */
  thereAfter(tick: number): boolean[] {
    return this.nodes.map(
      (node) => this.lives.findLast((life) => life.node === node && life.tick <= tick)?.isUp === true,
    )
  }

  /** When a node's process last began or ended. */
  changedTick(node: number): number {
    return this.lives.findLast((life) => life.node === node)?.tick ?? 0
  }

  /** How many observers reached the belief that a fact reports, in the same tick. */
  tiedIn(fact: Fact): number {
    const at = this.facts.indexOf(fact)
    const same = this.detections.filter(
      ({ tick, node, to, after }) =>
        after >= at && tick === fact.tick && node === fact.node && to === fact.to,
    )
    return new Set(same.map(({ observer }) => observer)).size
  }

  /** When a node was last frozen. */
  frozenTick(node: number): number {
    return this.facts.findLast((fact) => fact.node === node && fact.what === 'frozen')?.tick ?? 0
  }

  /** Counts the other running nodes that hold each belief about a node. */
  opinionsOf(subject: number): number[] {
    return [0, 1, 2, 3, 4, 5].map(
      (belief) =>
        this.nodes.filter(
          (node) => node !== subject && this.truth[node] === 'up' && this.beliefs[node]?.[subject] === belief,
        ).length,
    )
  }

  /** Whether a belief about a node is correct, or null if no belief applies. */
  isRight(subject: number, belief: number): boolean | null {
    const truth = this.truth[subject]
    if (truth === 'up') return belief === LIVE
    if (truth === 'frozen') return belief === SUSPECT
    if (belief === UNKNOWN) return null
    return belief !== LIVE && belief !== SUSPECT
  }

  /** Returns all pairs of a running node and another node. */
  pairs(): readonly { readonly observer: number; readonly subject: number; readonly belief: number }[] {
    return this.nodes
      .filter((observer) => this.truth[observer] === 'up')
      .flatMap((observer) =>
        this.nodes
          .filter((subject) => subject !== observer)
          .map((subject) => ({ observer, subject, belief: this.beliefs[observer]?.[subject] ?? UNKNOWN })),
      )
  }

  isOutOfDate(observer: number, node: number): boolean {
    return this.truth[node] !== 'down' && this.heldVerdict(observer, node)?.wasRight === true
  }

  private heldVerdict(observer: number, node: number): Verdict | undefined {
    return this.verdicts.findLast(
      (one) => one.observer === observer && one.node === node && one.endTick === null,
    )
  }

  private noteVerdict(observer: number, node: number, from: number, to: number): void {
    const held = this.heldVerdict(observer, node)
    if (held && !isGivenUp(to)) held.endTick = this.tick
    if (held || !isGivenUp(to) || observer === node) return
    const isHearsay =
      from === UNKNOWN && this.facts.some((fact) => fact.what === 'down' && fact.node === node)
    const kind = this.truth[node] === 'down' ? 'detection' : isHearsay ? 'out-of-date' : 'false-positive'
    const [wasPaused, wasRight] = [this.truth[node] === 'frozen', kind !== 'false-positive']
    this.verdicts.push({ kind, observer, node, tick: this.tick, endTick: null, wasPaused, wasRight })
  }

  isConverged(): boolean {
    return (
      this.truth.includes('up') &&
      !this.truth.includes('frozen') &&
      this.pairs().every(({ subject, belief }) => this.isRight(subject, belief) !== false)
    )
  }

  /** Reads the next round. */
  read(words: Uint32Array): void {
    this.messages = 0
    this.bytes = 0
    for (let at = 0; at < words.length;) {
      const head = words[at] as number
      const kind = head & 15
      const rest = [...words.subarray(at + 1, at + (WORDS[kind] as number))]
      this.hear(KINDS[kind] as string, (head >>> 4) & 16383, head >>> 18, rest)
      at += WORDS[kind] as number
    }
    this.judge('')
  }

  private hear(kind: string, node: number, detail: number, rest: readonly number[]): void {
    const [a = 0, b = 0, c = 0] = rest
    if (kind === 'tick') this.tick = a
    if (kind === 'deliver' || kind === 'wake' || kind === 'up') this.actor = node
    if (kind === 'deliver' || kind === 'wake' || kind === 'up') this.mayRefute = kind === 'deliver'
    if (kind === 'learn' && node === this.actor && this.mayRefute) {
      this.refutations.push({ tick: this.tick, what: 'refuted', node, observer: node, to: LIVE })
      this.mayRefute = false
    }
    if (kind === 'down' || kind === 'up') this.lives.push({ tick: this.tick, node, isUp: kind === 'up' })
    if (kind === 'down') this.fall(node, 'down', detail)
    if (kind === 'pause' && detail === 0) this.fall(node, 'frozen', 0)
    // A node that is frozen at its start resumes later.
    if (kind === 'up' && this.truth[node] !== 'frozen') this.rise(node, 'up')
    if (kind === 'pause' && detail === 1) this.rise(node, 'resumed')
    if (kind === 'learn') {
      ;(this.stamps[this.actor] as (number | null)[])[node] = (b | 0) * 4294967296 + a
      ;(this.learned[this.actor] as number[])[node] = this.tick
    }
    const copy = kind === 'touch' && detail === 1 && this.carried.get(`${a} ${b - 0x80000000}`)
    if (copy) this.carried.set(`${a} ${b}`, copy)
    if (kind === 'send') this.carried.set(`${this.actor} ${a}`, [...(this.cells[this.actor] as number[])])
    if (kind === 'deliver' || kind === 'drop') this.carried.delete(`${a} ${b}`)
    if (kind === 'down') this.cells[node] = []
    if (kind === 'cell') {
      const bits = new DataView(new ArrayBuffer(8))
      bits.setBigUint64(0, (BigInt(a) << 32n) + BigInt(b))
      ;(this.cells[this.actor] as number[])[detail] = bits.getFloat64(0)
    }
    if (kind === 'judge') this.change(this.actor, node, detail >>> 4)
    if (kind === 'deliver') {
      const [sender, name] = [a, `${a} ${b % 0x40000000}`]
      const ticks = this.heard.get(this.kinds.get(name) as number) ?? this.nodes.map(() => null)
      ticks[sender] = this.tick
      this.heard.set(this.kinds.get(name) as number, ticks)
    }
    if (kind === 'send') {
      // The added value marks a message sent over a stream.
      this.kinds.set(`${this.actor} ${a % 0x40000000}`, detail % 8192)
      this.messages++
      this.bytes += c
    }
  }

  /** When the observer or the tick changes, evaluates the previous belief changes as a whole. */
  private judge(who: string): void {
    if (who !== '' && who === this.judging) return
    if (this.judging !== '') this.look(Number(this.judging.split(' ')[0]))
    this.judging = who
  }

  private look(tick: number): void {
    const now = this.isConverged()
    if (now && !this.converged) this.facts.push({ tick, what: 'agreed' })
    const last = this.facts.findLast(({ what }) => what === 'agreed')
    if (!now && this.converged && last) last.untilTick = tick
    this.converged = now
  }

  private fall(node: number, truth: Truth, reason: number): void {
    this.judge('')
    const isNew = this.truth[node] !== truth
    if (isNew) for (const silence of this.silences) if (silence.node === node) silence.endTick ??= this.tick
    this.truth[node] = truth
    this.reason[node] = reason
    if (truth === 'down') {
      this.beliefs[node]?.fill(UNKNOWN)
      this.stamps[node]?.fill(null)
      for (const verdict of this.verdicts) {
        if (verdict.observer === node) verdict.endTick ??= this.tick
        if (verdict.node === node) verdict.wasRight = true
      }
    }
    this.facts.push({ tick: this.tick, what: truth, node, reason })
    // An unchanged state is not reported again.
    this.reported[node] = new Set(this.stagesOf(node))
    if (isNew)
      this.silences.push({
        kind: truth === 'frozen' ? 'pause' : reason === 3 ? 'leave' : 'crash',
        isFinished: false,
        node,
        tick: this.tick,
        endTick: null,
        since: new Map(),
        opinions: [],
        noticed: [],
        lostSince: new Map(),
        lost: [],
        learned: this.learned.map((row) => row[node] as number),
      })
    this.tellAll(null)
    this.look(this.tick)
  }

  private rise(node: number, what: string): void {
    this.judge('')
    const silence = this.silences.findLast((one) => one.node === node && one.endTick === null)
    if (silence) silence.endTick = this.tick
    this.truth[node] = 'up'
    this.reported[node] = new Set()
    if (what !== 'up' || this.tick > 0) this.facts.push({ tick: this.tick, what, node })
    if (what === 'up') this.judging = `${this.tick} ${node}`
    this.watch()
    if (what !== 'up') this.look(this.tick)
  }

  private change(observer: number, subject: number, to: number): void {
    this.judge(`${this.tick} ${observer}`)
    const from = this.beliefs[observer]?.[subject] as number
    ;(this.beliefs[observer] as number[])[subject] = to
    this.noteVerdict(observer, subject, from, to)
    if (to === REMOVED) (this.stamps[observer] as (number | null)[])[subject] = null
    if (observer === subject || this.truth[observer] !== 'up') return
    const judged = { tick: this.tick, node: subject, observer, to }
    if (this.truth[subject] !== 'up') {
      if (to === LIVE && (this.converged || from === REMOVED))
        this.revivals.push({ ...judged, what: this.truth[subject] === 'down' ? 'revived' : 'revived-paused' })
      this.detections.push({ ...judged, after: this.facts.length })
      this.tellAll(judged)
      return
    }
    if (from === LIVE && to > LIVE) this.facts.push({ ...judged, what: 'false-alarm' })
    else if (isGone(to) && !isGone(from) && !this.reported[subject]?.has('declared')) {
      this.reported[subject]?.add('declared')
      this.facts.push({
        ...judged,
        what: 'wrongly-declared',
        isOutOfDate: this.isOutOfDate(observer, subject),
      })
    }
    if (from > LIVE && to === LIVE) {
      this.reported[subject]?.clear()
      this.facts.push({ ...judged, what: 'recovered' })
    }
  }

  /** Returns the detection stages that a node has reached. */
  private stagesOf(node: number): string[] {
    const opinions = this.opinionsOf(node)
    const all = opinions.reduce((sum, count) => sum + count, 0)
    const gone = (opinions[REMOVED] as number) + (opinions[DEAD] as number)
    const suspicions = all - (opinions[UNKNOWN] as number) - (opinions[LIVE] as number)
    return [
      ...(suspicions > 0 ? ['first-noticed'] : []),
      ...(gone > 0 ? ['declared'] : []),
      ...(suspicions > 0 && suspicions === all ? ['all-noticed'] : []),
      ...(gone > 0 && gone === all ? ['all-declared'] : []),
    ]
  }

  /** Reports the new stages of unresponsive nodes, given the latest belief changes, if any. */
  private tellAll(judged: Omit<Fact, 'what'> | null): void {
    for (const node of this.nodes) {
      if (this.truth[node] === 'up') continue
      const reported = this.reported[node] as Set<string>
      const fresh = this.stagesOf(node).filter((stage) => !reported.has(stage))
      for (const stage of fresh) reported.add(stage)
      const held = [0, 1, 2, 3, 4, 5].filter((belief) => (this.opinionsOf(node)[belief] as number) > 0)
      const to = held.length === 1 ? (held[0] as number) : null
      const [by, all] = [
        fresh.filter((one) => !one.startsWith('all')),
        fresh.filter((one) => one.startsWith('all')),
      ]
      if (judged !== null && by[0]) {
        const wrongly = this.truth[node] === 'frozen' && isGone(judged.to as number) && by[0] === 'declared'
        const isOutOfDate = wrongly && this.isOutOfDate(judged.observer as number, node)
        this.facts.push({ ...judged, what: wrongly ? 'wrongly-declared' : by[0], isOutOfDate })
      }
      if (all[0]) this.facts.push({ tick: this.tick, what: all[0], node, to })
    }
    this.watch()
  }

  /** Updates which observers suspect each unresponsive node. */
  private watch(): void {
    for (const silence of this.silences) {
      if (silence.endTick !== null || silence.isFinished) continue
      const { node, since, lostSince } = silence
      const note = (those: Map<number, number>, observer: number, thinksSo: boolean): void => {
        if (!thinksSo || observer === node) those.delete(observer)
        else if (this.truth[observer] === 'up' && !those.has(observer)) those.set(observer, this.tick)
      }
      for (const observer of this.nodes) {
        const belief = this.beliefs[observer]?.[node] as number
        note(since, observer, belief > LIVE)
        note(lostSince, observer, isGivenUp(belief))
      }
      const running = (those: Map<number, number>) =>
        [...those].filter(([observer]) => this.truth[observer] === 'up')
      silence.opinions = this.opinionsOf(node)
      silence.noticed = running(since)
      silence.lost = running(lostSince)
      silence.isFinished = silence.lost.length > 0 && !silence.opinions[LIVE] && !silence.opinions[SUSPECT]
      if (!silence.isFinished || silence.awaitedTick !== undefined) silence.awaitedTick = this.tick
    }
  }
}

export function isGivenUp(belief: number): boolean {
  return belief > LIVE && belief !== SUSPECT
}

function isGone(belief: number): boolean {
  return belief === REMOVED || belief === DEAD
}
