/** The one rule for how the selection and the page's topic change. Read its result with `topicOf`. */

/** A member's stamp whose spread is being followed. */
export interface Followed {
  readonly member: number
  readonly stamp: number
  /** Follow the member's first stamp at or after this value. */
  readonly next?: true
  /** In a large cluster or a link: follow the member's first stamp after this round, whatever `stamp` is. */
  readonly round?: number
}

export const TOPIC_KINDS = ['member', 'network'] as const
export type TopicKind = (typeof TOPIC_KINDS)[number]

/** The fields of the view state that only this reducer writes. Links and files store them under these names. */
export interface TopicState {
  /** The node whose buttons and member list the panel shows. */
  readonly selected: number | null
  /** The member whose entry is highlighted in every list, if that is not the selected node. */
  readonly focus: number | null
  /** While an update is followed, it is the topic, whatever the other fields say. */
  readonly followed: Followed | null
  /** Whether the latest action concerned a member or the network. */
  readonly topic: TopicKind | null
}

/** What an action concerns. */
export type Target =
  | { readonly kind: 'member'; readonly member: number }
  | { readonly kind: 'network'; readonly running: readonly number[] }
  | { readonly kind: 'message' | 'call' }

export type TopicEvent =
  /** A node was selected, or deselected with null. */
  | { readonly type: 'select'; readonly node: number | null }
  /** A node was selected to see what it believes about a member, which stays the topic. */
  | { readonly type: 'inspect'; readonly node: number; readonly member: number }
  /** An update was chosen, or given up with null. */
  | { readonly type: 'follow'; readonly update: Followed | null }
  /** The page turned to a member without selecting it, for example to show one of its events. */
  | { readonly type: 'highlight'; readonly member: number }
  /** An action took effect, or a person went back to its evidence. */
  | { readonly type: 'act'; readonly target: Target }
  /** Undo or Redo returned to a step that was saved in this state. */
  | { readonly type: 'undo'; readonly saved: TopicState }
  /** A stored state was opened, such as a link's or a lesson's. The fields that it omits stay as they are. */
  | { readonly type: 'load'; readonly saved: Partial<TopicState> }

export function reduceTopic(state: TopicState, event: TopicEvent): TopicState {
  switch (event.type) {
    case 'select':
      return select(state, event.node)
    case 'inspect':
      return highlight({ ...state, selected: event.node }, event.member)
    case 'follow':
      if (event.update === null) return { ...state, followed: null }
      return {
        ...highlight(state, event.update.member),
        followed: event.update,
        topic: state.topic && 'member',
      }
    case 'highlight':
      return highlight(state, event.member)
    case 'act':
      return act(state, event.target)
    case 'undo': {
      const { selected, focus, followed, topic } = event.saved
      return { ...highlight(state, focus ?? selected), followed, topic }
    }
    case 'load':
      return topicStateOf({ ...state, ...event.saved })
  }
}

export function topicStateOf({ selected, focus, followed, topic }: TopicState): TopicState {
  return { selected, focus, followed, topic }
}

/**
 * Returns the member that the page is about; null if none has been singled out. Only the first `nodes` count, because
 * a node that was just added is not in the recording yet.
 */
export function explicitMember({ followed, focus, selected }: TopicState, nodes = Infinity): number | null {
  return [followed?.member, focus, selected].find((node) => typeof node === 'number' && node < nodes) ?? null
}

/** `focus` is stored only where it differs from the selected node. */
function highlight(state: TopicState, member: number | null): TopicState {
  return { ...state, focus: member === state.selected ? null : member }
}

/** Selecting a node turns to it. Deselecting it closes its panel, and changes nothing else. */
function select(state: TopicState, node: number | null): TopicState {
  if (node === state.selected) return state
  return highlight({ ...state, selected: node }, node ?? explicitMember(state))
}

function act(state: TopicState, target: Target): TopicState {
  switch (target.kind) {
    case 'call':
      // A call steers what is being watched, so it becomes the topic only if there is none.
      return state.followed || state.topic ? state : { ...state, topic: 'member' }
    case 'message':
      return { ...state, followed: null }
    case 'member':
      return { ...highlight(state, target.member), followed: null, topic: 'member' }
    case 'network': {
      // The entries for a member that has stopped say nothing about the network.
      const { running } = target
      const member = running.find((node) => node === explicitMember(state)) ?? running[0] ?? null
      const selected = running.find((node) => node === state.selected) ?? null
      return highlight({ ...state, selected, followed: null, topic: 'network' }, member)
    }
  }
}
