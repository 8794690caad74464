// Explains the errors of Redis to those who run it.

import { explainConnectionFailure, settingsWith } from '../../platform/network/connection-failure.ts'

/** What an error with a certain text means, and what to do. */
const explanations: readonly (readonly [RegExp, string])[] = [
  [/WRONGPASS|NOAUTH/, 'it rejects the username or the password'],
  [
    /NOPERM|ACL failure|user executing the script/,
    'the user lacks a right; docs/reference/cluster.md lists all that are needed',
  ],
  [/READONLY/, 'the server is a replica; use the address of the primary, or redis+sentinel:'],
  [/\bOOM\b/, 'its memory is full; raise maxmemory'],
  [/DB index is out of range/, 'it has no database with the number in the URL'],
  [/LOADING/, 'it is still loading its data'],
  [/WRONGTYPE/, 'its keys contain data of another program; set another prefix in the file of --cluster.engine-config'],
  [/TRYAGAIN|Too many Cluster redirections/, 'its keys are being moved to another node'],
  [/MOVED|ASK |CROSSSLOT/, 'the server belongs to a Redis Cluster; use redis+cluster:'],
  [/cluster support disabled/, 'the server belongs to no Redis Cluster; use redis:'],
  [/CLUSTERDOWN|MASTERDOWN|NOREPLICAS|refresh slots/, 'a part of it is down'],
  [/MISCONF/, 'it cannot write to its disk, and therefore accepts no changes'],
  [/unknown command .sentinel/i, 'the hosts in the URL are not sentinels'],
  [/unknown command .auth/i, 'it accepts no login'],
  [/Unknown RESP type/, 'the server is neither a Redis nor a Valkey'],
  [/unknown (sub)?command/i, 'it is too old; Redis 6.2 or Valkey 7.2 is needed'],
  [/no sentinel names/, 'no sentinel that answers knows the primary'],
  [/timed out|ETIMEDOUT/i, 'it does not answer'],
  [/is closed|isn't writeable|EPIPE|ECONNRESET/, 'it closes the connection; if it expects TLS, use rediss:'],
]

const settings = settingsWith('the URL', 'use redis: instead of rediss:')

/** Where in a script the error occurred, which is of no use to the reader. */
const scriptPosition = / script: \w+, on @user_script:\d+\.?/

/** A server repeats the parameters of a command that it does not know. Those of AUTH include the password. */
const quotedParameters = /, with args beginning with:.*/s

/** Returns why the engine cannot be used, in one line. */
export function explainRedisError(error: unknown): string {
  const text = error instanceof Error ? error.message || error.name : String(error)
  const message = text.replace(scriptPosition, '').replace(quotedParameters, '').replace(/\s+/g, ' ').trim()
  const [, explanation] = explanations.find(([pattern]) => pattern.test(message)) ?? []
  return explanation === undefined ? explainConnectionFailure(message, settings) : `${explanation} (${message})`
}
