adopt-files =
    { $count ->
        [one] 1 Datei
       *[other] { $count } Dateien
    }, { $size } geprüft; dieser Knoten hält sie nun auch bereit
adopt-files-local =
    { $count ->
        [one] 1 Datei
       *[other] { $count } Dateien
    }, { $size } geprüft und auf diesem Rechner gespeichert
adopt-go-on = Diese Angaben zur Nachnutzung werden im Namen Ihres Kreises veröffentlicht. Signieren? [j/N]
adopt-licence = Lizenz
adopt-needs = Voraussetzungen
adopt-next = Weiter: kreisnetz nachnutzungen
adopt-offered = Angebot
adopt-offered-what = Version { $version }; ihre Dateien werden nicht geladen
adopt-recorded = Version { $version } auf diesem Rechner vermerkt; nichts wurde veröffentlicht
adopt-saved = Im Ordner { $to } abgelegt
adopt-version = Version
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
