# What is wrong with the node, and the next step; the table of checks is crates/api/src/health.rs. Both texts of a check get the same values.
check-fine = no problems found
check-stopped = the node is not running
check-stopped-hint = kreisnetz run, or as a service: sudo systemctl start kreisnetz
check-part_failed = these parts of the node have failed and are being restarted: { $parts }
check-part_failed-hint = if this persists, look for the reason in the log: journalctl -u kreisnetz -p warning
check-disk_full = the disk is full; nothing can be published or withdrawn
check-disk_full-hint = free some disk space; the node resumes automatically
check-key_missing = { $left ->
        [1] your county has left the network, and its keys are destroyed; to return, use the recovery sheet
       *[0] this machine has no signing key; the next start of the node will fail
    }
check-key_missing-hint = kreisnetz recover
check-moved = the county has moved to another machine (epoch { $epoch }); this one signs nothing
check-moved-hint = shut this node down; to move the county back here, stop the node and run: kreisnetz recover
check-foreign_head =
    { $count ->
        [one] 1 head was
       *[other] { $count } heads were
    } signed with this county's key, but not on this machine. If nobody restored or cloned this machine, the key is stolen: stop the node and run kreisnetz recover --stolen
check-foreign_head-hint = otherwise: kreisnetz acknowledge
check-silent = your catalog was last signed on { $day }; others show this county as silent
check-silent-hint = the node signs it again as soon as it has reached another node: kreisnetz peers
check-clock_off = this machine's clock shows { $own }, but it is { $others } at the other counties
check-clock_off-hint = sync the clock with a time server: sudo timedatectl set-ntp true
check-no_peers =
    no other node is connected{ $tried ->
        [0] {""}
       *[other] ; last tries: { $tries }
    }{ $proxy ->
        [none] {""}
       *[other] ; outbound connections use the proxy { $proxy }
    }
check-no_peers-hint =
    { $cause ->
        [proxy_unreachable] ask the data centre for the address of the proxy, then: kreisnetz config set proxy.url ADDRESS
        [proxy_password] write the name and the password for the proxy as one line name:password into the file proxy.txt in the data folder, then: kreisnetz config set proxy.password_file proxy.txt
        [proxy_refused] ask the data centre to allow HTTPS from this machine at the proxy; kreisnetz doctor lists the destinations
        [certificate] get the proxy's certificate from the data centre, put it into /usr/local/share/ca-certificates, call sudo update-ca-certificates and restart the node
       *[unknown] kreisnetz doctor shows which outbound routes are open
    }
check-lag =
    { $ago ->
        [never] the catalogs were not compared with another node's since the start
       *[other] the catalogs were last compared with another node's { $ago }
    }
check-lag-hint = kreisnetz peers
check-disk_low = only { $free } are free on the disk, { $wanted } are wanted
check-disk_low-hint = free some disk space
check-erasure_overdue = blocked or erased entries could not be removed from the disk yet
check-erasure_overdue-hint = free as much space as store.redb takes; the node then continues by itself
check-disk_scarce = the disk is nearly full; the node takes no catalogs of other counties, but you can still publish and withdraw
check-disk_scarce-hint = free some disk space; the node resumes automatically
check-index_rebuilding = the search index is being rebuilt; some entries are not found yet
check-index_rebuilding-hint = nothing to do; kreisnetz status says when it is done
check-settings_refused = the changed settings are invalid; the node keeps using the previous ones and would not start with the new ones
check-settings_refused-hint = kreisnetz config check
check-reload_needed = changed settings that the node has not read yet: { $keys }
check-reload_needed-hint = sudo systemctl reload kreisnetz
check-restart_needed = changed settings that take effect only after a restart: { $keys }
check-restart_needed-hint = sudo systemctl restart kreisnetz
check-not_admitted =
    { $cause ->
        [charter] the charter blocks this publisher
        [unfounded] the network is not founded yet
        [rival] another identity is the member with this AGS
        [stopped] according to the data stored here, this publisher lacks the vouches to be a member
       *[vouches] this publisher lacks the vouches to be a member
    }; others do not see its catalog
check-not_admitted-hint =
    { $cause ->
        [charter] contact the trustees: kreisnetz charter show
        [unfounded] take the founders' charter: kreisnetz charter take FILE
        [rival] call its vouchers: kreisnetz show { $rival }/
        [stopped] fetch new vouches: kreisnetz sync; kreisnetz pending then shows what is missing
       *[vouches] ask counties to vouch; kreisnetz pending shows what is missing
    }
check-recalled = recalled by their publishers, and in use or planned here: { $names }
check-recalled-hint = kreisnetz show { $first }
check-upgrade_needed = this version of kreisnetz cannot read everything that members publish; entries left out: { $entries ->
        [0] 0
       *[other] { $entries } (from { $names })
    }, catalogs or charters left out: { $statements }
check-upgrade_needed-hint = install a newer version of kreisnetz
check-files_to_delete = adopted files are hidden and should be deleted, because their entry was erased or blocked: { $names }
check-files_to_delete-hint = to delete them: kreisnetz adopt { $first } --stage ended
check-memory_short = memory is short, so guests are refused; the largest catalogs are { $names }
check-memory_short-hint = if one of them abuses the network, tell a trustee or block it here: kreisnetz trust COUNTY --block
check-store_full = the catalogs have reached what a node can hold; the largest are { $names }
check-store_full-hint = ask them or a trustee, or block one here: kreisnetz trust COUNTY --block
check-copies_full = the space for other publishers' files is full; most is taken by { $names }
check-copies_full-hint = other counties step in; to keep more, raise assets.total
check-undelivered = a newer catalog was announced, but could not be fetched: { $names }
check-undelivered-hint = the node keeps trying; if this lasts, tell the publisher
check-few_copies = fewer than three confirmed copies of the files of { $names } (entries in total: { $count })
check-few_copies-hint = keep this node running and back it up; kreisnetz doctor shows whether it reaches others, kreisnetz show { $first } the copies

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
check-files_lost = the node runs, but these files were removed or replaced: { $files }; parts of it do not work, and the next start will fail
check-files_lost-hint = put the files back and restart the node; if they are lost: kreisnetz help backup
check-disputed = two members claim the AGS of { $names }
check-disputed-hint = establish the genuine identity by telephone: kreisnetz show { $first }/
check-address_stale = other members cannot reach this node at { $addresses }
check-address_stale-hint = after a move, correct the DNS record or network.external; otherwise: kreisnetz doctor
check-site_outdated = the last exported site holds entries that have since been erased, blocked or recalled: { $names }
check-site_outdated-hint = export it again and upload it: kreisnetz export site FOLDER
