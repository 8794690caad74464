// What the data and the functions of templates mean. template-reference.ts fails unless these are exactly the names
// that the code has.

import type { GoType } from '../../src/formats/go/value/value.ts'
import {
  alertsType,
  alertType,
  dataType,
  kvType,
  pairsType,
  pairType,
  stringListType,
} from '../../src/platform/template/data-types.ts'

const own = (meaning: string): string => `${meaning} **Only in Tocsin.**`

/** The fields and methods of each type. */
export const dataMeanings: readonly { title: string; type: GoType; meanings: Readonly<Record<string, string>> }[] = [
  {
    title: 'The notification',
    type: dataType,
    meanings: {
      Receiver: 'The name of the receiver. As in Alertmanager, signs such as `.` and `+` have a backslash before them.',
      Status: '`firing` if at least one alert fires, and otherwise `resolved`.',
      Alerts: 'The [list of alerts](#the-list-of-alerts). Read each with `{{ range .Alerts }}`.',
      NotificationReason: 'Why the notification is sent, such as `first notification` or `repeat interval elapsed`.',
      GroupLabels: 'The [labels](#labels-and-annotations) by which the alerts are grouped (`group_by`).',
      CommonLabels: 'The labels that have the same value in all alerts.',
      CommonAnnotations: 'The annotations that have the same value in all alerts.',
      RouteLabels: 'The `labels` of the route.',
      ExternalURL: 'The address of the web page (`--web.external-url`).',
      TruncatedAlerts: own('How many alerts a limit has taken out of `.Alerts`.'),
      IdempotencyKey: own('In a webhook: a key that is the same in each attempt to send this notification.'),
      ThreadKey: own(
        'In a webhook: a key that is the same from the first notification of a group until the group has resolved.',
      ),
      AcknowledgeURL: own('The link to acknowledge the alerts. Empty unless the receiver has `acknowledge_links`.'),
      AcknowledgedNote: own(
        'The notes of those who have acknowledged the alerts, in one line of at most 200 characters.',
      ),
      AcknowledgedUntil: own(
        'When the first of their acknowledgements runs out, such as `04:22 UTC`. Empty if none does.',
      ),
      AcknowledgedBy: own('Who has acknowledged the alerts, such as `day-shift (2 of 3 alerts)`. Empty if no one has.'),
      SilenceURL: own('The link to a form that silences the alerts.'),
      IsReadable: own('Whether `message_style` is `readable`.'),
      ReadableMood: own(
        'In a readable message: `warning` or `info` if its colour is neither red nor green. Otherwise empty.',
      ),
      IsDoubtful: own(
        'In a readable message: true if no alert fires, but some have only timed out. Their problem may still exist.',
      ),
      ReadableTitle: own('The title of the readable message. The template `tocsin.title` prints it.'),
      ReadableText: own('The readable message without its title. The template `tocsin.text` prints it.'),
      ReadableMessage: own('The title and the text. The template `tocsin.message` prints it.'),
      ReadableMail: own('The content of the readable mail, in HTML. The template `tocsin.mail` prints the whole mail.'),
    },
  },
  {
    title: 'The list of alerts',
    type: alertsType,
    meanings: {
      Firing: 'The alerts that fire, as in `.Alerts.Firing`.',
      Resolved: 'The alerts that have resolved.',
      New: own('The firing alerts that this receiver has not got before.'),
    },
  },
  {
    title: 'An alert',
    type: alertType,
    meanings: {
      Status: '`firing` or `resolved`.',
      Labels: 'The labels. `.Labels.instance` is the value of one label.',
      Annotations: 'The annotations. `.Annotations.summary` is the value of one annotation.',
      StartsAt: 'When the alert began to fire. A time has the methods of Go, as in `.StartsAt.Format "15:04"`.',
      EndsAt: 'When the alert resolved. Use it only for a resolved alert.',
      GeneratorURL: 'The link to the source of the alert, such as its query in Prometheus.',
      Fingerprint: 'The id of the alert, which is computed from its labels.',
      SilenceURL: own('The link to a form that silences this alert.'),
      Expired: own(
        'True if the alert has timed out: its source stopped sending it, and did not report it as resolved.',
      ),
    },
  },
  {
    title: 'Labels and annotations',
    type: kvType,
    meanings: {
      SortedPairs: 'A [list of pairs](#a-list-of-pairs), sorted by name, with `alertname` first.',
      Names: 'The names in that order, as a [list of texts](#a-list-of-texts).',
      Values: 'The values in that order.',
      String: 'All pairs as one text, such as `job=node, team=db`.',
      Remove: 'A copy without some names, as in `.CommonLabels.Remove .GroupLabels.Names`.',
    },
  },
  {
    title: 'A list of pairs',
    type: pairsType,
    meanings: {
      Names: 'The names of the pairs.',
      Values: 'The values of the pairs.',
      String: 'All pairs as one text.',
    },
  },
  {
    title: 'A pair',
    type: pairType,
    meanings: {
      Name: 'The name of the label or annotation.',
      Value: 'The value of the label or annotation.',
    },
  },
  {
    title: 'A list of texts',
    type: stringListType,
    meanings: {
      Join: 'Joins the texts with a separator, as in `.GroupLabels.Values.Join ", "`.',
    },
  },
]

/** The generator runs each example, so its result must not depend on the time. */
export const functionMeanings: Readonly<Record<string, readonly [meaning: string, example?: string]>> = {
  and: ['The first argument that is empty or false. If there is none, the last argument.', 'and "a" "b"'],
  or: ['The first argument that is not empty or false. Use it for a default value.', 'or "" "unknown"'],
  default: [
    own('The second argument, or the first if the second is empty, as in `.Labels.team | default "ops"`.'),
    'default "ops" ""',
  ],
  add: [own('The sum of whole numbers. As in Helm, a text that is not a whole number counts as 0.'), 'add 1 "2"'],
  sub: [own('The first whole number minus the second, as in `sub (len .Alerts) 3`.'), 'sub 5 3'],
  not: ['Whether the argument is empty or false.', 'not ""'],
  eq: ['Whether the first argument equals one of the others.', 'eq "b" "a" "b"'],
  ne: ['Whether two values differ.', 'ne "a" "b"'],
  lt: ['Whether the first value is less than the second.', 'lt 1 2'],
  le: ['Whether the first value is less than the second, or equal.', 'le 2 2'],
  gt: ['Whether the first value is greater than the second.', 'gt 1 2'],
  ge: ['Whether the first value is greater than the second, or equal.', 'ge 2 2'],
  print: ['Joins its arguments into one text.', 'print "db-" 7'],
  printf: ['Formats values with the placeholders of Go, such as `%s` and `%d`.', 'printf "%.1f GB" 2.54'],
  println: ['Like `print`, with spaces between the arguments and a line break after them.'],
  toUpper: ['A text in capital letters.', 'toUpper "firing"'],
  toLower: ['A text in small letters.', 'toLower "DiskFull"'],
  title: ['Begins each word with a capital letter.', 'title "disk full"'],
  trimSpace: ['Removes spaces and line breaks from both ends of a text.', 'trimSpace " db "'],
  match: ['Whether a regular expression matches any part of a text.', 'match "^db" "db-7"'],
  reReplaceAll: [
    'Replaces each match of a regular expression. `$1` is its first group.',
    'reReplaceAll "(.*):.*" "$1" "db-7:9100"',
  ],
  len: ['The number of items in a list or map, or of bytes in a text.', 'len (list "a" "b")'],
  index: ['An item of a list, counted from 0, or the value of a name in a map.', 'index (list "a" "b") 1'],
  slice: [
    'A part of a list or text, from the first position to just before the second. A text is counted in bytes.',
    'slice "database" 0 4',
  ],
  list: ['Makes a list of any values.', 'list "a" 1'],
  stringSlice: ['Makes a list of texts, as `.Remove` needs it.', 'stringSlice "job" "pod"'],
  append: ['A list from `list`, with further items.', 'append (list "a") "b"'],
  dict: ['Makes a map from names and values.', '(dict "team" "db").team'],
  join: ['Joins the items of a list with a separator.', 'join ", " (list "a" "b")'],
  toJson: ['A value as JSON.', 'toJson (dict "team" "db")'],
  html: ['Escapes a text for HTML.', 'html "a < b"'],
  js: ['Escapes a text for JavaScript.', 'js "a < b"'],
  urlquery: ['Escapes a text for the query of a URL.', 'urlquery "team=db"'],
  urlUnescape: ['The reverse of `urlquery`.', 'urlUnescape "team%3Ddb"'],
  safeHtml: [
    'Keeps a text from being escaped in an HTML template. Use it only for text that you trust.',
    'safeHtml "<b>db</b>"',
  ],
  safeUrl: [
    'Allows a URL of any scheme in an HTML template. Use it only for text that you trust.',
    'safeUrl "tel:112"',
  ],
  base64encode: ['Encodes a text in Base64, with the alphabet for URLs.', 'base64encode "db"'],
  base64decode: ['The reverse of `base64encode`.', 'base64decode "ZGI="'],
  now: ['The current time.'],
  since: ['The duration from a time until now, as in `since .StartsAt`.'],
  date: [
    'Formats a time. The layout shows how you would write 2 January 2006, 15:04:05.',
    'date "2 Jan 15:04" (toDate "2006-01-02" "2026-01-31")',
  ],
  tz: ['The same time in another time zone.', 'tz "Europe/Berlin" (toDate "2006-01-02" "2026-01-31")'],
  toDate: [
    'Reads a time with a layout as in `date`. An invalid text gives 1 January of the year 1.',
    'toDate "2006-01-02" "2026-01-31"',
  ],
  mustToDate: ['Like `toDate`, but the template fails for an invalid text.', 'mustToDate "2006" "2026"'],
  addDuration: [
    'Adds a duration to a time. Gives milliseconds since 1970, as links to dashboards need them.',
    'addDuration "-30m" (toDate "2006-01-02" "2026-01-31")',
  ],
  humanizeDuration: ['Writes a duration or a number of seconds for people.', 'humanizeDuration 5400'],
  routeLabels: ['The value of one of the `labels` of the route, as in `routeLabels "team"`.'],
  call: ['Calls a function that is a value in the data. The data of notifications has no such value.'],
}
