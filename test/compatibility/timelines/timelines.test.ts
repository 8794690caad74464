// Plays every timeline against Tocsin in virtual time, and compares with what was recorded from the real Alertmanager:
// the same notifications, the same content, times within a second. The recordings come from record-timelines.ts.

import { describe, expect, test } from 'vitest'
import { bulkIf } from '../../support/bulk.ts'
import { compareRecordings, compareWithLines } from '../../support/timeline/timeline-comparison.ts'
import { playVirtual } from '../../support/timeline/timeline-virtual.ts'
import { allTimelines, digestOf, readRecording } from './all.ts'

describe('timelines that the real Alertmanager was recorded with', () => {
  for (const [index, timeline] of allTimelines.entries())
    test(`${timeline.name}: ${timeline.shows}`, bulkIf(index % 4 > 0), async () => {
      const recording = await readRecording(timeline.name)
      expect(recording?.digest, 'the recording is out of date: run record-timelines.ts').toBe(digestOf(timeline))

      const played = await playVirtual(timeline)

      const found =
        timeline.tocsinDiffers === undefined
          ? compareRecordings(recording?.requests ?? [], played, { seconds: 1 })
          : compareWithLines(timeline.tocsinDiffers.sends, played, { seconds: 1 })
      expect(found.join('\n')).toBe('')
    })
})
