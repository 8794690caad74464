// A mail as its reader sees it. Its HTML is in a frame that runs no script and loads nothing.

import { t } from '@lingui/core/macro'
import { useEffect, useState } from 'react'
import frameUrl from './mail-frame.html?url&no-inline'
import classes from './mail-view.module.css'

interface MailViewProps {
  readonly subject: string
  readonly html: string
  /** Shown if there is no HTML. */
  readonly text: string
}

export function MailView({ subject, html, text }: MailViewProps) {
  return (
    <div className={classes.mail}>
      <p className={classes.subject}>{subject}</p>
      {html === '' ? <p className={classes.text}>{text}</p> : <MailFrame html={html} />}
    </div>
  )
}

/** With `srcdoc`, the frame would inherit the policy of the page, which forbids the inline styles of a mail. */
function MailFrame({ html }: Pick<MailViewProps, 'html'>) {
  const [content, setContent] = useState<Document | null>(null)
  useEffect(() => {
    if (content === null) return
    // No policy forbids a `link` to connect in advance, so these are removed before they are in the document.
    const root = content.createElement('html')
    root.innerHTML = html
    for (const element of root.querySelectorAll('link, iframe, meta[http-equiv]')) element.remove()
    for (const link of root.querySelectorAll('[href]')) {
      link.setAttribute('title', link.getAttribute('href') ?? '')
      link.setAttribute('href', '#')
    }
    content.documentElement.replaceWith(root)
  }, [content, html])
  return (
    <iframe
      title={t`Email`}
      className={classes.frame}
      src={frameUrl}
      sandbox="allow-same-origin"
      onLoad={({ currentTarget }) => setContent(currentTarget.contentDocument)}
    />
  )
}
