// Loads the file of --web.config.file, and the section `web` of the overlay. Loads them again when one of them, or a
// certificate or secret that they name, has changed.

import { existsSync, statSync } from 'node:fs'
import type { SecureContextOptions } from 'node:tls'
import { errorMessage } from '../../model/error-message.ts'
import { type Duration, type Instant, second } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { summarizeProblem } from '../../platform/schema/config-error.ts'
import { readConfigText, type Warn } from '../../platform/schema/decode-text.ts'
import type { AccessSettings } from './access-settings.ts'
import { asksForCertificate, tlsFiles, tlsOptions } from './tls.ts'
import { parseWebConfig, type TlsServerConfig, type WebConfig } from './web-config.ts'
import { parseWebSection, type WebSection } from './web-overlay.ts'

const retryPause: Duration = second

export interface WebSettings {
  readonly config: WebConfig
  /** Undefined when the server uses plain HTTP. */
  readonly tls: SecureContextOptions | undefined
}

interface LoadedSettings {
  readonly settings: WebSettings
  /** The file of --web.config.file alone. */
  readonly base: WebConfig
  readonly section: WebSection | undefined
  /** The configuration file and the certificates and secrets that it names. */
  readonly files: readonly string[]
  /** The inode, size and modification time of each file when it was read. */
  readonly stamp: string
  /**
   * Why the files cannot be used, so that `settings` is wholly or partly that of earlier ones. For certificates, this
   * also happens during a renewal, because tools replace the certificate and the key one after the other.
   */
  readonly problem?: string | undefined
}

export interface WebConfigFileOptions {
  readonly clock: Clock
  /** The value of --config.overlay, or ''. */
  readonly overlayFile?: string
  /** True if an `overlayFile` that does not exist counts as empty. */
  readonly isOverlayOptional?: boolean
  readonly warn?: Warn
  /** Called when `problem` has changed. */
  readonly onProblem?: () => void
  /** Called when the files turn TLS on or off. The ports keep the protocol that they had at the start. */
  readonly onTlsSwitched?: (isOn: boolean) => void
}

export class WebConfigFile {
  readonly #file: string
  readonly #options: WebConfigFileOptions
  readonly #hadTlsAtStart: boolean
  readonly #listeners = new Set<(settings: WebSettings) => void>()
  #loaded: LoadedSettings
  #portTls: TlsServerConfig | undefined
  /** When the files were last loaded, if that has failed. */
  #failedAt: Instant | undefined

  /**
   * @param file '' if there is only an overlay
   * @throws ConfigError, or an Error for a certificate that cannot be used
   */
  constructor(file: string, options: WebConfigFileOptions) {
    this.#options = options
    this.#file = file
    this.#loaded = loadSettings(file, options)
    this.#hadTlsAtStart = hasTls(this.#loaded)
    if (this.#hadTlsAtStart) this.#portTls = this.#loaded.settings.config.tlsServerConfig
  }

  /**
   * Returns the current settings, and loads the files again if one of them has changed. This check is fast enough to
   * run for each connection and each request. A renewed certificate is therefore used immediately, as in
   * exporter-toolkit. While a file is invalid, the last valid settings stay in force, because refusing all requests
   * would refuse all alerts.
   * @returns the same object until one of the files changes
   */
  load(): WebSettings {
    const { clock } = this.#options
    const previous = this.#loaded
    const stamp = stampOf(previous.files)
    const hasChanged = stamp !== previous.stamp
    // The cause of a failure may end unnoticed by the stamp: a missing secret appears, or its permissions are
    // corrected.
    const isRetryDue = this.#failedAt !== undefined && Math.abs(clock.now() - this.#failedAt) >= retryPause
    if (!hasChanged && !isRetryDue) return previous.settings
    let next: LoadedSettings
    try {
      next = loadSettings(this.#file, hasChanged ? this.#options : { ...this.#options, warn: () => {} }, previous)
    } catch (error) {
      next = { ...previous, stamp, problem: errorMessage(error) }
    }
    this.#failedAt = next.problem === undefined ? undefined : clock.now()
    if (hasChanged || next.problem !== previous.problem) this.#replace(next)
    return this.#loaded.settings
  }

  /** Calls `listener` whenever `load` has found new settings, until the returned function is called. */
  watch(listener: (settings: WebSettings) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** The TLS settings that the ports apply, also while a restart is pending. Undefined if they use plain HTTP. */
  get portTls(): TlsServerConfig | undefined {
    return this.#portTls
  }

  /** Why the present files are not in force. Undefined if they are. */
  get problem(): string | undefined {
    this.load()
    return this.#loaded.problem
  }

  /** Reports that the settings that `load` has returned cannot be applied. */
  refuse(error: unknown): void {
    this.#replace({ ...this.#loaded, problem: errorMessage(error) })
  }

  #replace(loaded: LoadedSettings): void {
    const hasChanged = loaded.problem !== this.#loaded.problem
    const isSwitched = hasTls(loaded) !== hasTls(this.#loaded) && hasTls(loaded) !== this.#hadTlsAtStart
    const isNew = loaded.settings !== this.#loaded.settings
    this.#loaded = loaded
    if (this.#hadTlsAtStart && hasTls(loaded)) this.#portTls = loaded.settings.config.tlsServerConfig
    if (isNew) for (const listener of this.#listeners) listener(loaded.settings)
    if (isSwitched) this.#options.onTlsSwitched?.(hasTls(loaded))
    if (hasChanged) this.#options.onProblem?.()
  }
}

function hasTls({ settings }: LoadedSettings): boolean {
  return settings.tls !== undefined
}

/**
 * @param previous what to keep when the certificate files or the overlay cannot be used; if undefined, the error is
 * thrown
 */
function loadSettings(file: string, options: WebConfigFileOptions, previous?: LoadedSettings): LoadedSettings {
  const own = [file, options.overlayFile ?? ''].filter((path) => path !== '')
  // The stamp is taken before the files are read. If one changes in between, the next call of `load` reads it again.
  const stamp = stampOf(own)
  const text = file === '' ? '' : readConfigText(file, '--web.config.file')
  const base = parseWebConfig(text, file, {
    warn: options.warn,
    previous: previous?.section ? undefined : previous?.base,
  })
  let problem: string | undefined
  /**
   * A mistake in the overlay, which is mostly about routes, or a half-renewed certificate must not keep other changes
   * from applying.
   */
  function orPrevious<T>(load: () => T, keep: (previous: LoadedSettings) => T): T {
    try {
      return load()
    } catch (error) {
      if (previous === undefined) throw error
      problem = errorMessage(error)
      return keep(previous)
    }
  }
  const section = orPrevious(
    () => loadSection(base, options, previous),
    (earlier) => earlier.section,
  )
  const excluded = [...base.basicAuthExcludedPaths, ...(section?.basicAuthExcludedPaths ?? [])]
  const config = {
    ...base,
    ...section,
    basicAuthExcludedPaths: excluded,
    warnings: [...base.warnings, ...(section?.warnings ?? [])],
  }
  const { tlsServerConfig: tls, tocsin } = config
  // A file is empty for a moment while an editor saves it. It may stay empty once its users have moved to the overlay.
  const hasMoved = section !== undefined && previous?.section === undefined
  if (previous !== undefined && isEmpty(text) && restrictsClients(previous.base) && !hasMoved)
    throw new Error(`${file} is empty: restore it, or restart Tocsin to turn its settings off`)
  const lost = previous && findLostSection(previous.settings.config, config)
  if (lost !== undefined) throw new Error(`${file} has lost ${lost}`)
  for (const warning of config.warnings) options.warn?.(summarizeProblem(warning))
  const secrets = [tocsin?.oidc?.clientSecretFile, tocsin?.oidc?.sessionSecretFile].flatMap((each) => each?.path ?? [])
  const named = [...(tls.enabled ? tlsFiles(tls) : []), ...secrets]
  return {
    base,
    section,
    files: [...own, ...named],
    stamp: [stamp, ...named.map((path) => stampOf([path]))].join(' '),
    settings: {
      config,
      tls: tls.enabled
        ? orPrevious(
            () => tlsOptions(tls),
            ({ settings }) => settings.tls,
          )
        : undefined,
    },
    problem,
  }
}

function loadSection(
  base: WebConfig,
  { overlayFile: file = '', isOverlayOptional }: WebConfigFileOptions,
  previous: LoadedSettings | undefined,
): WebSection | undefined {
  if (file === '') return undefined
  const text = isOverlayOptional && !existsSync(file) ? '' : readConfigText(file, '--config.overlay')
  const section = parseWebSection({ file, text }, { base, previous: previous?.settings.config })
  const lost = previous?.section && findLostSection(previous.section, section ?? base)
  if (lost !== undefined) throw new Error(`${file} has lost web.${lost}`)
  return section
}

/**
 * Returns the key whose loss would turn roles or logins off, with advice. Such an edit is not applied, because an
 * editor may be saving the file, or a template may have left the section out.
 */
function findLostSection(before: AccessSettings, after: AccessSettings): string | undefined {
  if (before.tocsin?.hasRoles && !after.tocsin?.hasRoles)
    return 'tocsin.role_bindings: restore it, or restart Tocsin to turn roles off'
  if (before.needsLogin && !after.needsLogin)
    return 'basic_auth_users: restore it, or restart Tocsin to turn logins off'
  return undefined
}

function restrictsClients({ needsLogin, tocsin, tlsServerConfig }: WebConfig): boolean {
  return needsLogin || tocsin !== undefined || asksForCertificate(tlsServerConfig)
}

/** Whether a YAML text has nothing but comments. */
function isEmpty(text: string): boolean {
  return text.split('\n').every((line) => /^(?:---)?\s*(?:#|$)/.test(line))
}

function stampOf(files: readonly string[]): string {
  return files
    .map((file) => {
      const stat = statSync(file, { bigint: true, throwIfNoEntry: false })
      return stat === undefined ? 'none' : `${stat.ino}-${stat.size}-${stat.mtimeNs}`
    })
    .join(' ')
}
