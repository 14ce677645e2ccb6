# Sicherungen.

backup-done =
    Sicherung geschrieben: { $file }, { $size }: Katalog Nr. { $seq } mit { $entries ->
        [one] 1 Eintrag
       *[other] { $entries } Einträgen
    }, { $members ->
        [one] 1 Datei
       *[other] { $members } Dateien
    }
backup-would = Vorschau: { $file } wird geschrieben.
backup-without = Sie enthält keine Schlüssel; Kataloge anderer Kreise werden erneut aus dem Netz geladen.
warning-backup_during_alarm = Anderswo signierte Stände sind noch nicht bestätigt. Diese Sicherung enthält deshalb den Katalog aus der Zeit davor; ältere Sicherungen wurden nicht gelöscht. Siehe: kreisnetz status
backup-review = Nur der Katalog ist signiert. Wer Zugriff auf diese Sicherung hatte, kann die Vorschläge und die folgenden Angaben verändert haben. Prüfen Sie diese, bevor Sie den Knoten starten.
backup-charter = Satzung: Prüfziffern { $digits }
backup-go-on = Diese Sicherung zurückspielen? [j/N]
backup-digits = Prüfziffern
backup-outside = Nicht gesichert, da außerhalb des Datenordners: { $paths }
backup-lacking-files = Die Dateien dieser Einträge liegen dem Knoten nicht vor und fehlen deshalb in der Sicherung: { $slugs }
backup-removed = Ältere Sicherung gelöscht (backup.keep): { $file }
backup-next = Weiter: in ein anderes Gebäude kopieren · kreisnetz backup verify { $file }
backup-holds =
    { $file } ist vollständig: { $county }, { $day }, Katalog Nr. { $seq } mit { $entries ->
        [one] 1 Eintrag
       *[other] { $entries } Einträgen
    }, { $members ->
        [one] 1 Datei
       *[other] { $members } Dateien
    }
backup-would-restore =
    Vorschau: { $county }, { $day }, Katalog Nr. { $seq } mit { $entries ->
        [one] 1 Eintrag
       *[other] { $entries } Einträgen
    }, wird in { $home } zurückgespielt.
backup-restored =
    Zurückgespielt in { $home }: { $county }, { $day }, Katalog Nr. { $seq } mit { $entries ->
        [one] 1 Eintrag
       *[other] { $entries } Einträgen
    }
backup-replaced = Vorher
backup-restored-next = Weiter: kreisnetz recover, mit dem Wiederherstellungsblatt. Der Befehl erzeugt die Schlüssel und lädt Ihren neuesten Katalog.
backup-none = Keine Sicherung vorhanden.

error-import_invalid-backup = { $file } ist keine Sicherung: { $why }
error-import_invalid-identity = { $file } ist keine Identität: { $why }
error-hash_mismatch-backup = { $path }: { $why }
error-hash_mismatch-absent_entry = Der Katalog in { $file } nennt den Eintrag { $slug }, aber dessen Inhalt fehlt
error-hash_mismatch-catalog = Die Echtheit des Katalogs in { $file } lässt sich nicht bestätigen
error-already_initialised-restore = { $home } ist nicht leer

hint-import_invalid-identity = init legt identity.cbor im Datenordner ab
hint-import_invalid-backup = eine Sicherung erstellen: kreisnetz backup create ORDNER
hint-hash_mismatch-backup = eine andere Kopie nehmen, oder eine ältere: kreisnetz backup list ORDNER
hint-already_initialised-replace = --replace legt das Vorhandene beiseite; --home ORDNER spielt anderswohin zurück
hint-missing_input-backup_dir = einen Ordner nennen, oder dauerhaft festlegen: kreisnetz config set backup.dir ORDNER
