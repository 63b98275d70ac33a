/**
 * A reconstruction of the original Go program from its description, bugs included. It is never run, only
 * shown next to the script.
 */

/** A Go function, paired with the script function that does the same job. */
export interface OriginalPart {
  /** The name of the script function. */
  readonly scriptFunction: string
  readonly lines: readonly string[]
  /** Its bugs, by 0-based line. */
  readonly bugs: readonly { readonly line: number; readonly what: OriginalBug }[]
}

/** The original's bugs. Their descriptions are in `locales`. */
type OriginalBug = 'neverStamped' | 'wrongKey' | 'nobodyAlive'

const TYPES = `type MemberList struct {
	Members map[string]int64
}

type Node struct {
	ID, Addr   string
	Port       int
	MemberList MemberList
}`

const GOSSIP = `func (n *Node) Gossip() {
	for range time.Tick(time.Second) {
		n.Call(n.selectRandomNode())
	}
}`

const UPDATE = `func (n *Node) UpdateMemberList() {
	for id := range n.MemberList.Members {
		n.Call(FindNodeByID(id))
	}
}`

const CALL = `func (n *Node) Call(peer *Node) {
	addr := fmt.Sprintf("%s:%d", peer.Addr, peer.Port)
	c, err := rpc.Dial("tcp", addr)
	if err != nil {
		return
	}
	defer c.Close()
	c.Call("Node.Receive", n.MemberList, nil)
}`

const RECEIVE = `func (n *Node) Receive(list MemberList) {
	members := n.MemberList.Members
	for id, stamp := range list.Members {
		if stamp > members[id] {
			members[id] = stamp
		}
	}
	for _, stamp := range members {
		if age(stamp) > TCleanup {
			delete(members, n.ID)
		}
	}
}`

const SELECT = `func (n *Node) selectRandomNode() *Node {
	live := []string{}
	for id, stamp := range n.MemberList.Members {
		if age(stamp) <= TFail {
			live = append(live, id)
		}
	}
	return FindNodeByID(live[rand.Intn(len(live))])
}`

const FIND = `func FindNodeByID(id string) *Node {
	for _, node := range nodes {
		if node.ID == id {
			return node
		}
	}
	return nil
}`

export const ORIGINAL: readonly OriginalPart[] = [
  part('', TYPES),
  part('Gossip', GOSSIP, { line: 2, what: 'neverStamped' }),
  part('UpdateMemberList', UPDATE),
  part('Call', CALL),
  part('Receive', RECEIVE, { line: 9, what: 'wrongKey' }),
  part('selectRandomNode', SELECT, { line: 7, what: 'nobodyAlive' }),
  part('FindNodeByID', FIND),
]

function part(scriptFunction: string, text: string, ...bugs: OriginalPart['bugs']): OriginalPart {
  return { scriptFunction, lines: text.replaceAll('\t', '  ').split('\n'), bugs }
}
