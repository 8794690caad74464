// The CPU time of Tocsin's main thread, which limits its rate however many cores there are.

import type { Figures, Measure } from './scenario.ts'
import type { Server } from './stage/server.ts'

/** @param limit the target on a warm server, in microseconds for each unit of work */
export function mainThreadMeasure(key: string, title: string, limit: number | undefined): Measure {
  return {
    key: `${key}-main`,
    title: `${title}: main thread, for each`,
    unit: 'µs',
    better: 'less',
    targets: limit === undefined ? [] : [{ kind: 'at most', value: limit, isWarmOnly: true }],
  }
}

/** The figure for `mainThreadMeasure`. Alertmanager has none. */
export function mainThreadFigure({ kind }: Server, key: string, seconds: number): Figures {
  return kind === 'tocsin' ? { [`${key}-main`]: { value: seconds * 1e6 } } : {}
}
