// Opens what --web.config.file enables: TLS, logins and permissions.

import type { AccessPlugins } from '../api/server.ts'
import type { WebConfig } from '../api/web/web-config.ts'
import type { WebConfigFile } from '../api/web/web-config-file.ts'
import type { Services } from '../features/feature.ts'
import { WorkerPool } from '../platform/event-loop/workers/worker-pool.ts'
import { workerFile } from '../platform/package-files.ts'
import type { WorkerJobs } from '../worker.ts'
import type { Options } from './options.ts'

export interface WebAccess {
  /** Undefined without that flag and --config.overlay, as is `access`. */
  readonly file?: WebConfigFile
  readonly access?: AccessPlugins
  /** Whether clients of the web port currently need a login or a certificate. */
  readonly hasLogins: () => boolean
}

/** Throws an Error if the file is invalid. The thread that compares passwords is added to `opened`. */
export async function openWebAccess(
  {
    web: { configFile, corsOrigin },
    overlayFile,
    isOverlayOptional,
  }: Pick<Options, 'web' | 'overlayFile' | 'isOverlayOptional'>,
  { logger, ...parts }: Pick<Services, 'clock' | 'bus' | 'logger' | 'network' | 'records' | 'externalURL'>,
  opened: AsyncDisposableStack,
): Promise<WebAccess> {
  if (configFile === '' && overlayFile === '') return { hasLogins: () => false }
  // The module is imported only if it is needed, because Node.js' TLS is slow to load.
  const { openWebConfig } = await import('../api/access/open-web-config.ts')
  const logins = opened.use(new WorkerPool<WorkerJobs>({ clock: parts.clock, file: workerFile }))
  const { file, access } = openWebConfig(configFile, {
    ...parts,
    onProblem: () => parts.bus.emit({ type: 'problems changed' }),
    onTlsSwitched: (isOn) =>
      logger.warn(`The web configuration turns TLS ${isOn ? 'on' : 'off'}, which takes effect only after a restart`),
    warn: (warning) => logger.warn('The web configuration may not work as intended', { warning }),
    onApplied(changes) {
      const lists = Object.entries(changes).filter(([, names]) => names.length > 0)
      if (lists.length === 0) return
      logger.info(
        'The web configuration has changed',
        Object.fromEntries(lists.map(([key, names]) => [key, names.join('; ')])),
      )
    },
    corsOrigin,
    overlayFile,
    isOverlayOptional,
    comparePassword: (input, signal) => logins.run('comparePassword', input, { signal }),
  })
  return { file, access, hasLogins: () => access.hasLogins() || needsCredentials(file.load().config) }
}

/** Also covers a change of the file that the access control will apply only at the next request. */
function needsCredentials({ needsLogin, tlsServerConfig: tls }: WebConfig): boolean {
  const isOptional = tls.clientAuthType === 'RequestClientCert' || tls.clientAuthType === 'VerifyClientCertIfGiven'
  const needsCertificate = isOptional ? tls.clientAllowedSans !== undefined : tls.clientAuthType.startsWith('Require')
  return needsCertificate || needsLogin
}
