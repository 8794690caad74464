# Settings of the demo's web page (--web.views-file). If you set MAILPIT_PORT for Docker, change the port here too.

banner: 'This is a demo: all alerts are made up. Its emails are at http://localhost:8025'
views:
  - { name: Databases, matchers: [team="db"] }
  - { name: Critical, matchers: [severity="critical"], group_by: [cluster] }
