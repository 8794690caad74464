// The overrides that end if a member takes a covered shift back.

import { t } from '@lingui/core/macro'
import type { WireOverride, WireShift } from '../../../features/rotas/schema.ts'
import { FieldError } from '../../components/field/field-error.tsx'
import classes from './on-call-page.module.css'
import { Period } from './shift-times.tsx'
import { useOverrides } from './use-shifts.ts'

/**
 * Returns all overrides of a covered shift's own member in that shift, because a duplicate or a displaced one would
 * apply next. They are in the order in which to remove them: the one that applies comes last, so that no one else is
 * paged in between.
 */
export function useCovers(shift: WireShift): readonly WireOverride[] | undefined {
  const applies = ({ by }: WireOverride): number => Number(by === shift.receiver)
  return useOverrides()
    .data?.filter(
      ({ receiver, startsAt, endsAt, excludedRotas }) =>
        receiver === shift.insteadOf &&
        !excludedRotas?.includes(shift.rota) &&
        startsAt < shift.endsAt &&
        shift.startsAt < endsAt,
    )
    .sort((one, other) => applies(one) - applies(other))
}

/** Each has its whole period, which may reach beyond the shift. */
export function EndedCovers({ shift }: { readonly shift: WireShift }) {
  const { error } = useOverrides()
  const covers = useCovers(shift)
  return (
    <>
      <ul className={classes.list}>
        {covers?.map(({ id, by, receiver, createdBy, ...override }) => (
          <li key={id}>
            <span>
              <strong>{by}</strong> {t`instead of ${receiver}`}{' '}
              <span className="quiet">{t`entered by ${createdBy}`}</span>
              <Period {...override} />
              {override.outOfBounds && (
                <strong
                  className={classes.problem}
                >{t`You cannot end it, because it reaches a rota outside your bounds.`}</strong>
              )}
              {!override.outOfBounds && (override.startsAt < shift.startsAt || shift.endsAt < override.endsAt) && (
                <strong className={classes.problem}>{t`It also ends for its time outside this shift.`}</strong>
              )}
            </span>
          </li>
        ))}
      </ul>
      {covers?.length === 0 && <p role="status">{t`This shift is no longer covered.`}</p>}
      <FieldError text={error === null ? undefined : t`The overrides could not be loaded: ${error.message}`} />
    </>
  )
}
