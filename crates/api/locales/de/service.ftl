# Der Knoten als Dienst von systemd.

service-status = { $state }: { $county }, verbundene Knoten: { $peers }, Einträge: { $entries }

warning-renew_credential = Der Knoten erhält seinen Signierschlüssel als Credential von systemd. Erneuern Sie es jetzt: sudo systemd-creds encrypt --name=signing.key { $where } /etc/kreisnetz/signing.key.cred && sudo systemctl restart kreisnetz && sudo shred -u { $where }
error-key_missing-credential = Der Signierschlüssel ist ein Credential von systemd, das dieser Prozess nicht erhalten hat
hint-key_missing-renew = das Credential erneuern: sudo systemd-creds encrypt --name=signing.key { $where } /etc/kreisnetz/signing.key.cred && sudo systemctl restart kreisnetz && sudo shred -u { $where }
hint-key_missing-credential =
    für eine Sicherung: sudo systemctl start kreisnetz-backup
    die Units kreisnetz und kreisnetz-backup benötigen beide LoadCredentialEncrypted=; siehe operating.md, „The signing key as a credential“

check-backup_old =
    { $day ->
        [never] in { $folder } liegt keine Sicherung, oder der Knoten kann den Ordner nicht lesen
       *[other] die neueste Sicherung in { $folder } ist vom { $day }
    }
check-backup_old-hint = jetzt sichern: kreisnetz backup create; den Timer prüfen: systemctl status kreisnetz-backup.timer kreisnetz-backup.service
help-check-backup_old = Im Ordner backup.dir soll eine Sicherung liegen, die nicht älter als health.backup_max_age ist. Entwürfe und Einstellungen lassen sich nicht aus dem Netz wiederherstellen.
backup-rehearsed = Zur Probe in einen temporären Ordner zurückgespielt: Einstellungen und Datenbank lassen sich öffnen.
error-not_found-no_backup = In { $folder } liegt keine Sicherung
hint-not_found-no_backup = jetzt sichern: kreisnetz backup create
hint-config_invalid-rehearsal = ein aus { $rehearsal } wiederhergestellter Knoten würde nicht starten; die gleichnamige Datei im Datenordner berichtigen, dann: kreisnetz backup create
hint-disk_full-rehearsal = die Probe mit { $rehearsal } benötigt Platz im temporären Ordner; mit TMPDIR wählen Sie einen anderen
error-not_found-unpublished = Es gibt noch keinen Katalog, der gesichert werden könnte
hint-not_found-unpublished = zuerst veröffentlichen: kreisnetz publish
