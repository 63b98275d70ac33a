/** Header, playback controls, dialog titles and times, in English. Loaded with the opening page. */
import { type Format, roundsToZero } from '../format.ts'
import { nodeName } from '../node-name.ts'

export const enShell = ({ number, plural, roughly, seconds }: Format) => {
  const nodes = (count: number): string => `${number(count)} ${plural(count, 'node', 'nodes')}`
  return {
    title: 'Gossip Playground',
    skip: 'Skip to the cluster',
    skipToContent: 'Skip to the content',
    pages: { playground: 'Playground', lessons: 'Lessons', experiments: 'Experiments' },
    nodes,
    beliefs: {
      live: 'alive',
      stale: 'stale',
      removed: 'removed',
      suspect: 'suspect',
      dead: 'dead',
      unknown: 'unknown',
      self: 'self',
    },
    ends: { killed: 'killed', crashed: 'crashed', left: 'left', quit: 'quit' },
    truth: {
      up: (sinceMs: number): string =>
        sinceMs === 0 ? 'up since the start' : `up since ${roughly(sinceMs)}`,
      ended: (how: string, agoMs: number): string =>
        roundsToZero(agoMs) ? `${how} just now` : `${how} ${roughly(agoMs)} ago`,
      absent: 'not joined yet',
      frozen: (forMs: number): string =>
        roundsToZero(forMs) ? 'paused just now' : `paused for ${roughly(forMs)}`,
    },
    header: {
      summary: (count: number, protocol: string, gossipMode: readonly string[]): string =>
        `${nodes(count)} · ${[protocol, ...gossipMode].join(', ')}`,
      seed: (seed: number): string => `random seed ${seed}`,
      change: 'Change settings',
      pages: 'Pages',
      share: 'Share',
      shareTitle: 'Copy a link to this run',
      language: 'Language',
      theme: 'Theme',
      themes: { system: 'System', light: 'Light', dark: 'Dark', projector: 'Projector' },
      present: 'Presentation mode',
      logs: 'Replay a cluster’s logs …',
      help: 'Help and keys',
      menu: 'Language, theme and help',
      addNode: 'Add a node',
      startOver: 'Start over',
      startOverTitle: 'Back to the default protocol, five healthy nodes and the guide. You can undo this.',
      sizes: 'Nodes',
      sizesLabel: 'Cluster size',
    },
    transport: {
      label: 'Playback',
      reset: 'Rewind',
      resetTitle: 'Rewind to round 0, keeping the faults and settings (R)',
      back: 'Back one round',
      backTitle: 'Back one round (←)',
      play: 'Play',
      pause: 'Pause',
      playTitle: 'Play or pause (Space)',
      step: 'Next round',
      stepTitle: 'Forward one round (→)',
      nextMessage: 'Next step',
      nextMessageTitle: 'To the next message or timeout (])',
      backMessage: 'Back one step',
      backMessageTitle: 'Back one step ([)',
      kill: (node: number): string => `Kill ${nodeName(node)}`,
      restart: (node: number): string => `Restart ${nodeName(node)}`,
      follow: 'Follow',
      speed: 'Speed',
      speedOf: (rounds: number): string => {
        const fraction = rounds === 0.25 ? '¼' : rounds === 0.5 ? '½' : number(rounds)
        return `${fraction} ${plural(Math.max(1, rounds), 'round', 'rounds')}/s`
      },
      fastest: 'full speed',
      reached: (rounds: number): string => `reaches ${number(rounds)} ${plural(rounds, 'round', 'rounds')}/s`,
      reachedTitle: (rounds: number): string =>
        `Speed: this browser reaches about ${number(rounds)} rounds/s with this cluster`,
      round: (round: number): string => `round ${number(round)}`,
      time: (ms: number): string => seconds(ms),
      onTheWay: (round: number): string => `to round ${number(round)} …`,
      replaying: (round: number, until: number): string => `computing ${number(round)} of ${number(until)}`,
      position: 'Position in the run',
      playing: { forward: 'Playing.', backward: 'Playing backward.' },
      positionOf: (round: number, ms: number): string => `round ${number(round)}, ${seconds(ms)}`,
      starting: (count: number): string => `starting ${nodes(count)} …`,
      ended: (node: number, how: string): string => `${nodeName(node)} ${how}`,
      endedMany: (count: number, how: string): string => `${nodes(count)} ${how}`,
      froze: (node: number): string => `${nodeName(node)} paused`,
      resumed: (node: number): string => `${nodeName(node)} resumed`,
      restarted: (node: number): string => `${nodeName(node)} restarted`,
      firstNoticed: (node: number, observer: number): string =>
        `${nodeName(observer)} presumes ${nodeName(node)} dead`,
      /** `belief` is what all believe, if it is the same. */
      allNoticed: (node: number, belief: string | null): string => {
        if (belief === 'suspect') return `all suspect ${nodeName(node)}`
        if (belief === null) return `none believes ${nodeName(node)} alive`
        return `all presume ${nodeName(node)} dead`
      },
      allNoticedMany: (count: number): string => `all presume ${nodes(count)} dead`,
      suspected: {
        one: (node: number): string => `${nodeName(node)} suspected`,
        many: (count: number): string => `${nodes(count)} suspected`,
        some: 'nodes suspected',
      },
      presumedDead: {
        one: (node: number): string => `${nodeName(node)} presumed dead`,
        many: (count: number): string => `${nodes(count)} presumed dead`,
        some: 'nodes presumed dead',
      },
      /** Several observers reach the same belief in one tick, before any other. */
      byFirst: (what: string, count: number): string => `${what} by the first ${number(count)}`,
      agreed: (ms: number): string => `converged at ${roughly(ms)}`,
      ways: 'More controls',
      recording: 'More controls; recording a video',
      computing: 'Computing …',
    },
    graph: {
      label: 'Graph of the cluster',
      tools: 'Arrange and zoom',
      zoomIn: 'Zoom in (I)',
      zoomOut: 'Show the whole cluster',
      node: (name: string, truth: string, opinions: readonly string[]): string =>
        opinions.length === 0
          ? `${name}, ${truth}`
          : `${name}, ${truth}; of the others, ${opinions.join(', ')}`,
      opinions: {
        live: (count: number): string =>
          `${number(count)} ${plural(count, 'believes', 'believe')} it is alive`,
        stale: (count: number): string =>
          `${number(count)} ${plural(count, 'believes', 'believe')} it is stale`,
        removed: (count: number): string => `${number(count)} ${plural(count, 'has', 'have')} removed it`,
        suspect: (count: number): string => `${number(count)} ${plural(count, 'suspects', 'suspect')} it`,
        dead: (count: number): string => `${number(count)} ${plural(count, 'has', 'have')} declared it dead`,
        unknown: (count: number): string => `${number(count)} ${plural(count, 'does', 'do')} not know it`,
      },
      signs: {
        ahead: (ms: number): string => (ms < 0 ? `−${roughly(-ms)}` : `+${roughly(ms)}`),
        every: (ticks: number): string => `${number(ticks)}×`,
        late: (ms: number): string => `${roughly(ms)} late`,
        clock: (ahead: string): string => `clock off by ${ahead}`,
        slow: (every: string): string => `slow, ${every}`,
        cutOff: (count: number): string => `cut off from ${nodes(count)}`,
      },
    },
    breaking: {
      anything: 'Break something',
      anythingTitle: 'All faults of nodes, links, messages and the whole cluster (X)',
    },
    dialogs: {
      settings: 'Settings',
      share: 'Share this run',
      help: 'Help',
      close: 'Close',
    },
    panel: {
      label: 'Details',
      larger: 'Show more details',
      smaller: 'Show fewer details',
    },
    news: {
      failed:
        'The cluster is not running. Check the connection and close other tabs with clusters, then try again. Your run is kept.',
    },
    dismiss: 'Dismiss',
    later: {
      loading: 'Loading …',
      failed: 'This part of the page could not be loaded.',
      again: 'Try again',
      threw: (error: string): string => `A part of the page failed to start (${error}). Your run is kept.`,
      notDownloaded: {
        feature: 'A part of the page could not be downloaded. Check the connection. Your run is kept.',
        language: 'That language could not be downloaded. Check the connection. Your run is kept.',
        cluster:
          'The code that runs the nodes could not be downloaded. Check the connection. Your run is kept.',
      },
    },
  }
}

/** Virtual time: rounds, with seconds beside them. `roundMs` is the length of one round. */
export const enTime = ({ number, plural, exactSeconds }: Format) => ({
  moment: (round: number, roundMs: number): string =>
    `round ${number(round)} (${exactSeconds(round * roundMs)})`,
  range: (from: number, until: number, roundMs: number): string =>
    `rounds ${number(from)} – ${number(until)} (${number((from * roundMs) / 1000)} – ${exactSeconds(until * roundMs)})`,
  duration: (rounds: number, roundMs: number): string =>
    `${number(rounds)} ${plural(rounds, 'round', 'rounds')} (${exactSeconds(rounds * roundMs)})`,
  /** A label on a time axis. The one at the origin names the unit. */
  axisLabel: (round: number, roundMs: number): string =>
    round === 0 ? 'round 0' : `${number(round)} (${exactSeconds(round * roundMs)})`,
  /** The title of an axis that is too narrow for seconds at each label. */
  axisTitle: (title: string, roundMs: number): string => `${title} (1 round = ${exactSeconds(roundMs)})`,
  /** The unit beside an input. */
  rounds: 'rounds',
})
