import { startPage } from './app/start.tsx'
import { PAGE_REGISTRY } from './fleet/browser-registry.ts'
import { trustedUrl } from './fleet/thread/script-url.ts'
import { createWorkerFleet } from './fleet/workers.ts'

// Where public/start.js has found that the page cannot run, what it says stays.
if (document.documentElement.dataset.stopped === undefined)
  void startPage(document.querySelector('#root') as Element, {
    registry: PAGE_REGISTRY,
    startFleet: createWorkerFleet,
    trusted: trustedUrl,
  })
