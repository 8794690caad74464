// The state of the configuration, the cluster and the storage in the format of Tocsin's own API.

/** The response of GET /api/tocsin/v1/operation: the state of the configuration, the cluster and the storage. */
export interface WireOperation {
  /** The server's time. */
  readonly now: string
  readonly startedAt: string
  /**
   * The minimum difference between the clocks of this server and of a client, in seconds. Present if, in the last ten minutes, a client has
   * posted alerts that it regards as firing, but that had already ended according to this server's clock.
   */
  readonly clockDifference?: number
  /** The heartbeats that the server expects. Absent if there are none. */
  readonly heartbeats?: readonly {
    readonly name: string
    readonly matchers: readonly string[]
    /** In milliseconds. */
    readonly expectEvery: number
    readonly lastReceived?: string
    readonly isMissing: boolean
  }[]
  /** The heartbeat that the server sends every `interval` milliseconds. `problem` says why the last one has failed or was withheld. */
  readonly outboundHeartbeat?: { readonly interval: number; readonly lastSent?: string; readonly problem?: string }
  readonly config: {
    readonly loaded?: { readonly at: string; readonly file: string; readonly warnings: readonly string[] }
    /** Present when the last reload failed. `error` has one line for each problem, with its file, line and column. */
    readonly refused?: { readonly at: string; readonly file: string; readonly error: string }
    /** The included files and the AlertmanagerConfig resources. Absent if there are none. */
    readonly parts?: readonly {
      readonly name: string
      /** Which version of the part is in force. */
      readonly inForce: 'current' | 'last good' | 'none'
      /** The matchers to which the part is confined. */
      readonly matchers: readonly string[]
      /** Why the current version was refused. */
      readonly error?: string
    }[]
    /** Why requests to Kubernetes fail. The resources that were read before stay in force. */
    readonly kubernetesProblem?: string
  }
  /** Absent when clustering is disabled. */
  readonly cluster?: {
    /** Why notifications may be sent more than once. Absent while all members reach each other. */
    readonly problem?: string
    /** Present if the members reach each other through an engine. Its problem is absent while the engine can be used. */
    readonly engine?: { readonly problem?: string }
    /** Present if the server has logins, but whoever reaches its cluster port can join without a certificate, and then read and silence everything. */
    readonly bypassesLogins?: true
    /** How far the clocks of the other members are ahead of this machine's clock, in seconds. Present when this clock is wrong. */
    readonly clockOffset?: number
    readonly members: readonly {
      readonly name: string
      readonly address: string
      /** Present for this server. */
      readonly isSelf?: true
      /** When the member joined, as far as this server knows. */
      readonly since: string
      /** The version of Tocsin. Absent for an Alertmanager. */
      readonly version?: string
      /** How far the member's clock is ahead of this machine's clock, in seconds. */
      readonly clockOffset?: number
    }[]
  }
  readonly storage: WireStorageState
}

export interface WireStorageState {
  /** The directory in which the server stores its state. */
  readonly directory: string
  /** The reason why writes to disk currently fail; absent when they succeed. */
  readonly problem?: string
  /** The damaged files and rows that were quarantined since the server started, with one entry for each file or table. */
  readonly quarantined: readonly WireQuarantinedData[]
  /**
   * The quarantined files that are in the directory at the moment, newest first. The server does not use them. `bytes` includes the
   * write-ahead log of each file.
   */
  readonly quarantinedFiles: readonly { readonly path: string; readonly at: string; readonly bytes: number }[]
}

export interface WireQuarantinedData {
  readonly at: string
  readonly file: string
  readonly to: string
  readonly count: number
  /** The error that caused the latest quarantine. */
  readonly error: string
  /** How many rows of a damaged file were recovered. Absent when only rows were quarantined. */
  readonly recoveredRows?: number
  /** Describes the recovered rows that may be outdated, or may have been deleted before the damage. */
  readonly uncertainRows?: string
}
