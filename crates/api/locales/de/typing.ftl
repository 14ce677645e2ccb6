# Hilfe bei unvollständigen und vertippten Eingaben.

error-usage-choice =
    „{ $value }“ ist kein gültiger Wert für { $flag ->
        [KIND] die Art des Eintrags
       *[other] { $flag }
    }. Zur Auswahl stehen: { TERM($allowed, $vocabulary) }
error-usage-amount = „{ $value }“ ist kein gültiger Betrag für { $flag }; schreiben Sie etwa 3500 oder 3.500,00
hint-missing_input-choice = zur Auswahl stehen: { TERM($allowed, $vocabulary) }
hint-unknown_command-actions = kreisnetz help { $parent }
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
draft-next-complete = Weiter: den Entwurf durchlesen, dann kreisnetz publish { $slug }
greeting =
    Willkommen bei kreisnetz. Hier teilen Landkreise ihre digitalen Lösungen.

    Eine Lösung finden, mit Ihren eigenen Worten:
      kreisnetz suche Helfer für Vereine

    Sehen, was der erste Treffer kostet und wer ihn nutzt:
      kreisnetz zeige 1

    Eine eigene Lösung anbieten:
      kreisnetz entwurf neu Baustein NAME

    Alle Befehle, auch zum Einrichten: kreisnetz hilfe
help-global-see = Optionen aller Befehle: kreisnetz help flags
