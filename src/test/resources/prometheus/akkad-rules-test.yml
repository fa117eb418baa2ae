# Run with: promtool test rules akkad-rules-test.yml
rule_files: [../../../../deploy/prometheus/akkad-rules.yml]
tests:
  - name: one of two members is down in each namespace
    interval: 1m
    input_series:
      - {series: 'up{job="akkad", namespace="plain", instance="n1"}', values: 1x10}
      - {series: 'up{job="akkad", namespace="plain", instance="n2"}', values: 0x10}
      - {series: 'up{job="akkad", namespace="alone", instance="n1"}', values: 1x10}
      - {series: 'up{job="akkad", namespace="alone", instance="n2"}', values: 0x10}
      - {series: 'akkad_pair_state{job="akkad", namespace="alone", instance="n1", state="one_copy"}', values: 1x10}
      - {series: 'akkad_pair_state{job="akkad", namespace="alone", instance="n1", state="waiting"}', values: 0x10}
      - {series: 'up{job="akkad", namespace="waits", instance="n1"}', values: 1x10}
      - {series: 'up{job="akkad", namespace="waits", instance="n2"}', values: 0x10}
      - {series: 'akkad_pair_state{job="akkad", namespace="waits", instance="n1", state="one_copy"}', values: 0x10}
      - {series: 'akkad_pair_state{job="akkad", namespace="waits", instance="n1", state="waiting"}', values: 1x10}
    promql_expr_test:
      - expr: count by (namespace, alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{namespace="plain", alertname="InsufficientMembers"}', value: 1}
          - {labels: '{namespace="alone", alertname="PairHasOneCopy"}', value: 1}
          - {labels: '{namespace="waits", alertname="InsufficientMembers"}', value: 1}
          - {labels: '{namespace="waits", alertname="PairWaiting"}', value: 1}
  - name: both members run
    interval: 1m
    input_series:
      - {series: 'akkad_pair_state{job="akkad", namespace="well", state="no_failover"}', values: 0x10}
      - {series: 'akkad_pair_state{job="akkad", namespace="unwell", state="no_failover"}', values: 1x10}
    promql_expr_test:
      - expr: count by (namespace, alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{namespace="unwell", alertname="PairHasNoFailover"}', value: 1}
  - name: a tenant is named where the scrape may see it
    interval: 1m
    input_series:
      - {series: 'akkad_tenants_near_limit{job="akkad", instance="named"}', values: 1x10}
      - {series: 'akkad_tenant_near_limit{job="akkad", instance="named", tenant="full"}', values: 1x10}
      - {series: 'akkad_tenant_near_limit{job="akkad", instance="named", tenant="roomy"}', values: 0x10}
      - {series: 'akkad_tenants_near_limit{job="akkad", instance="nameless"}', values: 1x10}
      - {series: 'akkad_tenants_near_limit{job="akkad", instance="well"}', values: 0x10}
    promql_expr_test:
      - expr: count by (instance, tenant) (ALERTS{alertname="TenantNearLimit", alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{instance="named", tenant="full"}', value: 1}
          - {labels: '{instance="nameless"}', value: 1}
