// A dialog to select a firing alert. The Routes page then tests the routes with the labels of this alert.

import { t } from '@lingui/core/macro'
import { useCallback, useMemo } from 'react'
import type { WireAlert } from '../../../api/v2/schema.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { useAllGroups } from '../../api/queries.ts'
import { SearchDialog, type SearchResult } from '../../components/search-dialog/search-dialog.tsx'

interface AlertPickerProps {
  readonly onPick: (alert: WireAlert) => void
  readonly onClose: () => void
}

export function AlertPicker({ onPick, onClose }: AlertPickerProps) {
  const { data } = useAllGroups()
  const alerts = useMemo(
    () => (data?.alerts ?? []).map((alert) => ({ alert, text: LabelSet.fromRecord(alert.labels).toString() })),
    [data],
  )
  const search = useCallback(
    (wanted: string): readonly SearchResult[] => {
      const terms = wanted.split(/\s+/)
      return alerts
        .filter(({ text }) => terms.every((term) => text.toLowerCase().includes(term)))
        .map(({ alert, text }) => ({ id: alert.fingerprint, text, choose: () => onPick(alert) }))
    },
    [alerts, onPick],
  )
  return (
    <SearchDialog
      label={t`Select an alert`}
      placeholder={t`Search labels…`}
      search={search}
      emptyText={alerts.length === 0 ? t`No alerts are firing` : t`No matching alert`}
      onClose={onClose}
    />
  )
}
