mail-command = Unsere Nachnutzung stellt die IT mit diesem Befehl um: { $command }
mail-contact = Für Rückfragen: { $contact }
mail-footer = Diese Nachricht wurde automatisch von kreisnetz versandt. Zeilen mit einem senkrechten Strich können Texte anderer Herausgeber enthalten. Empfänger und Häufigkeit stellt Ihre IT ein.
mail-greeting = Guten Tag,
mail-heading-adoption = { $county } meldet sich zu einem unserer Einträge
mail-heading-all_clear = { $county } gibt Entwarnung
mail-heading-answer = { $county } hat geantwortet
mail-heading-blocked = Etwas, das wir nutzen oder erwägen, wurde gesperrt
mail-heading-charter = Die Satzung des Netzes wurde geändert
mail-heading-discontinued = { $county } hat etwas eingestellt, das wir nutzen oder erwägen
mail-heading-earlier_version = { $county } bietet wieder eine frühere Version an
mail-heading-maintenance_ended = Etwas, das wir nutzen oder erwägen, wird nicht mehr gewartet
mail-heading-maintenance_ending = Die Pflege von etwas, das wir nutzen oder erwägen, endet bald
mail-heading-new_identity = { $county } ist dem Netz neu beigetreten
mail-heading-new_version = { $county } hat eine neue Version veröffentlicht
mail-heading-offer = { $county } bietet Hilfe an
mail-heading-publisher_returned = { $county } ist nach langer Pause wieder aktiv
mail-heading-publisher_silent = { $county } war längere Zeit nicht aktiv
mail-heading-questions = Andere Kreise haben Fragen
mail-heading-recall = { $county } warnt vor etwas, das wir nutzen oder erwägen
mail-heading-recall_other = { $county } warnt vor anderen Versionen von etwas, das wir nutzen oder erwägen
mail-heading-refused = Einer unserer Einträge ist fehlerhaft
mail-heading-report = { $county } hat einen Bericht veröffentlicht
mail-heading-request = { $county } hat eine Frage
mail-heading-revised = { $county } hat einen Eintrag überarbeitet
mail-heading-superseded = { $county } hat einen Nachfolger für etwas benannt, das wir nutzen oder erwägen
mail-heading-unavailable = Etwas, das wir nutzen oder erwägen, ist nicht mehr verfügbar
mail-heading-unlisted = { $county } führt eine bei uns gespeicherte Version nicht mehr auf
mail-heading-variant = { $county } hat eine Weiterentwicklung veröffentlicht
mail-heading-withdrawn = { $county } hat etwas zurückgezogen, das wir nutzen oder erwägen
mail-hint = Nächster Schritt: { $value }
mail-lost = Die Datei mail.json im Datenordner war nicht lesbar und wurde neu angelegt. Bitte prüfen Sie den Datenträger und lesen Sie den Posteingang: <cmd>{ $kreisnetz } posteingang</cmd>
mail-more-items = Weitere Nachrichten, die hier nicht aufgeführt sind: { $count }
mail-outdated = Diese Nachricht konnte erst verspätet zugestellt werden und ist inzwischen überholt. Bitte sehen Sie sich den aktuellen Stand an.
mail-partner = Ein Partner des Netzes
mail-subject-alarm = Dringend: Ein anderer Rechner hat mit unserem Schlüssel signiert
mail-subject-alert =
    { $first }{ $more ->
        [0] {""}
        [one] {" "}und eine weitere Nachricht
       *[other] {" "}und { $more } weitere Nachrichten
    }
mail-subject-digest = Zusammenfassung: Neues für unseren Kreis
mail-subject-health = Der Knoten meldet eine Störung: { $checks }
mail-subject-lost = Nachrichten sind möglicherweise verloren gegangen
mail-subject-test = Testnachricht
mail-test = Diese Nachricht wurde mit „<cmd>{ $kreisnetz } doctor</cmd>“ versandt. Sie müssen nichts tun.
mail-test-sent = der Mailserver hat eine Testnachricht angenommen; bitte sehen Sie in diesen Postfächern nach: { $mailboxes }
mail-to-do-recall = Bitte lassen Sie die IT prüfen, ob wir eine betroffene Version einsetzen.
mail-to-do-request = Wenn Sie helfen können, antworten Sie bitte auf der Seite der Frage.
mail-version = Angeboten wird Version { $after }.
mail-versions = Angeboten wird Version { $after }; bei uns ist Version { $before } vermerkt.
