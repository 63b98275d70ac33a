// npm's `prepare` hook: builds what the package ships, for `npm pack`, `npm link` and installs from git.
import '../setup/check-node-version.mjs'
import { relative } from 'node:path'
import { giveUp, root } from '../project.mjs'
import { install } from '../setup/install-packages.mjs'
import { buildLib } from './build-lib.mjs'
import { buildIfNeeded } from './build-page.mjs'

// npm also runs the hook after installing this project's own dependencies. Nothing has to be built then.
const {
  npm_command: command = '',
  npm_config_local_prefix: project = '',
  npm_config_global: global,
} = process.env
const isOwnInstall =
  ['ci', 'install'].includes(command) && global !== 'true' && relative(project, root) === ''

// npm sets this variable while it prepares a git dependency. Under --global it would link to its temporary clone and delete that.
if (global === 'true' && process.env._PACOTE_NO_PREPARE_)
  giveUp(
    'npm cannot install this package globally from git. Run "npm pack" in a clone, and install the tarball.',
  )

if (!isOwnInstall) {
  install()
  if (!buildIfNeeded()) giveUp('The page could not be built. See the messages above.')
  await buildLib()
}
