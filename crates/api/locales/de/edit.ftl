## Start page, proposals and log

edit-start = Was möchten Sie beitragen?
edit-task-solution = Eine Lösung anbieten
edit-task-solution-text = Wir haben Software, eine Vorlage oder einen Leitfaden, den andere Kreise übernehmen können.
edit-task-use = Interesse oder Nutzung melden
edit-task-use-text = Wir nutzen ein gekauftes Produkt oder die Lösung eines anderen Kreises, interessieren uns dafür oder haben die Nutzung beendet.
edit-task-need = Andere Kreise fragen
edit-task-need-text = Wir haben im Katalog nichts Passendes gefunden und fragen nach einer Lösung oder nach Rat.
edit-others = Weitere Aufgaben
edit-kinds = Andere Einträge anlegen
edit-ours = Unsere Einträge ändern, bestätigen oder zurückziehen
edit-profile = Unser Profil ändern
edit-proposals = Alle Vorschläge und Protokoll
edit-open = Offene Vorschläge
edit-none-open = Zurzeit ist kein Vorschlag offen.
edit-log = Protokoll
edit-log-text = Die letzten Vorgänge. Das Protokoll bleibt in unserem Haus.
edit-column-proposal = Vorschlag
edit-column-state = Stand
edit-column-editors = Bearbeitet von
edit-column-changed = Zuletzt geändert
edit-column-event = Vorgang
edit-column-time = Zeitpunkt
edit-state-in-progress = in Bearbeitung
edit-state-submitted = wartet auf Freigabe
edit-state-returned = zurückgegeben
edit-event-submitted = eingereicht von { $value }
edit-event-returned = zurückgegeben von { $value }
edit-event-approved = freigegeben von { $value }
edit-event-failed = trotz Freigabe durch { $value } nicht veröffentlicht
edit-event-discarded = verworfen von { $value }
edit-done-published = Die Änderung ist veröffentlicht.
edit-done-created = Der Eintrag ist veröffentlicht.
edit-done-reported = Die Meldung ist veröffentlicht.
edit-done-released = Die neue Version ist veröffentlicht. Die nachnutzenden Kreise erhalten eine Nachricht.
edit-done-withdrawn = Der Eintrag ist zurückgezogen.
edit-done-recalled = Der Rückruf ist veröffentlicht. Alle Kreise, die ihre Nutzung gemeldet haben, werden automatisch gewarnt.
edit-done-submitted = Ihr Vorschlag ist eingereicht. Veröffentlicht wird er nach der Freigabe.
edit-done-returned = Der Vorschlag ist mit Ihrem Kommentar zurückgegeben.
edit-done-discarded = Der Vorschlag ist verworfen.
edit-no-peers = Zurzeit ist kein anderer Kreis verbunden. Die anderen erfahren davon, sobald eine Verbindung besteht.
edit-view = Zum Eintrag:
edit-untitled = Ohne Titel
edit-last-publication = Letzte Veröffentlichung
edit-user = Angemeldet als { $value }. Ihr Name wird nicht veröffentlicht.
edit-owner = Administration

## Titles and introductions of the forms

edit-new = { $value } anlegen
edit-title-asset = Eine Lösung anbieten
edit-title-adoption = Ein gekauftes Produkt eintragen
edit-intro-adoption = Auch für kostenlose Software, zu der es hier noch keinen Eintrag gibt.
edit-title-change = Eintrag ändern
edit-title-release = Neue Version veröffentlichen
edit-intro-release = Die nachnutzenden Kreise erhalten eine Nachricht. Die bisherigen Dateien bleiben erhalten.
edit-title-use = Interesse oder Nutzung melden
edit-intro-use = Die Meldung ist öffentlich. Wer nur Interesse meldet, geht keine Verpflichtung ein.
edit-title-confirm = Eintrag bestätigen
edit-intro-confirm = Damit erklären wir, dass die Angaben weiterhin stimmen. Andere Kreise sehen das heutige Datum.
edit-title-confirm-all = Alle Einträge bestätigen
edit-intro-confirm-all = Damit erklären wir, dass alle unsere Einträge weiterhin stimmen. Bitte sehen Sie sie vorher unter „Unsere Einträge“ durch.
edit-title-recall = Lösung zurückrufen
edit-intro-recall = Alle nachnutzenden Kreise werden gewarnt. Der Eintrag bleibt mit der Warnung sichtbar.
edit-title-all-clear = Entwarnung geben
edit-intro-all-clear = Damit ist der Rückruf aufgehoben. Die gewarnten Kreise erhalten eine Nachricht.
edit-title-withdraw = Eintrag zurückziehen
edit-intro-withdraw = Der Eintrag verschwindet bei allen Kreisen aus der Suche. Wird etwas nur nicht mehr angeboten oder genutzt, ändern Sie besser den Eintrag; so bleiben die Erfahrungen erhalten.
edit-title-vouch = Für ein neues Mitglied bürgen
edit-intro-vouch = Rufen Sie die Stelle unter ihrer amtlichen Telefonnummer an und lassen Sie sich die Prüfziffern vorlesen. Übernehmen Sie die Ziffern nicht aus einer E-Mail.
edit-title-table = Softwareliste hochladen
edit-intro-table = Aus jeder Zeile wird eine Nutzungsmeldung. Die Vorschau zeigt, wie die Spalten gelesen werden und was öffentlich wird. Dort können Sie Zeilen korrigieren oder weglassen.
edit-pointer-service = Möchten Sie nichts weitergeben, sondern nur ein Angebot vorstellen, etwa Ihren Rufbus?
edit-pointer-service-link = Einen Dienst eintragen
edit-pointer-search = Vielleicht gibt es die Lösung schon.
edit-pointer-search-link = Im Katalog suchen
edit-pointer-all-clear = Für diese Lösung gilt bereits ein Rückruf.
edit-pointer-all-clear-link = Entwarnung geben
edit-pointer-withdraw = Soll der Eintrag ganz verschwinden?
edit-pointer-withdraw-link = Aus dem Katalog zurückziehen
edit-pointer-recall = Hat die Lösung einen schweren Fehler?
edit-pointer-recall-link = Die nutzenden Kreise warnen (Rückruf)
edit-pointer-recall-more = Sind im Gegenteil weitere Versionen betroffen?
edit-pointer-recall-more-link = Weiteren Rückruf veröffentlichen
edit-pointer-open = Dazu ist bereits ein Vorschlag offen.
edit-pointer-open-link = Zum Vorschlag
edit-solution = Um welche Lösung oder welches Produkt geht es?
edit-solution-hint = Suchen Sie nach dem Namen und wählen Sie einen Treffer.
edit-solution-none = Dazu wurde nichts gefunden.
edit-solution-missing = Steht es nicht in der Liste?
edit-request-summary = Wir suchen Unterstützung zum Thema „{ $title }“.
edit-request-same = Wir haben denselben Bedarf und möchten uns mit anderen Kreisen abstimmen.
edit-offer-title = Antwort auf „{ $title }“

## Controls

edit-version = derzeit Version { $value }
edit-optional = { $value } (freiwillig)
edit-required-when = Erforderlich beim Stand: { $value }.
edit-chars-min = Mindestens { $value } Zeichen.
edit-lines = Eine Angabe je Zeile.
edit-place = Name des Kreises oder achtstelliger Gemeindeschlüssel.
edit-choose = Bitte wählen
edit-more = Weitere Angaben (freiwillig)
edit-more-asset = Weitere Angaben (freiwillig): Lizenz, Beschreibung, Kosten, Kontakt
edit-choice-asset-state-planned = In Vorbereitung
edit-title-report = Einen Bericht veröffentlichen
edit-title-offer = Antworten oder Hilfe anbieten
edit-title-request = Andere Kreise fragen
edit-label-uses = Mit welcher Lösung wird der Dienst erbracht?
edit-label-asset-about = Zu welcher Lösung gehört das Material?
edit-hint-report-participants = Bei weniger als fünf lassen Sie das Feld bitte leer.
edit-label-report-about = Um welche Lösung geht es?
edit-label-report-description = Was ist dabei herausgekommen?
edit-label-offer-about = Zu welcher Frage oder Lösung?
edit-label-offer-description = Was können wir berichten oder anbieten?
edit-hint-request-title = Wenige Worte genügen, etwa „Wohngeldantrag online“.
edit-label-request-description = Was möchten wir wissen?
edit-label-adoption-description = Hinweis für andere Kreise
edit-hint-adoption-contract_until = Zwölf, sechs und drei Monate vorher werden wir daran erinnert.
edit-hint-adoption-experience = Was läuft gut, was war schwierig?
edit-label-costs-covers = Was ist in den Beträgen enthalten?
edit-label-costs-estimate = Die Beträge sind geschätzt
edit-label-effort_days = Aufwand in Personentagen
edit-label-own_share = Eigenanteil in Prozent
edit-label-costs-once = Euro einmalig, brutto
edit-label-costs-yearly = Euro im Jahr, brutto
edit-hint-product-name = Ohne Versionsnummer. Ein Modul tragen Sie als eigenes Produkt ein.
edit-label-product-name = Name des Produkts
edit-label-adoption-tasks = Wofür setzen wir es ein?
edit-hint-asset-tasks = Höchstens drei. Bei einer Strategie fügen Sie alle Aufgaben hinzu, die sie vorsieht.
edit-hint-tasks = Höchstens drei.
edit-label-tasks = Um welche Aufgabe geht es?
edit-strategy = Strategie
edit-same-accept = Ja, so eintragen
edit-same = Meinen Sie { $value }?
edit-problem-task = Bitte wählen Sie eine Aufgabe. Wenn keine passt, wählen Sie „Sonstiges“.
edit-task-suggested = Kreuzen Sie diesen Vorschlag an, wenn er passt:
edit-task-filter = Oder nach Stichwort suchen
edit-task-add = Hinzufügen
edit-task-all = Aus allen Aufgaben wählen
edit-row = { $label } { $number }
edit-goal = Ziel { $value }
edit-add = { $value } hinzufügen
edit-remove = Entfernen
edit-search-hint = Suchen Sie nach dem Titel und wählen Sie dann einen Treffer.
edit-hits = Bitte wählen Sie einen Treffer:
edit-no-hits = Dazu wurde nichts gefunden. Versuchen Sie es mit einem anderen Wort.
edit-unavailable = nicht verfügbarer Eintrag ({ $value })
edit-upload = Dateien auswählen
edit-upload-hint = Mehrere sind möglich. Spätestens mit der Vorschau werden sie hochgeladen; gleichnamige Dateien werden ersetzt.
edit-upload-now = Hochladen
edit-upload-refused = „{ $name }“ wurde nicht gespeichert. { $why }
edit-table-stored = Hochgeladen ist „{ $value }“.
edit-to-preview = Weiter zur Vorschau
edit-save = Zwischenspeichern
edit-saved = Ihre Angaben sind gespeichert. Sie finden den Vorschlag unter „Beitragen“ wieder.
edit-not-yet = Veröffentlicht wird erst nach der Vorschau.
edit-discard = Vorschlag verwerfen
edit-discard-text = Die Angaben und die hochgeladenen Dateien werden gelöscht. Veröffentlichte Einträge bleiben unverändert.
edit-discard-now = Endgültig verwerfen
edit-comment = Zurückgegeben von { $user }: „{ $text }“
edit-conflict = Jemand hat dieselben Angaben geändert
edit-conflict-text = Hier steht die andere Fassung. Übernehmen Sie daraus, was gelten soll. Wenn Sie fortfahren, gilt der Inhalt des Formulars.
edit-unsaved = Noch nicht gespeichert
edit-unsaved-text = { $value } Ihre Angaben stehen noch im Formular; Dateien müssen Sie erneut auswählen.
edit-error-label = { $value }:
edit-mistakes =
    { $value ->
        [one] Bitte prüfen Sie eine Angabe
       *[other] Bitte prüfen Sie { $value } Angaben
    }
edit-language-de-simple = Leichte Sprache
edit-language-cs = Tschechisch
edit-language-da = Dänisch
edit-language-dsb = Niedersorbisch
edit-language-hsb = Obersorbisch
edit-language-frr = Nordfriesisch
edit-language-nds = Niederdeutsch
edit-licence-documents = Texte frei verwenden, mit Namensnennung ({ $value })
edit-licence-share-alike = Texte frei verwenden, Bearbeitungen bleiben frei ({ $value })
edit-licence-free = Alles, ohne Bedingungen ({ $value })
edit-licence-software = Als freie Software nutzen, Lizenz der EU für Behörden ({ $value })
edit-licence-other-software = Als freie Software unter { $value } nutzen
edit-licence-data = Als offene Daten nutzen ({ $value })
edit-licence-proprietary = Nur nach Vereinbarung nutzen (keine freie Lizenz)
edit-licence-other = Eine andere Lizenz (im nächsten Schritt angeben)
edit-licence-name = Die Kurzbezeichnung der Lizenz, etwa GPL-3.0-or-later, oder „proprietär“.
edit-licence-none = Noch nicht geklärt

## Fields. `wording.rs` in `crates/web/src/edit` explains the keys.

edit-label-summary = Kurzbeschreibung
edit-hint-summary = Ein Satz mit höchstens 150 Zeichen. Er erscheint in der Suche.
edit-hint-asset-summary = Was leistet die Lösung? Ein Satz mit höchstens 150 Zeichen.
edit-label-asset-description = Ausführliche Beschreibung
edit-hint-adoption-summary = Was leistet es bei uns? Ein Satz genügt.
edit-hint-description = Bitte nennen Sie keine Personen.
edit-hint-contact = Eine Stelle wie „Fachdienst Verkehr“, keine Person. Ohne Angabe gilt der Kontakt aus unserem Profil.
edit-hint-county-contact = Eine Stelle wie „Fachdienst Digitalisierung“, keine Person.
edit-label-contact-email = E-Mail (Funktionspostfach)
edit-label-links = Links
edit-label-links-rel = Art des Links
edit-label-links-url = Internetadresse
edit-label-asset-type = Art der Lösung
edit-label-asset-state = Wie weit ist die Lösung?
edit-choice-asset-state-operation = Fertig und im Einsatz
edit-choice-asset-state-discontinued = Wird nicht mehr angeboten
edit-label-licence = Was dürfen andere damit tun?
edit-hint-licence = Die Lizenz lässt sich später ergänzen. Bis dahin müssen andere Kreise nachfragen.
edit-hint-asset-version = Zum Beispiel 1.0 oder 2026.
edit-label-privacy = Welche Daten werden damit verarbeitet?
edit-choice-accessibility-none = Nein
edit-label-repository = Internetadresse des Quelltexts
edit-label-files = Dateien
edit-hint-files = Etwa die Anleitung als PDF und Bildschirmfotos (PNG oder JPEG). Alle Dateien werden öffentlich.
edit-label-files-path = Name
edit-label-files-role = Art der Datei
edit-label-files-label = Beschriftung (freiwillig)
edit-label-release-version = Neue Versionsnummer
edit-hint-release-version = Zum Beispiel 2.0 oder 2026.
edit-label-release-release_notes = Was ist neu?
edit-label-product = Produkt
edit-label-product-url = Internetadresse
edit-label-stage = Wie weit sind wir?
edit-hint-stage = Auch Interesse oder ein beendeter Einsatz hilft anderen Kreisen.
edit-label-adoption-since = Seit wann?
edit-hint-adoption-since = Der Tag, an dem die Einführung oder der Betrieb begann oder die Nutzung endete.
edit-label-adoption-about = Lösung
edit-label-adoption-operating_model = Wer betreibt die Lösung für uns?
edit-choice-adoption-operating_model-self-hosted = Wir selbst
edit-label-adoption-costs = Unsere Kosten
edit-label-update = Wir haben auf die neueste Version umgestellt (nur interner Vermerk)
edit-label-despite_recall = Wir kennen den Rückruf und nutzen die Lösung trotzdem
edit-hint-deadline = Danach erscheint der Eintrag nicht mehr in der Suche.
edit-label-recall-reason = Grund des Rückrufs
edit-hint-recall-reason = Was ist das Problem, und was sollen die Kreise tun? Höchstens 500 Zeichen.
edit-label-versions = Betroffene Versionen
edit-hint-recall-versions = Zum Beispiel: 2.0, 2.1. Ohne Angabe gilt der Rückruf für alle Versionen.
edit-label-all_clear = Grund der Entwarnung
edit-hint-all-clear-versions = Ohne Angabe gilt die Entwarnung für alle Rückrufe dieser Lösung.
edit-label-withdraw-reason = Grund
edit-choice-withdraw-reason-mistake = Irrtümlich veröffentlicht
edit-choice-withdraw-reason-replaced = Durch einen anderen Eintrag ersetzt
edit-choice-withdraw-reason-legal = Rechtliche Gründe
edit-choice-withdraw-reason-recall = Die Lösung hat einen schweren Fehler (Rückruf)
edit-choice-withdraw-reason-personal-data = Enthält personenbezogene Daten
edit-choice-withdraw-reason-merged = Zusammenlegung von Kreisen
edit-label-vouch-county = Kreis, Gemeinde oder Partner
edit-hint-vouch-county = Der Name aus der Bitte um Bürgschaft. Er ist hier erst bekannt, wenn sich die Stelle mit dem Netz verbunden hat; bitten Sie andernfalls deren IT, kreisnetz zu starten.
edit-label-check_digits = Vorgelesene Prüfziffern
edit-label-table = Tabelle
edit-hint-table = Excel, LibreOffice oder CSV. Eine Spalte mit den Namen der Produkte genügt.
edit-item = Angabe
edit-item-entry = Eintrag
edit-item-files = Datei
edit-item-links = Link

## Preview and approval

edit-preview = Vorschau
edit-by = Vorschlag von { $value }
edit-published-entry = Zum veröffentlichten Eintrag
edit-lead-approve = Dieser Vorschlag ist noch nicht veröffentlicht. Bitte prüfen Sie die Angaben, denn sie erscheinen im Namen des Hauses.
edit-lead-submit = Dieser Vorschlag ist noch nicht veröffentlicht. Bitte prüfen Sie die Angaben und reichen Sie den Vorschlag dann zur Freigabe ein.
edit-lead-waiting = Der Vorschlag ist eingereicht und wartet auf die Freigabe.
edit-lead-four-eyes = Der Vorschlag ist eingereicht. Nach dem Vier-Augen-Prinzip muss ihn jemand freigeben, der nicht daran mitgearbeitet hat.
edit-lead-unchanged = Die veröffentlichten Angaben sind bereits auf diesem Stand. Sie können den Vorschlag verwerfen.
edit-lead-invalid = So lässt sich der Vorschlag nicht veröffentlichen. Bitte prüfen Sie ihn unter „Angaben ändern“.
edit-warnings = Bitte beachten Sie:
edit-pages = Der Vorschlag ist auf { $pages } Seiten verteilt; dies ist Seite { $page }. Die Entscheidung gilt für alle Seiten (Einträge insgesamt: { $entries }).
edit-changed-while-paging = Der Vorschlag hat sich geändert, während Sie geblättert haben. Bitte prüfen Sie ihn von vorn.
edit-lapsing = Damit endet die Mitgliedschaft von { $value }.
edit-affected = Betroffen
edit-profile-contact = Öffentlicher Kontakt (aus unserem Profil)
edit-version-in-use = Intern vermerkte Version (wird nicht veröffentlicht)
edit-change-add = Neu: { $title } ({ $kind })
edit-change-change = Änderung: { $title } ({ $kind })
edit-change-withdraw = Wird zurückgezogen: { $title } ({ $kind })
edit-before = Bisher
edit-after = Künftig
edit-nothing = keine Angabe
edit-only-date = Der Inhalt bleibt gleich. Der Eintrag erhält das heutige Datum.
edit-whole-entry = Den ganzen Eintrag ansehen
edit-file-add = Neue Datei ({ $value }):
edit-file-change = Ersetzte Datei ({ $value }):
edit-file-withdraw = Entfernte Datei ({ $value }):
edit-approve = Freigeben und veröffentlichen
edit-approve-own = Jetzt veröffentlichen
edit-approve-withdraw = Jetzt zurückziehen
edit-submit = Zur Freigabe einreichen
edit-back = Angaben ändern
edit-return = Mit Kommentar zurückgeben
edit-return-label = Was soll geändert werden?
edit-return-now = Zurückgeben
edit-comment-missing = Bitte schreiben Sie dazu, was geändert werden soll.
edit-changed-meanwhile = Es wurde nichts veröffentlicht, weil sich der Vorschlag oder der Eintrag inzwischen geändert hat. Bitte prüfen Sie den neuen Stand.
edit-warning-recall_unexplained = Bitte rufen Sie die Lösung zusätzlich mit einer Begründung zurück. Erst dann werden alle betroffenen Kreise gewarnt.
edit-warning-recalled = Der Herausgeber hat diese Lösung zurückgerufen. Den Grund finden Sie auf der Seite der Lösung.

## Errors in a form

edit-problem-missing = Diese Angabe fehlt noch.
edit-problem-choice = Diese Auswahl ist hier nicht möglich. Bitte wählen Sie eine andere.
edit-problem-reference = Bitte suchen Sie den Eintrag und wählen Sie einen Treffer, oder entfernen Sie die Angabe.
edit-problem-place = „{ $actual }“ ist nicht eindeutig. Schreiben Sie etwa „Landkreis Uelzen“ oder den amtlichen Schlüssel.
edit-problem-licence = Bitte nennen Sie die Kurzbezeichnung einer Lizenz, etwa GPL-3.0-or-later, oder schreiben Sie „proprietär“.
edit-problem-wrong_type = Bitte schreiben Sie eine ganze Zahl.
edit-problem-one_of = Bitte nennen Sie einen Namen.
edit-problem-no_german = Bitte geben Sie den Text auch auf Deutsch an.
edit-problem-text_too_long = Es sind { $actual } Zeichen. Bitte kürzen Sie auf { $limit }.
edit-problem-list_too_long = Es sind höchstens { $limit } Angaben möglich.
edit-problem-list_duplicate = Eine Angabe kommt doppelt vor. Bitte entfernen Sie die Wiederholung.
edit-problem-number_range = Bitte schreiben Sie eine Zahl von { $least } bis { $limit }.
edit-problem-bad_euro = Welchen Betrag meinen Sie mit „{ $actual }“? Bitte schreiben Sie etwa 1500, 1,50 oder 4.800,50.
edit-problem-bad_date = Bitte schreiben Sie ein Datum wie 01.03.2026.
edit-problem-date_in_future = Der Tag darf nicht in der Zukunft liegen.
edit-problem-dates_out_of_order = Dieser Tag liegt vor dem Beginn. Bitte prüfen Sie die Reihenfolge der Daten.
edit-problem-bad_version = Bitte schreiben Sie die Version ohne Leerzeichen, etwa 2.1.
edit-problem-bad_url = Bitte schreiben Sie eine Adresse wie https://www.kreis.example/seite, ohne Umlaute und Leerzeichen.
edit-problem-bad_email = Bitte schreiben Sie eine Adresse wie verkehr@kreis.example.
edit-problem-bad_phone = Bitte schreiben Sie die Nummer mit Vorwahl, etwa 0581 820.
edit-problem-phone_in_text = „{ $actual }“ sieht nach einer Telefonnummer aus. Bitte tragen Sie sie unter „Kontakt“ ein.
edit-problem-entry_too_large = Der Eintrag ist insgesamt zu lang. Bitte kürzen Sie diese Angabe.
edit-problem-no_licence_file = Bitte laden Sie die Lizenz als Datei der Art „Lizenztext“ hoch.
edit-problem-image_too_large = Das Bild ist zu groß. Bitte laden Sie es in geringerer Auflösung hoch.
edit-problem-file_missing = Diese Datei liegt nicht vor. Bitte laden Sie sie erneut hoch oder entfernen Sie sie.
edit-problem-file_secret = Die Datei enthält vermutlich ein Kennwort oder einen Schlüssel. Bitte entfernen Sie sie.
edit-problem-file_person = Die Datei nennt eine Person. Bitte laden Sie sie ohne Namen und Kontaktdaten hoch.

## Refused requests

edit-refused = Das ist leider nicht möglich
edit-gone = Dieser Vorschlag ist nicht offen. Er wurde veröffentlicht, verworfen oder wegen einer neuen Anmeldung nicht gespeichert. Gehen Sie in diesem Fall im Browser zurück und senden Sie das Formular noch einmal.
edit-mailbox = Kontakt:
edit-home = Zur Übersicht
edit-refused-login =
    Zum Bearbeiten müssen Sie angemeldet sein.
    Für die IT: Der Webserver muss genau einen Header Remote-User mit dem Anmeldenamen senden.
edit-refused-role =
    Sie sind angemeldet, dürfen aber keine Einträge bearbeiten. Bitte wenden Sie sich an die IT.
    Für die IT: Der Webserver hat den Namen { $name } und { $count ->
        [0] keine Gruppe
        [one] die Gruppe { $groups }
       *[other] die Gruppen { $groups }
    } übermittelt. Der Name oder eine Gruppe muss in web.editors oder web.approvers stehen. Erscheinen mehrere Gruppen als eine, setzen Sie web.group_separator.
edit-refused-link =
    Dieser Link wurde bereits verwendet oder ist abgelaufen. Gespeicherte Vorschläge bleiben erhalten.
    Einen neuen Link erhalten Sie mit: kreisnetz web --edit
edit-refused-host =
    Unter dieser Adresse lässt sich nichts bearbeiten.
    Für die IT: Der Webserver muss den Header Host weitergeben, und der Name muss in web.allowed_hosts stehen.
edit-refused-origin =
    Das Formular kam nicht erkennbar von dieser Seite und wurde nicht gespeichert. Mit „Zurück“ im Browser gelangen Sie wieder zu Ihren Angaben.
    Für die IT: Origin muss zu Host passen, auch im Port. Der Webserver darf hier nicht Referrer-Policy: no-referrer setzen.
edit-refused-body = Das Formular kam unvollständig an. Bitte gehen Sie im Browser zurück und senden Sie es noch einmal.
edit-refused-size = Die Angaben sind zu umfangreich. Bitte gehen Sie im Browser zurück und kürzen Sie den Text oder wählen Sie kleinere Dateien.
edit-refused-method = Bitte verwenden Sie die Formulare unter „Beitragen“.
edit-pointer-template = Sie haben noch keine Liste?
edit-pointer-template-link = Arbeitsmappe zum Ausfüllen herunterladen
edit-title-undo = Letzte Veröffentlichung rückgängig machen
edit-undo-import = Veröffentlichung rückgängig machen
edit-done-imported = Die Liste ist veröffentlicht.
edit-typed = Ihre Eingaben, zum Kopieren:
edit-was-closed = Während Sie geschrieben haben, wurde dieser Vorschlag veröffentlicht oder verworfen. Ihre Eingaben sind als neuer Vorschlag gespeichert; bitte prüfen Sie, ob er noch nötig ist.
edit-disk-full = Der Speicherplatz des Servers ist erschöpft. Bitte informieren Sie die IT.
edit-failed = Ein technischer Fehler ist aufgetreten. Bitte informieren Sie die IT.
edit-problem-table_no_task = Bei einigen Produkten ist keine Aufgabe aus der Liste angegeben, daher stehen sie auf keiner Aufgabenseite. Sie können die Aufgaben anschließend unter „Unsere Einträge“ zuordnen.
edit-problem-file_password = Die Datei enthält anscheinend ein Kennwort. Bitte veröffentlichen Sie sie nur, wenn es sich um ein Beispiel handelt.
