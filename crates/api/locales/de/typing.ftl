# Hilfe bei unvollständigen und vertippten Eingaben.

error-usage-choice =
    „{ $value }“ ist kein gültiger Wert für { $flag ->
        [KIND] die Art des Eintrags
       *[other] { $flag }
    }. Zur Auswahl stehen: { TERM($allowed, $vocabulary) }
error-usage-task = { $flag }: Eine Aufgabe „{ $value }“ gibt es nicht
hint-usage-task = Die Aufgaben: kreisnetz hilfe aufgaben
hint-missing_input-choice = zur Auswahl stehen: { TERM($allowed, $vocabulary) }
hint-unknown_command-actions = kreisnetz hilfe { $parent }
hint-unknown_command-search =
    danach suchen: kreisnetz suche { $command }
    alle Befehle: kreisnetz hilfe
problem-toml_unquoted = Setzen Sie die Angabe in Anführungszeichen: "{ $actual }"
failure-suggestions =
    { $count ->
        [one] meinten Sie { $refs }?
       *[other] meinten Sie einen dieser Einträge? { $refs }
    }
error-not_found-bare = Ihr Katalog hat keinen Eintrag „{ $typed }“; Einträge anderer Kreise geben Sie als kreis/name an
hint-not_found-words = danach suchen: kreisnetz suche { $words }
hint-usage-words = danach suchen: kreisnetz suche { $words }
problem-ref_nearest = Einen Eintrag „{ $actual }“ gibt es nicht; meinten Sie „{ $nearest }“?
greeting =
    Willkommen bei kreisnetz. Hier teilen Landkreise ihre digitalen Lösungen.

    Die Kataloge abrufen, mit der Einladung eines Mitglieds:
      kreisnetz verbinden EINLADUNG

    Einen Überblick gewinnen:
      kreisnetz liste

    Eine Lösung finden, mit Ihren eigenen Worten:
      kreisnetz suche Helfer für Vereine

    Sehen, was der erste Treffer kostet und wer ihn nutzt:
      kreisnetz zeige 1

    Eine eigene Lösung anbieten:
      kreisnetz neu Lösung

    Weitere Befehle: kreisnetz hilfe
error-usage-compare_same = Sie haben nur einen Eintrag genannt, diesen aber mehrmals: { $ref }
hint-usage-compare_same = nennen Sie verschiedene Einträge, nach einer Suche etwa: kreisnetz vergleiche 1 2
hint-usage-compare_drop = lassen Sie { $odd } weg: kreisnetz vergleiche { $refs }
hint-usage-compare_replace = nehmen Sie statt { $odd } einen Eintrag der Art { TERM($kind, of: "kind") }
hint-usage-table_ending = nehmen Sie -o tabelle.xlsx, oder --json für Programme; Excel und LibreOffice speichern die Tabelle auch als PDF
error-usage-show_output = -o speichert hier die Liste der Nutzer als .xlsx oder eine beiliegende Datei, die Sie mit --file nennen
error-not_found-no_folder = Den Ordner { $parent } gibt es nicht
search-past-end = --offset überspringt alle Treffer. Wählen Sie eine kleinere Zahl oder lassen Sie es weg.
hint-usage-show_output =
    ein Blatt über eine Lösung: kreisnetz vorlage { $ref } -o vorlage.docx
    die beiliegenden Dateien: kreisnetz zeige { $ref } --files

error-not_found-unqualified = „{ $typed }“ gibt es bei { $publishers }; nennen Sie auch den Herausgeber
failure-example = zum Beispiel: { $line }
hint-node_not_running-peers =
    wer teilnimmt: kreisnetz liste kreise
    für die Verbindungen den Knoten starten: kreisnetz run
    oder als Dienst: sudo systemctl start kreisnetz
hint-not_found-compare_counties =
    was ein Kreis anbietet: kreisnetz zeige KREIS
    wer teilnimmt: kreisnetz liste kreise
    Einträge vergleichen: kreisnetz vergleiche uelzen/heidehelfer coesfeld/raumkauz
hint-usage-compare_number =
    zum Beispiel: kreisnetz vergleiche uelzen/heidehelfer coesfeld/raumkauz
    einen einzelnen Eintrag oder Kreis ansehen: kreisnetz zeige NAME
hint-missing_input-init =
    zum Beispiel: kreisnetz { $start } --county Uelzen --contact digital@kreis.example --sheet /media/usb/blatt.html
    in einem Terminal fragt init diese Angaben ab
publisher-reader =
    Dieser Rechner hat einen Lesezugang zum Netz „{ $network }“ und keine eigene Identität.
    Mit dem eigenen Kreis teilnehmen: kreisnetz init
