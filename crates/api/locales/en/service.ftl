# The node as a service of systemd.

service-status = { $state }: { $county }, connected nodes: { $peers }, entries: { $entries }

warning-renew_credential = the node gets its signing key as a credential from systemd. Renew that now: sudo systemd-creds encrypt --name=signing.key { $where } /etc/kreisnetz/signing.key.cred && sudo systemctl restart kreisnetz && sudo shred -u { $where }
error-key_missing-credential = the signing key is a credential of systemd, and this process was not given it
hint-key_missing-renew = renew the credential: sudo systemd-creds encrypt --name=signing.key { $where } /etc/kreisnetz/signing.key.cred && sudo systemctl restart kreisnetz && sudo shred -u { $where }
hint-key_missing-credential = the unit kreisnetz needs LoadCredentialEncrypted=; see docs/manual.md, "Encrypting the signing key"

check-backup_old =
    { $day ->
        [never] there is no backup in { $folder }, or the node cannot read the folder
       *[other] the newest backup in { $folder } is from { $day }
    }
check-backup_old-hint = make one: kreisnetz backup create; see why the timer did not: systemctl status kreisnetz-backup.timer kreisnetz-backup.service
help-check-backup_old = The folder backup.dir should hold a backup that is no older than a week. Proposals and settings do not come back from the network.
error-not_found-no_backup = there is no backup in { $folder }
hint-not_found-no_backup = make one: kreisnetz backup create
error-not_found-unpublished = there is no catalog to back up yet
hint-not_found-unpublished = backups begin after the first: kreisnetz publish

## Several nodes on one machine

error-not_found-instance = this machine has no instance "{ $name }"
hint-not_found-instance =
    to list the instances: sudo kreisnetz status --all
    to create it: sudo kreisnetz-instance add { $name }
status-all-stopped = stopped
status-all-failed = error
status-all-ready = ready: { $ready } of { $count }

# Readers, and POST /v1/sync.
error-not_initialised-reader = this needs an identity, and this machine only reads the catalogs
hint-not_initialised-reader = to take part with your county: kreisnetz init
error-timeout-sync = no other node could be reached
hint-timeout-sync =
    kreisnetz doctor shows which outbound routes are open
    behind a proxy, put this before the command: KREISNETZ_PROXY__URL=http://proxy.intern:3128
hint-timeout-sync_proxy = the proxy does not let the connection through; for details: kreisnetz doctor
hint-timeout-sync_private = private addresses are dialled only if network.private_ranges allows them, such as: kreisnetz config set network.private_ranges '["10.0.0.0/8"]'
error-timeout-sync_incomplete = other nodes announced newer data but did not deliver all of it (catalogs missing: { $missing })
hint-timeout-sync_incomplete = run the command again later
warning-sync_undelivered = these catalogs are missing or outdated, because nobody delivered them: { $where }
warning-sync_left_out = this version of kreisnetz cannot read all catalogs or the newest charter; install a newer version
status-reader = reader without an identity
status-reader-program = kreisnetz { $version }
status-synced = Last sync
status-synced-command = { $ago } (by a command)
status-synced-never = none yet
status-publishing = Publishing
status-publishing-reader = needs an identity
status-replica-reader = entries: { $entries }, catalogs: { $publishers }
paper-county-blank = [County]
