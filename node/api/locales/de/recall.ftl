recall-blocked = { $entry } oder der Herausgeber wurde gesperrt.
recall-check = Bitte prüfen Sie, ob Sie selbst oder ein mitgenutzter Dienst betroffen sind.
recall-cleared = Entwarnung vom { $day } zum Rückruf von { $entry } ({ $versions }): { $text }
recall-confirm = Bitte lassen Sie sich die Entwarnung vom Herausgeber bestätigen; sie könnte auch von Unbefugten stammen.
recall-dated = Version vom { $day }
recall-delete-downloads = Bitte lassen Sie die heruntergeladenen Dateien löschen.
recall-dependents = { $names } { $count ->
        [one] baut darauf auf und kann
       *[other] bauen darauf auf und können
    } ebenfalls betroffen sein.
recall-disowned = { $name } verwendet neue Schlüssel und führt diese Version von { $entry } nicht mehr auf. Bitte fragen Sie nach, ob sie wirklich von dort stammt. Unbefugte könnten sie mit einem entwendeten Schlüssel veröffentlicht haben.
recall-erased = Der Herausgeber hat { $entry } oder eine Version davon aus Rechts- oder Datenschutzgründen zurückgezogen.
recall-go-on = Alle Mitglieder können das lesen; wer den Eintrag nachnutzt, wird benachrichtigt. Signieren? [j/n]
recall-identified = { $name } mit der Kennung { $id }
recall-in-browser = { $release } wurde am { $day } im Browser heruntergeladen.
recall-in-browser-files = Die Dateien wurden am { $day } im Browser heruntergeladen.
recall-is-higher-faulty = { $release } ist höher als { $fix }, wurde aber früher veröffentlicht. Enthält sie den Fehler? [j/n]
recall-is-later-faulty = { $release } ist niedriger als { $fix }, wurde aber später veröffentlicht. Enthält sie den Fehler? [j/n]
recall-marked = { $name } (zurückgerufen)
recall-no-release = ohne Angabe einer Version
recall-numbered = { $name }, Nr. { $number }
recall-of-base = Dieser Eintrag unseres Kreises baut auf { $entry } auf.
recall-offer = Angeboten wird die { $release }.
recall-other = Der Rückruf nennt keine der bei Ihnen vermerkten Versionen. Bitte prüfen Sie, ob Sie weitere einsetzen.
recall-reversed = Das wurde inzwischen rückgängig gemacht; bitte erfragen Sie auch dafür den Grund.
recall-row-offered = { $version } wird angeboten
recall-row-saved = { $count ->
        [one] Sie haben diese Version gespeichert
       *[other] Diese Versionen liegen bei Ihnen vor
    }
recall-row-used = Sie nutzen diese Version
recall-steps =
    1. Angebotene Version abrufen: <cmd>{ $kreisnetz } herunterladen { QUOTE($ref) }</cmd>
       Nennt der Herausgeber eine andere als Abhilfe, ergänzen Sie @VERSION.
    2. Diese einspielen und die betroffene Version entfernen.
    3. Warnung beenden: <cmd>{ $kreisnetz } erledigen { QUOTE($affected) } --gone</cmd>
    Soll die betroffene Version im Einsatz bleiben, geben Sie stattdessen --keep an.
recall-steps-no-fix =
    Sobald die betroffene Version entfernt ist: <cmd>{ $kreisnetz } erledigen { QUOTE($affected) } --gone</cmd>
    Soll sie im Einsatz bleiben, geben Sie stattdessen --keep an.
recall-text = RÜCKRUF: { $name } hat { $entry } ({ $versions }) am { $day } zurückgerufen. { $reason }
recall-unknown-version = eine nicht näher bekannte Version
recall-unlisted = { $name } führt eine bei Ihnen gespeicherte Version von { $entry } nicht mehr auf. Bitte erfragen Sie den Grund.
recall-unlisted-version = eine zurückgezogene Version
recall-unresolved = Bei Ihnen betroffen: { $versions }.
recall-unresolved-unnamed = Der Rückruf nennt Ihre Version nicht, kann sie aber ebenfalls betreffen: { $versions }.
recall-vanished = { $entry } wurde ZURÜCKGERUFEN. Der Rückruf ist inzwischen zurückgezogen oder hier nicht einsehbar; eine Entwarnung ist das nicht.
recall-versions =
    { $count ->
        [one] Version { $versions }
       *[other] Versionen { $versions }
    }
