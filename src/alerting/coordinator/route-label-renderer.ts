// Renders the labels of routes, which may be templates.

import type { MessageComposer } from '../../integrations/composing/message-composer.ts'
import {
  type RenderedRouteLabels,
  renderRouteLabels,
  type UnrenderedNotification,
} from '../../integrations/rendering/render-route-labels.ts'
import { budgetFor } from '../../integrations/rendering/renderers.ts'
import type { Config } from '../config/config.ts'

/** Returns a promise only if rendering the labels takes long. */
export type RenderRouteLabels = (
  notification: UnrenderedNotification,
) => RenderedRouteLabels | Promise<RenderedRouteLabels>

interface RouteLabelRendererOptions {
  readonly config: Config
  /** If undefined, all labels are rendered in the main thread, however long that takes. */
  readonly composer: MessageComposer | undefined
  readonly externalURL: () => string
}

export function routeLabelRenderer({ config, composer, externalURL }: RouteLabelRendererOptions): RenderRouteLabels {
  if (composer !== undefined) return (notification) => composer.renderRouteLabels(notification, externalURL())
  return (notification) =>
    renderRouteLabels(notification, {
      templates: config.templateSet,
      externalURL: externalURL(),
      budget: budgetFor(notification.alerts),
    })
}
