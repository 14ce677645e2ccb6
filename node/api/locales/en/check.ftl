### The checks of `status`, from `node/api/src/health.rs`. Both texts of a check get the same values.

check-address_stale = other members cannot reach this node at { $addresses }
check-address_stale-hint = after a move, correct the DNS record or network.external; otherwise: <cmd>{ $kreisnetz } config check</cmd>, then <cmd>{ $kreisnetz } doctor</cmd>
check-address_stale-web = this node cannot fetch its own web address, and no member has reached it there: { $tries }
check-address_untested = { $addresses } is untested, so other counties may not get through
check-address_untested-hint = the node tests it within two minutes of its start; look again then
check-backup_old = the newest backup in { $folder } is from { $day }
check-backup_old-hint = make one: <cmd>{ $kreisnetz } backup create</cmd>; see why the timer did not: <cmd>systemctl status { $backup_unit }.timer { $backup_unit }.service</cmd>
check-backup_old-never = there is no backup in { $folder }, or the node cannot read the folder
check-behind =
    behind on { $count ->
        [one] 1 catalog
       *[other] { $count } catalogs
    } since { $since }: { $names }
check-behind-hint = the node fetches the new version as soon as another node delivers it; if this lasts, tell the publisher
check-charter_rival = { $names } follows another charter, probably the competing version { $version } ({ $digits }), and may see other members
check-charter_rival-hint = ask a trustee which charter is right; whoever follows the wrong one runs: <cmd>{ $kreisnetz } connect INVITATION</cmd>
check-clock_off = this machine's clock shows { $own }, but it is { $others } at the other counties
check-clock_off-hint = sync the clock with a time server: <cmd>sudo timedatectl set-ntp true</cmd>
check-copies_full =
    no room for { $count ->
        [one] 1 copy
       *[other] { $count } copies
    } of other publishers' files{ $kept ->
        [0] {""}
       *[other] ; most is taken by { $names }
    }
check-copies_full-hint = to keep more, raise assets.total or free space on the disk; one publisher gets a quarter of the room ({ $quota }), and twice that much is fetched for it in a day
check-copies_refused = no room for files that this node is the first to keep: { $names }
check-copies_refused-hint = one publisher gets a quarter of the room, and can send twice that much in a day: first free some disk space, then raise assets.total if that is the limit
check-disk_full = the disk is full; nothing can be published or withdrawn
check-disk_full-hint = free some disk space; the node resumes automatically
check-disk_low = only { $free } are free on the disk, { $wanted } are wanted
check-disk_low-hint = free some disk space, or lower assets.total and restart the node, which then drops copies of others' files; assets.free_min sets how much has to stay free
check-disk_low-paused = the disk is nearly full; the node takes no files and no catalogs of other counties, so recalls do not arrive; you can still recall and withdraw
check-disputed = two members claim the AGS of { $names }
check-disputed-hint = establish the genuine identity by telephone (<cmd>{ $kreisnetz } show { QUOTE($first) }/</cmd>), and block the other: <cmd>{ $kreisnetz } charter propose --block ID -o FILE</cmd>
check-disputed-own-hint = ask the trustees to block the other identity; if it is your earlier one, copy its entries first: <cmd>{ $kreisnetz } publish --from self</cmd>
check-entry_blocked = the charter blocks your entries: { $names }
check-entry_blocked-hint = ask a trustee for the reason. If the block is justified: <cmd>{ $kreisnetz } withdraw { QUOTE($first) } --reason legal</cmd>
check-erasure_overdue = blocked or erased entries could not be removed from the disk yet
check-erasure_overdue-hint = free as much space as store.redb takes; the node then continues by itself
check-failed = The check { $name } has failed.
check-files_damaged = files are damaged or missing on this disk, and no other node has supplied them yet: { $names }
check-files_damaged-hint = check the disk; if this lasts, stop the node and run <cmd>{ $kreisnetz } backup restore FILE --files-only</cmd>
check-files_lost = the node runs, but these files were removed or replaced: { $files }; parts of it do not work, and the next start will fail
check-files_lost-hint = put the files back and restart the node; if they are lost: <cmd>kreisnetz help backup</cmd>
check-files_to_delete = adopted files are hidden, because their version of the entry was erased or blocked: { $names }
check-files_to_delete-hint = if the entry is back, download and install its current version, and resolve the warning; otherwise delete the files: <cmd>{ $kreisnetz } adopt { QUOTE($first) } --stage ended</cmd>
check-fine = no problems found
check-foreign_head =
    { $count ->
        [one] 1 head was
       *[other] { $count } heads were
    } signed with this county's key, but not on this machine. If nobody restored or cloned this machine, the key is stolen: stop the node and run <cmd>{ $kreisnetz } recover --stolen</cmd> (after a break-in, on a new machine)
check-foreign_head-hint = otherwise: <cmd>{ $kreisnetz } acknowledge</cmd>
check-index_rebuilding = the search index is being rebuilt; some entries are not found yet
check-index_rebuilding-hint = nothing to do; <cmd>{ $kreisnetz } status</cmd> says when it is done
check-item = { $name } ({ $detail })
check-key_missing = the node cannot start with its key files: { $why }
check-key_missing-left = your county has left the network, and its keys are destroyed; to return, use the recovery sheet
check-lag = the catalogs were last compared with another node's { $ago }
check-lag-hint = <cmd>{ $kreisnetz } peers</cmd>
check-lag-never = the catalogs were not compared with another node's since the start
check-local_releases_damaged = the record of the versions that you have saved was damaged; warnings about them may be missing
check-local_releases_damaged-hint = stop the node, copy local-releases.cbor from a backup if you have one, and delete { $path }
check-mail =
    { $problem }{ $waiting ->
        [0] {""}
        [one] ; 1 message is waiting
       *[other] ; { $waiting } messages are waiting
    }
check-mail-certificate = this machine does not accept the certificate of the mail server ({ $detail })
check-mail-certificate-hint = if it is self-signed or internal, save it as a PEM file and pin it: <cmd>{ $kreisnetz } config set mail.certificate FILE</cmd>; otherwise use the name from the certificate in mail.relay
check-mail-certificate_file = the file { $detail } is unreadable or contains no certificate
check-mail-certificate_file-hint = save the certificate in PEM format, and make the file readable for the node's user
check-mail-cleartext = the node sends no password to the mail server without encryption
check-mail-cleartext-hint = <cmd>{ $kreisnetz } config set mail.tls true</cmd>
check-mail-login = the login at the mail server failed ({ $detail })
check-mail-login-hint = correct the name and password in the file named by mail.password_file, where a blank at the end of the line counts too, then restart the node; as a service: <cmd>sudo systemctl restart { $service_unit }</cmd>
check-mail-login_method = the mail server offers no login with a password (PLAIN or LOGIN), but only NTLM, Kerberos or none
check-mail-login_method-hint = have the operator of the mail server allow basic authentication over TLS, or admit this machine by its address and empty mail.password_file
check-mail-no_starttls = the mail server does not offer encryption (STARTTLS)
check-mail-no_starttls-hint = use a port with STARTTLS, or in a trusted network: <cmd>{ $kreisnetz } config set mail.tls false</cmd>
check-mail-other_certificate = the mail server shows another certificate than the one in mail.certificate
check-mail-other_certificate-hint = ask the operator of the mail server whether it was renewed, then replace the file
check-mail-password_file = the file { $detail } is unreadable or does not begin with name:password
check-mail-password_file-hint = write one line name:password into it, and make it readable for the node's user
check-mail-refused = a message was not accepted ({ $detail })
check-mail-refused-hint = check mail.to, mail.admins and mail.from, or ask the operator of the mail server: <cmd>kreisnetz help mail</cmd>
check-mail-settings = mail needs a valid setting { $detail }
check-mail-settings-hint = <cmd>{ $kreisnetz } config set { QUOTE($detail) } ADDRESS</cmd>
check-mail-storage = mail delivery cannot read or store its data ({ $detail })
check-mail-storage-hint = check the free space and the permissions in the data folder
check-mail-timeout = the mail server does not respond in time
check-mail-timeout-hint = ask the operator of the mail server
check-mail-tls = the encrypted connection to the mail server failed ({ $detail })
check-mail-tls-hint = check the port in mail.relay: 465 uses TLS from the start, all others use STARTTLS
check-mail-unconfirmed = the mail server has not confirmed a message, although it may have delivered it ({ $detail })
check-mail-unreachable = the mail server is unreachable ({ $detail })
check-mail-unreachable-hint = check mail.relay and the firewall
check-memory_short = memory is short, so guests are refused; the largest catalogs are { $names }
check-memory_short-hint = if one of them abuses the network, tell a trustee or block it here: <cmd>{ $kreisnetz } trust COUNTY --block</cmd>
check-moved = the county has moved to another machine; this one signs nothing
check-moved-hint = shut this node down; to move the county back here, or to keep what you have changed here since, stop the node and run: <cmd>{ $kreisnetz } recover</cmd>
check-no_copy = nobody supplies the files of { $names }
check-no_copy-hint = tell the publisher or a county that uses them: <cmd>{ $kreisnetz } show { QUOTE($first) }</cmd>
check-no_keeper = no other member has confirmed a copy of the files of { $names }
check-no_keeper-hint = keep this node running, or run <cmd>{ $kreisnetz } sync</cmd>; if this lasts, ask a member whose node can be reached to switch on assets.keep_copies
check-no_mail = no mail is set up, so a recall of what you have saved or adopted waits until somebody looks
check-no_mail-hint = name your relay, or none if you watch for recalls in another way, and restart the node: <cmd>{ $kreisnetz } config set mail.relay HOST:PORT</cmd>
check-no_peers =
    no other member is connected{ $tried ->
        [0] {""}
       *[other] ; last tries: { $tries }
    }
check-no_peers-hint = <cmd>{ $kreisnetz } doctor</cmd> shows which outbound routes are open
check-no_peers-inbound-hint = this node has no address of another member to dial, so they have to reach it; check network.external, and have its port opened from outside: <cmd>kreisnetz help reachability</cmd>
check-no_peers-proxied = { check-no_peers }; outbound connections use the proxy { $proxy }
check-no_peers-proxy_password-hint = write the name and the password for the proxy as one line name:password, without a blank at its end, into the file proxy.txt in the data folder, then: <cmd>{ $kreisnetz } config set proxy.password_file proxy.txt</cmd>
check-no_peers-proxy_refused-hint = ask the data centre to allow HTTPS from this machine at the proxy; <cmd>{ $kreisnetz } peers</cmd> lists the destinations
check-no_peers-proxy_unreachable-hint = ask the data centre for the address of the proxy, then: <cmd>{ $kreisnetz } config set proxy.url ADDRESS</cmd>
check-not_admitted-charter = the charter blocks this publisher; others do not see its catalog
check-not_admitted-charter-hint = contact the trustees: <cmd>{ $kreisnetz } charter show</cmd>
check-not_admitted-rival = another identity is the member with this AGS; others do not see its catalog
check-not_admitted-rival-hint = call its vouchers: <cmd>{ $kreisnetz } trust { QUOTE($rival) }</cmd>
check-not_admitted-stopped = according to the data stored here, this publisher lacks the vouches to be a member; others do not see its catalog
check-not_admitted-stopped-hint = fetch new vouches: <cmd>{ $kreisnetz } sync</cmd>; <cmd>{ $kreisnetz } pending</cmd> then shows what is missing
check-not_admitted-unfounded = the network is not founded yet; others do not see its catalog
check-not_admitted-unfounded-hint = take the founders' charter: <cmd>{ $kreisnetz } charter take FILE</cmd>
check-not_admitted-vouches = this publisher lacks the vouches to be a member; others do not see its catalog
check-not_admitted-vouches-hint = ask counties to vouch; <cmd>{ $kreisnetz } pending</cmd> shows what is missing
check-part_failed = these parts of the node have failed and are being restarted: { $parts }
check-part_failed-hint = if this persists, look for the reason in the log: <cmd>journalctl -u { $service_unit } -p warning</cmd>
check-pictures = logos and screenshots cannot be stored or deleted: { $why }
check-pictures-hint = check the free space, owner and permissions of the folder blobs/pictures; the node tries again by itself
check-proposal_damaged = these proposals cannot be read and are missing from the lists: { $files }
check-proposal_damaged-hint = check owner and permissions; otherwise restore the file from a backup, or delete it together with the folder of the same name
check-provider_behind = you use work of { $names }, whose newest catalog has not arrived for over ten minutes; it may hold a recall
check-provider_behind-hint = run <cmd>{ $kreisnetz } sync</cmd>; if that fails, ask them for a file from <cmd>kreisnetz export</cmd>, and import it
check-recalled = you have saved or use a version that was recalled, withdrawn or blocked, or whose publisher is no longer a member: { $names }
check-recalled-cause = { $ref } ({ $versions }: { $cause })
check-recalled-hint = read <cmd>{ $kreisnetz } inbox</cmd>; once you have removed that version: <cmd>{ $kreisnetz } resolve { QUOTE($first) } --gone</cmd>
check-recalled-reason = { $ref } ({ $versions }: “{ $reason }”)
check-settings_changed = changed settings that take effect only after a restart: { $keys }
check-settings_changed-hint = restart the node; as a service: <cmd>sudo systemctl restart { $service_unit }</cmd>
check-settings_changed-invalid = the changed settings are invalid; the node keeps using the previous ones and would not start with the new ones
check-settings_changed-invalid-hint = <cmd>{ $kreisnetz } config check</cmd>
check-silent = your catalog was last signed on { $day }; others show this county as silent
check-silent-hint = the node signs it again as soon as it has reached another node: <cmd>{ $kreisnetz } peers</cmd>
check-site_outdated = an exported site holds entries that have since been withdrawn, erased, blocked or recalled: { $names }
check-site_outdated-hint = export to { $folders } again, and replace any uploaded copy; add --forget if a site no longer exists: <cmd>{ $kreisnetz } export site { QUOTE($folder) }</cmd>
check-site_outdated-unnamed-hint = export to the same folder again, and replace any uploaded copy; give --forget in place of FOLDER if the site no longer exists: <cmd>{ $kreisnetz } export site FOLDER</cmd>
check-slots_full = members were refused or disconnected for lack of slots in the last hour ({ $count } since the start)
check-slots_full-hint = ask the trustees for more reachable nodes; to see who is connected: <cmd>{ $kreisnetz } peers</cmd>
check-stopped = the node is not running
check-stopped-hint = <cmd>{ $kreisnetz } run</cmd>, or as a service: <cmd>sudo systemctl start { $service_unit }</cmd>
check-store_full = the catalogs have reached what a node can hold; the largest are { $names }
check-store_full-hint = ask them or a trustee, or block one here: <cmd>{ $kreisnetz } trust COUNTY --block</cmd>
check-support_ending = adopted here, but its maintenance is no longer assured: { $names }
check-support_ending-hint = <cmd>{ $kreisnetz } inbox</cmd> names the other users; this warning ends when the message is marked as read
check-upgrade_needed = this version of kreisnetz cannot read everything that members publish; entries left out: { $entries ->
        [0] 0
       *[other] { $entries } (from { $names })
    }, catalogs or charters left out: { $statements }
check-upgrade_needed-hint = install a newer version of kreisnetz
