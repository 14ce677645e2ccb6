# Der Knoten als Dienst von systemd.

service-status = { $state }: { $county }, verbundene Knoten: { $peers }, Einträge: { $entries }

warning-renew_credential = Der Knoten erhält seinen Signierschlüssel als Credential von systemd. Erneuern Sie es jetzt: sudo systemd-creds encrypt --name=signing.key { $where } /etc/kreisnetz/signing.key.cred && sudo systemctl restart kreisnetz && sudo shred -u { $where }
error-key_missing-credential = Der Signierschlüssel ist ein Credential von systemd, das dieser Prozess nicht erhalten hat
hint-key_missing-renew = das Credential erneuern: sudo systemd-creds encrypt --name=signing.key { $where } /etc/kreisnetz/signing.key.cred && sudo systemctl restart kreisnetz && sudo shred -u { $where }
hint-key_missing-credential = die Unit kreisnetz benötigt LoadCredentialEncrypted=; siehe docs/de/handbuch.md, „Den Signaturschlüssel verschlüsseln“

check-backup_old =
    { $day ->
        [never] in { $folder } liegt keine Sicherung, oder der Knoten kann den Ordner nicht lesen
       *[other] die neueste Sicherung in { $folder } ist vom { $day }
    }
check-backup_old-hint = jetzt sichern: kreisnetz backup create; den Timer prüfen: systemctl status kreisnetz-backup.timer kreisnetz-backup.service
help-check-backup_old = Im Ordner backup.dir soll eine Sicherung liegen, die nicht älter als eine Woche ist. Vorschläge und Einstellungen lassen sich nicht aus dem Netz wiederherstellen.
error-not_found-no_backup = In { $folder } liegt keine Sicherung
hint-not_found-no_backup = jetzt sichern: kreisnetz backup create
error-not_found-unpublished = Es gibt noch keinen Katalog, der gesichert werden könnte
hint-not_found-unpublished = zuerst veröffentlichen: kreisnetz publish

## Several nodes on one machine

error-not_found-instance = auf diesem Rechner gibt es keine Instanz „{ $name }“
hint-not_found-instance =
    die Instanzen auflisten: sudo kreisnetz status --all
    die Instanz anlegen: sudo kreisnetz-instance add { $name }
status-all-stopped = angehalten
status-all-failed = Fehler
status-all-ready = bereit: { $ready } von { $count }

# Lesezugang und POST /v1/sync.
error-not_initialised-reader = Dafür ist eine eigene Identität nötig; dieser Rechner hat nur einen Lesezugang
hint-not_initialised-reader = mit dem eigenen Kreis teilnehmen: kreisnetz init
error-timeout-sync = Kein anderer Knoten war erreichbar
hint-timeout-sync =
    kreisnetz doctor zeigt, welche Verbindungen nach außen möglich sind
    hinter einem Proxy dem Befehl voranstellen: KREISNETZ_PROXY__URL=http://proxy.intern:3128
hint-timeout-sync_proxy = der Proxy lässt die Verbindung nicht zu; Einzelheiten: kreisnetz doctor
hint-timeout-sync_private = private Adressen werden nur angewählt, wenn network.private_ranges sie erlaubt, etwa: kreisnetz config set network.private_ranges '["10.0.0.0/8"]'
error-timeout-sync_incomplete = Andere Knoten haben neuere Daten angekündigt, aber nicht vollständig geliefert (fehlende Kataloge: { $missing })
hint-timeout-sync_incomplete = den Befehl später wiederholen
warning-sync_undelivered = Diese Kataloge fehlen oder sind veraltet, weil kein Knoten sie geliefert hat: { $where }
warning-sync_left_out = Diese Version von kreisnetz kann nicht alle Kataloge oder nicht die neueste Satzung lesen; bitte eine neuere Version installieren
status-reader = Lesezugang ohne eigene Identität
status-reader-program = kreisnetz { $version }
status-synced = Letzter Abgleich
status-synced-command = { $ago } (per Befehl)
status-synced-never = noch keiner
status-publishing = Veröffentlichen
status-publishing-reader = nur mit eigener Identität
status-replica-reader = Einträge: { $entries }, Kataloge: { $publishers }
paper-county-blank = [Kreis]
