// Connects the event recorder with the rest of the server. Its outputs follow the configuration.

import type { Cluster } from '../cluster/cluster.ts'
import type { Clock } from '../event-loop/clock.ts'
import type { FairScheduler } from '../event-loop/fair-scheduler.ts'
import type { EventOutput, SerializedEvent } from '../event-recorder/event-output.ts'
import { EventRecorder } from '../event-recorder/event-recorder.ts'
import type { EventRecorderConfig } from '../event-recorder/event-recorder-schema.ts'
import { KafkaOutput } from '../event-recorder/kafka/kafka-output.ts'
import { kafkaProducer } from '../event-recorder/kafka/kafka-producer.ts'
import { fileOutput, stdoutOutput } from '../event-recorder/line-outputs.ts'
import { WebhookOutput } from '../event-recorder/webhook-output.ts'
import type { EventBus } from '../events/event-bus.ts'
import type { Network } from '../integrations/network.ts'
import type { Matcher } from '../model/matchers/matcher.ts'
import { memberPosition } from '../model/member-position.ts'
import { walkRoutes } from '../routing/route.ts'
import type { SilenceStore } from '../silences/silence-store.ts'
import type { BuildInfo } from '../version.ts'
import type { Engine } from './engine.ts'

export interface StartEventRecorderOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly scheduler: FairScheduler
  readonly network: Network
  readonly silences: SilenceStore
  readonly engine: Engine
  readonly instance: string
  readonly cluster: Cluster
  readonly build: BuildInfo
}

/** Starts the event recorder. Call this function before the configuration is loaded: the event `config loaded` makes it open its outputs. */
export function startEventRecorder(options: StartEventRecorderOptions): EventRecorder {
  const { clock, bus, scheduler, silences, engine, instance, cluster, build } = options
  let matchersOfRoutes: ReadonlyMap<string, readonly Matcher[]> = new Map()
  const recorder = new EventRecorder({
    clock,
    bus,
    scheduler,
    instance,
    clusterPosition: () => memberPosition(cluster.name, cluster.members),
    build: { version: build.compatibleWith, context: `(tocsin=${build.version}, runtime=${build.runtime})` },
    sources: {
      clock,
      matchersOf: (routeId) => matchersOfRoutes.get(routeId) ?? [],
      groupKeys: () => Array.from(engine.groups(), ({ key }) => key),
      findSilence: (id) => silences.get(id),
      findInhibitRule: (labels, now) => engine.findInhibitRule(labels, now),
    },
  })
  bus.on('config loaded', ({ isPartial }) => {
    const { route, eventRecorder } = engine.config
    matchersOfRoutes = new Map(Array.from(walkRoutes(route), ({ id, matchers }) => [id, matchers]))
    if (!isPartial) recorder.setOutputs(openOutputs(eventRecorder, options))
  })
  return recorder
}

function openOutputs(config: EventRecorderConfig, options: StartEventRecorderOptions): readonly EventOutput[] {
  return [
    ...config.fileOutputs.map(({ path }) => fileOutput(path)),
    ...config.webhookOutputs.map((webhook) => openWebhook(webhook, options)),
    ...config.kafkaOutputs.map(
      (kafka) => new KafkaOutput({ ...options, config: kafka, producer: kafkaProducer(kafka, options.instance) }),
    ),
    ...config.stdoutOutputs.map(stdoutOutput),
  ]
}

function openWebhook(
  config: EventRecorderConfig['webhookOutputs'][number],
  { clock, bus, network }: StartEventRecorderOptions,
): EventOutput {
  const output: WebhookOutput = new WebhookOutput({
    config,
    clock,
    network,
    onDrop: ({ type }: SerializedEvent) => bus.emit({ type: 'event dropped', eventType: type, output: output.name }),
    onFailure: (error) => bus.emit({ type: 'event output failed', output: output.name, error }),
  })
  return output
}
