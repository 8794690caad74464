// Waits for the history of a real server.

import { vi } from 'vitest'
import type { WireHistory } from '../../../src/features/history/schema.ts'
import type { AlertRouter } from './alert-router.ts'

/** Resolves when the history has this many sent notifications. */
export async function untilRecorded(router: AlertRouter, count: number): Promise<void> {
  const read = () => router.get('/api/tocsin/v1/history?kind=notification+sent') as Promise<WireHistory>
  await vi.waitUntil(async () => (await read()).entries.length === count, 60_000)
}
