// The templates of the HTML mail. Firing alerts come before resolved alerts, and common labels are only listed once.
// The mail supports phones and dark mode. The HTML renderer escapes all values. Most constants in this file are parts
// of the templates.

import { acknowledgedByAnnotation, escalationAnnotations } from '../../../model/marks.ts'
import { valuesOfLevel } from '../../../model/severity.ts'
import { acknowledgedBy, alias, call, define, defineText, escalated, withAcknowledgeLink } from './definition.ts'
import { darkPills, hiddenPreview, severityColors, styleSheet, styles } from './mail-style.ts'

const severities = (['critical', 'warning', 'info'] as const).map((level) => ({
  color: severityColors[level],
  pattern: valuesOfLevel(level),
}))

/** Prints the colour for a value of the severity label. */
const colorOf = severities
  .map(({ color, pattern }, i) => `{{ ${i === 0 ? '' : 'else '}if match "(?i)^(${pattern})$" . }}${color}`)
  .concat(`{{ else }}${severityColors.other}{{ end }}`)
  .join('')

/** For each level, the most severe first, a template expression that tests whether an alert has it. */
const [isCritical, isWarning, isInfo] = severities.map(({ pattern }) => `match "(?i)^(${pattern})$" .Labels.severity`)
const isOfLevel = [isCritical, isWarning, `not (or (${isCritical}) (${isWarning}) (${isInfo}))`, isInfo]

/** Prints the colour for the highest severity in a list of alerts. */
const worstColor =
  '{{ $worst := "" }}{{ $rank := 9 }}{{ range . }}' +
  isOfLevel
    .map(
      (test, rank) =>
        `{{ if and (lt ${rank} $rank) (${test}) }}{{ $rank = ${rank} }}{{ $worst = .Labels.severity }}{{ end }}`,
    )
    .join('') +
  `{{ end }}${call('__mail_color', '$worst')}`

/**
 * Returns a template that prints a label's name or value in quotes, for the matchers in a URL. The HTML renderer
 * encodes the text.
 */
function quotedInUrl(text: string): string {
  return `%22{{ reReplaceAll "\\n" "\\\\n" (reReplaceAll "([\\\\\\\\\\"])" "\\\\$1" ${text}) }}%22`
}

/** Prints the matchers for a label set, such as `{a="b","c d"="e"}`, encoded for a URL. */
const filter =
  '%7B{{ range $i, $pair := .SortedPairs }}{{ if $i }}%2C{{ end }}' +
  `{{ if match "^[a-zA-Z_][a-zA-Z0-9_]*$" .Name }}{{ .Name }}{{ else }}${quotedInUrl('.Name')}{{ end }}` +
  `%3D${quotedInUrl('.Value')}{{ end }}%7D`

/** Prints one label, with a pale name and a bold value. */
const labels =
  `<span class="quiet" style="${styles.quiet}">{{ .Name }}</span>&nbsp;` +
  `<span class="ink" style="${styles.strong}">{{ .Value }}</span>&ensp; `

/**
 * Prints a value, as a link if it is a URL. The text omits the scheme, because rspamd adds five points if a link to an
 * internal host has a full URL as its text, and six mean junk.
 */
const linkedText =
  `{{ if match "^https?://[^\\\\s]+$" . }}<a class="link" href="{{ . }}" style="${styles.link}">` +
  '{{ reReplaceAll "^https?://" "" . }}</a>{{ else }}{{ . }}{{ end }}'

/** Prints the annotation `summary`, without its name. */
const summary = `{{ with .summary }}<p class="ink" style="${styles.summary}">${call('__mail_text')}</p>{{ end }}`

/** Prints all annotations except `summary` and those of an escalation or an acknowledgement, with their names. */
const annotations =
  `{{ range (.Remove (stringSlice "summary" "${Object.values(escalationAnnotations)
    .filter((name) => name !== escalationAnnotations.note)
    .join('" "')}" "${acknowledgedByAnnotation}")).SortedPairs }}{{ if trimSpace .Value }}` +
  `<p class="ink" style="${styles.text}"><span class="quiet" style="${styles.quiet}">{{ .Name }}</span>&ensp;${call('__mail_text', '.Value')}</p>` +
  '{{ end }}{{ end }}'

/** Prints the colour of an alert: that of its severity if it is firing, and otherwise the colour of resolved alerts. */
const stateColor = `{{ if $isFiring }}${call('__mail_color', '.Labels.severity')}{{ else }}${severityColors.resolved}{{ end }}`

/**
 * Renders one alert. Expects `.alert`, and `.all`, the data of the whole notification. The coloured bar's font size is
 * not 0, because rspamd adds points for each invisible text.
 */
const alert = `{{ $all := .all }}{{ $isFiring := eq .alert.Status "firing" }}{{ with .alert -}}
{{ $labels := (.Labels.Remove $all.CommonLabels.Names).Remove (stringSlice "alertname" "severity") -}}
{{ $annotations := .Annotations.Remove $all.CommonAnnotations.Names -}}
<tr><td class="pad" style="padding:8px 24px 0">
<table role="presentation" width="100%" cellpadding="0" cellspacing="0" border="0"><tr>
<td width="4" bgcolor="${stateColor}" style="width:4px;background-color:${stateColor};border-radius:2px;font-size:1px">&nbsp;</td>
<td style="${styles.alert}">
<span style="${styles.chip};background-color:${stateColor}">{{ if not $isFiring }}resolved{{ else if .Labels.severity }}{{ .Labels.severity }}{{ else }}firing{{ end }}</span>
{{- if not $all.CommonLabels.alertname }}&ensp;<span class="ink" style="${styles.strong}">{{ .Labels.alertname }}</span>{{ end }}
${call('__mail_summary', '$annotations')}
{{- if $labels }}
<div style="${styles.labels}">{{ range $labels.SortedPairs }}${labels}{{ end }}</div>
{{- end }}
${call('__mail_annotations', '$annotations')}
<div class="quiet" style="${styles.facts}">
{{- if $isFiring }}since {{ date "2 Jan 15:04" .StartsAt.UTC }} UTC, {{ template "__mail_age" (since .StartsAt) }}
{{- else }}{{ date "2 Jan 15:04" .StartsAt.UTC }} to {{ date "2 Jan 15:04" .EndsAt.UTC }} UTC, {{ template "__mail_age" (.EndsAt.Sub .StartsAt) }}{{ end }}
{{- with $annotations.${acknowledgedByAnnotation} }} &middot; acknowledged by {{ . }}{{ end }}
{{- if match "(?i)^https?://" .GeneratorURL }} &middot; <a class="link" href="{{ .GeneratorURL }}" style="${styles.action}">Source</a>{{ end }}
{{- if $isFiring }} &middot; <a class="link" href="{{ $all.ExternalURL }}/#/silences/new?filter=${call('__mail_filter', '.Labels')}" style="${styles.action}">Silence</a>{{ end }}</div>
</td></tr></table>
</td></tr>
{{ end }}`

/** Prints a duration with at most two units, such as `3h 5m`. */
const age = '{{ humanizeDuration . | reReplaceAll "^(\\\\S+ \\\\S+) .*$" "$1" | reReplaceAll " 0[a-z]+$" "" }}'

const oneAlert = call('__mail_alert', '(dict "alert" . "all" $)')

/** Prints a list of alerts, the highest severity first. Alerts of equal severity keep their order. */
const bySeverity = isOfLevel.map((test) => `{{ range . }}{{ if ${test} }}${oneAlert}{{ end }}{{ end }}`).join('')

function alertSection(source: { readonly list: string; readonly heading: string; readonly alerts: string }): string {
  return `{{ with ${source.list} }}
<tr><td class="pad quiet" style="${styles.section}">${source.heading} &middot; {{ len . }}</td></tr>
${source.alerts}
{{- end }}`
}

const title =
  '{{ if .CommonLabels.alertname }}{{ .CommonLabels.alertname }}' +
  '{{ else if .GroupLabels }}{{ join " " .GroupLabels.Values }}' +
  '{{ else }}{{ len .Alerts }} alerts{{ end }}'

/** Prints the number of alerts, such as `3 firing, 1 resolved`. */
const counts =
  '{{ with .Alerts.Firing }}{{ len . }} firing{{ end }}' +
  '{{ if and .Alerts.Firing .Alerts.Resolved }}, {{ end }}' +
  '{{ with .Alerts.Resolved }}{{ len . }} resolved{{ end }}'

/**
 * The preview text that mail clients show beside the subject: the number of alerts, their common summary or the summary
 * of each firing alert, and the instances that are firing.
 */
const preheader =
  `${counts}{{ with .CommonAnnotations.summary }} &ndash; {{ . }}{{ end }}` +
  '{{ range .Alerts.Firing }}{{ $own := .Labels.Remove $.CommonLabels.Names }}' +
  '{{ if not $.CommonAnnotations.summary }}{{ with .Annotations.summary }} &ndash; {{ . }}{{ end }}{{ end }}' +
  '{{ with $own.instance }} ({{ . }}){{ end }}{{ end }}'

const silenceGroup = `{{ $group := .GroupLabels }}{{ if not $group }}{{ $group = .CommonLabels }}{{ end -}}
{{ if and $group .Alerts.Firing }}<a class="button plain" href="{{ .ExternalURL }}/#/silences/new?filter=${call('__mail_filter', '$group')}" style="${styles.plainButton}">Silence this group</a>{{ end }}`

/** Returns the document around a card. */
const page = (card: string, { before = '', sheet = styleSheet() }): string => `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="supported-color-schemes" content="light dark">
<title>${call('__subject')}</title>
<style>${sheet}</style>
</head>
<body class="page" bgcolor="#f3f4f6" style="${styles.page}">
${before}<table role="presentation" class="page" width="100%" cellpadding="0" cellspacing="0" border="0" bgcolor="#f3f4f6" style="background-color:#f3f4f6"><tr>
<td class="outer" align="center" style="${styles.outer}">
${card}
</td></tr></table>
</body>
</html>
`

const card = `<table role="presentation" class="card" width="600" cellpadding="0" cellspacing="0" border="0" bgcolor="#ffffff" style="${styles.card}">
<tr><td class="state pad" bgcolor="{{ template "__mail_state" . }}" style="${styles.state};background-color:{{ template "__mail_state" . }}">${counts}${escalated(' &middot; escalated ', '')}</td></tr>
<tr><td class="pad" style="${styles.pad}">
<h1 class="ink" style="${styles.title}">${title}</h1>
{{- with (.CommonLabels.Remove (stringSlice "alertname")).SortedPairs }}
<div style="${styles.labels}">{{ range . }}${labels}{{ end }}</div>
{{- end }}
${call('__mail_summary', '.CommonAnnotations')}
${call('__mail_annotations', '.CommonAnnotations')}
{{ with .CommonAnnotations.${escalationAnnotations.isUnreached} }}<p class="ink" style="${styles.summary}">{{ . }} could not be reached.</p>
{{ end }}${acknowledgedBy(`<p class="ink" style="${styles.summary}">&#10003; `, '</p>\n')}${withAcknowledgeLink(`<a class="button" href="{{ . }}" style="${styles.button}">Acknowledge</a>\n`)}<a class="button" href="${call('__alertmanagerURL')}" style="${styles.button}">Open in ${call('__alertmanager')}</a>
${silenceGroup}
</td></tr>
${alertSection({ list: '.Alerts.Firing', heading: 'Firing', alerts: bySeverity })}
${alertSection({ list: '.Alerts.Resolved', heading: 'Resolved', alerts: `{{ range . }}${oneAlert}{{ end }}` })}
<tr><td class="pad quiet" style="${styles.footer}"><div class="line" style="border-top:1px solid #d0d7de;padding-top:12px">
Sent to {{ reReplaceAll "\\\\\\\\(.)" "$1" .Receiver }}{{ with .NotificationReason }}: {{ . }}{{ end }}.</div></td></tr>
</table>`

export const mailTemplates: string = [
  alias('email.default.subject', '__subject'),
  define('__mail_color', colorOf),
  define(
    '__mail_state',
    `{{ if .Alerts.Firing }}{{ template "__mail_worst" .Alerts.Firing }}{{ else }}${severityColors.resolved}{{ end }}`,
  ),
  define('__mail_worst', worstColor),
  define('__mail_filter', filter),
  define('__mail_text', linkedText),
  define('__mail_summary', summary),
  define('__mail_annotations', annotations),
  define('__mail_age', age),
  define('__mail_alert', alert),
  defineText('email.default.html', 'mail', page(card, { before: `${hiddenPreview(preheader)}\n` })),
  define('tocsin.mail', page('{{ .ReadableMail }}', { sheet: styleSheet(darkPills) })),
].join('')
