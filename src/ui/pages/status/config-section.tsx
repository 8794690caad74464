// Shows the configuration in effect, and its warnings. The server adds default values to it and removes the secrets.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { useMemo } from 'react'
import { useOperation, useStatus } from '../../api/queries.ts'
import { CopyButton } from '../../components/button/copy-button.tsx'
import { CardCode } from '../../components/card/card-code.tsx'
import { cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { ExactTime } from '../../components/time/times.tsx'
import classes from './config-section.module.css'
import { highlightYaml } from './highlight-yaml.ts'

export function ConfigSection() {
  const text = useStatus().data?.config.original
  const loaded = useOperation().data?.config.loaded
  const lines = useMemo(() => highlightYaml(text ?? ''), [text])
  if (text === undefined) return null
  const note = loaded && (
    <Trans>
      {loaded.file} · loaded <ExactTime at={loaded.at} />
    </Trans>
  )
  return (
    <TitledCard title={t`Configuration`} note={note} actions={<CopyButton text={() => text}>{t`Copy`}</CopyButton>}>
      {loaded?.warnings.map((warning) => (
        <p key={warning} className={cardRow}>
          {warning}
        </p>
      ))}
      <details className={cardRow}>
        <summary>{t`Configuration file`}</summary>
        <CardCode>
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
        </CardCode>
      </details>
    </TitledCard>
  )
}
