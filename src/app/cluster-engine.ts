// Reads --cluster.engine and the file of --cluster.engine-config: how the instances of a cluster reach their engine,
// Redis or Valkey.

import { type RedisConnection, type RedisCredentials, redisConnector } from '../cluster/redis/redis-connection.ts'
import { parseRedisUrl } from '../cluster/redis/redis-url.ts'
import { SystemAuthorities, usesSystemAuthorities } from '../platform/network/http-client/system-authorities.ts'
import { checkTls, readTlsMaterial, tlsConnectOptions } from '../platform/network/http-client/tls.ts'
import { readFileKeepingBytes } from '../platform/read-text-file.ts'
import { decodeText, readConfigText } from '../platform/schema/decode-text.ts'
import { member, optional } from '../platform/schema/field.ts'
import { object } from '../platform/schema/fields/object.ts'
import { filePath, secret, text } from '../platform/schema/fields/text-fields.ts'
import { tlsConfig } from '../platform/schema/http-client/tls.ts'
import type { Secret } from '../platform/schema/secret.ts'

const login = {
  username: member(text, 'Username. Without one, the password is that of the user `default`.'),
  password: member(secret, 'Password.'),
  password_file: member(filePath, 'File with the password, read for each connection.'),
}

const sentinelLogin = object('the login for the sentinels', login)

const engineConfig = object('the configuration of the cluster engine', {
  url: member(secret, 'URL of the engine, unless --cluster.engine has it.'),
  ...login,
  sentinel: member(optional(sentinelLogin), 'Login for the sentinels.'),
  tls_config: member(optional(tlsConfig), 'Certificates for an encrypted connection.'),
  prefix: member(text, 'What all keys in the engine begin with.', { initial: 'tocsin' }),
})

export interface ClusterEngine {
  /** What all keys of the cluster begin with. */
  readonly prefix: string
  readonly connect: () => Promise<RedisConnection>
}

export interface ClusterEngineOptions {
  /** The value of --cluster.engine, or ''. */
  readonly url: string
  /** The value of --cluster.engine-config, or ''. */
  readonly configFile: string
  /** The value of --cluster.label. */
  readonly label: string
}

/**
 * Checks the settings, and does not connect yet. Passwords and certificates in files are read again for each
 * connection.
 * @throws ConfigError, or an Error for a URL or a certificate that cannot be used
 */
export function openClusterEngine({ url, configFile, label }: ClusterEngineOptions): ClusterEngine {
  const configText = configFile === '' ? '' : readConfigText(configFile, '--cluster.engine-config')
  const config = decodeText(engineConfig, { text: configText, file: configFile })
  const { address, credentials, usesTls } = urlIn(url, config.url)
  if (/[{}]/.test(config.prefix + label))
    throw new Error('the prefix and the label of the cluster must not contain braces')
  checkTls(config.tlsConfig)
  checkLogin(config)
  if (config.sentinel !== undefined) checkLogin(config.sentinel)
  const connectToRedis = redisConnector(address)
  const isEncrypted = usesTls || config.tlsConfig !== undefined
  const authorities = new SystemAuthorities(process.env)
  return {
    // The braces keep all keys on the same node of a Redis Cluster.
    prefix: `{${config.prefix}${label === '' ? '' : `:${label}`}}`,
    async connect() {
      if (isEncrypted && usesSystemAuthorities(config.tlsConfig)) await authorities.install()
      return connectToRedis({
        credentials: { ...credentials, ...(await readLogin(config)) },
        sentinelCredentials: config.sentinel === undefined ? {} : await readLogin(config.sentinel),
        tls: isEncrypted ? tlsConnectOptions(config.tlsConfig, await readTlsMaterial(config.tlsConfig)) : undefined,
      })
    },
  }
}

/** Throws an Error that names the flag or the file, but not the URL, which may contain a password. */
function urlIn(flag: string, configured: Secret | undefined): ReturnType<typeof parseRedisUrl> {
  if (flag !== '' && configured !== undefined)
    throw new Error('both --cluster.engine and --cluster.engine-config have a URL: remove one of them')
  const source = flag === '' ? 'url in the file of --cluster.engine-config' : '--cluster.engine'
  try {
    return parseRedisUrl(flag || (configured?.reveal() ?? ''))
  } catch (error) {
    throw new Error(`${source}: ${(error as Error).message}`, { cause: error })
  }
}

interface Login {
  readonly username: string
  readonly password: Secret | undefined
  readonly passwordFile: string
}

async function readLogin({ username, password, passwordFile }: Login): Promise<RedisCredentials> {
  const secretText = passwordFile === '' ? password?.reveal() : await readPassword(passwordFile)
  return { ...(username !== '' && { username }), ...(secretText !== undefined && { password: secretText }) }
}

async function readPassword(file: string): Promise<string> {
  try {
    const password = (await readFileKeepingBytes(file)).trim()
    // ioredis takes a password as a string, and sends it in UTF-8.
    if (!password.isWellFormed()) throw new Error('it is not UTF-8, but maybe Windows-1252; save it as UTF-8')
    return password
  } catch (error) {
    throw new Error(`cannot read password_file ${file}: ${(error as Error).message}`, { cause: error })
  }
}

function checkLogin({ password, passwordFile }: Login): void {
  if (password !== undefined && passwordFile !== '')
    throw new Error('--cluster.engine-config: only one of password and password_file can be set')
}
