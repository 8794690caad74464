config_file: ../examples/on-call.yml
start: 2027-01-04T08:00:00+01:00 # an hour before A relieves E
tests:
  - name: what no one answers reaches the next in line and the lead, once each
    alerts: [{ at: 2h, labels: { alertname: DiskFull } }]
    expect:
      - { at: 2h30s, receiver: on-call-a }
      - { at: 2h10m30s, receiver: on-call-b, escalated_from: primary }
      - { at: 2h25m30s, receiver: lead, escalated_from: primary }
    expect_nothing_else: true

  - name: the timer runs on at a handover, and all who were paged get the resolution
    alerts: [{ at: 36m, until: 1h10m, labels: { alertname: DiskFull } }]
    expect:
      - { at: 36m30s, receiver: on-call-e }
      - { at: 46m30s, receiver: on-call-a, escalated_from: primary }
      - { at: 1h, receiver: on-call-a }
      - { at: 1h, receiver: on-call-b, escalated_from: primary }
      - { at: 1h1m30s, receiver: lead }
      - { receiver: on-call-e, status: resolved }
      - { receiver: on-call-a, status: resolved }
      - { receiver: on-call-a, status: resolved }
      - { receiver: on-call-b, status: resolved }
      - { receiver: lead, status: resolved }
    expect_nothing_else: true

  - name: C takes a night from A
    overrides: [{ at: 10h, for: 15h, receiver: on-call-a, by: on-call-c }]
    alerts:
      - { at: 18h, until: 18h5m, labels: { alertname: AtNight } }
      - { at: 26h, until: 26h5m, labels: { alertname: InTheMorning } }
    expect:
      - { at: 18h30s, receiver: on-call-c, alerts: [AtNight] }
      - { receiver: on-call-c, status: resolved }
      - { at: 26h30s, receiver: on-call-a, alerts: [InTheMorning] }
      - { receiver: on-call-a, status: resolved }
    expect_nothing_else: true

  - name: the watchdog wakes no one
    alerts: [{ labels: { alertname: Watchdog } }]
    expect: [{ at: 30s, receiver: watchdog }]
    expect_none: [{ receiver: primary }, { receiver: secondary }, { receiver: lead }]

  # An alert fires across each handover, so the new member is sent it at 09:00. Times are elapsed time, so they are an hour less in summer.
  - name: each week of a year begins on Monday at 09:00
    alerts:
      - { at: 58m, until: 1h2m, labels: { alertname: DiskFull } }
      - { at: 7d58m, until: 7d1h2m, labels: { alertname: DiskFull } }
      - { at: 14d58m, until: 14d1h2m, labels: { alertname: DiskFull } }
      - { at: 21d58m, until: 21d1h2m, labels: { alertname: DiskFull } }
      - { at: 28d58m, until: 28d1h2m, labels: { alertname: DiskFull } }
      - { at: 35d58m, until: 35d1h2m, labels: { alertname: DiskFull } }
      - { at: 42d58m, until: 42d1h2m, labels: { alertname: DiskFull } }
      - { at: 49d58m, until: 49d1h2m, labels: { alertname: DiskFull } }
      - { at: 56d58m, until: 56d1h2m, labels: { alertname: DiskFull } }
      - { at: 63d58m, until: 63d1h2m, labels: { alertname: DiskFull } }
      - { at: 70d58m, until: 70d1h2m, labels: { alertname: DiskFull } }
      - { at: 77d58m, until: 77d1h2m, labels: { alertname: DiskFull } }
      - { at: 83d23h58m, until: 84d2m, labels: { alertname: DiskFull } }
      - { at: 90d23h58m, until: 91d2m, labels: { alertname: DiskFull } }
      - { at: 97d23h58m, until: 98d2m, labels: { alertname: DiskFull } }
      - { at: 104d23h58m, until: 105d2m, labels: { alertname: DiskFull } }
      - { at: 111d23h58m, until: 112d2m, labels: { alertname: DiskFull } }
      - { at: 118d23h58m, until: 119d2m, labels: { alertname: DiskFull } }
      - { at: 125d23h58m, until: 126d2m, labels: { alertname: DiskFull } }
      - { at: 132d23h58m, until: 133d2m, labels: { alertname: DiskFull } }
      - { at: 139d23h58m, until: 140d2m, labels: { alertname: DiskFull } }
      - { at: 146d23h58m, until: 147d2m, labels: { alertname: DiskFull } }
      - { at: 153d23h58m, until: 154d2m, labels: { alertname: DiskFull } }
      - { at: 160d23h58m, until: 161d2m, labels: { alertname: DiskFull } }
      - { at: 167d23h58m, until: 168d2m, labels: { alertname: DiskFull } }
      - { at: 174d23h58m, until: 175d2m, labels: { alertname: DiskFull } }
      - { at: 181d23h58m, until: 182d2m, labels: { alertname: DiskFull } }
      - { at: 188d23h58m, until: 189d2m, labels: { alertname: DiskFull } }
      - { at: 195d23h58m, until: 196d2m, labels: { alertname: DiskFull } }
      - { at: 202d23h58m, until: 203d2m, labels: { alertname: DiskFull } }
      - { at: 209d23h58m, until: 210d2m, labels: { alertname: DiskFull } }
      - { at: 216d23h58m, until: 217d2m, labels: { alertname: DiskFull } }
      - { at: 223d23h58m, until: 224d2m, labels: { alertname: DiskFull } }
      - { at: 230d23h58m, until: 231d2m, labels: { alertname: DiskFull } }
      - { at: 237d23h58m, until: 238d2m, labels: { alertname: DiskFull } }
      - { at: 244d23h58m, until: 245d2m, labels: { alertname: DiskFull } }
      - { at: 251d23h58m, until: 252d2m, labels: { alertname: DiskFull } }
      - { at: 258d23h58m, until: 259d2m, labels: { alertname: DiskFull } }
      - { at: 265d23h58m, until: 266d2m, labels: { alertname: DiskFull } }
      - { at: 272d23h58m, until: 273d2m, labels: { alertname: DiskFull } }
      - { at: 279d23h58m, until: 280d2m, labels: { alertname: DiskFull } }
      - { at: 286d23h58m, until: 287d2m, labels: { alertname: DiskFull } }
      - { at: 293d23h58m, until: 294d2m, labels: { alertname: DiskFull } }
      - { at: 301d58m, until: 301d1h2m, labels: { alertname: DiskFull } }
      - { at: 308d58m, until: 308d1h2m, labels: { alertname: DiskFull } }
      - { at: 315d58m, until: 315d1h2m, labels: { alertname: DiskFull } }
      - { at: 322d58m, until: 322d1h2m, labels: { alertname: DiskFull } }
      - { at: 329d58m, until: 329d1h2m, labels: { alertname: DiskFull } }
      - { at: 336d58m, until: 336d1h2m, labels: { alertname: DiskFull } }
      - { at: 343d58m, until: 343d1h2m, labels: { alertname: DiskFull } }
      - { at: 350d58m, until: 350d1h2m, labels: { alertname: DiskFull } }
      - { at: 357d58m, until: 357d1h2m, labels: { alertname: DiskFull } }
      - { at: 364d58m, until: 364d1h2m, labels: { alertname: DiskFull } }
    expect:
      - { at: 1h, receiver: on-call-a, status: firing } # 2027-01-04
      - { at: 7d1h, receiver: on-call-b, status: firing } # 2027-01-11
      - { at: 14d1h, receiver: on-call-c, status: firing } # 2027-01-18
      - { at: 21d1h, receiver: on-call-d, status: firing } # 2027-01-25
      - { at: 28d1h, receiver: on-call-e, status: firing } # 2027-02-01
      - { at: 35d1h, receiver: on-call-a, status: firing } # 2027-02-08
      - { at: 42d1h, receiver: on-call-b, status: firing } # 2027-02-15
      - { at: 49d1h, receiver: on-call-c, status: firing } # 2027-02-22
      - { at: 56d1h, receiver: on-call-d, status: firing } # 2027-03-01
      - { at: 63d1h, receiver: on-call-e, status: firing } # 2027-03-08
      - { at: 70d1h, receiver: on-call-a, status: firing } # 2027-03-15
      - { at: 77d1h, receiver: on-call-b, status: firing } # 2027-03-22
      - { at: 84d, receiver: on-call-c, status: firing } # 2027-03-29, summer time
      - { at: 91d, receiver: on-call-d, status: firing } # 2027-04-05
      - { at: 98d, receiver: on-call-e, status: firing } # 2027-04-12
      - { at: 105d, receiver: on-call-a, status: firing } # 2027-04-19
      - { at: 112d, receiver: on-call-b, status: firing } # 2027-04-26
      - { at: 119d, receiver: on-call-c, status: firing } # 2027-05-03
      - { at: 126d, receiver: on-call-d, status: firing } # 2027-05-10
      - { at: 133d, receiver: on-call-e, status: firing } # 2027-05-17
      - { at: 140d, receiver: on-call-f, status: firing } # 2027-05-24, the first week of F
      - { at: 147d, receiver: on-call-a, status: firing } # 2027-05-31
      - { at: 154d, receiver: on-call-b, status: firing } # 2027-06-07
      - { at: 161d, receiver: on-call-c, status: firing } # 2027-06-14
      - { at: 168d, receiver: on-call-d, status: firing } # 2027-06-21
      - { at: 175d, receiver: on-call-e, status: firing } # 2027-06-28
      - { at: 182d, receiver: on-call-f, status: firing } # 2027-07-05
      - { at: 189d, receiver: on-call-a, status: firing } # 2027-07-12
      - { at: 196d, receiver: on-call-b, status: firing } # 2027-07-19
      - { at: 203d, receiver: on-call-c, status: firing } # 2027-07-26
      - { at: 210d, receiver: on-call-d, status: firing } # 2027-08-02
      - { at: 217d, receiver: on-call-e, status: firing } # 2027-08-09
      - { at: 224d, receiver: on-call-f, status: firing } # 2027-08-16
      - { at: 231d, receiver: on-call-a, status: firing } # 2027-08-23
      - { at: 238d, receiver: on-call-b, status: firing } # 2027-08-30
      - { at: 245d, receiver: on-call-c, status: firing } # 2027-09-06, without B
      - { at: 252d, receiver: on-call-d, status: firing } # 2027-09-13
      - { at: 259d, receiver: on-call-e, status: firing } # 2027-09-20
      - { at: 266d, receiver: on-call-f, status: firing } # 2027-09-27
      - { at: 273d, receiver: on-call-a, status: firing } # 2027-10-04
      - { at: 280d, receiver: on-call-c, status: firing } # 2027-10-11
      - { at: 287d, receiver: on-call-d, status: firing } # 2027-10-18
      - { at: 294d, receiver: on-call-e, status: firing } # 2027-10-25
      - { at: 301d1h, receiver: on-call-f, status: firing } # 2027-11-01, winter time
      - { at: 308d1h, receiver: on-call-a, status: firing } # 2027-11-08
      - { at: 315d1h, receiver: on-call-c, status: firing } # 2027-11-15
      - { at: 322d1h, receiver: on-call-d, status: firing } # 2027-11-22
      - { at: 329d1h, receiver: on-call-e, status: firing } # 2027-11-29
      - { at: 336d1h, receiver: on-call-f, status: firing } # 2027-12-06
      - { at: 343d1h, receiver: on-call-a, status: firing } # 2027-12-13
      - { at: 350d1h, receiver: on-call-c, status: firing } # 2027-12-20
      - { at: 357d1h, receiver: on-call-d, status: firing } # 2027-12-27
      - { at: 364d1h, receiver: on-call-e, status: firing } # 2028-01-03
    expect_none: [{ receiver: secondary }, { receiver: lead }]
