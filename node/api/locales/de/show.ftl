show-also-county = „{ $name }“ ist auch ein Herausgeber: <cmd>{ $kreisnetz } zeige { QUOTE($county) }/</cmd>
show-also-entry = „{ $name }“ ist auch ein Eintrag: <cmd>{ $kreisnetz } zeige { QUOTE($ref) }</cmd>
show-altered = aus den Texten wurden unsichtbare Zeichen entfernt; den Originaltext zeigt --json
show-basis-charter = in der Satzung genannt
show-basis-none = nicht aufgenommen
show-basis-trustee = laut Satzung Treuhänder
show-basis-vouches = genügend Mitglieder bürgen
show-charter-value = Fassung { $version }, Prüfziffern { $digits }
show-diff =
    Geändert seit Ihrer Version: { $count ->
        [one] 1 Feld
       *[other] { $count } Felder
    }
show-diff-none = Die Version entspricht Ihrer. Texte werden nicht verglichen, weil frühere nicht aufbewahrt werden.
show-expired = abgelaufen: Die Frist oder der letzte Termin ist vorbei
show-files = Dateien
show-files-known =
    { $count ->
        [one] 1 Datei
       *[other] { $count } Dateien
    }, { $size }
show-files-not-listed = Die Dateiliste liegt hier nicht vor. Ein laufender Knoten ruft sie ab, wenn er einen Knoten mit einer Kopie erreicht.
show-key = Schlüssel
show-key-value = { $key }…, beglaubigt von der Identität mit den Prüfziffern { $digits }
show-member = Mitglied
show-no-files = Dieser Eintrag hat keine Dateien.
show-release-date = { $day }
show-release-ours = bei Ihnen vermerkt
show-release-preliminary = Vorabversion
show-signature = { $name }, Katalogstand { $seq } vom { $day }
show-signed = Signiert
show-silent = Herausgeber inaktiv seit { $day }: Seitdem hat er seinen Katalog nicht mehr signiert. Die Angaben können überholt sein.
show-version-aside = zurückgestellt
show-version-blocked = gesperrt
show-version-earlier = frühere Version
show-version-offered = wird angeboten
show-version-recalled = ZURÜCKGERUFEN
show-version-unlisted = nicht mehr aufgeführt
show-versions-note = Der Eintrag führt keine Versionen auf.
show-vouchers = Bürgen
