import { describe, expect, test } from 'vitest'
import { dispatch } from '../../src/lab/dispatch.ts'

const nothing = (): string => {
  throw new Error('nothing is read here')
}
const lab = (line: string, text?: string) =>
  dispatch(line.split(' ').filter(Boolean), text === undefined ? nothing : () => text)
const complaint = async (line: string, text?: string) => {
  const answer = await lab(line, text)
  expect(answer).toMatchObject({ output: '', code: 2 })
  expect(answer.complaint).not.toContain('\n')
  return answer.complaint
}

describe('the lab', () => {
  test('explains itself', async () => {
    const { output, complaint: said, code } = await lab('--help')
    expect([said, code]).toEqual(['', 0])
    for (const word of ['run SCENARIO.json', 'spread', 'stale', '--nodes', '--tfail-rounds', '--snapshot'])
      expect(output).toContain(word)
    expect(await lab('spread --help')).toEqual(await lab('--help'))
  })

  test('says in one line what is wrong with a command', async () => {
    expect(await complaint('')).toContain('no experiment')
    expect(await complaint('fly')).toContain('"fly"')
    expect(await complaint('spread --fanout -1')).toBe(
      'lab: out of range, name fanout, value -1, minimum 1, maximum 64',
    )
    expect(await complaint('spread --fanout=1.5')).toContain('not whole')
    expect(await complaint('spread --nodes 1000000000')).toContain('maximum 16384')
    expect(await complaint('spread --nodes twelve')).toContain('not a number')
    expect(await complaint('spread --nodes')).toContain('missing')
    expect(await complaint('spread --speed 3')).toContain('--speed')
    expect(await complaint('spread --__proto__ 3')).toContain('unknown')
    expect(await complaint('spread --exchange shout')).toContain('push, pull, push-pull')
    expect(await complaint('spread 12')).toContain('too many')
    expect(await complaint('stale --tfail-rounds 0')).toContain('minimum 1')
    expect(await complaint('run')).toContain('SCENARIO.json is missing')
    expect(await complaint('run file.json')).toContain('nothing is read here')
  })

  test('says what is wrong with a scenario', async () => {
    expect(await complaint('run -', '{')).toContain('not json')
    expect(await complaint('run -', '[]')).toContain('not a scenario')
    expect(await complaint('run -', '{"nodes":1000000000}')).toContain('1000000000')
    expect(await complaint('run -', '{"params":{"__proto__":3}}')).toContain('__proto__')
    expect(await complaint('run - --rounds 0', '{}')).toContain('minimum 1')
  })

  test('prints one object, the same each time', async () => {
    const line = 'spread --nodes 5 --exchange push-pull --snapshot --trials 20 --seed 3'
    const { output, code } = await lab(line)
    expect(code).toBe(0)
    expect(JSON.parse(output)).toMatchObject({
      nodes: 5,
      exchange: 'push-pull',
      fanout: 1,
      snapshot: true,
      stagger: false,
      trials: 20,
      seed: 3,
    })
    expect((await lab(line)).output).toBe(output)
    expect((await lab(line.replace('--seed 3', '--seed=4'))).output).not.toBe(output)
  })
})
