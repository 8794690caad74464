// Shows the toasts at the lower edge. React Aria announces each toast to screen readers, and F6 moves the focus to the
// toasts.

import { t } from '@lingui/core/macro'
import {
  UNSTABLE_Toast as Toast,
  UNSTABLE_ToastContent as ToastContent,
  UNSTABLE_ToastRegion,
} from 'react-aria-components'
import { useServices } from '../../services.tsx'
import { Button } from '../button/button.tsx'
import { placeToasts } from './place-toasts.ts'
import classes from './toast-region.module.css'

export function ToastRegion() {
  const { queue } = useServices().toasts
  return (
    <UNSTABLE_ToastRegion ref={placeToasts} queue={queue} aria-label={t`Messages`} className={classes.region ?? ''}>
      {({ toast }) => {
        const { text, isFailure, action, link } = toast.content
        return (
          <Toast toast={toast} aria-label={text} className={classes.toast ?? ''} data-failure={isFailure}>
            <ToastContent className={classes.text}>
              {text}
              {link !== undefined && <a href={link.href}>{link.label}</a>}
            </ToastContent>
            {action !== undefined && (
              <Button
                variant="text"
                onClick={() => {
                  queue.close(toast.key)
                  action.run()
                }}
              >
                {action.label}
              </Button>
            )}
            <Button variant="icon" aria-label={t`Dismiss`} onClick={() => queue.close(toast.key)}>
              ×
            </Button>
          </Toast>
        )
      }}
    </UNSTABLE_ToastRegion>
  )
}
