// Removes secrets from the errors of one attempt to deliver a notification. The secrets come from the integration's
// configuration, including the keys that it inherits from `global`, and from the files that the attempt reads.

import { partsOf, secretsIn } from '../../platform/network/secrets/find-secrets.ts'
import type { NamedSecret } from '../../platform/network/secrets/named-secret.ts'
import { redact, redacted } from '../../platform/network/secrets/redact.ts'
import { harmlessReason, TemplateError } from '../../platform/template/template-error.ts'
import { IntegrationError, type SendResult } from '../contract.ts'
import type { Renderers } from '../rendering/renderers.ts'

export class AttemptSecrets {
  readonly #config: object
  /** The secrets that the attempt has read from files, such as a `url_file`. */
  readonly #read = new Set<string>()

  /** @param config contains the secrets, at any depth */
  constructor(config: object) {
    this.#config = config
  }

  /** Adds a secret to those that are removed from errors, and returns the secret. */
  add(secret: string): string {
    for (const part of partsOf(secret)) this.#read.add(part)
    return secret
  }

  /**
   * Returns renderers whose errors do not quote secret templates. The template engine's errors quote a part of the
   * template, but `redact` finds only whole secrets.
   */
  guard({ render, renderHtml, writeHtml }: Renderers): Renderers {
    return {
      render: this.#guarded(render),
      renderHtml: this.#guarded(renderHtml),
      writeHtml: this.#guarded(writeHtml),
    }
  }

  #guarded<P extends readonly unknown[], R>(
    render: (template: string, ...others: P) => R,
  ): (template: string, ...others: P) => R {
    return (template, ...others) => {
      try {
        return render(template, ...others)
      } catch (error) {
        if (!(error instanceof TemplateError) || !this.#all().has(template)) throw error
        const place = /^template: [^:]*:\d+(?::\d+)?: /.exec(error.message)?.[0] ?? ''
        throw new IntegrationError(`${place}${harmlessReason(error) ?? redacted}`)
      }
    }
  }

  /** The secrets that the attempt has read from files. */
  get read(): Iterable<string> {
    return this.#read
  }

  /** Removes all secrets from the errors of an attempt. */
  redact(result: SendResult): SendResult {
    const clean = <T extends { readonly error: string }>(failure: T): T => ({
      ...failure,
      error: this.redactText(failure.error),
    })
    if (!result.sent) return clean(result)
    const { problems, deferral, refusal } = result
    return problems
      ? {
          ...result,
          problems: problems.map(clean),
          ...(deferral && { deferral: clean(deferral) }),
          ...(refusal && { refusal: this.redactText(refusal) }),
        }
      : result
  }

  /** Removes all secrets from one error. */
  redactText(error: string): string {
    return redact(error, this.#all())
  }

  /** Returns all secrets of the attempt. Called only after a failure, because it searches the whole configuration. */
  #all(): ReadonlySet<string | NamedSecret> {
    return new Set([...secretsIn(this.#config), ...this.#read])
  }
}
