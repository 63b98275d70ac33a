import { expect, test } from 'vitest'
import { isFree, reservePort } from '../support/ports.ts'

const FIRST_EPHEMERAL_PORT = 32_768

test('reserved ports are free, distinct and outside the range that the system assigns', async () => {
  const together = await Promise.all(Array.from({ length: 10 }, reservePort))
  const ports = [...together, await reservePort()]
  expect(new Set(ports).size).toBe(11)
  for (const port of ports) {
    expect(port).toBeLessThan(FIRST_EPHEMERAL_PORT)
    expect(await isFree(port)).toBe(true)
  }
})
