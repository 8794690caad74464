# Jira: one issue per group. It is resolved with the group, and reopened if the group fires again within a week.
global:
  message_style: readable
route:
  receiver: jira
  group_by: [alertname, cluster]
receivers:
  - name: jira
    jira_configs:
      - api_url: https://example.atlassian.net/rest/api/2/
        http_config:
          basic_auth:
            username: alerts@example.org
            password_file: /etc/tocsin/secrets/jira-token
        project: OPS
        issue_type: Bug
        labels: [alert, '{{ .GroupLabels.alertname }}']
        priority: '{{ template "jira.default.priority" . }}'
        resolve_transition: Done
        reopen_transition: Reopen
        reopen_duration: 1w
        wont_fix_resolution: Won't Do
        fields:
          # Custom fields, by id. Strings in their values are templates. A list of options needs a value even if the alerts differ.
          customfield_10000: {value: '{{ or .CommonLabels.severity "other" }}'}
