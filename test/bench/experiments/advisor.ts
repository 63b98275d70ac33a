/** Times the advisor's first estimate for a Consul cluster of 200 nodes. */
import { launchBrowser } from '../browser.ts'
import { formatTable, verdict } from '../table.ts'

const BAR_MS = 10_000

/** Measures from the click until the current settings and an alternative both have figures. */
export async function benchAdvisor(url: string): Promise<{ readonly firstEstimateMs: number }> {
  const browser = await launchBrowser()
  const page = await browser.newPage({ locale: 'en' })
  await page.goto(`${url}?page=experiments&at=timeout`)
  await page.getByLabel('Your configuration').fill('gossip_lan { suspicion_mult = 3 }')
  await page.getByLabel('Nodes', { exact: true }).fill('200')
  const began = performance.now()
  await page.getByRole('button', { name: 'Measure', exact: true }).click()
  await page.getByRole('link', { name: 'side by side' }).waitFor({ timeout: 600_000 })
  const firstEstimateMs = performance.now() - began
  await browser.close()
  console.log('\nThe timeout advisor, for Consul with 200 nodes\n')
  console.log(
    formatTable([
      ['first estimate', `bar ${BAR_MS / 1000} s`],
      [`${(firstEstimateMs / 1000).toFixed(1)} s`, verdict(firstEstimateMs <= BAR_MS)],
    ]),
  )
  return { firstEstimateMs }
}
