// A button that sends one request for a double click.

import { type MouseEvent, type ReactNode, useRef } from 'react'
import { Button } from '../../components/button/button.tsx'

interface WriteButtonProps {
  /** Must not reject. */
  readonly onWrite: () => Promise<void>
  readonly title?: string
  readonly children: ReactNode
}

export function WriteButton({ onWrite, ...props }: WriteButtonProps) {
  const isWriting = useRef(false)
  const onClick = async ({ detail }: MouseEvent): Promise<void> => {
    // After a fast response, the second click finds Restore in place of Skip, or the Delete of the next schedule.
    if (detail > 1 || isWriting.current) return
    isWriting.current = true
    await onWrite()
    isWriting.current = false
  }
  return <Button variant="text" onClick={(event) => void onClick(event)} {...props} />
}
