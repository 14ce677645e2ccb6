# The text form of answers.

layout-names = 10
layout-see = See: { $command }
sign-good = ok
sign-warning = warning
sign-error = error
undo = Undo: { $command }
undo-each = Undo, one entry at a time: { $command }
nothing-written = Nothing was written. To do it, run the command without --dry-run.
version-change = { $before } → { $after }

admission-self = own
admission-founding = by charter
admission-admitted = admitted
admission-pending = pending
admission-disputed = AGS disputed
admission-blocked = blocked
freshness-current = current
freshness-unchanged = unchanged since { $day }
freshness-silent = publisher silent since { $day }
freshness-left = left the network on { $day }
freshness-expired = expired
freshness-withdrawn = withdrawn

column-entry = Entry
column-kind = Kind
column-updated = Updated
column-standing = Status
column-publisher = Publisher
column-title = Title
column-county = County
column-state = State
column-path = Path
column-delay = Delay
column-reconciled = Reconciled
column-address = Address
column-peer = Peer
column-reason = Reason
column-stage = Stage
column-since = Since
column-version = Version
column-confirmed = Confirmed
column-confirm-by = Confirm by
column-summary = Summary
sheet-ags = Official key
column-freshness = Freshness
column-digits = Check digits
column-seq = Seq
column-epoch = Epoch
column-issued = Signed
column-entries = Entries
column-link = Follows
column-key = Key
column-value = Value
column-origin = Origin
column-compared = Compared
column-id = Id
column-what = What
column-detail = Detail
column-when = When

search-word = "{ $word }"
search-found =
    { $hits ->
        [one] 1 hit
       *[other] { $hits } hits
    } in { $catalogs ->
        [one] 1 catalog
       *[other] { $catalogs } catalogs
    }, { $ms } ms
search-found-words =
    { $hits ->
        [one] 1 hit
       *[other] { $hits } hits
    } in { $catalogs ->
        [one] 1 catalog
       *[other] { $catalogs } catalogs
    }, { $ms } ms (searched: { $words })
search-hidden = { $found }. { $count } expired hidden: --all
search-narrow = To narrow, hits in brackets:
search-more = { $shown } of { $total } are listed; to go on: --offset { $offset }
search-hidden-only = { $count } expired hidden: --all
search-next = Next: kreisnetz show { $ref }
search-next-none = Next: leave out a filter, or add --all for expired entries
search-next-request =
    To ask all counties:
      kreisnetz new request --title "{ $words }"
search-next-record = A record for the file: kreisnetz paper --search "{ $words }"

show-command = kreisnetz show { $ref }
show-files = Files
show-files-not-listed = The list of files is not available here. A running node fetches it once it reaches a node that has a copy.
show-no-files = This entry has no files.
show-files-known =
    { $count ->
        [one] 1 file
       *[other] { $count } files
    }, { $size }
show-copies =
    { $count ->
        [0] no confirmed copy
        [one] 1 confirmed copy
       *[other] { $count } confirmed copies
    } ({ $day })
show-copies-unknown = copies not checked yet
show-link = Link
show-signed = Signed
show-signature = { $name }, seq { $seq }, { $day }
show-expired = expired: its deadline or last day has passed
show-silent = publisher silent since { $day }: no sign of life has arrived since. The entry may be out of date.
publisher-silent = Silent since
publisher-left = Left on
warning-out_of_touch = this node has nothing newer than { $where } from any other member. It may have been offline itself, so publishers shown as silent may be active; see kreisnetz status
show-withdrawn = withdrawn by its publisher
show-altered = invisible characters were removed from its texts; --json has them

status-state = State
status-county = County
status-program = Program
status-state-ready = ready
status-state-degraded = degraded
status-state-not-ready = not ready
status-stopped = kreisnetz { $version }, not running
status-serverless = kreisnetz { $version }, without a server
status-peers-serverless = connects when you publish or sync
status-technical = { $replica } (not counting { $count } technical)
status-up-seconds = kreisnetz { $version }, up { $count } s
status-up-minutes = kreisnetz { $version }, up { $count } min
status-up-hours = kreisnetz { $version }, up { $count } h
status-up-days =
    kreisnetz { $version }, up { $count ->
        [one] 1 day
       *[other] { $count } days
    }
status-network = Network
status-peers-stopped = not connected, because the node is not running
status-peers =
    { $connected ->
        [one] 1 peer
       *[other] { $connected } peers
    }
status-catalog = Catalog
status-head-none = nothing published yet
status-head =
    epoch { $epoch }, seq { $seq }, { $entries ->
        [one] 1 entry
       *[other] { $entries } entries
    }, signed on { $issued }
status-replica = Replica
status-replica-reconciled =
    { $entries ->
        [one] 1 entry
       *[other] { $entries } entries
    } of { $publishers ->
        [one] 1 publisher
       *[other] { $publishers } publishers
    }, reconciled { $ago }
status-replica-never =
    { $entries ->
        [one] 1 entry
       *[other] { $entries } entries
    } of { $publishers ->
        [one] 1 publisher
       *[other] { $publishers } publishers
    }, not reconciled since the start
status-members = Members
status-members-count = { $admitted } admitted, { $pending } pending
status-members-trouble = { $admitted } admitted, { $pending } pending, { $disputed } disputed
status-foreign = Heads signed elsewhere
foreign-title = epoch { $epoch }, seq { $seq }, dated { $issued }, seen on { $seen }
foreign-unmerged = its catalog has not been merged; what it changes is unknown
foreign-unchanged = changed no entry
foreign-skipped = heads before it that this machine never saw: { $count }; what they published in between is unknown
foreign-changed =
    foreign changes, now published: { $slugs }{ $more ->
        [0] {""}
       *[other] {" "}and { $more } more
    }
foreign-withdrawn = { $slug } (withdrawn)
foreign-recalled = { $slug } (RECALLED)
foreign-lost =
    superseded versions, saved under conflicts/: { $slugs }{ $more ->
        [0] {""}
       *[other] {" "}and { $more } more
    }
foreign-lost-unsaved =
    superseded versions, not all saved under conflicts/ yet (see the log): { $slugs }{ $more ->
        [0] {""}
       *[other] {" "}and { $more } more
    }
foreign-unlisted = not listed, between the first 16 and the last 16: { $count }
status-inbox = Inbox
status-unread =
    { $count ->
        [one] 1 unread message
       *[other] { $count } unread messages
    }
status-health = Health
status-fine =
    { $count ->
        [one] 1 check is fine
       *[other] all { $count } checks are fine
    }
status-explained = Explanation: { $commands }

peers-none = No other node is known yet. To invite a county: kreisnetz invite
peer-connected = connected
peer-dialling = dialling
peer-backoff = retried later
peer-unreachable = unreachable
peer-banned = banned
unreached-other_peer = another node answers there
unreached-ourselves = the address leads back here
unreached-proxy_password = the name and password for the proxy are missing or wrong
unreached-certificate = the certificate is not trusted
unreached-certificate_date = the certificate has expired or is not valid yet
unreached-certificate_name = the certificate is for another name
unreached-no_ipv6 = the dialling machine has no IPv6
unreached-no_node = a web server answers, but no node behind it
unreached-proxy_refused = the proxy does not allow this connection
unreached-proxy_unreachable = the proxy is unreachable
unreached-unknown_name = the name cannot be resolved
unreached-refused = refused
unreached-broken = broken off
unreached-unreachable = no route to host
unreached-timed_out = no answer
unreached-own_limit = own limits
unreached-not_allowed = private address, which network.private_ranges does not allow
unreached-no_address = no address known
path-direct = direct
path-proxy = proxy

adopt-files =
    { $count ->
        [one] 1 file
       *[other] { $count } files
    }, { $size } verified; this node now holds them for others
warning-erasure_limits = once withdrawn, no node that learns of it shows the entry, and every running node deletes it within a day. A node that is switched off or has no connection keeps it until it learns of the withdrawal. Adopters are asked to delete the files that they adopted. This does not reach backups, exports, or folders that people saved files to. The slug and the version number stay public.
withdrawal-blocked = blocked
adoption-title = { $title } in { $adopter }
adoption-summary =
    { $stage ->
        [interest] { $adopter } is interested in { $title } from { $provider }.
        [introduction] { $adopter } is introducing { $title } from { $provider }.
        [ended] { $adopter } does not use { $title } from { $provider } any more.
       *[other] { $adopter } uses { $title } from { $provider }.
    }
adopt-next = Next: kreisnetz adoptions
file-written = { $path }, { $size }: verified and written to { $to }
file-next = Next: kreisnetz adopt { $ref }
file-would-held = { $path }, { $size }: here already.
file-would-fetch = { $path }, { $size }, of which { $missing } to fetch from { $holders }.
adopt-would-held =
    { $count ->
        [one] 1 file
       *[other] { $count } files
    }, { $size }: here already.
adopt-would-fetch =
    { $count ->
        [one] 1 file
       *[other] { $count } files
    }, { $size }: would fetch { $missing }, from: { $holders }
adopt-note = Note
adopt-offered = Offered
adopt-offered-what = version { $version }; its files are not fetched
publish-profile-contact = Public contact (from your profile): { $contact }
warning-product_ignored = { $where } is an entry of the network; --title and --vendor apply only to products without an entry and were not used
error-missing_input-product_title = the name of the product at { $ref } is missing
hint-missing_input-product_title = give it: kreisnetz adopt { $ref } --title NAME
error-missing_input-product_source = a name alone does not identify a product
hint-missing_input-product_source = give its website or its vendor: kreisnetz adopt URL --title NAME, or --vendor VENDOR
error-usage-product_url = "{ $value }" is not a web address such as https://vendor.example/product
warning-product_similar = your county has already stated a similar use: { $where }. If you mean the same product, change that one instead: kreisnetz adopt { $where }
warning-product_known = Do you mean a solution that others already list? See: kreisnetz show { $where }. To record that one instead: kreisnetz adopt { $where }
warning-task_suggested = What is it for? If this task fits, add: --task { $where }
warning-task_missing = What is it for? Add --task, so that others find it. The tasks: kreisnetz help tasks
warning-other_matches = A product has this name too: { $where }
error-usage-product_ambiguous = your county uses several products that match; name one of them: { $refs }
error-usage-product_version = a product without an entry has no versions and no files; leave out { $flag }
error-usage-document = "{ $value }" is not a published asset of your county with files; publish the papers as an asset first
publisher-id = Id
publisher-digits = Digits
publisher-path = Admitted
publisher-rival = Rival
publisher-heads = Heads
publisher-heads-more = { $count } older: --json
publisher-conflict = { $name } signed two catalogs with the number { $seq }. Its machine was restored or cloned, or its key was stolen. The higher head counts.
publisher-conflict-lower = Lower head
publisher-conflict-higher = Higher head
head-first = first
head-linked = linked
head-gap = gap
head-oldest = oldest held
adoptions-none = This county has adopted nothing yet.
adoptions-next-none = Next: kreisnetz search WORD · kreisnetz publish software.xlsx
adoptions-count =
    { $count ->
        [one] 1 adoption
       *[other] { $count } adoptions
    }, { $newer } with another version at the publisher
adoptions-next = Next: kreisnetz show { $ref }

publish-nothing-ever = Nothing to publish; the catalog of { $name } has no entries yet.
publish-nothing = Nothing to publish; the catalog of { $name } stays at seq { $before }.
publish-would-first = Would publish the catalog of { $name }, seq { $after } (the first):
publish-would = Would publish the catalog of { $name }, seq { $after } (now { $before }):
publish-done-first = Published the catalog of { $name }, seq { $after } (the first):
publish-done = Published the catalog of { $name }, seq { $after } (before { $before }):
publish-add = new
publish-change = changed
publish-withdraw = withdrawn
publish-held =
    Held by { $count ->
        [one] 1 other node
       *[other] { $count } other nodes
    }: { $names }
publish-not-held = No other node is known to hold this yet. Keep the node running; it passes the change on.
acknowledge-nothing = There is nothing to acknowledge.
acknowledge-plan = Acknowledge these heads only if somebody restored or cloned this machine. The foreign changes then stay published, and the catalog from before them is no longer kept. If nobody did, the signing key is stolen: run `kreisnetz recover --stolen` instead.
acknowledge-done = Acknowledged.
publish-files-held =
    { $count ->
        [0] Only this node has the files of { $slug } so far. Leave it running until others have fetched them.
        [one] 1 other node has the files of { $slug }, too.
       *[other] { $count } other nodes have the files of { $slug }, too.
    }
publish-files =
    { $count ->
        [one] With { $slug } comes 1 file, which everybody can read:
       *[other] With { $slug } come { $count } files, which everybody can read:
    }
publish-files-more = … and { $count } more, all of them with: --dry-run --json
publish-files-folder =
    { $folder }  { $count ->
        [one] 1 file
       *[other] { $count } files
    }, { $size }

init-keys = Keys made; check digits { $digits }
init-network = Network "{ $name }", check digits of its charter: { $digits }
init-not-admitted = Not admitted yet. Search and adopt work; other counties find your catalog once you are admitted
init-would = Would make keys and settings for { $publisher }:
init-home = Home
init-sheet = Recovery sheet
init-print = Print the recovery sheet, put it in the safe, and delete the file. It controls who can publish in your name, and it cannot be regenerated
init-signs = Once you have published something, this node signs two things by itself: where others reach it, whenever that changes, and the unchanged catalog once a week
init-next = Next: { $commands }

version-plain = kreisnetz { $version } ({ $target }), format { $format }, counties as of { $counties }, { $licence }
version-revision = kreisnetz { $version } ({ $revision }, { $target }), format { $format }, counties as of { $counties }, { $licence }
origin-default = built in

warning-unknown_kind = { $where }: a kind that this version does not know
warning-newer_version = { $where }: needs a newer version of kreisnetz, and is left out of searches
warning-field_hidden = { $where }: this field is invalid and is not shown
warning-entry_broken = { $where }: breaks a rule of its kind
warning-entry_broken-why = { $ref } breaks a rule of its kind, { $field }: { $why }

not-stated = not stated
freshness-recalled = recalled

compare-population = Population
compare-density = Per km²
compare-land = Land
compare-programmes = Programmes
compare-services = Services
compare-assets = Assets
compare-adopted = Adopted
compare-adopted_by = Adopted by
compare-topics = Field
compare-kind = Kind
compare-type = Type
compare-state = State
compare-licence = Licence
compare-standards = Standards
compare-updated = Updated
compare-evaluations = Evaluators
compare-same = Also by
compare-feedback = Feedback, 1 to 5
compare_equal =
    { $count ->
        [one] 1 more row is equal.
       *[other] { $count } more rows are equal.
    }

inbox-none =
    Nothing new.{ $read ->
        [0] {""}
        [one] {" "}1 message was read.
       *[other] {" "}{ $read } messages were read.
    }
inbox-count =
    { $unread ->
        [one] 1 message is unread
       *[other] { $unread } messages are unread
    }
inbox-next = Next: { $command }
inbox-held-back =
    { $count ->
        [one] One more message from { $name } is
       *[other] { $count } more messages from { $name } are
    } held back until these are read in the inbox.
inbox-read = Read: kreisnetz inbox read { $id }
inbox-confirm-how = Is { $ref } still in operation here? Confirm that once a year: kreisnetz adopt { $ref }
inbox-what-recall = RECALLED
inbox-what-refused = not searched
inbox-what-withdrawn = withdrawn
inbox-what-confirm_due = confirmation due
inbox-what-new_version = new version
inbox-about-own = for { $ref }
inbox-what-adoption = adoption
inbox-what-report = report
inbox-what-offer = offer of help
inbox-what-request = question
inbox-what-answer = answer

warning-false_checksum = the list of files has an incorrect checksum; the files are refused
warning-files_not_listed = the list of files could not be fetched: { $where }
warning-inbox_full = only the { $where } most urgent messages are included
warning-recalled = { $where } was RECALLED by its publisher: stop using it until you have asked the publisher
warning-index_rebuilding = the search index is being rebuilt; some entries are not found yet

show-recalled = RECALLED by its publisher. This is the version that this county adopted. Ask its publisher before you continue.
show-diff =
    Changed since the version that was adopted: { $count ->
        [one] 1 field
       *[other] { $count } fields
    }
show-diff-none = Nothing has changed since the version that was adopted.

status-current = Current
status-current-on =
    { $count ->
        [0] not confirmed by another node yet
        [one] on 1 other node
       *[other] on { $count } other nodes
    }

adopt-licence = Licence
adopt-needs = Needs
compare-period = Period
compare-funder = Funder
compare-target = Target
compare-projects = Projects
yes = yes
no = no
edit-kept = Your text is kept. To publish it later: kreisnetz publish { $path }
edit-again = Edit it again? [Y/n]
publish-what = Name what to publish, such as: kreisnetz publish konzept.pdf. To write an entry: kreisnetz new KIND
publish-next-alone = Next: kreisnetz web · kreisnetz export site FOLDER · kreisnetz invite
