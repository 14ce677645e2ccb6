## Head and foot

web-language = Deutsch
web-skip = Zum Inhalt
web-menu = Hauptmenü
web-search = Suchen
web-news = Neu für uns
web-counties = Kreise
web-contribute = Beitragen
web-messages = Meldungen
web-foot =
    Stand { $when }: { $entries ->
        [one] 1 Eintrag
       *[other] { $entries } Einträge
    } aus { $catalogs ->
        [one] 1 Katalog
       *[other] { $catalogs } Katalogen
    }, gespeichert im eigenen Haus. Lesen ohne Konto und ohne Cookies.
web-starting =
    Dieser Knoten lernt das Netz gerade erst kennen. Bisher { $held ->
        [one] ist
       *[other] sind
    } { $held } von { $all } Katalogen da.
web-outdated =
    Seit { $days ->
        [one] einem Tag
       *[other] { $days } Tagen
    } kein Abgleich mit anderen Kreisen. Sie sehen den Stand vom { $day }.

## Start

web-start = Was andere Kreise schon gelöst haben
web-start-examples = Zum Beispiel
web-start-hint = Auch Orte und ganze Fragen gehen.
web-start-empty = Hier liegt noch keine Lösung vor.
web-start-members =
    { $value ->
        [one] 1 Mitglied
       *[other] { $value } Mitglieder
    } im Netz
web-start-fresh = Zuletzt veröffentlicht
web-need-open = Was Kreise gerade suchen
web-need-all = Alle Gesuche
web-need-question = Suchen Sie dasselbe?
web-need-join = Das brauchen wir auch
web-by-topic = Nach Handlungsfeld
web-all-entries = Alle Einträge

## Search

web-search-label = Wonach suchen Sie?
web-search-unknown = Zu { $value } hat die Suche nichts gefunden. Sie sehen die Treffer zu den übrigen Wörtern.
web-search-expired =
    Auch { $value ->
        [one] einen abgelaufenen Eintrag
       *[other] { $value } abgelaufene Einträge
    } zeigen
web-search-place = Sie suchen nach einem Ort:
web-search-profile = { $value } im Profil
web-search-map = { $value } auf der Karte
web-only-from = Alle Einträge aus { $value }
web-hits = { $value } Treffer
web-hits-word = Treffer
web-kind = Art des Eintrags
web-everything = Alles
web-kinds-other = Sonstiges
web-sorted = Zuerst:
web-order-relevance = passendste
web-order-adopters = meistgenutzte
web-order-similar = in ähnlichen Kreisen genutzte
web-order-fresh = neueste
web-narrow = Eingrenzen
web-remove = entfernen
web-all-values = Alle { $value }
web-facet-topic = Handlungsfeld
web-facet-proven = Nutzung und Berichte
web-facet-publisher = Kreis
web-facet-land = Land
web-facet-model = Betrieb
web-facet-audience = Zielgruppe
web-proven-by =
    Von mindestens { $value ->
        [one] einem Kreis
       *[other] { $value } Kreisen
    } nachgenutzt
web-proven-piloted = Erprobt
web-proven-evaluated = Von Dritten evaluiert
web-pick = Zum Vergleich
web-compare-picked = Angekreuzte vergleichen
web-page-number = Seite { $value }
web-previous = Vorherige Seite
web-next = Nächste Seite
web-csv = Als Tabelle (CSV)
web-csv-first = Die ersten { $value } als Tabelle (CSV)
web-nothing = Die Suche nach „{ $value }“ ergab keinen Treffer
web-nothing-chosen = Für diese Auswahl gibt es keine Treffer
web-nothing-broader = Allgemeiner suchen
web-nothing-words = Treffer gibt es zu
web-nothing-topic = Eine Lösung kann anders heißen oder noch nicht eingetragen sein. Suchen Sie nach dem Thema statt nach der Leistung, oder stöbern Sie:
web-nothing-ask = Andere Kreise fragen
web-nothing-request = Ein Hilfegesuch sehen alle Kreise im Netz.
web-nothing-draft = Gesuch entwerfen

## Entry

web-recalled = Vom Anbieter zurückgerufen. Bitte fragen Sie dort nach, bevor Sie ihn weiter verwenden.
web-superseded = Ein Mitglied veröffentlicht diese Software unter eigenem Namen; ob es der Hersteller ist, ist nicht geprüft:
web-newer = Seit unserer Nachnutzung ist eine neue Fassung erschienen.
web-newer-version = Wir nutzen Version { $before }. Inzwischen gibt es Version { $after }.
web-changes = Was sich geändert hat
web-runs-on = Kosten und Dateien zum Übernehmen finden Sie beim Baustein, auf dem dieser Dienst läuft:
web-by = Von
web-version = Version { $value }
web-days =
    { $range } { $count ->
        [one] Tag
       *[other] Tage
    }
web-figure-counties =
    { $value ->
        [0] Kein Kreis
        [one] 1 Kreis
       *[other] { $value } Kreise
    }
web-figure-use =
    { $value ->
        [0] meldet
        [one] meldet
       *[other] melden
    } die Nutzung
web-figure-costs = Kosten in fünf Jahren
web-figure-effort = gemeldeter Aufwand für die Einführung
web-figure-reports =
    { $value ->
        [0] Noch kein Bericht
        [one] 1 Bericht
       *[other] { $value } Berichte
    }
web-figure-judged = aus Erprobung, Evaluation und Rückmeldung; je Kreis zählt einer
web-figure-independent =
    { $value ->
        [0] keine externe Evaluation
        [one] davon eine externe Evaluation
       *[other] davon { $value } externe Evaluationen
    }
web-what = Was es ist
web-needs = Was ein Kreis dafür braucht
web-key-data = Eckdaten
web-licence-permissive = frei nutzbar und veränderbar
web-licence-copyleft = frei nutzbar; Änderungen nur unter gleicher Lizenz weiterzugeben
web-licence-public-domain = frei, ohne Bedingungen
web-licence-open-data = frei nutzbar, meist mit Quellenangabe
web-licence-not-open = Bedingungen beim Anbieter erfragen
web-adopters = Wer es nutzt
web-adopters-caption = Jeder Kreis sagt es selbst, mit seiner Unterschrift. Dünner Balken: Interesse und Abstimmung; halber: Einführung; voller: Betrieb.
web-on-map = Auf der Karte
web-county = Kreis
web-away =
    { $value ->
        [0] unser Kreis
        [one] nebenan
       *[other] etwa { $value } km von uns
    }
web-stage = Stand
web-course = Verlauf { $value }
web-ask = Nachfragen
web-costs = Was es kostet
web-costs-caption = Alle Beträge { $value }. Festpreise gelten für den Kreis, der sie nennt. Die Summe für fünf Jahre ist aus einmaligen und jährlichen Kosten hochgerechnet.
web-costs-source = Angabe von
web-costs-once = Einmalig
web-costs-year = Im Jahr
web-costs-effort = Einführung
web-costs-five = In fünf Jahren
web-findings = Was berichtet wird
web-steps = So übernehmen Sie es
web-step-talk = Sprechen
web-step-closest = Von den Nutzern ist uns { $value } nach Größe und Lage am ähnlichsten:
web-step-adopter = { $value } nutzt es oder führt es ein:
web-step-paper = Vorlage schreiben
web-step-paper-text = Kosten, Erfahrungen und offene Fragen stehen schon darin.
web-step-adopt = Nachnutzen
web-step-adopt-text = Die IT meldet die Nachnutzung und holt dabei die Dateien, falls es welche gibt:
web-step-report = Nutzung im Haus melden
web-command-adopt = kreisnetz nachnutzen { $value }
web-command-update = kreisnetz nachnutzen { $value } --update
web-files-and-proof = Dateien und Prüfung
web-verify = Wie Sie prüfen, dass das stimmt
web-signature = { $name } hat den Katalog mit diesem Eintrag am { $day } unterschrieben (Stand Nr. { $seq }). Unser Knoten hat die Unterschrift geprüft. Ob der Inhalt stimmt, sagt die Unterschrift nicht.
web-check-digits = Prüfziffern
web-check-digits-use = zum Vergleich am Telefon, unter der Nummer von der amtlichen Webseite
web-proof = Nachweis herunterladen, auch ohne Netz prüfbar
web-json = Alle Angaben als JSON
web-links = Verweise des Anbieters

## Comparison and paper

web-compare = Vergleich
web-compare-basis = Nach den Angaben der Anbieter und der nachnutzenden Kreise. Kosten { $value }.
web-compare-caption = Merkmale in Zeilen, Einträge in Spalten
web-compare-property = Merkmal
web-compare-proof = Nutzung und Berichte
web-compare-costs = Gemeldete Kosten
web-compare-operation = Betrieb und Recht
web-compare-most = die meisten
web-compare-least = am wenigsten
web-compare-common = Überall gleich:
web-compare-sources = Woher die Angaben stammen
web-compare-source = { $ref }, unterschrieben von { $name } am { $day }, Prüfsumme { $digest }
web-paper = Vorlage für den Kreistag
web-paper-hint = Ein Entwurf aus den Angaben im Netz. Drucken Sie ihn oder kopieren Sie ihn in Ihr Sitzungsprogramm. Was in eckigen Klammern steht, ergänzen Sie.
web-paper-download = Für Word oder LibreOffice herunterladen
web-record = Vermerk für die Akte
web-record-step = Die Suche festhalten
web-record-text = Auch eine Suche ohne Treffer lässt sich belegen.
web-record-hint = Drucken Sie den Vermerk oder legen Sie ihn in der Akte ab. Was in eckigen Klammern steht, ergänzen Sie.
web-file-record = suchvermerk
web-file-paper = vorlage
web-file-comparison = vergleich
web-file-hits = treffer
web-file-counties = kreise

## Counties and map

web-inhabitants = Einwohner
web-density = je km²
web-entries = Einträge
web-county-ratio = gemessen an uns { $value }
web-county-adopted = { $value ->
        [one] Lösung
       *[other] Lösungen
    } von anderswo nachgenutzt
web-county-offers = Was { $value } anbietet
web-county-uses = Was { $value } nachnutzt
web-county-key = Amtlicher Schlüssel
web-county-vouchers = mit Bürgschaft von { $value }
web-county-similar = Ähnliche Kreise
web-county-similar-caption = Nach Einwohnern, Dichte und Land; die ähnlichsten zuerst.
web-county-compared = Im Vergleich
web-county-from-others = Nutzt von anderen
web-map-all = Alle Kreise im Netz
web-map-who = Wer nutzt { $value }?
web-map-topic = Wer hat etwas zu „{ $value }“?
web-map-shows = Was die Karte zeigt
web-map-same = Die Tabelle enthält dieselben Angaben. Hanau ist nur schematisch dargestellt.
web-map-caption = Entfernung in Luftlinie von unserem Kreis
web-map-distance = Entfernung
web-map-provider = Anbieter
web-map-running = In Betrieb
web-map-preparing = In Vorbereitung
web-map-ended = Beendet
web-map-own = Unser Kreis
web-map-member = Im Netz
web-map-unused = keine Nutzung gemeldet
web-map-nobody = Hier ist noch kein Kreis dabei.
web-map-zoom = Anderer Ausschnitt:
web-map-germany = Ganz Deutschland

## News

web-news-lead = Was sich bei dem getan hat, was unser Kreis nutzt, anbietet oder sucht.
web-news-all = Alle Meldungen
web-news-urgent = Bitte entscheiden
web-news-other = Gut zu wissen
web-news-none = Zurzeit ist nichts zu entscheiden.
web-news-command = Befehl für die IT
web-news-privacy = Diese Seite merkt sich nicht, wer was gelesen hat. Meldungen bleiben 90 Tage stehen, offene Entscheidungen bis zur Erledigung.
web-omitted = Weitere, die hier nicht aufgeführt sind: { $value }
web-news-feed = Als Feed abonnieren
web-news-label-recall = Rückruf
web-news-label-files_unconfirmed = Dateien unbestätigt
web-news-text-files_unconfirmed = { $name } hat den Signierschlüssel ersetzt und Dateien, die wir abgerufen oder übernommen haben, seither nicht wieder veröffentlicht. Bitte fragen Sie dort nach, ob sie echt sind.
web-news-label-refused = Fehlerhaft
web-news-text-refused = Dieser Eintrag von uns enthält Fehler und wird deshalb nicht gefunden.
web-news-label-withdrawn = Zurückgezogen
web-news-text-withdrawn = { $name } bietet nicht mehr an, was wir nachnutzen.
web-news-label-confirm_due = Bestätigung fällig
web-news-text-confirm_due = Ist es bei uns noch in Betrieb? Das ist einmal im Jahr zu bestätigen.
web-news-label-new_version = Neue Version
web-news-text-new_version = { $name } bietet eine neue Version dessen an, was wir nachnutzen.
web-news-label-support = Passt zu uns
web-news-text-support = Dieser Eintrag von { $name } passt zu unserem Eintrag „{ $about }“.
web-news-label-same_need = Gleicher Bedarf
web-news-text-same_need = { $name } hat sich unserem Gesuch „{ $about }“ angeschlossen.
web-news-label-adoption = Nachnutzung
web-news-text-adoption = { $name } meldet zu unserer Lösung den Stand „{ $stage }“.
web-news-label-evaluation = Evaluation
web-news-text-evaluation = { $name } hat „{ $about }“ untersucht.
web-news-label-pilot = Erprobung
web-news-text-pilot = { $name } berichtet von der Erprobung von „{ $about }“.
web-news-label-feedback = Rückmeldung
web-news-text-feedback = { $name } hat eine Rückmeldung zu „{ $about }“ veröffentlicht.
web-news-label-reply = Stellungnahme
web-news-text-reply = { $name } nimmt zu unserer Bewertung Stellung.

## Status and errors

web-status = Zustand des Knotens
web-status-verdict =
    Der Knoten ist das Programm, das diese Seite in unserem Haus bereitstellt. { $value ->
        [0] Alle Selbstprüfungen sind in Ordnung.
        [one] Eine Selbstprüfung braucht die Aufmerksamkeit der IT.
       *[other] { $value } Selbstprüfungen brauchen die Aufmerksamkeit der IT.
    }
web-status-members = Mitglieder im Netz
web-status-peers = Verbindungen zu anderen
web-status-compared = Abgleich mit anderen
web-status-never = steht aus
web-status-checks = Für die IT: Näheres zeigt „kreisnetz status“
web-status-network = Netz
web-status-signed = Unser Katalog wurde zuletzt unterschrieben am
web-status-foreign = Unser Katalog wurde auf einem anderen Rechner unterschrieben. Für die IT: Hat niemand diesen Rechner zurückgesetzt oder kopiert, ist der Schlüssel gestohlen; führen Sie „kreisnetz recover“ aus, andernfalls „kreisnetz acknowledge“.
web-status-moved = Unser Kreis veröffentlicht jetzt von einem anderen Rechner aus. Dieser unterschreibt nichts mehr.
web-status-version = Programmversion
web-error-meant = Vielleicht suchen Sie
web-error-title-missing = Diese Seite gibt es nicht
web-error-text-missing = Die Adresse ist vielleicht unvollständig oder veraltet. Die Suche hilft weiter.
web-error-title-blocked = Dieser Eintrag wurde gesperrt
web-error-text-blocked = Vielleicht findet die Suche einen Ersatz.
web-error-title-withdrawn = Dieser Eintrag wurde zurückgezogen
web-error-text-withdrawn = Vielleicht findet die Suche einen Ersatz.
web-error-title-failed = Die Seite lässt sich gerade nicht anzeigen
web-error-text-failed = Bitte versuchen Sie es in einer Minute noch einmal. Bleibt es dabei, wenden Sie sich an die IT.
web-error-title-compare = Was möchten Sie vergleichen?
web-error-text-compare = Kreuzen Sie in der Trefferliste zwei bis vier Einträge derselben Art an.
web-error-title-paper = Wozu brauchen Sie eine Vorlage?
web-error-text-paper = Eine Vorlage behandelt eine bis vier Lösungen. Sie finden sie auf der Seite einer Lösung und im Vergleich.
web-error-title-query = Die Suchanfrage ist zu lang
web-error-text-query = Bitte beschränken Sie sich auf die wichtigsten Wörter.
web-error-title-address = Diese Auswahl gibt es nicht
web-error-text-address = Die Adresse enthält eine unbekannte Angabe. Bitte suchen Sie noch einmal.

## Pages of text: one paragraph a line, and "# " before a heading

web-licences = Quellen und Lizenzen von Schrift, Karte und Wörterbuch
web-info-title-contribute = Etwas weitergeben
web-info-text-contribute =
    Hat unser Kreis etwas entwickelt, das anderen nützt? Nutzen wir die Lösung eines anderen Kreises, oder suchen wir Hilfe?
    Schreiben Sie in wenigen Sätzen, worum es geht, was es kostet und welche Stelle Auskunft gibt. Die Stelle, die kreisnetz bei uns betreut, macht daraus einen Eintrag.
web-info-title-about = So funktioniert kreisnetz
web-info-text-about =
    Viele Kreise stehen vor denselben Aufgaben. Hier sehen Sie, was andere schon gelöst haben, wer es nutzt, was es dort kostet und wen Sie fragen können.
    # Was Sie hier finden
    Ein Baustein ist etwas, das unser Kreis übernehmen kann: Software, ein Leitfaden, ein Vertragsmuster. Ein Dienst ist ein Angebot, das ein Kreis vor Ort betreibt. Erprobungen und Evaluationen berichten, wie es gelaufen ist.
    # Woher die Angaben kommen
    Jeder Kreis führt seinen eigenen Katalog und unterschreibt ihn elektronisch. Die Kreise tauschen ihre Kataloge untereinander aus; eine Zentrale gibt es nicht. Wer eine Lösung nutzt oder nicht mehr nutzt, sagt das selbst.
    Die Unterschrift belegt, von wem eine Angabe stammt. Ob sie zutrifft, erfahren Sie am besten von einem Kreis, der die Lösung nutzt.
    # Wie die Kosten gerechnet sind
    Fünf Jahre sind die einmaligen Kosten und fünfmal die jährlichen, brutto und ohne eigenes Personal. Nur Preise je Einwohner sind auf unseren Kreis umgerechnet. Jeder Kreis zählt einmal. Ab drei Angaben zeigen wir den mittleren Wert (Median) und nennen Ausreißer gesondert.
    # Was über Sie gespeichert wird
    kreisnetz speichert nicht, was Sie suchen oder lesen, und setzt keine Cookies. Ihre Suche verlässt unser Haus nicht.
    # Fragen und Anregungen
    Wenden Sie sich an die Stelle, die kreisnetz bei uns betreut.
web-info-title-accessibility = Barrierefreiheit
web-info-text-accessibility =
    Diese Seiten sollen für alle Beschäftigten nutzbar sein. Maßstab ist die Norm EN 301 549 (WCAG 2.1, Stufe AA).
    # Stand der Vereinbarkeit
    Die Seiten lassen sich mit der Tastatur bedienen und auf 400 Prozent vergrößern. Was Karten und Balken zeigen, steht auch in Tabellen.
    Diese Erklärung vom Dezember 2026 beruht auf einer Selbstbewertung mit automatischen Prüfungen. Ein BITV-Test und eine Prüfung mit Vorleseprogrammen stehen noch aus.
    # Nicht barrierefreie Inhalte
    Texte und Dateien anderer Kreise geben wir unverändert wieder; sie können Barrieren enthalten. Erläuterungen in Gebärdensprache gibt es nicht.
    # Barrieren melden
    Bitte teilen Sie uns mit, was Sie nicht nutzen können. Erhalten Sie keine zufriedenstellende Antwort, können Sie sich an die Schwerbehindertenvertretung oder an die Schlichtungsstelle des Landes wenden.
web-info-title-easy = Leichte Sprache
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

## The public page

web-public-start = Was Kreise schon gelöst haben
web-start-used = Von Kreisen genutzt
web-public-legal = Impressum
web-public-privacy = Datenschutz
web-public-feed = Neue Einträge
web-public-files = Sie erhalten die Dateien so, wie sie veröffentlicht wurden, ohne Virenprüfung.
web-public-files-elsewhere = So erhalten Sie die Dateien
web-public-failed = Bitte versuchen Sie es in einer Minute noch einmal.
web-public-connect = Daten nutzen
web-public-connect-text = Mit dem freien Programm kreisnetz laden Sie alle Kataloge auf Ihren Rechner, prüfen die Unterschriften und rufen Dateien ab. Ein Konto brauchen Sie dafür nicht.
web-public-connect-none = Zurzeit gibt es keine Einladung, weil kein Mitglied eine Adresse veröffentlicht hat.
web-public-connect-join = Kreise und Gemeinden, die selbst veröffentlichen möchten, fahren danach fort mit:
web-public-invitation = Einladung als Text
web-public-data = Jede Suche gibt es auch als Tabelle, als JSON und als Feed:
web-public-text-about =
    Viele Kreise stehen vor denselben Aufgaben. Hier sehen Sie, was sie schon gelöst haben, wer es nutzt, was es dort kostet und wen Sie fragen können.
    # Was Sie hier finden
    Ein Baustein ist etwas, das eine Verwaltung übernehmen kann: Software, ein Leitfaden, ein Vertragsmuster. Ein Dienst ist ein Angebot, das ein Kreis vor Ort betreibt. Erprobungen und Evaluationen berichten, wie es gelaufen ist.
    # Woher die Angaben kommen
    Jedes Mitglied führt seinen eigenen Katalog, unterschreibt ihn elektronisch und verantwortet seinen Inhalt. Wir geben die Kataloge unverändert wieder. Die Unterschrift belegt, von wem eine Angabe stammt, nicht, ob sie zutrifft.
    # Wie die Kosten gerechnet sind
    Fünf Jahre sind die einmaligen Kosten und fünfmal die jährlichen, brutto und ohne eigenes Personal. Jeder Kreis zählt einmal. Ab drei Angaben zeigen wir den mittleren Wert (Median) und nennen Ausreißer gesondert.
    # Was über Sie gespeichert wird
    kreisnetz speichert nicht, was Sie suchen oder lesen, und setzt keine Cookies. Für unseren Webserver gilt unsere Datenschutzerklärung.
    # Fragen und Hinweise
    Unsere Anschrift finden Sie im Impressum.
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
web-public-text-accessibility =
    Diese Seiten sollen für alle nutzbar sein. Maßstab ist die Norm EN 301 549 (WCAG 2.1, Stufe AA).
    # Stand der Vereinbarkeit
    Die Seiten lassen sich mit der Tastatur bedienen und auf 400 Prozent vergrößern. Was Karten und Balken zeigen, steht auch in Tabellen.
    Diese Erklärung vom Dezember 2026 beruht auf einer Selbstbewertung. Ein BITV-Test und eine Prüfung mit Vorleseprogrammen stehen noch aus.
    # Nicht barrierefreie Inhalte
    Texte und Dateien der Mitglieder geben wir unverändert wieder; sie können Barrieren enthalten. Erläuterungen in Gebärdensprache gibt es nicht.
    # Barrieren melden
    Bitte teilen Sie uns mit, was Sie nicht nutzen können. Unsere Anschrift finden Sie im Impressum. Erhalten Sie keine zufriedenstellende Antwort, können Sie sich an die Schlichtungsstelle des Landes wenden.
