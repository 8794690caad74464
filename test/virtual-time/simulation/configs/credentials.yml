route: { receiver: all }
receivers:
  - name: all
    webhook_configs: [{ url_file: /nowhere, http_config: { tls_config: { ca_file: /nowhere } } }]
    telegram_configs: [{ bot_token_file: /nowhere, chat_id_file: /nowhere }]
    sns_configs: [{ topic_arn: 'arn:aws:sns:eu-west-1:1:alerts', sigv4: { profile: production, role_arn: 'arn:aws:iam::1:role/a' } }]
