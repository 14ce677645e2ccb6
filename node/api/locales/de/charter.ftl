charter-block-final = Eine Sperre kann endgültig sein: Alle anderen Knoten löschen das Gesperrte. Gibt es den Herausgeber nicht mehr, bringt auch das Aufheben der Sperre nichts zurück.
charter-blocked = Gesperrte Herausgeber
charter-blocked-entries = Gesperrte Einträge
charter-change-address_added = + Adresse von { $party }: { $value }
charter-change-address_removed = - Adresse von { $party }: { $value }
charter-change-blocked = + Sperre: { $party }
charter-change-entry_blocked = + Sperre des Eintrags { $value } von { $party }
charter-change-entry_unblocked = - Sperre des Eintrags { $value } von { $party }
charter-change-name = + Name: { $value }
charter-change-start_added = + aufgeführtes Mitglied: { $party }
charter-change-start_dropped = - aufgeführtes Mitglied: { $party }
charter-change-trustee_added = + Treuhänder: { $party }
charter-change-trustee_removed = - Treuhänder: { $party }
charter-change-unblocked = - Sperre: { $party }
charter-change-vouched = { $change }; Bürgen: { $vouchers }
charter-changes = Gegenüber Fassung { $version } ({ $digits })
charter-changes-held = Gegenüber der Satzung dieses Knotens
charter-digits = Prüfziffern
charter-fork = Diese Fassung konkurriert mit der Satzung dieses Knotens. Kein Knoten wechselt von selbst von der einen zur anderen.
charter-former = Weitere Mitglieder, die keine Bürgschaften benötigen
charter-held = Keine Änderung: Dieser Knoten hat bereits Fassung { $version } oder eine spätere.
charter-name = Netz
charter-next-found = Jeder Gründungskreis gleicht die Prüfziffern ab, dann: <cmd>{ $kreisnetz } satzung übernehmen { QUOTE($file) }</cmd>
charter-next-sign = Geben Sie die Datei bei den Treuhändern in Umlauf: <cmd>{ $kreisnetz } satzung unterzeichnen { QUOTE($file) }</cmd>
charter-next-take = Die Mehrheit ist erreicht. Weiter auf einem Knoten: <cmd>{ $kreisnetz } satzung übernehmen { QUOTE($file) }</cmd>
charter-non-member = { $party } ist auf diesem Knoten kein Mitglied, würde es aber. Klären Sie den Grund, bevor Sie signieren.
charter-not-signed = Nicht unterzeichnet: { $unsigned }
charter-offer-moves = { $change } Hat diese Version denselben Mangel, sperren Sie auch sie oder den ganzen Eintrag.
charter-offer-none = Damit wird von { $ref } keine Version angeboten.
charter-other-identity = Unter Ihrem AGS ist eine andere Identität als Treuhänder eingetragen. Verwenden Sie die Datei nur, wenn es sich um Ihre frühere Identität handelt.
charter-sign-go-on = Diese Änderungen mit Ihrem Wiederherstellungsschlüssel unterzeichnen? [j/n]
charter-signatures = Unterschriften ihrer Treuhänder: { $have }, erforderlich: { $need }
charter-signed = Ihre Unterschrift wurde in { $file } eingetragen.
charter-signers = Unterzeichnet: { $signed }
charter-still-listed =
    { $count ->
        [one] Ein weiteres Mitglied bleibt aufgeführt.
       *[other] { $count } weitere Mitglieder bleiben aufgeführt.
    }
charter-take-go-on = Diese Satzung ist Ihre erste, oder es fehlen Unterschriften der bisherigen Treuhänder. Rufen Sie einen ihrer Treuhänder unter der Nummer von dessen amtlicher Internetseite an. Stimmen die Prüfziffern der Satzung überein? [j/n]
charter-take-lapsing = Diese Fassung in Kraft setzen und die genannten Mitgliedschaften beenden? [j/n]
charter-taken = Fassung { $version } ist auf diesem Knoten in Kraft.
charter-trustees = Treuhänder
charter-unfounded = Das Netz ist noch nicht gegründet. Weiter: <cmd>kreisnetz hilfe charter</cmd>
charter-unreachable = Für keinen Treuhänder ist eine Adresse eingetragen. Neue Knoten finden über diese Satzung keinen Anschluss.
charter-version = Fassung
charter-written = Gespeichert: { $file }
