/** Re-exports the engine's line-by-line script stepping for the views, which may not import the engine. */

export type { ReplayedCall } from '../code/follow.ts'
export type { FollowedCall } from '../fleet/follow/follow-thread.ts'
export { type Follower, startFollower } from '../fleet/follow/follower.ts'
