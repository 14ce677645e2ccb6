sheet-data =
    The data below is public. "<cmd>{ $kreisnetz } recover --sheet FILE</cmd>" reads it. If you
    have only the paper and no backup, first run "<cmd>{ $kreisnetz } connect INVITATION</cmd>"
    with an invitation from any member.
sheet-facts =
    { $name }
    Check digits: { $digits }
    Id: { $id }
    Network: { $network }
    Created: { $day }
sheet-no-charter =
    The data below is public. "<cmd>{ $kreisnetz } recover --sheet FILE</cmd>" reads it. You also
    need the charter of your network: restore a backup, or first run
    "<cmd>{ $kreisnetz } connect INVITATION</cmd>" with an invitation from any member.
sheet-purpose =
    This is your recovery key. Whoever has it can publish in your name. Print this
    sheet, put it in the safe, and delete the file. The key is stored nowhere else
    and never expires. If it is lost or stolen, you need a new identity.
sheet-purpose-shared =
    This is one of { $count } recovery keys. Whoever has { $needed } of them can publish in your name.
    Print this sheet, keep it apart from the others, and delete the file. The key is
    stored nowhere else and never expires. You need a new identity if you have fewer
    than { $needed } left, or if somebody else gets { $needed }.
sheet-screen =
    This is your recovery key. Copy this page by hand and put it in the safe.
    It is stored nowhere and cannot be shown again. If the machine is lost or
    broken into, you need it and the charter for: <cmd>{ $kreisnetz } recover</cmd>

    For a printed sheet that includes the charter, press Ctrl-C and add
    --sheet FILE.html to the command
sheet-title =
    kreisnetz recovery sheet{ $count ->
        [one] {""}
       *[other] {" "}{ $number } of { $count } (a recovery needs { $needed })
    }
sheet-use =
    If the machine is lost or broken into, or a disk or image has left your control:
    install kreisnetz on a clean machine and run "<cmd>{ $kreisnetz } recover</cmd>". Type in the
    key; case does not matter. Check the name, the check digits and the list of
    entries, confirm, and start the node. Help: <cmd>kreisnetz help recovery</cmd>
