// Shows the configuration in effect. The server adds default values to it and removes the secrets.

import { t } from '@lingui/core/macro'
import { useMemo } from 'react'
import { useStatus } from '../../api/queries.ts'
import { CopyButton } from '../../components/button/copy-button.tsx'
import classes from './config-section.module.css'
import { highlightYaml } from './highlight-yaml.ts'

export function ConfigSection() {
  const { data } = useStatus()
  const text = data?.config.original ?? ''
  const lines = useMemo(() => highlightYaml(text), [text])
  if (data === undefined) return null
  return (
    <section aria-labelledby="config">
      <div className={classes.header}>
        <h2 id="config">{t`Configuration`}</h2>
        <CopyButton text={() => text}>{t`Copy`}</CopyButton>
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: text that scrolls must be reachable with the keyboard */}
      <section className={classes.config} tabIndex={0} aria-label={t`Configuration file`}>
        <pre>
          {lines.map((tokens, line) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a line is identified by its number
            <span key={line}>
              {tokens.map(({ kind, text }, index) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: a token is identified by its position
                <span key={index} className={classes[kind]}>
                  {text}
                </span>
              ))}
              {'\n'}
            </span>
          ))}
        </pre>
      </section>
    </section>
  )
}
