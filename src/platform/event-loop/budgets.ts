// How much work may run before it yields to the event loop. This table has all such limits of the process.

import type { Duration } from '../../model/time/instant.ts'

export const budgets = {
  /** How long a long job may run in one event loop iteration, and so the longest time that it delays a new request. */
  longJob: 2 satisfies Duration,
  /**
   * How long due timers may run in one event loop iteration. With a higher limit, thousands of groups that are due at
   * once would be flushed faster than their notifications are sent, and these would wait in memory. With a lower one,
   * the cost of each iteration would weigh more.
   */
  timers: 1 satisfies Duration,
  /**
   * How long short jobs may run in one event loop iteration. This limit is higher than the two above, because frequent
   * yields lower the throughput of a burst of small requests.
   */
  shortJobs: 5 satisfies Duration,
  /**
   * The number of short steps that a chunked computation runs in one event loop iteration. They take a few milliseconds
   * together. Counting steps is cheaper than reading the clock before each step.
   */
  shortSteps: 2000,
  /**
   * How long an explanation runs before its first yield. The state can change during a yield, so the explanation of an
   * ordinary group should need none.
   */
  explanation: 50 satisfies Duration,
  /** The maximum number of rows in one commit. Copying them for the disk's thread blocks the event loop. */
  rowsPerCommit: 500,
  /**
   * The event loop iterations between two commits that follow each other. In a storm, each iteration flushes a few
   * groups, and a commit for each iteration would cost as much as the flushes. Without a storm, these iterations take
   * microseconds.
   */
  iterationsBetweenCommits: 24,
  /**
   * The maximum work of one job that matches regular expressions in a worker thread, in the unit of `matchWork`. Such a
   * job takes up to half a second, and the jobs of other callers have to wait for it. A single match may exceed the
   * limit.
   */
  matchJob: 25_000_000,
  /**
   * The number of short items that a long job processes between two readings of the clock. Reading the clock costs
   * about as much as one item.
   */
  itemsPerClockReading: 64,
}
