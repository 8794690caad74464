// The tab Messages: what a receiver of the edited configuration would be sent. It follows the typing.

import { t } from '@lingui/core/macro'
import { useState } from 'react'
import type { WirePreview, WirePreviewMessage } from '../../../features/simulation/preview/schema.ts'
import { integrationLabel, parseIntegrationName } from '../../../model/integration-name.ts'
import { ChoiceGroup } from '../../components/field/choice-group.tsx'
import { SelectField } from '../../components/field/select-field.tsx'
import { MailView } from '../../components/mail-view/mail-view.tsx'
import { ChatText } from './chat-text.tsx'
import classes from './message-preview.module.css'
import { useAnswerTo } from './use-answer-to.ts'

/** The paths of what people read, in all services. The others are addresses, colours, and the alerts in JSON. */
const titlePath = /(?:^|\.)(?:title|subject|summary|entity_display_name)$/i
const textPath = /(?:^|\.)(?:text|pretext|description|message|state_message|markdown|content|body|alerts|value)$/i
const dataPath = /(?:labels|annotations)\./i

type CaseName = WirePreview['cases'][number]['name']

export function MessagePreview({ yaml }: { readonly yaml: string }) {
  const [receiver, setReceiver] = useState('')
  const [shown, setShown] = useState<CaseName>('several')
  const { answer, last, failure } = useAnswerTo<WirePreview>(
    `api/tocsin/v1/receivers/preview?receiver=${encodeURIComponent(receiver)}`,
    yaml,
  )
  const pending =
    failure === undefined ? (
      <p className="quiet">{t`Rendering the messages…`}</p>
    ) : (
      <p role="alert" className={`critical-text ${classes.problem}`}>
        {failure}
      </p>
    )
  if (last === undefined) return pending
  return (
    <>
      <div className={classes.choices}>
        <SelectField
          label={t`Receiver`}
          value={receiver || last.receiver}
          onChange={setReceiver}
          options={last.receivers.map((name) => ({ value: name, text: name }))}
        />
        <ChoiceGroup
          label={t`Alerts`}
          isLabelHidden
          value={shown}
          onChange={setShown}
          choices={[
            { value: 'several', text: t`Several` },
            { value: 'one', text: t`One` },
            { value: 'partly resolved', text: t`Partly resolved` },
            { value: 'resolved', text: t`All resolved` },
          ]}
        />
      </div>
      {answer ? <Messages preview={answer} shown={shown} yaml={yaml} /> : pending}
    </>
  )
}

function Messages({
  preview,
  shown,
  yaml,
}: {
  readonly preview: WirePreview
  readonly shown: CaseName
  readonly yaml: string
}) {
  const names = preview.missing.join(', ')
  const sources = {
    firing: t`These alerts are currently firing.`,
    history: t`These alerts are from the history.`,
    samples: t`These are sample alerts.`,
  }
  return (
    <>
      <p className="quiet">
        {sources[preview.source]} {preview.hasCopy && t`The second alert is an altered copy of the first.`}{' '}
        {/(?:body|payload|form|headers|subject): *['"]?<secret>/i.test(yaml) &&
          t`Templates hidden as secrets are not used. Open your file to see them.`}
      </p>
      {names !== '' && (
        <p
          className={`critical-text ${classes.problem}`}
        >{t`The templates use fields that none of this receiver's alerts have: ${names}`}</p>
      )}
      {preview.hints.map((hint) => (
        <p key={hint} className={`critical-text ${classes.problem}`}>
          {hint}
        </p>
      ))}
      {preview.cases
        .find(({ name }) => name === shown)
        ?.messages.map((message) => (
          <Message key={message.integration} {...message} />
        ))}
    </>
  )
}

function Message({ integration, fields, error }: WirePreviewMessage) {
  const read = (name: string): string => fields.find(({ path }) => path === name)?.value ?? ''
  const texts = [titlePath, textPath].flatMap((kind) =>
    fields.filter(({ path, value }) => value.trim() !== '' && kind.test(path) && !dataPath.test(path)),
  )
  const isMail = integration.startsWith('email') && fields.length > 0
  return (
    <article className={classes.message} aria-label={integrationLabel(parseIntegrationName(integration))}>
      <h3>{integrationLabel(parseIntegrationName(integration))}</h3>
      {error !== undefined && <p className={`critical-text ${classes.problem}`}>{error}</p>}
      {isMail && <MailView subject={read('subject')} html={read('html')} text={read('text')} />}
      {!isMail && (
        <div className={classes.bubble}>
          {texts.map(({ path, value }) => (
            <p key={path} className={titlePath.test(path) ? classes.title : undefined}>
              <ChatText text={value} />
            </p>
          ))}
          {texts.length === 0 && (
            <p className="quiet">
              {fields.length === 0 ? t`Nothing is sent in this case.` : t`This message has no text.`}
            </p>
          )}
        </div>
      )}
      {fields.some(({ whole }) => whole) && <p className="quiet">{t`It was shortened to fit the service's limit.`}</p>}
      {fields.length > 0 && (
        <details>
          <summary>{t`All fields`}</summary>
          <dl>
            {fields.map(({ path, value, whole }) => (
              <div key={path}>
                <dt>{path}</dt>
                <dd>{whole ?? value}</dd>
              </div>
            ))}
          </dl>
        </details>
      )}
    </article>
  )
}
