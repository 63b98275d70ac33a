import { type Force, forceCollide, forceSimulation, forceX } from 'd3'
import { describe, expect, test } from 'vitest'
import {
  AFTER_FRICTION,
  createForceSimulation,
  type Particle,
} from '../../../src/views/graph/force-layout.ts'

const bodiesAt = (...xs: readonly number[]): Particle[] =>
  xs.map((x, index) => ({ index, x, y: 3 * index, vx: 0, vy: 0, fx: null, fy: null }))
const forces = (): [Force<Particle, undefined>, Force<Particle, undefined>] => [
  forceX<Particle>(50),
  forceCollide<Particle>(9),
]

describe('the simulation', () => {
  test('moves bodies exactly like d3’s simulation', () => {
    const ours = bodiesAt(0, 30, 44, 90)
    const theirs = bodiesAt(0, 30, 44, 90)
    const simulation = createForceSimulation(ours)
    simulation.apply(forces())
    const [pull, part] = forces()
    const reference = forceSimulation(theirs)
      .stop()
      .alphaDecay(0.03)
      .velocityDecay(1 - AFTER_FRICTION)
    reference.force('pull', pull).force('part', part)
    for (const bodies of [ours, theirs]) Object.assign(bodies[3] as Particle, { fx: 80, fy: 2 })
    for (let step = 0; step < 40; step++) {
      expect(simulation.tick()).toBe(true)
      reference.tick()
      expect(ours).toEqual(theirs)
    }
  })

  test('separates two bodies at the same position', () => {
    const bodies = [...bodiesAt(5), { ...(bodiesAt(5)[0] as Particle), index: 1 }]
    const simulation = createForceSimulation(bodies)
    simulation.apply([forceCollide<Particle>(9)])
    while (simulation.tick()) {
      // The test drives each step itself.
    }
    const [a, b] = bodies as [Particle, Particle]
    expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(17)
  })

  test('comes to rest, and resumes when reheated', () => {
    const simulation = createForceSimulation(bodiesAt(0))
    let steps = 0
    while (simulation.tick()) steps++
    expect(steps).toBeGreaterThan(100)
    expect(simulation.tick()).toBe(false)
    simulation.warm(0.5)
    expect(simulation.tick()).toBe(true)
  })
})
