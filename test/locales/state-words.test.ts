/** Chinese has one word for each term, and keeps what happened apart from what others conclude. */
import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { loadMessages } from '../../src/locales/index.ts'

// Many messages are functions, so their source is searched.
const lines = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => /^locales\/zh\/|^lessons\/.*\/zh\.ts$/.test(path))
  .flatMap((path) =>
    readFileSync(`src/${path}`, 'utf8')
      .split('\n')
      .map((text) => ({ path, text })),
  )

const linesWith = (pattern: RegExp) => lines.filter(({ text }) => pattern.test(text))

test('the states have their standard names', async () => {
  const { beliefs, ends } = await loadMessages('zh')
  expect(beliefs).toMatchObject({ live: '存活', stale: '过期', suspect: '可疑', dead: '失效' })
  expect(ends).toMatchObject({ killed: '被终止', crashed: '崩溃' })
})

test.each([
  ['终止 for Kill', /杀死|杀掉/],
  ['宕机 for a node that is down', /停机|挂了|挂掉|(\} |实际|其实|down: ')已?停止|(没有节点|并未)失效/],
  ['失效 for what others conclude', /死亡|(判为|判定为?|认定|推定为|报为)(故障|宕机)/],
  ['可疑 for a suspect', /疑似|'被怀疑'/],
  ['过期 for a stale member', /陈旧/],
  ['暂停 for a pause', /冻结|卡住/],
  ['误报 for a false positive', /误判|错判/],
  ['全员互发心跳 for all-to-all heartbeats', /全互联/],
  ['监视者 for a watcher', /监控者/],
  ['代码 for a script', /脚本/],
  ['判定 for presuming a member dead', /推定|判为|被判失效/],
  ['恢复连通 for healing', /恢复网络|网络(已经?|虽已|一)?恢复(?!连通)|修复(网络|分区|所有链路)|'修复'/],
  ['移除 for a member', /删除(超时|过期|宕机)|被删除的成员|已删除的成员/],
  [
    '推 and 拉 for push and pull',
    /(push|pull) (模式|间隔|应答|只|则|Gossip)|: '(push|pull|push-pull)[，']|\bPush\b/,
  ],
  ['随机种子 or 种子节点 for a seed', /(?<!随机\)?\??)种子(?!节点)/],
  ['条目 for an entry', /表项/],
  ['计时器 for a timer', /定时器/],
  ['心跳计数 for a heartbeat counter', /计数器/],
  ['原文 for the article', /原版/],
])('it is always %s', (_, synonyms) => {
  expect(linesWith(synonyms)).toEqual([])
})

test('崩溃 is only for code that throws', () => {
  const aboutExceptions = /\/(code-[a-z]+|events|fault-menu|faults|shell)\.ts$/
  expect(linesWith(/崩溃/).length).toBeGreaterThan(0)
  expect(linesWith(/崩溃/).filter(({ path }) => !aboutExceptions.test(path))).toEqual([])
})
