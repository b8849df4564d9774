# Scrapes nacre, and loads alerts that say what to do. Replace the targets with your nodes.
# Alerts about failures fire within a minute with these intervals.
global:
  evaluation_interval: 10s

rule_files:
  - nacre-alerts.yml

scrape_configs:
  # The alerts and the dashboard need this name.
  - job_name: nacre
    scrape_interval: 10s
    metrics_path: /nacos/actuator/prometheus
    static_configs:
      - targets: ['node1:8848', 'node2:8848', 'node3:8848']

  # The instances of your services, if they have metrics. nacre knows their addresses.
  # - job_name: services
  #   http_sd_configs:
  #     - url: http://node1:8848/nacos/prometheus
  #       # Only if authentication is on:
  #       basic_auth:
  #         username: prometheus
  #         password_file: /etc/prometheus/nacre-password
  #   relabel_configs:
  #     - source_labels: [__meta_nacos_service]
  #       target_label: service

# alerting:
#   alertmanagers:
#     - static_configs:
#         - targets: ['alertmanager:9093']
