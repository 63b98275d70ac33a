// Checks the Node version. Every command imports it first, and its syntax lets an old Node reach the error
// message.
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`Gossip Playground needs Node 26 or later, and this is Node ${process.versions.node}.`)
  process.exit(1)
}
