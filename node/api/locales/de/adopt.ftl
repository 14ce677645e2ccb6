adopt-ahead = Sie behalten die { $version }, weil die angebotene { $offered } nicht neuer ist.
adopt-earlier = Weiterhin als vorhanden vermerkt: { $version }
adopt-earlier-warned = Für { $version } bleibt die Warnung offen
adopt-files =
    { $count ->
        [one] 1 Datei
       *[other] { $count } Dateien
    }, { $size } geprüft und auf diesem Rechner gespeichert
adopt-go-on = Diese Angaben zur Nachnutzung werden im Namen Ihres Kreises veröffentlicht. Signieren? [j/n]
adopt-is-gone = Bei Ihnen ist außerdem { $version } vermerkt. Ist sie bereits überall entfernt? [j/N]
adopt-licence = Lizenz
adopt-needs = Voraussetzungen
adopt-next = Weiter: <cmd>{ $kreisnetz } nachnutzungen</cmd>
adopt-not-saved = Es wurde kein Ordner angelegt. Dafür: <cmd>{ $kreisnetz } herunterladen { QUOTE($ref) }</cmd>
adopt-published = { $name } ist jetzt für Ihren Kreis gemeldet: { $stage }
adopt-record-go-on = Diese Version auf diesem Rechner vermerken? [j/n]
adopt-recorded = { $version } auf diesem Rechner vermerkt; nichts wurde veröffentlicht
adopt-resolve = Sobald Sie diese Version nicht mehr haben: <cmd>{ $kreisnetz } erledigen { QUOTE($release) } --gone</cmd>
adopt-saved = Im Ordner { $to } abgelegt
adopt-unchanged = { $name } ist bereits für Ihren Kreis gemeldet: { $stage }. Nichts wurde veröffentlicht
adopt-version = Version
adopt-version-dated = vom { $day }
adopt-version-private = bleibt auf diesem Rechner und in seinen Sicherungen
adopt-would-fetch =
    { $count ->
        [one] 1 Datei
       *[other] { $count } Dateien
    }, { $size }: höchstens { $missing } noch zu laden von { $holders }
adopt-would-held =
    { $count ->
        [one] 1 Datei
       *[other] { $count } Dateien
    }, { $size }: bereits vorhanden.
