# promtool test rules alerts.test.yml
rule_files: [alerts.yml]
tests:
  - name: lasting warnings about recalls and files
    interval: 1m
    input_series:
      - { series: 'up{job="kreisnetz"}', values: 1x120 }
      - { series: 'kreisnetz_check{id="provider_behind"}', values: 1x120 }
      - { series: 'kreisnetz_check{id="files_damaged"}', values: 1x120 }
      - { series: 'kreisnetz_check{id="no_keeper"}', values: 1x120 }
      - { series: 'kreisnetz_check{id="copies_refused"}', values: 1x120 }
      - { series: 'kreisnetz_check{id="lag"}', values: 1x10 0x110 }
    promql_expr_test:
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: [] }
      - expr: count by (alertname, id) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - { labels: '{alertname="KreisnetzWarning", id="provider_behind"}', value: 1 }
          - { labels: '{alertname="KreisnetzWarning", id="files_damaged"}', value: 1 }
          - { labels: '{alertname="KreisnetzWarning", id="no_keeper"}', value: 1 }
          - { labels: '{alertname="KreisnetzWarning", id="copies_refused"}', value: 1 }
  - name: files without a copy
    interval: 1m
    input_series:
      - { series: 'up{job="kreisnetz"}', values: 1x120 }
      - { series: 'kreisnetz_file_sets_no_copy', values: 1x120 }
    promql_expr_test:
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 50m, exp_samples: [] }
      - expr: count by (alertname, id) (ALERTS{alertstate="firing"})
        eval_time: 70m
        exp_samples:
          - { labels: '{alertname="KreisnetzFilesWithoutCopy"}', value: 1 }
  - name: a repair and a ban
    interval: 1m
    input_series:
      - { series: 'up{job="kreisnetz"}', values: 1x120 }
      - { series: 'kreisnetz_repairs_total', values: 0x10 1x30 }
      - { series: 'kreisnetz_bans_total', values: 2x10 3x30 }
    promql_expr_test:
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 9m, exp_samples: [] }
      - expr: count by (alertname, id) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="KreisnetzDiskDamage"}', value: 1 }
          - { labels: '{alertname="KreisnetzBans"}', value: 1 }
  - name: one of six members is silent, then four
    interval: 1m
    input_series:
      - { series: 'up{job="kreisnetz"}', values: 1x120 }
      - { series: 'kreisnetz_silent_members', values: 1x30 4x90 }
      - { series: 'kreisnetz_publishers{admission="admitted"}', values: 6x120 }
    promql_expr_test:
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 80m, exp_samples: [] }
      - expr: count by (alertname, id) (ALERTS{alertstate="firing"})
        eval_time: 100m
        exp_samples:
          - { labels: '{alertname="KreisnetzMostMembersSilent"}', value: 1 }
