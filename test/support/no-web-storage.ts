/**
 * Node has these globals too: reading `localStorage` prints a warning, and `sessionStorage` would carry state from one
 * test to the next. A test that needs storage stubs it.
 */
for (const name of ['localStorage', 'sessionStorage']) Reflect.deleteProperty(globalThis, name)
