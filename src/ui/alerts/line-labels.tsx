// The labels of a line: the object that it is about, and the others as quieter tags.

import { withBreaks } from '../components/text/with-breaks.tsx'
import type { LineLabel } from './alert-comparison.ts'
import { type LabelStyles, labelColor } from './label-styles.ts'
import classes from './line-labels.module.css'

interface LineLabelsProps {
  readonly labels: readonly LineLabel[]
  readonly styles?: LabelStyles
  /** Whether each label is a cell of the parent's grid. */
  readonly hasColumns?: boolean
}

/** The tooltip of each has its whole value. */
export function LineLabels({ labels, styles = {}, hasColumns = false }: LineLabelsProps) {
  if (labels.length === 0) return null
  return (
    <span className={classes.labels} data-columns={hasColumns}>
      {labels.map(({ name, operator = '=', value, short, note, isNameOptional }) => (
        <span key={name + value} title={`${name}${operator}"${value}"`} data-color={labelColor(styles, name, value)}>
          {!isNameOptional && <span className="quiet">{name + operator}</span>}
          {hasColumns && value === '' ? <span className="quiet">–</span> : withBreaks(short)}
          {note && <span className="quiet"> {note}</span>}
        </span>
      ))}
    </span>
  )
}

/** Labels as `name=value`. */
export function LabelTags({ labels, styles = {} }: Omit<LineLabelsProps, 'hasColumns'>) {
  return labels.map(({ name, operator = '=', value, short, note }) => (
    <span
      key={name + value}
      className={classes.tag}
      title={`${name}${operator}"${value}"`}
      data-tag
      data-color={labelColor(styles, name, value)}
    >
      {name + operator}
      <b>{short}</b>
      {note && ` ${note}`}
    </span>
  ))
}

interface TextAndTagsProps extends LineLabelsProps {
  readonly text: string
  readonly needed?: readonly string[]
  /** Whether several alerts have this text. It then has no measured value, and keeps to one line on a phone. */
  readonly isShared?: boolean
}

/** The right column of a line. The text is cut to make room for the tags named in `needed`, and partly for others. */
export function TextAndTags(props: TextAndTagsProps) {
  const { text, needed = [], isShared = false, labels, styles = {} } = props
  const first = labels.filter(({ name }) => text !== '' && needed.includes(name))
  return (
    <>
      <span className={classes.lead} hidden={text === ''} data-wrapping={isShared ? undefined : ''}>
        <span title={text}>{text}</span>
        <LabelTags labels={first} styles={styles} />
      </span>
      <LabelTags labels={labels.filter((label) => !first.includes(label))} styles={styles} />
    </>
  )
}
