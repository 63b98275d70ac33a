// Checks the Node version. Every command imports it first, and its syntax lets an old Node reach the error
// message.
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number)

if (major < 20 || (major === 20 && minor < 19)) {
  console.error(`Gossip Playground needs Node 20.19 or newer, and this is Node ${process.versions.node}.`)
  process.exit(1)
}
