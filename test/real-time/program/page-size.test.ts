// The size of the web page. Someone may open it on a phone, at night.

import { expect, test } from 'vitest'
import { firstLoadSize } from '../../support/first-load.ts'

test('a browser loads at most 250 kB before it shows the alerts', () => {
  const size = firstLoadSize()
  // Less would mean that the function has not found the code.
  expect(size).toBeGreaterThan(50_000)
  expect(size).toBeLessThan(250_000)
})
