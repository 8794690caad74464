route:
  receiver: on-call
  escalate: [{ after: 15m, receiver: second-line }, { after: 2h, receiver: lead }]
receivers:
  - { name: on-call, webhook_configs: [{ url: 'http://on-call.example' }] }
  - { name: second-line, acknowledge_links: true, slack_configs: [{ api_url: 'http://slack.example' }] }
  - { name: lead, webhook_configs: [{ url: 'http://lead.example' }] }
