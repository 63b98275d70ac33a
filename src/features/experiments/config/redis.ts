/** Tells Redis Cluster from Valkey, and from deployments that are no cluster. */
import { OFF_BY_DEFAULT, PLACEHOLDER } from './clean.ts'

const CLUSTER =
  /cluster[_-]enabled\W{1,20}(yes|true)\b|\bkind: (Redis|Valkey)Cluster\b|\b(REDIS|VALKEY)_NODES\b|-cli --cluster\b|^(redis|valkey)-cluster:$/im
/** The ways in which charts and operators choose another mode. */
const OTHER_MODE =
  /\bsentinel:\s+enabled: true|\bkind: Redis(Sentinel|Failover|Replication)\b|^architecture: "?(replication|standalone)\b/im
/** A Sentinel, or a server with `replicaof`, which cluster mode forbids. */
const OTHER_PROCESS =
  /\bsentinel (monitor|myid)\b|--sentinel\b|(^[ \t]*|--)(replicaof|slaveof)(?!\W+no\W+one\b)["', ]/im
/** The server with the timeout also reads a file that is not in the text. */
const OTHER_FILE = /^[ \t]*include |\.conf\b(.|\n(?=[ \t]*-)){0,200}--cluster-node-timeout/m
const VARIABLE_MODE = new RegExp(`cluster[_-]enabled\\W{1,20}(?!${OFF_BY_DEFAULT})${PLACEHOLDER}`, 'i')
/** A file that is included later may switch it on again. */
const SWITCHED_OFF = /cluster[_-]enabled\W{1,20}no\b/i
/** These may also belong to a Sentinel that is disabled, or to another chart. */
const HINT =
  /down[_-]?after[_-]?milliseconds|\b(redis|valkey)[_-]sentinel|\barchitecture: "?(replication|standalone)\b/i

export function lacksClusterMode(code: string, hasTimeout: boolean): boolean {
  if (CLUSTER.test(code)) return false
  const off = code.search(SWITCHED_OFF)
  if (off >= 0 && !/^[ \t]*include /m.test(code.slice(off))) return true
  // A variable or another file may switch cluster mode on, and those processes may be other servers.
  const mayBeCluster = VARIABLE_MODE.test(code) || (hasTimeout && OTHER_FILE.test(code))
  if (OTHER_PROCESS.test(code) && !mayBeCluster) return true
  return OTHER_MODE.test(code) || (!hasTimeout && HINT.test(code))
}

/** The stock valkey.conf may name it only in its heading, which is a comment. */
export function namesValkey(code: string, original: string): boolean {
  return /valkey/i.test(code) || original.startsWith('# Valkey configuration')
}
