// The jobs of the child processes for uploaded configurations. SimulationWorkers starts them, and answers their calls.

import { findDeletedMembers } from '../../alerting/config/checks/deleted-members.ts'
import type { Config } from '../../alerting/config/config.ts'
import { parseMatchers } from '../../model/matchers/matcher-parser.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { CallBack } from '../../platform/event-loop/workers/worker-protocol.ts'
import { fromCloneableConfig } from '../../platform/network/cloneable-config.ts'
import { ConfigError } from '../../platform/schema/config-error.ts'
import type { SimulationJobs, Upload } from './api/simulation-workers.ts'
import { compareReceivers } from './compare-receivers.ts'
import { previewReceiver } from './preview/preview-receiver.ts'
import { type HistorySource, searchAll } from './replay/history-source.ts'
import { simulateHistory } from './replay/simulate-history.ts'
import type { Baseline } from './schema.ts'
import { serverOf } from './server-calls.ts'
import { checkUpload, decodeUpload, withPartsInForce } from './uploaded-config.ts'

/** In characters. */
const maxResultSize = 2_000_000
const maxErrorLength = 20_000

/** @param clock the real time */
export function uploadJobs(clock: Pick<Clock, 'now'>): SimulationJobs {
  return {
    checkUpload: withSmallResult((upload) => checkUpload(upload, clock.now())),
    previewUpload: withSmallResult(async ({ receiver, matchers, externalURL, now, inForce, ...upload }, callBack) => {
      const decoded = withPartsInForce(decodeUpload(upload), upload)
      const { options = [], expandedValues = [] } = inForce ? fromCloneableConfig(inForce) : {}
      const receivers = decoded.receivers.map((each) =>
        each.name === receiver
          ? {
              ...each,
              integrations: each.integrations.map((entry, index) => ({
                ...entry,
                config: options[index] ?? entry.config,
              })),
            }
          : each,
      )
      const config = { ...decoded, receivers, expandedValues }
      return previewReceiver(
        { config, receiver, matchers: parseMatchers(matchers, upload.mode), server: serverSource(callBack), now },
        externalURL,
      )
    }),
    simulateUpload: withSmallResult(
      async ({ from, to, timeout, isClustered, baseline, running, printed, ...upload }, callBack) => {
        const decoded = decodeUpload(upload)
        const errors = findDeletedMembers({ ...decoded, now: clock.now() }, 'error')
        if (errors.length > 0) throw new ConfigError(errors)
        const config = withPartsInForce(decoded, upload)
        const copy = decodeCopy(running, baseline)
        const result = await simulateHistory({
          config,
          running: baseline === 'running' ? copy : undefined,
          history: { ...serverSource(callBack), isClustered },
          from,
          to,
          timeout,
          clock,
          onProgress: serverOf(callBack).send,
        })
        return { ...result, ...(copy && { settings: compareReceivers(config, printed, copy) }) }
      },
    ),
  }
}

/**
 * Hiding secrets can make a valid file invalid, for example if one has an anchor that is used elsewhere. A comparison
 * with what was sent then works without the copy.
 */
function decodeCopy(running: Upload, baseline: Baseline): Config | undefined {
  try {
    return withPartsInForce(decodeUpload(running), running)
  } catch (error) {
    if (baseline === 'sent' && error instanceof ConfigError) return undefined
    throw error
  }
}

function serverSource(callBack: CallBack): HistorySource {
  const { history, current } = serverOf(callBack)
  return { entries: (selection) => searchAll(history.search, selection), current }
}

/**
 * The event loop of the server copies results and errors. With aliases, a short configuration can make both enormous.
 */
function withSmallResult<P extends unknown[], R>(job: (...parameters: P) => Promise<R>): typeof job {
  return async (...parameters) => {
    const result = await job(...parameters).catch((error: Error) => {
      throw new Error(reportIfBug(error, 'simulation').slice(0, maxErrorLength))
    })
    let size = 0
    JSON.stringify(result, (key, value: unknown) => {
      size += key.length + (typeof value === 'string' ? value.length : 1)
      if (size > maxResultSize)
        throw new Error(
          'the result is too large to show: use tocsin simulate, or tocsin receiver preview --config.file',
        )
      return value
    })
    return result
  }
}
