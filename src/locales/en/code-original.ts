/** What the page says of the original system, in English. The first screen does not need it, so `en.ts` leaves it out. */

export const enOriginal = {
  heading: 'The original system',
  source:
    'The playground is based on a short article, “Implementing the gossip protocol in Go”. Its code is only a sketch. These settings come closest to it:',
  rules: (timeout: string): string[] => [
    '`Gossip` sends a node’s member list to one random member. Here, every node does that once a round.',
    '`Receive` keeps the newer timestamps, although the article has no rule for merging. It calls `UpdateMemberList`, which sends the list to every member. In the article, that never ends. Here, a node does it only if it has learned something (relay).',
    `\`selectRandomNode\` is meant to delete entries that are over 5 s old. Here, a timer does that after ${timeout}.`,
    'The article does not say how a node finds the others. Here, it knows a few seed nodes, and goes on calling them even after it has removed them.',
  ],
  limit: (nodes: number): string => `Relay takes so many messages that it runs with at most ${nodes} nodes.`,
  showCode: 'Show the playground’s version of the code',
  /** What a presentation has room for. */
  functions: {
    heading: 'The article’s functions',
    purposes: {
      Gossip: 'Sends the list to a random member.',
      Receive: 'Stores what arrives, and calls UpdateMemberList.',
      UpdateMemberList: 'Sends the list to every member.',
      selectRandomNode: 'Is meant to delete expired entries, and picks one of the rest.',
    },
  },
  /** The Code view's notes. */
  comparison: {
    source:
      'The playground implements a short Chinese article, “Implementing the gossip protocol in Go”. Its code is a sketch that does not compile.',
    there: 'Original:',
    here: 'Here:',
    run: 'Run the original’s rule on 5 nodes',
    notes: {
      variables: {
        there:
          'A node has an id, an address, a port and a member list, which holds the time when each member was last active, in seconds.',
        here: 'Times are in milliseconds. `beliefs` and `alarm` are added, so that you can see when a timeout expires.',
      },
      start: {
        there: 'Nothing says how a node learns its first member.',
        here: 'A node lists itself and knows a few seed nodes to call.',
      },
      onRound: {
        there: 'Nothing calls `Gossip`, and nothing writes a timestamp.',
        here: 'Both happen once a round. Otherwise every entry would expire.',
      },
      onAlarm: {
        there: 'There is one timeout of 5 s, checked in `selectRandomNode`. An entry is alive or deleted.',
        here: 'An entry is stale after T_fail and removed after T_cleanup. The original system makes the two equal, so an entry is removed at once.',
      },
      onMessage: {
        there:
          'Every `Receive` calls `UpdateMemberList`, so each message causes one to every member. It never ends.',
        here: 'A node waits for its next round. With relay it tells everyone at once, but only if it has learned something.',
      },
      Gossip: {
        there: 'Sends the whole list to one random member.',
        here: '`fanout` sets how many, so that you can compare.',
      },
      UpdateMemberList: {
        there: 'Sends the list to every member that the node knows.',
        here: 'Only broadcast and relay use it, because it takes so many messages.',
      },
      Call: {
        there:
          'A placeholder for opening an RPC connection. The reply is never filled in or read, so this is push.',
        here: 'Sends over the simulated network. Pull and push–pull are added for comparison.',
      },
      Receive: {
        there:
          'The article says that the received information is stored, but gives no rule for merging two lists.',
        here: 'The newer timestamp wins. An expired one is ignored, or it would bring a failed member back.',
      },
      selectRandomNode: {
        there:
          'Means to delete expired entries and pick one of the rest, but deletes by the timestamp instead of the id.',
        here: 'It only picks. `onAlarm` removes entries, by id.',
      },
      callable: {
        there: '`selectRandomNode` may pick the node itself, and crashes if no entry is alive.',
        here: 'A node never calls itself. Besides the live members, it calls the seed nodes that are not in its list, even those that it has removed. That lets a split cluster reunite.',
      },
      FindNodeByID: {
        there: 'A placeholder for looking up a member.',
        here: 'An id needs no address, so this only says whether the member can be called.',
      },
      liveMembers: {
        there: 'The whole list is sent.',
        here: 'Stale entries are left out, because they are no evidence that a member is alive.',
      },
      extraPartners: {
        there: 'The one partner is always a member that the node believes alive.',
        here: 'Once a node has joined, it calls a live member for each seed node that it retries. Otherwise dead seed nodes would take the place of its gossip.',
      },
    },
  },
}
