backup-charter = Satzung: Prüfziffern { $digits }
backup-digits = Prüfziffern
backup-done =
    Sicherung geschrieben: { $file }, { $size }: Katalogstand { $seq } mit { $records ->
        [one] 1 Datensatz
       *[other] { $records } Datensätzen
    }, { $members ->
        [one] 1 Datei
       *[other] { $members } Dateien
    }
backup-files-restored = Die Dateien der Sicherung vom { $day } sind zurückgespielt. Starten Sie den Knoten wieder.
backup-go-on = Diese Sicherung zurückspielen? [j/n]
backup-holds =
    { $file } ist vollständig: { $county }, { $day }, Katalogstand { $seq } mit { $records ->
        [one] 1 Datensatz
       *[other] { $records } Datensätzen
    }, { $members ->
        [one] 1 Datei
       *[other] { $members } Dateien
    }
backup-incomplete = { $file } lässt sich zurückspielen, ist aber unvollständig: { $county }, { $day }, Katalogstand { $seq }
backup-lacking-files = Diese Dateien waren auf dem Knoten beschädigt oder fehlten, daher fehlen sie in der Sicherung: { $names }. Siehe <cmd>kreisnetz help files_damaged</cmd>
backup-left-out = Für die Dateien von { $names } war in der Sicherung kein Platz. Sie fasst höchstens 100.000 Dateien und lässt auf ihrem Datenträger Platz frei. Speichern Sie diese Dateien mit <cmd>{ $kreisnetz } download</cmd>.
backup-next = Weiter: in ein anderes Gebäude kopieren · <cmd>{ $kreisnetz } backup verify { QUOTE($file) }</cmd>
backup-none = Keine Sicherung vorhanden.
backup-outside = Nicht gesichert, da außerhalb des Datenordners: { $paths }
backup-removed = Ältere Sicherung gelöscht (backup.keep): { $file }
backup-replaced = Vorher
backup-restored =
    Zurückgespielt in { $home }: { $county }, { $day }, Katalogstand { $seq } mit { $records ->
        [one] 1 Datensatz
       *[other] { $records } Datensätzen
    }
backup-restored-downloads = Was nach dieser Sicherung heruntergeladen wurde, ist hier nicht vermerkt. Laden Sie es erneut herunter; sonst werden Sie bei einem Rückruf nicht gewarnt.
backup-restored-next = Weiter: <cmd>{ $kreisnetz } recover</cmd>, mit dem Wiederherstellungsblatt. Der Befehl erzeugt die Schlüssel und lädt Ihren neuesten Katalog.
backup-review = Nur der Katalog ist signiert. Wer Zugriff auf diese Sicherung hatte, kann die Vorschläge und die folgenden Angaben verändert haben. Prüfen Sie diese, bevor Sie den Knoten starten.
backup-without = Sie enthält keine Schlüssel; Kataloge anderer Kreise werden erneut aus dem Netz geladen.
backup-would = Vorschau: { $file } wird geschrieben.
backup-would-restore =
    Vorschau: { $county }, { $day }, Katalogstand { $seq } mit { $records ->
        [one] 1 Datensatz
       *[other] { $records } Datensätzen
    }, wird in { $home } zurückgespielt.
