// Changes the overrides so that a member takes over a shift. A swap is a second override, for a shift of that member.

import { t } from '@lingui/core/macro'
import { useMutation } from '@tanstack/react-query'
import type { WireOverride, WirePostableOverride } from '../../../features/rotas/schema.ts'
import { failureText } from '../../api/failure-text.ts'
import { useServices } from '../../services.tsx'
import { useOverrideChanges } from './use-shifts.ts'

/** The key of both mutations. */
export const takeOverKey = ['take over'] as const

interface TakeOver {
  readonly overrides: readonly [WirePostableOverride, ...WirePostableOverride[]]
  /** Whether the server has said that the chosen member gets the shift. */
  readonly isTaken: boolean
}

/** The mutation adds the overrides, and removes the first of a swap if the second is refused. A toast can undo them. */
export function useTakeOver(onDone: () => void) {
  const { toasts } = useServices()
  const { add, remove } = useOverrideChanges()
  const removeAll = (added: readonly WireOverride[]) => Promise.all(added.map(({ id }) => remove(id)))
  return useMutation({
    mutationKey: takeOverKey,
    async mutationFn({ overrides }: TakeOver) {
      const added: WireOverride[] = []
      try {
        for (const override of overrides) {
          const result = await add(override)
          // Undo must leave an override alone that was there before.
          if (!result.kept) added.push(result)
        }
      } catch (error) {
        // If this fails too, the list of overrides shows what is left.
        await removeAll(added).catch(() => {})
        throw error
      }
      return added
    },
    onSuccess(added, takeOver) {
      const [{ receiver, by }] = takeOver.overrides
      const undo = () => void removeAll(added).catch((error) => toasts.failed(failureText(error)))
      if (added.length === 0) toasts.done(t`Nothing was changed: ${by} already covers for ${receiver} in this period.`)
      else toasts.done(confirmation(takeOver), { label: t`Undo`, run: undo })
      onDone()
    },
  })
}

/** The mutation removes the overrides of a member, who so takes a shift back. */
export function useTakeBack(onDone: () => void) {
  const { toasts } = useServices()
  const { remove } = useOverrideChanges()
  return useMutation({
    mutationKey: takeOverKey,
    async mutationFn({ covers }: { readonly member: string; readonly covers: readonly WireOverride[] }) {
      for (const { id } of covers) await remove(id)
    },
    onSuccess(_, { member }) {
      toasts.done(t`Ended the cover for ${member}.`)
      onDone()
    },
  })
}

function confirmation({ overrides: [{ receiver, by }, inReturn], isTaken }: TakeOver): string {
  if (inReturn !== undefined) return t`${by} and ${receiver} swap their shifts.`
  return isTaken ? t`${by} takes over from ${receiver}.` : t`Added the override: ${by} instead of ${receiver}.`
}
