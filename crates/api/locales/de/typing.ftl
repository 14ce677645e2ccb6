# Hilfe bei unvollständigen und vertippten Eingaben.

error-usage-choice =
    „{ $value }“ ist kein gültiger Wert für { $flag ->
        [KIND] die Art des Eintrags
       *[other] { $flag }
    }. Zur Auswahl stehen: { TERM($allowed, $vocabulary) }
error-usage-amount = „{ $value }“ ist kein gültiger Betrag für { $flag }; schreiben Sie etwa 3500 oder 3.500,00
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
draft-next-complete = Weiter: den Entwurf durchlesen, dann kreisnetz veröffentlichen { $slug }
greeting =
    Willkommen bei kreisnetz. Hier teilen Landkreise ihre digitalen Lösungen.

    Eine Lösung finden, mit Ihren eigenen Worten:
      kreisnetz suche Helfer für Vereine

    Sehen, was der erste Treffer kostet und wer ihn nutzt:
      kreisnetz zeige 1

    Eine eigene Lösung anbieten:
      kreisnetz entwurf neu Baustein NAME

    Alle Befehle, auch zum Einrichten: kreisnetz hilfe
error-usage-compare_same = Sie haben nur einen Eintrag genannt, diesen aber mehrmals: { $ref }
hint-usage-compare_same = nennen Sie verschiedene Einträge, nach einer Suche etwa: kreisnetz vergleiche 1 2
hint-usage-compare_drop = lassen Sie { $odd } weg: kreisnetz vergleiche { $refs }
hint-usage-compare_replace = nehmen Sie statt { $odd } einen Eintrag der Art { TERM($kind, of: "kind") }
hint-usage-table_ending = nehmen Sie -o tabelle.xlsx; Excel und LibreOffice speichern sie auch als PDF
error-usage-show_output = -o speichert hier nur eine Datei, die dem Eintrag beiliegt und die Sie mit --file nennen
error-not_found-no_folder = Den Ordner { $parent } gibt es nicht
search-past-end = --offset überspringt alle Treffer. Wählen Sie eine kleinere Zahl oder lassen Sie es weg.
warning-topic_assumed = Als Handlungsfeld ist „{ TERM($where, of: "topic") }“ eingetragen; ein anderes wählen Sie mit --topic oder im Entwurf.
hint-exists-draft =
    bearbeiten Sie diese Datei, oder wählen Sie einen anderen Namen
    um neu anzufangen, löschen Sie die Datei und wiederholen den Befehl
draft-discard = Zum Verwerfen oder vor einem neuen Versuch: rm { $path }
hint-usage-show_output =
    ein Blatt über eine Lösung: kreisnetz vorlage { $ref } -o vorlage.html
    die beiliegenden Dateien: kreisnetz zeige { $ref } --files
