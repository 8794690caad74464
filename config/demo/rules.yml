# Demo alerts that are computed from constants and the time of day. Only TargetDown depends on a measurement.
# Without a Prometheus, scripts/demo/scripted-alerts.ts fires all the others.

groups:
  - name: always-firing
    rules:
      # Inhibits NetworkSlow below, which has the same cause.
      - alert: NodeDown
        expr: vector(1)
        labels: { severity: critical, team: platform, instance: 'node-2:9100' }
        annotations:
          summary: 'node-2 has not answered for five minutes'
          description: 'This alert never resolves. It inhibits NetworkSlow of the same instance.'

      - alert: NetworkSlow
        expr: vector(1)
        labels: { severity: warning, team: platform, instance: 'node-2:9100' }
        annotations:
          summary: 'Packets to node-2 take longer than a second'
          description: 'Inhibited by NodeDown: Tocsin shows it as suppressed, and sends no notification.'

      # Two alerts with the same name, which are notified in one email.
      - alert: DiskFillingUp
        expr: vector(1)
        labels: { severity: warning, team: db, instance: 'db-1:9100' }
        annotations: { summary: 'The disk of db-1 is 91 % full' }
      - alert: DiskFillingUp
        expr: vector(1)
        labels: { severity: warning, team: db, instance: 'db-2:9100' }
        annotations: { summary: 'The disk of db-2 is 88 % full' }

      # Informational: its receiver has no integrations.
      - alert: BackupFinished
        expr: vector(1)
        labels: { severity: info, team: db, instance: 'db-1:9100' }
        annotations: { summary: 'Last night''s backup took 40 minutes' }

  - name: coming-and-going
    rules:
      # Fires in the first two of every four minutes.
      - alert: CheckoutErrors
        expr: vector(time()) % 240 < 120
        labels: { severity: critical, team: shop, instance: 'shop-1:8080' }
        annotations: { summary: 'One in ten checkouts fails' }

      # Fires in the first minute of every three, and reaches two receivers.
      - alert: LoginSlow
        expr: vector(time()) % 180 < 60
        labels: { severity: warning, team: shop, instance: 'login-1:8080' }
        annotations: { summary: 'Logging in takes four seconds' }

  - name: measured
    rules:
      - alert: TargetDown
        expr: up == 0
        for: 10s
        labels: { severity: critical, team: platform }
        annotations: { summary: 'Prometheus cannot reach {{ $labels.instance }} of {{ $labels.job }}' }
