// Makes one configuration of the main file and its parts.

import type { Rota } from '../../../model/rota.ts'
import { alertRulesOf } from '../alert-rules.ts'
import { type Config, type DecodedConfig, once, printConfig } from '../config.ts'
import { configHash } from '../config-hash.ts'
import { receiversInUse } from '../receiver-references.ts'
import { type DecodedReceiver, type ReceiverConfig, receiverConfigOf } from '../schema/receiver-schema.ts'
import { rotasAmong } from '../schema/rota-schema.ts'
import type { Part, PartOutcome } from './part.ts'
import { mergeRules } from './part-rules.ts'
import { mergeTemplates } from './part-templates.ts'

/** Returns the configuration with the versions of the parts that are in force. Their names must not conflict. */
export function mergeParts(
  { config, complete, context, variables }: DecodedConfig,
  outcomes: readonly PartOutcome[],
): Config {
  const parts = outcomes.flatMap(({ part }) => part ?? [])
  const receivers = [...complete.receivers, ...parts.flatMap((part) => part.receivers)]
  // Without `include`, amtool can read the printed configuration.
  const merged = { ...mergeRules(complete, parts), receivers, include: [] }
  const lineOf = (value: object) => context.lineOf(value === merged.route ? complete.route : value)
  const contents = parts.map(({ name, bounds, text }) => `\0${name}\0${bounds?.matchers.join()}\0${text}`)
  return Object.freeze({
    ...config,
    ...alertRulesOf(merged, { route: merged.route, lineOf }),
    hash: configHash(config.text + (config.overlay?.text ?? '') + contents.join('')),
    original: once(() => printConfig(merged, [variables, ...parts.map((part) => part.variables)])),
    expandedValues: [...config.expandedValues, ...parts.flatMap((part) => part.variables?.secrets ?? [])],
    templateSet: mergeTemplates(config.templateSet, parts),
    receivers: [...config.receivers, ...parts.flatMap(receiversOf)],
    rotas: new Map([...config.rotas, ...parts.flatMap((part) => rotasOf(part, complete.receivers))]),
    receiversInUse: receiversInUse(merged),
    warnings: [...config.warnings, ...parts.flatMap(({ warnings }) => warnings)],
    parts: outcomes,
  })
}

/** A member that was deleted from one file is not the receiver of the same name in another part. */
function rotasOf({ receivers }: Part, ofMain: readonly DecodedReceiver[]): readonly (readonly [string, Rota])[] {
  const own = new Set(receivers.flatMap(({ name, rota }) => (rota === undefined ? [] : name)))
  return own.size === 0 ? [] : [...rotasAmong([...ofMain, ...receivers])].filter(([name]) => own.has(name))
}

function receiversOf({ receivers }: Part): readonly ReceiverConfig[] {
  return receivers.map(receiverConfigOf).map((receiver) => ({
    ...receiver,
    integrations: receiver.integrations.map((entry) => ({ ...entry, isChecked: true })),
  }))
}
