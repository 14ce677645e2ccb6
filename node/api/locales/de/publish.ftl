publish-add = neu
publish-addresses =
    { $count ->
        [one] Der Name des Eintrags bleibt auch nach einer Löschung öffentlich:
       *[other] Die Namen der Einträge bleiben auch nach einer Löschung öffentlich:
    } { $refs }
publish-change = geändert
publish-commit-files = Öffentliche Dateien: { $count } mit { $size }, aus dem Commit { $commit }
publish-contact-details = Diese E-Mail-Adressen und Telefonnummern werden öffentlich und sollten deshalb zu einer Stelle gehören, nicht zu einer Person: { $details }
publish-correct-which = Welche Angaben möchten Sie korrigieren?
publish-done = Im Katalog von { $name } veröffentlicht:
publish-done-first = Katalog von { $name } erstmals veröffentlicht:
publish-entries = { $count } Einträge
publish-file = Öffentliche Datei: { $path }, { $size }
publish-files = Zum Eintrag { $slug } gehören { $count } öffentliche Dateien:
publish-files-folder =
    { $folder }  { $count ->
        [one] 1 Datei
       *[other] { $count } Dateien
    }, { $size }
publish-files-held =
    { $count ->
        [0] Die Dateien von { $slug } hat bisher nur dieser Knoten. Lassen Sie ihn laufen, bis andere sie geholt haben.
        [one] Die Dateien von { $slug } hat auch 1 anderer Knoten.
       *[other] Die Dateien von { $slug } haben auch { $count } andere Knoten.
    }
publish-files-more = … und { $count } weitere, alle mit: --dry-run --json
publish-findings = Diese Dateien enthalten vermutlich Vertrauliches:
publish-findings-go-on = Haben Sie jede geprüft, und darf all das öffentlich werden? [j/n]
publish-go-on = Diese Angaben werden im Namen Ihres Kreises signiert und veröffentlicht. Sie können sie später ändern, aber Kopien bei anderen nicht zurückholen. Signieren? [j/n]
publish-go-on-or-correct =
    Diese Angaben werden im Namen Ihres Kreises signiert und veröffentlicht. Sie können sie später ändern, aber Kopien bei anderen nicht zurückholen.
    Signieren? [j/n, oder k zum Korrigieren]
publish-held =
    Den Katalog { $count ->
        [one] hat auch 1 anderer Knoten
       *[other] haben auch { $count } andere Knoten
    }: { $names }
publish-incomplete-go-on = Andere erhielten eine unvollständige Kopie. Veröffentlichen Sie besser ein Archiv, das alles enthält. Trotzdem fortfahren? [j/n]
publish-latest-instead = Stattdessen als aktuelle Version anbieten? [j/N]
publish-licence = Andere Kreise würden zwei verschiedene Lizenzen vorfinden:
publish-licence-go-on = Ist die Lizenz des Eintrags dennoch richtig? [j/n]
publish-mirrors = { $count } Einträge aus öffentlichen Listen, jeweils mit ihrer Quelle
publish-new-entry = { $count ->
        [one] Es entsteht ein neuer Eintrag.
       *[other] Es entstehen { $count } neue Einträge.
    } Für eine neue Version eines Ihrer Einträge geben Sie --replace KURZNAME an.
publish-next-alone = Weiter: <cmd>{ $kreisnetz } web</cmd> · <cmd>{ $kreisnetz } exportieren site ORDNER</cmd> · <cmd>{ $kreisnetz } einladen</cmd>
publish-not-held = Noch hat kein anderer Knoten den Empfang bestätigt. Lassen Sie den Knoten laufen; er gibt die Änderung weiter.
publish-nothing = Nichts zu veröffentlichen; der Katalog von { $name } bleibt unverändert.
publish-nothing-ever = Nichts zu veröffentlichen; der Katalog von { $name } hat noch keine Einträge.
publish-profile-contact = Öffentlicher Kontakt (aus Ihrem Profil): { $contact }
publish-reason = Grund: { $reason }
publish-repeat-go-on = Trotzdem veröffentlichen? [j/n]
publish-secret-key = enthält anscheinend einen privaten Schlüssel
publish-secret-login = enthält anscheinend eine Adresse mit Kennwort
publish-secret-name = hat einen Namen, der für Dateien mit Kennwörtern oder Schlüsseln üblich ist
publish-secret-password = legt anscheinend ein Kennwort fest
publish-secret-token = enthält anscheinend ein Zugangstoken
publish-secrets = Diese Dateien enthalten möglicherweise Kennwörter, Schlüssel oder Zugangstoken:
publish-secrets-go-on = Haben Sie jede geprüft, und dürfen alle öffentlich werden? [j/n]
publish-shared = Für jeden dieser Einträge gilt:
publish-warnings-above = { $count ->
        [one] Bitte lesen Sie auch die Warnung weiter oben.
       *[other] Bitte lesen Sie auch die Warnungen weiter oben.
    }
publish-what = Nennen Sie, was veröffentlicht werden soll, etwa: <cmd>{ $kreisnetz } veröffentlichen konzept.pdf</cmd>. Einen Eintrag schreiben: <cmd>{ $kreisnetz } neu ART</cmd>
publish-whole-folder = der ganze Ordner
publish-withdraw = zurückgezogen
publish-would = Vorschau der Änderungen am Katalog von { $name }:
publish-would-first = Vorschau: erste Veröffentlichung des Katalogs von { $name }:
publish-yes-no-or-correct = Bitte antworten Sie mit j, n oder k.
