## Importing an inventory

table-unread = nicht gelesen
table-field = { $field ->
        [name] Name
        [url] Webseite
        [repository] Quelltext
        [vendor] Hersteller
        [summary] Kurzbeschreibung
        [description] Beschreibung
        [note] Öffentliche Bemerkung
        [tasks] Aufgabe oder Schlagworte
        [stage] Status
        [operating-model] Betriebsmodell
        [provider] Dienstleister
        [procurement] Beschaffung
        [contract-until] Vertragsende
        [own] Eigenentwicklung
        [public] Veröffentlichen
        [confidential] Vertraulich
        [once] einmalig
       *[yearly] im Jahr
    }
table-totals = Zeilen: { $new } neu, { $changed } geändert, { $unchanged } unverändert, { $left } weggelassen; { $warned } mit Hinweis

problem-table_shifted = Weggelassen: Die Zeile hat überzählige Trennzeichen oder Anführungszeichen
problem-table_formula = die Zelle enthält einen Fehler oder eine Formel ohne Ergebnis; tragen Sie den Wert ein
problem-table_url = „{ $actual }“ ist keine Adresse; schreiben Sie etwa www.beispiel.de/produkt
problem-table_amount = „{ $actual }“ ist kein eindeutiger Betrag in Euro und wird nicht übernommen; schreiben Sie etwa 4.800 oder ca. 5.000
problem-table_shared_amount = Der Betrag gilt für mehrere Zellen und wird nicht übernommen
problem-table_date = „{ $actual }“ ist kein Datum; schreiben Sie etwa 31.12.2027
problem-table_choice = „{ $actual }“ ist unbekannt; möglich sind: { TERM($allowed, $vocabulary) }
problem-table_duplicate = Weggelassen: Dasselbe Produkt steht schon in Zeile { $actual }
problem-table_ended = Weggelassen: Das Produkt ist nicht mehr im Einsatz
problem-table_private = Weggelassen: laut „{ $actual }“ nicht zum Veröffentlichen freigegeben
problem-table_withdrawn = Weggelassen: Diese Nutzung wurde früher zurückgezogen ({ $actual })

error-import_invalid-table_format = { $file } ist keine lesbare Tabelle
hint-import_invalid-table_format = öffnen Sie die Datei in Excel oder LibreOffice und speichern Sie sie ohne Kennwort als .xlsx, .ods oder .csv
error-too_large-table = { $file } ist zu groß; gelesen werden bis zu { $rows } Produkte und { $megabytes } MB
hint-too_large-table = speichern Sie nur die Liste der Produkte als eigene Datei
error-usage-table_map = „{ $value }“ passt nicht zur Tabelle
hint-usage-table_map =
    eine Spalte: C=FELD oder "ÜBERSCHRIFT=FELD", mit Name, Hersteller, Webseite, Quelltext, Kurzbeschreibung, Langbeschreibung, "Öffentliche Bemerkung", Aufgabe, Status, Dienstleister, Betriebsmodell, Beschaffung, Vertragsende, Eigenentwicklung, Veröffentlichen, Vertraulich oder - für keines
    ein Betrag: C=jährlich, einmalig oder monatlich, bei Bedarf gefolgt von ,Tsd und ,netto
    eine Zeile: 17=ja oder 17=nein; eine Zelle: C17=TEXT; die Datei: Blatt=NAME, Kopfzeile=3, Kodierung=cp850, vorschlagen=Aufgabe
problem-table_cost_heading = Unklar ist, ob dies Euro brutto sind und ob sie einmalig oder jährlich anfallen; bitte legen Sie das fest
problem-table_hidden_column = Die Spalte ist ausgeblendet und wird nur gelesen, wenn Sie das festlegen
problem-table_group = Über dieser Überschrift steht „{ $actual }“; bitte legen Sie fest, was die Spalte enthält
problem-table_rivals = Mehrere Spalten könnten dasselbe meinen ({ $actual }); bitte legen Sie fest, welche gilt. Gleichartige Beträge werden addiert
problem-table_unit = Der Text „{ $actual }“ könnte die Einheit dieser Beträge ändern; bitte legen Sie sie fest
problem-table_title = Der Text „{ $actual }“ über den Überschriften wird nicht veröffentlicht
problem-table_sheet = Das Blatt „{ $actual }“ wird nicht gelesen
problem-table_encoding = Die Zeichenkodierung der Datei ist unklar, daher fehlen Zeilen mit Umlauten; bitte wählen Sie windows-1252, cp850, macintosh oder utf-8
problem-table_no_name = Zeilen werden erst gelesen, wenn Sie die Spalte mit dem Namen des Produkts festlegen
problem-table_no_stage = Keine Spalte wird als Status gelesen; neue Produkte gelten daher als in Betrieb
problem-table_stage = „{ $actual }“ ist unbekannt; ein neues Produkt gilt daher als in Betrieb. Möglich sind: Interesse, Einführung, in Betrieb, beendet
problem-table_remark = Der Betrag wird nicht übernommen, weil in der Zeile „{ $actual }“ steht; tragen Sie ihn in Euro brutto ein
problem-table_suspect = „{ $actual }“ wird weggelassen, weil es ein Name, ein Kontakt, eine interne Adresse oder eine Version sein könnte
problem-table_secret_text = „{ $actual }“ erwähnt Vertrauliches; bitte prüfen Sie, ob der Text öffentlich werden darf
problem-table_struck_cell = „{ $actual }“ ist durchgestrichen und wird nicht übernommen
problem-table_only_name = Die Zeile enthält nur einen Namen; lassen Sie sie weg, falls es eine Zwischenüberschrift ist
problem-table_text = Weggelassen: „{ $actual }“ ist vermutlich eine Zwischenüberschrift, Summe oder Anmerkung
problem-table_declined = Auf Ihren Wunsch weggelassen
problem-table_hidden_row = Weggelassen: Die Zeile ist ausgeblendet oder weggefiltert
problem-table_struck_row = Weggelassen: Die Zeile ist durchgestrichen
problem-table_not_in_use = Weggelassen: „{ $actual }“ deutet darauf hin, dass das Produkt nicht in Betrieb ist
problem-table_person = Weggelassen: „{ $actual }“ sieht nach einer Person aus
problem-table_garbled = Weggelassen: Die Umlaute in „{ $actual }“ könnten falsch sein
table-cost-field = { $period ->
        [once] Kosten einmalig
        [monthly] Kosten monatlich
       *[yearly] Kosten jährlich
    }, { $thousands ->
        [true] Tausend Euro
       *[false] Euro
    } { $net ->
        [true] netto (+19 %)
       *[false] brutto
    }
table-row = Zeile
table-column = Spalte
table-heading = Überschrift
table-read-as = Gelesen als
table-sample = Beispiel
table-open = bitte festlegen
table-same = Meinen Sie { $known }? Dann: --map { $row }={ $ref }
table-listed = Falls dies { $known } ist, lassen Sie die Zeile weg, und: kreisnetz nachnutzen { $ref }
table-how = Festlegen lässt sich etwa: --map C=Hersteller, --map D=jährlich,Tsd,netto, --map 17=nein, --map C17=TEXT. Mehr: kreisnetz hilfe veröffentlichen
table-go-on = Signieren und veröffentlichen? [j/N, oder eine Festlegung wie C=Hersteller]
edit-table-columns = Was in den Spalten steht
edit-table-questions = Einiges ist noch offen. Bis Sie es festlegen, wird es weggelassen.
edit-table-sample = Zum Beispiel: { $value }
edit-table-headings = Zeile mit den Überschriften
edit-table-sheet = Tabellenblatt
edit-table-encoding = Zeichenkodierung
edit-table-apply = Übernehmen
edit-table-rows = Das wird öffentlich
edit-table-product = Produkt
edit-table-stage = Status
edit-table-costs = Kosten
edit-table-more = Weitere Angaben
edit-table-before = Bisher: { $value }
edit-table-left-out = weggelassen
edit-table-unchanged = unverändert
edit-table-new = neu
edit-table-changed = geändert
edit-table-take = Aufnehmen
edit-table-leave = Weglassen
edit-table-correct = Korrigieren
problem-table_colours = Farben, etwa in Zeile { $actual }, werden nicht ausgewertet. Stehen sie für einen Status oder für Vertrauliches, berichtigen Sie die Zeilen oder lassen Sie sie weg
problem-table_other_headings = Weggelassen: Zeile { $actual } hat andere Überschriften. Lesen Sie diese Zeilen gesondert ein, mit jener Zeile als Kopfzeile
problem-table_continued = „{ $actual }“ wird nicht übernommen, weil die nächste Zeile einen Betrag ohne Namen enthält; tragen Sie die Summe ein
problem-table_no_task = Bei einigen Produkten ist keine Aufgabe aus der Liste angegeben, daher stehen sie auf keiner Aufgabenseite. Vorschläge in dieser Vorschau erhalten Sie mit: --map vorschlagen=Aufgabe
