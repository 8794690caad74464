// Connects the sources of the configuration: its files, and the resources in Kubernetes.

import { join } from 'node:path'
import { configLoader, type LoadOptions } from '../../config/load-config.ts'
import type { EventBus } from '../../events/event-bus.ts'
import type { ResourceController } from '../../kubernetes/resource-controller.ts'
import type { Options } from '../options.ts'

interface ConfigSources {
  readonly loadConfig: ReturnType<typeof configLoader>
  /** Undefined without --kubernetes.alertmanager-configs. The caller attaches the engine to it, and disposes of it. */
  readonly kubernetes: ResourceController | undefined
}

/** Throws an Error if resources are to be read, but there are no credentials for Kubernetes. */
export async function openConfigSources(
  options: Options,
  { clock, bus, environment }: Pick<LoadOptions, 'clock' | 'environment'> & { readonly bus: EventBus },
): Promise<ConfigSources> {
  const module = options.kubernetes && (await import('../../kubernetes/resource-controller.ts'))
  const kubernetes = options.kubernetes && (await module?.watchResources(options.kubernetes, { clock, bus }))
  const loadConfig = configLoader(options.configFile, {
    mode: options.features.matcherMode,
    retention: options.retention,
    clock,
    environment,
    partsDirectory: join(options.storagePath, 'config-parts'),
    resources: kubernetes?.list,
  })
  return { loadConfig, kubernetes }
}
