// What the delivery loops need to know about the other instances of a cluster. src/cluster has the implementations.

import type { Duration } from '../../model/time/instant.ts'

/**
 * Decides which instance makes the next attempt to notify. The parameter `key` stands for a group and an integration.
 * It is the key of their entry in the notification log. All instances have the same notifications to deliver, so each
 * instance calls these methods with the same keys.
 *
 * A turn begins when `take` allows the attempt. It lasts until `end` or `fail` is called, or until the other instances
 * learn that its holder is gone.
 */
export interface Turns {
  /**
   * Returns a promise while this instance catches up with the others, after its start or after it was suspended. Its
   * alerts may be outdated until then, so no group is flushed. The promise never rejects.
   */
  settling?(): Promise<void> | undefined
  /**
   * Returns undefined if this instance may make an attempt now. Otherwise, returns a promise, which never rejects. It
   * resolves with true when this instance may make an attempt. It resolves with false if the notification log may have
   * changed: the caller then checks whether anything is left to send, and calls `take` again. A caller that gets the
   * turn but no longer needs it calls `end`.
   */
  take(key: string): Promise<boolean> | undefined
  /**
   * Called when this instance begins the attempt that `take` has allowed. It may still have to wait for other attempts
   * of the same integration.
   */
  begin(key: string): void
  /** Called when the attempt has failed. The next attempt, by any instance, is due after `retryAfter`. */
  fail(key: string, retryAfter: Duration): void
  /**
   * Called after the notification log has recorded that the integration was notified, or when the integration needs no
   * notification.
   */
  end(key: string): void
  /** Called after a reload, which may have fixed a receiver. This instance no longer waits for earlier failures. */
  endPauses?(): void
  /**
   * Returns how many attempts of all instances have failed since the last success. The pauses between attempts grow
   * with this number.
   */
  failures(key: string): number
  /**
   * Returns the name of the instance for which this instance waits. Undefined if this instance does not wait, or if the
   * other instance is not known.
   */
  awaited?(key: string): string | undefined
  /**
   * Whether the awaited instance has handed the turn to this instance because it had nothing to send. False if the
   * awaited instance has failed.
   */
  wasHandedOver?(key: string): boolean
  /** Called by the cluster, not by the delivery loops, when a log entry has arrived from another instance. */
  notified?(key: string): void
}

/**
 * The turns of an instance without a cluster: it may always make the next attempt. `failures` returns 0, because each
 * loop counts its own failures.
 */
export const soleTurns: Turns = {
  take: () => undefined,
  begin: () => undefined,
  fail: () => undefined,
  end: () => undefined,
  failures: () => 0,
}
