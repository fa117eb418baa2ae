# Scrapes three members and loads the rules beside this file. With --listen-metrics-urls, scrape that port instead:
# it serves only metrics and health checks.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - akkad-rules.yml
  # With `akkadctl backup run` or `akkadctl follow`; also enable its job below.
  #- akkad-backup-rules.yml
  #- akkad-follow-rules.yml

scrape_configs:
  - job_name: akkad
    static_configs:
      - targets:
          - 127.0.0.1:2379
          - 127.0.0.1:22379
          - 127.0.0.1:32379
    # For deploy/kubernetes/akkad.yaml, in place of static_configs. The rules need this job's name and the namespace.
    #kubernetes_sd_configs:
    #  - role: pod
    #relabel_configs:
    #  - source_labels: [__meta_kubernetes_pod_label_app_kubernetes_io_name, __meta_kubernetes_pod_container_port_name]
    #    regex: akkad;metrics
    #    action: keep
    #  - source_labels: [__meta_kubernetes_namespace]
    #    target_label: namespace
  #- job_name: akkad-backup
  #  static_configs:
  #    - targets: [127.0.0.1:2383]
  #- job_name: akkad-follow
  #  static_configs:
  #    - targets: [127.0.0.1:2384]
