# Die Satzung und der Befehl `charter`.

charter-name = Netz
charter-version = Fassung
charter-digits = Prüfziffern
charter-trustees = Treuhänder
charter-former = Weitere Mitglieder ohne Bürgschaften
charter-blocked = Gesperrte Herausgeber
charter-blocked-entries = Gesperrte Einträge
charter-changes = Gegenüber Fassung { $version } ({ $digits })
charter-changes-held = Gegenüber der Satzung dieses Knotens
charter-signatures = Unterschriften ihrer Treuhänder: { $have }, erforderlich: { $need }
charter-signers = Unterzeichnet: { $signed }
charter-not-signed = Nicht unterzeichnet: { $unsigned }
charter-change-name = + Name: { $value }
charter-change-trustee_added = + Treuhänder: { $party }
charter-change-trustee_removed = - Treuhänder: { $party }
charter-change-address_added = + Adresse von { $party }: { $value }
charter-change-address_removed = - Adresse von { $party }: { $value }
charter-change-start_added = + Mitglied ohne Bürgschaften: { $party }
charter-change-start_dropped = - Mitglied ohne Bürgschaften: { $party }
charter-change-blocked = + Sperre: { $party }
charter-change-unblocked = - Sperre: { $party }
charter-change-entry_blocked = + endgültige Sperre des Eintrags { $value } von { $party }
charter-change-entry_unblocked = - Sperre des Eintrags { $value } von { $party }
charter-unfounded = Das Netz ist noch nicht gegründet. Weiter: kreisnetz hilfe charter
charter-unreachable = Für keinen Treuhänder ist eine Adresse eingetragen. Neue Knoten finden über diese Satzung keinen Anschluss.
charter-other-identity = Unter Ihrem AGS ist eine andere Identität als Treuhänder eingetragen. Verwenden Sie die Datei nur, wenn es sich um Ihre frühere Identität handelt.
charter-fork = Diese Fassung konkurriert mit der Satzung dieses Knotens. Kein Knoten wechselt von selbst von der einen zur anderen.
charter-held = Keine Änderung: Dieser Knoten hat bereits Fassung { $version } oder eine spätere.
charter-written = Gespeichert: { $file }
charter-signed = Ihre Unterschrift wurde in { $file } eingetragen.
charter-taken = Fassung { $version } ist auf diesem Knoten in Kraft.
charter-next-found = Jeder Gründungskreis gleicht die Prüfziffern ab, dann: kreisnetz satzung übernehmen { $file }
charter-next-sign = Geben Sie die Datei bei den Treuhändern in Umlauf: kreisnetz satzung unterzeichnen { $file }
charter-next-take = Die Mehrheit ist erreicht. Weiter auf einem Knoten: kreisnetz satzung übernehmen { $file }
charter-sign-go-on = Diese Änderungen mit Ihrem Wiederherstellungsschlüssel unterzeichnen? [j/N]
charter-take-go-on = Diese Satzung ist Ihre erste, oder es fehlen Unterschriften der bisherigen Treuhänder. Rufen Sie einen ihrer Treuhänder unter der Nummer von dessen amtlicher Internetseite an. Stimmen die Prüfziffern der Satzung überein? [j/N]
warning-charter_no_node = Hier ist kein Knoten dieses Netzes eingerichtet. Die Datei wurde daher nicht mit der geltenden Satzung verglichen, und ausscheidende Mitglieder werden nicht genannt
warning-bundle_charter = Die Datei enthielt eine neue Fassung der Satzung: kreisnetz satzung
warning-charter_two_trustees = Zwei Kreise als Treuhänder müssen sich stets einig sein; fällt einer aus, ist keine Entscheidung mehr möglich. Empfohlen sind drei
hint-already_initialised-address = die Adresse ändern: kreisnetz config set network.external /dns/HOSTNAME/tcp/4480
    eine interne IP-Adresse muss außerdem in network.private_ranges stehen
warning-charter_no_address = Für den neuen Treuhänder { $where } ist keine Adresse bekannt; beitretende Knoten können ihn nicht anwählen. Nimmt er Verbindungen an, erstellen Sie den Vorschlag neu mit --address { $where }=ADRESSE
status-charter = Satzung
status-charter-version = Fassung { $version }, Treuhänder: { $trustees }
status-charter-advice =
    { $charter }; { $count ->
        [3] empfohlen sind drei, damit keiner allein entscheidet und keiner unentbehrlich ist
       *[other] empfohlen sind fünf Treuhänder aus drei Ländern
    }
status-sole-trustee = Aufnahme
status-sole-trustee-decides = { $name } kann allein Mitglieder aufnehmen und diejenigen ausschließen, für die sonst niemand bürgt

check-charter_rival = Treuhänder haben auch eine konkurrierende Fassung { $version } der Satzung unterzeichnet ({ $digits }); Knoten mit dieser Fassung sehen möglicherweise andere Mitglieder
check-charter_rival-hint = die Treuhänder verständigen; ihre nächste Fassung löst beide ab: kreisnetz hilfe charter_rival
help-check-charter_rival = Zwei Fassungen der Satzung lösen dieselbe Fassung ab, und beide haben eine Mehrheit. Jeder Knoten behält die zuerst erhaltene. Ein Treuhänder entwirft mit kreisnetz satzung vorschlagen -o DATEI eine Fassung, die beide ablöst. Gesperrte Einträge beider Fassungen bleiben gesperrt. Eine Sperre, die nur die andere Fassung enthält, hebt --unblock auf; das ist nur unbedenklich, wenn kein Knoten jene Fassung übernommen hat. Die neue Fassung wird von den Treuhändern beider Fassungen unterzeichnet. Wirken die der anderen nicht mit, übernehmen Sie sie mit --without-majority.
check-entry_blocked = Die Satzung sperrt Ihre Einträge: { $names }
check-entry_blocked-hint = kreisnetz zurückziehen { $first } --reason rechtlich
help-check-entry_blocked = Die Mehrheit der Treuhänder hat diese Einträge gesperrt; alle Knoten haben sie gelöscht. Die Sperre ist endgültig. Erfragen Sie den Grund bei einem Treuhänder und ziehen Sie die Einträge zurück. Ein berichtigter Eintrag benötigt einen anderen Namen.

error-import_invalid-charter = { $file } ist keine Satzungsdatei: { $why }
hint-import_invalid-charter = ein Mitglied erstellt sie mit: kreisnetz satzung zeigen -o DATEI
error-config_invalid-charter = Die Satzung { $path } ist nicht lesbar: { $why }
hint-config_invalid-charter = charter.cbor aus einer Sicherung oder von einem Mitglied dorthin kopieren
hint-network_mismatch-charter = eine Identität gehört dauerhaft zu einem Netz; für ein anderes einen neuen Datenordner anlegen: kreisnetz init --network DATEI --home ORDNER
error-expectation_failed-charter_changed = Die Satzung dieses Knotens wurde inzwischen geändert
error-signatures_missing = Es fehlen Unterschriften von Treuhändern
hint-signatures_missing = kreisnetz satzung zeigen DATEI
help-slug-signatures_missing = Eine neue Fassung der Satzung benötigt die Unterschriften von mehr als der Hälfte der Treuhänder. Die vorhandenen bleiben gültig; geben Sie die Datei an die übrigen Treuhänder weiter.
error-signatures_missing-charter_majority = Dem Vorschlag fehlen Unterschriften der Treuhänder von Fassung { $version } des Netzes { $name }; vorhanden: { $have }, erforderlich: { $need }
hint-signatures_missing-charter_majority =
    fehlende Unterschriften nennt: kreisnetz satzung zeigen DATEI
    wirken diese Treuhänder nicht mehr mit: --without-majority; Knoten mit deren Fassung müssen sie dann ebenso übernehmen
error-signatures_missing-charter_proposal = { $file } ist ein Vorschlag, dem Unterschriften fehlen
hint-signatures_missing-charter_proposal = die geltende Satzung bei einem Mitglied anfordern: kreisnetz satzung zeigen -o DATEI
error-signature_invalid-charter_sheet = Dieser Wiederherstellungsschlüssel gehört keinem Treuhänder
hint-signature_invalid-charter_sheet = es unterzeichnen nur die Treuhänder der bisherigen Fassung: kreisnetz satzung zeigen DATEI
error-usage-charter_first = Die erste Fassung einer Satzung wird nicht unterzeichnet
hint-usage-charter_first = die Prüfziffern abgleichen, dann: kreisnetz satzung übernehmen DATEI
error-import_invalid-charter_incomplete = In der Datei fehlt eine der abgelösten Fassungen; die Änderungen lassen sich nicht vollständig anzeigen
hint-import_invalid-charter_incomplete = nicht unterzeichnen, sondern einen neuen Vorschlag anfordern
error-import_invalid-charter_irregular = Der Vorschlag enthält Angaben, die sich nicht anzeigen lassen oder nicht zulässig sind
hint-import_invalid-charter_irregular = nicht unterzeichnen; kreisnetz aktualisieren oder einen neuen Vorschlag anfordern
error-expectation_failed-charter_outdated = Der Vorschlag beruht auf einer überholten Fassung und würde das Netz spalten
hint-expectation_failed-charter_outdated = den Vorschlag neu erstellen: kreisnetz satzung vorschlagen
error-usage-charter_unfounded = Eine Satzung ohne Treuhänder lässt sich weder übernehmen noch zusammenführen
hint-usage-charter_unfounded = zuerst ein Netz gründen: kreisnetz hilfe charter
error-usage-charter_same = Es handelt sich um Fassungen derselben Satzung; eine Zusammenführung ist nicht nötig
hint-usage-charter_same = wenn die Datei neuer ist: kreisnetz satzung übernehmen DATEI
error-usage-charter_unchanged = Der Vorschlag enthält keine Änderung
hint-usage-charter_unchanged = kreisnetz hilfe charter
error-usage-charter_invalid = Der Vorschlag ist ungültig: { $why }
hint-usage-charter_invalid = ein Name hat 1 bis 100 Byte; zulässig sind höchstens 32 Treuhänder mit je 8 Adressen
error-usage-charter_permanent = Die Sperre eines Eintrags ist endgültig
hint-usage-charter_permanent = der Herausgeber kann ihn unter einem anderen Namen veröffentlichen
error-usage-charter_not_blocked = { $name } ist durch die Satzung nicht gesperrt
hint-usage-charter_not_blocked = die Kennungen gesperrter Herausgeber nennt: kreisnetz satzung --json
error-usage-charter_no_start = { $name } ist kein Mitglied
hint-usage-charter_no_start = kreisnetz list counties
error-usage-charter_no_trustee = { $name } ist kein Treuhänder
hint-usage-charter_no_trustee = kreisnetz satzung
error-usage-charter_no_member = { $name } ist kein Mitglied
hint-usage-charter_no_member = identity.cbor aus dessen Datenordner anfordern und mit --trustee DATEI angeben
error-usage-charter_identity = Eine Identität kann in diesem Netz nicht Treuhänder werden: { $why }
hint-usage-charter_identity = der Kreis benötigt eine Identität dieses Netzes: kreisnetz init --network DATEI
error-usage-charter_blocked = Ein gesperrter Herausgeber kann nicht Treuhänder werden
hint-usage-charter_blocked = zusätzlich --unblock { $id } angeben
error-usage-charter_address = „{ $value }“ ist keine Knotenadresse eines Treuhänders
hint-usage-charter_address = zum Beispiel --address uelzen=kreisnetz.example.de; ist noch keine Adresse des Knotens bekannt, mit Peer-ID: --address uelzen=/ip4/198.51.100.7/tcp/4480/p2p/12D3KooW…
error-usage-charter_twice = Zwei Treuhänder hätten den AGS { $ags }: { $first } und { $second }
hint-usage-charter_twice = einen davon weglassen oder mit --drop KENNUNG streichen
error-usage-charter_few = Mindestens ein Treuhänder muss ein Kreis sein, damit weitere Mitglieder aufgenommen werden können
hint-usage-charter_few = weitere mit --trustee KREIS angeben, oder mit --trustee DATEI deren identity.cbor

# Gründung.
found-address = Hostname, unter dem andere diesen Knoten erreichen (leer, wenn nicht erreichbar):
warning-founder_private = { $where } ist eine private Adresse. Kreise außerhalb Ihres eigenen Netzes erreichen sie nicht
error-usage-host = „{ $value }“ ist keine Adresse eines Knotens
hint-usage-host = HOST, HOST:PORT (443 oder ab 1024) oder https://HOST/kreisnetz mit einem öffentlichen Namen angeben; andere Pfade verwenden Knoten nicht
error-not_found-unresolved = Der Hostname in „{ $value }“ lässt sich nicht auflösen: { $why }
hint-not_found-unresolved = den Namen prüfen oder die öffentliche IP-Adresse angeben
error-usage-found_connected = Dieser Datenordner gehört bereits zum Netz „{ $name }“
hint-usage-found_connected = für den Beitritt --found weglassen; für eine Gründung einen neuen Datenordner angeben: --home ORDNER
