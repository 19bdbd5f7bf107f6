# A configuration of Prometheus for Paxon. Each cluster is one job, whose name contains "paxon".
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yaml

scrape_configs:
  - job_name: paxon
    static_configs:
      # The key api of each process. For a store, the key metrics.
      - targets: ["127.0.0.1:7201", "127.0.0.1:7202", "127.0.0.1:7203"]

    # With apiTokens or apiTokenFile. This file has only one token.
    # authorization: {credentials_file: /etc/prometheus/paxon/token}

    # With apiTLS. Certificate and key are needed if apiTLS has a ca.
    # scheme: https
    # tls_config:
    #   ca_file: /etc/prometheus/paxon/ca.crt
    #   cert_file: /etc/prometheus/paxon/client.crt
    #   key_file: /etc/prometheus/paxon/client.key
