// GET, POST and DELETE /api/tocsin/v1/acknowledgements.

import type {
  AcknowledgementInput,
  AcknowledgementStore,
} from '../../alerting/acknowledgements/acknowledgement-store.ts'
import { recordCost } from '../../alerting/capacity/costs.ts'
import type { ApiDeps } from '../../api/api-deps.ts'
import { invalidRequest, refusal } from '../../api/api-route.ts'
import { checkBounds } from '../../api/identity/alert-bounds.ts'
import { emptyResponse, errorResponse } from '../../api/response/api-response.ts'
import { listResponse, notOnDisk, unwrittenChange } from '../../api/response/record-responses.ts'
import { fingerprints } from '../../api/tocsin/fingerprints.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { defineRoute, type TocsinRoute } from '../../api/tocsin/tocsin-route.ts'
import * as w from '../../api/wire.ts'
import type { Acknowledgement } from '../../model/acknowledgement.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Duration } from '../../model/time/instant.ts'
import { readVersionHeader, versionHeader } from '../../model/version-header.ts'
import type { Services } from '../feature.ts'
import { parseAcknowledgement } from './posted-acknowledgement.ts'
import { WireAcknowledgement, WirePostableAcknowledgement } from './schema.ts'

interface Needs extends Pick<Services, 'clock' | 'scheduler' | 'alerts'>, Pick<ApiDeps, 'capacity'> {
  /** See `Config.acknowledgementDuration`. */
  defaultDuration(): Duration | undefined
  /** Notifies receivers that alerts were acknowledged. Never rejects. */
  announce(alerts: readonly Alert[], input: AcknowledgementInput): Promise<unknown>
}

const badVersion = `${versionHeader} must be a time such as 2026-01-31T12:00:00Z`

export function acknowledgementRoutes(
  store: AcknowledgementStore,
  { clock, scheduler, alerts, capacity, defaultDuration, announce }: Needs,
): readonly TocsinRoute[] {
  const refusals = {
    400: invalidRequest,
    403: refusal('An alert is outside the bounds of the role'),
    500: unwrittenChange,
  }
  const known = (wanted: readonly string[]): readonly Alert[] =>
    [...new Set(wanted)].flatMap((each) => alerts.get(each) ?? [])
  const acknowledgementsOf = (some: readonly Alert[]): readonly WireAcknowledgement[] =>
    some.flatMap(({ labels }) => {
      const acknowledgement = store.find(labels.fingerprint)
      return acknowledgement === undefined ? [] : wireAcknowledgement(labels, acknowledgement, store)
    })
  /** Separates the alerts that a request may change from the acknowledgements that its client has not seen. */
  const divide = (named: readonly Alert[], isKept: (stored: Acknowledgement) => boolean) => {
    const { changed = [], kept = [] } = Object.groupBy(named, ({ labels }) => {
      const stored = store.find(labels.fingerprint)
      return stored !== undefined && isKept(stored) ? 'kept' : 'changed'
    })
    return { changed, kept: acknowledgementsOf(kept).map((each) => ({ ...each, kept: true })) }
  }
  return [
    defineRoute({
      method: 'GET',
      path: '/acknowledgements',
      permission: 'read',
      summary: 'List the acknowledgements',
      responses: { 200: { description: 'Those that apply now', schema: w.list(WireAcknowledgement) } },
      handle: () =>
        listResponse(
          store.list(),
          ({ alert, acknowledgement }) => wireAcknowledgement(alert.labels, acknowledgement, store),
          scheduler.startJob(),
        ),
    }),
    defineRoute({
      method: 'POST',
      path: '/acknowledgements',
      takesVersion: true,
      permission: 'silence',
      summary: 'Acknowledge firing alerts',
      body: WirePostableAcknowledgement,
      responses: {
        200: { description: 'The new acknowledgements, and those that were kept', schema: w.list(WireAcknowledgement) },
        ...refusals,
      },
      async handle({ body, caller, headers }) {
        const basedOn = readVersionHeader(headers[versionHeader]) ?? Number.POSITIVE_INFINITY
        if (Number.isNaN(basedOn)) return errorResponse(400, badVersion)
        const now = clock.now()
        const input = parseAcknowledgement(body, {
          caller,
          now,
          defaultDuration: defaultDuration(),
        })
        if (!input.ok) return input.response
        const firing = known(body.fingerprints).filter((alert) => !isResolvedAt(alert, now))
        if (firing.length === 0)
          return errorResponse(400, 'only firing alerts can be acknowledged, and these are resolved or unknown')
        const outside = checkBounds(firing, caller, 'acknowledge')
        if (outside !== undefined) return outside
        const { createdBy, comment } = input.value
        // A request that is repeated after a lost response finds its own acknowledgement, which is no conflict.
        const { changed, kept } = divide(firing, (stored) =>
          stored.createdBy === createdBy
            ? stored.createdAt > basedOn && !['', comment].includes(stored.comment)
            : stored.createdAt > basedOn || body.keepOthers === true,
        )
        const added = changed.filter(({ labels }) => store.find(labels.fingerprint) === undefined).length
        const noRoom = capacity?.refusesToEnter(
          added * recordCost({ key: '', json: JSON.stringify(input.value) }),
          () =>
            store
              .list()
              .reduce((count, { acknowledgement }) => count + Number(acknowledgement.createdBy === createdBy), 0),
        )
        if (noRoom !== undefined) return errorResponse(400, noRoom)
        // A change of only the end is not announced, nor is the removal of a note.
        const taken = changed.filter(({ labels }) => {
          const before = store.find(labels.fingerprint)
          return before?.createdBy !== createdBy || (comment !== '' && comment !== before.comment)
        })
        const boundLabels = [...new Set(caller?.grant.bounds?.flat().map(({ name }) => name))]
        const cover = body.group ? { boundLabels } : undefined
        const [error] = await Promise.all([
          store.acknowledge(changed, input.value, cover),
          announce(taken, input.value),
        ])
        if (error !== undefined) return notOnDisk(error)
        return { json: [...acknowledgementsOf(changed), ...kept] }
      },
    }),
    defineRoute({
      method: 'DELETE',
      path: '/acknowledgements',
      takesVersion: true,
      permission: 'silence',
      summary: 'Remove acknowledgements. It is no error if an alert has none',
      query: { fingerprint: w.about(fingerprints, 'The fingerprint of an alert.') },
      responses: {
        200: {
          description: 'The acknowledgements that were kept. Without any, the body is empty',
          schema: w.list(WireAcknowledgement),
        },
        ...refusals,
      },
      async handle({ query, caller, headers }) {
        const basedOn = readVersionHeader(headers[versionHeader]) ?? Number.POSITIVE_INFINITY
        if (Number.isNaN(basedOn)) return errorResponse(400, badVersion)
        const named = known(query.fingerprint)
        const outside = checkBounds(named, caller, 'acknowledge')
        if (outside !== undefined) return outside
        const { changed, kept } = divide(named, ({ createdAt }) => createdAt > basedOn)
        const writes = changed.map(({ labels }) => store.end(labels.fingerprint, caller?.identity?.name, basedOn))
        const error = (await Promise.all(writes)).find(Boolean)
        if (error !== undefined) return notOnDisk(error)
        return kept.length === 0 ? emptyResponse : { json: kept }
      },
    }),
  ]
}

/** Returns the acknowledgement of the alert with these labels in the format of the API. */
export function wireAcknowledgement(
  labels: LabelSet,
  acknowledgement: Acknowledgement,
  store: Pick<AcknowledgementStore, 'coversGroupsOf'>,
): WireAcknowledgement {
  const { createdBy, comment, createdAt, endsAt } = acknowledgement
  return {
    fingerprint: labels.fingerprint,
    labels: labels.toJSON(),
    createdBy,
    comment,
    createdAt: isoTime(createdAt),
    ...(endsAt !== undefined && { endsAt: isoTime(endsAt) }),
    ...(store.coversGroupsOf(labels) && { group: true }),
  }
}
