/** Shard worker entry point with only the Redis Cluster protocol. */
import { redis } from '../../../../protocols/redis.ts'
import { hostShard, singleProtocolRegistry } from '../shard-scope.ts'

declare const self: DedicatedWorkerGlobalScope

hostShard(self, singleProtocolRegistry(redis))
