# The texts of `kreisnetz help`. Every flag of the grammar stands in the text of its command; a test looks.

help-top =
    Usage: kreisnetz COMMAND [arguments] [flags]

    Find and reuse
      search WORD…              search the entries of all counties
      show REF                  show one entry, such as uelzen/kuubu
      compare · paper REF…      entries side by side · a paper for the council
      adopt REF                 declare that your county uses it, or wants to
      adoptions · adopters      what your county adopted · who uses an entry
      inbox · watch             news for your county · all changes
    Publish
      draft                     create, check, import and list drafts
      publish · withdraw        sign and publish drafts · take an entry back
    Members and proofs
      publisher · charter       details of a county · trustees and blocks
      pending · vouch · trust   who awaits admission · vouch · check digits
      proof · verify            write a proof file · check it offline
    Run a node
      init · run · status · doctor · peers · config · backup · recover · migrate
      acknowledge · web · export · import · version · completions · man

    More: kreisnetz help COMMAND, or an error's name, or flags, environment,
    exit-codes, formats, accessibility, admission, reachability, recovery

help-global =
    Flags of every command
      --home DIR           data folder (or KREISNETZ_HOME)
      --json               one document on stdout, failures included
      --jsonl              events, one a line
      --fields a,b.c       only these fields of an item
      --lang de|en         language of texts
      -q, --quiet          errors only
      -n, --dry-run        preview, change nothing
      -y, --yes            answer confirmations; never supplies a missing value
      --no-input           ask nothing
      --timeout 30s        for one answer of the node; 0: none
      --color auto|always|never

help-command-init =
    kreisnetz init: makes identity, keys, config.toml and the first drafts

    A few questions, each with a flag. A second run changes nothing.

      --county X           name, slug or AGS of the county; AGS of a municipality
      --name NAME          name of the municipality
      --partner NAME       an association, a company: no county, no AGS
      --contact MAIL       role mailbox, never a person's
      --sheet FILE         write the recovery sheet there instead of showing it;
                           for printing if FILE ends in .html. Not in the home
      --root-keys 2/3      three sheets, of which a recovery needs two
      --network FILE       the charter; else /etc/kreisnetz/charter.cbor
      --proxy ADDRESS      the proxy on the way to the internet, none for no proxy

help-command-run =
    kreisnetz run: the node, in the foreground

    The log goes to stderr. SIGTERM and SIGINT stop it in order, with exit 0.

      -v, --verbose        log at level debug; -vv: trace, libraries included

help-command-status =
    kreisnetz status: ready, degraded or not, and why

    Exit: 0 ready, 3 degraded, 1 not ready, 12 starting or stopping, 11 not
    running (then the store tells what it knows).

      --wait               return when the node is ready
      --format nagios      one line and the codes 0 to 3 of a Nagios plugin
      --format checkmk     one line of a Checkmk local check, always with code 0:
                           the agent drops the output of a check that fails

help-command-doctor =
    kreisnetz doctor [ADDRESS|FILE…]: which ways lead out of the county's network

    Tries the proxy, name resolution, TCP, UDP and HTTPS, the certificate, large
    requests, late answers and the clock, and adds the checks of `status`. Each
    sentence is written so that you can pass it on to the data centre. One open way
    is enough.

    ADDRESS is https://kreisnetz.landkreis-x.de or 203.0.113.10:4480, FILE a charter
    file; without them, the addresses are tried that the node knows.

      --pre                before `init`: the ways alone, without a node
      --report [FILE]      writes a report for people who help you: version, checks,
                           settings, log; without keys, passwords and internal
                           addresses

    Exit codes: 0 all is well, 3 warnings, 1 errors.

help-command-publish =
    kreisnetz publish [SLUG…]: one signed head for all changes of your drafts

      --expect SEQ         refuse unless the catalog is at this SEQ or EPOCH.SEQ
      --wait N             wait until N other nodes hold the new head
      --confirm            state that your unchanged entries are still accurate
      --from COUNTY        take over the entries of a predecessor, or of your
                           county's earlier identity, with files and drafts

    Without a SLUG, what `adopt` or `withdraw` changed since stays as it is.

help-command-withdraw =
    kreisnetz withdraw SLUG: takes an entry back; a note with the reason stays

    An earlier withdrawal can be changed to recall, legal or personal-data.

      --reason CODE        mistake, replaced, legal, recall, personal-data, merged
      --source NAME        instead of SLUG: ends the mirror of this source;
                           withdraws all its entries and deletes their drafts
      --expect SEQ         refuse unless the catalog is at this SEQ or EPOCH.SEQ

help-command-acknowledge =
    kreisnetz acknowledge: accepts heads that this machine did not sign

    `status` reports such heads until you acknowledge them. They are harmless
    if somebody restored or cloned this machine. If nobody did, the signing key
    is stolen: run `kreisnetz recover` instead. Entries that lost when the
    catalogs were merged are saved as drafts in conflicts/.

help-command-draft =
    kreisnetz draft: one TOML file an entry, under drafts/ of the home

      draft list           all drafts, and whether they are published
      draft new KIND SLUG  a template of a kind: service, asset, pilot …
        --title "WORDS"    its title; for a support-request, what you look for
        --topic T          its field of action, such as community or mobility
      draft lint [PATH…]   every fault of every draft, with file and line
      draft import FILE    a publiccode.yml (or - for standard input)
      draft import FOLDER --source NAME
                           mirrors all publiccode.yml files of a folder or an
                           archive (tar, tar.gz, zip) from a public directory
                           such as openCode; the same NAME renews the mirror
      draft take SLUG      makes a draft of a proposal that staff sent by form;
                           --dry-run only shows it
        --as NAME          under another slug
      draft discard SLUG   deletes a proposal; draft list names those that wait

help-command-search =
    kreisnetz search WORD…: finds entries, by German and English word forms

      -o list.xlsx         for Excel and LibreOffice, also as .csv
      --kind K             asset, service, county …
      --topic T            field of action: energy-climate, or "energy and climate"
      --land L             Niedersachsen, NI or 03
      --licence L          SPDX id, or copyleft, permissive, open-data …
      --publisher COUNTY   only of this county
      --adopted-by COUNTY  adopted by this county
      --min-adopters N     used by N counties at least, confirmed
      --where FACET=VALUE  repeatable: state, type, operating_model, privacy,
                           standard, rural_type, level, funding, evidence, lang,
                           year, audience, actor_type … (all of them: --json)
      --has files,cost,evaluation
      --since 1y           changed within this time
      --all                expired offers, requests and calls too
      --sort relevance|fresh|adopters|similar   similar: used by counties like mine
      --limit 20           rows; --offset 0: rows left out before
      --fail-empty         exit 4 if nothing was found

    Filters take several values with commas. No hit is exit 0.

    Synonyms of your own stand in synonyms.txt in the data folder, a group a line:
    Rufbus, Bürgerbus. They count from the next start of the node.

help-command-show =
    kreisnetz show REF: one entry, such as uelzen/kuubu or kuubu@2.1.0

    On one screen: who uses it, what it would cost your county, whether it works,
    and whom to ask.

      --all                everything, with the course and costs in each county
      --files              its files with SHA-256
      --versions           its versions
      --diff               what changed since the version your county adopted
      --file PATH -o FILE  fetch and verify one file of it, without adopting

help-command-proof =
    kreisnetz proof REF: writes one file that anyone checks offline

    The file holds the entry, its path to the signed catalog, the keys, and the
    statements of other counties that had seen that catalog. A name that is not
    listed, or was withdrawn, has a proof too. A file that is there is replaced
    only with --yes.

      -o, --output FILE    where to; SLUG.proof if absent

help-command-verify =
    kreisnetz verify FILE…: checks proof files, without node, home and network

    If this machine has a node, keys that were replaced since are reported.
    Exit: 0 all are valid, 20 invalid, 22 two catalogs with one number,
    3 only some of the files are valid.

      --digits "4821 …"    the 32 check digits that the county told you by
                           telephone; without them they are shown to compare

help-command-adopt =
    kreisnetz adopt REF: a signed statement that your county uses an entry

    Without --stage the first time: interest. Run again, it changes only what
    is named, and confirms operation.

      --stage interest|alignment|agreed|rollout|operation|ended
      --operating-model M  self-hosted, it-provider, joint, saas, efa, none
      --ended-reason CODE  why it ended
      --note T             public note
      --cost-once EUR      paid once; --cost-year EUR: paid a year
      --effort-days N      person days spent
      --to DIR             write the files there, with a SHA256SUMS
      --update             go on to the version that is offered now
      --despite-recall     although its publisher recalled it
      --no-files           do not fetch the files

help-command-compare =
    kreisnetz compare REF REF…: 2 to 6 entries side by side

    Counties with counties, assets and services with each other. Costs a year
    are those for your own county, as far as the entry states them.

      --all                every row, even if they do not fit the window
      --only-diff          only rows that differ
      -o comparison.xlsx   for Excel and LibreOffice, also as .csv
      --csv                to stdout with commas (RFC 4180), for programs

help-command-inbox =
    kreisnetz inbox: what has happened that concerns your county

    Recalls, new versions and the end of support of what you adopted,
    confirmations that are due, adopters, evaluations and feedback of your
    entries. A recall stays listed until the adoption has ended.

      inbox list           unread messages
      inbox read ID        this one was read
      inbox clear          all were read

help-command-watch =
    kreisnetz watch: changes of entries as they are stored, until Ctrl-C

      --ref REF            only of this entry, and what refers to it
      --publisher COUNTY   only of this county
      --kind K             only entries of this kind
      --mine               only what concerns your entries and adoptions
      --since SEQ          from this change of the node's log on
      --count N            end after so many

help-command-adoptions =
    kreisnetz adoptions: what your county adopted

      -o list.xlsx         for Excel and LibreOffice, also as .csv
      --newer              only where there is a newer version
      --stage S            only at this stage

help-command-adopters =
    kreisnetz adopters REF: who uses an entry, and at which stage

      -o list.xlsx         for Excel and LibreOffice, also as .csv
      --all                those that ended it too

help-command-publisher =
    kreisnetz publisher show COUNTY: identity, heads, and any conflicts

    COUNTY is a slug, an AGS, a name or an id; self is one's own. Two conflicting
    heads are available as bytes at GET /v1/publishers/COUNTY/conflict.

help-command-peers =
    kreisnetz peers: connections to other nodes

      peers list           all of them
      peers dial ADDR      connect to an address

help-command-config =
    kreisnetz config: settings; every key is explained in config/node.toml

      config show          all settings; --origin: layer, file and line of each
      config get KEY       one value
      config set KEY VALUE keeps comments, validates first; --system: machine's file
      config check         whether all layers are in order
      config schema        JSON Schema of the file
      config path          the file of this home

help-command-version =
    kreisnetz version: version of program and formats

help-command-completions =
    kreisnetz completions SHELL: completions for bash, zsh or fish, on stdout

help-command-help =
    kreisnetz help [TOPIC]: this help, of a command, topic or failure

help-topic-environment =
    Environment

    KREISNETZ_HOME                 data folder
    KREISNETZ_<SECTION>__<KEY>     a setting, such as KREISNETZ_SEARCH__LIMIT
    LC_ALL LC_MESSAGES LANG        language, unless --lang or ui.lang says so
    NO_COLOR TERM COLUMNS LINES    colour and size of the window
    ACCESSIBLE                     1: no tables, words in place of signs
    HTTPS_PROXY                    way out, where proxy.url is env
    STATE_DIRECTORY XDG_DATA_HOME  where the data folder is
    RUNTIME_DIRECTORY              where the node's group finds the socket for
                                   reading; systemd sets it

    Layers, later wins: built in, /etc/kreisnetz, config.toml of the home,
    environment. A named home does not read /etc.

help-topic-exit-codes =
    Exit codes. 0: done, also nothing to do and no hit. A code never changes its
    meaning; an unknown one means failure.

help-topic-formats =
    Formats

    --json prints one document: schema, data, as_of, source (node or store),
    warnings; a failure is a document too. --jsonl prints events; the last line is
    summary or error. Absent values are null. Times are RFC 3339 in UTC, money is
    in cents, sizes in bytes. Drafts are TOML; entries are deterministic CBOR.

help-topic-accessibility =
    Accessibility

    ACCESSIBLE=1 or ui.accessible = true: one name and value a line in place of
    tables, words in place of signs, no bars, no colour. Colour is never the only
    sign. In a pipe, tables are columns apart by tabs.

help-topic-admission =
    Admission

    Only the catalogs of members are searched and relayed. Members are the
    present and former trustees of the charter, and every county or partner for
    which 3 member counties of 2 Länder vouch. A municipality needs its own
    county. Only counties vouch. A vouch holds until it is withdrawn, even if
    its author switches its node off.

    What you do: run the node, publish, and ask counties to compare check digits
    with you by telephone and to vouch for you. Collect five vouches, so that
    you depend on no single one. kreisnetz pending shows what is missing. You
    can search and adopt before you are a member.

    A member that is left with too few vouches lapses, and its catalog is hidden.
    New vouches bring it back. Two members with one AGS are marked as disputed:
    kreisnetz help disputed.

help-topic-reachability =
    Reachability

    A node that nobody can dial is a full member: it dials others, directly, through
    the county's proxy, or in ordinary HTTPS requests. It knows the proxy from
    HTTPS_PROXY, or from you:

      kreisnetz config set proxy.url http://proxy.intern:3128

    `kreisnetz doctor` says which ways are open, and who opens the others.

    To be dialled, open udp/4480 and tcp/4480. Where others see another address than
    the machine has, as behind a firewall, name it and start the node again:

      kreisnetz config set network.external '["/ip4/203.0.113.10/tcp/443"]'

    The node tells the others. Once you have published something, it signs its
    peer id and addresses into the entry `node` of your catalog whenever they
    change, after a restored backup, too. With network.publish_addresses = false
    it signs nothing by itself, and the draft `node` says both.

    Private addresses are dialled only if network.private_ranges names their range,
    and published only if network.external names them besides.

    Counties whose network lets nothing but HTTPS out reach your node through your
    web server: network.https_listen, described in docs/operating.md.

help-slug = { $slug } (exit { $exit }): { $message }
