/** Brings an incident on screen, from whichever page is showing. */
import type { Session } from '../../../session/session.ts'
import type { Incident } from '../../../sim/trace/incident.ts'
import { waitForLessonToClose } from '../../lessons/student-run.ts'
import { leaveHypothesis } from '../../notices/simulated-finding.ts'
import { navigate, route } from '../../route.ts'

export async function showIncident(run: Session, incident: Incident): Promise<void> {
  const { page, lesson } = route.get()
  if (page !== 'playground' || lesson !== null) {
    navigate({})
    // Restoring the user's run would close the incident.
    await waitForLessonToClose(run)
  }
  await leaveHypothesis(run)
  await run.openIncident(incident)
}
