// The only source of time and timers. All other code receives a `Clock` as a parameter.

import { performance as nodePerformance } from 'node:perf_hooks'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { QueueKey } from './fair-queue.ts'
import { type Timer, TimerQueue } from './timer-queue.ts'

export type { Timer } from './timer-queue.ts'

/** Reads the time and runs tasks at points in time. */
export interface Clock {
  now(): Instant
  /**
   * Runs `task` once at `when`, or in the next event loop iteration when `when` is past. `when` may be years away.
   * @param queueKey whose work the task is. If more tasks are due than can run at once, the keys take turns.
   */
  at(when: Instant, task: () => void, queueKey?: QueueKey): Timer
  /**
   * Registers a listener for steps of the wall clock. A step occurs when someone sets the clock, or when the machine
   * sleeps. The listener runs before any other code reads the new time. Its parameter is the step in milliseconds,
   * which is negative when the clock was set back. A step does not move timers: a timer that was due in a minute is
   * still due in a minute.
   */
  onStep(listener: (by: Duration) => void): void
  /**
   * Registers a listener for suspensions: the process has not run for some seconds, as in a paused container or on a
   * machine that swaps. Its parameter is their length. Like that of a step, the listener runs before any other code
   * reads the new time.
   */
  onSuspension(listener: (length: Duration) => void): void
}

/**
 * A step is a change of the difference between wall clock and monotonic clock by at least this much, in milliseconds.
 * Slewing (NTP) and rounding cause much smaller changes.
 */
const minStep: Duration = 1000

/**
 * A process that has not read the time for this long was suspended. After some five seconds, other instances consider
 * it dead.
 */
const minSuspension: Duration = 3000

/** How often the clock checks for a step or a suspension when no code reads the time. */
const stepCheckInterval: Duration = 1000

/** The two clocks of the operating system that `SystemClock` reads. Tests replace them. */
export interface TimeSource {
  /**
   * Returns the time of the wall clock, in milliseconds since the epoch. An administrator or NTP may set the wall
   * clock.
   */
  wall(): Instant
  /**
   * Returns the time of the monotonic clock, in milliseconds since an arbitrary instant. No one can set the monotonic
   * clock. It stands still while the machine sleeps.
   */
  monotonic(): Duration
}

const machine: TimeSource = { wall: () => Date.now(), monotonic: () => performance.now() }

/**
 * The clock of this machine. `now` returns the time of the wall clock. Timers run by the monotonic clock, so a step of
 * the wall clock does not move them.
 */
export class SystemClock implements Clock {
  readonly #source: TimeSource
  readonly #listeners: ((by: Duration) => void)[] = []
  readonly #suspensionListeners: ((length: Duration) => void)[] = []
  readonly #timers: TimerQueue
  #isWatching = false
  /** When the time was last read, by the monotonic clock. */
  #readAt: Duration
  /** How far the wall clock is ahead of the monotonic clock. */
  #offset: Duration

  constructor(source: TimeSource = machine) {
    this.#source = source
    this.#timers = new TimerQueue(source.monotonic)
    this.#readAt = source.monotonic()
    this.#offset = source.wall() - this.#readAt
  }

  now(): Instant {
    const wall = this.#source.wall()
    const monotonic = this.#source.monotonic()
    const by = wall - monotonic - this.#offset
    const unread = monotonic - this.#readAt
    this.#readAt = monotonic
    if (Math.abs(by) >= minStep) this.#stepped(by)
    if (unread >= minSuspension) for (const listener of this.#suspensionListeners) listener(unread)
    return wall
  }

  at(when: Instant, task: () => void, queueKey?: QueueKey): Timer {
    return this.#timers.set(this.#source.monotonic() + when - this.now(), task, queueKey)
  }

  onStep(listener: (by: Duration) => void): void {
    this.#listeners.push(listener)
    this.#watch()
  }

  onSuspension(listener: (length: Duration) => void): void {
    this.#watch()
    this.#suspensionListeners.push(listener)
  }

  #watch(): void {
    if (this.#isWatching) return
    this.#isWatching = true
    this.#readAt = this.#source.monotonic()
    // `unref` allows the process to exit although this interval never ends.
    setInterval(() => this.now(), stepCheckInterval).unref()
  }

  /**
   * Stores the new offset before it calls the listeners. A listener that reads the time would otherwise detect the same
   * step again.
   */
  #stepped(by: Duration): void {
    this.#offset += by
    for (const listener of this.#listeners) listener(by)
  }
}

/**
 * Calls `task` at every multiple of `interval` since the epoch, until the returned timer is cancelled. A restart of the
 * process therefore does not shift these times.
 */
export function every(clock: Clock, interval: Duration, task: () => void): Timer {
  // A timer that fires slightly early must not fire a second time for the same multiple.
  const tolerance = Math.min(minStep, interval / 2)
  let timer = clock.at(next(), run)
  function next(): Instant {
    const now = clock.now() + tolerance
    return now + interval - (now % interval)
  }
  function run(): void {
    timer = clock.at(next(), run)
    task()
  }
  return { cancel: () => timer.cancel() }
}

/** Resolves when `work` is finished, or after `timeout` at the latest. */
export function withTimeout(timeout: Duration, work: Promise<unknown>, clock: Clock): Promise<void> {
  return new Promise((resolve) => {
    const timer = clock.at(clock.now() + timeout, resolve)
    void work.then(() => {
      timer.cancel()
      resolve()
    })
  })
}

/** Returns how long all threads of this process have computed so far. */
export function processCpuTime(): Duration {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

/** Reports how much real time a timer with this delay takes. The timer does not keep the process running. */
export function measureTimer(delay: Duration, report: (time: Duration) => void): void {
  const start = machine.monotonic()
  setTimeout(() => report(machine.monotonic() - start), delay).unref()
}

/**
 * Returns a function that returns the share of the time since its last call, from 0 to 1, in which the event loop was
 * not idle.
 */
export function utilizationMeter(): () => number {
  const { eventLoopUtilization } = nodePerformance
  let last = eventLoopUtilization()
  return () => {
    const before = last
    last = eventLoopUtilization()
    return eventLoopUtilization(last, before).utilization
  }
}

/**
 * Resolves after `time`, and after the timers of the same key that are due by then. Never resolves if the clock is
 * closed during the pause.
 */
export function pause(clock: Clock, time: Duration, queueKey?: QueueKey): Promise<void> {
  return new Promise((resolve) => clock.at(clock.now() + time, resolve, queueKey))
}

/** Runs `work` with a signal that aborts after `timeout`, with a TimeoutError that has this message. */
export async function withDeadline<T>(
  clock: Clock,
  timeout: Duration,
  message: string,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const aborter = new AbortController()
  const timer = clock.at(clock.now() + timeout, () => aborter.abort(new DOMException(message, 'TimeoutError')))
  return work(aborter.signal).finally(() => timer.cancel())
}
