/**
 * The original system, told anew from its description as the small Go program that it was, with its mistakes. Nothing here
 * runs: it is read beside the text that does.
 */

/** A function of the original, beside the function of the text that does its work. */
export interface OriginalPart {
  /** Its name in the text. */
  readonly beside: string
  readonly lines: readonly string[]
  /** What is wrong in it, by the line that it is about, from 0. */
  readonly mistakes: readonly { readonly line: number; readonly what: Mistake }[]
}

/** The names of what the original does wrong; the sentences are in `locales`. */
export type Mistake = 'neverStamped' | 'wrongKey' | 'nobodyAlive'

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

/** Beside which protocol's text it stands. */
export const ORIGINAL_OF = 'timestamps'

export const ORIGINAL: readonly OriginalPart[] = [
  part('', TYPES),
  part('Gossip', GOSSIP, { line: 2, what: 'neverStamped' }),
  part('UpdateMemberList', UPDATE),
  part('Call', CALL),
  part('Receive', RECEIVE, { line: 9, what: 'wrongKey' }),
  part('selectRandomNode', SELECT, { line: 7, what: 'nobodyAlive' }),
  part('FindNodeByID', FIND),
]

function part(beside: string, text: string, ...mistakes: OriginalPart['mistakes']): OriginalPart {
  return { beside, lines: text.replaceAll('\t', '  ').split('\n'), mistakes }
}
