/**
 * The words that a quoted line may show: common ones in the logs of servers, kernels and runtimes. Leave out words that
 * are likely as a password, and list only stems, since endings such as -s, -ed and -ing are recognised.
 */
import { MESSAGES } from '../parsing/messages.ts'
import { ZONE_NAMES } from '../time/zones.ts'

const GRAMMAR = `about above after again against ago all almost already also although always am an and another any anymore are
  around as at away back be because been before behind being below between both but by can cannot could couldn currently
  did didn do does doesn don down due during each either else enough even ever every far few first for from further had
  has have he here how however if immediately in inside instead into is isn it its itself just last later least less
  likely ll many may maybe might more most much must myself near neither never next no nobody non none nor not nothing
  now of off on once one only onto or other otherwise our out outside over own per please previous prior probably re
  same second seem self several should since so some soon still such than that the their theirs them then there these
  they third this those though three through to too two under unless until up upon us ve very via was wasn we were what
  when where whether which while who whose why will with within without won would yes yet you your zero`

const TIME = `jan feb mar apr jun jul aug sep oct nov dec mon tue wed thu fri sat sun utc gmt pm ns ms sec secs min millis
  nanos micros millisecond nanosecond microsecond minute hour day week date time timestamp ts realtime monotonic
  kb mb gb tb kib mib gib byte bit percent`

const LEVELS = `trace debug dbg info inf notice warn warning wrn err error crit critical severe fatal panic alert emerg`

const ACTIONS = `abandon abort accept access acknowledge acquire activate add adjust advertise agree allocate allow announce
  answer append apply arrive ask assign assume attach attempt authenticate authorize avoid await balance became become
  began begin bind block boot bootstrap bound break bring broadcast broke broken build built bye cancel catch caught
  cause change check choose claim clean clear close collect come commit compact compare complete compress configure
  confirm conflict connect consider consume contact contain continue convict copy corrupt count crash create decide
  decode decommission decrease decrypt degrade delay delegate delete deliver demote deny deploy deregister destroy detach
  detect dial die disable discard disconnect discover dispatch distribute done download drain drift drop dump elect emit
  enable encode encounter encrypt end enforce enqueue ensure enter establish evacuate evict exceed exchange execute
  exhaust exist exit expect expire fail fall fence fetch fill find finish fit fix flap flood flush follow force forget
  fork forward found freeze froze frozen gave generate get give given go goes gone got grant grow halt handle handshake
  hang happen hear held hit hold hung ignore increase indicate init initialize initiate insert install interrupt
  invalidate invoke issue join keep kept kill know known lack lag launch learn leave left limit list listen load lock log
  look lose lost make manage map mark match measure merge migrate miss modify monitor mount move need notify observe
  obtain occur open overflow overload override parse pass pause perform persist pick ping poll pong preempt prepare
  prevent probe proceed process produce promote propose provide prune publish pull purge push put quarantine query quit
  raise ran reach read reap rebalance reboot rebuild receive reclaim reconcile reconfigure reconnect record recover
  redirect reduce refresh refuse refute register reject rejoin release reload remain remove rename renew repair repeat
  replace replay replicate reply report request require reserve reset resize resolve respond restart restore resume
  resync retransmit retrieve retry return revoke rewrite roll rotate run sacrifice said save saw say scale scan schedule
  scrape see seen select send sent serve set settle shrink shut skip sleep spawn spend spent split stall start starve
  stay step stop store stream stuck submit subscribe succeed suggest support suppress suspect suspend swap sweep switch
  sync synchronize take taken tell terminate throttle throw thrown took track transfer trigger truncate try tune turn
  unblock unload unmount unregister update upgrade upload use validate verify vote wait wake want watch went win work
  write written wrote yield`

const QUALITIES = `abnormal active actual alive async asynchronous automatic available average avg bad bidirectional big busy cold
  compatible concurrent consecutive consistent current dead default different direct dirty double duplicate early
  eligible empty excessive explicit external extra false fast final free fresh full good graceful hard healthy heavy high
  huge idle illegal inactive inbound incoming incompatible incomplete inconsistent incorrect indirect initial
  insufficient intermittent internal invalid large late live local long low main major malformed manual max maximum
  minimum minor misconfigured mixed multi multiple mutual native necessary negative new nil normal null offline ok old
  online optional original outbound outdated outgoing outstanding overdue parallel partial past pending periodic
  permanent physical possible possibly present primary prod production quiet random raw reachable ready recent remote
  responsive safe secondary short silent single slow small soft stable stale successful sudden temporary total
  transient true unable unauthorized unavailable uncaught undefined unexpected unhandled unhealthy unknown unreachable
  unrecoverable unresponsive unstable unsuccessful unsupported usable valid verbose virtual weak wrong young`

const THINGS = `ack action activity actor adapter addr address admin age agent allocation allocator amount anti api app application
  archive argument arp array assertion attribute auth authentication authorization autopilot backend background backlog
  backoff backpressure backtrace backup bandwidth barrier base batch beat body bootstrapper box bridge broker bucket
  buffer bug bus cache call callback caller candidate capacity carrier case catalog cert certificate channel checkpoint
  checksum child chunk circuit class cleanup client clock clocksource cluster cmd code collection collector column com
  command commitlog communication compaction compactor completion component compression condition conf config
  configuration confirmation congestion conn connection connectivity consensus constraint container content contention
  context control controller coordinate coordinator core counter coverage cpu credential cycle daemon data database
  datacenter db dc deadline deadlock decision degradation deletion delta dependency deployment depth desc description
  descriptor dest destination detail detection detector dev device digest dir directory disconnection discovery disk
  dispatcher distributor dns domain driver dst duration duties east effect elapsed election encryption endpoint engine
  entropy entry env environment eof epoch errno etc evacuation event eviction exception exec execution executor factor
  failover failure fallback family fault fd feature field file filesystem filter firewall flag follower format frame
  frontend fs fsync func function future garbage gate gateway gc gen generation goroutine gossip gossiper group handler
  handoff hardware hash head header health heap heartbeat hint history home hook hop host hostname humongous hypervisor
  id image incarnation index inet ingester input inspector instance instruction interface interval io ip ipc item job
  journal keepalive kernel key keyring keyspace label lan lang latency layer leader leadership lease length level lib
  library lifecycle line link listener liveness localhost location lockup logger login lookup loop loss machine
  maintenance majority manager marker master mbps media mem member membership memory memtable message messaging meta
  metadata metaspace method metric migration mine minority mismatch mode module msg mutation name namespace neighbor
  neighbour net network nic node north num number object offset oom op operation operator opt option order org origin
  os outage output overcommit overhead owner packet page parameter parent part partition password path payload peer
  performance period permission permit phase phi pid pipe pipeline plugin pod point pointer policy pool port position
  power pressure priority problem proc profile program progress promotion protocol provider proxy querier queue quorum
  quota rack range rate reachability reactor reader readiness reason receiver recovery region registration registry
  relay removal replacement replica replication resolution resolver resource response rest result revision ring role
  rollback root round route router routine rpc rss rtt rule runner runtime rx safepoint sandbox scheduler schema scope
  score script search sector security seed segfault segment segmentation sender sequence server service session
  setting setup shard shutdown side signal size skew slave slot snapshot socket source south space speed spike src
  stack stage standby startup starvation stat state statement statistic status stderr stdout storage strategy string
  subnet success summary supervisor survivor suspicion svc sys syscall system table tag tail target task tenant term
  termination text thread threshold throughput tick timeout timer tmp token tombstone topic topology traffic transaction
  transition transmit transport tx type uid unit uptime url usage user usr util value var version vm volume voter wan
  watchdog watermark web west window worker workload writer zone`

const TECHNOLOGY = `acl acpi akka alertmanager anon aof apache artery aws bgsave cassandra cgroup chrony chronyd cms cni compose conntrack
  consul containerd coredns cortex cql cri cron dhclient dhcp docker dockerd dskit ebs econnrefused econnreset eden
  ehostunreach emfile enomem enospc epipe etcd etimedout gettime gms grafana grpc hashicorp http https icmp iptables
  jar java jdk jemalloc jmx json jvm kafka kube kubectl kubelet kubernetes linux loki memberlist memcg mimir mtu mysql
  netdev multiorg netty nf ngalert nginx nmi nodetool nomad ntp ntpd par pekko pfail posix postgres prometheus psync raft ram rcu
  rdb redis rmi sbr scylla seastar sendto sentinel serf sigabrt sigcont sighup sigint sigkill sigsegv sigstop sigterm sql
  ssh sshd ssl sstable strm swarm syn sysctl syslog systemd tcp tempo thp timesyncd tls udp ufw valkey vault wal xfs
  yaml yamux yml zgc zookeeper ec2 ext4 g1 ipv4 ipv6 k8s s3 tcp4 tcp6 udp4 udp6 x509`

const TEMPLATES = MESSAGES.flatMap(([, rows]) => rows.map(([template]) => template))

const WORDS: ReadonlySet<string> = new Set(
  [GRAMMAR, TIME, LEVELS, ACTIONS, QUALITIES, THINGS, TECHNOLOGY, ...TEMPLATES, ...ZONE_NAMES]
    .join(' ')
    .toLowerCase()
    .match(/[a-z][a-z\d]+/g),
)

/** An ending, and what the stem may end in instead. */
const ENDINGS: readonly (readonly [RegExp, string])[] = [
  [/(?:s|es|ed|ing|er|ly)$/, ''],
  [/(?:es|ed|ing|er|ion)$/, 'e'],
  [/(?:ies|ied|ily)$/, 'y'],
  [/(.)\1(?:ed|ing)$/, '$1'],
]

export function isCommonWord(word: string): boolean {
  const lower = word.toLowerCase()
  return WORDS.has(lower) || ENDINGS.some(([ending, rest]) => WORDS.has(lower.replace(ending, rest)))
}
