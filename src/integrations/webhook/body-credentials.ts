// Finds the credentials that are written into a webhook's `body`, `form` or `payload`. Many services expect their key
// there, and no option declares it as a secret.

import type { NamedSecret } from '../../platform/network/secrets/named-secret.ts'
import type { Field } from '../../platform/schema/field.ts'
import { Secret, secretMark } from '../../platform/schema/secret.ts'
import { type YamlValue, yamlList, yamlText } from '../../platform/schema/yaml/yaml-value.ts'
import { renderTree } from '../rendering/render-tree.ts'
import { isCredentialName, isDistinctive, isPlainWord, pairFields } from './credential-names.ts'
import { credentialsInText, literalsOf } from './credentials-in-text.ts'

interface Credential {
  readonly name: string
  /** See `TextField`. */
  readonly pairName?: string | undefined
  readonly value: string
}

interface Search {
  /** The searched value, with `<secret>` in place of each credential. */
  readonly hidden: YamlValue
  readonly credentials: readonly Credential[]
}

/** Makes a field hide the credentials in its value when the configuration is printed. */
export function hidingCredentials<T>(field: Field<T>): Field<T> {
  return { ...field, encode: (value) => search(field.encode(value)).hidden }
}

/**
 * Returns the credentials in a value, in the form in which `secretsIn` finds them.
 * @param options.isPayload whether the strings are read as YAML before they are sent, which turns `"0123"` into 83
 */
export function secretsOfBody(
  body: YamlValue,
  { isPayload = false }: { readonly isPayload?: boolean } = {},
): readonly (Secret | NamedSecret)[] {
  return search(body)
    .credentials.flatMap(withoutActions)
    .flatMap(({ name, pairName, value }) => {
      const parsed = isPayload ? renderTree(value, String) : value
      const withoutScheme = value.replace(/^(?:Bearer|Basic|Token) +/i, '')
      const forms = new Set([
        value,
        withoutScheme,
        typeof parsed === 'object' ? JSON.stringify(parsed) : String(parsed),
      ])
      return [...forms].flatMap((form) => {
        const secret = new Secret(form)
        return isDistinctive(pairName ?? name, form) ? secret : { fieldName: name, secret }
      })
    })
}

/** What is sent for `abc123-{{ .Status }}` is not known in advance, but it contains `abc123`. */
function withoutActions(credential: Credential): readonly Credential[] {
  if (!credential.value.includes('{{')) return [credential]
  const parts = literalsOf(credential.value).map((text) => /[\p{L}\d](?:.*[\p{L}\d])?/su.exec(text)?.[0] ?? '')
  const isSecret = (part: string) =>
    !/^(?:Bearer|Basic|Token|)$/i.test(part) && !isPlainWord(credential.pairName ?? credential.name, part)
  return parts.filter(isSecret).map((value) => ({ ...credential, value }))
}

/**
 * @param name the nearest key above the value
 * @param isSecret whether any key above the value is named like a credential
 */
function search(value: YamlValue, name = '', isSecret = false): Search {
  if (value.kind === 'list') {
    const items = value.items.map((item) => search(item, name, isSecret))
    return {
      hidden: yamlList(items.map(({ hidden }) => hidden)),
      credentials: items.flatMap(({ credentials }) => credentials),
    }
  }
  if (value.kind === 'map') {
    const naming = value.entries.filter(({ key }) => pairFields.name.test(textOf(key)))
    const pairName = naming.map((entry) => textOf(entry.value)).find(isCredentialName)
    const entries = value.entries.map(({ key, value: inner }) => {
      const innerName = 'text' in key ? key.text : ''
      const isPaired = pairName !== undefined && pairFields.value.test(innerName)
      const { hidden, credentials } = search(inner, innerName, isSecret || isPaired || isCredentialName(innerName))
      return { key, hidden, credentials: isPaired ? credentials.map((each) => ({ ...each, pairName })) : credentials }
    })
    return {
      hidden: { kind: 'map', entries: entries.map(({ key, hidden }) => ({ key, value: hidden })) },
      credentials: entries.flatMap(({ credentials }) => credentials),
    }
  }
  if (value.kind === 'text' && (!isSecret || literalsOf(value.text).length === 0)) return searchText(value.text)
  const text = isSecret ? textOf(value) : ''
  return text.trim() === ''
    ? { hidden: value, credentials: [] }
    : { hidden: yamlText(secretMark), credentials: [{ name, value: text }] }
}

/** Returns a string or a number as it is sent. Returns '' for other values, which cannot be credentials. */
function textOf(value: YamlValue): string {
  if (value.kind === 'text') return value.text
  if (value.kind !== 'literal' || Number.isNaN(Number(value.text))) return ''
  return /^-?\d+$/.test(value.text) ? value.text : String(Number(value.text))
}

function searchText(text: string): Search {
  const fields = credentialsInText(text)
  let hidden = ''
  let end = 0
  for (const { start, written } of fields) {
    hidden += text.slice(end, start) + secretMark
    end = start + written.length
  }
  return {
    hidden: yamlText(hidden + text.slice(end)),
    credentials: fields.flatMap(({ name, pairName, written, value }) =>
      Array.from(new Set([written, value]), (form) => ({ name, pairName, value: form })),
    ),
  }
}
