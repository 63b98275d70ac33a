/** The lab, in which a student writes a protocol test by test, in English. Backticks enclose code. */
export const enLab = {
  heading: 'Lab: write your own gossip',
  title: 'Lab',
  lead: 'Nine tests lead to a protocol that survives crashes, partitions and wrong clocks. Run them, fix the first that fails, and repeat.',
  openEditor: 'Open the editor',
  done: 'Your protocol passes every test. To hand it in, press “Save .js” in the editor.',
  lesson: (title: string): string => `Lesson ${title}`,
  withoutFaults: 'Run without the test’s faults',
  symptomGoal: 'This bug must be gone, and no other may appear.',
  /** In English, the lab's tests have the names that `grade` gives them. */
  names: {
    symptom: 'this bug',
    join: 'join',
    accuracy: 'accuracy',
    crash: 'crash',
    crashes: 'crashes',
    loss: 'loss',
    restart: 'restart',
    partition: 'partition',
    clocks: 'clocks',
    scale: 'scale',
  },
  tests: {
    join: {
      goal: 'Every node must learn of every other, even if the first messages are lost.',
      hint: 'Merge each list that arrives into `memberList`: add the members that you lack, and keep the newer of two entries. While a node knows nobody, it must keep calling its `seeds`. If it drops a running member, check your timeout.',
    },
    accuracy: {
      goal: 'While nothing fails, nodes must hardly ever give up on each other.',
      hint: 'Random gossip can take a few seconds to bring an update, so the timeout must be longer than that. Also check that an older entry never replaces a newer one.',
    },
    crash: {
      goal: 'Whichever node crashes, the others must drop it for good within 25 s and keep each other, even if the latency is uneven.',
      hint: 'A dead node’s entry stops changing. Each round, `delete` the entries that are older than a timeout of a few seconds. If one comes back, it is a zombie: another node still gossips it, or a slow message still carries it. Remember the newest value that you have seen for each member, even a deleted one, and accept only a newer one.',
    },
    crashes: {
      goal: 'When three nodes crash together, the survivors must drop them and keep each other.',
      hint: 'The seeds can crash too, and so can both neighbours on a ring. Choose among all the members that you know. Messages to the dead are wasted, so allow for slower updates.',
    },
    loss: {
      goal: 'After a period of lost messages, every list must be right again.',
      hint: 'A lost message can make a running node look dead, so let newer evidence bring it back. An announcement can be lost too, so send it more than once.',
    },
    restart: {
      goal: 'A node that restarts with empty variables must rejoin, even if it is a seed.',
      hint: 'Do not ban a member for ever. A counter that restarts at 0 looks old to the others. Start it at `Date.now()`, or forget a dead member’s counter after a second, longer timeout.',
    },
    partition: {
      goal: 'Once the network is whole again, both halves must find each other, even if the first seed has died.',
      hint: 'If each half has dropped the other, nobody calls across. Now and then, gossip to one of the `seeds`, even if it is not in your list. Any seed can die, so choose it at random each time.',
    },
    clocks: {
      goal: 'The lists must be right even if the nodes’ clocks are minutes apart.',
      hint: 'Never compare another node’s timestamp with your own clock. Treat it as a counter that only its owner raises. In a second variable, note your own time whenever a member’s counter rises, including your own, and measure the timeout from that. A deleted member may then come back and fail the crash tests, so keep its last counter.',
    },
    scale: {
      goal: 'Among 24 nodes, the lists must be right and false positives rare, with at most twice as many messages per node as among 6.',
      hint: 'Send to a few random members each round, and let them pass your entries on. No node should have to answer everyone. Updates take a little longer in a larger cluster, so a timeout that is just enough among 6 drops running members among 24. Give it a margin of a few seconds.',
    },
  },
}
