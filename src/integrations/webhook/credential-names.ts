// Guesses from the name of a field in a webhook's request whether its value is a credential.

const credentialWord =
  /(?:token|secret|password|passwd|passphrase|passcode|credential|(?<!mon|don|tur|hoc|joc|whis|hot)key|^(?:pass|pwd?|pin|o?auth|authorization|authentication|bearer|cookie|cred|jwt|otp|sig|sign|signature))s?$/

/** Names that leave no doubt. Others, such as `dedup_key` and `signature`, often hold an ordinary word. */
const certainName = /token|secret|pass|pwd|credential|authorization|(?:api|app|access|private)[\W_]?key/i

/** `token_type` and `max_tokens` describe a credential, and do not contain it. */
const description = /^(?:max|min) | (?:type|kind|name|method|format|count|length|ttl|expiry|ur[il])$/

/** Whether a name such as `api_key`, `accessToken`, `X-Auth` or `corpsecret` stands for a credential. */
export function isCredentialName(name: string): boolean {
  const words = wordsOf(name)
  return words.some((word) => credentialWord.test(word)) && !description.test(words.join(' '))
}

export const pairNames = 'name|key|field|header|param|parameter'

/** The fields of a pair such as `{name: token, value: abc123}`, or `ParameterKey` and `ParameterValue`. */
export const pairFields = { name: new RegExp(`(?:${pairNames})$`, 'i'), value: /values?$/i }

/**
 * Whether a credential is unlikely to occur in a message by chance, so that it can be hidden wherever it appears.
 * Unless its name leaves no doubt, a part of the value must look random, which none of `database-primary-01` does.
 */
export function isDistinctive(name: string, value: string): boolean {
  if (certainName.test(name)) return value.length >= (/^[a-z]*$/i.test(value) ? 8 : 6)
  const words = value.match(/[a-z\d]{8,}/gi) ?? []
  return words.some((word) => word.length >= 20 || (/\d/.test(word) && (/[a-z]/i.test(word) || word.length >= 12)))
}

/** Whether a literal part of a template is only a word, such as `prod` in `dedup_key: prod-{{ .Status }}`. */
export function isPlainWord(name: string, part: string): boolean {
  return !certainName.test(name) && !/\d/.test(part) && !isDistinctive(name, part)
}

function wordsOf(name: string): readonly string[] {
  const separated = name.replace(/(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, ' ')
  return separated.toLowerCase().match(/[a-z]+/g) ?? []
}
