// Real members of real clusters: the machine's own, or that of Debian's package, unpacked and not installed, so that no
// service is started and nothing of the machine changes. Alertmanager does not run from another place than its own,
// so it is installed, and only where that starts nothing.
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { inProject } from './project.mjs'

/**
 * `isSafe` says that its package starts no service, so that it may be installed with all that it needs.
 * @typedef {{ package: string | null, isSafe?: boolean, names: string[], asks: string, says: RegExp }} Agent
 */

const isRoot = process.getuid?.() === 0
/** Debian's packages ask this program before they start a service; in a container it answers 101, "forbidden". */
const startsNothing = spawnSync('/usr/sbin/policy-rc.d', ['prometheus-alertmanager', 'start']).status === 101

/** @type {Record<'serf' | 'alertmanager' | 'redis', Agent>} */
const agents = {
  serf: { package: 'serf', names: ['serf'], asks: 'version', says: /Agent Protocol/ },
  // One program is the server and its tools, and goes by the name that it is called by.
  redis: {
    package: 'redis-tools',
    isSafe: true,
    names: ['redis-server', 'redis-check-rdb'],
    asks: '--version',
    says: /Redis server v=7/,
  },
  alertmanager: {
    package: isRoot && startsNothing ? 'prometheus-alertmanager' : null,
    isSafe: true,
    names: ['prometheus-alertmanager', 'alertmanager'],
    asks: '--version',
    says: /alertmanager, version/,
  },
}

const folder = '.cache/agents'

/**
 * A program of that name may be another, so it has to say what it is.
 * @param {string} path
 * @param {Agent} agent
 */
const works = (path, { asks, says, names: [name] }) => {
  if (!existsSync(path)) return false
  const { stdout, stderr } = spawnSync(path, [asks], { timeout: 30_000, encoding: 'utf8', argv0: name })
  return says.test(`${stdout}${stderr}`)
}

/** @param {Agent} agent */
const known = ({ names }) =>
  [...(process.env.PATH ?? '').split(delimiter), inProject(`${folder}/usr/bin`)].flatMap((place) =>
    names.map((name) => join(place, name)),
  )

/**
 * @param {string} command
 * @param {string[]} args
 */
const run = (command, ...args) => {
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
  return (
    spawnSync(command, args, { cwd: inProject(folder), stdio: ['ignore', 2, 'inherit'], env }).status === 0
  )
}

/**
 * @param {string} name
 * @param {boolean} isSafe
 */
const download = (name, isSafe) => {
  console.error(`Fetching ${name}, a real cluster to test in. This is needed only once.`)
  mkdirSync(inProject(folder), { recursive: true })
  const install = () => run('apt-get', 'install', '-y', '--no-install-recommends', name)
  if (isSafe && isRoot && (install() || (run('apt-get', 'update') && install()))) return
  const fetch = () => run('apt-get', 'download', name)
  // Only root may renew what apt knows of packages.
  if (!fetch() && !(isRoot && run('apt-get', 'update') && fetch())) return
  for (const file of readdirSync(inProject(folder)).filter((name) => name.endsWith('.deb'))) {
    run('dpkg-deb', '-x', file, '.')
    rmSync(inProject(`${folder}/${file}`))
  }
}

/**
 * The path of a program, or undefined if there is no way to get it.
 * @param {'serf' | 'alertmanager' | 'redis'} name
 */
export const findAgent = (name) => {
  const agent = agents[name]
  const find = () => known(agent).find((path) => works(path, agent))
  const own = find()
  if (own || agent.package === null) return own
  download(agent.package, agent.isSafe === true)
  return find()
}
