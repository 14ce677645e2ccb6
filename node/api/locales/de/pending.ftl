pending-held = Mitglied mit diesem AGS
pending-hidden =
    { $count ->
        [one] 1 weitere Anfrage ist
       *[other] { $count } weitere Anfragen sind
    } ausgeblendet: <cmd>{ $kreisnetz } pending --all</cmd>
pending-lacks = Es fehlt
pending-next = Weiter: { $command }
pending-none = Kein Kreis wartet auf Aufnahme. Eine Einladung erhalten Sie mit: <cmd>{ $kreisnetz } einladen</cmd>
pending-rival = Eine andere Identität mit diesem AGS ist Mitglied. Eine Bürgschaft für diese kommt nur in Betracht, wenn der Kreis selbst sie Ihnen als seine neue Identität nennt.
pending-state = Zustand
pending-stopped = Hinweis: Der Knoten läuft nicht. Neue Anfragen und Bürgschaften sehen Sie nach: <cmd>{ $kreisnetz } sync</cmd>
pending-unnamed = eine Identität, die hier noch nicht bekannt ist
pending-voucher = Bürge
