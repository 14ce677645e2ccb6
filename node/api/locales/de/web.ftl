### The pages. In a page of text, each line is a paragraph, and "# " starts a heading.

web-action-all-clear = Entwarnung geben
web-action-all-users = Alle nutzenden Kreise ansehen
web-action-answer = Antworten
web-action-change = Ändern
web-action-close = Frage schließen
web-action-compare = Vergleichen
web-action-download = Herunterladen
web-action-files = Dateien
web-action-follow = Unsere Nutzung auf den Nachfolger übertragen
web-action-recall = Vor einem Fehler warnen (Rückruf)
web-action-release = Neue Version veröffentlichen
web-action-take-part = Interesse an Mitnutzung melden
web-action-update = Unsere Nutzung ändern oder beenden
web-action-use = Interesse oder Nutzung melden
web-action-withdraw = Aus dem Katalog zurückziehen

web-actions = Aktionen zu diesem Eintrag
web-adopters = Wer es einsetzt
web-adopters-caption = Die Angaben stammen von den Kreisen selbst.
web-all-values = Alle { $value } anzeigen
web-alone = Bisher nimmt kein anderer Kreis teil. Von der IT erhalten Sie eine Einladung, die Sie an einen Nachbarkreis weitergeben können.
web-archive-only = nur im ZIP-Archiv
web-ask = Kontakt
web-by = Herausgeber:
web-by-topic = Nach Handlungsfeld
web-card-from = Von { $value }
web-card-mirror = Aus einer öffentlichen Liste, ungeprüft
web-card-released = Erschienen
web-card-use = Im Einsatz
web-changes = Änderungen
web-check-digits = Prüfziffern
web-check-digits-use = zum telefonischen Abgleich unter der Rufnummer von der amtlichen Internetseite
web-command-adopt = <cmd>{ $kreisnetz } nachnutzen { QUOTE($value) }</cmd>
web-command-update = <cmd>{ $kreisnetz } nachnutzen { QUOTE($value) } --update</cmd>

web-compare = Vergleich
web-compare-add = Eintrag hinzufügen
web-compare-caption = Merkmale in Zeilen, Einträge in Spalten
web-compare-common = Bei allen gleich:
web-compare-group-costs = Gemeldete Kosten
web-compare-group-operation = Betrieb und Recht
web-compare-group-proof = Nutzung und Berichte
web-compare-group-purpose = Auf einen Blick
web-compare-most = die meisten
web-compare-picked = Auswahl vergleichen
web-compare-property = Merkmal
web-compare-source = { $ref }, signiert von { $name } am { $day }
web-compare-sources = Quellen

web-contribute = Beitragen
web-costs = Kosten
web-counties = Kreise

web-county = Kreis
web-county-also-ours = auch bei uns
web-county-compared = Im Vergleich
web-county-edit = Einträge ändern
web-county-edit-lead = Für eine neue Version, zum Zurückziehen oder zum Ändern unserer Nutzung öffnen Sie bitte die Seite des Eintrags.
web-county-from-others = Eingesetzte Software
web-county-key = Amtlicher Schlüssel
web-county-no-field = Ohne Angabe einer Aufgabe
web-county-offers = Weitere Einträge aus { $value }
web-county-planned = Was { $value } nutzen möchte
web-county-shares = Was { $value } teilt
web-county-similar = Ähnliche Kreise
web-county-similar-caption = Nach Einwohnern, Dichte und Land; die ähnlichsten zuerst.
web-county-uses = Was { $value } nutzt
web-county-uses-lead = Nach Handlungsfeld und nach eigener Angabe. Die Liste kann unvollständig sein.
web-county-vouchers = mit Bürgschaft von { $value }

web-density = je km²
web-details = Angaben

web-download-all = Alle Dateien anzeigen
web-download-archive = Alle Dateien als ZIP-Archiv herunterladen
web-download-asked = Angefragt bei: { $value }
web-download-back = Zurück zum Eintrag
web-download-text-empty = Möglicherweise nennt der Eintrag eine Internetseite oder einen Kontakt.
web-download-text-list = Dateien, die noch nicht im Haus sind, werden bei anderen Kreisen abgerufen. Das kann einen Moment dauern. Sie erhalten sie so, wie sie veröffentlicht wurden, ohne Virenprüfung.
web-download-text-recalled = Sie stehen deshalb hier nicht zum Herunterladen bereit. Den Grund finden Sie im Eintrag. Wenn Sie sie dennoch benötigen, wenden Sie sich bitte an die IT.
web-download-text-refused = Der Eintrag oder seine Dateien haben die Prüfung nicht bestanden. Bitte wenden Sie sich an den Herausgeber.
web-download-text-slow = Bitte laden Sie diese Seite neu. Die Übertragung wird dann fortgesetzt.
web-download-text-space = Sie sind zurzeit zu groß für einen Abruf über diese Seite. Bitte wenden Sie sich an die IT.
web-download-text-unreachable = Zurzeit antwortet kein Kreis, der sie gespeichert hat. Bitte versuchen Sie es später noch einmal.
web-download-title-empty = Zu { $value } gibt es keine Dateien
web-download-title-list = Dateien zu { $value }
web-download-title-recalled = Vor den Dateien zu { $value } wird gewarnt
web-download-title-refused = Die Dateien zu { $value } werden nicht herausgegeben
web-download-title-slow = Der Abruf der Dateien zu { $value } dauert länger
web-download-title-space = Für die Dateien zu { $value } fehlt Speicherplatz
web-download-title-unreachable = Die Dateien zu { $value } sind nicht erreichbar


web-error-erase = Bei anderen Kreisen können noch Kopien liegen. Enthält der Eintrag personenbezogene Daten oder muss er aus rechtlichen Gründen entfernt werden, ziehen Sie ihn mit diesem Grund erneut zurück.
web-error-erase-link = Eintrag löschen lassen
web-error-meant = Vielleicht suchen Sie
web-error-text-address = Die Adresse enthält eine unbekannte Angabe. Bitte suchen Sie noch einmal.
web-error-text-blocked = Über die Suche finden Sie möglicherweise einen Ersatz.
web-error-text-compare = Bitte wählen Sie zwei bis sechs Einträge derselben Art aus. Ihre Auswahl bleibt bei einer neuen Suche erhalten.
web-error-text-failed = Bitte versuchen Sie es in einer Minute noch einmal. Bleibt es dabei, wenden Sie sich an die IT.
web-error-text-missing = Möglicherweise ist die Adresse unvollständig oder veraltet. Bitte verwenden Sie die Suche.
web-error-text-query = Bitte beschränken Sie sich auf die wichtigsten Wörter.
web-error-text-withdrawn = Über die Suche finden Sie möglicherweise einen Ersatz.
web-error-title-address = Diese Auswahl gibt es nicht
web-error-title-blocked = Dieser Eintrag wurde gesperrt
web-error-title-compare = Was möchten Sie vergleichen?
web-error-title-failed = Die Seite lässt sich gerade nicht anzeigen
web-error-title-missing = Diese Seite gibt es nicht
web-error-title-query = Die Suchanfrage ist zu lang
web-error-title-withdrawn = Dieser Eintrag wurde zurückgezogen

web-everything = Alle
web-example-data = Kein Kreis hat dies veröffentlicht. Lösungen mit Preisen oder Berichten sind erfunden.
web-exported = Auszug vom { $value }. Spätere Änderungen und Rückrufe sind nicht enthalten.

web-facet-audience = Zielgruppe
web-facet-availability = Für andere Kreise
web-facet-kind = Art des Eintrags
web-facet-land = Land
web-facet-model = Betrieb
web-facet-proven = Nutzung
web-facet-publisher = Kreis
web-facet-region = Smarte.Land.Regionen
web-facet-task = Aufgabe
web-facet-topic = Handlungsfeld

web-facet-type = Art
web-figure-amount = höchstens je Vorhaben
web-figure-answer-by = letzter Tag für Antworten
web-figure-answers = { $value ->
        [0] Noch keine Antwort
        [one] 1 Antwort
       *[other] { $value } Antworten
    }
web-figure-counties =
    { $value ->
        [0] Kein Kreis
        [one] 1 Kreis
       *[other] { $value } Kreise
    }
web-figure-deadline = Antragsfrist
web-figure-deadline-past = Antragsfrist, abgelaufen
web-figure-entries = { $value ->
        [one] 1 Eintrag
       *[other] { $value } Einträge
    }
web-figure-funded = aus diesem Programm
web-figure-judged = aus der Praxis
web-figure-once = einmalig · { $value }
web-figure-planned = geplant oder in Einführung
web-figure-prices = { $value } Preise
web-figure-products = { $value ->
        [one] 1 Produkt
       *[other] { $value } Produkte
    }
web-figure-reported = als eingesetzt gemeldet
web-figure-reports =
    { $value ->
        [one] 1 Bericht
       *[other] { $value } Berichte
    }
web-figure-reusable = zum Nachnutzen
web-figure-reuse =
    { $value ->
        [one] nutzt das Dokument nach
       *[other] nutzen das Dokument nach
    }
web-figure-so-far = bisher eingegangen
web-figure-take-part =
    { $value ->
        [one] nutzt den Dienst mit
       *[other] nutzen den Dienst mit
    }
web-figure-use =
    { $value ->
        [0] hat
        [one] hat
       *[other] haben
    } die Lösung in Betrieb

web-figure-used = im Einsatz
web-figure-yearly = im Jahr · { $value }
web-figure-yearly-product = je Produkt im Jahr · { $value }
web-findings = Erfahrungen der Kreise
web-first-step = Bisher ist nichts veröffentlicht. Für den Anfang genügt ein Konzept, ein Leitfaden oder eine Vorlage, die anderen Kreisen Arbeit spart.
web-first-step-link = Eine Unterlage bereitstellen
web-foot =
    Aktualisiert am { $when }: { $catalogs ->
        [one] 1 Katalog
       *[other] { $catalogs } Kataloge
    }, gespeichert im eigenen Haus. Lesen ohne Konto und ohne Cookies.

web-health-address_stale = Andere Kreise erreichen uns unter unserer Adresse nicht.
web-health-address_untested = Unsere Adresse ist noch nicht geprüft.
web-health-backup_old = Eine aktuelle Sicherung fehlt.
web-health-behind = Einzelne Kataloge sind nicht auf dem neuesten Stand.
web-health-charter_rival = Es gibt zwei konkurrierende Fassungen der Satzung.
web-health-clock_off = Die Uhr des Rechners geht falsch.
web-health-copies_full = Der Platz für die Dateien anderer Kreise ist belegt.
web-health-copies_refused = Für Dateien, die vorrangig hier aufbewahrt werden sollen, fehlt der Platz.
web-health-disk_full = Der Datenträger ist voll.
web-health-disk_low = Der Speicherplatz wird knapp.
web-health-disputed = Zwei Mitglieder beanspruchen denselben amtlichen Schlüssel.
web-health-entry_blocked = Ein Eintrag unseres Kreises wurde gesperrt.
web-health-erasure_overdue = Eine Löschung ist überfällig.
web-health-files_damaged = Einige gespeicherte Dateien sind beschädigt.
web-health-files_lost = Dateien des Knotens fehlen.
web-health-files_to_delete = Von uns nachgenutzte Dateien sollten gelöscht werden.
web-health-foreign_head = Unser Katalog wurde auf einem anderen Rechner signiert.
web-health-index_rebuilding = Der Suchindex wird neu aufgebaut.
web-health-key_missing = Der Signierschlüssel fehlt.
web-health-lag = Der Abgleich mit anderen Kreisen ist überfällig.
web-health-local_releases_damaged = Warnungen zu heruntergeladenen Dateien können fehlen.
web-health-mail = E-Mails lassen sich nicht zustellen.
web-health-memory_short = Der Arbeitsspeicher des Knotens ist knapp.
web-health-moved = Unser Kreis veröffentlicht von einem anderen Rechner aus.
web-health-no_copy = Einige Dateien anderer Kreise sind nicht erhältlich.
web-health-no_keeper = Für einige unserer Dateien hat kein anderes Mitglied eine Kopie bestätigt.
web-health-no_mail = Rückrufe werden nicht per E-Mail gemeldet, weil kein Mailserver eingerichtet ist.
web-health-no_peers = Es bestehen zu wenige Verbindungen zu anderen Kreisen.
web-health-not_admitted = Unser Kreis ist nicht Mitglied des Netzes.
web-health-part_failed = Ein Teil des Programms ist ausgefallen.
web-health-pictures = Bilder lassen sich nicht speichern oder löschen.
web-health-proposal_damaged = Ein Vorschlag ist nicht lesbar.
web-health-provider_behind = Neuigkeiten zu etwas, das wir nutzen, sind nicht angekommen.
web-health-recalled = Etwas, das wir gespeichert haben oder nutzen, wurde zurückgerufen, gelöscht oder gesperrt.
web-health-settings_changed = Geänderte Einstellungen sind noch nicht wirksam.
web-health-silent = Unser Katalog wurde lange nicht mehr signiert.
web-health-site_outdated = Unsere exportierte Website zeigt noch Einträge, die zurückgezogen, gelöscht oder zurückgerufen wurden.
web-health-slots_full = Es möchten sich mehr Mitglieder verbinden, als dieser Server aufnehmen kann.
web-health-stopped = Der Knoten läuft nicht.
web-health-store_full = Der Bestand ist voll; neue Herausgeber werden nicht aufgenommen.
web-health-support_ending = Die Pflege eines nachgenutzten Eintrags ist nicht gesichert.
web-health-upgrade_needed = Eine neuere Programmversion ist erforderlich.

web-hits = { $value } Treffer
web-hits-word = Treffer

web-index = A bis Z
web-index-lead = Alle Lösungen, Produkte und Aufgaben. Mit Strg+F durchsuchen Sie die Liste.
web-index-title = Alles von A bis Z

web-info-text-about =
    Viele Kreise stehen vor denselben Aufgaben. Hier sehen Sie, was andere schon gelöst haben, wer es nutzt, was es dort kostet und wen Sie fragen können.
    # Was Sie hier finden
    Software und Unterlagen, etwa Leitfäden und Vertragsmuster, kann unser Kreis übernehmen. Ein Dienst ist ein Angebot, das ein Kreis vor Ort betreibt. Erprobungen und Evaluationen berichten, wie es gelaufen ist.
    # Woher die Angaben kommen
    Jeder Kreis führt seinen eigenen Katalog und signiert ihn elektronisch. Die Kreise tauschen ihre Kataloge untereinander aus; eine Zentrale gibt es nicht. Wer eine Lösung nutzt oder nicht mehr nutzt, meldet das selbst.
    Die Signatur belegt, von wem eine Angabe stammt. Ob sie zutrifft, erfahren Sie am besten von einem Kreis, der die Lösung nutzt.
    # Wie die Kosten berechnet werden
    Jeder Kreis nennt, was er einmalig und jährlich zahlt, brutto und ohne eigenes Personal. Wir zeigen die Spanne und jeden Betrag mit dem Namen des Kreises.
    # Was über Sie gespeichert wird
    kreisnetz speichert nicht, was Sie suchen oder lesen, und setzt keine Cookies. Ihre Suche verlässt unser Haus nicht.
    # Fragen und Anregungen
    Wenden Sie sich an die Stelle, die kreisnetz bei uns betreut.
web-info-text-accessibility =
    Diese Seiten sollen für alle Beschäftigten nutzbar sein. Maßstab ist die Norm EN 301 549 (WCAG 2.1, Stufe AA).
    # Stand der Vereinbarkeit
    Die Seiten lassen sich mit der Tastatur bedienen und auf 400 Prozent vergrößern. Was Karten und Balken zeigen, steht auch in Tabellen.
    Diese Erklärung vom Dezember 2026 beruht auf einer Selbstbewertung mit automatischen Prüfungen. Ein BITV-Test und eine Prüfung mit Vorleseprogrammen stehen noch aus.
    # Nicht barrierefreie Inhalte
    Texte und Dateien anderer Kreise geben wir unverändert wieder; sie können Barrieren enthalten. Erläuterungen in Gebärdensprache gibt es nicht.
    # Barrieren melden
    Bitte teilen Sie uns mit, was Sie nicht nutzen können. Erhalten Sie keine zufriedenstellende Antwort, können Sie sich an die Schwerbehindertenvertretung oder an die Schlichtungsstelle des Landes wenden.
web-info-text-contribute =
    Um hier selbst ein Dokument bereitzustellen, eine Nutzung zu melden oder eine Frage zu stellen, benötigen Sie einen Zugang zum Bearbeiten.
    # Wenn Sie die Einträge betreuen
    Bitten Sie Ihre IT um den Zugang. Sie erzeugt einen Link für Sie oder richtet Ihnen eine Anmeldung ein (Handbuch, „Bearbeiten im Browser“).
    # Wenn Sie nur etwas vorschlagen möchten
    Schreiben Sie der Stelle, die kreisnetz bei uns betreut. Nennen Sie das Thema, die Kosten und eine Stelle für Rückfragen.
web-info-text-easy =
    Diese Seite heißt kreisnetz.
    Viele Land-Kreise haben gute Ideen.
    Zum Beispiel: einen Bus für kleine Dörfer.
    Hier zeigen die Land-Kreise ihre Ideen.
    Unser Land-Kreis kann die Ideen auch benutzen.
    # So suchen Sie
    Klicken Sie oben auf: Suchen.
    Schreiben Sie ein Wort in das Feld.
    Drücken Sie den Knopf daneben.
    Dann sehen Sie eine Liste.
    Klicken Sie auf eine Überschrift.
    Dort steht: Wer benutzt die Idee? Und was kostet sie?
    # Das finden Sie oben auf der Seite
    Neu für uns: Hier stehen Nachrichten.
    Kreise: Hier ist eine Land-Karte.
    Beitragen: Hier können Sie eine Idee vorschlagen.
    # Brauchen Sie Hilfe?
    Können Sie etwas nicht lesen oder nicht bedienen?
    Dann schreiben Sie uns eine E-Mail.
web-info-title-about = So funktioniert kreisnetz
web-info-title-accessibility = Barrierefreiheit
web-info-title-contribute = Einen Beitrag vorschlagen
web-info-title-easy = Leichte Sprache

web-inhabitants = Einwohner
web-is-picked = Vorgemerkt

web-join = Mitmachen
web-join-ask = Das Installationspaket und das Handbuch erhalten Sie auf Anfrage von uns.
web-join-bundle = Alle signierten Kataloge als Datei
web-join-connect = Dieser Befehl lädt alle Kataloge und prüft ihre Signaturen. Danach ruft das Programm auch die Dateien aller Mitglieder ab.
web-join-contact = An wen Sie sich wenden
web-join-it = Für Ihre IT
web-join-program = Das Programm läuft unter Linux; alle anderen benötigen nur einen Browser.
web-join-site = <cmd>{ $kreisnetz } connect ADRESSE-DIESER-SEITE</cmd>
web-join-text =
    Kreise beschaffen und entwickeln dieselbe Software, meist ohne voneinander zu wissen. kreisnetz ist ihr gemeinsamer Katalog. Einen zentralen Betreiber gibt es nicht: Jeder Kreis verantwortet seine eigenen Angaben.
    # Was Ihr Kreis davon hat
    Vor einer Beschaffung sehen Sie, was vergleichbare Kreise einsetzen, was sie dafür zahlen und wen Sie fragen können.
    Software, Konzepte und Vertragsmuster anderer Kreise können Sie nachnutzen. Ihre eigenen Ergebnisse bleiben verfügbar, auch wenn eine Förderung endet.
    # Was es kostet
    Das Programm ist freie Software. Lizenzkosten und Mitgliedsbeiträge fallen nicht an.
    Ihre IT benötigt einen kleinen Linux-Rechner. Eine Stelle im Haus pflegt die Angaben.
    # Was Sie entscheiden
    Sie bestimmen, was Ihr Kreis veröffentlicht. Alles Veröffentlichte ist öffentlich, auch Preise. Personenbezogene Daten gehören nicht hinein.
    Teilnehmende Kreise bestätigen, dass die Anfrage aus Ihrem Haus stammt. Sie können jederzeit wieder austreten.
web-join-title = So macht Ihr Kreis mit

web-json = Alle Angaben als JSON
web-key-data = Eckdaten
web-kind = Art des Eintrags
web-kind-asset = Software oder Unterlage
web-kinds-other = Sonstiges
web-language = Deutsch

web-licence-copyleft = frei nutzbar mit Nennung der Urheber; Änderungen dürfen nur unter derselben Lizenz weitergegeben werden
web-licence-not-open = Bedingungen beim Herausgeber erfragen
web-licence-open-data = frei nutzbar; die Quelle ist anzugeben
web-licence-permissive = frei nutzbar und veränderbar; der Lizenzhinweis muss erhalten bleiben
web-licence-public-domain = frei, ohne Bedingungen

web-licence-unknown = freie Lizenz; die Bedingungen stehen im Lizenztext
web-licences = Quellen und Lizenzen von Schrift, Karte und Wörterbuch
web-like-button = Anzeigen
web-like-label = Kreis oder kreisfreie Stadt
web-links = Verweise
web-logo = Logo von { $value }

web-map-all = Alle Kreise im Netz
web-map-caption = Die nächstgelegenen Kreise stehen oben
web-map-ended = Beendet
web-map-germany = Ganz Deutschland
web-map-member = Im Netz
web-map-model-regions = Modellregionen
web-map-model-regions-title = Modellregionen von Smarte.Land.Regionen, die mitmachen
web-map-nobody = In diesem Gebiet nimmt noch kein Kreis teil.
web-map-other-topic = Anderes Handlungsfeld wählen
web-map-own = Unser Kreis
web-map-preparing = In Vorbereitung
web-map-provider = Herausgeber
web-map-reusable = Lösungen und Unterlagen zum Nachnutzen
web-map-running = In Betrieb
web-map-same = Die Tabelle enthält dieselben Angaben.
web-map-shows = Inhalt der Karte
web-map-topic = Kreise mit Lösungen zu „{ $value }“
web-map-unused = keine Nutzung gemeldet
web-map-we = Wir
web-map-who = Wer nutzt { $value }?
web-map-with-entries = Mit Einträgen
web-map-zoom = Anderer Ausschnitt:

web-menu = Hauptmenü
web-menu-button = Menü
web-messages =
    { $value ->
        [one] Nachricht
       *[other] Nachrichten
    }
web-narrow = Eingrenzen
web-narrow-further = Weitere Filter
web-need-all = Alle Fragen
web-need-lead = Was Kreise einander fragen.
web-need-open = Offene Fragen
web-needs = Voraussetzungen
web-needs-unstated = Der Herausgeber hat nicht angegeben, was für den Betrieb nötig ist.
web-newer = Inzwischen wird eine andere Version angeboten als die, die wir nutzen.
web-newer-version = Wir nutzen Version { $before }. Angeboten wird inzwischen Version { $after }.

web-news = Neu für uns
web-news-all = Alle Nachrichten
web-news-command = Befehl für die IT
web-news-done = Erledigt
web-news-feed = Als Feed abonnieren
web-news-label-adoption = Nachnutzung
web-news-label-all_clear = Entwarnung
web-news-label-answer = Antwort
web-news-label-blocked = Gesperrt
web-news-label-charter = Satzung geändert
web-news-label-discontinued = Eingestellt
web-news-label-earlier_version = Frühere Version
web-news-label-maintenance_ended = Wartung beendet
web-news-label-maintenance_ending = Wartung endet
web-news-label-new_identity = Neue Identität
web-news-label-new_version = Neue Version
web-news-label-offer = Hilfsangebot
web-news-label-publisher_returned = Herausgeber nach langer Pause aktiv
web-news-label-publisher_silent = Herausgeber inaktiv
web-news-label-questions = Aus anderen Kreisen
web-news-label-recall = Rückruf
web-news-label-recall_other = Rückruf anderer Versionen
web-news-label-refused = Fehlerhaft
web-news-label-report = Bericht
web-news-label-request = Frage
web-news-label-revised = Überarbeitet
web-news-label-superseded = Nachfolger benannt
web-news-label-unavailable = Nicht mehr verfügbar
web-news-label-unlisted = Version zurückgezogen
web-news-label-variant = Weiterentwicklung
web-news-label-vouch_request = Bitte um Bürgschaft
web-news-label-withdrawn = Zurückgezogen
web-news-lead = Neuigkeiten zu den Nachnutzungen, Lösungen und Fragen unseres Kreises.
web-news-none = Zurzeit ist nichts zu entscheiden.
web-news-open = Diese Warnung kann nur die IT beenden.
web-news-other = Zur Kenntnis
web-news-privacy = Es wird nicht gespeichert, wer welche Nachricht gelesen hat. Nachrichten werden 90 Tage lang angezeigt, offene Entscheidungen bis zu ihrer Erledigung.
web-news-text-adoption-ended = { $name } hat die Prüfung oder Nutzung von „{ $about }“ beendet.
web-news-text-adoption-interest = { $name } interessiert sich für „{ $about }“.
web-news-text-adoption-introduction = { $name } führt „{ $about }“ ein.
web-news-text-adoption-operation = { $name } nutzt jetzt „{ $about }“.
web-news-text-answer = { $name } hat auf unsere Frage „{ $about }“ geantwortet.
web-news-text-new_version = { $name } hat eine neue Version veröffentlicht. Wir nutzen eine frühere oder haben sie heruntergeladen.
web-news-text-offer = { $name } bietet Hilfe an, die zu „{ $about }“ passt: { $title }
web-news-text-refused = Dieser Eintrag unseres Kreises enthält Fehler und erscheint deshalb nicht in der Suche.
web-news-text-report = { $name } berichtet über „{ $about }“: { $title }
web-news-text-request = { $name } fragt: { $title } – Wir haben zu dieser Aufgabe „{ $about }“ eingetragen.
web-news-text-revised = { $name } hat einen Eintrag geändert, den wir nachnutzen.
web-news-text-variant = { $name } hat eine Weiterentwicklung von „{ $about }“ veröffentlicht: { $title }
web-news-text-withdrawn = { $name } hat diesen Eintrag zurückgezogen. Unser Kreis nutzt ihn nach.
web-news-tidy = Nachrichten als erledigt markieren
web-news-tidy-command = Ihre IT kann Nachrichten mit dem Befehl „<cmd>{ $kreisnetz } posteingang clear</cmd>“ als erledigt markieren.
web-news-urgent = Bitte entscheiden

web-next = Nächste Seite

web-no-value = keine Angabe
web-nothing = Die Suche nach „{ $value }“ ergab keinen Treffer
web-nothing-ask = Andere Kreise fragen
web-nothing-chosen = Für diese Auswahl gibt es keine Treffer
web-nothing-draft = Frage stellen
web-nothing-fits = Nichts Passendes dabei?
web-nothing-funded = Zu diesem Programm hat noch kein Kreis ein Ergebnis eingetragen.

web-nothing-request = Ihre Frage ist öffentlich. Die anderen Kreise werden benachrichtigt.
web-omitted = Weitere, hier nicht aufgeführt: { $value }
web-on-map = Auf der Karte
web-once = { $value } einmalig
web-only-from = Alle Einträge aus { $value }

web-order-adopters = Verbreitung
web-order-fresh = Aktualität
web-order-relevance = Relevanz
web-order-similar = Nutzung in ähnlichen Kreisen

web-our-county = Unser Kreis
web-our-entry = Unser Eintrag:
web-outdated =
    Seit { $days ->
        [one] einem Tag
       *[other] { $days } Tagen
    } kein Abgleich mit anderen Kreisen. Sie sehen den Stand vom { $day }.
web-page-number = Seite { $value }

web-pick = Zum Vergleich
web-pick-more = Vormerken und weitersuchen
web-picked = Für den Vergleich vorgemerkt
web-pictures-skipped = Nicht als Bild angezeigt: { $value }. Bitte verwenden Sie PNG- oder JPEG-Dateien mit höchstens 1920 × 1080 Bildpunkten.
web-pin-preparing = in Vorbereitung
web-previous = Vorherige Seite
web-price-of-joining = Kosten der Mitnutzung: { $value }
web-price-on-request = Kosten auf Anfrage
web-print-how = Mit Strg+P drucken Sie diese Seite oder speichern sie als PDF.
web-proven-by =
    Von mindestens { $value ->
        [one] einem Kreis
       *[other] { $value } Kreisen
    } genutzt
web-public-data = Jede Suche gibt es auch als JSON und als Feed:
web-public-feed = Neue Einträge
web-public-files = Sie erhalten die Dateien so, wie sie veröffentlicht wurden, ohne Virenprüfung.
web-public-files-at = Dateien bei { $value } abrufen
web-public-files-elsewhere = So erhalten Sie die Dateien
web-public-invitation = Einladung als Text
web-public-lead = Hier zeigen Kreise, welche Software sie einsetzen, was sie kostet und was andere nachnutzen können.
web-public-legal = Impressum
web-public-operator = Herausgeber dieser Seite: { $value }.
web-public-privacy = Datenschutz
web-public-text-about =
    Viele Kreise stehen vor denselben Aufgaben. Hier sehen Sie, was sie schon gelöst haben, wer es nutzt, was es dort kostet und wen Sie fragen können.
    # Was Sie hier finden
    Software und Unterlagen, etwa Leitfäden und Vertragsmuster, kann eine Verwaltung übernehmen. Ein Dienst ist ein Angebot, das ein Kreis vor Ort betreibt. Erprobungen und Evaluationen berichten, wie es gelaufen ist.
    # Woher die Angaben kommen
    Jedes Mitglied führt seinen eigenen Katalog, signiert ihn elektronisch und verantwortet seinen Inhalt. Wir geben die Kataloge unverändert wieder. Die Signatur belegt, von wem eine Angabe stammt, nicht, ob sie zutrifft.
    # Wie die Kosten berechnet werden
    Jeder Kreis nennt, was er einmalig und jährlich zahlt, brutto und ohne eigenes Personal. Wir zeigen die Spanne und jeden Betrag mit dem Namen des Kreises.
    # Was über Sie gespeichert wird
    kreisnetz speichert nicht, was Sie suchen oder lesen, und setzt keine Cookies. Für unseren Webserver gilt unsere Datenschutzerklärung.
    # Fragen und Hinweise
    Bitte schreiben Sie uns.
web-public-text-accessibility =
    Diese Seiten sollen für alle nutzbar sein. Maßstab ist die Norm EN 301 549 (WCAG 2.1, Stufe AA).
    # Stand der Vereinbarkeit
    Die Seiten lassen sich mit der Tastatur bedienen und auf 400 Prozent vergrößern. Was Karten und Balken zeigen, steht auch in Tabellen.
    Diese Erklärung vom Dezember 2026 beruht auf einer Selbstbewertung. Ein BITV-Test und eine Prüfung mit Vorleseprogrammen stehen noch aus.
    # Nicht barrierefreie Inhalte
    Texte und Dateien der Mitglieder geben wir unverändert wieder; sie können Barrieren enthalten. Erläuterungen in Gebärdensprache gibt es nicht.
    # Barrieren melden
    Bitte teilen Sie uns mit, was Sie nicht nutzen können. Unsere Anschrift finden Sie im Impressum. Erhalten Sie keine zufriedenstellende Antwort, können Sie sich an die Schlichtungsstelle des Landes wenden.
web-public-text-easy =
    Diese Seite heißt kreisnetz.
    Viele Land-Kreise haben gute Ideen.
    Zum Beispiel: einen Bus für kleine Dörfer.
    Hier zeigen die Land-Kreise ihre Ideen.
    # So suchen Sie
    Klicken Sie oben auf: Suchen.
    Schreiben Sie ein Wort in das Feld.
    Drücken Sie den Knopf daneben.
    Dann sehen Sie eine Liste.
    Klicken Sie auf eine Überschrift.
    Dort steht: Wer benutzt die Idee? Und was kostet sie?
    # Brauchen Sie Hilfe?
    Dann schreiben Sie uns.
    Unsere Adresse steht unten bei: Impressum.

web-read = Im Browser lesen
web-read-cut = Hier steht nur der Anfang der Datei. Für den vollständigen Text laden Sie die Datei bitte herunter.
web-read-download = Datei herunterladen
web-read-origin = Datei { $path } aus dem Eintrag „{ $title }“ ({ $name })
web-read-picture = Bild
web-read-unreadable = Diese Datei ist zu groß oder keine Textdatei und kann hier nicht angezeigt werden. Sie können sie herunterladen.

web-recalled = Vom Herausgeber zurückgerufen. Bitte fragen Sie dort nach, bevor Sie damit weiterarbeiten.

web-refused-address = Diese Seite ist nur aus dem Intranet erreichbar. Für die IT: Weitere Adressbereiche stehen in web.allowed_clients; für das Internet gibt es web.public.
web-refused-forwarding = Diese Seite ist nur aus dem Intranet erreichbar. Für die IT: Der Webserver muss den Header X-Forwarded-For selbst auf die Adresse des Browsers setzen.
web-refused-host = Unter dieser Adresse ist kreisnetz nicht erreichbar. Bitte verwenden Sie den Link aus dem Intranet. Für die IT: Der Webserver muss den Header Host weitergeben, und der Name muss in web.allowed_hosts stehen.
web-refused-method = Unter dieser Adresse lässt sich nichts speichern. Bitte gehen Sie im Browser zurück. Für die IT: Der Webserver muss /edit/ an den Socket web.proposals weiterleiten.
web-refused-request = Die Adresse ist ungültig oder veraltet. Bitte gehen Sie im Browser zurück oder rufen Sie die Startseite auf.
web-refused-title = Diese Seite kann nicht angezeigt werden
web-refused-unavailable = kreisnetz ist ausgelastet oder gestört. Bitte versuchen Sie es in einer Minute noch einmal.

web-related = Passt vielleicht weniger gut
web-releases = Versionen
web-remove = entfernen
web-reusable = Zum Nachnutzen
web-reusable-lead = Von Kreisen erarbeitet, quelloffen oder öffentlich angeboten.
web-runs-on = Kosten und Dateien finden Sie bei der Lösung, mit der dieser Dienst betrieben wird:
web-screenshot = Bildschirmfoto { $number } zu { $title }
web-screenshots = Bildschirmfotos
web-screenshots-pending = Die Bildschirmfotos liegen hier noch nicht vor. Bitte laden Sie die Seite später neu.

web-search = Suchen
web-search-corrected = Gesucht wurde auch nach { $value }.
web-search-expired =
    Auch { $value ->
        [one] einen abgelaufenen Eintrag
       *[other] { $value } abgelaufene Einträge
    } zeigen
web-search-label = Wonach suchen Sie?
web-search-map = { $value } auf der Karte
web-search-place = Sie suchen nach einem Ort:
web-search-placeholder = Aufgabe oder Produkt
web-search-profile = { $value } im Profil

web-shelf-evaluation = Evaluationen
web-shelf-joinable = Dienste zum Mitnutzen
web-shelf-model_region = Aus den Modellregionen
web-shelf-offer = Hilfsangebote und Antworten
web-shelf-participation = Beteiligung
web-shelf-platform = Gemeinsame Plattform
web-shelf-programme = Förderprogramme und ihre Ergebnisse
web-shelf-strategy = Strategien
web-shelf-training_material = Kurse und Lernmaterial
web-shelf-trial = Erprobungen
web-signature = { $name } hat diesen Eintrag elektronisch signiert. Die Signatur wurde geprüft. Sie belegt die Herkunft, nicht die Richtigkeit der Angaben.
web-skip = Zum Inhalt
web-solutions = Lösungen und Unterlagen
web-sorted = Sortieren nach:
web-stage = Status

web-start = Was ein Kreis gebaut hat, können andere nutzen
web-start-all = Alle ansehen
web-start-empty = Es ist noch keine Lösung eingetragen.
web-start-examples = Zum Beispiel:
web-start-first = { $value } ist der erste Kreis in diesem Netz
web-start-invite = Einen Kreis einladen
web-start-lead = Finden Sie Lösungen anderer Kreise, lesen Sie deren Erfahrungen und übernehmen Sie, was passt.
web-start-members =
    { $value ->
        [one] 1 Mitglied
       *[other] { $value } Mitglieder
    } im Netz
web-start-shelves = Von anderen lernen
web-start-steps = So fangen Sie an
web-start-tasks = Nach Handlungsfeld

web-start-uses = Was wir nutzen
web-starting =
    Die Kataloge der anderen Kreise werden gerade abgerufen. Bisher { $held ->
        [one] liegt
       *[other] liegen
    } { $held } von { $all } vor.

web-status = Technischer Betrieb
web-status-checks = Befunde (Näheres für die IT: „<cmd>{ $kreisnetz } status</cmd>“)
web-status-compared = Letzter Abgleich
web-status-entries =
    { $value ->
        [one] Eintrag
       *[other] Einträge
    }
web-status-foreign = Unser Katalog wurde auf einem anderen Rechner signiert. Für die IT: Hat niemand diesen Rechner zurückgesetzt oder kopiert, ist der Schlüssel gestohlen; führen Sie „<cmd>{ $kreisnetz } recover --stolen</cmd>“ aus, andernfalls „<cmd>{ $kreisnetz } acknowledge</cmd>“.
web-status-members =
    { $value ->
        [one] Mitglied im Netz
       *[other] Mitglieder im Netz
    }
web-status-moved = Unser Kreis veröffentlicht jetzt von einem anderen Rechner aus. Dieser Rechner signiert nichts mehr.
web-status-network = Netz
web-status-never = steht aus
web-status-peers =
    { $value ->
        [one] Verbindung zu einem anderen Knoten
       *[other] Verbindungen zu anderen Knoten
    }
web-status-signed = Unser Katalog wurde zuletzt signiert am
web-status-verdict =
    Der Knoten ist das Programm, das diese Seite in unserem Haus bereitstellt. { $value ->
        [0] Alle Selbstprüfungen sind in Ordnung.
        [one] Eine Selbstprüfung meldet ein Problem.
       *[other] { $value } Selbstprüfungen melden ein Problem.
    }
web-status-version = Programmversion

web-step-adopter = Aus eigener Erfahrung berichten kann { $value }:
web-step-author = Auskunft gibt { $value }:
web-step-closest = Von den nutzenden Kreisen ist uns { $value } nach Größe und Lage am ähnlichsten:
web-step-command = Befehl für die IT
web-step-install-text = Die IT prüft die Voraussetzungen und richtet eine Testumgebung ein. Beteiligen Sie den Datenschutz, bevor echte Daten erfasst werden.
web-step-install-title = Zur Probe installieren lassen
web-step-join-text = Kreise im Netz erfahren von neuen Versionen und Rückrufen.
web-step-join-title = Mitmachen
web-step-package = Das fertige Paket heißt { $value }.
web-step-read-text = Prüfen Sie mit der Fachabteilung, ob die Unterlage aktuell ist und zu Ihrem Kreis passt. Was Sie ändern dürfen, regelt die Lizenz.
web-step-read-title = Lesen und anpassen
web-step-report-text = Dann erfahren Sie von Neuigkeiten dazu, und andere Kreise finden Sie.
web-step-report-title = Nutzung melden
web-step-report_reuse-text = Dann erfahren Sie von neuen Versionen, und der Herausgeber erfährt von der Nachnutzung.
web-step-report_reuse-title = Nachnutzung melden
web-step-take_part-text = Der betreibende Kreis wird benachrichtigt. Die Meldung ist öffentlich und verpflichtet Sie zu nichts.
web-step-take_part-title = Interesse melden
web-step-talk = Nachfragen

web-step-terms-text = Sie müssen nichts installieren. Klären Sie mit dem Betreiber Kosten, Vertrag und Datenschutz.
web-step-terms-title = Ansehen und Bedingungen klären
web-step-try-text = Geben Sie die Dateien an die Fachabteilung und an die IT.
web-step-try-title = Prüfen und erproben
web-step-update-text = Unser Kreis ist bereits eingetragen. Bitte melden Sie, wenn sich etwas ändert.
web-step-update-title = Angaben aktuell halten
web-step-visit-text = Näheres steht auf einer Seite außerhalb von kreisnetz.
web-step-visit-title = Ansehen und prüfen
web-steps = So übernehmen Sie es
web-steps-take-part = So nutzen Sie den Dienst mit
web-task-all = Alles zur Aufgabe „{ $value }“
web-task-named = Aufgabe: { $value }
web-tasks = Aufgaben und verwandte Einträge
web-use-source = Zur Meldung
web-users-all = Alle { $value } Verwaltungen anzeigen
web-verdict-adapt = Mit Anpassung
web-verdict-rollout = Empfohlen
web-verdict-stop = Abgeraten
web-verdicts-adapt = { $value } { $value ->
        [one] empfiehlt
       *[other] empfehlen
    } es mit Anpassungen
web-verdicts-rollout = { $value } { $value ->
        [one] empfiehlt
       *[other] empfehlen
    } es
web-verdicts-stop = { $value } { $value ->
        [one] rät
       *[other] raten
    } ab
web-verify = Echtheit prüfen
web-version = Version { $value }
web-what = Beschreibung
web-what-programme = Das Programm
web-what-report = Der Bericht
web-what-request = Die Frage
web-withheld-all_aside = Zurzeit wird keine Version angeboten.
web-withheld-objection = Zurzeit wird keine Version angeboten. Den Grund finden Sie oben auf dieser Seite.
web-withheld-open_warning = Diese Dateien lassen sich nicht herunterladen, solange in unserem Kreis eine Warnung dazu offen ist. Die Warnung kann nur Ihre IT beenden.
web-write-to = An { $value } schreiben
