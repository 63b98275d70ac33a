/**
 * The messages that each system logs about its members. A template is a regular expression with placeholders.
 * The first row that matches wins.
 */
import type { LoggedBelief, LoggedDetail, LoggedSignal, LoggedSystem } from '../../../sim/trace/incident.ts'

/** The kinds of line that identify the writer or the pool. They are used by attribute.ts, and give no event. */
export type Fact =
  /** `{self}` is the writer's name. */
  | 'name'
  /** `{self}` is a name that the writer changes at each start, so it does not apply to earlier lines. */
  | 'new-name'
  /** `{own}` is another name of the writer, which matters only for telling which member it is. */
  | 'alias'
  /** An agent starts, and the next member to join is the agent itself. */
  | 'banner'
  /** `{subject}` is a Consul datacenter, the suffix of names in the WAN pool. */
  | 'datacenter'

export type MessageKind = LoggedBelief | LoggedSignal | Fact

export const isFact = (kind: MessageKind): kind is Fact =>
  ['name', 'new-name', 'alias', 'banner', 'datacenter'].includes(kind)

interface Options {
  /** Lines without this text are skipped before the pattern is tried. The default is the template's beginning. */
  readonly keyword?: string
  /** The role that the line's writer has in the event. */
  readonly writerIs?: 'subject' | 'accuser'
  /** A second event that the line gives. */
  readonly also?: LoggedSignal
  readonly detail?: LoggedDetail
}

export type Row = readonly [template: string, kind: MessageKind, options?: Options]

const ON_WRITER = { writerIs: 'subject' } as const

const AT_START = { ...ON_WRITER, also: 'started' } as const

const MEMBERLIST: readonly Row[] = [
  ['Suspect {subject} has failed', 'suspect'],
  // A confirmation is an accusation by a peer that the line does not name.
  [
    'Marking {subject} as failed, suspect timeout reached \\([1-9]',
    'dead',
    { keyword: ' as failed, ', also: 'accused' },
  ],
  ['Marking {subject} as failed, suspect timeout', 'dead', { keyword: ' as failed, ' }],
  ['Refuting a suspect message(?: \\(from: {accuser}\\))?', 'accused', ON_WRITER],
  [
    'Refuting a dead message(?: \\(from: {accuser}\\))?',
    'accused',
    { ...ON_WRITER, detail: 'declared-dead' },
  ],
  ["Refuting an alive message(?: for '{self}')?", 'conflict', ON_WRITER],
  ['Failed (?:UDP )?ping: {subject} \\(timeout', 'probe-failed', { keyword: ' ping: ' }],
  ['Was able to (?:connect to|reach) {subject} (?:over TCP|but other probes|via TCP)', 'tcp-only'],
  ['Failed (?:TCP )?fallback (?:TCP )?ping', 'tcp-failed', { keyword: 'fallback ' }],
  // Errors about a closed network connection are skipped, because a normal shutdown causes them.
  ['Failed to send (?:indirect )?(?:UDP )?(?:ping|compound ping|gossip)(?!{…}closed network)', 'send-failed'],
  ['WriteTo failed', 'send-failed'],
  // These texts are matched without a prefix, because they end several messages, about packets, streams and joins.
  ['No installed keys could decrypt', 'rejected'],
  ['Remote state is encrypted and encryption is not', 'rejected'],
  ['Encryption is configured but remote state is not', 'rejected'],
  ['Push/Pull with {subject} failed: {…}(?:dial tcp|timeout|timed out|connection reset)', 'tcp-failed'],
  ["Got ping for unexpected node '?{subject}'? from={loopback}", 'conflict', { detail: 'loopback' }],
  ["Got ping for unexpected node '?{subject}'?{end}", 'conflict'],
  ['Conflicting address for {subject}\\. Mine', 'conflict'],
  ['Updating address for left or failed node {subject} from', 'started'],
  ['Rejected node {subject} \\(', 'rejected'],
  ['Rejected IP update from {…}for node {subject}: ', 'rejected'],
  ["[Ii]gnoring (?:an )?alive message for '{subject}'", 'rejected', { keyword: 'alive message for' }],
  ['Decrypt packet failed', 'rejected'],
  ['discarding (?:packet|stream) with unacceptable label', 'rejected', { keyword: 'unacceptable label' }],
  ['Compound request had \\d{1,9} truncated', 'rejected'],
  ['Got invalid checksum for UDP packet', 'rejected'],
  ['handler queue full', 'overloaded'],
  ['Too many pending push/pull requests', 'overloaded'],
  // Any other network error shows the writer's address.
  ['memberlist: {…}(?:read|write) (?:tcp|udp) \\S{1,60}->', 'alias', { keyword: '->' }],
]

const ALREADY_DEAD = { detail: 'already-dead' } as const
const SERF: readonly Row[] = [
  // A name may have spaces, so the first pattern ends it at the address. The second is for lines whose address is
  // redacted.
  ['EventMemberJoin: {subject} (?={ip}){alias}', 'live'],
  ['EventMemberJoin: {subject}{end}(?: {alias})?', 'live'],
  ['EventMemberFailed: {subject} (?={ip}){alias}', 'dead'],
  ['EventMemberFailed: {subject}{end}(?: {alias})?', 'dead'],
  ['EventMemberLeave(?: \\(forced\\))?: {subject} {ip}', 'left'],
  ['EventMemberLeave(?: \\(forced\\))?: {subject}{end}', 'left'],
  ['EventMemberReap \\(forced\\): {subject} {ip}', 'removed'],
  ['EventMemberReap: {subject}(?: {ip}|$)', 'removed'],
  ['EventMemberReap(?: \\(forced\\))?: {subject}{end}', 'removed'],
  // Serf reconnects only to the members that it holds failed.
  ['serf: attempting reconnect to {subject} \\[?[\\da-f.:]{2,45}\\]?:\\d', 'dead', ALREADY_DEAD],
  ['serf: attempting reconnect to {subject}{end}', 'dead', ALREADY_DEAD],
  ['Attempting re-join to previously known node', 'started', ON_WRITER],
  ['Re-joined to previously known node', 'started', ON_WRITER],
  ['serf: \\w{1,12} queue depth', 'overloaded', { keyword: ' queue depth' }],
  ['Shutdown without a Leave', 'stopped', ON_WRITER],
  ["Name conflict for '{subject}'", 'conflict'],
  ['Node name conflicts with another node', 'conflict', ON_WRITER],
  ['minority in name conflict resolution', 'conflict', { ...ON_WRITER, detail: 'outvoted' }],
  ['Serf agent starting', 'banner'],
  ['Starting (?:Serf|Consul|Nomad) agent\\.', 'banner', { keyword: ' agent...' }],
  ['Node name: [\'"]{self}[\'"]', 'name'],
]

const BY_LEADER = { detail: 'restated' } as const
const CONSUL: readonly Row[] = [
  ["member '{subject}' failed, marking health", 'dead', BY_LEADER],
  ["member '{subject}' joined, marking health", 'live', BY_LEADER],
  ["member '{subject}' left, deregistering", 'left', BY_LEADER],
  ["member '{subject}' reaped, deregistering", 'removed'],
  ['member failed, marking health critical{…} member={"subject"}', 'dead', BY_LEADER],
  ['member joined, marking health alive{…} member={"subject"}', 'live', BY_LEADER],
  ['deregistering member{…} member={"subject"} {…}reason=left', 'left', BY_LEADER],
  ['deregistering member{…} member={"subject"} {…}reason=reaped', 'removed'],
  ['\\(DC: {subject}\\)', 'datacenter', { keyword: '(DC: ' }],
  ["Datacenter: '{subject}'", 'datacenter'],
]

const LOKI: readonly Row[] = [
  ['Using memberlist cluster label and node name{…} node={"self"}', 'new-name', AT_START],
  ['Using memberlist cluster node name{…} name={"self"}', 'new-name', AT_START],
]

/** Alertmanager's "peer left" and "peer rejoined" are not read, because they only repeat these lines. */
const ALERTMANAGER: readonly Row[] = [
  ['NotifyJoin{…} node={"subject"}', 'live'],
  ['NotifyLeave{…} node={"subject"}', 'dead'],
  ['Starting Alertmanager', 'banner'],
]

const CHANGE = { keyword: ' change state ' }
const SWARM: readonly Row[] = [
  ['Node {subject} change state \\w{1,12} --> NodeFailed', 'dead', CHANGE],
  ['Node {subject} change state \\w{1,12} --> NodeActive', 'live', CHANGE],
  ['Node {subject} change state \\w{1,12} --> NodeLeft', 'left', CHANGE],
  ['(?:\\({own}\\): )?Node join event for {subject}/{alias}?', 'live', { keyword: 'Node join event' }],
  ['NetworkDB stats [^\\s(]{1,253}\\({own}\\)', 'alias'],
  ['will use memberlist nodeID:{self} ', 'new-name'],
]

const REDIS: readonly Row[] = [
  ["Node configuration loaded, I'm {self}(?<=[0-9a-f]{40}){end}", 'name', AT_START],
  ["I'm {self}(?<=[0-9a-f]{40}){end}", 'name', { keyword: " I'm " }],
  ['NODE {subject}{(alias)} possibly failing', 'suspect', { keyword: 'possibly failing' }],
  [
    'Node {accuser}{(name)} reported node {subject}{(alias)} as not reachable',
    'accused',
    { keyword: ' reported node ' },
  ],
  ['Marking node {subject}{(alias)} as failing', 'dead', { keyword: ' as failing' }],
  // An id has 40 digits. A shorter one was cut off or wrapped, and would count as another member.
  [
    'FAIL message received from {accuser}{(name)} about (?![0-9a-f]{1,39}(?:$| [0-9a-f])){subject}{end}{(alias)}',
    'dead',
  ],
  ['Clear FAIL state for node {subject}{(alias)}:', 'live'],
  ['Connection with Node {subject}{(alias)} at {…} failed', 'tcp-failed'],
  ['Cluster state changed: fail', 'cluster-down'],
  ['Cluster state changed: ok', 'cluster-up'],
  ['Failover election won', 'promoted', ON_WRITER],
  ['Taking over the (?:master|primary)', 'promoted', ON_WRITER],
  ['Configuration change detected\\. Reconfiguring myself as a (?:replica|slave)', 'demoted', ON_WRITER],
  ['User requested shutdown', 'stopped', ON_WRITER],
]

const CASSANDRA: readonly Row[] = [
  ['InetAddress {subject} is now DOWN, status = shutdown', 'dead', { also: 'stopped' }],
  ['InetAddress {subject} is now DOWN, status = LEFT', 'left'],
  ['InetAddress {subject} is now DOWN, status = remov', 'removed'],
  ['InetAddress {subject} is now (?:DOWN|dead)', 'dead'],
  ['InetAddress {subject} is now UP', 'live'],
  ['Node {subject} has restarted, now UP', 'started', { keyword: ' has restarted, ' }],
  ['Node {subject} is now part of the cluster', 'started', { keyword: ' is now part of ' }],
  ['Node {subject} state jump to shutdown', 'stopped', { keyword: ' jump to shutdown' }],
  ['FatClient {subject} has been silent', 'removed'],
  ['Convicting {subject} with status {…}alive true', 'accused', { writerIs: 'accuser' }],
  ['Not marking nodes down due to local pause of {ms} > \\d{1,12} \\(milliseconds\\)', 'paused'],
  ['Not marking nodes down due to local pause of {ns}', 'paused'],
  ['Gossip stage has \\d{1,12} pending tasks', 'overloaded'],
  ['Announcing shutdown', 'stopped', ON_WRITER],
  // `nodetool enablegossip` brings the writer back without a restart.
  ['Starting gossip by operator request', 'started', { ...ON_WRITER, detail: 'restated' }],
  ['Announcing that I have left the ring', 'stopped', ON_WRITER],
  ['Removing tokens \\[[-\\d, ]{0,9000}\\] for {subject}{end}', 'left'],
  ['Cassandra version: ', 'banner'],
  ['Loading persisted ring state', 'banner'],
  // Before 4.0, members are named without their port.
  ['Starting Messaging Service on (?!/0\\.0\\.0\\.0){self}:\\d{1,5}\\b', 'name', AT_START],
  ['Listening on address: \\((?!/0\\.0\\.0\\.0){self}\\), nic', 'name', AT_START],
  ['Starting Messaging Service on ', 'started', ON_WRITER],
  ['Listening on address: {…}, nic', 'started', ON_WRITER],
]

const SCYLLA: readonly Row[] = [
  ['Send echo to node {subject}, status = failed', 'probe-failed'],
  ['Mark node {subject} as DOWN', 'dead'],
  ['Removed endpoint {subject}{end}', 'removed'],
]

const MARKING = { keyword: 'Marking ' }
const DOWNED = { ...ON_WRITER, also: 'accused', detail: 'declared-dead' } as const
const AKKA: readonly Row[] = [
  ['Marking node(?:\\(s\\))? as UNREACHABLE {members}', 'suspect', MARKING],
  ['Marking node(?:\\(s\\))? as REACHABLE {members}', 'live', MARKING],
  ['Marking exiting node(?:\\(s\\))? as UNREACHABLE {members}', 'left', MARKING],
  // A terminated node is unreachable for good, but it stays a member until it is downed.
  ['Marking node as TERMINATED {members}', 'suspect', MARKING],
  ['Marking (?:unreachable )?node \\[{subject}\\] as \\[Down\\]', 'dead', MARKING],
  ['Leader is moving node \\[{subject}\\] to \\[(?:Weakly)?Up\\]', 'live'],
  ['Leader is moving node \\[{subject}\\] to \\[Exiting\\]', 'leaving'],
  ['Marked address \\[{subject}\\] as \\[Leaving\\]', 'leaving'],
  ['Leader is removing (?:unreachable|confirmed Exiting|exiting) node {members}', 'removed'],
  ['Leader can currently not perform its duties, reachability status: {links}', 'accused'],
  ['Node \\[{subject}\\] is JOINING', 'started', { keyword: ' is JOINING' }],
  ['Cluster Node {…}Welcome from \\[', 'started', { ...ON_WRITER, keyword: 'Welcome from ' }],
  ['New incarnation of existing member {members}', 'started'],
  ['Received gossip where this member has been downed', 'stopped', DOWNED],
  ['Node has been marked as DOWN', 'stopped', DOWNED],
  ['Scheduled sending of heartbeat was delayed\\. Previous heartbeat was sent \\[{ms}\\]', 'paused'],
  ['heartbeat interval is growing too large for address {subject}: \\d', 'late-reply'],
  [
    'SBR (?:took decision \\w{1,40} and )?is downing {members}',
    'accused',
    { writerIs: 'accuser', detail: 'declared-dead' },
  ],
]

/** The tables of messages, each under the most general system that writes them. */
export const MESSAGES: readonly (readonly [LoggedSystem, readonly Row[]])[] = [
  ['memberlist', MEMBERLIST],
  ['serf', SERF],
  ['consul', CONSUL],
  ['loki', LOKI],
  ['alertmanager', ALERTMANAGER],
  ['swarm', SWARM],
  ['redis', REDIS],
  ['cassandra', CASSANDRA],
  ['scylla', SCYLLA],
  ['akka', AKKA],
]
