# Prometheus rules for a scrape job named "kreisnetz". They follow the checks of `kreisnetz status`,
# so the thresholds for peers, lag, disk and backups are those of the node.
# With several nodes on a machine, give each target the label `node` with the NAME of its instance.
groups:
  - name: kreisnetz
    rules:
      - alert: KreisnetzDown
        expr: up{job="kreisnetz"} == 0 or absent(up{job="kreisnetz"})
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "kreisnetz{{ with $labels.node }}@{{ . }}{{ end }} on {{ $labels.instance }} is not responding"
          description: "See: journalctl -u kreisnetz{{ with $labels.node }}@{{ . }}{{ end }} -p warning"
      - alert: KreisnetzNotReady
        expr: kreisnetz_ready == 0
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "kreisnetz{{ with $labels.node }}@{{ . }}{{ end }} on {{ $labels.instance }} is not ready"
          description: "See: kreisnetz{{ with $labels.node }} --home @{{ . }}{{ end }} status"
      - alert: KreisnetzError
        expr: kreisnetz_check{id!~"foreign_head|moved"} == 2
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "kreisnetz{{ with $labels.node }}@{{ . }}{{ end }} on {{ $labels.instance }}: {{ $labels.id }}"
          description: "See: kreisnetz{{ with $labels.node }} --home @{{ . }}{{ end }} status; kreisnetz help {{ $labels.id }}"
      - alert: KreisnetzWarning
        expr: kreisnetz_check{id!~"foreign_head|moved"} == 1
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "kreisnetz{{ with $labels.node }}@{{ . }}{{ end }} on {{ $labels.instance }}: {{ $labels.id }}"
          description: "See: kreisnetz{{ with $labels.node }} --home @{{ . }}{{ end }} status; kreisnetz help {{ $labels.id }}"
      - alert: KreisnetzForeignHead
        expr: kreisnetz_check{id="foreign_head"} > 0
        labels: { severity: critical }
        annotations:
          summary: "Another machine has signed with the key of kreisnetz{{ with $labels.node }}@{{ . }}{{ end }} on {{ $labels.instance }}"
          description: "Unless the machine was restored or cloned, the key is stolen. See: kreisnetz{{ with $labels.node }} --home @{{ . }}{{ end }} status; kreisnetz help foreign_head"
      - alert: KreisnetzMoved
        expr: kreisnetz_check{id="moved"} > 0
        labels: { severity: critical }
        annotations:
          summary: "kreisnetz{{ with $labels.node }}@{{ . }}{{ end }} on {{ $labels.instance }} no longer signs: the county was recovered on another machine"
          description: "If nobody in the county did that, the recovery sheet is stolen. See: kreisnetz help moved"
      - alert: KreisnetzFilesWithoutCopy
        expr: kreisnetz_file_sets_no_copy > 0
        for: 1h
        labels: { severity: info }
        annotations:
          summary: "kreisnetz{{ with $labels.node }}@{{ . }}{{ end }} on {{ $labels.instance }} cannot get some files that it should keep"
          description: "See: kreisnetz{{ with $labels.node }} --home @{{ . }}{{ end }} status"
      - alert: KreisnetzDiskDamage
        expr: increase(kreisnetz_repairs_total[1d]) > 0
        labels: { severity: warning }
        annotations:
          summary: "kreisnetz{{ with $labels.node }}@{{ . }}{{ end }} on {{ $labels.instance }} had to repair files; check its disk"
          description: "See: journalctl -u kreisnetz{{ with $labels.node }}@{{ . }}{{ end }} --grep files_damaged"
      - alert: KreisnetzBans
        expr: increase(kreisnetz_bans_total[1h]) > 0
        labels: { severity: info }
        annotations:
          summary: "kreisnetz{{ with $labels.node }}@{{ . }}{{ end }} on {{ $labels.instance }} has banned a peer"
          description: "See: journalctl -u kreisnetz{{ with $labels.node }}@{{ . }}{{ end }} --grep peer_banned"
      - alert: KreisnetzMostMembersSilent
        expr: 2 * kreisnetz_silent_members > ignoring(admission) kreisnetz_publishers{admission="admitted"}
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "kreisnetz{{ with $labels.node }}@{{ . }}{{ end }} on {{ $labels.instance }} hears nothing of most members"
          description: "See: kreisnetz{{ with $labels.node }} --home @{{ . }}{{ end }} peers"
