# Scrapes three members and loads the rules beside this file. With --listen-metrics-urls, scrape that port instead:
# it serves only metrics and health checks.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - akkad-rules.yml

scrape_configs:
  - job_name: akkad
    static_configs:
      - targets:
          - 127.0.0.1:2379
          - 127.0.0.1:22379
          - 127.0.0.1:32379
