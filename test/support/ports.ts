/**
 * Ports for programs that must be told where to listen. Asking the system for one and releasing it is a race,
 * because the system may give it to another socket before the program has started.
 */
import { createServer, type Server } from 'node:net'

/** Both are below the ephemeral range, as is Redis's bus port, which is 10,000 higher than its client port. */
const FIRST_PORT = 11_000
const LAST_PORT = 20_999

/** Returns a free port that no other test gets while this process lives. */
export async function reservePort(): Promise<number> {
  for (let port = FIRST_PORT; port < LAST_PORT; port += 2) {
    // Listening on the next port is a lock that other processes see, and that ends with this one.
    const lock = await tryListen(port + 1)
    if (lock === null) continue
    lock.unref()
    if (await isFree(port)) return port
  }
  throw new Error(`No port from ${FIRST_PORT} to ${LAST_PORT} is free.`)
}

/** Whether a local port is free. */
export async function isFree(port: number): Promise<boolean> {
  const server = await tryListen(port)
  if (server === null) return false
  await new Promise((resolve) => server.close(resolve))
  return true
}

function tryListen(port: number): Promise<Server | null> {
  const server = createServer()
  return new Promise((resolve) => {
    server.once('error', () => resolve(null))
    server.listen(port, '127.0.0.1', () => resolve(server))
  })
}
