# The node as a service of systemd.

service-status = { $state }: { $county }, connected nodes: { $peers }, entries: { $entries }

warning-renew_credential = the node gets its signing key as a credential from systemd. Renew that now: sudo systemd-creds encrypt --name=signing.key { $where } /etc/kreisnetz/signing.key.cred && sudo systemctl restart kreisnetz && sudo shred -u { $where }
error-key_missing-credential = the signing key is a credential of systemd, and this process was not given it
hint-key_missing-renew = renew the credential: sudo systemd-creds encrypt --name=signing.key { $where } /etc/kreisnetz/signing.key.cred && sudo systemctl restart kreisnetz && sudo shred -u { $where }
hint-key_missing-credential =
    for a backup: sudo systemctl start kreisnetz-backup
    the units kreisnetz and kreisnetz-backup both need LoadCredentialEncrypted=; see operating.md, "The signing key as a credential"

check-backup_old =
    { $day ->
        [never] there is no backup in { $folder }, or the node cannot read the folder
       *[other] the newest backup in { $folder } is from { $day }
    }
check-backup_old-hint = make one: kreisnetz backup create; see why the timer did not: systemctl status kreisnetz-backup.timer kreisnetz-backup.service
help-check-backup_old = The folder backup.dir should hold a backup that is no older than health.backup_max_age. Drafts and settings do not come back from the network.
backup-rehearsed = Restore rehearsed in a temporary folder: settings and store open.
error-not_found-no_backup = there is no backup in { $folder }
hint-not_found-no_backup = make one: kreisnetz backup create
hint-config_invalid-rehearsal = a node restored from { $rehearsal } would not start; correct the file of this name in the home, then: kreisnetz backup create
hint-disk_full-rehearsal = rehearsing the restore of { $rehearsal } needs space in the temporary folder; set TMPDIR to use another one
error-not_found-unpublished = there is no catalog to back up yet
hint-not_found-unpublished = backups begin after the first: kreisnetz publish
