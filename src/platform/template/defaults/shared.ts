// The default templates that other default templates include. Users' templates can include them too.

import { fallbackAnnotation } from '../../../model/marks.ts'
import { digestName } from '../../../model/notice.ts'
import { acknowledgeLines, define, defineText, escalated } from './definition.ts'

const subject =
  `{{ with .CommonAnnotations }}{{ with .${fallbackAnnotation} }}[FALLBACK for {{ . }}] {{ end }}{{ end }}` +
  escalated('[ESCALATED ', '] ') +
  '[{{ toUpper .Status }}{{ if eq .Status "firing" }}:{{ len .Alerts.Firing }}{{ end }}] ' +
  '{{ join " " .GroupLabels.Values }} ' +
  // Some default messages are only this line, and a digest has no labels that would name its alerts.
  `{{ if eq (join " " .GroupLabels.Values) "${digestName}" }}{{ with .Alerts }}{{ (index . 0).Annotations.description }} {{ end }}{{ end }}` +
  '{{ if gt (len .CommonLabels) (len .GroupLabels) }}' +
  '({{ join " " (.CommonLabels.Remove .GroupLabels.Names).Values }})' +
  '{{ end }}'

const alertList = `{{ range . }}Labels:
${pairs('.Labels', ' - ')}Annotations:
${pairs('.Annotations', ' - ')}Source: {{ .GeneratorURL }}
{{ end }}`

const markdownAlertList = `{{ range . }}
Labels:
${pairs('.Labels', '  - ')}
Annotations:
${pairs('.Annotations', '  - ')}
Source: {{ .GeneratorURL }}
{{ end }}
`

function pairs(data: string, bullet: string): string {
  return `{{ range ${data}.SortedPairs }}${bullet}{{ .Name }} = {{ .Value }}\n{{ end }}`
}

export const sharedTemplates: string = [
  define('__alertmanager', 'Alertmanager'),
  define('__alertmanagerURL', '{{ .ExternalURL }}/#/alerts?receiver={{ urlquery .Receiver }}'),
  defineText('__subject', 'title', subject),
  define('tocsin.title', '{{ .ReadableTitle }}'),
  define('tocsin.text', '{{ .ReadableText }}'),
  define('tocsin.message', '{{ .ReadableMessage }}'),
  define('tocsin.acknowledge', acknowledgeLines),
  define('__description', ''),
  define('__text_alert_list', alertList),
  define('__text_alert_list_markdown', markdownAlertList),
].join('')
