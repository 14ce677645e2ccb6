sheet-ags = Official key
sheet-costs = Costs in detail
sheet-data =
    The data below is public. "kreisnetz recover --sheet FILE" reads it. If you
    have only the paper and no backup, first run "kreisnetz connect INVITATION"
    with an invitation from any member.
sheet-days = Person days
sheet-facts =
    { $name }
    Check digits: { $digits }
    Id: { $id }
    Network: { $network }
    Created: { $day }
sheet-latest = Latest version
sheet-match = Match
sheet-match-exact = hit
sheet-match-related = related
sheet-no-charter =
    The data below is public. "kreisnetz recover --sheet FILE" reads it. You also
    need the charter of your network: restore a backup, or first run
    "kreisnetz connect INVITATION" with an invitation from any member.
sheet-once = One-off (€)
sheet-once-highest = One-off up to (€)
sheet-once-lowest = One-off from (€)
sheet-per-inhabitant = Per inhabitant a year (€)
sheet-purpose =
    This is your recovery key. Whoever has it can publish in your name. Print this
    sheet, put it in the safe, and delete the file. The key is stored nowhere else
    and never expires. If it is lost or stolen, you need a new identity.
sheet-purpose-shared =
    This is one of { $count } recovery keys. Whoever has { $needed } of them can publish in your name.
    Print this sheet, keep it apart from the others, and delete the file. The key is
    stored nowhere else and never expires. You need a new identity if you have fewer
    than { $needed } left, or if somebody else gets { $needed }.
sheet-register-covers = Price covers
sheet-register-model = Operating model
sheet-register-name = Name
sheet-register-once = Cost once in EUR gross
sheet-register-procurement = Procurement
sheet-register-provider = Provider
sheet-register-stage = Status
sheet-register-tasks = Task
sheet-register-vendor = Vendor
sheet-register-yearly = Cost per year in EUR gross
sheet-screen =
    This is your recovery key. Copy this page by hand and put it in the safe.
    It is stored nowhere and cannot be shown again. If the machine is lost or
    broken into, you need it and the charter for: kreisnetz recover

    For a printed sheet that includes the charter, press Ctrl-C and add
    --sheet FILE.html to the command
sheet-title =
    kreisnetz recovery sheet{ $count ->
        [one] {""}
       *[other] {" "}{ $number } of { $count } (a recovery needs { $needed })
    }
sheet-use =
    If the machine is lost or broken into, or a disk or image has left your control:
    install kreisnetz on a clean machine and run "kreisnetz recover". Type in the
    key; case does not matter. Check the name, the check digits and the list of
    entries, confirm, and start the node. Help: kreisnetz help recovery
sheet-users = Counties using it
sheet-year = Cost a year (€)
sheet-year-highest = A year up to (€)
sheet-year-lowest = A year from (€)
