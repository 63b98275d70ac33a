/** Lists the members that pass a test, in order. Protocols do this every tick, where spreading `keys()` is slow. */
export function membersWhere(nodes: number, test: (member: number) => boolean): number[] {
  const members: number[] = []
  for (let member = 0; member < nodes; member++) if (test(member)) members.push(member)
  return members
}
