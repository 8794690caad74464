// Calls of the template functions that Alertmanager has had since 0.34.

/** In a file of data, the route labels are still templates. */
export const newerFunctionData = {
  status: 'firing',
  routeLabels: {
    plain: 'db',
    empty: '',
    state: '{{ .Status }}',
    both: '{{ routeLabels "plain" }}-{{ routeLabels "state" }}-{{ routeLabels "plain" }}',
    self: '{{ routeLabels "self" }}',
    entry: '{{ routeLabels "ping" }}',
    ping: '{{ routeLabels "pong" }}',
    pong: '{{ routeLabels "ping" }}',
    unclosed: '{{ .Status',
    failing: '{{ .Missing }}',
  },
}

/** Layouts, with the texts that are parsed by them. */
const times: Readonly<Record<string, readonly string[]>> = {
  '2006-01-02': ['2024-02-29', '2023-02-29', '2024-00-01', '2024-3-01', '24-03-01', '2024-03-00', '2024-03-01 ', ''],
  '2.1.06': ['1.3.68', '31.12.69', '1.13.24', '001.3.24'],
  'Monday January _2': ['friday MARCH  1', 'Friday March 31', 'Fri March 1', 'Friday Mar 1', 'FridayMarch 1'],
  'Mon Jan ': ['sun feb', 'Sun   Feb   ', 'Sunday Feb'],
  '2006 002': ['2024 366', '2023 366', '2024 000', '2024 60'],
  '__2 1/2': ['  1 1/1', '60 2/29', '60 3/1', '60 2/28'],
  '3:4:5 PM': ['12:0:0 AM', '12:0:0 PM', '0:1:2 PM', '13:0:0 PM', '1:60:0 AM', '1:0:60 AM', '1:0:0 pm'],
  '3 PM pm': ['0 AM pm', '12 AM pm'],
  '15:04:05': ['1:02:03,25', '23:59:59.1234567891', '24:00:00', '01:02:03.'],
  '05.000': ['01.250', '01,250', '01.25', '01.2500', '01'],
  '05.999': ['01', '01.5', '01.123456'],
  'Z07:00': ['Z', '+05:30', '-24:60', '+25:00', '+01:61', '+0100', '*01:00', '*61:00'],
  '-070000': ['+010203', '+010261', 'Z'],
  '-07 MST': ['+02 CEST', '+02 UTC'],
  MST: ['CET', 'CEST', 'ChST', 'WITA', 'GMT', 'ABCD', 'ABCDET', 'cet', '+03', '+0000', '+24', 'GMT+24'],
}

const encoded = ['', 'ZGI=', 'ZA==', 'ZGIx', 'ZB==', 'Z\r\nA=\n=\n', 'w6k_', 'w6k/', 'Zé']
const badlyPadded = ['Z', 'ZA', 'ZGI', 'ZA\n', 'Z=', 'ZA=', 'ZA=\n', 'ZA=x', 'ZA=\nx', 'ZGI==', 'ZGIx=', 'ZA==\nZA==']

export const newerFunctionTexts: readonly string[] = [
  ...Object.entries(times).flatMap(([layout, texts]) => texts.map((text) => `{{ mustToDate "${layout}" "${text}" }}`)),
  '{{ toDate "2006" "2024" }} {{ toDate "2006" "soon" }}',
  ...['', 'd', 'db', 'db1', 'é?>', '\\xff\\xfe'].map((text) => `{{ base64encode "${text}" }}`),
  ...[...encoded, ...badlyPadded].map((text) => `{{ base64decode ${JSON.stringify(text)} }}`),
  ...[...Object.keys(newerFunctionData.routeLabels), 'unknown'].map((name) => `{{ routeLabels "${name}" }}`),
]
