// The usual names of an alert that always fires, so that a dead man's switch notices when it stops.

/** Those of kube-prometheus, today and earlier. */
export const heartbeatNames: readonly string[] = ['Watchdog', 'DeadMansSwitch']

/** Also knows other spellings, such as `Heartbeat` or `AlertmanagerDeadManSwitch`. */
export function isHeartbeatName(alertname: string): boolean {
  return /^(?:watchdog|heartbeat|always_?firing)$|dead_?mans?_?s[wn]itch$/i.test(alertname)
}
