// Makes the overrides with which a member takes over a shift. A swap is a second override, for a shift of that member.

import { t } from '@lingui/core/macro'
import { useMutation } from '@tanstack/react-query'
import type { WireOverride, WirePostableOverride, WireShift } from '../../../features/rotas/schema.ts'
import { failureText } from '../../api/failure-text.ts'
import { useServices } from '../../services.tsx'
import { shiftsPath, useOverrideChanges } from './use-shifts.ts'

/** The mutation adds the overrides, and removes the first of a swap if the second is refused. A toast then says what has changed, and can undo it. */
export function useTakeOver(onDone: () => void) {
  const { client, toasts } = useServices()
  const { add, remove } = useOverrideChanges()
  const removeAll = (added: readonly WireOverride[]) => Promise.all(added.map(({ id }) => remove(id)))
  const shiftsDuring = async (overrides: readonly WirePostableOverride[]): Promise<readonly WireShift[]> => {
    const paths = overrides.map(({ startsAt = '', endsAt }) => shiftsPath(Date.parse(startsAt), Date.parse(endsAt)))
    // Without these lists, the toast only says less.
    const lists = paths.map((path) => client.request<readonly WireShift[]>(path).catch(() => []))
    return (await Promise.all(lists)).flat()
  }
  return useMutation({
    async mutationFn(overrides: readonly [WirePostableOverride, ...WirePostableOverride[]]) {
      const before = await shiftsDuring(overrides)
      const added: WireOverride[] = []
      try {
        for (const override of overrides) added.push(await add(override))
      } catch (error) {
        // If this fails too, the list of overrides shows what is left.
        await removeAll(added).catch(() => {})
        throw error
      }
      return { added, gained: gainedShifts(before, await shiftsDuring(overrides)) }
    },
    onSuccess({ added, gained }, [{ receiver, by }]) {
      const others = gained.filter((shift) => shift.receiver !== by && shift.receiver !== receiver)
      const sentences = new Set([
        added.length > 1 ? t`${by} and ${receiver} swap their shifts.` : t`${by} takes over from ${receiver}.`,
        ...others.map(({ receiver, rota }) => t`${receiver} moves up in ${rota}.`),
      ])
      const undo = () => void removeAll(added).catch((error) => toasts.failed(failureText(error)))
      toasts.done([...sentences].join(' '), { label: t`Undo`, run: undo })
      onDone()
    },
  })
}

/** Returns the shifts in which a member is now on call for longer than before. With `next_in`, an override also moves other members. */
function gainedShifts(before: readonly WireShift[], after: readonly WireShift[]): readonly WireShift[] {
  const covers = (old: WireShift, { rota, receiver, startsAt, endsAt }: WireShift): boolean =>
    old.rota === rota && old.receiver === receiver && old.startsAt <= startsAt && endsAt <= old.endsAt
  return before.length === 0 ? [] : after.filter((shift) => !before.some((old) => covers(old, shift)))
}
