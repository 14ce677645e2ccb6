status-catalog = Katalog
status-charter = Satzung
status-charter-advice =
    { $charter }; { $count ->
        [3] empfohlen sind drei, damit keiner allein entscheidet und keiner unentbehrlich ist
       *[other] empfohlen sind fünf Treuhänder aus drei Ländern
    }
status-charter-version = Fassung { $version }, Treuhänder: { $trustees }
status-county = Kreis
status-current = Zugestellt
status-current-on =
    { $count ->
        [0] noch von keinem anderen Knoten bestätigt
        [one] an 1 anderen Knoten
       *[other] an { $count } andere Knoten
    }
status-explained = Erläuterung: { $commands }
status-files = Dateien
status-files-count =
    { $sets ->
        [one] 1 Version oder Anlage
       *[other] { $sets } Versionen und Anlagen
    } aufbewahrt, { $damaged } beschädigt, { $none } nicht erhältlich
status-fine =
    { $count ->
        [one] 1 Prüfung ist in Ordnung
       *[other] alle { $count } Prüfungen sind in Ordnung
    }
status-foreign = Anderswo signierte Stände
status-head =
    Stand { $seq }, { $entries ->
        [one] 1 eigener Eintrag
       *[other] { $entries } eigene Einträge
    }, signiert am { $issued }
status-head-none = noch nichts veröffentlicht
status-health = Prüfungen
status-inbox = Posteingang
status-lapsed = Ehemalige
status-lapsed-names = ohne genug Bürgen, Einträge ausgeblendet: { $names }
status-members = Mitglieder
status-members-count = { $admitted } aufgenommen, { $pending } im Aufnahmeverfahren
status-members-trouble = { $admitted } aufgenommen, { $pending } im Aufnahmeverfahren, { $disputed } umstritten
status-network = Netz
status-peers = { $connected } Knoten verbunden
status-peers-cut-off = kein anderes Mitglied verbunden
status-peers-serverless = verbindet sich beim Veröffentlichen und Abgleichen
status-peers-stopped = nicht verbunden, da der Knoten nicht läuft
status-program = Programm
status-proposals = Vorschläge
status-proposals-waiting = { $count } noch nicht veröffentlicht
status-publishing = Veröffentlichen
status-publishing-reader = nur mit eigener Identität
status-reader = Lesezugang ohne eigene Identität
status-reader-program = kreisnetz { $version }
status-replica = Bestand
status-replica-never =
    { $entries ->
        [one] 1 Eintrag
       *[other] { $entries } Einträge
    } von { $publishers ->
        [one] 1 Herausgeber
       *[other] { $publishers } Herausgebern
    }, seit dem Start noch nicht abgeglichen
status-replica-reader = Einträge: { $entries }, Kataloge: { $publishers }
status-replica-reconciled =
    { $entries ->
        [one] 1 Eintrag
       *[other] { $entries } Einträge
    } von { $publishers ->
        [one] 1 Herausgeber
       *[other] { $publishers } Herausgebern
    }, abgeglichen { $ago }
status-serverless = kreisnetz { $version }, ohne Server
status-silent = Ohne Kontakt
status-silent-names =
    { $count ->
        [one] 1 Mitglied
       *[other] { $count } Mitglieder
    }, zuletzt: { $names }
status-sole-trustee = Aufnahme
status-sole-trustee-decides = { $name } kann allein Mitglieder aufnehmen und diejenigen ausschließen, für die sonst niemand bürgt
status-state = Status
status-state-degraded = eingeschränkt
status-state-not-ready = nicht bereit
status-state-ready = bereit
status-stopped = kreisnetz { $version }, läuft nicht
status-synced = Letzter Abgleich
status-synced-command = { $ago } (per Befehl)
status-synced-never = noch keiner
status-unread =
    { $count ->
        [one] 1 ungelesene Nachricht
       *[other] { $count } ungelesene Nachrichten
    }
status-up-days =
    kreisnetz { $version }, seit { $count ->
        [one] 1 Tag
       *[other] { $count } Tagen
    }
status-up-hours = kreisnetz { $version }, seit { $count } h
status-up-minutes = kreisnetz { $version }, seit { $count } min
status-up-seconds = kreisnetz { $version }, seit { $count } s
status-vouches = Bürgen
status-vouches-few = { $count }; empfohlen sind { $advised }: bitten Sie weitere Kreise um eine Bürgschaft
