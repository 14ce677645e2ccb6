### Texts of `kreisnetz help`. Tests parse the examples, and check that each flag is listed.

help-check = { $check }: a check of `<cmd>{ $kreisnetz } status</cmd>`
help-check-address_stale = The node publishes the addresses in network.external, but members that tried them reached nothing there, or another node. The setting may come from a backup or from the previous machine. The node asks again every two minutes. With a host name instead of an IP address, a move needs only a change in the DNS. The node also fetches its own HTTPS address every hour. If your network does not allow that from inside, the warning ends as soon as a member gets through.
help-check-address_untested = The HTTPS address in network.external has not answered since the node started. Two minutes after the start, the node fetches it. If that fails and no member gets through, it warns with address_stale.
help-check-backup_old = The folder backup.dir should hold a backup that is no older than a week. Proposals and settings do not come back from the network.
help-check-behind = These publishers have provably signed a newer catalog, which is not stored here yet. The catalog that this node already has stays in use. After many changes in a row, this can take up to a minute. If `status` also reports a full disk or store, that is the cause. The node cannot know of changes that have never reached it; `<cmd>{ $kreisnetz } peers</cmd>` shows whether it is connected.
help-check-charter_rival = Two versions of the charter succeed the same one, and each has a majority. Every node keeps the one that it got first, and takes nothing from the other. Agree with the trustees on the right one, by its check digits. Each county that follows the other runs <cmd>{ $kreisnetz } connect</cmd> with an invitation from a county that follows the right one. The warning ends when no connected member follows another charter.
help-check-clock_off = The node keeps working, but what it publishes carries a wrong date, and others may show this county as silent.
help-check-copies_full = The node should keep more copies for others than `assets.total` allows. It keeps those for which it is the first choice. Your own and adopted files are not affected.
help-check-copies_refused = Other full nodes rely on this one to keep these files. If they have no room either, and the publisher accepts no connections, nobody can download them.
help-check-disk_full = { help-slug-disk_full }
help-check-disk_low = The node warns if less than 2 GiB are free, or less than assets.free_min. As the disk fills up, it first stops fetching copies of others' files, and then refuses the catalogs of strangers. It accepts members' changes, such as recalls, until 16 MiB are left. After that, you can still recall, withdraw, and publish entries without files. Copies are dropped only if you lower assets.total. The node catches up by itself once there is space again.
help-check-disputed = Two members have one AGS, after a change of identity or because somebody poses as the county. Both are marked as disputed everywhere. Only the trustees can end that: they call the county, and block the old or false identity in the charter. A county copies its entries before its old identity is blocked. Until then, its recalls do not reach those who have the files of the old identity.
help-check-entry_blocked = A majority of the trustees has blocked these entries, and the other nodes have deleted them. Your node and its backups keep them, hidden, and they return when the trustees lift the block. Ask a trustee for the reason. If the block is justified, withdraw the entries, which deletes them here too.
help-check-erasure_overdue = To destroy deleted entries, the node copies its database into a new file. This has failed, usually for lack of space. The log gives the reason under erasure_overdue.
help-check-files_damaged = The node reads all its files once in four weeks, and fetches damaged pieces from other nodes. If nobody has them, they must come from a backup. Without one, publish a new version of your own entry, or update or end the adoption.
help-check-files_lost = A running node still works with files that were deleted or replaced underneath it, but its next start would not find them. Put them back, then restart the node.
help-check-files_to_delete = The publisher has withdrawn the entry for personal data or legal reasons, or the trustees have blocked it. The node no longer hands out its files, but only you delete what you have adopted: end the adoption. Delete the copies that you saved too. If the publisher's key was stolen, wait; the files return with the entry. Meanwhile, the administrator can save the adopted copy with `<cmd>{ $kreisnetz } download REF --despite-recall</cmd>`. When a block ends, only the current version returns; `<cmd>{ $kreisnetz } adopt REF --update</cmd>` changes to it.
help-check-foreign_head = Another machine signed with this county's key: a restored snapshot, a clone, or a thief. The node merges both catalogs and saves losing entries under conflicts/. `<cmd>{ $kreisnetz } status</cmd>` lists the changes. After a theft run `<cmd>{ $kreisnetz } recover --stolen</cmd>`, but never on a machine that was broken into. Otherwise run `<cmd>{ $kreisnetz } acknowledge</cmd>`.
help-check-index_rebuilding = The search index is built from the stored catalogs, and rebuilt when it is damaged or its format has changed. No data is lost.
help-check-key_missing = { help-slug-key_missing }
help-check-lag = The node compares its catalogs with those of its peers every few minutes. If that fails for a day, it may miss what others published.
help-check-local_releases_damaged = The node has set the damaged file aside. Every recall of what your county has adopted now raises a warning, but earlier downloads are forgotten. A backup is a tar archive and contains local-releases.cbor.
help-check-mail = The node could not deliver a message. It stays in mail.json in the data folder, also across a restart, and the node keeps trying; after `<cmd>sudo systemctl restart { $service_unit }</cmd>` it tries at once. `<cmd>{ $kreisnetz } doctor</cmd>` sends a test message. For Postfix or Exim on this machine, set mail.relay to localhost:25 and mail.tls to false. To discard waiting messages, stop the node and delete mail.json.
help-check-memory_short = The node uses more than 256 MiB, half of what its unit allows. Members can still connect. Blocking a publisher frees the memory that its catalog takes.
help-check-moved = { help-slug-moved }
help-check-no_copy = This node should keep these files, but the nodes that it has asked do not have them. It keeps the intact pieces that it has, and keeps asking for the rest.
help-check-no_keeper = Every member whose node can be reached keeps a copy of your files, if it has room. After a publication, and once a day, your node asks some of them for a random piece. None could send it. While this lasts, the files are available only from your own node, and only if that runs and can be reached.
help-check-no_mail = Your county has saved or adopted another publisher's entry, and the node cannot send mail. Nobody would notice a recall before they open the inbox. Set mail.relay to your SMTP relay. If your monitoring watches `status`, you can set it to "none" instead. Then restart the node.
help-check-no_peers = For two minutes, the node has had no connection with another member's node; guests do not count. Reading works from its own disk; what it publishes reaches others later. See <cmd>kreisnetz help reachability</cmd>
help-check-not_admitted = { help-slug-not_admitted }
help-check-part_failed = The node restarts a failed part within a minute. You only need to act if the check keeps failing; the log gives the reason.
help-check-pictures = For the web pages, the node keeps copies of logos and screenshots in the folder blobs/pictures. Writing or deleting has failed there. Invalid or unavailable pictures of other members do not fail this check.
help-check-proposal_damaged = Each proposal from the browser is a file in the folder proposals/waiting. One of them is damaged, or the node may not read it. The other proposals are not affected.
help-check-provider_behind = The publisher has signed a newer catalog, but no node has delivered it. `<cmd>{ $kreisnetz } peers</cmd>` shows who is connected.
help-check-recalled = { help-slug-recalled }
help-check-settings_changed = The node reads its settings only when it starts, so a change needs a restart. Run `<cmd>{ $kreisnetz } config check</cmd>` first, because the node does not start with invalid settings.
help-check-silent = The node signs its catalog every week as a sign of life. It cannot while it is switched off or reaches nobody.
help-check-site_outdated = An exported site does not change by itself. Export it again, and make sure that the upload also deletes files, as `rsync --delete` does. If you have taken the site down, run `export site FOLDER --forget`.
help-check-slots_full = The node has 504 slots for members. Members without a slot take turns, so news and recalls may reach them minutes late. The warning ends an hour after the last member was turned away.
help-check-stopped = No node runs on this home. Searching and showing work from its own disk; nothing comes in or goes out until it runs again. To work without a server from now on, delete the file run/service in the data folder.
help-check-store_full = A node holds 120,000 entries or 256 MiB. Beyond that it takes no new publishers, and no catalog that grows by more than 64 KiB at once. Recalls and vouches still arrive.
help-check-support_ending = An entry that your county adopted was blocked or discontinued, its maintenance ends within 180 days or has ended, or its publisher has been silent for 30 days or is no longer a member. `<cmd>{ $kreisnetz } inbox</cmd>` names the mailboxes of the other users, so that you can plan together. The warning ends with `<cmd>{ $kreisnetz } inbox read ID</cmd>`; `<cmd>{ $kreisnetz } adoptions</cmd>` keeps showing the message.
help-check-upgrade_needed = Members use a format that this version does not know. Such entries are missing from searches; such catalogs and the charter stay at their last readable state. After an upgrade the node catches up by itself. If there is no newer version, the software of a member is faulty.

help-command-acknowledge =
    <cmd>kreisnetz acknowledge</cmd>: accept heads that this machine did not sign

    `status` reports such heads until you acknowledge them. They are harmless if
    this machine was restored or cloned. Otherwise the signing key was stolen: run
    `<cmd>{ $kreisnetz } recover</cmd>` instead. Entries that were overridden when the catalogs
    were merged are saved as files in conflicts/.
help-command-adopt =
    <cmd>kreisnetz adopt REF</cmd>: publish a signed statement that your county uses an entry

    The initial stage defaults to interest. Running it again changes only the
    values you give. Your costs count towards the entry's price only during
    introduction and operation.

    A document's stage defaults to operation. If you have bought something that
    has no entry, describe it as a service: <cmd>{ $kreisnetz } new service</cmd>

      --task T             what you use it for; see <cmd>kreisnetz help tasks</cmd>
      --summary T          what it does for you, in one sentence
      --provider NAME      who operates or supplies it
      --stage interest|introduction|operation|ended
      --operating-model M  self-hosted, it-provider, joint, saas, efa, none
      --note T             public note
      --cost-once EUR      one-time cost
      --cost-year EUR      annual cost; both amounts are gross
      --estimate           the amounts are estimates
      --covers T           what the amounts cover
      --effort-days N      effort in person-days
      -o, --to DIR         save the files in this new or empty folder
      --update             record the version on offer as the one in use
      --despite-recall     adopt even though the publisher recalled it
      --no-files           do not download the files
help-command-adoptions =
    <cmd>kreisnetz adoptions</cmd>: list your county's adoptions

      --newer              only those with a newer version available
      --stage S            only those at this stage
help-command-backup =
    <cmd>kreisnetz backup</cmd>: back up your catalog, identity, settings and proposals

    A backup is one tar file. It contains no keys.

      backup list [DIR]        list backups
      backup create [DIR]      write one, even while the node runs
      backup verify [FILE]     check one
      backup restore FILE      restore one

    Each has its own page, such as: <cmd>kreisnetz help backup restore</cmd>
help-command-charter =
    <cmd>kreisnetz charter</cmd>: show or change trustees and blocks

      charter show [FILE]       show the charter in force, or that in a file
      charter propose -o FILE   draft the next version
      charter sign FILE         review the changes and add your signature
      charter take FILE         apply it; nodes pass it on

    A majority of the trustees must sign. Each step has its own page, such as:
    <cmd>kreisnetz help charter propose</cmd>
help-command-compare =
    <cmd>kreisnetz compare REF REF…</cmd>: compare 2 to 6 entries side by side

    You can compare counties, or any mix of assets and services. Annual costs are
    calculated for your county if the entry has the figures.

      --all                show all rows, even if they do not fit the window
      --only-diff          show only rows that differ
help-command-completions =
    <cmd>kreisnetz completions SHELL</cmd>: print a completion script for bash, zsh or fish

    It completes commands, flags, references, counties, topics and kinds. The
    package installs it. Otherwise add one of these lines to your shell's settings:

      bash, zsh            source <(<cmd>kreisnetz completions SHELL</cmd>)
      fish                 <cmd>kreisnetz completions fish | source</cmd>
help-command-config =
    <cmd>kreisnetz config</cmd>: show and change settings; config/node.toml describes them

      config show            show all
      config get KEY         print one value
      config set KEY VALUE   validate and save a value
      config unset KEY       remove a value
      config check           validate all settings

    Each has its own page, such as: <cmd>kreisnetz help config set</cmd>
help-command-connect =
    <cmd>kreisnetz connect INVITATION</cmd>: fetch all catalogs, to search and read them

    Verifies the charter and every catalog, stores them, and exits. You need no
    identity, key or server. HTTPS_PROXY is respected. Instead of an invitation
    you can give the address of a member's public page or exported site, or a
    bundle file. --dry-run verifies only the charter.

    If you are already connected, a new invitation adds its addresses. If it
    leads to another charter, you are asked; your identity and entries stay.
    "sync" refreshes the data, and "init" lets you publish.
help-command-doctor =
    <cmd>kreisnetz doctor [INVITATION|ADDRESS|FILE…]</cmd>: diagnose connection problems

    Tests the proxy, DNS, TCP, HTTPS, certificates, large requests, slow
    responses and the clock, and runs the checks of `status`. You can forward the
    results to your data centre. One working transport is enough. If mail.relay
    is set, sends a test message, except with ADDRESS, FILE or --pre.

    ADDRESS is https://kreisnetz.landkreis-x.de or 203.0.113.10:4480. FILE is a
    charter file. By default, the addresses known to the node are tested.

      --pre                check connectivity only; works before `init`
      --proxy ADDRESS      with --pre: try this proxy, without saving it
      --report [FILE]      write a support report with version, checks, settings
                           and log. Omits keys, passwords and internal addresses

    Exit codes: 0 no problems, 3 warnings, 1 errors.
help-command-download =
    <cmd>kreisnetz download REF</cmd>: save the verified files of an entry

    Publishes nothing and needs no identity. Each version gets a folder of its own,
    completely or not at all. Run it again to resume an interrupted download.
    REF@VERSION or REF@ID saves another release than the one on offer.
    Exits with 3 if the node has had no contact to any member for 24 hours.

      -o, --to DIR         a new or empty folder (default: SLUG-VERSION)
      --despite-recall     save the files even though they are recalled
help-command-edit =
    <cmd>kreisnetz edit SLUG</cmd>: change one of your entries in your editor, and publish it

    Files that the entry lists are taken from the current folder; those that are
    not there stay as they are. A refused text is kept. In a pipe, the command only
    prints the entry. To release a version, `publish` its files.

      --latest             with SLUG@VERSION: offer that release, and set all
                           later ones aside; opens no editor
help-command-export =
    <cmd>kreisnetz export</cmd>: export catalogs

      export site FOLDER      the public page, as plain files for any web server
      export bundle -o FILE   all searchable catalogs, as one file

    Each has its own page, such as: <cmd>kreisnetz help export bundle</cmd>
help-command-help =
    <cmd>kreisnetz help [TOPIC]</cmd>: show help for a command, topic or error code

      --all                list all commands and topics
help-command-import =
    <cmd>kreisnetz import FILE</cmd>: import the valid catalogs of a bundle

    Each catalog is verified as if it came from a peer. Invalid ones are reported
    and skipped. Catalogs already stored are skipped too, so you can repeat an
    interrupted import. FILE may also be an https: URL.

      --dry-run            verify without storing anything

    Exit codes: 0 success, 3 some rejected, 20 all rejected, 7 not a bundle.
help-command-inbox =
    <cmd>kreisnetz inbox</cmd>: show news that concerns your county

    For entries you adopted: recalls, new versions and the end of support.
    For your own entries: adopters, evaluations and feedback. A
    message with ! needs action. A warning stays until you resolve it.

      inbox read ID        mark a message as read; ID can be its row number
      inbox clear          mark all messages as read
help-command-init =
    <cmd>kreisnetz init [INVITATION]</cmd>: found or join a network with your county

    Prompts for missing values, creates the keys, signs your profile, and writes the
    e-mail that asks for vouches. Under sudo, it then starts the packaged service.
    A second run keeps the identity. A script needs --yes to sign.

      --county X           name, slug or AGS of a county
      --partner NAME       join as an association or company, without an AGS
      --contact MAIL       role mailbox, not a personal address
      --sheet FILE         save the recovery sheet instead of showing it. Must be
                           outside the data folder. Use .html for printing
      --root-keys 2/3      create three sheets, any two of which can recover
      --network FILE       charter file, in place of an invitation
      --new-identity       although the county is a member: its sheet is lost
      --replace OLD_ID     with --new-identity: the identity that this folder has
      --found              found a new network instead of joining one
      --address HOST       with --found: HOST:PORT, https://HOST, or HOST for both
      --proxy ADDRESS      proxy for outbound connections, or none
      --mail-relay RELAY   HOST:PORT through which recalls are mailed, or none
help-command-invite =
    <cmd>kreisnetz invite</cmd>: print an invitation to read the network's catalogs

    The line contains the addresses of a few members and the digest of the
    charter. It contains no secret, grants no membership, and works as long as
    one of the addresses does. The recipient passes it to "connect" or "init".
help-command-leave =
    <cmd>kreisnetz leave</cmd>: leave the network; entries and vouches stay

    Signs the catalog under a new key, waits until other members hold it with its
    files, and destroys the keys. Stop the node first. <cmd>{ $kreisnetz } recover</cmd> undoes it.

      --sheet FILE         recovery sheet; repeatable (default: prompt for the key)
      --stolen[=false]     whether the key was stolen
      --put-back[=false]   whether this machine was put back to an earlier state
      --keep SLUG          keep this change from a newer catalog; '*' keeps all;
                           an erased entry or SLUG@VERSION is listed again
      --revert SLUG        undo this change, and publish your own copy
      --drop SLUG          omit this entry; 'spam-*' matches a prefix
help-command-list =
    <cmd>kreisnetz list [WHAT]</cmd>: browse the catalogs; without WHAT, all entries

      topics               topics, with their number of entries
      counties             all members
      neighbours [COUNTY]  the members nearest to your county, or to COUNTY
      tasks                tasks, and how many counties list something
      others [COUNTY]      what similar counties list, and yours does not
      newest               entries that were added or changed last
      most-used            entries that most counties use
      documents            guides, templates, contracts and other documents
      TOPIC, KIND          its entries, such as mobility, services or guides
      COUNTY               its entries

    A list of entries takes the flags of search:
      --kind --topic --land --licence --publisher --adopted-by --min-adopters
      --has --where --since --all --sort --limit --offset

    A terminal gets up to 1,000 rows. A pipe gets all, with these columns:
    reference, type, users, files or link, last change, standing, title, summary.
    With --json, a list has 20 entries, or up to 1,000 with --limit.
help-command-man =
    <cmd>kreisnetz man</cmd>: print the manual page kreisnetz(1)

      --to DIR             save it there instead, with one page per command
help-command-new =
    <cmd>kreisnetz new KIND</cmd>: write an entry in your editor, and publish it

    KIND is asset, service, adoption, report, request, offer or programme, or a
    publiccode.yml to start from. In a pipe, the command only prints the template;
    with --yes, it publishes what --title and --task say.

      --title WORDS        the title
      --task TASK          the task; a question needs only a title and a task
      --answer REF         instead of KIND: answer another county's question
help-command-peers =
    <cmd>kreisnetz peers</cmd>: show connections to other nodes
help-command-pending =
    <cmd>kreisnetz pending</cmd>: list publishers awaiting admission and what they lack

    Includes former members. Your own county is listed first. A new node
    introduces itself to the nodes it connects to. For the rules, see
    <cmd>kreisnetz help admission</cmd>.

      --all                include hidden ones
      pending ignore X     hide X permanently; undo with trust X --forget
help-command-publish =
    <cmd>kreisnetz publish [PATH…]</cmd>: show what would become public, ask, and sign it

    PATH is a git checkout (its commit), a folder, an archive or any file; the next
    release is the same command. TOML drafts and publiccode.yml describe entries.
    A package beside a checkout joins its release: publish . app.jar

      --title, --summary, --type, --task, --licence, --version, --date,
      --requirements       the answers
      --notes FILE         the release notes; --notes-from-commits lists commits
      --searchable=no      do not publish the words of a document for the search
      --replace SLUG       the entry that this is a new version of
      --allow KIND:PATH    publish what is probably private, such as comments
      --allow-secret PATH  publish this file or folder despite suspected secrets
      --latest[=false]     offer it or not (default: yes, unless its version is
                           lower or a pre-release)
      --allow-repeat       accept a used version, or files that you took back
      --starter            also publish the built-in list of 264 solutions
      --wait N             wait until N other members have it, with its files
      --from COUNTY        take the entries of your county's previous identity;
                           PATH then selects slugs; --offline asks no member

    If no node runs, the command itself hands the change and its files over.
help-command-recall =
    <cmd>kreisnetz recall SLUG@VERSION…</cmd>: warn against releases of one of your entries
    Adopters, and all who have saved such a release, are warned. No other release
    takes the place of a recalled one. An entry without releases is recalled as a
    whole. To see the releases: <cmd>{ $kreisnetz } show SLUG --versions</cmd>
      --reason TEXT        what is wrong, and what to do
      --before VERSION     the releases with a lower version, and earlier ones
                           with none that is higher. A terminal asks where the
                           order of publication says otherwise
      --all                all releases so far
      --all-clear TEXT     lift the entry's recalls; with versions, only the
                           recall of exactly those, or else all that name no
                           other release
help-command-recover =
    <cmd>kreisnetz recover</cmd>: revoke your keys and publish your catalog under new ones

    Use this if the machine is lost or the key is stolen. Stop the node, or use a
    clean machine. Shows a preview before signing. More: <cmd>kreisnetz help recovery</cmd>

      --sheet FILE         recovery sheet; repeatable (default: prompt for the key)
      --from FILE          a backup or bundle; the newest copy is published,
                           but after a theft this one
      --network FILE       charter, if the one on the sheet is missing or outdated
      --offline            do not contact other nodes
      --stolen[=false]     whether the key was stolen
      --put-back[=false]   whether this machine was put back to an earlier state
      --keep SLUG          keep this change from a newer catalog; '*' keeps all;
                           an erased entry or SLUG@VERSION is listed again
      --revert SLUG        undo this change, and publish your own copy
      --drop SLUG          omit this entry; 'spam-*' matches a prefix
help-command-resolve =
    <cmd>kreisnetz resolve REF</cmd>: end the warning about a version that you have

    If a version that you have saved or use is recalled, withdrawn or blocked, the
    warning stays until you end it, even after an all-clear. Remove or replace
    that version, and then run this command. It publishes nothing.

    An entry stands for all its warnings, and a county for those about blocks.
    REF@VERSION is one version, with or without a warning.

      --gone               you have removed the version everywhere
      --keep               you go on using it; a further recall warns again
help-command-run =
    <cmd>kreisnetz run</cmd>: run the node in the foreground

    Logs to stderr. On SIGTERM or SIGINT, shuts down cleanly and exits with 0.

      -v, --verbose        log at debug level; -vv for trace, including libraries
help-command-search =
    <cmd>kreisnetz search WORD…</cmd>: search entries, matching German and English word forms

      --kind K             asset, service, county …
      --topic T            energy-climate or "energy and climate"
      --land L             Niedersachsen, NI or 03
      --licence L          SPDX identifier, or copyleft, permissive, open-data …
      --publisher COUNTY   published by this county
      --adopted-by COUNTY  adopted by this county
      --min-adopters N     in use by at least N counties
      --where FACET=VALUE  repeatable: task, state, type, operating_model, privacy,
                           funding, lang, year, audience … (--json lists all)
      --has files,cost,evaluation
      --since 1y           changed within this period
      --all                include weak hits and expired entries
      --sort relevance|fresh|adopters|similar   similar: used by similar counties
      --limit 10           maximum number of hits; --offset N skips the first N

    Filters accept comma-separated values.

    Add your own synonyms to synonyms.txt in the data folder, one group per line:
    Rufbus, Bürgerbus. Restart the node to apply them.
help-command-show =
    <cmd>kreisnetz show REF</cmd>: show an entry, such as uelzen/heidehelfer

    Says what it is, who uses it, at what price, and whom to ask.

    A name with one match needs no county, in all commands that only read. REF
    can also be a row number, a task or the URL of a page. A county (slug, AGS,
    name, ID or self) shows who it is, and what it offers and uses.

      --all                add the other fields, each user's details, keys and
                           check digits; of a withdrawn entry, its users
      --readme             fetch and print its README
      --limit 10           maximum number of rows; --offset N skips the first N
      --files              list its files with their SHA-256
      --versions           list its versions, or those of a county's catalog
      --diff               show notes and files that are new since your version
      --file PATH -o FILE  download and verify one file without adopting
      --despite-recall     with --file, even though it is recalled
help-command-status =
    <cmd>kreisnetz status</cmd>: show the node's state and health checks

    Exit codes: 0 ready, 3 degraded, 1 not ready, 12 starting or stopping, 11 not
    running (the stored state is shown).

      --wait               wait until the node is ready
      --format nagios      act as a Nagios plugin, with exit codes 0 to 3
      --format checkmk     act as a Checkmk local check. Always exits with 0,
                           because the agent discards output otherwise
help-command-sync =
    <cmd>kreisnetz sync</cmd>: fetch what has changed in the network

    Connects to members, fetches newer catalogs, and exits. A running node does
    this by itself. If no known address works any more, pass a new invitation
    to "connect". Exits with 3 if the catalog of a publisher whose files you have
    saved has not arrived.
help-command-trust =
    <cmd>kreisnetz trust COUNTY</cmd>: show its check digits, or set your local policy for it

      --block              block it on this node
      --forget             remove the local rule

    With COUNTY/ENTRY, --block hides that one entry on your pages and your site,
    and with COUNTY/ENTRY@VERSION one release.

    The policy is stored in policy.toml in the data folder.
help-command-undo =
    <cmd>kreisnetz undo</cmd>: revert the last publication, such as an import or a withdrawal

    New entries are withdrawn as a mistake, and changed ones get their earlier
    values. Other counties may already have read them.
help-command-update =
    <cmd>kreisnetz update [DIR]</cmd>: list the saved folders, or update one in place

    Without DIR, changes nothing. Exits with 3 for a warning, for an entry none of
    whose folders is current, or if the catalogs could not be refreshed. With -q,
    it prints only those rows.

    With DIR, brings that folder to the release on offer. Your own files and changes
    stay. If the release changes a file that you have changed, nothing is written.
    Run it again to finish an interrupted update.

      --keep PATH          leave your version of this file or folder as it is
      --version V          take this release, and decline the present offer
      --despite-recall     take that release even though it is recalled
      --from REF@VERSION   say what a moved or unlisted folder holds
      --forget             drop DIR from the list; its files stay
help-command-version =
    <cmd>kreisnetz version</cmd>: show the versions of the program and its formats
help-command-vouch =
    <cmd>kreisnetz vouch [COUNTY]</cmd>: publicly confirm that an identity is genuine

    Without COUNTY, lists your vouches. Otherwise shows two rows of check digits,
    asks whether you compared them, and publishes the vouch. A vouch for an earlier
    identity with the same AGS stays. You can give up to 24 vouches (400 as a
    trustee). Only the trustees can end a membership.

      --withdraw           withdraw your vouch for COUNTY, if it is not a member
                           yet, or if the charter lists or blocks it
help-command-web =
    <cmd>kreisnetz web</cmd>: print the URL of the web interface for your county's staff

      --open               open it in a browser ($BROWSER or xdg-open)
      --edit               print a one-time link to edit, approve and publish

    If no node runs, serves the page on this machine until you press Ctrl-C.
    For a node, run <cmd>{ $kreisnetz } config set web.enabled true</cmd> and restart it.
    Your web server can also connect through the socket set in web.socket.
help-command-withdraw =
    <cmd>kreisnetz withdraw SLUG…</cmd>: withdraw entries, also by a pattern such as 'alt-*'

    A note with the reason stays public. You can later change the reason to legal
    or personal-data. Give the exact slug for that: patterns and --all skip what is
    already withdrawn. To warn the users of a faulty entry, use <cmd>{ $kreisnetz } recall</cmd>.
    SLUG@VERSION withdraws one release. Whoever has saved a withdrawn release is
    warned. An entry takes its releases along, unless the reason is replaced.

      --reason CODE        mistake, replaced, legal or personal-data
      --pictures SLUG      also erase the pictures that came with a release
      --all                everything but your profile, node, vouches and recalls
      --source NAME        all entries mirrored from this source

help-examples = Examples
help-examples-acknowledge =
    <cmd>{ $kreisnetz } acknowledge --dry-run</cmd>
help-examples-adopt =
    <cmd>{ $kreisnetz } adopt uelzen/heidehelfer</cmd>
    <cmd>{ $kreisnetz } adopt uelzen/heidehelfer --stage operation --cost-year 1200</cmd>
    <cmd>{ $kreisnetz } adopt uelzen/verzeichnis-dorffunk</cmd>
help-examples-adoptions =
    <cmd>{ $kreisnetz } adoptions --newer</cmd>
help-examples-backup =
    <cmd>{ $kreisnetz } backup create /var/backups/kreisnetz</cmd>
    <cmd>{ $kreisnetz } backup verify</cmd>
help-examples-charter =
    <cmd>{ $kreisnetz } charter show</cmd>
    <cmd>{ $kreisnetz } charter sign charter.cbor</cmd>
help-examples-compare =
    <cmd>{ $kreisnetz } compare uelzen/heidehelfer coesfeld/raumkauz</cmd>
    <cmd>{ $kreisnetz } compare 1 3</cmd>
help-examples-completions =
    <cmd>kreisnetz completions bash</cmd>
help-examples-config =
    <cmd>{ $kreisnetz } config show --origin</cmd>
    <cmd>{ $kreisnetz } config set ui.lang de</cmd>
help-examples-connect =
    <cmd>{ $kreisnetz } connect https://katalog.landkreis-uelzen.de</cmd>
    <cmd>{ $kreisnetz } connect counties.bundle</cmd>
help-examples-doctor =
    <cmd>{ $kreisnetz } doctor</cmd>
    <cmd>{ $kreisnetz } doctor --pre INVITATION --proxy http://proxy.intern:3128</cmd>
help-examples-download =
    <cmd>{ $kreisnetz } download uelzen/heidehelfer</cmd>
    <cmd>{ $kreisnetz } download uelzen/heidehelfer --to /tmp/heidehelfer</cmd>
help-examples-edit =
    <cmd>{ $kreisnetz } edit county</cmd>
    <cmd>{ $kreisnetz } edit rufbus@1.9.0 --latest</cmd>
help-examples-export =
    <cmd>{ $kreisnetz } export site website</cmd>
    <cmd>{ $kreisnetz } export bundle -o catalogs.bundle</cmd>
help-examples-help =
    <cmd>kreisnetz help search</cmd>
    <cmd>kreisnetz help all</cmd>
help-examples-import =
    <cmd>{ $kreisnetz } import catalogs.bundle --dry-run</cmd>
help-examples-inbox =
    <cmd>{ $kreisnetz } inbox</cmd>
    <cmd>{ $kreisnetz } inbox clear</cmd>
help-examples-init =
    <cmd>{ $kreisnetz } init https://katalog.landkreis-uelzen.de</cmd>
    <cmd>{ $kreisnetz } init --county Uelzen --contact digital@kreis.example</cmd>
    <cmd>{ $kreisnetz } init --found --address kreisnetz.kreis.example</cmd>
help-examples-invite =
    <cmd>{ $kreisnetz } invite</cmd>
help-examples-leave =
    <cmd>{ $kreisnetz } leave --sheet sheet.txt --dry-run</cmd>
help-examples-list =
    <cmd>{ $kreisnetz } list topics</cmd>
    <cmd>{ $kreisnetz } list newest --topic mobility</cmd>
    <cmd>{ $kreisnetz } list others uelzen</cmd>
help-examples-man =
    <cmd>kreisnetz man --to man1</cmd>
help-examples-new =
    <cmd>{ $kreisnetz } new service</cmd>
help-examples-peers =
    <cmd>{ $kreisnetz } peers</cmd>
help-examples-pending =
    <cmd>{ $kreisnetz } pending</cmd>
    <cmd>{ $kreisnetz } pending ignore coesfeld</cmd>
help-examples-publish =
    <cmd>{ $kreisnetz } publish konzept.pdf</cmd>
    <cmd>{ $kreisnetz } publish . --dry-run</cmd>
help-examples-recall =
    <cmd>{ $kreisnetz } recall heidehelfer@2.1.0 --reason "Login is unsafe"</cmd>
    <cmd>{ $kreisnetz } recall heidehelfer --all-clear "False alarm, the login is safe"</cmd>
help-examples-recover =
    <cmd>{ $kreisnetz } recover --sheet sheet.txt --dry-run</cmd>
help-examples-resolve =
    <cmd>{ $kreisnetz } resolve uelzen/heidehelfer --gone</cmd>
    <cmd>{ $kreisnetz } resolve uelzen/heidehelfer@2.0.0 --keep</cmd>
help-examples-run =
    <cmd>{ $kreisnetz } run</cmd>
    <cmd>{ $kreisnetz } run --verbose</cmd>
help-examples-search =
    <cmd>{ $kreisnetz } search volunteers</cmd>
    <cmd>{ $kreisnetz } search booking --kind asset --land NI</cmd>
help-examples-show =
    <cmd>{ $kreisnetz } show ehrenamtjustiz</cmd>
    <cmd>{ $kreisnetz } show terminvergabe</cmd>
    <cmd>{ $kreisnetz } show self</cmd>
help-examples-status =
    <cmd>{ $kreisnetz } status</cmd>
    <cmd>{ $kreisnetz } status --wait --timeout 60s</cmd>
help-examples-sync =
    <cmd>{ $kreisnetz } sync</cmd>
help-examples-trust =
    <cmd>{ $kreisnetz } trust coesfeld</cmd>
    <cmd>{ $kreisnetz } trust coesfeld --block</cmd>
help-examples-undo =
    <cmd>{ $kreisnetz } undo --dry-run</cmd>
help-examples-update =
    <cmd>{ $kreisnetz } update</cmd>
    <cmd>{ $kreisnetz } update /srv/heidehelfer --keep config.ini</cmd>
    <cmd>{ $kreisnetz } update /srv/heidehelfer --version 2.0.0</cmd>
help-examples-version =
    <cmd>kreisnetz version --json</cmd>
help-examples-vouch =
    <cmd>{ $kreisnetz } vouch</cmd>
    <cmd>{ $kreisnetz } vouch coesfeld</cmd>
help-examples-web =
    <cmd>{ $kreisnetz } web --open</cmd>
help-examples-withdraw =
    <cmd>{ $kreisnetz } withdraw rufbus --reason mistake</cmd>

help-global-see = Global flags: <cmd>kreisnetz help flags</cmd>

help-slug = { $slug } (exit { $exit }): { $message }
help-slug-address_in_use = Another program listens on the address or port. Nothing was changed.
help-slug-already_initialised = An identity is created only once. `<cmd>{ $kreisnetz } init</cmd>` with the same answers changes nothing; with others it refuses.
help-slug-ambiguous = 22 names belong to a rural county and to a city. Their slugs end in -land and -stadt; the AGS is always exact.
help-slug-blocked = The trustees can block an entry or a publisher for the whole network; `<cmd>{ $kreisnetz } charter</cmd>` lists these blocks, and a trustee can tell you the reason. You can also block a publisher or an entry on this node alone; `<cmd>{ $kreisnetz } trust</cmd>` with `--forget` ends that. The catalog of a blocked publisher is hidden, and no recall from it reaches you any more. The files that you adopted stay yours: `<cmd>{ $kreisnetz } download REF</cmd>`. An entry that the trustees block is deleted from every node except that of its publisher, and returns if the block ends. Its adopted files are hidden; `<cmd>{ $kreisnetz } adopt REF --stage ended</cmd>` deletes them.
help-slug-config_invalid = Settings are checked before anything starts. Durations and sizes have a unit, limits can only be lowered, and what this version does not support cannot be switched on.
help-slug-config_unknown_key = Unknown keys are rejected so that typos do not go unnoticed. The message suggests the closest known key.
help-slug-declined = The question was answered with no.
help-slug-degraded = Search, show and publish work. At least one check is a warning; `<cmd>{ $kreisnetz } status</cmd>` names it and suggests a fix.
help-slug-disk_full = Nothing incomplete was written. The store stays readable.
help-slug-draft_invalid = All errors are listed with file, line and field. Correct them and run the command again.
help-slug-encoding_invalid = Everything signed has one encoding only. Another one is refused, even with the same meaning.
help-slug-exists = Nothing is overwritten. Move or edit the file that is there.
help-slug-expectation_failed = The catalog or a file changed between the preview and the signature, or an entry changed while its files were being downloaded. Nothing was signed or saved; run the command again.
help-slug-files_incomplete = An adoption is signed when every file was fetched and verified. What was fetched is kept, and the next run resumes from there.
help-slug-hash_mismatch = A peer or the disk returned bytes that differ from the signed ones. They were discarded.
help-slug-home_in_use = One node runs on a home, because two would sign the same number twice. The lock is freed when the process ends, also after a crash.
help-slug-import_invalid = An input cannot be read. With `recover`, the recovery key is mistyped, or the sheet or file is damaged; the message says where. With an import, the file is not YAML or not a publiccode.yml at all; minor problems only cause warnings.
help-slug-internal = The program reached an unexpected state. Nothing incomplete was signed. See the node's log for details.
help-slug-interrupted = Ctrl-C ends a command at once. The node may still carry out a request that you had confirmed; `<cmd>{ $kreisnetz } status</cmd>` shows the state of the catalog.
help-slug-key_missing = The signing or transport key is missing or damaged, or other users can read it. Reading the catalogs still works.
help-slug-missing_input = With --no-input, or if no terminal is attached, there are no prompts. Every prompt has an equivalent flag.
help-slug-moved = Somebody ran `<cmd>kreisnetz recover</cmd>` with this county's recovery sheet on another machine. That revoked this machine's signing key. Reading still works here.
help-slug-network_mismatch = The file or page belongs to another network than this folder. To change to that network, run `<cmd>{ $kreisnetz } connect</cmd>` with the invitation of one of its members; your identity and entries stay. A county that is the only member of its network can also give the address of a page. A test network and a real one never mix.
help-slug-no_holder = Files are held by their publisher, by adopters, by every member whose node can be reached, and by five others, unless these have switched off assets.keep_copies. Those that were asked did not answer, lack the files, or have no room for them. In the last case the message names them, and only their administrators can help. A member that accepts no connections can be asked only while it is connected to this node. In the first three minutes after a publication, the node keeps asking, because the files may still be on their way.
help-slug-node_busy = The queue of requests is full. Nothing was done with this one.
help-slug-node_not_running = The command needs the running node; nothing is listening on its socket. Reading and publishing work without it.
help-slug-node_starting = The node is not ready for requests yet. `<cmd>{ $kreisnetz } status --wait</cmd>` returns when it is.
help-slug-not_admitted = Only the catalogs of members are searched and relayed: those of publishers that the charter names, or for which enough members vouch.
help-slug-not_found = The county, entry or topic is not known to this node. A node knows the catalogs of admitted counties that it has reconciled.
help-slug-not_initialised = The home is not set up for this command. `<cmd>{ $kreisnetz } connect INVITATION</cmd>` is enough to search and read. Publishing needs an identity, which `<cmd>{ $kreisnetz } init</cmd>` creates in about a minute.
help-slug-not_ready = The node runs, but one of its checks is an error, such as a damaged store or a full disk. `<cmd>{ $kreisnetz } status</cmd>` names it.
help-slug-outcome_unknown = The request was sent to the node, but no response arrived. It may have been carried out all the same. The message names the command that shows it.
help-slug-partial = A part of the work could not be done. What was done is kept and is not repeated.
help-slug-permission_denied = Access follows the file mode of the socket, key file or folder. A key file that others can read is refused.
help-slug-quota = A limit for storage is reached. The message names which.
help-slug-recalled = A recall warns of a defect. Nobody gets the recalled files without --despite-recall. If you have saved or use the version, a warning stays until you end it: download a corrected version, install it, and run `<cmd>{ $kreisnetz } resolve REF --gone</cmd>`. An erasure, a block or the end of the publisher's membership raises the same warning. For a version that was only downloaded in the browser, an erasure and the end of a membership are just messages.
help-slug-seq_exhausted = The newest head of this county has the highest possible number. Normal use never gets there: somebody else has the signing key. `<cmd>{ $kreisnetz } recover</cmd>` revokes that key.
help-slug-signature_invalid = The bytes were not signed by the key they claim. They were not stored.
help-slug-signatures_missing = A new version of the charter needs the signatures of more than half of the trustees. The signatures that it has stay valid; pass the file on to the other trustees.
help-slug-store_damaged = The integrity check failed, or stored bytes do not match their digest. Stop the node and restore a backup with `<cmd>{ $kreisnetz } backup restore --replace FILE</cmd>`. Catalogs of others come back from the network.
help-slug-store_incompatible = A release opens the data folders of all earlier published releases, but not that of a later release or of a development version. If you must return to an earlier release, restore a backup that it wrote, with `<cmd>{ $kreisnetz } backup restore FILE --replace</cmd>`. That needs the recovery sheet.
help-slug-terminated = The process received SIGTERM and shut down cleanly.
help-slug-timeout = The node was asked and did not answer within `--timeout`. Without that flag, a command waits until the node has shown no progress for 30 seconds. The node may still finish; `<cmd>{ $kreisnetz } status</cmd>` shows the current state. With `recover`, no other node could be reached, and nothing was changed. A new machine often lacks the settings for a proxy or for private addresses: `<cmd>kreisnetz help recovery</cmd>`.
help-slug-too_large = An entry is limited to 32 KiB; files and requests also have fixed limits. The message names the largest fields.
help-slug-unknown_command = Commands have English and German names, such as search and suchen. `<cmd>kreisnetz help</cmd>` lists them.
help-slug-unknown_field = The request has a parameter that this endpoint does not know. The message lists those that it does.
help-slug-usage = A flag or argument is unknown, missing or has an invalid value. Nothing was done.
help-slug-vouch_limit = To limit abuse, a county gives at most 24 vouches (a trustee 400). Those for members that the charter lists are no longer needed, and can be withdrawn.
help-slug-withdrawn = The publisher withdrew the entry. A note with the reason stays visible for 180 days. If you stop using an adopted entry, run `<cmd>{ $kreisnetz } adopt REF --stage ended</cmd>`. If the reason is personal data or legal, the node hides the files that you adopted, and deletes them when you end the adoption. Delete the copies that you saved too, such as folders written by adopt --to.

help-subcommand-backup-create =
    <cmd>kreisnetz backup create [DIR]</cmd>: write a backup

    The node may keep running. Without DIR, the file goes to backup.dir, where the
    newest backup.keep files stay. Copy it to another building.
help-subcommand-backup-list =
    <cmd>kreisnetz backup list [DIR]</cmd>: list backups, the newest first

    Without DIR, it lists those in backup.dir.
help-subcommand-backup-restore =
    <cmd>kreisnetz backup restore FILE</cmd>: restore a backup into an empty data folder

    Stop the node first. The command shows the settings and the policy in the backup,
    and asks before it writes. A backup has no keys, so afterwards run:
    <cmd>{ $kreisnetz } recover</cmd>

      --replace            move the contents of an existing folder aside
      --accept-settings    with --yes: accept its approvers, editors and blocks
      --files-only         only replace damaged or lost files of entries
help-subcommand-backup-verify =
    <cmd>kreisnetz backup verify [FILE]</cmd>: check that a backup is complete and undamaged

    Without FILE, it checks the newest in backup.dir.
help-subcommand-charter-propose =
    <cmd>kreisnetz charter propose -o FILE</cmd>: draft the next version of the charter

    Nothing changes until a majority of the trustees has signed the file. A trustee
    without an address gets those that its node has published. The draft lists all
    current members, so that they need no vouches any more, unless it has a block.

      -o FILE                   where to write the draft
      --trustee COUNTY|FILE     add a trustee; FILE is its identity.cbor
      --remove-trustee COUNTY   remove a trustee; it stays a member
      --drop COUNTY             leave out this member, and those that depend on it
      --address COUNTY=HOST     replace a trustee's addresses; repeatable
      --block COUNTY|REF        block a publisher, an entry or REF@VERSION
      --keep-members            list all other members despite --block
      --unblock COUNTY|REF      end that block
      --name NAME               set the network's name
help-subcommand-charter-show =
    <cmd>kreisnetz charter show [FILE]</cmd>: show the trustees and blocks

    Without FILE, it shows the charter in force.

      -o FILE              save the charter in force
help-subcommand-charter-sign =
    <cmd>kreisnetz charter sign FILE</cmd>: review a draft, and add your signature to the file

    A trustee signs with its recovery sheet. This also works on a machine without a
    node. Pass the file on until a majority has signed.

      --sheet FILE         recovery sheet; by default you type its key
help-subcommand-charter-take =
    <cmd>kreisnetz charter take FILE</cmd>: put a signed version of the charter in force

    Run it on one node. The nodes pass the version on to each other.

      --drop COUNTY        accept that this member drops out; repeatable
      --without-majority   take it on this node although signatures are missing
help-subcommand-config-check =
    <cmd>kreisnetz config check [FILE]</cmd>: validate all settings

    It names each unknown or invalid setting with its file and line. With FILE, it
    validates that file on top of the present settings, before you install it.
help-subcommand-config-get =
    <cmd>kreisnetz config get KEY</cmd>: print the value of one setting

    KEY is the section and the name, such as proxy.url.
help-subcommand-config-set =
    <cmd>kreisnetz config set KEY VALUE</cmd>: validate and save a setting

    The value goes into config.toml in the data folder, also before "init". The node
    reads its settings when it starts, so restart it. Write a list as '["a", "b"]'.

      --system             write it to /etc/kreisnetz instead
help-subcommand-config-show =
    <cmd>kreisnetz config show</cmd>: show all settings

      --origin             add the file and line of each value
help-subcommand-config-unset =
    <cmd>kreisnetz config unset KEY</cmd>: remove a setting, also an unknown one

    The value from /etc/kreisnetz, or else the default, then applies.

      --system             remove it from /etc/kreisnetz instead
help-subcommand-export-bundle =
    <cmd>kreisnetz export bundle -o FILE</cmd>: write all searchable catalogs into one file

    The file is for a county without a connection, or for the archive. Each catalog
    is signed, and is verified while the file is written.

      -o FILE              output file; use --yes to overwrite
      --publisher COUNTY   only this county; repeatable
help-subcommand-export-site =
    <cmd>kreisnetz export site FOLDER</cmd>: write the public page as plain files

    Any web server can serve the folder. It includes the signed catalogs, and
    replaces an earlier export. "status" warns when a site must be exported again.

      --forget             export nothing, and stop checking the site in FOLDER
help-subcommand-inbox-clear =
    <cmd>kreisnetz inbox clear</cmd>: mark all messages as read

    A warning about a version that you have stays until you end it with "resolve".
help-subcommand-inbox-read =
    <cmd>kreisnetz inbox read ID</cmd>: mark a message as read

    At a terminal, ID can be the number of its row in the last list.
help-subcommand-pending-ignore =
    <cmd>kreisnetz pending ignore COUNTY</cmd>: hide a request for a vouch

    Only this node is affected. To show the request again:
    <cmd>{ $kreisnetz } trust COUNTY --forget</cmd>
help-top =
    Usage: <cmd>kreisnetz COMMAND [arguments] [flags]</cmd>

    Look around; this needs no account
      connect INVITATION   get the catalogs of all counties
      sync                 refresh them
      list                 browse by topic, county, date or use
      search WORD…         search all entries
      show REF             show an entry (uelzen/heidehelfer) or county (uelzen)
      compare REF REF…     put entries side by side
      download REF         save the files of an entry
      web                  use all this in a browser

    Take part
      init INVITATION      join with your county
      adopt REF            declare that your county uses an entry
      publish FILE         share a document or software; a service: new service

    Run a node
      run                  stay connected, and serve the pages to your staff
      status               see whether all is well

    Flags and examples: <cmd>kreisnetz help COMMAND</cmd>
    All commands: <cmd>kreisnetz help all</cmd>; terms: <cmd>kreisnetz help glossary</cmd>

help-topic-accessibility =
    Accessibility

    With ACCESSIBLE=1 or ui.accessible = true, output has one name and value per
    line instead of tables, words instead of symbols, and no progress bars or
    colour. Colour is never the only indicator. Piped tables are tab-separated.
help-topic-admission =
    Admission

    Only the catalogs of members are searched and relayed. Members are those that
    the charter names, and every county or partner that has vouches from 3 member
    counties in at least 2 Länder, or from more than half of the counties that are
    trustees. Only counties can vouch. A vouch is valid until it is withdrawn, even
    if the vouching county shuts down its node.

    To join, run <cmd>{ $kreisnetz } init INVITATION</cmd>, and send the e-mail that init
    writes (buergschaft.txt in the data folder). The members compare check digits
    with you by phone and vouch for you. Collect five vouches, so that you do not
    depend on any one of them. <cmd>{ $kreisnetz } pending</cmd> shows what is missing. You can
    search and adopt before you are a member.

    Each new charter lists the members, which then need no vouches any more. Only
    the trustees can end a membership. An unlisted member can still lose its vouches
    to a thief, and is then hidden. Two members with the same AGS are disputed:
    <cmd>kreisnetz help disputed</cmd>.
help-topic-all =
    All commands

    Find
      connect       get the catalogs of all counties
      sync          refresh them
      list          browse by topic, county, date or use
      search        search all entries
      show          show an entry or a county
      compare       put entries side by side
      download      save the files of an entry
      web           open the pages in a browser
    Reuse
      adopt         declare that your county uses an entry
      update        keep the saved folders up to date
      adoptions     list your adoptions
      inbox         read news for your county
      resolve       end the warning about a version
    Publish
      init          found or join a network with your county
      publish       publish documents, software or drafts
      new           write an entry
      edit          change an entry
      withdraw      withdraw entries
      undo          revert the last publication
      recall        warn against versions of an entry
    Members
      invite        print an invitation
      pending       list who waits for admission
      vouch         confirm the identity of a county
      trust         show check digits and set local policy
      charter       manage trustees and blocks
    Run a node
      run           run the node in the foreground
      status        see whether all is well
      doctor        find the cause of connection problems
      peers         show the connections to other nodes
      config        show and change settings
      backup        write, check and restore backups
      recover       replace lost or stolen keys
      acknowledge   accept changes that another of your machines has signed
      leave         leave the network
      export        write the catalogs as a site or a bundle
      import        read the catalogs of a bundle
    The program
      version       show the versions of the program and its formats
      completions   print a completion script for your shell
      man           print the manual page
      help          explain a command, a topic or an error

    More: <cmd>kreisnetz help COMMAND</cmd>, an error code, or glossary, flags, environment,
    tasks, exit-codes, formats, accessibility, admission, reachability, recovery
help-topic-environment =
    Environment

    KREISNETZ_HOME                 data folder
    KREISNETZ_<SECTION>__<KEY>     a setting, such as KREISNETZ_LOG__LEVEL
    LC_ALL LC_MESSAGES LANG        language, unless --lang or ui.lang is set
    NO_COLOR TERM COLUMNS LINES    colour and terminal size
    PAGER                          shows long output; default less -FRX, empty: none
    VISUAL EDITOR                  the editor of edit
    ACCESSIBLE                     1: no tables, words instead of symbols
    https_proxy, HTTPS_PROXY       proxy, if proxy.url is env
    STATE_DIRECTORY XDG_DATA_HOME  default location of the data folder
    RUNTIME_DIRECTORY              location of the read-only socket for the
                                   node's group; set by systemd

    Precedence, lowest first: defaults, /etc/kreisnetz, config.toml in the data
    folder, environment. If you specify a data folder, /etc is not read.
help-topic-exit-codes =
    Exit codes. 0 means success, even if there was nothing to do or no hit. Codes
    never change their meaning. Treat an unknown code as an error.
help-topic-flags =
    Global flags
      --home DIR           data folder, or @NAME of an instance (KREISNETZ_HOME)
      --json               print one JSON document, also on error
      --lang de|en         output language
      -q, --quiet          suppress notes and progress
      -n, --dry-run        preview without changing anything
      -y, --yes            skip confirmations; does not supply missing values
      --no-input           never prompt
      --timeout 30s        limit per request; 0: none; default: until it stalls
      --color auto|always|never
help-topic-formats =
    Formats

    --json prints one document with schema, data, as_of, source (node or store)
    and warnings. Errors are documents too. Missing values are null. Times are
    RFC 3339 in UTC, amounts are in cents and sizes in bytes. Entries are TOML;
    entries are deterministic CBOR.
help-topic-glossary =
    Glossary

      node          the program on a county's machine; it holds all catalogs
      catalog       all that one county has published, signed by it
      entry         one item of a catalog, named COUNTY/SLUG
      asset         software or a document that others can reuse
      service       something that a county runs; others may be able to join
      product       software from outside that counties use
      mirror        an entry that was copied from a directory, unverified
      task          what a county needs a solution for
      draft         a TOML file that describes an entry
      adopt         fetch an entry's files, and publish your interest or use
      recall        a publisher's warning against versions of its entry
      invitation    one line from a member, with which anybody can read
      vouch         confirm who a newcomer is, so that it becomes a member
      check digits  numbers that two counties compare by telephone
      trustees      the counties whose majority can admit and block
      charter       the signed list of the trustees and their blocks
      bundle        all catalogs in one file
      sheet         the printed page that restores a county's keys

help-topic-reachability =
    Reachability

    A node that accepts no inbound connections is still a full member. It connects
    to others directly, through the county's proxy, or with ordinary HTTPS
    requests. Set the proxy with HTTPS_PROXY or:

    {"  "}<cmd>{ $kreisnetz } config set proxy.url http://proxy.intern:3128</cmd>

    `<cmd>{ $kreisnetz } doctor</cmd>` shows which transports work and who can enable the others.

    To accept connections, open tcp/4480. If the public address differs
    from the machine's, as it does behind NAT, set it and restart the node:

    {"  "}<cmd>{ $kreisnetz } config set network.external kreisnetz.kreis.example:4480</cmd>

    After your first publication, the node signs its peer ID and addresses into the
    `node` entry of your catalog whenever they change, including after a restore.

    Private addresses are dialled only if they are in network.private_ranges, and
    published only if they are also in network.external.

    Counties that allow only outbound HTTPS can reach your node through your web
    server. See network.https_listen in docs/manual.md.
help-topic-recovery =
    Recovery

    The recovery key on your sheet proves your county's identity. It is not stored
    on any machine. <cmd>{ $kreisnetz } recover</cmd> uses it to create new keys for the node and
    sign your catalog again. After that, the earlier keys are invalid.

    If the machine is lost, run <cmd>{ $kreisnetz } connect INVITATION</cmd> on a new one, then
    <cmd>{ $kreisnetz } recover</cmd>. The catalog and its files come from other nodes. If you have
    a backup, run <cmd>{ $kreisnetz } backup restore FILE</cmd> in place of connect. Otherwise,
    first set your proxy or private address ranges, if any:
      <cmd>{ $kreisnetz } config set proxy.url http://proxy.intern:3128</cmd>
      <cmd>{ $kreisnetz } config set network.private_ranges 10.0.0.0/8</cmd>

    If the key is stolen and you still trust the machine, stop the node and run
    <cmd>{ $kreisnetz } recover --stolen</cmd> there. It reverts the changes that this machine did
    not sign. On a new machine, first restore a backup from before the theft.

    If the catalogs differ, you are asked whether the key was stolen, and whether the
    machine was put back. A script answers with --stolen[=false] and
    --put-back[=false]. After a theft, you say which changes are yours. From a backup
    or a snapshot, recalls, vouches and withdrawals stay if you do not know; each new
    or changed entry needs an answer, or --keep, --revert or --drop.

    If the sheet is lost or stolen, stop the node and run <cmd>{ $kreisnetz } init</cmd>
    with --new-identity. Copy your entries with <cmd>{ $kreisnetz } publish --from COUNTY</cmd>
    and ask for new vouches. Then ask the trustees to block the old identity.
help-topic-tasks = Tasks: what a county needs software or a service for. --task takes either column.
