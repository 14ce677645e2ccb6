recover-added = hinzugefügt
recover-answered = Antworten: { $answered } von { $asked }
recover-changed = geändert
recover-check = Nach einem Diebstahl des Schlüssels kann diese Liste fremde Änderungen enthalten. Lassen Sie Einträge mit --drop NAME weg oder verwenden Sie mit --stolen --from DATEI eine Sicherung von vor dem Diebstahl.
recover-cleared = Entwarnung gegeben
recover-digits = Prüfziffern { $digits }
recover-done = Mit neuen Schlüsseln signiert. Andere Kreise erfahren davon, sobald der Knoten läuft.
recover-dropped = Weggelassen: { $slugs }
recover-entries =
    { $count ->
        [one] 1 Eintrag wird veröffentlicht:
       *[other] { $count } Einträge werden veröffentlicht:
    }
recover-foreign = Diese Änderungen wurden in Ihrem Namen signiert, aber nicht auf diesem Rechner. Nach dem Einspielen einer Sicherung sind es in der Regel Ihre eigenen aus der Zeit danach:
recover-go-on = Dieser Katalog wird mit einem neuen Schlüssel signiert; alle bisherigen Schlüssel werden ungültig. Signieren? [j/n]
recover-ignored = Ein neuerer Katalog enthält diese Änderungen. Sie werden rückgängig gemacht, sofern Sie sie nicht mit --keep NAME übernehmen. Zurückgezogene Einträge kehren nur zurück, wenn Ihr eigener Stand sie enthält; andere müssen Sie erneut veröffentlichen:
recover-key =
    { $number ->
        [one]
            Geben Sie den Schlüssel nie auf einem Rechner ein, in den eingebrochen wurde.
            Wiederherstellungsschlüssel (8 Gruppen):
       *[other] Schlüssel eines weiteren Blatts (8 Gruppen):
    }
recover-mirrors = und { $count } aus öffentlichen Listen; --dry-run --json nennt alle
recover-more = und { $count } weitere; --dry-run --json nennt alle
recover-network = Satzung
recover-next = Weiter: { $command } · das Blatt zurück in den Tresor legen
recover-own = Stammt diese Änderung von Ihrem Kreis? Wenn Sie es nicht wissen, drücken Sie die Eingabetaste. „j alle“, „n alle“ und „? alle“ gelten auch für weitere Fragen. [j/n]
recover-own-required = Stammt diese Änderung von Ihrem Kreis? Wenn nicht, wird Ihr früherer Stand veröffentlicht, auch mit Text, den Sie seither entfernt haben. „j alle“ und „n alle“ gelten auch für weitere Fragen. [j/n]
recover-own-vouch = Stammt diese Bürgschaft von Ihrem Kreis? Falls ja, kann eine Mitgliedschaft darauf beruhen; falls nein, kann sie einem falschen Mitglied dienen. [j/n]
recover-peer-id = Peer-ID
recover-peers = Andere Knoten
recover-put-back = Wurde dieser Rechner auf einen früheren Stand zurückgesetzt, etwa aus einem Snapshot? [j/n]
recover-removed = entfernt
recover-set-aside = zurückgestellt
recover-source = Katalog
recover-source-file = aus der Datei, signiert am { $day }
recover-source-home = von diesem Rechner, signiert am { $day }
recover-source-network = von anderen Knoten, signiert am { $day }
recover-source-none = nicht gefunden; er beginnt leer
recover-source-trusted = von diesem Rechner, ohne die anderswo signierten Änderungen
recover-stolen = Stammt etwas davon von Unbefugten mit einem entwendeten Schlüssel? Dann werden Sie zu den Änderungen einzeln gefragt. [j/n]
recover-title = Wiederherstellung für { $name }
recover-unconfirmed = Diese Änderungen bleiben bestehen, weil das für andere Kreise sicherer ist. Mit --revert NAME machen Sie eine davon rückgängig:
recover-unerased = In einem neueren Katalog sind diese Einträge gelöscht. Sie werden wieder öffentlich, sofern Sie sie nicht mit --drop NAME weglassen:
recover-vouches = Ihre Bürgschaften für diese Herausgeber enden: { $names }
recover-withdrawn = zurückgezogen ({ $reason })
