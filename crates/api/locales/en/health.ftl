# What is wrong with the node, and the next step; the table of checks is crates/api/src/health.rs. Both texts of a check get the same values.
check-fine = no fault found
check-stopped = the node does not run
check-stopped-hint = kreisnetz run, or as a service: sudo systemctl start kreisnetz
check-part_failed = these parts of the node do not work at the moment and are started again: { $parts }
check-part_failed-hint = if it lasts, look for the reason in the log: journalctl -u kreisnetz -p warning
check-disk_full = the disk is full; nothing can be published or withdrawn
check-disk_full-hint = make room on the disk; the node goes on by itself
check-own_head_conflict = another head was signed, or may have been signed, with this county's key for the same place; nothing more is signed
check-own_head_conflict-hint = stop this node and any copy of it, then: kreisnetz key delegate --new-epoch --root-dir DIR
check-clock_wrong = this machine's clock shows { $own }, but it is { $others } at the other counties; they would not take what is signed now, so nothing is signed
check-clock_wrong-hint = set the clock by a time server: sudo timedatectl set-ntp true
check-key_missing = no signing key is delegated; nothing can be published
check-key_missing-hint = kreisnetz key
check-key_revoked = the signing key is revoked; nothing can be published
check-key_revoked-hint = stop the node, then: kreisnetz key delegate --new-epoch --root-dir DIR
check-key_expired = the signing key was valid until { $until }; nothing can be published
check-key_expired-hint = stop the node, then: kreisnetz key delegate --root-dir DIR
check-key_not_begun = the signing key is valid from { $from } on; nothing can be published before
check-key_not_begun-hint = kreisnetz key
check-own_head_voided = the newest own head does not count any more, because root keys revoked its key or closed its epoch; others see nothing of the catalog
check-own_head_voided-hint = kreisnetz publish; before it, where no new key is delegated yet: kreisnetz key delegate --new-epoch --root-dir DIR
check-own_head_unconfirmed =
    { $waits ->
        [ahead] another county holds a newer own catalog; it is being fetched, and nothing is signed before
        [nobody] since the start no other county's node was reached that could confirm your own head; nothing is signed before
        [soon] the connected counties are being asked about your own head, which takes a few seconds; nothing is signed before
       *[answers] { $answered } of { $needed } counties have confirmed your own head since the start; nothing is signed before, from { $until } on one is enough
    }
check-own_head_unconfirmed-hint = kreisnetz peers, kreisnetz help own_head_unconfirmed
check-second_process = another process signs for this county; nothing is signed here while it is active, and for ten minutes after
check-second_process-hint = { hint-own_head_unconfirmed-second_process }
check-clock_off = this machine's clock shows { $own }, but it is { $others } at the other counties
check-clock_off-hint = set the clock by a time server: sudo timedatectl set-ntp true
check-no_peers =
    { $connected ->
        [0] no other node is connected
        [one] only 1 other node is connected
       *[other] only { $connected } other nodes are connected
    }{ $tried ->
        [0] {""}
       *[other] ; last tries: { $tries }
    }{ $proxy ->
        [none] {""}
       *[other] ; the way out is the proxy { $proxy }
    }
check-no_peers-hint =
    { $cause ->
        [proxy_unreachable] ask the data centre for the address of the proxy, then: kreisnetz config set proxy.url ADDRESS
        [proxy_password] write the name and the password for the proxy as one line name:password into the file proxy.txt in the data folder, then: kreisnetz config set proxy.password_file proxy.txt
        [proxy_refused] ask the data centre to allow HTTPS from this machine at the proxy; kreisnetz doctor says where to
        [certificate] get the proxy's certificate from the data centre, put it into /usr/local/share/ca-certificates, call sudo update-ca-certificates and restart the node
       *[unknown] kreisnetz doctor says which ways out of your network are open
    }
check-lag =
    { $ago ->
        [never] the catalogs were not compared with another node's since the start
       *[other] the catalogs were last compared with another node's { $ago }
    }
check-lag-hint = kreisnetz peers
check-recovery_claimed = somebody claims new root keys of this county; from { $from } on they may be in force
check-recovery_claimed-hint = if it is not you: kreisnetz key recover --veto --root-dir DIR
check-root_keys_here = root keys lie on the node itself, in { $folders }; whoever breaks into it may take your county's identity
check-root_keys_here-hint = give each officer a stick: kreisnetz help officers
check-key_expiring = the signing key is valid until { $until }
check-key_expiring-hint = kreisnetz key
check-disk_low = only { $free } are free on the disk, { $wanted } are wanted
check-disk_low-hint = make room on the disk
check-disk_scarce = the disk is nearly full; the node takes no catalogs of other counties, but you can still publish and withdraw
check-disk_scarce-hint = make room on the disk; the node goes on by itself
check-index_rebuilding = the search index is being rebuilt; some entries are not found yet
check-index_rebuilding-hint = nothing to do; kreisnetz status says when it is done
check-settings_refused = the changed settings have a fault; the node goes on with the former ones, and would not start with the new ones
check-settings_refused-hint = kreisnetz config check
check-reload_needed = changed settings that the node has not read yet: { $keys }
check-reload_needed-hint = sudo systemctl reload kreisnetz
check-restart_needed = changed settings that are in force after a restart only: { $keys }
check-restart_needed-hint = sudo systemctl restart kreisnetz
check-not_admitted = the network does not know this publisher yet; others do not see its catalog
check-not_admitted-hint = kreisnetz help admission; a founder takes the network file over: kreisnetz network take FILE
check-vouches_expiring = within { $days } days, vouches expire that this county needs to remain a member
check-vouches_expiring-hint = ask other counties to vouch again: kreisnetz publisher show self
check-recalled = recalled by their publishers and in use here: { $names }
check-recalled-hint = kreisnetz show { $first }
check-frozen = frozen, because they signed heads that contradict each other: { $names }
check-frozen-hint = kreisnetz publisher show { $first }

# Parts of the node, as a failed one is named.
part-storage = the store
part-index = the search index
part-control = the connection for commands
part-admission = admission to the network
part-addresses = addresses of other nodes
part-own_addresses = this node's published addresses
part-files = files of assets
part-renewal = renewal of your own catalog
part-peer_memory = memory of other nodes
part-disk = disk space
part-settings = settings
part-log = log
check-files_lost = the node runs, but these files are gone from their place or were exchanged: { $files }; parts of it do not work, and the next start will fail
check-files_lost-hint = put the files back and restart the node; where they are lost: kreisnetz help backup
check-key_other =
    { $stale ->
        [credential] the credential from systemd still holds a former signing key; nothing can be published
       *[file] another signing key is delegated than the one in keys/signing.key, as after an older copy was put back; nothing can be published
    }
check-key_other-hint =
    { $stale ->
        [credential] sudo systemd-creds encrypt --name=signing.key { $where } /etc/kreisnetz/signing.key.cred && sudo systemctl restart kreisnetz && sudo shred -u { $where }
       *[file] stop the node, then: kreisnetz key delegate --new-epoch --root-dir DIR
    }
check-own_head_expired = your own catalog was valid until { $until }; others do not find its entries any more
check-own_head_expired-hint = the node renews it within a minute after other counties have confirmed your own head; else: kreisnetz publish
