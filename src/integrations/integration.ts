// Builds the integrations through which the pipeline sends notifications. Each one combines a vendor's definition and a
// configured entry with the network, the clock and the template renderers.

import { UnsupportedJsonError } from '../formats/go/json.ts'
import type { Alert } from '../model/alert.ts'
import type { MessageStyle } from '../model/message/message-style.ts'
import type { Delivery } from '../model/notification.ts'
import { type Duration, minute } from '../model/time/instant.ts'
import { reportBug, reportIfBug } from '../platform/bug-reports.ts'
import { type Clock, withDeadline } from '../platform/event-loop/clock.ts'
import { abortReason } from '../platform/network/abort-reason.ts'
import type { HttpRequest, Network } from '../platform/network/network.ts'
import type { OAuth2Grant } from '../platform/schema/http-client/oauth2.ts'
import type { Secret } from '../platform/schema/secret.ts'
import { Budget } from '../platform/template/budget.ts'
import { TemplateError } from '../platform/template/template-error.ts'
import {
  type Attempt,
  afterEarlier,
  type IntegrationDefinition,
  IntegrationError,
  type RequestInput,
  type SendResult,
} from './contract.ts'
import type { EntryConfig } from './entry-members.ts'
import type { MailTransport } from './mail.ts'
import { readOptionFile } from './read-option-file.ts'
import { integrations } from './registry.ts'
import { selectAlerts } from './rendering/payload.ts'
import { budgetFor, type CreateRenderers } from './rendering/renderers.ts'
import { AttemptSecrets } from './secrets/attempt-secrets.ts'
import { PayloadRedactor } from './secrets/payload-redactor.ts'
import { isTemplate, type Service, serviceWith } from './service.ts'

/** One integration of one receiver, ready to send. */
export interface Integration {
  readonly name: string
  /**
   * The position among the receiver's entries of the same vendor. The notification log identifies integrations by this
   * number, too.
   */
  readonly index: number
  readonly sendResolved: boolean
  /** Whether its messages have a link to acknowledge. The link finds its alerts in the notification log. */
  readonly hasLinks?: boolean
  /**
   * The configured `timeout` of one attempt, which the integration enforces itself. If it is absent, the caller must
   * limit the attempt.
   */
  readonly timeout?: Duration
  /** Absent if the integration shares its service with no other. */
  readonly service?: Service
  /**
   * Makes one attempt. Never rejects. The attempt fails when `signal` aborts. The reason of this failure is
   * `contextDeadlineExceeded` if the signal's reason is a TimeoutError, and `contextCanceled` otherwise.
   * @param onComposing called with a promise that settles when the message is composed, which can take long
   */
  send(delivery: Delivery, signal: AbortSignal, onComposing?: OnComposing): Promise<AttemptResult>
  /** Closes the connections once the attempts under way have ended. */
  close(): Promise<void>
}

export type OnComposing = (composed: Promise<unknown>) => void

/** The outcome of an attempt, and what the attempt has sent. */
export type AttemptResult = SendResult & {
  /**
   * Returns the body of the last request, or the mail, without secrets. A long text is cut. Absent if the attempt
   * failed before it sent anything.
   */
  readonly payload?: () => string
  /**
   * The alerts of the delivery for which `max_alerts`, or the size limit of the service, has left no room. Absent if
   * there are none.
   */
  readonly leftOut?: readonly Alert[]
  /** Why fields of the message had to be repaired. The error or the problems of the result say so too. */
  readonly mistakes?: readonly string[]
  /** True if `after` concerns only this group, because a template may give other groups another endpoint or login. */
  readonly isOwnPause?: true
}

export type FailedAttempt = Extract<AttemptResult, { sent: false }>

/** One configured entry of a receiver. */
export interface IntegrationConfig<C extends EntryConfig = EntryConfig> {
  readonly name: string
  /** See Integration.index. */
  readonly index: number
  readonly sendResolved: boolean
  /** The entry as decoded by the vendor's schema. */
  readonly config: C
  /** That of its receiver. */
  readonly style?: MessageStyle
  /**
   * True if its certificates were checked when it was loaded. If they have become unusable since, only its
   * notifications fail.
   */
  readonly isChecked?: boolean
}

export interface Composer {
  /**
   * Composes the message of an attempt. Rejects with an IntegrationError if composing fails, or if `signal` aborts.
   * @param createInput creates the argument of `definition.compose`. The budget limits the cost of rendering its
   *   templates.
   */
  compose<C, G, M>(
    definition: IntegrationDefinition<C, G, M>,
    entry: IntegrationConfig,
    createInput: (budget: Budget) => RequestInput<C>,
    signal: AbortSignal,
  ): Promise<M>
}

/** The trace of one attempt. */
export interface AttemptTrace {
  /** Headers that connect what the receiver does with this attempt. They are added to the requests of the attempt. */
  readonly headers: Readonly<Record<string, string>>
  end(result: SendResult): void
}

/** The dependencies that all integrations share. */
export interface IntegrationContext {
  /**
   * The URL at which people reach Tocsin. Integrations read it for each notification, because its default contains the
   * port, which is known only once the server listens.
   */
  readonly externalURL: string
  readonly clock: Clock
  readonly network: Network
  readonly mail: MailTransport
  readonly createRenderers: CreateRenderers
  /** Reads the files that contain secrets. If absent, they are read from the disk. */
  readonly readFile?: RequestInput<EntryConfig>['readFile'] | undefined
  /** Secrets that may be in any option. Errors and payloads are shown without them. */
  readonly secrets?: readonly Secret[] | undefined
  /** Whether the result of an attempt gets no `payload`, to save memory. A failed one is kept until the retry. */
  readonly omitsPayload?: (delivery: Delivery) => boolean
  /** Composes the messages. If absent, they are composed in the main thread, however long that takes. */
  readonly composer?: Composer
  /**
   * Traces an attempt of the integration with this name. Returns undefined if the configuration has no section
   * `tracing`.
   */
  readonly traceAttempt?: ((delivery: Delivery, integration: string) => AttemptTrace | undefined) | undefined
}

/**
 * Builds the integration of a configured entry. Throws if the registry has no integration with the entry's name, or if
 * the entry's certificates are unusable. Alertmanager does not start with unusable certificates either.
 */
export function buildIntegration(entry: IntegrationConfig, context: IntegrationContext): Integration {
  const definition = integrations.find(({ name }) => name === entry.name)
  if (definition === undefined) throw new IntegrationError(`there is no integration ${entry.name}`)
  return bindIntegration(definition, entry, context)
}

/** Like buildIntegration, but with a definition that need not be in the registry. */
export function bindIntegration<C extends EntryConfig, G, M>(
  definition: IntegrationDefinition<C, G, M>,
  entry: IntegrationConfig<C>,
  context: IntegrationContext,
): Integration {
  const { name, index, sendResolved, config } = entry
  const { timeout } = config
  const http = definition.httpConfigOf?.(config) ?? config.httpConfig
  if (entry.isChecked !== true) context.network.check?.(http)
  const owner = {}
  registerMailServer({ definition, entry, context, owner })
  const serviceOptions = definition.service?.(config)
  const service = serviceOptions && serviceWith([definition.name, http, ...serviceOptions], definition.maxAtOnce)
  const payloads = new PayloadRedactor([config, context.secrets])
  const bound = { definition, entry, context, owner, http, service, payloads, send: definition.createSend() }
  return {
    name,
    index,
    sendResolved,
    ...(timeout !== undefined && timeout > 0 ? { timeout } : {}),
    ...(service && { service }),
    send: (delivery, signal, onComposing) => sendOrShorten(bound, { delivery, signal, onComposing }),
    close: async () => context.network.release?.(owner),
  }
}

/** What all attempts of an integration share. */
interface Bound<C extends EntryConfig, G, M> {
  readonly definition: IntegrationDefinition<C, G, M>
  readonly entry: IntegrationConfig<C>
  readonly context: IntegrationContext
  /** Identifies the integration's connections and tokens in the network. */
  readonly owner: object
  readonly http: C['httpConfig']
  readonly service: Service | undefined
  readonly payloads: PayloadRedactor
  readonly send: ReturnType<IntegrationDefinition<C, G, M>['createSend']>
}

/** The arguments of one attempt. */
interface Call {
  readonly delivery: Delivery
  readonly signal: AbortSignal
  readonly onComposing: OnComposing | undefined
  readonly style?: MessageStyle | undefined
  readonly onStatus?: (status: number) => void
}

/** What is collected during an attempt. */
interface Observed {
  readonly secrets: AttemptSecrets
  readonly trace: AttemptTrace | undefined
  sent: Pick<HttpRequest, 'body' | 'secrets'>
  /** The fingerprints of the alerts that the message has room for. Undefined if no size limit was reached. */
  fitting?: ReadonlySet<string>
  /** See `RequestInput.reportMistake`. A set, because some options are rendered several times. */
  mistakes?: Set<string>
}

function registerMailServer<C extends EntryConfig, G, M>(
  bound: Pick<Bound<C, G, M>, 'definition' | 'entry' | 'context' | 'owner'>,
): void {
  const { clock, mail, readFile = readOptionFile } = bound.context
  const server = bound.definition.mailServer?.({
    config: bound.entry.config,
    readFile,
    accessToken: (grant, refused) =>
      withDeadline(clock, minute, 'timed out', (signal) => accessToken(grant, { refused, signal }, bound)),
  })
  if (server !== undefined) mail.addServer?.(server)
}

async function accessToken(
  grant: OAuth2Grant,
  { refused, signal }: { readonly refused: string | undefined; readonly signal: AbortSignal },
  { context: { network }, owner }: { readonly context: IntegrationContext; readonly owner: object },
): Promise<string> {
  if (network.accessToken === undefined) throw new IntegrationError('no source of tokens is available')
  return network.accessToken(grant, { owner, signal, refused }).catch((error) => {
    throw new IntegrationError(reportIfBug(error, 'delivery'), { retry: true, reason: abortReason(signal) })
  })
}

/** A notice is always readable. In Alertmanager's style, a shift's reminder would be `[FIRING:1] ShiftBeginning`. */
function styleOf<C extends EntryConfig, G, M>(bound: Bound<C, G, M>, delivery: Delivery): MessageStyle | undefined {
  const { style = delivery.style } = bound.entry
  const isNotice = delivery.notification.path.kind === 'notice'
  return isNotice && !bound.definition.sendsRawAlerts ? { isReadable: true, zone: style?.zone } : style
}

/** If a service refuses a message in the readable style, for example for its markup, sends a short one instead. */
async function sendOrShorten<C extends EntryConfig, G, M>(bound: Bound<C, G, M>, call: Call): Promise<AttemptResult> {
  const style = styleOf(bound, call.delivery)
  if (!style?.isReadable) return makeAttempt(bound, { ...call, style })
  let status = 0
  const result = await makeAttempt(bound, { ...call, style, onStatus: (answered) => (status = answered) })
  if (result.sent || !mayBeRefusedForItsText(result, status)) return result
  const short = await makeAttempt(bound, { ...call, style: { ...style, isShort: true } })
  if (!short.sent) return short.retry ? afterEarlier(result, short) : afterEarlier(short, result)
  const problem = { reason: result.reason, error: `a short message has replaced one that was refused: ${result.error}` }
  return { ...short, problems: [problem, ...(short.problems ?? [])] }
}

async function makeAttempt<C extends EntryConfig, G, M>(bound: Bound<C, G, M>, call: Call): Promise<AttemptResult> {
  const { entry, context, service, payloads } = bound
  const secrets = new AttemptSecrets([entry.config, context.secrets])
  const observed: Observed = { secrets, trace: context.traceAttempt?.(call.delivery, entry.name), sent: {} }
  const result = await settled(() => composeAndSend(bound, call, observed))
  const { trace, fitting, sent } = observed
  const { body, secrets: others = [] } = sent
  const payload = body &&
    !context.omitsPayload?.(call.delivery) && { payload: payloads.later(body, [...secrets.read, ...others]) }
  const redacted = withMistakes(secrets.redact(result), observed)
  trace?.end(redacted)
  const leftOut = leftOutAlerts(call.delivery, fitting, entry.config.maxAlerts)
  // A file with a URL may contain a template too.
  const isOwnPause = 'after' in result && (service?.isTemplated || [...secrets.read].some(isTemplate))
  return { ...redacted, ...payload, ...(leftOut.length > 0 && { leftOut }), ...(isOwnPause && { isOwnPause }) }
}

/** Adds the mistakes in templates to a result. They may also be why the service has rejected the message. */
function withMistakes(result: SendResult, observed: Observed): AttemptResult {
  if (observed.mistakes === undefined) return result
  const mistakes = Array.from(observed.mistakes, (error) => observed.secrets.redactText(error))
  if (!result.sent) return { ...result, mistakes, error: [result.error, ...mistakes].join('; ') }
  const problems = mistakes.map((error) => ({ reason: 'templateError' as const, error }))
  return { ...result, mistakes, problems: [...(result.problems ?? []), ...problems] }
}

function leftOutAlerts(delivery: Delivery, fitting: Observed['fitting'], maxAlerts = 0): readonly Alert[] {
  if (fitting === undefined && maxAlerts === 0) return []
  const kept = fitting ?? new Set(selectAlerts(delivery, maxAlerts).alerts.map(({ alert }) => alert.labels.fingerprint))
  return delivery.alerts.filter(({ labels }) => !kept.has(labels.fingerprint))
}

async function composeAndSend<C extends EntryConfig, G, M>(bound: Bound<C, G, M>, call: Call, observed: Observed) {
  const { definition, entry, context } = bound
  const { clock, composer, createRenderers, readFile = readOptionFile } = context
  const { delivery, style, signal } = call
  const now = clock.now()
  const createInput = (budget: Budget): RequestInput<C> => ({
    delivery: style ? { ...delivery, style } : delivery,
    config: entry.config,
    externalURL: context.externalURL,
    now,
    reportFitting: (fingerprints) => {
      observed.fitting = new Set([...(observed.fitting ?? []), ...fingerprints])
    },
    reportMistake: (error) => {
      observed.mistakes = (observed.mistakes ?? new Set()).add(error)
    },
    ...observed.secrets.guard(createRenderers({ now, budget })),
    readFile: async (...file) => observed.secrets.add(await readFile(...file)),
  })
  // A small budget is enough, because `send` renders only short options, such as a key.
  const attempt = { ...createInput(Budget.forMainThread()), clock, signal, ...transportsOf(bound, call, observed) }
  const message =
    composer === undefined
      ? definition.compose(createInput(budgetFor(delivery.alerts)))
      : composer.compose(definition, entry, createInput, signal)
  if (message instanceof Promise) call.onComposing?.(message)
  return bound.send(attempt, await message)
}

/** Returns the functions through which an attempt reaches its service. They note what is sent. */
function transportsOf<C extends EntryConfig, G, M>(
  bound: Bound<C, G, M>,
  { signal, onStatus }: Call,
  observed: Observed,
): Pick<Attempt<C>, 'request' | 'accessToken' | 'submitMail'> {
  const { context, owner, http } = bound
  const { trace, secrets } = observed
  return {
    request(request, requestSignal) {
      if (request.body !== undefined) observed.sent = request
      const traced = trace === undefined ? request : { ...request, headers: { ...request.headers, ...trace.headers } }
      const response = context.network.request(traced, { owner, http, signal: requestSignal })
      if (onStatus) response.then((answer) => 'status' in answer && onStatus(answer.status)).catch(() => undefined)
      return response
    },
    accessToken: async (grant, refused) => secrets.add(await accessToken(grant, { refused, signal }, bound)),
    async submitMail(mail, server) {
      // The history keeps only the beginning, which is in the first part.
      const [beginning = ''] = mail.data
      observed.sent = { body: beginning }
      return context.mail.send(mail, server, signal)
    },
  }
}

/** Each service words a refused text differently. So any client error counts, unless it is about the URL or login. */
function mayBeRefusedForItsText({ reason, error, mayHaveArrived }: FailedAttempt, status: number): boolean {
  return (
    reason === 'clientError' &&
    mayHaveArrived !== true &&
    ![402, 404, 405, 407, 408, 409, 410].includes(status) &&
    !/not[ _]found|archived|upgraded|_auth\b/i.test(error.slice(0, 200))
  )
}

/** Converts any exception into a failed result, so that a faulty integration cannot stop the pipeline. */
async function settled(send: () => Promise<SendResult>): Promise<SendResult> {
  try {
    return await send()
  } catch (error) {
    if (error instanceof IntegrationError)
      return { sent: false, retry: error.retry, reason: error.reason, error: error.message }
    const isBadInput = error instanceof TemplateError || error instanceof UnsupportedJsonError
    const message = isBadInput ? error.message : reportBug(error, 'delivery')
    return { sent: false, retry: false, reason: 'other', error: message }
  }
}
