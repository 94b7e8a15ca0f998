# Every node exports its metrics on /metrics, with its name in the label "node".
global:
  scrape_interval: 5s
  scrape_timeout: 4s

scrape_configs:
  - job_name: trivet
    # w5 exists only after you run "deploy/demo add".
    static_configs:
      - targets: [c1:8000, w1:8000, w2:8000, w3:8000, w4:8000, w5:8000]
