/** Brings an incident on screen, from whichever page is showing. */
import type { Incident } from '../../../sim/trace/incident.ts'
import { waitForLessonToClose } from '../../lessons/student-run.ts'
import { leaveHypothesis } from '../../notices/simulated-finding.ts'
import type { Page } from '../../page.ts'
import { showsOwnRun } from '../../route.ts'

export async function showIncident(page: Page, incident: Incident): Promise<void> {
  const { run, route } = page
  if (!showsOwnRun(route.get())) {
    route.navigate({})
    // Restoring the user's run would close the incident.
    await waitForLessonToClose(run)
  }
  await leaveHypothesis(page)
  await run.openIncident(incident)
}
