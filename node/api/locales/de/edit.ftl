### The forms. `node/web/src/edit/wording.rs` explains the keys of the fields.

edit-add = { $value } hinzufügen
edit-add-entry = Weiteren Eintrag angeben
edit-after = Künftig
edit-again = Erneut bearbeiten? [J/n]
edit-allow = Ich habe diese Datei geprüft. Sie darf unverändert öffentlich werden.
edit-answer-we-use = Wir nutzen { $names }.

edit-approve = Freigeben und veröffentlichen
edit-approve-own = Jetzt veröffentlichen
edit-approve-withdraw = Jetzt zurückziehen

edit-back = Angaben ändern
edit-before = Bisher
edit-by = Vorschlag von { $value }

edit-change-add = Neu: { $title } ({ $kind })
edit-change-change = Änderung: { $title } ({ $kind })
edit-change-use = Unsere Meldung
edit-change-withdraw = Wird zurückgezogen: { $title } ({ $kind })

edit-changed-meanwhile = Es wurde nichts veröffentlicht, weil sich der Vorschlag oder der Eintrag inzwischen geändert hat. Bitte prüfen Sie den neuen Stand.

edit-choice-accessibility-none = Nein
edit-choice-adoption-operating_model-self-hosted = Wir selbst
edit-choice-asset-state-discontinued = Wird nicht mehr angeboten
edit-choice-asset-state-operation = Fertig und im Einsatz
edit-choice-asset-state-planned = In Vorbereitung
edit-choice-reuse-stage-operation = Wir verwenden das Dokument
edit-choice-withdraw-reason-legal = Rechtliche Gründe
edit-choice-withdraw-reason-mistake = Irrtümlich veröffentlicht
edit-choice-withdraw-reason-personal-data = Enthält personenbezogene Daten
edit-choice-withdraw-reason-replaced = Durch einen anderen Eintrag ersetzt

edit-choose = Bitte wählen

edit-closed = Ihre erledigten Vorschläge
edit-column-author = Erstellt von
edit-column-changed = Zuletzt geändert
edit-column-outcome = Ergebnis
edit-column-proposal = Vorschlag

edit-discard = Vorschlag verwerfen
edit-discard-now = Endgültig verwerfen
edit-discard-text = Die Angaben und die hochgeladenen Dateien werden gelöscht. Veröffentlichte Einträge bleiben unverändert.

edit-discarded-by = Verworfen von { $name }, { $when }
edit-disk-full = Der Speicherplatz des Servers ist erschöpft. Bitte informieren Sie die IT.

edit-done-created = Der Eintrag ist veröffentlicht.
edit-done-discarded = Der Vorschlag ist verworfen.
edit-done-published = Die Änderung ist veröffentlicht.
edit-done-recalled = Der Rückruf ist veröffentlicht. Alle Kreise, die ihre Nutzung gemeldet haben, werden automatisch gewarnt.
edit-done-released = Die neue Version ist veröffentlicht. Die nachnutzenden Kreise erhalten eine Nachricht.
edit-done-reported = Die Meldung ist veröffentlicht.
edit-done-withdrawn = Der Eintrag oder die gewählte Version ist zurückgezogen.

edit-expiry = Ein unveröffentlichter Vorschlag wird { $value } Tage nach dem letzten Speichern gelöscht.
edit-failed = Ein technischer Fehler ist aufgetreten. Bitte informieren Sie die IT.

edit-file-add = Neue Datei ({ $value }):
edit-file-change = Ersetzte Datei ({ $value }):
edit-file-withdraw = Entfernte Datei ({ $value }):

edit-gone = Dieser Vorschlag ist nicht offen. Er wurde veröffentlicht, verworfen oder nach 30 Tagen oder zusammen mit seinem Eintrag gelöscht. Falls Sie sich soeben neu anmelden mussten, gehen Sie im Browser zurück und senden Sie das Formular noch einmal.

edit-hint-adoption-experience = Was läuft gut, was war schwierig?
edit-hint-adoption-since = Der Tag, an dem die Einführung oder der Betrieb begann oder die Nutzung endete. Ändern Sie nur den Stand, gilt der heutige Tag.
edit-hint-adoption-summary = Was leistet es bei uns? Ein Satz genügt.
edit-hint-all-clear-versions = Ohne Angabe gilt die Entwarnung für alle Rückrufe dieses Eintrags.
edit-hint-asset-summary = Worum geht es? Ein Satz mit höchstens 150 Zeichen.
edit-hint-asset-tasks = Wählen Sie bis zu drei Aufgaben. Nur eine Strategie darf mehr nennen.
edit-hint-asset-version = Zum Beispiel 1.0 oder 2026.
edit-hint-contact = Eine Stelle wie „Fachdienst Verkehr“, keine Person. Ohne Angabe gilt der Kontakt aus unserem Profil.
edit-hint-county-contact = Eine Stelle wie „Fachdienst Digitalisierung“, keine Person.
edit-hint-description = Bitte nennen Sie keine Personen.
edit-hint-files = Etwa die Anleitung als PDF und Bildschirmfotos (PNG oder JPEG). Alle Dateien werden öffentlich.
edit-hint-licence = Die Lizenz lässt sich später ergänzen. Bis dahin müssen andere Kreise nachfragen.
edit-hint-recall-reason = Was ist das Problem, und was sollen die Kreise tun? Höchstens 500 Zeichen.
edit-hint-recall-versions = Rufen Sie die angebotene Version zurück, tritt keine andere an ihre Stelle. Um eine berichtigte oder eine frühere Version anzubieten, laden Sie anschließend deren Datei hoch.
edit-hint-release-version = Zum Beispiel 2.0 oder 2026. Ohne Nummer wird das Datum angezeigt.
edit-hint-report-participants = Bei weniger als fünf lassen Sie das Feld bitte leer.
edit-hint-report-summary = Ein bis zwei Sätze. Sie werden bei der Lösung zitiert.
edit-hint-request-deadline = Danach erscheint der Eintrag nicht mehr in der Suche.
edit-hint-request-title = Wenige Worte genügen, etwa „Wohngeldantrag online“.
edit-hint-reuse-experience = Schon ein Satz hilft anderen Kreisen, etwa dazu, was wir anpassen mussten.
edit-hint-searchable = Wenn Sie nicht „Nein“ wählen, finden andere das Dokument auch über die Wörter darin.
edit-hint-stage = Auch Interesse oder ein beendeter Einsatz hilft anderen Kreisen.
edit-hint-summary = Ein Satz mit höchstens 150 Zeichen. Er erscheint in der Suche.
edit-hint-tasks = Wählen Sie aus der Liste oder geben Sie ein Stichwort ein.
edit-hint-update = Eine Warnung vor der früheren Version bleibt bestehen, bis die IT sie als erledigt vermerkt.
edit-hint-withdraw-pictures = Sie gehören zum Eintrag und können dieselben Daten zeigen.
edit-hint-withdraw-reason = Nur bei personenbezogenen Daten oder rechtlichen Gründen löschen alle Kreise ihre Kopien binnen eines Tages. Sie können das auch nachträglich auf der Seite des Eintrags veranlassen.
edit-hint-withdraw-versions = Ohne Auswahl wird der ganze Eintrag zurückgezogen.

edit-hits = Bitte wählen Sie einen Treffer:
edit-home = Zur Übersicht

edit-intro-all-clear = Damit ist der Rückruf aufgehoben. Die gewarnten Kreise erhalten eine Nachricht.
edit-intro-asset = Beginnen Sie mit der Datei. Titel, Art und Aufgabe werden danach vorgeschlagen.
edit-intro-close = Die Frage erscheint dann nicht mehr unter den offenen Fragen. Sie bleibt mit ihren Antworten lesbar.
edit-intro-erase = Der Eintrag { $value } ist bereits zurückgezogen. Wenn Sie ihn löschen lassen, entfernen alle Kreise ihre Kopien binnen eines Tages.
edit-intro-recall = Alle nachnutzenden Kreise werden gewarnt. Der Eintrag bleibt mit der Warnung sichtbar.
edit-intro-release = Die nachnutzenden Kreise erhalten eine Nachricht. Die neue Datei ersetzt die bisherige Hauptdatei; Anlagen bleiben erhalten. Die frühere Version bleibt abrufbar, bis Sie sie zurückziehen.
edit-intro-reuse = Die Meldung ist öffentlich. Sie erfahren dann von neuen Versionen und Rückrufen.
edit-intro-use = Die Meldung ist öffentlich. Wer nur Interesse meldet, geht keine Verpflichtung ein.
edit-intro-withdraw = Der Eintrag verschwindet bei allen Kreisen aus der Suche. Wird etwas nur nicht mehr angeboten oder genutzt, ändern Sie besser den Eintrag; so bleiben die Erfahrungen erhalten.

edit-item = Angabe
edit-item-entry = Eintrag
edit-item-files = Datei
edit-item-links = Link

edit-kept = Ihr Text bleibt erhalten. Später veröffentlichen: <cmd>{ $kreisnetz } veröffentlichen { QUOTE($path) }</cmd>
edit-kept-removed = { $path } ist veröffentlicht und wurde gelöscht. Den Eintrag ändern: <cmd>{ $kreisnetz } bearbeiten NAME</cmd>
edit-kinds = Andere Einträge anlegen

edit-label-adoption-about = Eintrag
edit-label-adoption-costs = Unsere Kosten
edit-label-adoption-description = Hinweis für andere Kreise
edit-label-adoption-operating_model = Wer betreibt die Lösung für uns?
edit-label-adoption-since = Seit wann?
edit-label-adoption-tasks = Wofür setzen wir es ein?
edit-label-all_clear = Grund der Entwarnung
edit-label-answer-description = Unsere Antwort
edit-label-asset-about = Zu welcher Lösung gehört das Material?
edit-label-asset-description = Ausführliche Beschreibung
edit-label-asset-state = Wie ist der Stand?
edit-label-asset-type = Art
edit-label-contact-email = E-Mail (Funktionspostfach)
edit-label-costs-covers = Was ist in den Beträgen enthalten?
edit-label-costs-estimate = Die Beträge sind geschätzt
edit-label-costs-once = Euro einmalig, brutto
edit-label-costs-yearly = Euro im Jahr, brutto
edit-label-despite_recall = Wir kennen den Rückruf und bleiben trotzdem bei der Nutzung
edit-label-effort_days = Aufwand in Personentagen
edit-label-files = Dateien
edit-label-files-label = Beschriftung
edit-label-files-path = Name
edit-label-files-role = Art der Datei
edit-label-licence = Was dürfen andere damit tun?
edit-label-links = Links
edit-label-links-rel = Art des Links
edit-label-links-url = Internetadresse
edit-label-offer-about = Zu welcher Frage oder Lösung?
edit-label-offer-description = Was können wir berichten oder anbieten?
edit-label-own_share = Eigenanteil in Prozent
edit-label-privacy = Welche Daten werden damit verarbeitet?
edit-label-product = Produkt
edit-label-product-name = Name des Produkts
edit-label-programme-amount = Höchstbetrag je Vorhaben in Euro
edit-label-recall-reason = Grund des Rückrufs
edit-label-release-release_notes = Was ist neu?
edit-label-release-version = Neue Versionsnummer
edit-label-report-about = Um welche Lösung oder Unterlage geht es?
edit-label-report-description = Der Bericht im Einzelnen
edit-label-report-summary = Was ist das wichtigste Ergebnis?
edit-label-repository = Internetadresse des Quelltexts
edit-label-request-description = Was möchten wir wissen?
edit-label-reuse-about = Dokument
edit-label-reuse-experience = Wofür verwenden wir das Dokument?
edit-label-searchable = Soll der Text der Dateien durchsuchbar sein?
edit-label-stage = Wie weit sind wir?
edit-label-summary = Kurzbeschreibung
edit-label-tasks = Um welche Aufgabe geht es?
edit-label-update = Wir haben auf die neueste Version umgestellt (nur interner Vermerk)
edit-label-url = Internetadresse
edit-label-uses = Mit welcher Lösung wird der Dienst erbracht?
edit-label-versions = Betroffene Versionen
edit-label-withdraw-copies = Sollen auch die anderen Versionen und Einträge mit diesen Dateien gelöscht werden?
edit-label-withdraw-pictures = Sollen auch Logo und Bildschirmfotos entfernt werden?
edit-label-withdraw-reason = Grund

edit-language-cs = Tschechisch
edit-language-da = Dänisch
edit-language-de-simple = Leichte Sprache
edit-language-dsb = Niedersorbisch
edit-language-frr = Nordfriesisch
edit-language-hsb = Obersorbisch
edit-language-nds = Niederdeutsch

edit-lead-approve = Dieser Vorschlag ist noch nicht veröffentlicht. Bitte prüfen Sie die Angaben, denn sie erscheinen im Namen des Hauses.
edit-lead-ask-author = So lässt sich der Vorschlag nicht veröffentlichen. Bitte lassen Sie ihn von { $value } überarbeiten.
edit-lead-four-eyes = Ihr Vorschlag ist gespeichert, aber noch nicht veröffentlicht. Nach dem Vier-Augen-Prinzip muss ihn eine andere Person freigeben. Bitte prüfen Sie die Angaben und senden Sie ihr dann die Adresse dieser Seite. Eine automatische Benachrichtigung erfolgt nicht.
edit-lead-invalid = So lässt sich der Vorschlag nicht veröffentlichen. Bitte prüfen Sie ihn unter „Angaben ändern“.
edit-lead-send = Ihr Vorschlag ist gespeichert, aber noch nicht veröffentlicht. Bitte prüfen Sie die Angaben und senden Sie dann die Adresse dieser Seite an eine Person, die zur Freigabe berechtigt ist. Eine automatische Benachrichtigung erfolgt nicht.
edit-lead-unchanged = Die veröffentlichten Angaben sind bereits auf diesem Stand. Sie können den Vorschlag verwerfen.

edit-licence-data = Als offene Daten nutzen ({ $value })
edit-licence-documents = Texte frei verwenden, mit Namensnennung ({ $value })
edit-licence-free = Alles, ohne Bedingungen ({ $value })
edit-licence-name = Die Kurzbezeichnung der Lizenz, etwa GPL-3.0-or-later, oder „proprietär“.
edit-licence-none = Noch nicht geklärt
edit-licence-official = Amtliches Werk, ohne urheberrechtlichen Schutz (§ 5 UrhG)
edit-licence-other = Eine andere Lizenz (im nächsten Schritt angeben)
edit-licence-other-software = Als freie Software unter { $value } nutzen
edit-licence-proprietary = Nur nach Vereinbarung nutzen (keine freie Lizenz)
edit-licence-share-alike = Texte frei verwenden, Bearbeitungen bleiben frei ({ $value })
edit-licence-software = Als freie Software nutzen, Lizenz der EU für Behörden ({ $value })

edit-lines = Eine Angabe je Zeile.
edit-mailbox = Kontakt:
edit-main-need = Andere Kreise fragen
edit-main-need-text = Wir haben im Katalog nichts Passendes gefunden und fragen nach einer Lösung oder nach Rat.
edit-main-report = Von Erfahrungen berichten
edit-main-report-text = Wir haben etwas erprobt oder ausgewertet und sagen, was dabei herausgekommen ist.
edit-main-service = Einen eigenen Dienst vorstellen
edit-main-service-text = Wir betreiben ein Angebot, von dem andere Kreise lernen können.
edit-main-solution = Dokument oder Software anbieten
edit-main-solution-text = Wir haben ein Konzept, eine Satzung, eine Vorlage, einen Leitfaden oder ein Programm zur Nachnutzung.
edit-main-use = Interesse oder Nutzung melden
edit-main-use-text = Wir nutzen eine Lösung aus dem Katalog, interessieren uns dafür oder haben die Nutzung beendet.
edit-missing-release = Bitte laden Sie die Datei der neuen Version hoch.
edit-missing-task = Bitte wählen Sie eine Aufgabe. Wenn keine passt, wählen Sie „Sonstiges“.
edit-mistakes =
    { $value ->
        [one] Bitte prüfen Sie eine Angabe
       *[other] Bitte prüfen Sie { $value } Angaben
    }
edit-more = Weitere Angaben (freiwillig)
edit-more-asset = Weitere Angaben (freiwillig), etwa Kosten und Kontakt
edit-new = { $value } anlegen
edit-no-hits = Dazu wurde nichts gefunden. Versuchen Sie es mit einem anderen Wort.
edit-no-peers = Zurzeit ist kein anderer Kreis verbunden. Die anderen erfahren davon, sobald eine Verbindung besteht.
edit-not-yet = Veröffentlicht wird erst nach der Vorschau.
edit-nothing = keine Angabe
edit-offer-title = Antwort auf „{ $title }“
edit-only-date = Der Inhalt bleibt gleich. Der Eintrag erhält das heutige Datum.
edit-open = Offene Vorschläge
edit-optional = { $value } (freiwillig)
edit-others = Weitere Funktionen
edit-ours = Unsere Einträge ändern oder zurückziehen
edit-outdated = Der veröffentlichte Eintrag wurde geändert, seit dieses Formular ausgefüllt wurde.
edit-outdated-row = { $value }. Der Eintrag wurde inzwischen geändert. Wer den Vorschlag erstellt hat, muss ihn erneut öffnen und speichern.
edit-outdated-text = Ihre Änderungen sind erhalten; die übrigen Felder folgen dem veröffentlichten Eintrag. Gehen Sie weiter zur Vorschau: Dort sehen Sie alles, was Sie überschreiben würden. Sie können den Vorschlag auch verwerfen und mit dem aktuellen Eintrag neu beginnen.
edit-owner = Administration

edit-pointer-all_clear = Für diesen Eintrag gilt bereits ein Rückruf.
edit-pointer-all_clear-link = Entwarnung geben
edit-pointer-earlier_entry = Geht es um eine neue Version?
edit-pointer-earlier_entry-link = Bisherigen Eintrag auswählen
edit-pointer-open = Dazu ist bereits ein Vorschlag offen.
edit-pointer-open-link = Zum Vorschlag
edit-pointer-recall = Gibt es einen schweren Fehler?
edit-pointer-recall-link = Die nutzenden Kreise warnen (Rückruf)
edit-pointer-recall_more = Sind im Gegenteil weitere Versionen betroffen?
edit-pointer-recall_more-link = Weiteren Rückruf veröffentlichen
edit-pointer-search = Vielleicht gibt es den Eintrag schon.
edit-pointer-search-link = Im Katalog suchen
edit-pointer-service = Möchten Sie nichts weitergeben, sondern nur ein Angebot vorstellen, etwa Ihren Rufbus?
edit-pointer-service-link = Einen Dienst eintragen
edit-pointer-withdraw = Soll der Eintrag ganz verschwinden?
edit-pointer-withdraw-link = Aus dem Katalog zurückziehen

edit-preview = Vorschau

edit-profile = Unser Profil ändern
edit-profile-contact = Öffentlicher Kontakt (aus unserem Profil)
edit-published-by = Veröffentlicht von { $name }, { $when }
edit-published-entry = Zum veröffentlichten Eintrag

edit-refused = Das ist leider nicht möglich
edit-refused-body = Das Formular kam unvollständig an. Bitte gehen Sie im Browser zurück und senden Sie es noch einmal.
edit-refused-groups =
    Sie sind angemeldet, dürfen aber keine Einträge bearbeiten. Bitte wenden Sie sich an die IT.
    Für die IT: Die Gruppen blieben unbeachtet, weil der Header Remote-Groups mehrfach oder nicht in UTF-8 ankam. Der Webserver muss ihn mit einem einzigen Header überschreiben, der alle Gruppen enthält, getrennt durch web.group_separator.
edit-refused-host =
    Unter dieser Adresse lässt sich nichts bearbeiten.
    Für die IT: Der Webserver muss den Header Host weitergeben, und der Name muss in web.allowed_hosts stehen.
edit-refused-link =
    Dieser Link wurde bereits verwendet oder ist abgelaufen. Gespeicherte Vorschläge bleiben erhalten.
    Einen neuen Link erhalten Sie mit: <cmd>{ $kreisnetz } web --edit</cmd>
edit-refused-login =
    Zum Bearbeiten müssen Sie angemeldet sein.
    Für die IT: Der Webserver muss genau einen Header Remote-User mit dem Anmeldenamen senden.
edit-refused-method = Bitte verwenden Sie die Formulare unter „Beitragen“.
edit-refused-origin =
    Das Formular kam nicht erkennbar von dieser Seite und wurde nicht gespeichert. Mit „Zurück“ im Browser gelangen Sie wieder zu Ihren Angaben.
    Für die IT: Origin muss zu Host passen, auch im Port. Der Webserver darf hier nicht Referrer-Policy: no-referrer setzen.
edit-refused-role =
    Sie sind angemeldet, dürfen aber keine Einträge bearbeiten. Bitte wenden Sie sich an die IT.
    Für die IT: Der Webserver hat den Namen { $name } und { $count ->
        [0] keine Gruppe
        [one] die Gruppe { $groups }
       *[other] die Gruppen { $groups }
    } übermittelt. Der Name oder eine Gruppe muss in web.editors oder web.approvers stehen. Erscheinen mehrere Gruppen als eine, setzen Sie web.group_separator.
edit-refused-size = Die Angaben sind zu umfangreich. Bitte gehen Sie im Browser zurück und kürzen Sie den Text oder wählen Sie kleinere Dateien.

edit-remove = Entfernen

edit-row = { $label } { $number }
edit-save = Zwischenspeichern
edit-saved = Ihre Angaben sind gespeichert. Sie finden den Vorschlag 30 Tage lang unter „Beitragen“.
edit-search-hint = Suchen Sie nach dem Titel und wählen Sie dann einen Treffer.

edit-send = Per E-Mail um Freigabe bitten
edit-send-address = Adresse dieser Seite, zum Kopieren
edit-send-body = Bitte prüfen Sie diesen Vorschlag und geben Sie ihn frei:
edit-send-subject = Bitte um Freigabe: { $value }
edit-solution = Um welche Lösung oder Unterlage geht es?
edit-solution-hint = Suchen Sie nach dem Namen und wählen Sie einen Treffer.
edit-solution-missing = Steht sie nicht in der Liste? Ein gekauftes Produkt können Sie als eigenen Dienst beschreiben.
edit-solution-more = Dies sind nur die ersten Treffer. Weitere finden Sie über die Suche nach dem Namen.

edit-solution-none = Dazu wurde nichts gefunden. Ein gekauftes Produkt können Sie als eigenen Dienst beschreiben.
edit-start = Was möchten Sie beitragen?

edit-strategy = Strategie

edit-symbol = In Zeile { $line } folgt auf „{ $text }“ ein Symbol, das nicht übernommen werden kann, etwa aus Wingdings. Bitte ersetzen Sie es durch ein Wort.
edit-symbol-first = Zeile { $line } beginnt mit einem Symbol, das nicht übernommen werden kann, etwa aus Wingdings. Bitte ersetzen Sie es durch ein Wort.
edit-take-files = Der Eintrag nennt diese Dateien. Aus diesem Ordner übernehmen? [j/n]
edit-task-add = Weitere Aufgabe angeben
edit-task-number = Aufgabe { $value }
edit-task-suggested = Bitte prüfen Sie diesen Vorschlag:

edit-text-unchanged = Der Text ist unverändert. Ist Ihr Editor noch geöffnet, lassen Sie ihn warten: EDITOR="code --wait"
edit-title-all-clear = Entwarnung geben
edit-title-answer = Antworten
edit-title-asset = Dokument oder Software anbieten
edit-title-change = Eintrag ändern
edit-title-of-file = Vorschlag nach dem Dateinamen: { $value }
edit-title-offer = Antworten oder Hilfe anbieten
edit-title-recall = Rückruf veröffentlichen
edit-title-release = Neue Version veröffentlichen
edit-title-report = Einen Bericht veröffentlichen
edit-title-request = Andere Kreise fragen
edit-title-reuse = Nachnutzung melden
edit-title-strategy = Eine Strategie veröffentlichen
edit-title-use = Interesse oder Nutzung melden
edit-title-withdraw = Eintrag zurückziehen

edit-to-preview = Weiter zur Vorschau
edit-typed = Ihre Eingaben, zum Kopieren:
edit-unavailable = nicht verfügbarer Eintrag ({ $value })
edit-unsaved = Noch nicht gespeichert
edit-unsaved-text = { $value } Ihre Angaben stehen noch im Formular; Dateien müssen Sie erneut auswählen.
edit-untitled = Ohne Titel

edit-upload = Dateien auswählen
edit-upload-hint = Mehrere sind möglich. Spätestens mit der Vorschau werden sie hochgeladen; gleichnamige Dateien werden ersetzt.
edit-upload-now = Hochladen
edit-upload-refused = „{ $name }“ wurde nicht gespeichert. { $why }
edit-upload-renamed = Es gibt bereits eine Datei „{ $name }“. Ihre Datei wurde deshalb als „{ $stored }“ gespeichert. Falls Sie nur eine der beiden brauchen, entfernen Sie bitte die andere.

edit-upload-split = Hochladen und jede Datei einzeln anbieten
edit-user = Angemeldet als { $value }. Ihr Name wird nicht veröffentlicht.
edit-version = derzeit Version { $value }
edit-version-in-use = Intern vermerkte Version (wird nicht veröffentlicht; die IT kann eine andere vermerken)
edit-view = Zum Eintrag:
edit-warnings = Bitte beachten Sie:
edit-was-closed = Dieser Vorschlag wurde bereits veröffentlicht oder verworfen. Ihre Eingaben sind als neuer Vorschlag gespeichert; bitte prüfen Sie, ob er noch nötig ist.
edit-whole-entry = Den ganzen Eintrag ansehen
edit-without-licence = keine; andere Kreise müssen vor der Verwendung bei uns nachfragen
edit-without-version = nicht angegeben
edit-words = Suchwörter anzeigen
edit-words-decline = Darauf verzichten
