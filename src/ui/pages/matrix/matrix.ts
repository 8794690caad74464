// Counts the alerts for each pair of values of two labels. The functions are pure.

import type { WireAlert } from '../../../api/v2/schema.ts'
import { shortenValues } from '../../../model/labels/shorten-values.ts'
import { type Severity, severities, severityOf } from '../../alerts/severity.ts'
import { labelOf } from '../../filter/labels.ts'
import { severityNames } from '../../i18n/terms.ts'
import { naturalKey } from '../../natural-key.ts'

export interface MatrixCell {
  readonly count: number
  readonly worst: Severity
  /** The number of alerts of each severity that occurs. */
  readonly counts: Readonly<Partial<Record<Severity, number>>>
}

/** A row or a column. */
export interface MatrixLine extends MatrixCell {
  /** The value of the label. '' for alerts without the label. */
  readonly value: string
  /** The value without what the other headings have too. */
  readonly short: string
}

export interface Matrix {
  /** The rows and columns are sorted by their worst severity, then by their number of alerts. */
  readonly rows: readonly MatrixLine[]
  readonly columns: readonly MatrixLine[]
  /** The number of further columns, which are left out. */
  readonly moreColumns: number
  /** Returns undefined when no alert has both values. */
  readonly cell: (row: string, column: string) => MatrixCell | undefined
}

/** Each row renders a cell for each column, so a label with thousands of values would freeze the page. */
const maxColumns = 200

const maxHeadingLength = 32

export function toMatrix(
  alerts: readonly WireAlert[],
  labels: { readonly rows: string; readonly columns: string },
): Matrix {
  const rows = new Map<string, MatrixCell>()
  const columns = new Map<string, MatrixCell>()
  const cells = new Map<string, Map<string, MatrixCell>>()
  for (const alert of alerts) {
    const severity = severityOf(alert.labels)
    const row = labelOf(alert.labels, labels.rows)
    const column = labelOf(alert.labels, labels.columns)
    let ofRow = cells.get(row)
    if (ofRow === undefined) {
      ofRow = new Map()
      cells.set(row, ofRow)
    }
    count(rows, row, severity)
    count(columns, column, severity)
    count(ofRow, column, severity)
  }
  return {
    rows: sorted(rows),
    columns: sorted(columns).slice(0, maxColumns),
    moreColumns: Math.max(0, columns.size - maxColumns),
    cell: (row, column) => cells.get(row)?.get(column),
  }
}

function count(cells: Map<string, MatrixCell>, value: string, severity: Severity): void {
  const known = cells.get(value)
  const isWorse = known === undefined || severities.indexOf(severity) < severities.indexOf(known.worst)
  const counts = { ...known?.counts, [severity]: (known?.counts[severity] ?? 0) + 1 }
  cells.set(value, { count: (known?.count ?? 0) + 1, worst: isWorse ? severity : known.worst, counts })
}

/** Returns a text such as `2 critical, 88 warning`. */
export function countsText({ counts }: Pick<MatrixCell, 'counts'>): string {
  return severities
    .flatMap((severity) => (counts[severity] ? `${counts[severity]} ${severityNames[severity]}` : []))
    .join(', ')
}

function sorted(cells: ReadonlyMap<string, MatrixCell>): readonly MatrixLine[] {
  const shorten = shortenValues(cells.keys(), maxHeadingLength)
  return [...cells]
    .map(([value, cell]) => ({ value, short: shorten(value), ...cell }))
    .sort(
      (a, b) =>
        severities.indexOf(a.worst) - severities.indexOf(b.worst) ||
        b.count - a.count ||
        (naturalKey(a.value) < naturalKey(b.value) ? -1 : 1),
    )
}
