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
      Receiver: "The receiver's name. As in Alertmanager, characters such as `.` and `+` are escaped with a backslash.",
      Status: '`resolved` once all alerts in the notification are resolved, and `firing` until then.',
      Alerts: 'The [list of alerts](#the-list-of-alerts). Loop over them with `{{ range .Alerts }}`.',
      NotificationReason: 'Why the notification is sent, such as `first notification` or `repeat interval elapsed`.',
      GroupLabels: 'The [labels](#labels-and-annotations) used to group the alerts (`group_by`).',
      CommonLabels: 'The labels that have the same value in all alerts.',
      CommonAnnotations: 'The annotations that have the same value in all alerts.',
      RouteLabels: "The route's `labels`.",
      ExternalURL: "The web UI's address (`--web.external-url`).",
      TruncatedAlerts: own('How many alerts were removed from `.Alerts` by a limit.'),
      IdempotencyKey: own('In a webhook: a key that stays the same across attempts to send this notification.'),
      ThreadKey: own(
        "In a webhook: a key that stays the same from a group's first notification until the group resolves.",
      ),
      AcknowledgeURL: own('The link to acknowledge the alerts. Empty unless the receiver has `acknowledge_links`.'),
      AcknowledgedNote: own(
        'The notes left by those who acknowledged the alerts, on one line of at most 200 characters.',
      ),
      AcknowledgedUntil: own(
        'When the first of their acknowledgements expires, such as `04:22 UTC`. Empty if none expires.',
      ),
      AcknowledgedBy: own('Who has acknowledged the alerts, such as `day-shift (2 of 3 alerts)`. Empty if no one has.'),
      SilenceURL: own('The link to a form that silences the alerts.'),
      IsReadable: own('Whether `message_style` is `readable`.'),
      ReadableMood: own(
        'In a readable message: `warning` or `info` if its colour is neither red nor green. Otherwise empty.',
      ),
      IsDoubtful: own(
        'In a readable message: true if no alerts are firing, but some only timed out. The underlying problem may still exist.',
      ),
      ReadableTitle: own('The title of the readable message. The `tocsin.title` template prints it.'),
      ReadableText: own('The readable message without its title. The `tocsin.text` template prints it.'),
      ReadableMessage: own('The title and the text. The `tocsin.message` template prints it.'),
      ReadableMail: own("The readable email's content, in HTML. The `tocsin.mail` template prints the whole email."),
    },
  },
  {
    title: 'The list of alerts',
    type: alertsType,
    meanings: {
      Firing: 'The firing alerts, as in `.Alerts.Firing`.',
      Resolved: 'The resolved alerts.',
      New: own('The firing alerts that this receiver has not received before.'),
    },
  },
  {
    title: 'An alert',
    type: alertType,
    meanings: {
      Status: '`firing` or `resolved`.',
      Labels: 'The labels. `.Labels.instance` is the value of one label.',
      Annotations: 'The annotations. `.Annotations.summary` is the value of one annotation.',
      StartsAt: 'When the alert started firing. Times support Go\'s methods, as in `.StartsAt.Format "15:04"`.',
      EndsAt: 'When the alert resolved. Use it only for a resolved alert.',
      GeneratorURL: "The link to the alert's source, such as its query in Prometheus.",
      Fingerprint: "The alert's id, computed from its labels.",
      SilenceURL: own('The link to a form that silences this alert.'),
      Expired: own('True if the alert has timed out: its source stopped sending it without reporting it as resolved.'),
    },
  },
  {
    title: 'Labels and annotations',
    type: kvType,
    meanings: {
      SortedPairs: 'A [list of pairs](#a-list-of-pairs), sorted by name, with `alertname` first.',
      Names: 'The names in that order, as a [list of texts](#a-list-of-texts).',
      Values: 'The values in that order.',
      String: 'All pairs as one string, such as `job=node, team=db`.',
      Remove: 'A copy without the given names, as in `.CommonLabels.Remove .GroupLabels.Names`.',
    },
  },
  {
    title: 'A list of pairs',
    type: pairsType,
    meanings: {
      Names: 'The names of the pairs.',
      Values: 'The values of the pairs.',
      String: 'All pairs as one string.',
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
      Join: 'Joins the strings with a separator, as in `.GroupLabels.Values.Join ", "`.',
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
  add: [own('The sum of whole numbers. As in Helm, a string that is not a whole number counts as 0.'), 'add 1 "2"'],
  sub: [own('The first whole number minus the second, as in `sub (len .Alerts) 3`.'), 'sub 5 3'],
  not: ['Whether the argument is empty or false.', 'not ""'],
  eq: ['Whether the first argument equals one of the others.', 'eq "b" "a" "b"'],
  ne: ['Whether two values differ.', 'ne "a" "b"'],
  lt: ['Whether the first value is less than the second.', 'lt 1 2'],
  le: ['Whether the first value is less than or equal to the second.', 'le 2 2'],
  gt: ['Whether the first value is greater than the second.', 'gt 1 2'],
  ge: ['Whether the first value is greater than or equal to the second.', 'ge 2 2'],
  print: ['Joins its arguments into one string.', 'print "db-" 7'],
  printf: ["Formats values with Go's placeholders, such as `%s` and `%d`.", 'printf "%.1f GB" 2.54'],
  println: ['Like `print`, with spaces between the arguments and a line break after them.'],
  toUpper: ['Converts text to upper case.', 'toUpper "firing"'],
  toLower: ['Converts text to lower case.', 'toLower "DiskFull"'],
  title: ['Capitalizes the first letter of each word.', 'title "disk full"'],
  trimSpace: ['Removes spaces and line breaks from both ends of a string.', 'trimSpace " db "'],
  match: ['Whether a regular expression matches any part of a string.', 'match "^db" "db-7"'],
  reReplaceAll: [
    'Replaces each match of a regular expression. `$1` is its first group.',
    'reReplaceAll "(.*):.*" "$1" "db-7:9100"',
  ],
  len: ['The number of items in a list or map, or of bytes in a string.', 'len (list "a" "b")'],
  index: ['A list item, counting from 0, or the value for a key in a map.', 'index (list "a" "b") 1'],
  slice: [
    'Part of a list or string, from the first position to just before the second. String positions are in bytes.',
    'slice "database" 0 4',
  ],
  list: ['Creates a list of any values.', 'list "a" 1'],
  stringSlice: ['Creates a list of strings, as required by `.Remove`.', 'stringSlice "job" "pod"'],
  append: ['A list from `list`, with items appended.', 'append (list "a") "b"'],
  dict: ['Creates a map from keys and values.', '(dict "team" "db").team'],
  join: ['Joins the items of a list with a separator.', 'join ", " (list "a" "b")'],
  toJson: ['A value as JSON.', 'toJson (dict "team" "db")'],
  html: ['Escapes text for HTML.', 'html "a < b"'],
  js: ['Escapes text for JavaScript.', 'js "a < b"'],
  urlquery: ['Escapes text for a URL query.', 'urlquery "team=db"'],
  urlUnescape: ['The reverse of `urlquery`.', 'urlUnescape "team%3Ddb"'],
  safeHtml: [
    'Prevents text from being escaped in an HTML template. Use it only for text that you trust.',
    'safeHtml "<b>db</b>"',
  ],
  safeUrl: [
    'Allows a URL with any scheme in an HTML template. Use it only for text that you trust.',
    'safeUrl "tel:112"',
  ],
  base64encode: ['Encodes text in Base64, using the URL-safe alphabet.', 'base64encode "db"'],
  base64decode: ['The reverse of `base64encode`.', 'base64decode "ZGI="'],
  now: ['The current time.'],
  since: ['The time elapsed since a given time, as in `since .StartsAt`.'],
  date: [
    'Formats a time. The layout shows how you would write 2 January 2006, 15:04:05.',
    'date "2 Jan 15:04" (toDate "2006-01-02" "2026-01-31")',
  ],
  tz: ['The same time in another time zone.', 'tz "Europe/Berlin" (toDate "2006-01-02" "2026-01-31")'],
  toDate: [
    'Parses a time using a layout, as in `date`. Invalid input returns 1 January of year 1.',
    'toDate "2006-01-02" "2026-01-31"',
  ],
  mustToDate: ['Like `toDate`, but the template fails on invalid input.', 'mustToDate "2006" "2026"'],
  addDuration: [
    'Adds a duration to a time. Returns milliseconds since 1970, as needed in dashboard links.',
    'addDuration "-30m" (toDate "2006-01-02" "2026-01-31")',
  ],
  humanizeDuration: ['Formats a duration or a number of seconds in readable form.', 'humanizeDuration 5400'],
  routeLabels: ['The value of one of the route\'s `labels`, as in `routeLabels "team"`.'],
  call: ['Calls a function stored in the data. Notification data contains no functions.'],
}
