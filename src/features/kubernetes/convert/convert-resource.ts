// Converts an AlertmanagerConfig, and the secrets to which it refers, to the text of a part.

import { hasCertificates, maxPartSize, maxRepeatedAuthorities } from '../../../alerting/config/parts/check-size.ts'
import { maxProblems } from '../../../alerting/config/parts/decode-part.ts'
import { type PartSource, problemIn } from '../../../alerting/config/parts/part.ts'
import type { Problem } from '../../../platform/schema/config-error.ts'
import type { KubernetesObject } from '../kubernetes-api.ts'
import type { Conversion, Line, Reference } from './converter.ts'
import { spec } from './spec-fields.ts'

/** The value of a reference, or why there is none. */
export type Resolved = { readonly value: string } | { readonly problem: string }

export type ConvertedResource = Pick<PartSource, 'text' | 'problems' | 'relocate'>

/** Each takes a request, for which the changes of other resources wait. */
const maxReferencedObjects = 100

const tooLarge = `this resource has more than ${maxPartSize} characters, including its secrets`

/** Converts a resource. Rejects only if `read` does. */
export async function convertResource(
  resource: KubernetesObject,
  read: (reference: Reference) => Promise<Resolved>,
): Promise<ConvertedResource> {
  // The first pass only finds the references.
  const references = new Map<string, Reference>()
  const { problems } = convert(resource, (reference, path) => {
    references.set(path, reference)
    return ''
  })
  if (problems.length > 0) return refuse(problems)
  const objects = new Set([...references.values()].map(({ kind, name }) => `${kind}/${name}`))
  if (objects.size > maxReferencedObjects)
    return refuse([limit(`this resource refers to more than ${maxReferencedObjects} objects`)])

  const values = new Map<string, string>()
  const unresolved: Problem[] = []
  const bundles = new Set<string>()
  let size = 0
  let repeated = 0
  for (const [path, reference] of references) {
    const resolved = await read(reference)
    if ('value' in resolved) values.set(path, resolved.value)
    else
      unresolved.push(
        problemIn(path, resolved.problem, 'Refer to a key of an object in the namespace of this resource.'),
      )
    const value = values.get(path) ?? ''
    if (bundles.has(value)) repeated += value.length
    else size += value.length
    if (hasCertificates(value)) bundles.add(value)
    if (size > maxPartSize || repeated > maxRepeatedAuthorities) return refuse([limit(tooLarge)])
  }
  if (unresolved.length > 0) return refuse(unresolved)

  const { lines } = convert(resource, (_, path) => values.get(path) ?? '')
  const text = withAliases(lines).join('\n').replace(/,$/, '\n')
  return { text, problems: [], relocate: (problem) => relocate(problem, lines, values) }
}

/**
 * Returns the texts of the lines, in which each bundle of authorities is written once. The Operator mounts it as one
 * file, too.
 */
function withAliases(lines: readonly Line[]): readonly string[] {
  const anchors = new Map<string, string>()
  return lines.map(({ text }) => {
    const bundle = /^"ca": (".*"),$/s.exec(text)?.[1]
    if (bundle === undefined) return text
    if (anchors.has(bundle)) return `"ca": *${anchors.get(bundle)} ,`
    anchors.set(bundle, `ca${anchors.size}`)
    return `"ca": &${anchors.get(bundle)} ${bundle},`
  })
}

function convert(
  { metadata, spec: value = {} }: KubernetesObject,
  resolve: Conversion['resolve'],
): { readonly lines: readonly Line[]; readonly problems: readonly Problem[] } {
  const problems: Problem[] = []
  const report: Conversion['report'] = (...problem) => void problems.push(problemIn(...problem))
  try {
    if (JSON.stringify(value).length > maxPartSize) return { lines: [], problems: [limit(tooLarge)] }
    const lines = spec(value, 'spec', { namePrefix: `${metadata.namespace}/${metadata.name}/`, resolve, report })
    return { lines, problems }
  } catch (error) {
    // Child routes can be any JSON, such as objects that cannot be converted to a text.
    return {
      lines: [],
      problems: [problemIn('spec', `cannot convert this: ${(error as Error).message}`, 'Check the child routes.')],
    }
  }
}

/** Those who can read a problem may not be allowed to read Secrets, so it must not quote one. */
function relocate(
  { source: _, ...problem }: Problem,
  lines: readonly Line[],
  values: ReadonlyMap<string, string>,
): Problem {
  const path = lines[problem.line - 1]?.path ?? 'spec'
  // The log and the page list the warnings of all parts together.
  const file = problem.severity === 'warning' ? `${problem.file}: ${path}` : path
  const secretProblem = values.has(path) && { message: 'the value to which this field refers is invalid' }
  const hint = values.has(path) && problem.severity === 'warning' ? 'Check the template in it.' : problem.hint
  return { ...problem, ...secretProblem, hint, file, line: 0, column: 0 }
}

function limit(message: string): Problem {
  return problemIn('spec', message, 'Divide it into several.')
}

function refuse(problems: readonly Problem[]): ConvertedResource {
  const more = problemIn('spec', `there are ${problems.length} problems`, 'Correct these to see the others.')
  return {
    text: undefined,
    problems: problems.length > maxProblems ? [...problems.slice(0, maxProblems), more] : problems,
  }
}
