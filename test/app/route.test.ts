import { expect, test } from 'vitest'
import { type Route, readRoute, routeUrl } from '../../src/app/route.ts'

const PLAYGROUND: Route = { page: 'playground', lesson: null, at: null, fragment: '' }

test.each<[string, Partial<Route>]>([
  ['', {}],
  ['?page=nowhere', {}],
  ['?hide=panel#run=e30', {}],
  ['?page=lessons&at=tasks', { page: 'lessons', at: 'tasks' }],
  ['?lesson=rumour&at=2-ask#run=e30', { lesson: 'rumour', at: '2-ask' }],
  ['?lesson=own#ask=e30', { lesson: 'own', fragment: '#ask=e30' }],
  ['?at=bytes#plan=e30', { page: 'experiments', at: 'bytes', fragment: '#plan=e30' }],
  ['?embed=1#plan=e30', { page: 'experiments', fragment: '#plan=e30' }],
])('the address "%s" is read, and written again in any folder or file', (address, expected) => {
  const route = readRoute(new URL(address, 'https://page.test/'))
  expect(route).toEqual({ ...PLAYGROUND, ...expected })
  for (const place of ['https://page.test/course/gossip/', 'file:///home/gossip-playground.html']) {
    const url = routeUrl(route, `${place}?locale=zh&lesson=clock&at=1-why#run=e30`)
    expect(url.href.startsWith(`${place}?locale=zh`)).toBe(true)
    expect(readRoute(url)).toEqual(route)
  }
})
