/** Re-exports the engine's line-by-line script stepping for the views, which may not import the engine. */

export type { FollowedCall } from '../sim/engine/workers/follow/follow-thread.ts'
export { type Follower, startFollower } from '../sim/engine/workers/follow/follower.ts'
export type { ReplayedCall } from '../sim/script/replay-call.ts'
