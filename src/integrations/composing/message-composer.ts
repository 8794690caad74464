// Composes the messages of one configuration. Small messages are composed at once. Composing a large one would block
// the event loop, so a worker thread does it.

import { randomUUID } from 'node:crypto'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { Delivery, Notification } from '../../model/notification.ts'
import { type Duration, minute } from '../../model/time/instant.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import { type JobOptions, WorkerEndedError } from '../../platform/event-loop/workers/worker-pool.ts'
import { abortReason } from '../../platform/network/abort-reason.ts'
import { toCloneableConfig } from '../../platform/network/cloneable-config.ts'
import { Budget } from '../../platform/template/budget.ts'
import type { TemplateSet } from '../../platform/template/template-set.ts'
import { type IntegrationDefinition, IntegrationError, type RequestInput } from '../contract.ts'
import type { Composer, IntegrationConfig } from '../integration.ts'
import {
  hasTemplates,
  type RenderedRouteLabels,
  renderRouteLabels,
  type UnrenderedNotification,
} from '../rendering/render-route-labels.ts'
import { sizeOfAlerts } from '../rendering/renderers.ts'
import { fromLists, toCloneableAlert, toCloneableDelivery } from './cloneable-delivery.ts'
import type { ComposeInput, ComposeOutput, ComposeRequest } from './compose-protocol.ts'

/**
 * If the alerts have more characters than this, a worker thread composes the message. At this size, the JSON of a
 * webhook takes about 4 ms. Templates may take longer, so they also have a budget, and go to the thread when they have
 * used it up.
 */
const maxSizeInPlace = 200_000

/** The outline of a message takes its time for each alert, however short that is: about 10 ms for this many. */
const maxAlertsInPlace = 700

/** If the alerts have more characters than this, a worker thread renders the labels of their route. */
const maxSizeForRouteLabels = 100_000

/**
 * If the alerts have more characters than this, composing their message takes tens of megabytes of memory. This is the
 * size of about 800 ordinary alerts.
 */
const maxOrdinarySize = 500_000

/** If a worker thread takes longer than this, Tocsin assumes that it hangs. */
const maxComposeTime: Duration = 5 * minute

/** How many alerts are copied for a worker thread in one event loop iteration. Copying them takes about 2 ms. */
const alertsPerTurn = 100

type ReadFile = RequestInput<unknown>['readFile']

/** Runs the job of createComposeJob in a worker thread. */
export type RunComposeJob = (input: ComposeInput, options: JobOptions) => Promise<ComposeOutput>

export interface MessageComposerOptions {
  readonly templates: TemplateSet
  /** The entries of all receivers. */
  readonly entries: readonly IntegrationConfig[]
  readonly runJob: RunComposeJob
}

export class MessageComposer implements Composer {
  readonly #id = randomUUID()
  readonly #options: MessageComposerOptions

  constructor(options: MessageComposerOptions) {
    this.#options = options
  }

  async compose<C, G, M>(
    definition: IntegrationDefinition<C, G, M>,
    entry: IntegrationConfig,
    createInput: (budget: Budget) => RequestInput<C>,
    signal: AbortSignal,
  ): Promise<M> {
    const budget = Budget.forMainThread()
    const input = createInput(budget)
    const { alerts } = input.delivery
    if (alerts.length <= maxAlertsInPlace && sizeOfAlerts(alerts, maxSizeInPlace) <= maxSizeInPlace) {
      try {
        const message = await definition.compose({
          ...input,
          // A template that has only used up this small budget is no mistake. The worker thread renders it again.
          reportMistake(error) {
            if (budget.isExceeded) throw new IntegrationError(error)
            input.reportMistake?.(error)
          },
        })
        if (!budget.isExceeded) return message
      } catch (error) {
        if (!budget.isExceeded) throw error
      }
    }
    return (await this.#composeInWorker(entry, input, signal)) as M
  }

  /**
   * Renders the labels of a notification's route. Returns a promise only if a worker thread has to render them. If that
   * fails, all labels fail.
   */
  renderRouteLabels(
    notification: UnrenderedNotification,
    externalURL: string,
  ): RenderedRouteLabels | Promise<RenderedRouteLabels> {
    const { templates } = this.#options
    const { alerts, routeLabels } = notification
    if (!hasTemplates(routeLabels)) return { labels: routeLabels, failed: [] }
    if (sizeOfAlerts(alerts, maxSizeForRouteLabels) <= maxSizeForRouteLabels) {
      const budget = Budget.forMainThread()
      const rendered = renderRouteLabels(notification, { templates, externalURL, budget })
      if (!budget.isExceeded) return rendered
    }
    return this.#routeLabelsFromWorker(notification, externalURL)
  }

  async #routeLabelsFromWorker(
    notification: UnrenderedNotification,
    externalURL: string,
  ): Promise<RenderedRouteLabels> {
    const { alerts, now, routeLabels } = notification
    // The labels depend on the notification alone, so the other members are placeholders.
    const delivery = {
      notification: notification as Notification,
      alerts,
      reason: 'first notification',
      logKey: '',
    } as const
    try {
      const output = await this.#runJob({ entry: undefined, delivery, externalURL, now })
      if (!('routeLabels' in output)) throw new Error('the worker thread has not rendered the labels')
      const { labels, failed } = output.routeLabels
      return { labels: fromLists(labels), failed }
    } catch (error) {
      const { message } = error as Error
      return { labels: LabelSet.empty, failed: routeLabels.names.map((label) => ({ label, error: message })) }
    }
  }

  async #composeInWorker(
    entry: IntegrationConfig,
    { delivery, externalURL, now, readFile, reportFitting, reportMistake }: RequestInput<unknown>,
    signal: AbortSignal,
  ): Promise<unknown> {
    const index = this.#options.entries.indexOf(entry)
    let output: ComposeOutput
    try {
      output = await this.#runJob({ entry: index, delivery, externalURL, now }, { readFile, signal })
    } catch (error) {
      throw new IntegrationError(`the message could not be composed: ${reportIfBug(error, 'delivery')}`, {
        retry: signal.aborted || error instanceof WorkerEndedError,
        reason: abortReason(signal),
      })
    }
    if ('error' in output) throw new IntegrationError(output.error.message, output.error)
    if (!('message' in output)) return undefined
    for (const fingerprints of output.fitting) reportFitting?.(fingerprints)
    for (const error of output.mistakes) reportMistake?.(error)
    return output.message
  }

  #runJob(
    { delivery, ...rest }: Pick<ComposeInput, 'entry' | 'externalURL' | 'now'> & { readonly delivery: Delivery },
    { readFile, signal }: { readonly readFile?: ReadFile; readonly signal?: AbortSignal } = {},
  ): Promise<ComposeOutput> {
    const { templates, entries, runJob } = this.#options
    const { alerts } = delivery
    const onCall = async (call: unknown): Promise<unknown> => {
      const request = call as ComposeRequest
      switch (request.want) {
        case 'configuration':
          return { templates: templates.sources, entries: entries.map(toCloneableConfig) }
        case 'alerts':
          return alerts.slice(request.from, request.from + alertsPerTurn).map(toCloneableAlert)
        case 'file':
          return readFile?.(...request.parameters)
        default:
          return request satisfies never
      }
    }
    return runJob(
      { ...rest, configuration: this.#id, delivery: toCloneableDelivery(delivery), alertCount: alerts.length },
      {
        ...(signal && { signal }),
        maxTime: maxComposeTime,
        queueKey: delivery.notification.receiver,
        isLarge: sizeOfAlerts(alerts, maxOrdinarySize) > maxOrdinarySize,
        onCall,
      },
    )
  }
}
