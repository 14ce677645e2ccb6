### Messages whose first word has no file of its own.

according-to = { $text } (according to { $name })

acknowledge-done = Acknowledged.
acknowledge-go-on = Acknowledge them? [y/n]
acknowledge-nothing = There is nothing to acknowledge.
acknowledge-plan = Acknowledge these heads only if somebody restored or cloned this machine. The foreign changes then stay published, and the catalog from before them is no longer kept. If nobody did, the signing key is stolen: run `<cmd>{ $kreisnetz } recover --stolen</cmd>` instead.

admission-admitted = admitted
admission-blocked = blocked
admission-disputed = AGS disputed
admission-founding = by charter
admission-pending = pending
admission-self = own

adoption-summary-ended = { $adopter } has stopped considering or using { $title } from { $provider }.
adoption-summary-interest = { $adopter } is interested in { $title } from { $provider }.
adoption-summary-introduction = { $adopter } is introducing { $title } from { $provider }.
adoption-summary-operation = { $adopter } uses { $title } from { $provider }.
adoption-title = { $title } in { $adopter }

adoptions-count =
    { $count ->
        [one] 1 adoption
       *[other] { $count } adoptions
    }{ $ended ->
        [0] {""}
       *[other] {" "}and { $ended } ended
    }{ $newer ->
        [0] {""}
       *[other] , { $newer } with another version at the publisher
    }.
adoptions-next-none = Next: <cmd>{ $kreisnetz } search WORD</cmd>
adoptions-none = No adoption was found.

adoptions-services = Also in use, because your services run on it: { $names }
ago-days =
    { $count ->
        [one] { $count } day ago
       *[other] { $count } days ago
    }
ago-hours = { $count } h ago
ago-minutes = { $count } min ago
ago-months =
    { $count ->
        [one] { $count } month ago
       *[other] { $count } months ago
    }
ago-seconds = { $count } s ago
ago-weeks =
    { $count ->
        [one] { $count } week ago
       *[other] { $count } weeks ago
    }
ago-years =
    { $count ->
        [one] { $count } year ago
       *[other] { $count } years ago
    }


badge-unfinished = unfinished

change-added = { $label } added: { $value }
change-file-label = A file is shown as
change-files = The files have changed.
change-item-file = File
change-item-node = Node
change-pictures = the pictures have changed

change-removed = { $label } removed: { $value }
choice-number = Your choice [1]:
choice-required = Your choice (required):
command-line = { $command }
# Localised name of a suggested command.
command-name = { $command }
compare_equal =
    { $count ->
        [one] 1 more row is equal.
       *[other] { $count } more rows are equal.
    }

compared-common = The same everywhere: { $facts }.
compared-counties =
    { $count ->
        [0] no county
        [one] 1 county
       *[other] { $count } counties
    }
compared-shortened = Shortened; --all shows every row.

config-effective = The value is { $value } ({ $origin }).
config-ignored = The node will not start until these settings are corrected or removed.
config-no-backups = note: the folder { $folder } is missing or cannot be reached. Backups fail until that is corrected.
config-ok = The settings are valid.
config-set = { $key } is now { $value }. Undo: <cmd>{ $kreisnetz } config { $undo }</cmd>
config-set-but = note: the node will not start with these settings: { $why }
config-set-restart = To apply it, restart the node; as a service: <cmd>sudo systemctl restart { $service_unit }</cmd>
config-unpublishable = note: { $address } will not be published. network.external needs a public host name, a public IP address or one in network.private_ranges, and port 443 or a port from 1024. https:// needs a host name.
config-unset = Removed { $key } from { $file }.
config-unset-absent = { $key } is not set in { $file }. Nothing was changed.
config-would-set = Would set { $key } to { $value } (now { $before }). Nothing was written.

config-would-unset = Would remove { $key } from { $file }. Nothing was written.
connect-blocks-end = Blocks that would end
connect-blocks-repeat = If they must stay, the trustees of the other charter first repeat them on one of their nodes:
connect-compare = The charter is only as trustworthy as the page or file it came from. To be sure, compare the check digits with a member.
connect-counts =
    { $catalogs ->
        [one] 1 catalog
       *[other] { $catalogs } catalogs
    } with { $entries ->
        [one] 1 entry
       *[other] { $entries } entries
    }
connect-digits = Check digits of the charter: { $digits }
connect-done = Network "{ $network }": { $counts }, signatures verified
connect-next = Next: <cmd>{ $kreisnetz } search WORD</cmd> · <cmd>{ $kreisnetz } list</cmd> · <cmd>{ $kreisnetz } web</cmd>
connect-next-init = Next, unless you are a member there already, ask for vouches: <cmd>{ $kreisnetz } init</cmd>
connect-other-charter = This folder follows the charter of "{ $own }" (version { $own_version }, digits { $own_digits }). What you entered leads to another one: "{ $new }" (version { $new_version }, digits { $new_digits }).
connect-private = The invitation names internal addresses, which Kreisnetz does not normally connect to. These are now allowed: { $ranges } (setting network.private_ranges)
connect-replace = Your identity and your entries stay. If in doubt, call a trustee and compare the digits. Follow the other charter? [y/n]
connect-would = Found the network "{ $network }"; nothing was stored

counts-blocked = no: the identity is blocked
counts-mismatch = no: the identity has another key
counts-not_eligible = no: not yours to give
counts-over_limit = no: over the limit
counts-unknown = not yet: identity not known here
counts-yes = yes

course-on = { $stage } on { $day }
course-reused = reused
course-running = in { $stage } since { $day }
course-since = { $stage } since { $day }
document-again = The questions about { $name } again. Enter keeps each answer.

document-commits = This release has no notes. These are the commits since the last one:
document-commits-take = Publish this list as the release notes? [y/N]
document-date = Date of the document, such as 31.01.2026, or press Enter for none:
document-date-again = Date of the document, or - for none [{ $default }]:
document-description = Description, or - for none [as above]:
document-description-suggested = This description is made from the document's headings:
document-licence = What may others do with it? Choose, or type the SPDX name of a licence.
document-licence-again = The files that name the licence have changed, are missing, or could not be compared. The licence so far: { $before }
document-licence-only = { $value } (only this version of the licence)
document-licence-or-later = { $value } (also later versions of the licence)
document-new = A few questions about { $name }. Enter accepts each suggestion.
document-pages =
    { $count ->
        [one] 1 page
       *[other] { $count } pages
    }
document-replace = Is this a new version of one of your entries? You can also type its slug.
document-replace-entry = yes, it replaces { $title } ({ $slug })
document-replace-none = no, it is a new entry
document-repositories = Which is the public address of your repository? Choose, or type another one. - stands for none.
document-repository = Public address of the repository, or - for none [{ $default }]:
document-requirements = What does a county need to run it? Name the server, the database and other software, and the skills of the staff.
document-requirements-open = In German, or press Enter to leave it open:
document-requirements-stated = In German, or - for none [{ $default }]:
document-searchable = The text becomes searchable for everybody: its words are published as search words ({ $value } in all). A long text has room only for its most frequent nouns.
document-searchable-how = To list the search words, use --dry-run. To publish without them, use --searchable=no, or write searchable = false in the draft.
document-summary = Summary in German, or - for none [{ $default }]:
document-summary-foreign = It describes itself as: { $text }
document-summary-open = Summarise it in one German sentence, or press Enter for none:
document-summary-software = Summarise what the software does in one German sentence (required):
document-task = Which county task does it help with? Choose one, or type a German keyword to search for other tasks.
document-title = Title [{ $default }]:
document-titles = Choose a title, or type your own.
document-type = What is it?
document-type-line = What is it? [{ $default }]:
document-version = Version [{ $default }]:
document-versions = Which version is this commit? Choose one, or type your own.
document-versions-name = Which version is this? Choose one, or type your own.
document-words = The words of { $slug }:

download-done = Saved { $title } to { $to }: { $count ->
        [one] 1 file
       *[other] { $count } files
    }, { $size }, signed by { $name }
download-install = Install it and remove the affected version.
download-next = If you use it, tell the others: <cmd>{ $kreisnetz } adopt { QUOTE($ref) }</cmd>
download-next-update = Once you use this version: <cmd>{ $kreisnetz } adopt { QUOTE($ref) } --update</cmd>
download-package = Ready to install: { $path }
download-resolve = Then end the warning: <cmd>{ $kreisnetz } resolve { QUOTE($ref) } --gone</cmd>
download-start = Start with { $path }
export-done =
    { $file }: { $catalogs ->
        [one] 1 catalog
       *[other] { $catalogs } catalogs
    }, { $size }
export-next = Next: <cmd>{ $kreisnetz } import { QUOTE($file) }</cmd>
export-sha256 = SHA-256
export-skipped = without a catalog so far: { $names }
export-would =
    Would write { $file }: { $catalogs ->
        [one] 1 catalog
       *[other] { $catalogs } catalogs
    }, { $size }

failure-asked = { $summary }; asked: { $asked }
failure-code = [{ $slug }, exit { $exit }]
failure-example = for example: { $line }
failure-first = error: { $text }
failure-help = help: <cmd>kreisnetz help { $topic }</cmd>
failure-hint = hint: { $text }
failure-more = {"       "}{ $text }
failure-more-problems = … and { $count } more, which --json lists
failure-suggestions =
    { $count ->
        [one] did you mean { $refs }?
       *[other] did you mean one of these? { $refs }
    }

failure-unreached-list =
    { $summary }
    { $unreached }
file-next = Next: <cmd>{ $kreisnetz } adopt { QUOTE($ref) }</cmd>
file-saved = { $path }, { $size }: written to { $to }
file-would-fetch = { $path }, { $size }, of which { $missing } to fetch from { $holders }.
file-would-held = { $path }, { $size }: here already.
file-written = { $path }, { $size }: verified and written to { $to }

finding-by-maker = { $kind } by { $name }, which offers it
finding-limits = Limits: { $text }
finding-more =
    { $count ->
        [one] One more report from { $name } is
       *[other] { $count } more reports from { $name } are
    } not listed here.
finding-on-service = about the service "{ $title }"
finding-participants = { $count } people took part.
finding-period = Covers the time { $period }.

first-step = Share a first document, with the starter content: <cmd>{ $kreisnetz } publish konzept.pdf --starter</cmd>
found-address = Public host name of this machine, such as kreisnetz.kreis.example (empty if others cannot reach it):

freshness-current = current
freshness-expired = expired
freshness-left = left the network on { $day }
freshness-recalled = recalled
freshness-silent = publisher silent since { $day }
freshness-unchanged = unchanged since { $day }
freshness-withdrawn = withdrawn

greeting =
    Welcome to kreisnetz, where German counties share their digital solutions.

    Get the catalogs, with an invitation from any member:
    {"  "}<cmd>{ $kreisnetz } connect INVITATION</cmd>

    See what there is:
    {"  "}<cmd>{ $kreisnetz } list</cmd>

    Find a solution, in your own words:
    {"  "}<cmd>{ $kreisnetz } search volunteers</cmd>

    See what the first hit costs and who uses it:
    {"  "}<cmd>{ $kreisnetz } show 1</cmd>

    Offer a solution of your own:
    {"  "}<cmd>{ $kreisnetz } new asset</cmd>

    More commands: <cmd>kreisnetz help</cmd>
    Auf Deutsch: <cmd>kreisnetz --lang de</cmd>
handover-files-held = The files of { $slug } are held by: { $names }

head-first = first
head-gap = gap
head-linked = linked
head-oldest = oldest held

head-restarted = first after recovering or leaving
import-altered = the file was modified or damaged; the imported catalogs are still verified
import-cut_off = the file is cut off; copy it again and run the command again
import-done =
    { $stored ->
        [one] 1 catalog
       *[other] { $stored } catalogs
    } stored, { $held } held already
import-next = Next: the same command without --dry-run
import-nobody = unknown publisher
import-nothing =
    Nothing new: { $held ->
        [one] 1 catalog is
       *[other] { $held } catalogs are
    } held already
import-refused =
    { $count ->
        [one] 1 catalog was
       *[other] { $count } catalogs were
    } not taken:
import-would =
    Would store { $stored ->
        [one] 1 catalog
       *[other] { $stored } catalogs
    }, { $held } held already. Nothing was stored.

instant-day = { $day }, { $time }
instant-today = today, { $time }
instant-yesterday = yesterday, { $time }

invite-note = Send this line to anybody who wants to read the catalogs of "{ $network }". It contains no secret. They pass it to the command "connect", or to "init" to join with their county.

join-ask =
    { $count ->
        [0] No member can vouch for you at present.
        [one] Ask this member for a vouch:
       *[other] Ask these members for a vouch. You need three from two Länder, or more than half of the trustees; more are better:
    }
join-call = When a member calls, read out both rows of check digits. You can look them up at any time
join-mail-closing =
    Yours faithfully
    { $name }
    { $contact }
join-mail-request =
    Subject: Request for a vouch in the network "{ $network }": { $name }

    Dear colleagues,

    we would like to join the network "{ $network }" and ask for your vouch.
    With it you only confirm that this identity is really ours:

    Name: { $name }
    Check digits of the identity: { $digits }
    Check digits of the charter: { $charter }

    Anybody can forge an e-mail. Please call us on the number from our official
    website and compare the check digits with us. The following command shows
    them and asks before it signs. Copy all of its lines; with the Debian
    package, put sudo before it.
join-mail-to = To: { $addresses }
join-no-mailbox = mailbox: see its website
join-not-notified = its node was not reached; the e-mail is enough
join-notified = its node has your request
join-send = Send this e-mail. It is also in { $file }

lack-capacity = a free place: the network has its maximum number of members
lack-counties =
    { $missing ->
        [one] the vouch of 1 county
       *[other] the vouches of { $missing } counties
    } (has { $have }, needs { $need })
lack-laender =
    { $missing ->
        [one] a vouch from another Land
       *[other] vouches from { $missing } different Länder
    } (Länder so far: { $have }, needs { $need })
lack-trustees =
    or instead { $missing ->
        [one] the vouch of 1 trustee
       *[other] the vouches of { $missing } trustees
    } (has { $have }, needs { $need })

language-name =
    { $tag ->
        [de] German
        [en] English
        [fr] French
        [nl] Dutch
        [pl] Polish
       *[other] { $tag }
    }
lapsing =
    { $count ->
        [one] This ends the membership of 1 publisher, whose
       *[other] This ends the membership of { $count } publishers, whose
    } entries then leave every search:
lapsing-unknown = Who lapses as a result cannot be computed without the other catalogs. Check with <cmd>{ $kreisnetz } pending</cmd> once the node runs.
layout-names = 10
layout-see = See: { $command }

leave-done = You have left, and the keys are destroyed. Disable the service, and keep the recovery sheet: <cmd>{ $kreisnetz } recover</cmd> undoes this.
leave-go-on = This is your last publication. It is handed over to the other members, if there are any, and then the keys on this machine are destroyed. Leave? [y/n]
leave-title = { $name } leaves the network; its entries and vouches stay
licence-official = official work (§ 5 UrhG)

licence-proprietary = proprietary
licence-unstated = not stated; ask the publisher for the terms
like-closest = No member resembles { $county } in population and density. The closest are: { $names }.
like-nobody = No county that can be compared with { $county } has listed anything yet.
like-similar = These counties resemble { $county } in population and density: { $names }.

mark-error = error
mark-note = note
mark-warning = warning

mirror-mark = copied from { $source }, unverified
mirror-variant = as published by { $name }
money = €{ $amount }

next-answer = Add yours: <cmd>{ $kreisnetz } new --answer { QUOTE($ref) }</cmd>
next-details = Details: <cmd>{ $kreisnetz } show { QUOTE($ref) }</cmd>
next-download = Save it: <cmd>{ $kreisnetz } download { QUOTE($ref) }</cmd>
next-join = Report your interest: <cmd>{ $kreisnetz } adopt { QUOTE($ref) }</cmd>
next-publisher = More entries: <cmd>{ $kreisnetz } show { QUOTE($ref) }</cmd>
next-request = Ask the others: <cmd>{ $kreisnetz } new request --title { QUOTE($words) }</cmd>
next-request-task = Ask the others: <cmd>{ $kreisnetz } new request --task { QUOTE($id) } --title "…"</cmd>
next-similar = More like it: <cmd>{ $kreisnetz } show { QUOTE($ref) }</cmd>

next-topics = By topic: <cmd>{ $kreisnetz } list topics</cmd>
no = no
not-stated = not stated
nothing-written = Nothing was written. To do it, run the command without --dry-run.

offer-begins = With this, { $release } of { $slug } is on offer.
offer-changes = With this, { $release } of { $slug } is on offer instead of { $before }.
offer-none = There is no version of { $slug } on offer. Publish a new one, or choose one with: <cmd>{ $kreisnetz } edit { QUOTE($slug) }@VERSION --latest</cmd>
    .form = There is then no version of { $slug } on offer. To offer a corrected or an earlier one, upload its file again.
offer-stays = With this, { $release } of { $slug } stays on offer.
origin-by = { $kind } by { $name }
origin-default = built in
origin-listed-on = listed on { $day }
origin-released = released { $day }
origin-updated = as of { $day }

other-users = Other users: { $mailboxes }
other-users-none = No mailbox of another user is known.

others-choose = Compare for a county of your choice
others-column = Listed by
others-lead = They list something for the following tasks; { $county } lists nothing.
others-none = { $county } lists something for every task for which they do.
others-title = What others have

path-direct = direct
path-proxy = proxy

peer-backoff = retried later
peer-banned = banned
peer-dialling = dialling

peers-none = No other node is known yet. To invite a county: <cmd>{ $kreisnetz } invite</cmd>

peers-others = { $count ->
        [one] 1 other node has no address, or is not needed at present.
       *[other] { $count } other nodes have no address, or are not needed at present.
    }
period-between = from { $from } to { $until }
period-from = from { $from }
period-until = until { $until }

prompt = ? { $text }
prompt-yes-or-no = Please answer y or n.
provider-not_admitted = no longer a member
quotation = “{ $text }”

ratio-density-less = { $percent }% of the density
ratio-density-more = { $times } times the density
ratio-density-same = almost the same density
ratio-population-less = { $percent }% of the population
ratio-population-more = { $times } times the population
ratio-population-same = almost the same population

refused-bad_identity = its identity is invalid
refused-cut_off = the file ends in the middle of it
refused-encoding_invalid = its bytes are not in the permitted encoding
refused-hash_mismatch = its entries are not those that were signed
refused-internal = it could not be merged with your own catalog; the node's log says why
refused-network_mismatch = it belongs to another network
refused-not_admitted = its publisher is not admitted
refused-signature_invalid = the signature of its head is not its publisher's
refused-unknown_version = it needs a newer kreisnetz

report-about = This report has no keys, no passwords and no addresses of the county's network. What looked like one is replaced by (…) or (address).
report-checks = Checks
report-log = Log, the last { $count } lines
report-settings = Changed settings

resolve-gone = { $ref }: { $version } is recorded as removed
resolve-kept = { $ref }: { $version } stays in use; a further recall warns you again
resolve-nothing = There is no open warning by that name. A county's name stands only for warnings about blocks. To remove a version without a warning from the record, give REF@VERSION.
resolve-open = { $ref }: the warning about { $version } is still open
resolve-recorded = You will be warned of later recalls of { $ref }, { $version }.
resolve-would = Would resolve { $ref }, { $version }.
row-answer = { $files ->
        [0] answer
        [one] answer with 1 file
       *[other] answer with { $files } files
    }
row-by = by { $name }
row-county = county
row-entries = { $count ->
        [one] 1 entry
       *[other] { $count } entries
    }
row-joinable = service to join
row-link-only = { $type }, link only
row-partner = partner
row-task = task
row-topic = topic
row-unverified = unverified
row-used-by = used by { $count }
row-weak = weak match
service-status = { $state }: { $county }, connected nodes: { $peers }, entries: { $entries }

service-status-warning = { $line }; { $warning }
sign-error = error
sign-good = ok
sign-warning = warning

similar-uses = uses { $refs }
site-done = Wrote the site to { $folder }: { $files } files, { $size }
site-forgotten = The site in { $folder } is no longer checked. Its files were not deleted.
site-forgotten-unnamed = The site that an earlier version exported is no longer checked. Its files were not deleted.
site-next = Open index.html in that folder, or copy the folder to any web server. Export again after changes.

site-omitted = Because you have hidden an entry, the site's signed bundle omits its catalog, and those that need its vouches: { $names }. Their pages stay, but nobody who connects to the site alone gets them.
solution-issuer = Issued by: { $vendor }
solution-programme-results = { $count ->
        [one] 1 entry
       *[other] { $count } entries
    } from this programme
solution-used-by = used by { $names }
solution-used-there = used there
solution-vendor = Vendor: { $vendor }

sort-answer = answer
sort-joinable-service = service open to other counties
sourcing-free = free of charge
sourcing-joinable = open to other counties
sourcing-paid = paid
sourcing-provider = provider: { $name }

standing-blocked = blocked here by the local policy
standing-blocked_by_charter = blocked by the charter
standing-lapsed = no longer a member; its catalog is hidden, and stored for up to a year
standing-pending = not admitted
standing-replaced = no longer a member; another identity has taken its place
standing-unknown = vouched for; its identity is being requested

starter-programme = Developed as part of "{ $programme }".
sync-behind =
    { $missing ->
        [one] 1 newer catalog has
       *[other] { $missing } newer catalogs have
    } not arrived, { $updated } updated; you have { $counts }
sync-done =
    { $updated ->
        [0] Nothing new
        [one] 1 catalog updated
       *[other] { $updated } catalogs updated
    }; you have { $counts }

tasks-all = All tasks
tasks-empty-too = Also show tasks without entries
tasks-jump = Jump to a field of work
tasks-lead = Choose a task to see what can be reused, and what counties use for it.
tasks-title = Tasks

undo = Undo: { $command }

update-added = added
update-affected = Affected: { $folder }
update-ahead = { $folder } keeps { $version }. On offer is { $offered }, which is not newer.
update-changed = changed
update-closer = The folder is closer to { $closer }.
update-command = Update the folder: <cmd>{ $kreisnetz } update { QUOTE($folder) }</cmd>
update-compared = Files of { $release }: { $equal } equal, { $count } changed or missing.
update-conflict-added = { $path }: the release adds this file, but something of yours is in its way.
update-conflict-changed = { $path }: you have changed it, and the release changes this:
update-conflict-mode = { $path }: you have changed it. The release changes only its type, or whether it is executable.
update-conflict-more = Further lines, not shown: { $count }
update-conflict-removed = { $path }: you have changed it, and the release removes it.
update-conflict-uncompared = { $path }: both you and the release have changed it. It is binary, too large or out of reach, so no lines are shown.
update-declined = { $folder } keeps { $version }. You chose it while { $offered } was on offer.
update-done = { $folder } now holds { $ref }, { $after }
update-files = Files: { $added } added, { $changed } changed, { $removed } removed.
update-files-unknown = The files cannot be compared, because nobody reachable has both lists.
update-forget = Drop it from this list: <cmd>{ $kreisnetz } update { QUOTE($folder) } --forget</cmd>
update-forgotten = { $folder } is no longer listed. You are still warned of a recall of { $ref }, { $version }
update-from-dry-run = Nothing was written. Without --dry-run, the folder is recorded, and then updated if that is possible; --version names the version to go to.
update-from-go-on = Does { $folder } hold { $release }? [y/n]
update-go-on = Update the folder? [y/n]
update-holds = { $folder } still holds { $version }
update-is-current = { $folder } holds { $version }, which is the one on offer.
update-kept = { $path } stays as you have it, without the changes of the release
update-no-folder = no folder
update-no-offer = { $folder } keeps { $version }. Nothing is on offer.
update-no-way-back = This machine no longer has the files of { $before }. To be able to go back without the publisher, copy the folder first
update-none = No folder is recorded. This list has what you save with download or adopt --to.
update-plan = { $folder }: from { $before } to { $after }
update-release = { $version }, as its publisher describes it:
update-release-bare = { $version } has no notes.
update-removed = removed
update-restored = { $path } was deleted here, and is written anew
update-state-current = current
update-state-declined = offer declined
update-state-interrupted = update interrupted
update-state-missing = no longer exists
update-state-no-offer = nothing on offer
update-state-outdated = update available
update-state-unconfirmed = known only from a backup
update-take = To take it anyway: <cmd>{ $kreisnetz } update { QUOTE($folder) } --version { QUOTE($version) }</cmd>
update-versions = { $version }, on offer: { $offer }
update-warned = A warning about this version is open. Read it: <cmd>{ $kreisnetz } inbox</cmd>
update-would-finish = An update of { $folder } was interrupted. Without --dry-run, it is finished first.
use-ended =
    { $count ->
        [one] 1 county has
       *[other] { $count } counties have
    } stopped
use-nobody = none reported
use-none = no use reported by other counties
use-on-the-way =
    { $count ->
        [one] 1 county is
       *[other] { $count } counties are
    } considering or introducing it
use-running =
    { $count ->
        [one] 1 county uses it
       *[other] { $count } counties use it
    }

version-change = { $before } → { $after }
version-plain = kreisnetz { $version } ({ $target }), format { $format }, counties as of { $counties }, { $licence }
version-revision = kreisnetz { $version } ({ $revision }, { $target }), format { $format }, counties as of { $counties }, { $licence }

view-answers = { $count ->
        [0] No answer yet.
        [one] 1 answer.
       *[other] { $count } answers.
    }
view-copied = copied by { $name } from { $source }, unverified
view-deadline = Deadline
view-files-readme = with { $path }
view-link = Link
view-listed = listed { $day }
view-listed-by = listed by { $name }
view-member-founding = member by charter
view-member-vouched = member by vouches
view-more = { $count } more (--all)
view-needs = Needs
view-needs-unstated = not stated by the publisher
view-not-admitted = { $name } is not admitted to the network. Anybody can claim a name.
view-package = Package
view-plans = Plans
view-price = Price
view-readme = Read its README: <cmd>{ $kreisnetz } show { QUOTE($ref) } --readme</cmd>
view-related = Related
view-reports = { $count ->
        [one] 1 report.
       *[other] { $count } reports.
    }
view-reports-some = { $count } of { $total } reports (more: --all).
view-source = Source
view-successor = successor
view-terms = Terms
view-undated = undated, listed { $day }
view-until = until { $value }
view-upkeep = Upkeep
view-used-by = Used by
view-uses = Uses
withdraw-ask-copies = Erase these too? [y/n]
withdraw-ask-pictures = The logo and the screenshots of { $slug } may show the same data. Remove them too? [y/n]
withdraw-copy-entry = the entry { $slug }
withdraw-copy-release = { $release } of { $slug }
withdraw-go-on = The withdrawal will be public, and others keep their copies. Sign it? [y/n]
withdraw-rest = The data may still be public. To erase the rest: { $command }
withdrawal-blocked = blocked
yes = yes
