// What the main thread and a worker thread exchange to compose a message. structuredClone can copy all of these values.

import type { FailureReason } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { CloneableConfig } from '../../platform/network/cloneable-config.ts'
import type { NamedText } from '../../platform/template/template-set.ts'
import type { RequestInput } from '../contract.ts'
import type { IntegrationConfig } from '../integration.ts'
import type { RenderedRouteLabels } from '../rendering/render-route-labels.ts'
import type { CloneableDelivery, LabelLists } from './cloneable-delivery.ts'

export interface ComposeInput {
  /** Identifies the configuration. A worker thread that does not have this configuration asks for it. */
  readonly configuration: string
  /**
   * The position of the integration's entry in the configuration. If undefined, the worker thread does not compose a
   * message, but renders the labels of the notification's route.
   */
  readonly entry: number | undefined
  readonly delivery: CloneableDelivery
  /** The number of alerts. The worker thread requests the alerts themselves separately. */
  readonly alertCount: number
  readonly externalURL: string
  readonly now: Instant
}

/** The message, the labels of the route, or the IntegrationError that `compose` has thrown. */
export type ComposeOutput =
  /** `fitting` and `mistakes` have the calls of `reportFitting` and `reportMistake` in RequestInput. */
  | {
      readonly message: unknown
      readonly fitting: readonly (readonly string[])[]
      readonly mistakes: readonly string[]
    }
  | { readonly routeLabels: CloneableRouteLabels }
  | { readonly error: { readonly message: string; readonly retry: boolean; readonly reason: FailureReason } }

export type CloneableRouteLabels = Omit<RenderedRouteLabels, 'labels'> & { readonly labels: LabelLists }

/**
 * A request of the worker thread. The answers are:
 * - a ComposeConfiguration
 * - a list of CloneableAlert that begins with the alert at the position `from`. It has only some of the alerts, so that
 *   copying them does not block the event loop of the main thread
 * - the result of RequestInput.readFile. The main thread reads the file, because it must know the file's secrets to
 *   remove them from errors
 */
export type ComposeRequest =
  | { readonly want: 'configuration' }
  | { readonly want: 'alerts'; readonly from: number }
  | { readonly want: 'file'; readonly parameters: Parameters<RequestInput<unknown>['readFile']> }

/** Everything that messages depend on, except the notifications. */
export interface ComposeConfiguration {
  readonly templates: readonly NamedText[]
  readonly entries: readonly CloneableConfig<IntegrationConfig>[]
}
