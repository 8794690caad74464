// Shows the version, uptime, cluster and storage of the server.

import { plural, t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import type { WireOperation } from '../../../api/tocsin/operation-schema.ts'
import { useDeadLetters, useOperation, useStatus } from '../../api/queries.ts'
import { cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { Fact, FactList } from '../../components/fact-list/fact-list.tsx'
import { Age, ExactTime } from '../../components/time/times.tsx'
import { clockOffsetText } from './clock-offset-text.ts'
import classes from './status-page.module.css'

const clusterStates = { ready: t`ready`, settling: t`settling`, disabled: t`disabled` }

export function ServerSection() {
  const { data: status } = useStatus()
  const { data: operation } = useOperation()
  const { data: letters = [] } = useDeadLetters()
  if (status === undefined) return null
  const { versionInfo, cluster, uptime } = status
  const { members = [], engine } = operation?.cluster ?? {}
  return (
    <TitledCard title={t`Server`}>
      <div className={cardRow}>
        <FactList>
          <Fact name={t`Version`}>
            Tocsin {versionInfo.tocsin}{' '}
            <span className="quiet">
              · {t`compatible with Alertmanager ${versionInfo.version}`} · {versionInfo.goVersion}
            </span>
          </Fact>
          <Fact name={t`Uptime`}>
            <Age at={uptime} />{' '}
            <span className="quiet">
              ·{' '}
              <Trans>
                since <ExactTime at={uptime} />
              </Trans>
            </span>
          </Fact>
          <Fact name={t`Cluster`}>
            {clusterStates[cluster.status]}
            {cluster.name !== undefined && (
              <span className="quiet">
                {' '}
                · {cluster.name}, {plural(cluster.peers.length, { one: '# replica', other: '# replicas' })}
              </span>
            )}
            {engine !== undefined && (
              <span className="quiet">
                {' '}
                · {engine.problem === undefined ? t`engine connected` : t`engine unavailable`}
              </span>
            )}
            {members.length > 1 && (
              <ul className={classes.list}>
                {members.map((member) => (
                  <Member key={member.name} member={member} />
                ))}
              </ul>
            )}
          </Fact>
          {operation !== undefined && (
            <Fact name={t`Storage`}>
              <code className="mono">{operation.storage.directory}</code>{' '}
              <span className="quiet">· {operation.storage.problem === undefined ? t`writable` : t`not writable`}</span>
              {operation.storage.quarantinedFiles.length > 0 && (
                <ul className={classes.list} aria-label={t`Quarantined files`}>
                  {operation.storage.quarantinedFiles.map(({ path, at, bytes }) => (
                    <li key={path}>
                      <code className="mono">{path}</code>{' '}
                      <span className="quiet">
                        <Trans>
                          · damaged file, quarantined <Age at={at} /> ago, {Math.ceil(bytes / 1_000_000)} MB
                        </Trans>
                      </span>
                    </li>
                  ))}
                </ul>
              )}
            </Fact>
          )}
          {letters.length > 0 && <Fact name={t`Dead letters`}>{letters.length}</Fact>}
        </FactList>
      </div>
    </TitledCard>
  )
}

type ClusterMember = NonNullable<WireOperation['cluster']>['members'][number]

function Member({ member }: { readonly member: ClusterMember }) {
  const { name, address, isSelf = false, since, version, clockOffset = 0 } = member
  return (
    <li>
      {address}{' '}
      <span className="quiet">
        {name} · {isSelf ? t`this server` : version === undefined ? 'Alertmanager' : `Tocsin ${version}`} ·{' '}
        <Trans>
          since <ExactTime at={since} />
        </Trans>
        {Math.abs(clockOffset) >= 2 && ` · ${t`its clock is ${clockOffsetText(clockOffset)}`}`}
      </span>
    </li>
  )
}
