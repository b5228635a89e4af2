# For a Prometheus on a member's machine: prometheus --config.file=prometheus.yml
global:
  scrape_interval: 30s

rule_files:
  - rules.yml

scrape_configs:
  - job_name: conun-member
    static_configs:
      # The last of the member's ten ports.
      - targets: ["127.0.0.1:8609"]
