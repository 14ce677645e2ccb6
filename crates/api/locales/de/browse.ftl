# `liste`, die Übersicht eines Kreises in `zeige` und Tipps zu Befehlen anderer Programme.

list-summary =
    { $entries ->
        [one] { $entries } Eintrag
       *[other] { $entries } Einträge
    } in { $catalogs ->
        [one] { $catalogs } Katalog
       *[other] { $catalogs } Katalogen
    }, ohne Nutzungsmeldungen, Kreisprofile und Abgelaufenes
list-topics = Handlungsfelder
list-most-used = Am häufigsten genutzt
list-newest = Neueste
list-offers = Bietet an ({ $count })
list-uses = Nutzt oder plant die Nutzung ({ $count })
list-none = Keine Einträge.
list-no-members = Keine Mitglieder.
list-shown = { $shown } von { $total } angezeigt; weitere mit --limit N oder --offset N
list-shown-county = { $shown } von { $total } angezeigt; die übrigen nennt kreisnetz liste mit --publisher oder --adopted-by
list-neighbours = { $county }: nächstgelegene Mitglieder, von Mitte zu Mitte
list-column-topic = Handlungsfeld
list-column-name = Name
list-column-land = Land
list-column-distance = km
list-next-views = kreisnetz liste alle (oder aufgaben, andere, kreise, neueste, meistgenutzt)
list-next-topic = kreisnetz liste { $name }
list-next-show = kreisnetz zeige { $name }
list-next-profile = kreisnetz zeige { $name }/county
list-next-all = kreisnetz zeige { $name } --all
show-also-county = „{ $name }“ ist auch ein Herausgeber: kreisnetz zeige { $county }/
show-also-entry = „{ $name }“ ist auch ein Eintrag: kreisnetz zeige { $ref }

error-usage-list = Eine Liste „{ $value }“ gibt es nicht
hint-usage-list =
    möglich sind themen, kreise, nachbarn, aufgaben, andere, neueste, meistgenutzt, alle oder der Name eines Handlungsfelds, einer Art oder eines Kreises
    danach suchen: kreisnetz suche { $words }
error-missing_input-neighbours = Dieser Datenordner gehört zu keinem Kreis; für „nachbarn“ fehlt daher der Kreis
hint-missing_input-neighbours = nennen Sie ihn, etwa: kreisnetz liste nachbarn uelzen
error-usage-page_url = Diese Adresse ist nicht die Seite eines Eintrags: { $value }
hint-usage-page_url = die Seite eines Eintrags endet auf /entries/KREIS/NAME; die Kataloge einer öffentlichen Seite lesen: kreisnetz verbinden ADRESSE
error-usage-editor = Der Editor wurde mit einem Fehler beendet oder ist nicht installiert
hint-usage-editor = setzen Sie EDITOR, oder öffnen Sie die Datei selbst: { $path }

hint-unknown_command-use = verwenden Sie: kreisnetz { $instead }
hint-unknown_command-start =
    den Knoten im Vordergrund starten: kreisnetz starten
    mit dem Paket: sudo systemctl start kreisnetz
    den Katalog im Browser öffnen: kreisnetz seite
hint-unknown_command-stop =
    mit dem Paket: sudo systemctl stop kreisnetz
    Strg+C beendet einen Knoten im Vordergrund
hint-unknown_command-restart =
    mit dem Paket: sudo systemctl restart kreisnetz
    sonst Strg+C und erneut kreisnetz starten
hint-unknown_command-join =
    die Kataloge lesen, ohne Konto: kreisnetz verbinden EINLADUNG
    mit Ihrem Kreis beitreten und veröffentlichen: kreisnetz einrichten
hint-unknown_command-leave =
    eine Anmeldung gibt es nicht; den Knoten anhalten: sudo systemctl stop kreisnetz
    einen eigenen Eintrag entfernen: kreisnetz zurückziehen NAME
    mit Ihrem Kreis aus dem Netz austreten: kreisnetz austreten
hint-unknown_command-update =
    die Kataloge aktualisieren: kreisnetz abgleichen
    zur neuen Version eines Eintrags wechseln: kreisnetz nachnutzen EINTRAG --update
    Änderungen am eigenen Eintrag: kreisnetz bearbeiten NAME
hint-unknown_command-upgrade =
    neuere Versionen Ihrer Nachnutzungen: kreisnetz nachnutzungen --newer
    zu einer davon wechseln: kreisnetz nachnutzen EINTRAG --update
    das Programm selbst aktualisiert Ihre Paketverwaltung
hint-unknown_command-fetch =
    die Kataloge erstmals abrufen: kreisnetz verbinden EINLADUNG
    die Dateien eines Eintrags speichern: kreisnetz herunterladen EINTRAG
hint-unknown_command-install =
    die Dateien eines Eintrags speichern: kreisnetz herunterladen EINTRAG
    die Nachnutzung durch Ihren Kreis melden: kreisnetz nachnutzen EINTRAG
hint-unknown_command-create =
    einen Eintrag anlegen: kreisnetz neu ART
    einen Eintrag ändern: kreisnetz bearbeiten NAME
    Dateien oder eine Tabelle veröffentlichen: kreisnetz veröffentlichen DATEI
hint-unknown_command-push =
    Dateien oder eine Tabelle signieren und veröffentlichen: kreisnetz veröffentlichen DATEI
    einen Eintrag anlegen: kreisnetz neu ART
hint-unknown_command-remove =
    einen eigenen Eintrag zurückziehen: kreisnetz zurückziehen NAME
    eine Nachnutzung beenden: kreisnetz nachnutzen EINTRAG --stage beendet
hint-unknown_command-log =
    die letzten Änderungen in den Katalogen: kreisnetz liste neueste
    die Versionen eines Eintrags: kreisnetz zeige EINTRAG --versions
    das Protokoll des Knotens, mit dem Paket: journalctl -u kreisnetz
hint-unknown_command-diff =
    zwei Einträge nebeneinander: kreisnetz vergleiche EINTRAG EINTRAG
    was ein Kreis anbietet und nutzt: kreisnetz zeige KREIS
    was ähnliche Kreise nutzen: kreisnetz liste andere
    Änderungen seit Ihrer Nachnutzung: kreisnetz zeige EINTRAG --diff
    Ihre unveröffentlichten Änderungen: kreisnetz veröffentlichen --dry-run
hint-unknown_command-approve =
    wer auf Aufnahme wartet: kreisnetz aufnahme
    für einen Kreis bürgen: kreisnetz bürgen KREIS
hint-unknown_command-restore =
    aus einer Sicherung: kreisnetz sicherung zurückspielen DATEI
    nach Verlust oder Diebstahl des Schlüssels: kreisnetz wiederherstellen
hint-unknown_command-check =
    den Knoten prüfen: kreisnetz diagnose
    Ihre Dateien prüfen: kreisnetz veröffentlichen DATEI --dry-run
    ein Bündel prüfen: kreisnetz importieren DATEI --dry-run
hint-unknown_command-follow =
    die letzten Änderungen in den Katalogen: kreisnetz liste neueste
    für Nachrichten zu einem Eintrag Interesse bekunden: kreisnetz nachnutzen EINTRAG
hint-unknown_command-contact = der Eintrag nennt die zuständige Stelle: kreisnetz zeige EINTRAG
hint-unknown_command-rate = Erfahrungen veröffentlichen Sie als Evaluation: kreisnetz neu Bericht

help-command-list =
    kreisnetz liste [WAS]: in den Katalogen stöbern; ohne WAS eine Übersicht

      themen               die Handlungsfelder mit der Zahl ihrer Einträge
      kreise               alle Mitglieder
      nachbarn [KREIS]     die Mitglieder in der Nähe Ihres Kreises oder von KREIS
      aufgaben             die Aufgaben, zu denen etwas eingetragen ist
      andere [KREIS]       was ähnliche Kreise haben, Ihrer aber nicht
      neueste              zuletzt angelegte oder geänderte Einträge
      meistgenutzt         Einträge, die die meisten Kreise nutzen
      alle                 alle Einträge
      FELD, ART            die Einträge dazu, etwa Verkehr oder Dienste
      KREIS                was er anbietet und nutzt

    Mit den Optionen der Suche grenzen Sie eine Liste ein:
      --kind --topic --land --licence --publisher --adopted-by --min-adopters
      --has --where --since --all --sort --limit --offset -o DATEI

help-topic-all =
    Alle Befehle, mit deutschem und englischem Namen

    Finden
      verbinden, connect             die Kataloge erstmals abrufen
      abgleichen, sync               die Kataloge aktualisieren
      liste, list                    in den Katalogen stöbern
      suche, search                  alle Einträge durchsuchen
      zeige, show                    einen Eintrag oder einen Kreis anzeigen
      vergleiche, compare            Einträge gegenüberstellen
      vorlage, paper                 eine Beschlussvorlage für den Kreistag
      herunterladen, download        die Dateien eines Eintrags speichern
      seite, web                     die Seiten für den Browser
    Nachnutzen
      nachnutzen, adopt              die Nachnutzung durch Ihren Kreis melden
      nachnutzungen, adoptions       Ihre Nachnutzungen
      posteingang, inbox             Neues für Ihren Kreis
    Veröffentlichen
      einrichten, init               mit Ihrem Kreis beitreten
      veröffentlichen, publish       Dateien oder eine Tabelle veröffentlichen
      neu, new · bearbeiten, edit    einen Eintrag anlegen · ändern
      zurückziehen, withdraw         Einträge zurückziehen
      rückgängig, undo               die letzte Veröffentlichung zurücknehmen
      rückruf, recall                vor Versionen eines Eintrags warnen
    Mitglieder
      einladen, invite               eine Einladung erstellen
      aufnahme, pending              wer auf Aufnahme wartet
      bürgen, vouch                  für einen Kreis bürgen
      vertrauen, trust               Prüfziffern und lokale Regeln
      satzung, charter               Treuhänder und Sperren des Netzes
    Für die IT
      run · status · doctor · peers · config · backup · recover · leave
      acknowledge · export · import · version · completions · man · help

    Mehr: kreisnetz hilfe BEFEHL, auch zu Fehlern oder zu flags, environment,
    tasks, exit-codes, formats, accessibility, admission, reachability, recovery
man-topic-all = ALLE BEFEHLE
first-step = Veröffentlichen Sie ein erstes Dokument, samt Startbestand: kreisnetz veröffentlichen konzept.pdf --starter
