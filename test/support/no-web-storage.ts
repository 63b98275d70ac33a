/**
 * Node 25 added these globals: reading `localStorage` prints a warning, and `sessionStorage` would carry state from one
 * test to the next. Without them, the tests run alike in every version. A test that needs storage stubs it.
 */
for (const name of ['localStorage', 'sessionStorage']) Reflect.deleteProperty(globalThis, name)
