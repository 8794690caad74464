// The types that describe an integration. An integration is a folder with a schema and a call of defineIntegration. To
// add one, follow "Add an integration" in docs/CONTRIBUTING.md. Configuration, documentation and metrics are derived
// from the list in registry.ts.

import type { Deferral, Delivery, DeliveryData, DeliveryProblem, FailureReason } from '../model/notification.ts'
import type { Duration, Instant } from '../model/time/instant.ts'
import type { Clock } from '../platform/event-loop/clock.ts'
import type { HttpFailure, HttpRequest, HttpResponse } from '../platform/network/network.ts'
import type { Field, Members } from '../platform/schema/field.ts'
import type { Decoded } from '../platform/schema/fields/object.ts'
import type { HttpClientConfig } from '../platform/schema/http-client/http-client.ts'
import type { OAuth2Grant } from '../platform/schema/http-client/oauth2.ts'
import type { WriteText } from '../platform/template/compile/rendering.ts'
import type { EntryConfig } from './entry-members.ts'
import type { MailResult, MailServer, OutgoingMail } from './mail.ts'
import type { Payload } from './rendering/payload.ts'

/**
 * The properties that every integration declares. `C` is the type of a decoded entry, `G` the type of the decoded
 * `global` keys.
 */
interface IntegrationTraits<C, G> {
  /** The name in metrics, logs and the notification log, such as `webhook`. */
  readonly name: string
  /** The key in a receiver's configuration, such as `webhook_configs`. */
  readonly key: `${string}_configs`
  /** The schema of one entry under `key`. */
  readonly config: Field<C>
  /**
   * Reports keys of `global` that must not be set together. A key and its `_file` variant need no check here, because
   * the schema of `global` checks all such pairs.
   */
  checkGlobals?(globals: G, report: ReportIssue): void
  /**
   * Fills in an entry's missing keys from `global`, and reports required keys that neither the entry nor `global`
   * contains. The caller has already filled in `http_config`. `inUse` is true if a route refers to the receiver. Some
   * defaults apply only in this case, as in Alertmanager.
   */
  inherit?(config: C, globals: G, report: ReportIssue, inUse: boolean): C
  /**
   * Returns the options that choose the endpoint and the login, apart from `http_config`. Entries that agree in all of
   * them share a queue, and wait together when the service asks for a pause. So also list an option such as a chat, if
   * the service has its limits for each.
   */
  service?(config: C): readonly unknown[]
  /**
   * Returns the other options that choose whom a message reaches, or how, such as a channel. A reload that changes one
   * of them, or of those of `service`, ends the integration's state of failure.
   */
  destination?(config: C): readonly unknown[]
  /** How many attempts may run at once at one service, if not `defaultLimit`. */
  readonly maxAtOnce?: number
  /**
   * Whether the service keeps an incident open until it gets a resolution, which it handles without disturbing anyone.
   * It then gets that resolution even in a mute time.
   */
  readonly keepsIncidents?: boolean
  /** Whether it sends the alerts as JSON for a program, and has no default texts for people. */
  readonly sendsRawAlerts?: boolean
  /** Returns the options of an entry that are rendered as HTML, by their keys. Loading a configuration checks them. */
  htmlTemplates?(config: C): Readonly<Record<string, string>>
  /**
   * Returns the templates that have a default, but are no plain option, such as a mail's subject. Loading a
   * configuration renders them like the defaults of the schema.
   */
  nestedTemplates?(config: C): Readonly<Record<string, string | undefined>>
  /** Returns the server to which an entry submits its mails. */
  mailServer?(input: MailServerInput<C>): MailServer | undefined
  /** Returns the HTTP client options of an entry, if they are not just its `http_config`. */
  httpConfigOf?(config: C): HttpClientConfig | undefined
  /**
   * The key of `global` that holds the base URL of the vendor's API. If an entry without its own `api_url` uses this
   * URL, the printed configuration shows it with a trailing slash, like Alertmanager's.
   */
  readonly baseUrlKey?: string
}

/**
 * The definition of one vendor's integration, as listed in registry.ts. `M` is the type of the message that `compose`
 * builds.
 */
export interface IntegrationDefinition<C = EntryConfig, G = object, M = unknown> extends IntegrationTraits<C, G> {
  /** The vendor's keys in the `global` section. */
  readonly globals: Members
  readonly compose: Compose<C, M>
  /**
   * Creates the `send` function of one configured entry. The function may keep state between notifications, such as a
   * token.
   */
  readonly createSend: () => Send<C, M>
}

/**
 * Declares an integration. TypeScript infers `C` and `G` from the schemas, and `M` from `compose`. Pass `createSend` if
 * the integration keeps state between notifications, otherwise `send`.
 */
export function defineIntegration<C extends EntryConfig, M, G extends Members = Record<never, never>>(
  definition: IntegrationTraits<C, Decoded<G>> & {
    readonly globals?: G
    readonly baseUrlKey?: keyof G & string
    readonly compose: Compose<C, M>
  } & ({ readonly send: Send<C, M> } | { readonly createSend: () => Send<C, M> }),
): IntegrationDefinition<C, Decoded<G>, M> {
  return {
    ...definition,
    createSend: 'createSend' in definition ? definition.createSend : () => definition.send,
    globals: definition.globals ?? {},
  }
}

/**
 * Renders the templates, and builds the message that `send` delivers. May throw an IntegrationError.
 *
 * The message must be a value that `structuredClone` can copy, such as an HttpRequest, so that it can be composed in a
 * worker thread. Most integrations create `compose` and `send` with overHttp.
 */
export type Compose<C, M> = (input: RequestInput<C>) => M | Promise<M>

/** Makes one attempt to deliver a message that `compose` has built. May throw an IntegrationError. */
export type Send<C, M> = (attempt: Attempt<C>, message: M) => Promise<SendResult>

/**
 * The data from which an integration builds a request. It includes neither a network nor a clock, so that request
 * builders can be tested without them.
 */
export interface RequestInput<C> {
  readonly delivery: Delivery
  readonly config: C
  /** The URL at which people reach Tocsin (`--web.external-url`). */
  readonly externalURL: string
  /** The start of the attempt. */
  readonly now: Instant
  /** Reports the fingerprints of the alerts that a text with a limit has room for. */
  readonly reportFitting?: ((fingerprints: readonly string[]) => void) | undefined
  /** Reports why a field of the message had to be repaired. The text names the option. */
  readonly reportMistake?: ((error: string) => void) | undefined
  readonly render: Renderer
  readonly renderHtml: Renderer
  /**
   * Like `renderHtml`, but passes the HTML on in parts. For HTML without a limit, which takes megabytes for thousands
   * of alerts.
   */
  writeHtml(template: string, payload: Payload, write: WriteText): void
  /**
   * Reads the file at `path`, and trims its content unless `trim` is false. `option` is the configuration key that
   * contains the path, such as `url_file`. If the file cannot be read, throws an IntegrationError that names the option
   * and forbids a retry.
   */
  readFile(option: string, path: string, options?: { readonly trim?: boolean }): Promise<string>
}

/** The first argument of Send: the data of the notification, and the functions that send a message. */
export interface Attempt<C> extends RequestInput<C> {
  readonly clock: Clock
  /** Aborts when the attempt takes too long, and at shutdown. */
  readonly signal: AbortSignal
  request(request: HttpRequest, signal: AbortSignal): Promise<HttpResponse | HttpFailure>
  /** See Network.accessToken. Throws an IntegrationError that allows a retry. */
  accessToken(grant: OAuth2Grant, refused?: string): Promise<string>
  submitMail(mail: OutgoingMail, server: MailServer): Promise<MailResult>
}

/** What a mail server's credentials are read with. */
export type MailServerInput<C> = Pick<Attempt<C>, 'config' | 'readFile' | 'accessToken'>

/**
 * The outcome of one attempt. If the service refuses the notification or cannot be reached, that is a result and not an
 * exception.
 */
export type SendResult =
  | {
      readonly sent: true
      /**
       * Data to store for the group. The next notification receives it as `delivery.previous`. If `data` is undefined,
       * the stored data does not change.
       */
      readonly data?: DeliveryData
      /** What did not arrive with the message. It is reported as a failure. Only a `deferral` is sent again. */
      readonly problems?: readonly DeliveryProblem[]
      /** Present if recipients of a mail were refused for now. They get an attempt of their own. */
      readonly deferral?: Deferral
      /** Says which recipients were refused permanently, and why. They get a dead letter. */
      readonly refusal?: string
    }
  | {
      readonly sent: false
      /** Whether another attempt may succeed. */
      readonly retry: boolean
      readonly reason: FailureReason
      /** The error message for the log. It contains neither secrets nor URLs. */
      readonly error: string
      /** How long the service asked Tocsin to wait before the next attempt. */
      readonly after?: Duration
      /** True if the service has refused the login or the connection, and would refuse that of any other attempt. */
      readonly isClientRefused?: true
      /**
       * True if the service may have handled the message all the same, as when its response got lost. `earlier` if that
       * applies only to an earlier request of the attempt: see `afterEarlier`.
       */
      readonly mayHaveArrived?: true | 'earlier'
    }

/**
 * Returns the result of an attempt with two requests that both carry the message. If Slack accepts the edit to
 * "resolved" and rejects the reply, the attempt has failed, but people already see the resolution.
 */
export function afterEarlier<Result extends SendResult>(earlier: SendResult | undefined, last: Result): Result {
  return !last.sent && (earlier?.sent || earlier?.mayHaveArrived) ? { mayHaveArrived: 'earlier', ...last } : last
}

/** Ends an attempt that cannot continue, for example because of a failing template or an unreadable file. */
export class IntegrationError extends Error {
  readonly retry: boolean
  readonly reason: FailureReason

  constructor(
    message: string,
    options: { readonly retry: boolean; readonly reason?: FailureReason } = { retry: false },
  ) {
    super(message)
    this.name = 'IntegrationError'
    this.retry = options.retry
    this.reason = options.reason ?? 'other'
  }
}

/**
 * Renders a template with a notification's data. Throws a TemplateError if the template fails. Integrations call it
 * through `fieldRenderer`, which repairs such a field.
 */
export type Renderer = (template: string, payload: Payload) => string

/**
 * Reports a configuration error. `key` is the key with the error, or undefined if the error concerns the entry as a
 * whole.
 */
export type ReportIssue = (key: string | undefined, message: string, hint: string) => void
