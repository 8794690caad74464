// The JSON of acknowledgements, dead letters and tests of receivers. Other folders import these types from ../schema.ts.

/** The body of POST /api/tocsin/v1/acknowledgements. */
export interface WirePostableAcknowledgement {
  /** The fingerprints of up to 500 alerts. Those that are not firing are left out. */
  readonly fingerprints: readonly string[]
  /** Required unless the client is authenticated. Then its name is used instead. */
  readonly createdBy?: string
  /** A note of up to 1,024 characters. */
  readonly comment?: string
  /** When repeats resume, even if the alert is still firing. */
  readonly endsAt?: string
}

/** Says that someone is working on a firing alert. */
export interface WireAcknowledgement {
  readonly fingerprint: string
  readonly labels: Readonly<Record<string, string>>
  readonly createdBy: string
  readonly comment: string
  readonly createdAt: string
  /** Absent if it lasts until the alert resolves. */
  readonly endsAt?: string
}

/** The last notification of a group that an integration has refused permanently. */
export interface WireDeadLetter {
  readonly id: string
  readonly receiver: string
  readonly integration: { readonly name: string; readonly index: number }
  readonly groupKey: string
  readonly groupLabels: Readonly<Record<string, string>>
  /** When it was first refused with this error. */
  readonly refusedAt: string
  readonly error: string
  /** The first five alerts, with the status that they had. */
  readonly alerts: readonly {
    readonly labels: Readonly<Record<string, string>>
    readonly status: 'firing' | 'resolved'
  }[]
  readonly alertCount: number
  /** How many of these alerts were not kept, because the notification was too large. */
  readonly truncatedAlerts: number
}

/** The body of POST /api/tocsin/v1/dead-letters/resend. */
export interface WireResend {
  readonly id: string
}

/** The response of POST /api/tocsin/v1/dead-letters/resend. */
export interface WireResendResult {
  readonly sent: boolean
  /** Why it was not sent. */
  readonly error?: string
}

/** The body of POST /api/tocsin/v1/receivers/test. */
export interface WireReceiverTest {
  readonly receiver: string
  /** The only integration to test, such as `slack[0]`. By default, all are tested. */
  readonly integration?: string
  /** Added to those of the sample alert, or in their place. */
  readonly labels?: Readonly<Record<string, string>>
  readonly annotations?: Readonly<Record<string, string>>
}

/** One notification of a test. Its texts contain no secrets, and are cut after 16,384 characters. */
export interface WireTestAttempt {
  /** The type of the integration, and its index among the receiver's integrations of that type. */
  readonly name: string
  readonly index: number
  readonly status: 'firing' | 'resolved'
  /** In milliseconds. */
  readonly took: number
  /** Absent if the service has accepted the notification. */
  readonly error?: string
  /** The body of the request, or the mail. */
  readonly payload?: string
  /** The HTTP response. */
  readonly response?: { readonly status: number; readonly body: string }
}
