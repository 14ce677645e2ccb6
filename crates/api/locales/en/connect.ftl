# The commands `invite`, `connect` and `sync`.

invite-note = Send this line to anybody who wants to read the catalogs of "{ $network }". It contains no secret. They pass it to the command "connect".
progress-sync = Fetching catalogs
connect-counts =
    { $catalogs ->
        [one] 1 catalog
       *[other] { $catalogs } catalogs
    } with { $entries ->
        [one] 1 entry
       *[other] { $entries } entries
    }
connect-done = Network "{ $network }": { $counts }, signatures verified
hint-already_initialised-member =
    to replace a lost machine: kreisnetz recover --sheet FILE
    only if the recovery sheet is lost too: kreisnetz init --new-identity
error-already_initialised-member = { $name } is already a member of this network
connect-replace = Your identity and your entries stay. If in doubt, call a trustee and compare the digits. Follow the charter of the invitation? [y/N]
connect-other-charter = This folder follows the charter of "{ $own }" (version { $own_version }, digits { $own_digits }). The invitation leads to another one: "{ $new }" (version { $new_version }, digits { $new_digits }).
connect-would = Found the network "{ $network }"; nothing was stored
connect-digits = Check digits of the charter: { $digits }
connect-compare = The charter is only as trustworthy as the page or file it came from. To be sure, compare the check digits with a member.
connect-private = The invitation names internal addresses, which Kreisnetz does not normally connect to. These are now allowed: { $ranges } (setting network.private_ranges)
connect-next = Next: kreisnetz search WORD · kreisnetz list · kreisnetz web
sync-done =
    { $updated ->
        [0] Nothing new
        [one] 1 catalog updated
       *[other] { $updated } catalogs updated
    }; you have { $counts }
note-old = note: data as of { $as_of }; to refresh it: kreisnetz sync

error-not_found-invitation = no address of a member is known, so there is nothing to invite to
hint-not_found-invitation =
    name the public address of this node: kreisnetz config set network.external /dns/HOSTNAME/tcp/4480
    an internal IP address must also be in network.private_ranges
    then restart the node; it publishes the address within seconds
    without a connection, pass on a file: kreisnetz export bundle -o FILE
error-usage-invitation = the invitation is incomplete or damaged
hint-usage-invitation = copy all of it, from "kreisnetz:" to the 64 characters after the last comma; put it in quotes if it spans several lines
error-usage-connect_source = "{ $source }" is not an invitation, an https:// address or an existing file
hint-usage-connect_source = ask any member for an invitation; they get one with the command "invite"
error-usage-sync_dry_run = sync has no dry run
hint-usage-sync_dry_run = it only fetches data; to see how old yours is: kreisnetz status
error-import_invalid-invitation_page = there is no invitation at { $url }
hint-import_invalid-invitation_page = give the address of the public catalog's start page, or copy the invitation from that page
error-import_invalid-invitation_download = { $url } cannot be fetched: { $why }
hint-import_invalid-invitation_download =
    open the start page of the public catalog in a browser, and copy the invitation from there
    behind a proxy, put this before the command: HTTPS_PROXY=http://proxy.intern:3128
error-import_invalid-bundle_charter = { $file } contains no charter that this version can read
hint-import_invalid-bundle_charter = ask a member for a new bundle or an invitation
error-hash_mismatch-invitation = the nodes that answered do not have the charter that the invitation names; nothing was stored
hint-hash_mismatch-invitation = check that the invitation was copied correctly, or ask for a new one
error-hash_mismatch-connect_bundle = { $file } contains no valid catalog; nothing was stored
hint-hash_mismatch-connect_bundle = ask a member for a new bundle or an invitation
error-timeout-invitation =
    no node of the invitation was reached ({ $reason ->
        [proxy_password] { unreached-proxy_password }
        [certificate] { unreached-certificate }
        [certificate_date] { unreached-certificate_date }
        [certificate_name] { unreached-certificate_name }
        [no_node] { unreached-no_node }
        [proxy_refused] { unreached-proxy_refused }
        [proxy_unreachable] { unreached-proxy_unreachable }
        [unknown_name] { unreached-unknown_name }
        [refused] { unreached-refused }
        [unreachable] { unreached-unreachable }
        [timed_out] { unreached-timed_out }
        [no_ipv6] { unreached-no_ipv6 }
        [not_allowed] { unreached-not_allowed }
       *[broken] { unreached-broken }
    }); nothing was stored. Addresses: { $addresses }
hint-timeout-invitation =
    behind a proxy, put this before the command: HTTPS_PROXY=http://proxy.intern:3128
    if the invitation is old, ask for a new one
    without a connection, ask for a bundle: kreisnetz connect FILE
error-interrupted-connect = Interrupted. Nothing was stored.
error-network_mismatch-connect = { $home } does not belong to the network "{ $name }"; nothing was changed
hint-network_mismatch-connect = to read both networks, choose another folder with --home

help-command-invite =
    kreisnetz invite: print an invitation to read the network's catalogs

    The line contains the addresses of a few members and the digest of the
    charter. It contains no secret, grants no membership, and works as long as
    one of the addresses does. The recipient passes it to "connect".

help-examples-invite =
    kreisnetz invite

help-command-connect =
    kreisnetz connect INVITATION: fetch all catalogs, to search and read them

    Verifies the charter and every catalog, stores them, and exits. You need no
    identity, key or server. HTTPS_PROXY is respected. Instead of an invitation
    you can give the address of a member's public page or exported site, or a
    bundle file. --dry-run verifies only the charter.

    If you are already connected, a new invitation adds its addresses.
    "sync" refreshes the data, and "init" lets you publish.

help-examples-connect =
    kreisnetz connect https://katalog.landkreis-uelzen.de
    kreisnetz connect counties.bundle

help-command-sync =
    kreisnetz sync: fetch what has changed in the network

    Connects to members, fetches newer catalogs, and exits. A running node does
    this by itself. If no known address works any more, pass a new invitation
    to "connect".

help-examples-sync =
    kreisnetz sync
warning-from_site = No node answered, so the catalogs come from the site { $where }. They are as old as its last export.
error-hash_mismatch-site = the catalogs at { $url } are damaged or were changed after they were signed; nothing was stored
hint-hash_mismatch-site = tell the operator of the site, or ask a member for an invitation
hint-no_holder-site = try again later, or look for the files on the site { $url }
