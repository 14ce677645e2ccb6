# Texts of `kreisnetz help`. A test checks that each command's text lists all its flags.

help-top =
    Usage: kreisnetz COMMAND [arguments] [flags]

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
      init                 join with your county
      adopt REF            declare that your county uses an entry
      publish FILE         share a document, or your software list
      new KIND             write an entry of your own

    Flags and examples: kreisnetz help COMMAND
    All commands and topics: kreisnetz help all

help-global =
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

help-global-see = Global flags: kreisnetz help flags

help-command-init =
    kreisnetz init: create an identity, keys and config.toml

    Run kreisnetz connect first. Prompts for missing values, lists the members to
    ask for a vouch and writes the e-mail. A second run keeps the identity.

      --county X           name, slug or AGS of a county, or AGS of a municipality
      --name NAME          name of the municipality
      --partner NAME       join as an association or company, without an AGS
      --contact MAIL       role mailbox, not a personal address
      --sheet FILE         save the recovery sheet instead of showing it. Must be
                           outside the data folder. Use .html for printing
      --root-keys 2/3      create three sheets, any two of which can recover
      --network FILE       charter file, in place of kreisnetz connect
      --new-identity       although the county is a member: its sheet is lost
      --found              found a new network instead of joining one
      --address HOST       with --found: HOST, HOST:PORT or https://HOST/kreisnetz
      --proxy ADDRESS      proxy for outbound connections, or none

help-command-run =
    kreisnetz run: run the node in the foreground

    Logs to stderr. On SIGTERM or SIGINT, shuts down cleanly and exits with 0.

      -v, --verbose        log at debug level; -vv for trace, including libraries

help-command-status =
    kreisnetz status: show the node's state and health checks

    Exit codes: 0 ready, 3 degraded, 1 not ready, 12 starting or stopping, 11 not
    running (the stored state is shown).

      --all                one line for each node on this machine, and the exit
                           code of the worst; details: --home @NAME
      --wait               wait until the node is ready
      --format nagios      act as a Nagios plugin, with exit codes 0 to 3
      --format checkmk     act as a Checkmk local check. Always exits with 0,
                           because the agent discards output otherwise

help-command-doctor =
    kreisnetz doctor [ADDRESS|FILE…]: diagnose connection problems

    Tests the proxy, DNS, TCP, HTTPS, certificates, large requests, slow
    responses and the clock, and runs the checks of `status`. You can forward the
    results to your data centre. One working transport is enough. If mail.relay
    is set, sends a test message, except with ADDRESS, FILE or --pre.

    ADDRESS is https://kreisnetz.landkreis-x.de or 203.0.113.10:4480. FILE is a
    charter file. By default, the addresses known to the node are tested.

      --pre                check connectivity only; works before `init`
      --report [FILE]      write a support report with version, checks, settings
                           and log. Omits keys, passwords and internal addresses

    Exit codes: 0 no problems, 3 warnings, 1 errors.

help-command-publish =
    kreisnetz publish [PATH…]: show what would become public, ask, and sign it

    PATH is a document (.pdf, .docx, .odt, .md, .pptx, .odp), a TOML file, a folder
    of either, a list of software (.xlsx, .ods, .csv) or a publiccode.yml.

      --title, --type, --task, --licence   answer the questions about a document
      --map KEY=VALUE      decide how a table is read: a column (C=vendor), an
                           amount (D=yearly,thousands,net), a row (17=no), a cell
                           (C17=TEXT), sheet=NAME, headings=3 or encoding=cp850
      --starter            also publish the built-in list of 165 solutions
      --source NAME        mirror a folder or archive of publiccode.yml files
      --wait N             wait until N other nodes have the new catalog
      --confirm            confirm that your unchanged entries are still accurate
      --from COUNTY        take the entries of a predecessor, or of your county's
                           previous identity; PATH then selects slugs

    If no node runs, the command itself hands the change and its files over.

help-command-withdraw =
    kreisnetz withdraw SLUG…: withdraw entries, also by a pattern such as 'alt-*'

    A note with the reason stays public. You can later change the reason to recall,
    legal or personal-data.

      --reason CODE        mistake, replaced, legal, recall, personal-data, merged
      --all                everything but your profile, node, vouches and recalls
      --source NAME        all entries mirrored from this source

help-command-acknowledge =
    kreisnetz acknowledge: accept heads that this machine did not sign

    `status` reports such heads until you acknowledge them. They are harmless if
    this machine was restored or cloned. Otherwise the signing key was stolen: run
    `kreisnetz recover` instead. Entries that were overridden when the catalogs
    were merged are saved as files in conflicts/.

help-command-search =
    kreisnetz search WORD…: search entries, matching German and English word forms

      -o list.xlsx         save for Excel or LibreOffice
      --kind K             asset, service, county …
      --topic T            energy-climate or "energy and climate"
      --land L             Niedersachsen, NI or 03
      --licence L          SPDX identifier, or copyleft, permissive, open-data …
      --publisher COUNTY   published by this county
      --adopted-by COUNTY  adopted by this county
      --min-adopters N     in confirmed use by at least N counties
      --where FACET=VALUE  repeatable: task, state, type, operating_model, privacy,
                           funding, lang, year, audience … (--json lists all)
      --has files,cost,evaluation
      --since 1y           changed within this period
      --all                include expired offers, requests and calls
      --sort relevance|fresh|adopters|similar   similar: used by similar counties
      --limit 20           maximum number of hits; --offset N skips the first N

    Filters accept comma-separated values.

    Add your own synonyms to synonyms.txt in the data folder, one group per line:
    Rufbus, Bürgerbus. Restart the node to apply them.

help-command-show =
    kreisnetz show REF: show an entry, such as uelzen/heidehelfer[@2.1.0]

    The overview lists its users, reported costs, evaluation results and
    a contact.

    REF can also be the URL of its page. A county in place of REF (slug, AGS,
    name, ID or self) shows who it is, and what it offers and uses.

      --all                show everything, including each user's stage, version,
                           history and costs; of a withdrawn entry, its users
      -o users.xlsx        save the list of its users for Excel or LibreOffice
      --files              list its files with their SHA-256
      --versions           list its versions, or those of a county's catalog
      --diff               show changes since the version your county adopted
      --file PATH -o FILE  download and verify one file without adopting

help-command-adopt =
    kreisnetz adopt REF: publish a signed statement that your county uses an entry

    The initial stage defaults to interest. Running it again changes only the
    values you give, and confirms that the entry is still in operation.

    For a product that has no entry, give --title and --vendor, and its website if
    you like. Its stage defaults to operation.

      --title NAME         name of the product
      --vendor NAME        its maker
      --task T             what you use it for; see kreisnetz help tasks
      --summary T          what it does for you, in one sentence
      --provider NAME      who operates or supplies it
      --procurement P      in-house, cooperation, framework-contract,
                           direct-award, tender (also a negotiated award)
      --contract-until DAY end of the contract
      --stage interest|introduction|operation|ended
      --operating-model M  self-hosted, it-provider, joint, saas, efa, none
      --note T             public note
      --cost-once EUR      one-time cost
      --cost-year EUR      annual cost; both amounts are gross
      --estimate           the amounts are estimates
      --covers T           what the amounts cover
      --effort-days N      effort in person-days
      -o, --to DIR         save the files there, with a SHA256SUMS file
      --update             record the current version as the one in use
      --publish-version[=no]  publish the version, which is otherwise private
      --despite-recall     adopt even though the publisher recalled it
      --no-files           do not download the files

help-command-download =
    kreisnetz download REF: save the verified files of an entry

    Publishes nothing and needs no identity. Adds a SHA256SUMS file and never
    overwrites other files. Run it again to resume an interrupted download.

      -o, --to DIR         where to save them (default: a folder named after the
                           entry, in the current folder)

help-examples-download =
    kreisnetz download uelzen/heidehelfer
    kreisnetz download uelzen/heidehelfer --to /tmp/heidehelfer

help-command-compare =
    kreisnetz compare REF REF…: compare 2 to 6 entries side by side

    You can compare counties, or any mix of assets and services. Annual costs are
    calculated for your county if the entry has the figures.

      --all                show all rows, even if they do not fit the window
      --only-diff          show only rows that differ
      -o comparison.xlsx   save for Excel or LibreOffice

help-command-inbox =
    kreisnetz inbox: show news that concerns your county

    For entries you adopted: recalls, new versions, end of support and due
    confirmations. For your own entries: adopters, evaluations and feedback. A
    recall stays until you update, end the adoption or get the all-clear.

      inbox read ID        mark a message as read
      inbox clear          mark all messages as read

help-command-adoptions =
    kreisnetz adoptions: list your county's adoptions

      -o list.xlsx         save for Excel or LibreOffice
      --newer              only those with a newer version available
      --stage S            only those at this stage

help-command-peers =
    kreisnetz peers: show connections to other nodes

help-command-config =
    kreisnetz config: show and change settings; config/node.toml describes them

      config show          show all; --origin adds each value's file and line
      config get KEY       print one value
      config set KEY VALUE validate and save a value; --system for the machine
      config check         validate all settings

help-command-version =
    kreisnetz version: show the versions of the program and its formats

help-command-completions =
    kreisnetz completions SHELL: print a completion script for bash, zsh or fish

    It completes commands, flags, references, counties, topics and kinds. The
    package installs it. Otherwise add one of these lines to your shell's settings:

      bash, zsh            source <(kreisnetz completions SHELL)
      fish                 kreisnetz completions fish | source

help-command-help =
    kreisnetz help [TOPIC]: show help for a command, topic or error code

      --all                list all commands and topics

help-command-man =
    kreisnetz man: print the manual page kreisnetz(1)

      --to DIR             save it there instead, with one page per command

help-command-vouch =
    kreisnetz vouch [COUNTY]: publicly confirm that an identity is genuine

    Without COUNTY, lists your vouches. Otherwise shows both sets of check digits,
    asks whether you compared them, and publishes the vouch. It is valid until
    withdrawn, and replaces your vouch for an earlier identity with the same AGS.
    Any publishers that would lose membership are listed first. You can vouch for
    up to 24 counties and partners (400 as a trustee), and 60 own municipalities.

      --withdraw           withdraw your vouch for COUNTY

help-command-pending =
    kreisnetz pending: list publishers awaiting admission and what they lack

    Includes former members. Your own county is listed first. A new node
    introduces itself to the nodes it connects to. For the rules, see
    kreisnetz help admission.

      --all                include hidden ones
      pending ignore X     hide X permanently; undo with trust X --forget

help-command-trust =
    kreisnetz trust COUNTY: show its check digits, or set your local policy for it

      --allow              admit it without vouches, on this node only
      --block              block it on this node
      --forget             remove the local rule

    The policy is stored in policy.toml in the data folder. Set quorum = 4 there
    to require more vouches than the network does. You cannot require fewer.

help-command-backup =
    kreisnetz backup: back up your catalog, identity, settings and proposals

    A backup is one tar file. It contains no keys.

      backup list [DIR]        list backups, newest first
      backup create [DIR]      create one, even while the node runs. DIR defaults
                               to backup.dir, which keeps backup.keep backups
      backup verify [FILE]     check it; default: the newest in backup.dir
      backup restore FILE      restore into an empty data folder; stop the node
          --replace            move an existing folder's contents aside

    A restore shows the settings and the policy in the backup, and asks first.
    After a restore, run kreisnetz recover to create new keys.

help-command-export =
    kreisnetz export: export catalogs

      export site FOLDER   the public page as plain files for any web server, with
                           the signed catalogs; replaces an earlier export

      export bundle -o FILE   all searchable catalogs, for offline transfer or
                           archiving. Each catalog is signed, and verified while
                           the file is written
      --publisher COUNTY   only this county; repeatable
      -o FILE              output file; use --yes to overwrite

      export dcat          your catalog as RDF for data portals (default: stdout)
      --all                all counties; --publisher COUNTY selects one
      --format ttl|rdfxml
      --kind KIND          only these kinds
      --programme REF      only entries funded by this programme

      export publiccode REF   software as publiccode.yml

help-command-import =
    kreisnetz import FILE: import the valid catalogs of a bundle

    Each catalog is verified as if it came from a peer. Invalid ones are reported
    and skipped. Catalogs already stored are skipped too, so you can repeat an
    interrupted import. FILE may also be an https: URL.

      --dry-run            verify without storing anything

    Exit codes: 0 success, 3 some rejected, 20 all rejected, 7 not a bundle.

help-command-charter =
    kreisnetz charter [show [FILE]]: show or change trustees and blocks

      charter show -o FILE        save the charter in force
      charter propose -o FILE     draft the next version
        --trustee COUNTY|FILE     add a trustee; FILE is its identity.cbor
        --remove-trustee COUNTY   remove a trustee; it stays a member
        --drop COUNTY             require vouches from this member
        --address COUNTY=HOST     replace a trustee's addresses; repeatable
        --block COUNTY|REF        block a publisher, or an entry permanently
        --unblock COUNTY          unblock a publisher
        --merge FILE              merge that charter's network with yours
        --name NAME               set the network's name
      charter sign FILE           review the changes and add your signature
        --sheet FILE              recovery sheet (default: prompt for the key)
      charter take FILE           apply it; nodes pass it on
        --without-majority        apply it even if signatures are missing

    A majority of the trustees must sign. To found a network, with you as its
    only trustee, see docs/manual.md.

help-command-paper =
    kreisnetz paper REF… -o FILE: write a decision paper for the council

    Covers 1 to 4 solutions: background, costs, other counties' experience, open
    questions, proposed decision and sources. Fill in the parts in square
    brackets. After a search, you can use the row numbers. A report selects its
    solution, and a service selects the software it runs on.

      -o paper.docx        for Word and LibreOffice
      -o paper.md          Markdown; printed to stdout without -o
      --search WORD…       instead, write a dated record of this search for the
                           file, even without hits
      --kind K, --topic T, --land L
                           narrow that search

help-command-recover =
    kreisnetz recover: revoke your keys and publish your catalog under new ones

    Use this if the machine is lost or the key is stolen. Stop the node, or use a
    clean machine. Shows a preview before signing. More: kreisnetz help recovery

      --sheet FILE         recovery sheet; repeatable (default: prompt for the key)
      --from FILE          publish the catalog in this backup or bundle
      --drop SLUG          omit this entry; 'spam-*' matches a prefix
      --keep SLUG          keep this change from a newer catalog; '*' keeps all
      --network FILE       charter, if the one on the sheet is missing or outdated
      --offline            do not contact other nodes
      --stolen             the key was stolen: recall the files of the thief

help-command-leave =
    kreisnetz leave: leave the network; entries and vouches stay

    Signs the catalog under a new key, waits until other members hold it with its
    files, and destroys the keys. Stop the node first. kreisnetz recover undoes it.

      --sheet FILE         recovery sheet; repeatable (default: prompt for the key)

help-command-web =
    kreisnetz web: print the URL of the web interface for your county's staff

      --open               open it in a browser ($BROWSER or xdg-open)
      --edit               print a one-time link to edit, approve and publish

    If no node runs, serves the page on this machine until you press Ctrl-C.
    For a node, run kreisnetz config set web.enabled true and restart it.
    Your web server can also connect through the socket set in web.socket.

help-topic-environment =
    Environment

    KREISNETZ_HOME                 data folder
    KREISNETZ_<SECTION>__<KEY>     a setting, such as KREISNETZ_LOG__LEVEL
    LC_ALL LC_MESSAGES LANG        language, unless --lang or ui.lang is set
    NO_COLOR TERM COLUMNS LINES    colour and terminal size
    PAGER                          shows long output; default less -FRX, empty: none
    VISUAL EDITOR                  the editor of edit
    ACCESSIBLE                     1: no tables, words instead of symbols
    HTTPS_PROXY                    proxy, if proxy.url is env
    STATE_DIRECTORY XDG_DATA_HOME  default location of the data folder
    RUNTIME_DIRECTORY              location of the read-only socket for the
                                   node's group; set by systemd

    Precedence, lowest first: defaults, /etc/kreisnetz, config.toml in the data
    folder, environment. If you specify a data folder, /etc is not read.
help-topic-tasks = Tasks: what a county needs software or a service for. --task takes either column.

help-topic-exit-codes =
    Exit codes. 0 means success, even if there was nothing to do or no hit. Codes
    never change their meaning. Treat an unknown code as an error.

help-topic-formats =
    Formats

    --json prints one document with schema, data, as_of, source (node or store)
    and warnings. Errors are documents too. Missing values are null. Times are
    RFC 3339 in UTC, amounts are in cents and sizes in bytes. Entries are TOML;
    entries are deterministic CBOR.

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
    trustees. A municipality needs a vouch from its own county. Only counties can
    vouch. A vouch is valid until it is withdrawn, even if the vouching county
    shuts down its node.

    To join, run kreisnetz connect and kreisnetz init, and send the e-mail that init
    writes (buergschaft.txt in the data folder). The members compare check digits
    with you by phone and vouch for you. Collect five vouches, so that you do not
    depend on any one of them. kreisnetz pending shows what is missing. You can
    search and adopt before you are a member.

    A member with too few vouches loses membership, and its catalog is hidden
    until it gets new ones. Two members with the same AGS are marked as disputed:
    kreisnetz help disputed.

help-topic-reachability =
    Reachability

    A node that accepts no inbound connections is still a full member. It connects
    to others directly, through the county's proxy, or with ordinary HTTPS
    requests. Set the proxy with HTTPS_PROXY or:

      kreisnetz config set proxy.url http://proxy.intern:3128

    `kreisnetz doctor` shows which transports work and who can enable the others.

    To accept connections, open tcp/4480. If the public address differs
    from the machine's, as it does behind NAT, set it and restart the node:

      kreisnetz config set network.external '["/ip4/203.0.113.10/tcp/443"]'

    After your first publication, the node signs its peer ID and addresses into the
    `node` entry of your catalog whenever they change, including after a restore.

    Private addresses are dialled only if they are in network.private_ranges, and
    published only if they are also in network.external.

    Counties that allow only outbound HTTPS can reach your node through your web
    server. See network.https_listen in docs/manual.md.

help-topic-recovery =
    Recovery

    The recovery key on your sheet proves your county's identity. It is not stored
    on any machine. kreisnetz recover uses it to create new keys for the node and
    sign your catalog again. After that, the earlier keys are invalid.

    If the machine is lost, run kreisnetz connect INVITATION on a new one, then
    kreisnetz recover. The catalog and its files come from other nodes. If you have
    a backup, run kreisnetz backup restore FILE in place of connect. Otherwise,
    set your proxy or private address ranges, if any, in the environment:
      KREISNETZ_PROXY__URL=http://proxy.intern:3128
      KREISNETZ_NETWORK__PRIVATE_RANGES=10.0.0.0/8

    If the key is stolen and you still trust the machine, stop the node and run
    kreisnetz recover --stolen there. It reverts the changes that this machine did
    not sign. On a new machine, add --from with a backup from before the theft, or
    omit the thief's entries with --drop.

    Review the list that recover shows: it may contain entries of the thief.

    If the sheet is lost or stolen, run kreisnetz init --new-identity in an
    empty data folder. Import your entries with kreisnetz publish --from COUNTY, and
    ask the counties that vouched for you to vouch for the new identity instead.

help-slug = { $slug } (exit { $exit }): { $message }

# Localised name of a suggested command. Empty to keep the English name.
command-name =
    { $command ->
       *[other] {""}
    }
help-command-new =
    kreisnetz new KIND: write an entry in your editor, and publish it

    KIND is asset, service, adoption, report, request, offer or programme, or a
    publiccode.yml to start from. FILE.xlsx creates a workbook for your software
    list instead. In a pipe, the command only prints the template.

      --title WORDS        the title
      --task TASK          the task; a question needs only a title and a task
      --answer REF         instead of KIND: answer another county's question
help-command-edit =
    kreisnetz edit SLUG: change one of your entries in your editor, and publish it

    Files that the entry lists are taken from the current folder; those that are
    not there stay as they are. A refused text is kept. In a pipe, the command only
    prints the entry. To release a version, change `version` and `release_notes`.
help-command-undo =
    kreisnetz undo: revert the last publication, such as an import or a withdrawal

    New entries are withdrawn as a mistake, and changed ones get their earlier
    values. Other counties may already have read them.
