# Wer zum Netz gehört: Bürgschaften, wer noch offen ist, was dieser Knoten allein bestimmt.

vouch-go-on = Wurden beide Ziffernreihen verglichen, und stimmen sie überein? Bürgen? [j/N]
vouch-plan = Sie bestätigen öffentlich die Identität von { $name }
vouch-theirs = Ziffern der Gegenseite
vouch-ours = Ihre Ziffern
vouch-compared = Verglichen
vouch-until = Gilt bis
vouch-entry = Eintrag
vouch-budget = Übrig
vouch-of = { $left } von { $budget } Bürgschaften im Jahr
vouch-compare = Rufen Sie den Kreis an. Verwenden Sie nur die Rufnummer von seiner amtlichen Internetseite, keine aus diesem Netz. Lesen Sie sich gegenseitig die Prüfziffern vor.
vouch-would = Vorschau: Die Bürgschaft wird mit Katalog Nr. { $seq } signiert. Es wurde nichts gespeichert.
vouch-done = Für { $name } gebürgt bis { $day }; Katalog Nr. { $seq }.
vouch-unchanged = Sie bürgen für { $name } schon bis { $day }; nichts wurde signiert.
vouch-left =
    { $left ->
        [one] 1 von { $budget } Bürgschaften im Jahr ist
       *[other] { $left } von { $budget } Bürgschaften im Jahr sind
    } übrig.
vouch-next = Weiter: kreisnetz anbieter zeigen { $id }
column-until = Bis
column-counts = Zählt
column-vouches = Bürgschaften
counts-yes = ja
counts-of_itself = nein: für sich selbst
counts-not_yet = nein: in die Zukunft datiert
counts-expired = nein: abgelaufen
counts-too_long = nein: für mehr als 24 Monate
counts-unknown = noch nicht: Kennung hier nicht bekannt
counts-mismatch = nein: die Kennung hat einen anderen Schlüssel
counts-superseded = nein: eine neuere gilt
counts-over_budget = nein: Jahreskontingent überschritten

pending-none = Kein Kreis wartet auf Aufnahme.
pending-unnamed = eine Kennung, die hier noch nicht bekannt ist
pending-state = Zustand
pending-lacks = Es fehlt
pending-voucher = Bürge
pending-next = Weiter: { $command }
standing-pending = nicht aufgenommen
standing-lapsed = seit { $since } kein Mitglied mehr; die Veröffentlichungen bleiben erhalten
standing-conflict = sein amtlicher Schlüssel gehört { $held_by }
standing-blocked = hier durch die lokale Regel gesperrt
standing-unknown = eine Bürgschaft liegt vor; die Identität wird noch abgerufen
lack-counties =
    { $have ->
        [one] 1 von { $need } Kreisen bürgt
       *[other] { $have } von { $need } Kreisen bürgen
    } für ihn
lack-laender = die Bürgen kommen aus { $have } von { $need } erforderlichen Ländern
lack-own_county = der eigene Kreis bürgt nicht für sie
lack-another_voucher = kein anderer Kreis und keine andere Gemeinde bürgt für sie
voucher-line = { $name }, seit { $since }, bis { $day }

publisher-admitted = laut Netzdatei Gründungskreis
publisher-allowed = nur auf diesem Knoten zugelassen, durch eine lokale Regel
publisher-vouched = aufgenommen seit { $since }, weil Mitglieder für ihn bürgen
publisher-missing = Es fehlt
publisher-voucher = Bürge
publisher-chain = Kette

trust-regard = Status
trust-local = Lokale Regel
trust-local-none = keine; es gelten die Regeln des Netzes
trust-local-allowed = ohne Bürgschaften zugelassen
trust-local-blocked = gesperrt
trust-how = Rufen Sie den Kreis an und vergleichen Sie beide Ziffernreihen. Verwenden Sie nur die Rufnummer von seiner amtlichen Internetseite, keine aus diesem Netz. Ein automatischer Abgleich findet nicht statt.
trust-written = In { $file } geschrieben; andere Knoten erfahren davon nichts.
trust-would = Vorschau: Die Regel wird in { $file } eingetragen. Es wurde nichts gespeichert.

error-usage-vouch_self = Für den eigenen Kreis können Sie nicht bürgen
error-usage-vouch_partner = Nur Kreise und Gemeinden können bürgen, Partner nicht
error-usage-vouch_class = Gemeinden können nur für Gemeinden bürgen, nicht für { $name }
error-usage-vouch_key = { $name } gibt den Schlüssel { $value } an, den kein Kreis hat; eine Bürgschaft wäre unwirksam
error-vouch_limit-year = { $left } von { $limit } Bürgschaften dieses Jahres sind übrig; eine weitere wäre unwirksam
error-not_found-identity = Unter dem Namen „{ $county }“ ist hier keine Kennung bekannt
hint-not_found-identity =
    der Knoten meldet sich, sobald er verbunden ist: kreisnetz pending
    um ihn zu verbinden: kreisnetz peers dial ADRESSE

vouch-withdraw = Sie nehmen Ihre Bürgschaft für { $name } öffentlich zurück. Bleiben zu wenige Bürgen, erscheinen die Einträge dieses Anbieters in keiner Suche mehr.
vouch-withdraw-go-on = Bürgschaft zurücknehmen? [j/N]
pending-hidden =
    { $count ->
        [one] 1 weitere Anfrage ist
       *[other] { $count } weitere Anfragen sind
    } zurückgestellt oder ausgeblendet: kreisnetz pending --all
trust-go-on = Wurden beide Ziffernreihen verglichen, und stimmen sie überein? Vermerken? [j/N]
trust-digits = Verglichen
trust-compared = ja, hier vermerkt
trust-not_compared = noch nicht: kreisnetz trust KREIS --confirm
trust-request = Anfrage
trust-ignored = wird nicht mehr gezeigt
trust-later = wird nicht vor dem { $day } gezeigt
error-not_found-vouch = Sie bürgen nicht für { $county }
hint-not_found-vouch = Ihre Bürgschaften: kreisnetz vouch

inbox-what-vouch_ending = Bürgschaft endet
inbox-until = bis { $day }

help-command-vouch =
    kreisnetz vouch [KREIS]: bürgt öffentlich für die Identität eines Kreises

    Ohne KREIS listet es Ihre Bürgschaften auf. Sonst zeigt es beide Prüfziffern,
    fragt, ob sie am Telefon verglichen wurden, und veröffentlicht die
    Bürgschaft. Ein Kreis gehört zum Netz, sobald 3 Mitgliedskreise aus 2
    Ländern für ihn bürgen. Im Jahr zählen höchstens 12 Ihrer Bürgschaften; die
    für eigene Gemeinden zählen nicht dazu.

      --method WEG         telefonisch (Vorgabe), Brief oder persönlich
      --months 24          für wie lange, höchstens 24
      --expect NR          nur, wenn der Katalog bei NR oder EPOCHE.NR steht
      --withdraw           die Bürgschaft für KREIS zurücknehmen

help-command-pending =
    kreisnetz pending: wer auf Aufnahme wartet und was dafür noch fehlt

    Zeigt Anbieter, die noch nicht oder nicht mehr Mitglied sind oder deren AGS
    bereits vergeben ist. Neue Knoten melden sich von selbst, sobald sie
    verbunden sind.

      pending list           die Liste; mit --all auch ausgeblendete Anfragen
      pending accept KREIS   nur auf diesem Knoten ohne Bürgschaften zulassen
      pending later KREIS    für 30 Tage zurückstellen
      pending ignore KREIS   ausblenden; rückgängig mit trust KREIS --forget

help-command-trust =
    kreisnetz trust KREIS: zeigt die Prüfziffern und die lokale Regel zum Kreis

      --confirm            vermerken, dass die Prüfziffern verglichen wurden
      --allow              auf diesem Knoten ohne Bürgschaften zulassen
      --block              auf diesem Knoten sperren
      --forget             die lokale Regel aufheben

    Lokale Regeln stehen in policy.toml im Datenordner. Mit quorum = 4 verlangen
    Sie dort mehr Bürgen, als das Netz vorsieht; weniger sind nicht möglich.
