// The page to which the link in a message leads: what fires, who was paged, what comes next, and the buttons to answer.
// It is made for a phone.

import { plural, t } from '@lingui/core/macro'
import { useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import { useMemo } from 'react'
import type { WireLinkedGroup, WireResolvedAlert } from '../../../features/escalation/schema.ts'
import { isHeartbeatName } from '../../../model/heartbeat-name.ts'
import { minute } from '../../../model/time/instant.ts'
import { useGroups } from '../../api/queries.ts'
import type { QueryName } from '../../api/query-names.ts'
import { FieldError } from '../../components/field/field-error.tsx'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { labelOf } from '../../filter/labels.ts'
import { useServices } from '../../services.tsx'
import { isAnswered, toEntries } from '../alerts/view-model/entries.ts'
import { AcknowledgeForm } from './acknowledge-form.tsx'
import classes from './acknowledge-page.module.css'
import { DeliveryFacts } from './delivery-facts.tsx'
import { FiringAlerts, ResolvedAlerts } from './linked-alerts.tsx'

export function AcknowledgePage() {
  const { client } = useServices()
  const { group: id = '' } = useParams({ strict: false })
  const { data, error } = useQuery({
    queryKey: ['linked-group' satisfies QueryName, id],
    queryFn: ({ signal }) =>
      client.readLive<WireLinkedGroup>(`api/tocsin/v1/escalations/group?${new URLSearchParams({ id })}`, signal),
    // The live stream does not report that an acknowledgement has reached its end.
    refetchInterval: ({ state }) => state.data?.alerts.some((each) => each.acknowledgedUntil) === true && minute / 4,
  })
  const { data: resolved = [] } = useQuery({
    queryKey: ['linked-group' satisfies QueryName, id, 'resolved'],
    queryFn: ({ signal }) =>
      client.readLive<readonly WireResolvedAlert[]>(
        `api/tocsin/v1/escalations/resolved?${new URLSearchParams({ id })}`,
        signal,
      ),
  })
  return (
    <div className={classes.page}>
      {data === undefined ? (
        <PageTitle>{t`Acknowledge`}</PageTitle>
      ) : (
        <LinkedGroup group={data} hasResolved={resolved.length > 0} />
      )}
      {resolved.length > 0 && <ResolvedAlerts alerts={resolved} />}
      <FieldError text={error === null ? undefined : t`The alerts could not be loaded: ${error.message}`} />
      <OtherGroups own={data?.unacknowledged ?? []} />
    </div>
  )
}

/**
 * Leads to the Alerts page, and says how many of its groups need someone too.
 * @param props.own the fingerprints of this page's unanswered alerts
 */
function OtherGroups({ own }: { readonly own: readonly string[] }) {
  const { data } = useGroups()
  const count = useMemo(() => {
    const here = new Set(own)
    const groups = data === undefined ? [] : toEntries(data, new WeakMap())
    const notified = groups.flatMap(({ group, entries }) => (group.integrations.length > 0 ? entries : []))
    const open = notified.filter((entry) => !isAnswered(entry) && !here.has(entry.alert.fingerprint))
    const names = new Set(open.map(({ alert }) => labelOf(alert.labels, 'alertname')))
    return [...names].filter((name) => !isHeartbeatName(name)).length
  }, [data, own])
  // The server may have left out further unanswered groups.
  const { groups = 0, regrouped = {} } = data?.window ?? {}
  if (count > 1 && groups > Object.keys(regrouped).length)
    return <Link to="/alerts">{t`At least ${count} other groups are unanswered`}</Link>
  return (
    <Link to="/alerts">
      {count === 0
        ? t`All alerts`
        : plural(count, { one: '# other group is unanswered', other: '# other groups are unanswered' })}
    </Link>
  )
}

function LinkedGroup({ group, hasResolved }: { readonly group: WireLinkedGroup; readonly hasResolved: boolean }) {
  const { firing, suppressed, alerts, unacknowledged, outOfBounds } = group
  if (firing === 0)
    return (
      <>
        <PageTitle>{t`Nothing to acknowledge`}</PageTitle>
        {suppressed > 0 && <p>{t`The alerts in this notification are still firing, but are silenced or inhibited.`}</p>}
        {suppressed === 0 && !hasResolved && (
          <p>{t`The alerts in this notification have resolved, or the notification is too old to find them.`}</p>
        )}
      </>
    )
  return (
    <>
      <PageTitle>
        {unacknowledged.length + outOfBounds === 0
          ? t`Acknowledged`
          : plural(firing, { one: '# alert firing', other: '# alerts firing' })}
      </PageTitle>
      {unacknowledged.length + outOfBounds === 0 && (
        <p className="quiet">{t`Alerts that join the group or fire again are still sent. To prevent this, silence them.`}</p>
      )}
      <FiringAlerts {...group} />
      {firing > alerts.length && <p>{t`… and ${firing - alerts.length} more`}</p>}
      <DeliveryFacts {...group} />
      {unacknowledged.length + group.onRequest.length > 0 && <AcknowledgeForm {...group} />}
      {outOfBounds > 0 && (
        <p>
          {plural(outOfBounds, {
            one: '# alert is outside your role’s scope.',
            other: '# alerts are outside your role’s scope.',
          })}
        </p>
      )}
    </>
  )
}
