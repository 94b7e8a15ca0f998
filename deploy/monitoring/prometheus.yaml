# The Prometheus of compose.yaml. See docs/how-to/monitor.md.
global:
  scrape_interval: 5s
  scrape_timeout: 4s
  evaluation_interval: 15s

rule_files: [alerts.yaml]

scrape_configs:
  - job_name: trivet
    # List exactly the nodes that should be running. After "deploy/demo add", add w5:8000.
    static_configs:
      - targets: [c1:8000, w1:8000, w2:8000, w3:8000, w4:8000]
