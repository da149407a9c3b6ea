rule_files: [alerts.yml]
scrape_configs:
  - job_name: clusterpanel
    scrape_interval: 30s
    scheme: https
    authorization:
      credentials_file: clusterpanel.token # an API token with the role Viewer
    static_configs:
      - targets: [panel.example.com]
