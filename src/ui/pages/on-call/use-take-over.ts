// Makes the overrides with which a member takes over a shift. A swap is a second override, for a shift of that member.

import { t } from '@lingui/core/macro'
import { useMutation } from '@tanstack/react-query'
import type { WireOverride, WirePostableOverride } from '../../../features/rotas/schema.ts'
import { failureText } from '../../api/failure-text.ts'
import { useServices } from '../../services.tsx'
import { useOverrideChanges } from './use-shifts.ts'

/** The mutation adds the overrides, and removes the first of a swap if the second is refused. A toast can undo them. */
export function useTakeOver(onDone: () => void) {
  const { toasts } = useServices()
  const { add, remove } = useOverrideChanges()
  const removeAll = (added: readonly WireOverride[]) => Promise.all(added.map(({ id }) => remove(id)))
  return useMutation({
    async mutationFn(overrides: readonly [WirePostableOverride, ...WirePostableOverride[]]) {
      const added: WireOverride[] = []
      try {
        for (const override of overrides) added.push(await add(override))
      } catch (error) {
        // If this fails too, the list of overrides shows what is left.
        await removeAll(added).catch(() => {})
        throw error
      }
      return added
    },
    onSuccess(added, [{ receiver, by }]) {
      const text =
        added.length > 1 ? t`${by} and ${receiver} swap their shifts.` : t`${by} takes over from ${receiver}.`
      const undo = () => void removeAll(added).catch((error) => toasts.failed(failureText(error)))
      toasts.done(text, { label: t`Undo`, run: undo })
      onDone()
    },
  })
}
