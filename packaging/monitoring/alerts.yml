# Prometheus rules for a scrape job named "kreisnetz". They follow the checks of `kreisnetz status`,
# so the thresholds for peers, lag, disk, backups and keys are those under [health] in the node's settings.
groups:
  - name: kreisnetz
    rules:
      - alert: KreisnetzDown
        expr: up{job="kreisnetz"} == 0 or absent(up{job="kreisnetz"})
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "kreisnetz on {{ $labels.instance }} does not answer"
          description: "See: journalctl -u kreisnetz -p warning"
      - alert: KreisnetzNotReady
        expr: kreisnetz_ready == 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "kreisnetz on {{ $labels.instance }} is not ready"
          description: "See: kreisnetz status"
      - alert: KreisnetzError
        expr: kreisnetz_check == 2
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "kreisnetz on {{ $labels.instance }}: {{ $labels.id }}"
          description: "See: kreisnetz status; kreisnetz help {{ $labels.id }}"
      - alert: KreisnetzWarning
        expr: kreisnetz_check == 1
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "kreisnetz on {{ $labels.instance }}: {{ $labels.id }}"
          description: "See: kreisnetz status; kreisnetz help {{ $labels.id }}"
      - alert: KreisnetzSigningKeyEnds
        expr: kreisnetz_delegation_expires_seconds < 7 * 86400
        labels: { severity: critical }
        annotations:
          summary: "The signing key on {{ $labels.instance }} has less than a week left"
          description: "The officers must renew it. See: kreisnetz help key"
