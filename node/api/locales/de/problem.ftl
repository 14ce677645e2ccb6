### Problems in hand-written files. The position and the field are printed before the message.

problem-ags_length = Zu dieser Ebene gehört ein AGS mit { $expected } Ziffern
problem-bad_address = „{ $actual }“ ist keine Adresse wie /ip4/203.0.113.10/tcp/4480 oder /dns/kreisnetz.landkreis-x.de/tcp/4480
problem-bad_ags = „{ $actual }“ ist kein AGS; erwartet werden 5 Ziffern in Anführungszeichen
    .form = „{ $actual }“ ist nicht eindeutig. Schreiben Sie etwa „Landkreis Uelzen“ oder den amtlichen Schlüssel.
problem-bad_date = „{ $actual }“ ist kein Datum zwischen 1990 und 2099; schreiben Sie etwa "01.03.2026" oder 2026-03-01
    .form = Bitte schreiben Sie ein Datum mit vierstelliger Jahreszahl, etwa 01.03.2026.
problem-bad_digest = „{ $actual }“ ist keine Kennung aus 64 Zeichen (0-9, a-f)
problem-bad_email = „{ $actual }“ ist keine E-Mail-Adresse in Kleinbuchstaben und ohne Umlaute
    .form = Bitte schreiben Sie eine Adresse wie verkehr@kreis.example.
problem-bad_euro = „{ $actual }“ ist kein eindeutiger Betrag; schreiben Sie etwa 1500 oder, mit Anführungszeichen, "1,50" oder "4.800,50"
    .form = Welchen Betrag meinen Sie mit „{ $actual }“? Bitte schreiben Sie etwa 1500, 1,50 oder 4.800,50.
problem-bad_path = „{ $actual }“ ist kein relativer Pfad ohne ., .. und ohne Zeichen oder Namen, die Windows ablehnt, etwa ? oder con; bitte die Datei umbenennen oder verschieben
problem-bad_peer_id = „{ $actual }“ ist keine Knotenkennung wie 12D3KooW…
problem-bad_phone = „{ $actual }“ ist keine Nummer wie 0581 82-0
    .form = Bitte schreiben Sie die Nummer mit Vorwahl, etwa 0581 820.
problem-bad_ref = „{ $actual }“ ist kein Verweis wie uelzen/heidehelfer@2.1.0
    .form = Bitte suchen Sie den Eintrag und wählen Sie einen Treffer, oder entfernen Sie die Angabe.
problem-bad_slug = „{ $actual }“ ist kein Kurzname: a bis z, 0 bis 9 und einzelne Bindestriche, höchstens 64
problem-bad_spdx = „{ $actual }“ ist keine SPDX-Kennung wie EUPL-1.2; für gekaufte Software schreiben Sie „proprietär“
    .form = Bitte nennen Sie die Kurzbezeichnung einer Lizenz, etwa GPL-3.0-or-later, oder schreiben Sie „proprietär“.
problem-bad_spdx_nearest = „{ $actual }“ ist keine SPDX-Kennung; meinten Sie „{ $nearest }“?
    .form = { problem-bad_spdx.form }
problem-bad_url = „{ $actual }“ ist keine http- oder https-Adresse ohne Zugangsdaten und mit höchstens 300 Bytes
    .form = Bitte schreiben Sie eine Internetadresse wie https://www.kreis.example/seite, ohne Leerzeichen und Zugangsdaten.
problem-bad_version = „{ $actual }“ ist keine Version: höchstens 40 Zeichen ohne Leerraum, @, # und /
    .form = Bitte schreiben Sie die Version ohne Leerzeichen, etwa 2.1.
problem-bases_not_saved = Der Stand der Dateien ließ sich nicht vermerken ({ $detail }); holen Sie den Text vor der nächsten Änderung mit <cmd>{ $kreisnetz } bearbeiten</cmd>
    .form = Der Stand der Dateien ließ sich nicht vermerken ({ $detail }).
problem-changelog_section = enthält keinen Abschnitt zur Version { $value }
problem-changelog_section-start = enthält in den ersten { $kib } KiB keinen vollständigen Abschnitt zur Version { $value }; der Rest wird nicht gelesen
problem-config_encoding = „{ $key }“ enthält ein Zeichen, das nicht in UTF-8 gespeichert ist. Geben Sie es neu ein und speichern Sie die Datei als UTF-8
problem-config_ignored_file = { $file } wird nicht gelesen, weil der Name nicht auf .toml endet
problem-config_joined_names = „{ $key }“ ist { $value }; so heißt niemand. Setzen Sie jeden Namen in eigene Anführungszeichen, etwa ["a", "b"]
problem-config_password = „{ $key }“ enthält ein Kennwort. Schreiben Sie name:kennwort in eine Datei, nennen Sie diese in proxy.password_file und geben Sie die Adresse ohne Anmeldedaten an
problem-config_path_too_long = „{ $key }“ ergibt einen Pfad von { $actual } Bytes; ein Socket hat höchstens { $limit }
problem-config_syntax = Die Schreibweise ist ungültig (TOML): { $detail }
problem-config_unknown_key = unbekannter Name „{ $key }“
problem-config_unknown_key_nearest = unbekannter Name „{ $key }“; meinten Sie „{ $nearest }“?
problem-config_unknown_variable = unbekannte Variable „{ $key }“
problem-config_unknown_variable_nearest = unbekannte Variable „{ $key }“; meinten Sie „{ $nearest }“?
problem-config_wrong_address = „{ $key }“ ist { $value }; erlaubt: IP-Adressen mit Port, wie 0.0.0.0:4480 oder /ip4/0.0.0.0/tcp/4480
problem-config_wrong_base_path = „{ $key }“ ist { $value }; erlaubt: ein Pfad wie /katalog
problem-config_wrong_choice = „{ $key }“ ist { $value }; erlaubt: { $allowed }
problem-config_wrong_count = „{ $key }“ ist { $value }; erlaubt: eine ganze Zahl von { $least } bis { $limit }
problem-config_wrong_exception = „{ $key }“ enthält „{ $value }“; das trifft auf keinen Rechner zu. Erlaubt sind ein Name, eine Domain wie *.intern.example, eine IP-Adresse oder ein Bereich wie 10.0.0.0/8, jeweils ohne Port
problem-config_wrong_external = „{ $key }“ ist { $value }; erlaubt: HOST:PORT, https://HOST oder eine Multiadresse. Ein Name mit Umlaut braucht die ASCII-Schreibweise (Punycode)
problem-config_wrong_host_name = „{ $key }“ ist { $value }; erlaubt: Hostnamen ohne Punkt am Ende, bei Umlauten in der ASCII-Schreibweise (Punycode)
problem-config_wrong_host_port = „{ $key }“ ist { $value }; erlaubt: eine Adresse mit Port, wie 127.0.0.1:8480
problem-config_wrong_list = „{ $key }“ ist { $value }; erlaubt: eine Liste von Texten wie ["a", "b"]
problem-config_wrong_listener = „{ $key }“ ist { $value }; erlaubt: eine IP-Adresse mit Port, wie 127.0.0.1:8482, oder der absolute Pfad eines Sockets
problem-config_wrong_mailbox = „{ $key }“ ist { $value }; erlaubt: eine E-Mail-Adresse oder ""
problem-config_wrong_origin = „{ $key }“ ist { $value }; erlaubt: Adressen ohne Pfad, wie https://intranet.kreis.example
problem-config_wrong_peer = „{ $key }“ ist { $value }; erlaubt: Adressen mit der Kennung des Knotens, wie /ip4/203.0.113.10/tcp/4480/p2p/12D3Koo…
problem-config_wrong_proxy = „{ $key }“ ist { $value }; erlaubt: env, none oder eine Adresse wie http://proxy.intern:3128. Aus einer wpad.dat- oder PAC-Datei übernehmen Sie Host und Port hinter PROXY
problem-config_wrong_range = „{ $key }“ ist { $value }; erlaubt: Bereiche wie 10.0.0.0/8 oder fd00::/8
problem-config_wrong_rate = „{ $key }“ ist { $value }; erlaubt: none oder eine Größe je Sekunde wie 2MiB
problem-config_wrong_recipient = „{ $key }“ ist { $value }; erlaubt: E-Mail-Adressen ohne Umlaute, wie digitalisierung@kreis.example
problem-config_wrong_relay = „{ $key }“ ist { $value }; erlaubt: Name und Port wie mail.kreis.example:587, "none" oder ""
problem-config_wrong_site = „{ $key }“ ist { $value }; erlaubt: eine Internetadresse ohne Parameter, wie https://www.kreis.example/katalog/
problem-config_wrong_size = „{ $key }“ ist { $value }; erlaubt: eine Größe mit Einheit wie 64MiB oder 2GiB
problem-config_wrong_switch = „{ $key }“ ist { $value }; erlaubt: true oder false
problem-config_wrong_text = „{ $key }“ ist { $value }; erlaubt: ein Text in Anführungszeichen
problem-config_wrong_url = „{ $key }“ ist { $value }; erlaubt: eine vollständige Internetadresse, wie https://www.kreis.example/impressum
problem-date_in_future = { $actual } liegt in der Zukunft; zulässig ist spätestens { $limit }
    .form = Der Tag darf nicht in der Zukunft liegen.
problem-dates_out_of_order =
    { $after ->
        [until] Der Beginn muss vor dem Ende liegen
        [closes] Der Beginn muss vor dem Ende liegen
       *[stage] Die Stufe „{ TERM($before, of: "stage") }“ muss vor der Stufe „{ TERM($after, of: "stage") }“ beginnen
    }
    .form = Dieser Tag liegt vor dem Beginn. Bitte prüfen Sie die Reihenfolge der Daten.
problem-document_attachments = In { $names } gibt es angehängte oder eingebettete Dateien, etwa die ganze Excel-Arbeitsmappe hinter einem Diagramm. Falls diese nicht öffentlich sein sollen, löschen Sie sie oder drucken Sie in eine neue PDF-Datei
problem-document_cache = In { $names } sind die Ausgangsdaten von Pivot-Tabellen oder Verknüpfungen gespeichert, auch wenn deren Tabellenblatt gelöscht wurde. Falls diese nicht öffentlich sein sollen, fügen Sie nur die Werte in eine neue Datei ein
problem-document_cells = In { $names } gibt es ausgeblendete Zeilen oder Spalten. Falls diese nicht öffentlich sein sollen, heben Sie alle Filter auf, blenden Sie alles ein und löschen Sie die betreffenden Zellen
problem-document_changes = In { $names } gibt es nachverfolgte Änderungen, in denen Gelöschtes lesbar bleibt. Falls diese nicht öffentlich sein sollen, nehmen Sie alle Änderungen an und speichern Sie erneut
problem-document_comments = In { $names } gibt es Kommentare. Falls diese nicht öffentlich sein sollen, löschen Sie sie und speichern Sie erneut
problem-document_damaged = { $names }: anscheinend beschädigt, daher weder geprüft noch durchsuchbar
problem-document_encoding = { $names }: nicht in UTF-8 gespeichert, daher wurde der Text nicht gelesen. Die Datei wird unverändert veröffentlicht
problem-document_fields = In { $names } gibt es ausgefüllte Formularfelder. Falls diese nicht öffentlich sein sollen, verwenden Sie den leeren Vordruck
problem-document_format = { $names }: Dieses Dateiformat lässt sich nicht lesen und ist daher nicht geprüft und nicht durchsuchbar. Speichern Sie als PDF, .docx, .xlsx oder .odt
problem-document_hidden_text = In { $names } gibt es ausgeblendete Textstellen oder Ebenen. Falls diese nicht öffentlich sein sollen, blenden Sie sie ein und löschen Sie sie, oder drucken Sie in eine neue PDF-Datei
problem-document_limit = { $names }: zu aufwendig zu lesen, daher weder geprüft noch durchsuchbar. Falls der Rechner ausgelastet war, veröffentlichen Sie die Datei später erneut
problem-document_macros = In { $names } gibt es Makros oder Skripte. Falls diese nicht öffentlich sein sollen, speichern Sie in einem Format ohne Makros, etwa .docx, oder drucken Sie in eine neue PDF-Datei
problem-document_no_text = In { $names } wurde kein Text gefunden; der Inhalt ist daher nicht durchsuchbar. Ein Scan braucht zuvor eine Texterkennung (OCR)
problem-document_notes = In { $names } gibt es Vortragsnotizen. Falls diese nicht öffentlich sein sollen, löschen Sie sie in der Notizenansicht oder geben Sie die Folien als PDF weiter
problem-document_pages = Einzelne Seiten, Schriften, Schaubilder oder eingefügte Dateien in { $names } ließen sich nicht lesen; ihr Text ist daher nicht durchsuchbar
problem-document_password = Ohne das Kennwort kann niemand { $names } öffnen; der Inhalt ist daher weder geprüft noch durchsuchbar. Speichern Sie ohne Kennwort
problem-document_replaces = ersetzt Ihre bisherige Veröffentlichung { $names }. Für einen eigenen Eintrag geben Sie mit --title einen anderen Titel an. Nach dem Signieren stellt dieser Befehl die bisherigen Dateien wieder her: <cmd>{ $kreisnetz } undo</cmd>
    .form = Dies ersetzt Ihre bisherige Veröffentlichung { $names }. Für einen eigenen Eintrag geben Sie einen anderen Titel an.
problem-document_revisions = In { $names } sind frühere Fassungen von Seiten gespeichert, in denen Geändertes und Gelöschtes lesbar bleibt. Falls diese nicht öffentlich sein sollen, drucken Sie in eine neue PDF-Datei
problem-document_sheets = In { $names } gibt es ausgeblendete Tabellenblätter. Falls diese nicht öffentlich sein sollen, blenden Sie sie ein und löschen Sie sie, oder kopieren Sie die übrigen in eine neue Datei
problem-document_slides = In { $names } gibt es ausgeblendete Folien. Falls diese nicht öffentlich sein sollen, löschen Sie sie in der Foliensortierung
problem-document_unchanged = Der Inhalt von { $names } wird unverändert veröffentlicht. Falls Text ausgeblendet oder nur schwarz überdeckt ist, bleibt er lesbar. Bitte prüfen Sie selbst, ob es solche Stellen gibt
problem-draft_differs = veröffentlicht ist { $published }; in der Datei steht { $ours }
problem-draft_erased = { $slug } wurde aus Rechts- oder Datenschutzgründen zurückgezogen. Wenn Sie erneut unter diesem Namen veröffentlichen, werden Kreise, die davon noch nicht erfahren haben, nicht mehr zum Löschen ihrer Kopien aufgefordert. Geben Sie einem berichtigten Entwurf besser einen anderen Dateinamen
problem-draft_inherits = { $slug } war ein Eintrag anderer Art. Dessen Nachnutzungen, Berichte und Rückrufe würden bei diesem Eintrag erscheinen. Geben Sie dem Entwurf besser einen anderen Dateinamen
problem-draft_outdated = { $slug } wurde inzwischen an anderer Stelle geändert. Holen Sie den aktuellen Text mit `<cmd>{ $kreisnetz } bearbeiten { QUOTE($slug) } > DATEI</cmd>` und wiederholen Sie Ihre Änderung dort
    .form = { $slug } wurde inzwischen an anderer Stelle geändert.
problem-draft_too_large = Die Datei hat { $actual } Bytes; erlaubt sind höchstens { $limit }
problem-draft_twice = { $other } beschreibt ebenfalls den Eintrag { $slug }; nennen Sie nur eine der Dateien
problem-draft_vouch = Eine Bürgschaft lässt sich durch einen Entwurf weder anlegen noch ändern oder ersetzen
problem-draft_withdrawn = übersprungen, weil { $slug } zurückgezogen wurde; zum erneuten Veröffentlichen nennen Sie diese Datei einzeln
problem-empty = Das Feld ist leer; füllen Sie es aus oder entfernen Sie die Zeile
    .form = { problem-missing.form }
problem-entry_too_large = { $actual } Bytes; höchstens { $limit }. Die größten Felder: { $largest }
    .form = Der Eintrag ist insgesamt zu lang. Bitte kürzen Sie diese Angabe.
problem-field_left_out = diese Angabe wird nicht übernommen
problem-file_metadata = Mit { $path } werden auch diese Angaben aus den Dateieigenschaften öffentlich: { $detail }
problem-file_missing = Eine Datei oder einen Ordner { $path } gibt es nicht
    .form = Diese Datei liegt nicht vor. Bitte laden Sie sie erneut hoch oder entfernen Sie sie.
problem-file_name = „{ $actual }“ ist kein Kurzname: a bis z, 0 bis 9 und einzelne Bindestriche, höchstens 64
problem-file_picture = Das Bild { $path } ist beschädigt oder größer als 50 Megapixel; speichern Sie es verkleinert neu
problem-file_secret = { $detail } { $found }
    .form = { $detail } { $found }. Bitte entfernen Sie die Datei.
problem-file_too_large = { $path } hat { $actual } Bytes; höchstens { $limit }
problem-file_twice = Manche Systeme verwechseln { $path } mit einer anderen Datei des Eintrags
problem-file_unchecked = Die Dateieigenschaften von { $path } ließen sich nicht lesen; prüfen Sie, ob sie Personen oder Orte nennen
problem-file_unreadable = { $path } ist nicht lesbar: { $detail }
problem-file_windows = Den Namen { $path } lässt Windows nicht zu; bitte benennen Sie die Datei ohne ? " < > | und ohne Punkt oder Leerzeichen am Ende
problem-files_allowed = enthalten möglicherweise Zugangsdaten und werden mit Ihrer Zustimmung öffentlich: { $names }
problem-files_archive = { $names }: Dieses Archiv konnte nicht vollständig auf Kennwörter oder vertrauliche Dateien geprüft werden. Veröffentlichen Sie möglichst die einzelnen Dateien
problem-files_attributes = werden wie eingecheckt veröffentlicht, ohne die in .gitattributes verlangte Umwandlung: { $names }
problem-files_contacts = Diese Dateien enthalten Kontaktdaten, die mit ihnen öffentlich werden; bitte prüfen Sie, ob persönliche darunter sind: { $names }
problem-files_database = Eine Datenbank oder ihre Sicherung würde mit allen Datensätzen öffentlich: { $names }
problem-files_despite_git = Diese Dateien werden veröffentlicht, obwohl Git sie ignoriert: { $names }
problem-files_empty = Leere Ordner werden nicht veröffentlicht. Falls sie benötigt werden, legen Sie eine Datei hinein: { $names }
problem-files_environment = Dateien mit solchem Namen enthalten oft Kennwörter; erkannt wurde keines, bitte prüfen Sie trotzdem: { $names }
problem-files_erased = genau diese Dateien haben Sie löschen lassen; in diesem Eintrag können sie nicht erneut veröffentlicht werden
problem-files_erased_elsewhere = Genau diese Dateien haben Sie im Eintrag { $slug } löschen lassen; sie würden wieder öffentlich
problem-files_export_ignored = mit export-ignore markiert und nicht veröffentlicht: { $names }
problem-files_export_kept = werden trotz export-ignore veröffentlicht, weil sie das Programm oder seine Lizenz beschreiben: { $names }
problem-files_final = Diese Dateien sind bereits als Version { $before } veröffentlicht; dabei bleibt es. Sollen sie stattdessen { $actual } heißen, ergänzen Sie --allow-repeat
    .form = Diese Dateien sind bereits als Version { $before } veröffentlicht, nicht als { $actual }.
problem-files_gitignore = steht in .gitignore, würde aber öffentlich: { $names }
problem-files_hidden = durch einen Punkt im Namen versteckt, würde aber öffentlich: { $names }
problem-files_ignored = von git ignoriert und nicht veröffentlicht: { $names }
problem-files_in_mirror = Ein Eintrag aus einer öffentlichen Liste beschreibt ein fremdes Produkt und kann keine Dateien haben; veröffentlichen Sie diese als eigenen Eintrag
problem-files_known = Diese Dateien sind bereits veröffentlicht ({ $before }). Es entsteht keine weitere Version
problem-files_left_out = Versteckte und temporäre Dateien sowie Verknüpfungen werden nicht veröffentlicht: { $names }
problem-files_lfs = liegen in Git LFS, veröffentlicht wird nur der Verweis darauf: { $names }
problem-files_not_inherited = Die frühere Identität Ihres Kreises führt einen Eintrag dieses Namens. Übernehmen Sie ihn zuerst, damit seine Versionen und Rückrufe gültig bleiben: <cmd>{ $kreisnetz } publish --from { QUOTE($from) }</cmd>
    .form = Ihr Kreis hat mit seinen früheren Schlüsseln einen Eintrag dieses Namens veröffentlicht. Bitten Sie die IT, ihn zuerst zu übernehmen.
problem-files_not_shown = beschädigt oder zu groß, um als Bild gezeigt zu werden: { $names }
problem-files_outward = ausgelassen, weil diese Verknüpfungen aus dem Ordner hinausführen können: { $names }
problem-files_password = hier wird anscheinend ein Kennwort gesetzt; veröffentlichen Sie nur Beispiele: { $names }
problem-files_recalled = Diese Dateien wurden zurückgerufen; eine neue Versionsnummer behebt den Fehler nicht. Bitte veröffentlichen Sie berichtigte Dateien
problem-files_recalled_elsewhere = Genau diese Dateien haben Sie im Eintrag { $slug } zurückgerufen; hier würde dieser Rückruf nicht gelten
problem-files_removed = geben Sie die Dateien einer veröffentlichten Version an, denn sie bleiben abrufbar, bis Sie sie zurückziehen: <cmd>{ $kreisnetz } zurückziehen { QUOTE($slug) }@VERSION --reason mistake</cmd>
    .form = Veröffentlichte Dateien bleiben abrufbar, bis Sie sie zurückziehen. Bitte wählen Sie dazu auf der Seite des Eintrags „Zurückziehen“.
problem-files_repository = ausgelassen, weil git sie für ein Repository halten würde: { $names }
problem-files_spreadsheet = Von { $names } würden alle Zeilen und Blätter öffentlich. Bitte prüfen Sie, ob sie personenbezogene Daten enthalten
problem-files_submodules = Submodule werden nicht veröffentlicht: { $names }
problem-files_tables = Diese Tabellen werden mit allen Zeilen öffentlich: { $names }
problem-files_too_large = Die Dateien haben zusammen { $actual } Bytes; höchstens { $limit }
problem-files_too_many = Es sind { $actual } Dateien; erlaubt sind höchstens { $limit }
problem-files_uncommitted = nicht eingecheckte Änderungen werden nicht veröffentlicht: { $names }
problem-files_unnamed = Im Ordner des Eintrags, aber nicht aufgeführt und daher nicht veröffentlicht: { $names }
problem-files_unsafe = ein Git-Repository oder eine Verknüpfung nach außen könnte niemand speichern; entfernen Sie: { $names }
problem-files_withdrawn = Genau diese Dateien haben Sie aus diesem Eintrag zurückgezogen; sie würden wieder öffentlich
problem-foreign_recall = zurückrufen lassen sich nur eigene Einträge; zu fremden können Sie eine Rückmeldung veröffentlichen
problem-image_too_large = { $path } hat { $actual } Bytes; ein Bild hat höchstens { $limit }
    .form = Das Bild ist zu groß. Bitte laden Sie es in geringerer Auflösung hoch.
problem-issued_after_modified = Die Erstveröffentlichung ist später datiert als die letzte Änderung
problem-kept_addresses = Wo dieser Knoten erreichbar ist, trägt das Programm selbst ein, aus network.external; entfernen Sie die Zeile
problem-kind_changed = Der Eintrag wurde als { TERM($before, of: "kind") } veröffentlicht; die Art lässt sich nicht mehr ändern
problem-kind_not_for_class =
    { $actual ->
        [county] Ein Kreis
       *[other] Ein Partner
    } darf Einträge dieser Art nicht schreiben
problem-licence_differs = Der Eintrag nennt die Lizenz { $licence }, die Lizenzdatei enthält aber offenbar { $actual }
problem-licence_overruled = die publiccode.yml nennt eine andere Lizenz: { $actual }. Bitte berichtigen Sie das, denn spätere Versionen greifen auf diese Angabe zurück
problem-licence_unconfirmed = die Lizenzangaben in den Dateien wurden geändert, fehlen oder ließen sich nicht vergleichen. Nennen Sie die Lizenz dieser Version mit --licence (bisher: { $before })
    .form = Die Lizenzangaben in den Dateien wurden geändert, fehlen oder ließen sich nicht vergleichen.
problem-licence_unstated = eine Lizenz wird nie ungefragt erteilt; nennen Sie sie mit --licence, etwa EUPL-1.2, CC-BY-4.0 oder keine
    .form = Eine Lizenz wird nie ungefragt erteilt.
problem-list_duplicate = Diese Angabe steht bereits an Position { $first }
    .form = Eine Angabe kommt doppelt vor. Bitte entfernen Sie die Wiederholung.
problem-list_too_long = Die Liste enthält { $actual } Angaben; erlaubt sind höchstens { $limit }
    .form = Es sind höchstens { $limit } Angaben möglich.
problem-manifest_mismatch = Dateien und Liste der Dateien passen nicht zusammen
problem-manifest_too_large = Die Liste der Dateien hat { $actual } Bytes; höchstens { $limit }
problem-mirror_withdrawn = übersprungen, weil { $slug } zurückgezogen oder gesperrt wurde
problem-missing = Diese Pflichtangabe fehlt
    .form = Diese Angabe fehlt noch.
problem-no_draft = enthält kein „kind“ und wird nicht als Entwurf gelesen
problem-no_german = Der deutsche Text (de) ist Pflicht
    .form = Bitte geben Sie den Text auch auf Deutsch an.
problem-no_licence_file = Für eine eigene Lizenz ist eine Datei mit dem Zweck „Lizenztext“ erforderlich
    .form = Bitte laden Sie die Lizenz als Datei der Art „Lizenztext“ hoch.
problem-not_utf8 = kein UTF-8; speichern Sie die Datei in der Codierung „UTF-8“
problem-notes_after_erasure = Commits aus der Zeit vor der letzten Löschung oder einer späteren Wiederherstellung entfallen, weil ihre Betreffzeilen die gelöschte Version wiedergeben könnten; geben Sie die Neuerungen mit --notes DATEI an
    .form = Commits aus der Zeit vor der letzten Löschung oder einer späteren Wiederherstellung entfallen, weil ihre Betreffzeilen die gelöschte Version wiedergeben könnten.
problem-notes_shortened = die Hinweise werden auf { $limit } Zeichen gekürzt; eigene Hinweise geben Sie mit --notes DATEI an
    .form = Die Hinweise werden auf { $limit } Zeichen gekürzt.
problem-notes_unchanged = dies sind noch die Neuerungen der Version { $before }; bitte anpassen oder löschen
problem-number_range = { $actual } liegt nicht zwischen { $least } und { $limit }
    .form = Bitte schreiben Sie eine Zahl von { $least } bis { $limit }.
problem-one_of = Genau eines davon ist nötig: { $allowed }
problem-own_entry = Eigene Einträge lassen sich nicht nachnutzen; für einen Eintrag aus dem Startbestand: <cmd>{ $kreisnetz } nachnutzen EINTRAG</cmd>
    .form = Eigene Einträge lassen sich nicht nachnutzen.
problem-package_dropped = Die letzte Version enthielt das Paket { $names }, diese enthält keines. Nennen Sie ein Paket nach dem Ordner: veröffentlichen . PAKET
problem-package_unchanged = { $names }: unverändert seit der { $before }, obwohl sich der Commit geändert hat; bitte prüfen Sie, ob das Paket neu gebaut wurde
problem-peer_twice = „{ $actual }“ steht hier zweimal
problem-product_unlisted = Zu „{ $actual }“ von diesem Hersteller gibt es keinen Eintrag. Wählen Sie einen vorhandenen Eintrag oder beschreiben Sie das gekaufte Produkt als Dienst: <cmd>{ $kreisnetz } neu Dienst</cmd>
    .form = Zu „{ $actual }“ von diesem Hersteller gibt es keinen Eintrag. Wählen Sie einen vorhandenen Eintrag oder beschreiben Sie das gekaufte Produkt als Dienst.
problem-publiccode_contacts = Kontakte werden nicht in den Eintrag übernommen; dort gilt Ihr Funktionspostfach
problem-publiccode_language = enthält keinen Abschnitt für Deutsch (de) oder Englisch (en) und wird nicht übernommen
problem-publiccode_picture = wird nicht übernommen; zulässig sind nur Bilder in diesem Ordner, keine versteckten Dateien oder Links
problem-publiccode_repeated = ist mehrfach angegeben; es gilt nur die erste Angabe
problem-publiccode_shortened = wird auf { $limit } Zeichen gekürzt
problem-publiccode_surplus = diese Angabe wird nicht übernommen, weil höchstens { $limit } möglich sind
problem-publiccode_value = entspricht nicht dem Standard für publiccode.yml und wird nicht übernommen
problem-recent_change = { $change }: { $detail }
problem-ref_ambiguous = „{ $actual }“ steht für mehrere Herausgeber: { $allowed }
    .form = { problem-bad_ref.form }
problem-ref_circle = Diese neuen Einträge verweisen gegenseitig aufeinander: { $slugs }
problem-ref_kind = Der Verweis führt zu einem Eintrag der Art { TERM($actual, of: "kind") }; erlaubt: { TERM($allowed, of: "kind") }
    .form = { problem-bad_ref.form }
problem-ref_nearest = Einen Eintrag „{ $actual }“ gibt es nicht; meinten Sie „{ $nearest }“?
    .form = { problem-bad_ref.form }
problem-ref_not_found = Einen Eintrag „{ $actual }“ gibt es hier nicht
    .form = { problem-bad_ref.form }
problem-ref_publisher = Einen Herausgeber von „{ $actual }“ gibt es hier nicht
    .form = { problem-bad_ref.form }
problem-ref_version = „{ $actual }“ nennt eine Version und könnte verraten, was Sie einsetzen; lassen Sie die Version weg
problem-ref_withdrawn = „{ $actual }“ wurde zurückgezogen
    .form = { problem-bad_ref.form }
problem-release_only = Diese Version ist nicht die aktuelle. Nur sie selbst wird signiert; der übrige Eintrag bleibt unverändert. So bieten Sie sie an: <cmd>{ $kreisnetz } bearbeiten { QUOTE($release) } --latest</cmd>
    .form = Diese Version ist nicht die aktuelle; der übrige Eintrag bleibt daher unverändert.
problem-set_by_file_name = Dieses Feld ergibt sich aus dem Dateinamen; entfernen Sie die Zeile
problem-set_by_publish = Dieses Feld wird beim Veröffentlichen ausgefüllt; entfernen Sie die Zeile
problem-slug_fixed = Ein Eintrag dieser Art heißt { $expected }
problem-slug_reserved = Dieser Kurzname ist für die Art { TERM($expected, of: "kind") } reserviert
problem-spdx_case = „{ $actual }“ schreibt man „{ $nearest }“
problem-summary_unstated = beschreiben Sie die Software in einem deutschen Satz, mit --summary oder in der publiccode.yml
    .form = Beschreiben Sie die Software in einem deutschen Satz.
problem-tag_encoding = Der Text dieses Tags ist nicht in UTF-8 gespeichert und wird nicht als Versionshinweis übernommen
problem-text_character = Das Zeichen { $character } ist nicht erlaubt: keine Steuer-, unsichtbaren oder privaten Zeichen
problem-text_html = Der Text darf kein HTML enthalten
problem-text_image = Der Text darf keine Bilder enthalten
problem-text_line_break = Der Text darf keinen Zeilenumbruch enthalten
problem-text_not_normalised = Der Text liegt nicht in der Unicode-Form NFC vor
problem-text_not_trimmed = Entfernen Sie die Leerzeichen am Anfang und am Ende
problem-text_too_long = Der Text hat { $actual } Zeichen; erlaubt sind höchstens { $limit }
    .form = Es sind { $actual } Zeichen. Bitte kürzen Sie auf { $limit }.
problem-text_too_many_bytes = Der Text hat { $actual } Bytes; erlaubt sind höchstens { $limit }
problem-title_unstated = nennen Sie den Namen der Software, mit --title oder in der publiccode.yml
    .form = Nennen Sie den Namen der Software.
problem-toml_backslash = Ein umgekehrter Schrägstrich (\) hat hier eine eigene Bedeutung; schreiben Sie Pfade mit /
problem-toml_quotes = Hier stehen Anführungszeichen aus der Textverarbeitung („…“); nötig sind gerade: "…"
problem-toml_syntax = Die Schreibweise ist ungültig (TOML): { $detail }
problem-toml_unquoted = Setzen Sie die Angabe in Anführungszeichen: "{ $actual }"
problem-undo_changed = bleibt unverändert, weil der Eintrag inzwischen geändert wurde
problem-unknown_ags = Zum AGS „{ $actual }“ gibt es keinen Kreis
    .form = { problem-bad_ags.form }
problem-unknown_key = Unbekanntes Feld; erlaubt: { $allowed }
problem-unknown_key_nearest = Unbekanntes Feld; meinten Sie „{ $nearest }“?
problem-unknown_kind = Eine Art „{ $actual }“ gibt es nicht; erlaubt: { TERM($allowed, of: "kind") }
problem-unknown_kind_nearest = Eine Art „{ $actual }“ gibt es nicht; meinten Sie „{ $nearest }“?
problem-unknown_language = Unbekannte Sprache; erlaubt: { $allowed }
problem-unknown_task = eine Aufgabe „{ $actual }“ gibt es nicht; die Liste: <cmd>kreisnetz hilfe aufgaben</cmd>
    .form = Eine Aufgabe „{ $actual }“ gibt es nicht.
problem-unknown_value = „{ $actual }“ ist nicht erlaubt; erlaubt: { $allowed }
    .form = Diese Auswahl ist hier nicht möglich. Bitte wählen Sie eine andere.
problem-unknown_value_nearest = „{ $actual }“ ist nicht erlaubt; meinten Sie „{ $nearest }“?
    .form = Diese Auswahl ist hier nicht möglich. Bitte wählen Sie eine andere.
problem-use_exists = Diese Nutzung ist bereits eingetragen ({ $actual }); ändern Sie stattdessen diesen Eintrag
problem-version_leap = { $actual } würde nicht angeboten, weil { $before } weit über allen anderen Versionen liegt. Falls { $before } ein Tippfehler ist, veröffentlichen Sie die zugehörigen Dateien zunächst erneut mit der richtigen Versionsnummer
problem-version_lower = { $actual } ist niedriger als { $before } und wird daher zurückgestellt: Diese Version lässt sich gezielt herunterladen, wird aber nicht angeboten
problem-version_preliminary = { $actual } ist eine Vorabversion und wird daher zurückgestellt: Sie lässt sich gezielt herunterladen, wird aber nicht angeboten
problem-version_unclear = der Name endet nicht eindeutig auf eine Version; nennen Sie diese mit --version
    .form = Der Name endet nicht eindeutig auf eine Version.
problem-version_unstated = die Tags dieses Commits nennen mehrere Versionen: { $names }. Wählen Sie eine mit --version
    .form = Die Tags dieses Commits nennen mehrere Versionen: { $names }.
problem-version_used = Version { $actual } wurde bereits mit anderen Dateien veröffentlicht; mit einer neuen Nummer sind beide leichter zu unterscheiden
problem-vouch_unconfirmed = Bürgschaft für { $subject }
problem-words_outdated = Bitte prüfen Sie Kurzbeschreibung und Beschreibung; diese Wörter stammen möglicherweise noch aus der früheren Version: { $names }
problem-words_shortened = Der Text wird nur zum Teil oder gar nicht durchsuchbar, weil der dafür vorgesehene Platz in Ihrem Katalog ausgeschöpft ist
problem-would_lapse = Bürgen: { $vouchers }; Prüfziffern { $digits }
problem-wrong_type =
    Erwartet ist { $expected ->
        [integer] eine ganze Zahl
        [number] eine Zahl
        [date] ein Datum
        [boolean] true oder false
        [digest] eine Prüfsumme
        [list] eine Liste
        [table] eine Tabelle
        [text] ein Text
       *[other] { $expected }
    }, angegeben ist { $actual ->
        [integer] eine ganze Zahl
        [number] eine Zahl
        [date] ein Datum
        [boolean] true oder false
        [digest] eine Prüfsumme
        [list] eine Liste
        [table] eine Tabelle
        [text] ein Text
       *[other] { $actual }
    }
    .form = Bitte schreiben Sie eine ganze Zahl.
