/** A call of the run, followed line by line beside the page. */
export type { FollowedInvocation } from '../code/follow.ts'
export type { FollowedCall } from '../fleet/follow/follow-thread.ts'
export { type Follower, startFollower } from '../fleet/follow/follower.ts'
