import { expect, test } from 'vitest'
import { readConfig } from '../../../../src/features/experiments/config/read.ts'

const problemsOf = (text: string) => {
  const { errors, warnings } = readConfig(text)
  return [...errors, ...warnings]
}

test.each([
  ['memberlist:\n\tgossip_interval: 1s\n\tgossip_nodes: 3\n', 2],
  ['memberlist:\n  gossip_nodes: 3\n\tgossip_interval: 1s\n', 3],
  ['loki:\n\tconfig:\n\t\tmemberlist:\n\t\t\tgossip_interval: 1s\n', 2],
  ['seed_provider:\n\t- class_name: x\nphi_convict_threshold: 8\n', 2],
  ['data:\n  loki.yaml: |\n    memberlist:\n    \tgossip_interval: 1s\n', 4],
])('YAML that is indented with tabs says so: %j', (text, line) => {
  expect(problemsOf(text)).toContainEqual({ code: 'tabs', line })
})

test('JSON and HCL may be indented with tabs', () => {
  expect(problemsOf('gossip_lan {\n\tprobe_interval = "2s"\n}\n')).toEqual([])
  expect(problemsOf('{\n\t"gossip_lan": {\n\t\t"probe_interval" "2s"\n\t}\n}')).toContainEqual({
    code: 'syntax',
    line: 3,
  })
})
