// What a server says about its stored state. A release says it before it stops, and today's server has to say the same
// after its start.

/** Resolves with the JSON at a path, or with undefined if the server has no such route. */
export type Get = (path: string) => Promise<unknown>

interface Groups {
  readonly groups: readonly { readonly groupKey: string; readonly receiver: string; readonly nextFlush: string }[]
}

interface StoredState {
  /** The next flush of each group, in milliseconds since 1970. */
  readonly timers: Readonly<Record<string, number>>
  readonly [kind: string]: unknown
}

/** Reads everything but the history. Later versions may add fields. */
export async function readStoredState(get: Get): Promise<StoredState> {
  const { groups } = (await get('/api/tocsin/v1/groups')) as Groups
  const { config } = (await get('/api/tocsin/v1/operation')) as { config: { parts?: readonly { inForce: string }[] } }
  return {
    alerts: await get('/api/v2/alerts'),
    silences: await get('/api/v2/silences'),
    timers: Object.fromEntries(
      groups.map(({ receiver, groupKey, nextFlush }) => [`${receiver} ${groupKey}`, Date.parse(nextFlush)]),
    ),
    schedules: await get('/api/tocsin/v1/schedules'),
    acknowledgements: await get('/api/tocsin/v1/acknowledgements'),
    escalations: await get('/api/tocsin/v1/escalations'),
    overrides: await get('/api/tocsin/v1/overrides'),
    deadLetters: await get('/api/tocsin/v1/dead-letters'),
    parts: config.parts?.map(({ inForce }) => inForce),
  }
}

/** The ways in which a recorded server has ended. */
export const signals = ['SIGTERM', 'SIGKILL'] as const

/** How many alerts `Burst` a server gets at the end. Their entries are not yet indexed in its history. */
export const burstSize = 120

/**
 * The port of the mail server in the recorded configurations. A stored mail names it. Neither a system nor `freePort`
 * gives it out.
 */
export const mailPort = 20_025

/** The file `SIGNAL.json` beside the archive `SIGNAL.tar.gz`, which has the configuration and the data directory. */
export interface StateRecording {
  /** When the server ended. */
  readonly at: string
  /** Without the burst. */
  readonly state: StoredState
  /** The entries of the history before the burst, newest first. Absent if the release has no history. */
  readonly history?: readonly Readonly<Record<string, unknown>>[]
  /**
   * The group keys of the open incidents of a rota, by the paths of its members' webhooks. Absent if the release has no
   * rotas.
   */
  readonly incidents?: Readonly<Record<string, string>>
  /**
   * The same for the incidents of `Hushed`, which has resolved under a silence, and of `Interrupted`, which was not
   * resent after a downtime. Absent in the recordings before 0.5.0, which have neither alert.
   */
  readonly endedUnreported?: Readonly<Record<string, string>>
  /**
   * The same for `Unclear`, whose resolution got status 504. Absent in the recordings before 0.12.0, whose server no
   * replica had joined either.
   */
  readonly maybeResolved?: Readonly<Record<string, string>>
  /** See `storeRareRecords`. Absent in the recordings before 0.17.0, which have no alert `Forgotten` either. */
  readonly deletedSchedule?: DeletedSchedule
}

/** The response to the deletion of a schedule. Posting it restores the schedule. */
export interface DeletedSchedule {
  readonly updatedAt: string
}
