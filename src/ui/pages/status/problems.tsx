// Shows problems of the server that an operator must solve, such as a rejected configuration, a full disk or damaged
// data.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import type { WireOperation } from '../../../api/tocsin/operation-schema.ts'
import { useOperation } from '../../api/queries.ts'
import { CardCode } from '../../components/card/card-code.tsx'
import { cardBody, TitledCard } from '../../components/card/titled-card.tsx'
import { ExactTime, ShortTime } from '../../components/time/times.tsx'
import { clockOffsetText } from './clock-offset-text.ts'
import { conditionTexts } from './condition-texts.ts'
import { missingHeartbeats } from './summarize-problems.ts'

export function Problems() {
  const { data } = useOperation()
  if (data === undefined) return null
  const { cluster, config, storage, missingClusterFlag } = data
  return (
    <>
      {data.problems?.map(({ rule, severity, detail }) => {
        const text = conditionTexts()[rule]
        return (
          text && (
            <Problem key={rule} severity={severity} title={text.title}>
              <p>{text.advice}</p>
              <CardCode wraps>{detail}</CardCode>
            </Problem>
          )
        )
      })}
      {missingHeartbeats(data).map((name) => (
        <Problem key={name} severity="critical" title={t`The heartbeat ${name} is missing`}>
          <p>{t`Its sender's alerts are probably missing too. Check the sender. If the outage is planned, silence the alert TocsinHeartbeatMissing.`}</p>
        </Problem>
      ))}
      {config.refused !== undefined && (
        <Problem
          severity="critical"
          title={
            <Trans>
              Configuration rejected at <ShortTime at={config.refused.at} />
            </Trans>
          }
        >
          <p>
            {config.loaded === undefined
              ? t`No configuration is loaded.`
              : t`The previous configuration is still in effect.`}{' '}
            <Trans>
              Fix the file, then reload with <code className="mono">kill -HUP</code> or{' '}
              <code className="mono">POST /-/reload</code>.
            </Trans>
          </p>
          <CardCode>{config.refused.error}</CardCode>
        </Problem>
      )}
      <PartProblems config={config} />
      {data.reassignedShifts?.map(({ rota, receiver, previous }) => (
        <Problem key={rota} severity="warning" title={t`A reload has put ${receiver} on call for ${rota}`}>
          <p>{t`Until then, ${previous} was on call. To change the members from a future date onward, restore the list and add a rotation.`}</p>
          <Link to="/on-call">{t`On call`}</Link>
        </Problem>
      ))}
      {data.ignoredOverrides?.map(({ id, receiver, by, problem = '' }) => (
        <Problem key={id} severity="warning" title={t`${by} is not covering for ${receiver}`}>
          <p>{t`Since a reload, this override has no effect, so ${receiver} is paged: ${problem}.`}</p>
          <Link to="/on-call">{t`Overrides`}</Link>
        </Problem>
      ))}
      {storage.problem !== undefined && (
        <Problem severity="critical" title={t`Storage is not writable`}>
          <p>
            <Trans>
              New silences are rejected until <code className="mono">{storage.directory}</code> is writable again.{' '}
              {storage.problem}
            </Trans>
          </p>
        </Problem>
      )}
      {cluster?.engine?.problem !== undefined && (
        <Problem severity="warning" title={t`The cluster engine is unavailable`}>
          <p>
            {t`The problem is: ${cluster.engine.problem}.`}{' '}
            {cluster.problem === undefined
              ? t`In the meantime, the replicas communicate as peers.`
              : t`Until this is fixed, notifications may be sent more than once.`}
          </p>
        </Problem>
      )}
      {cluster?.problem !== undefined && cluster.engine?.problem === undefined && (
        <Problem severity="warning" title={t`Notifications may be sent more than once`}>
          <p>{t`In the cluster, ${cluster.problem}. It may be down. If it is running, it also sends notifications until the replicas reconnect.`}</p>
        </Problem>
      )}
      {cluster?.stopped?.map((address) => (
        <Problem key={address} severity="warning" title={t`The replica at ${address} is not running`}>
          <p>
            <Trans>
              Start it again. If it is no longer needed, remove it from <code className="mono">--cluster.peer</code>.
            </Trans>
          </p>
        </Problem>
      ))}
      {missingClusterFlag !== undefined && (
        <Problem severity="warning" title={t`Replicas may be unable to join`}>
          <p>
            <Trans>
              By default, the cluster port uses the address of the web port, and is closed if that port needs a login.
              If this server has replicas, start it with <code className="mono">{missingClusterFlag}</code>. Otherwise,
              turn clustering off with <code className="mono">--cluster.listen-address=</code>.
            </Trans>
          </p>
        </Problem>
      )}
      {cluster?.bypassesLogins && (
        <Problem severity="warning" title={t`The cluster port has no authentication`}>
          <p>
            <Trans>
              Anyone who can reach it can read all alerts and create any silence, regardless of roles and the silence
              policy. Require certificates with <code className="mono">--cluster.tls-config</code>, or close it with{' '}
              <code className="mono">--cluster.listen-address=</code>.
            </Trans>
          </p>
        </Problem>
      )}
      {cluster?.clockOffset !== undefined && (
        <Problem severity="warning" title={t`This machine's clock is wrong`}>
          <p>{t`The other replicas' clocks are ${clockOffsetText(cluster.clockOffset)}. Check the time on this machine.`}</p>
        </Problem>
      )}
      {data.clockDifference !== undefined && (
        <Problem severity="warning" title={t`A client's clock differs from this server's`}>
          <p>{t`Firing alerts arrive already expired, so no one is notified of them. The clocks differ by at least ${data.clockDifference} seconds. Check the time on this machine and on those that send alerts.`}</p>
        </Problem>
      )}
      {data.defaultExternalURL !== undefined && <LinkProblem url={data.defaultExternalURL} />}
      {storage.quarantined.map(({ at, file, to, count, error, isTooLarge, recoveredRows, uncertainRows }) => (
        <Problem
          key={JSON.stringify([file, to])}
          severity="warning"
          title={
            isTooLarge
              ? t`Not all stored alerts were loaded`
              : count > 1
                ? t`Damaged data was quarantined ${count} times`
                : t`Damaged data was quarantined`
          }
        >
          <p>
            <Trans>
              <ExactTime at={at} />: moved from <code className="mono">{file}</code> to{' '}
              <code className="mono">{to}</code>. Nothing was deleted.
            </Trans>{' '}
            {error}
            {recoveredRows !== undefined && `. ${t`${recoveredRows} rows were recovered.`}`}
            {uncertainRows !== undefined && ` ${t`These may be outdated or deleted: ${uncertainRows}.`}`}
          </p>
        </Problem>
      ))}
    </>
  )
}

function PartProblems({
  config: { parts = [], kubernetesProblem, areResourcesMissing },
}: Pick<WireOperation, 'config'>) {
  const rejected = parts.filter(({ error }) => error !== undefined)
  return (
    <>
      {kubernetesProblem !== undefined && (
        <Problem severity={areResourcesMissing ? 'critical' : 'warning'} title={t`Requests to Kubernetes are failing`}>
          <p>
            {areResourcesMissing
              ? t`The teams' routes are missing, because their resources have never been loaded. Their alerts go to other receivers.`
              : t`Previously loaded resources are still in effect.`}
          </p>
          <CardCode>{kubernetesProblem}</CardCode>
        </Problem>
      )}
      {rejected.map(({ name, inForce, error = '' }) => (
        <Problem key={name} severity={inForce === 'none' ? 'critical' : 'warning'} title={t`${name} was rejected`}>
          <p>
            {inForce === 'none'
              ? t`No version of it is in effect, so its receivers are not notified.`
              : t`Its last good version is still in effect.`}{' '}
            {t`The rest of the configuration is not affected.`}
          </p>
          <CardCode>{error}</CardCode>
        </Problem>
      ))}
    </>
  )
}

/** The server only guesses its URL. The guess is doubtful if this browser has come by another address. */
function LinkProblem({ url }: { readonly url: string }) {
  const path = location.pathname.replace(/\/[^/]*$/, '')
  if (new URL(url).origin === location.origin + path) return null
  const flag = `--web.external-url=${location.origin}${path}`
  return (
    <Problem severity="warning" title={t`Links in notifications may not work`}>
      <p>
        <Trans>
          All links, including those to acknowledge an alert, begin with <code className="mono">{url}</code>. You opened
          the web UI at a different address. If your team uses that address too, start Tocsin with{' '}
          <code className="mono">{flag}</code>.
        </Trans>{' '}
        {path !== '' && t`If a proxy removes the path from requests, also set --web.route-prefix=/.`}
      </p>
    </Problem>
  )
}

interface ProblemProps {
  readonly severity: 'critical' | 'warning'
  readonly title: ReactNode
  readonly children: ReactNode
}

function Problem({ severity, title, children }: ProblemProps) {
  return (
    <TitledCard title={title} severity={severity}>
      <div className={cardBody}>{children}</div>
    </TitledCard>
  )
}
