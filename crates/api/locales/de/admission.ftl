# Wer zum Netz gehört: Bürgschaften, wer noch offen ist, was dieser Knoten allein bestimmt.

vouch-go-on = Wurden beide Ziffernreihen verglichen, und stimmen sie überein? Bürgen? [j/N]
vouch-plan = Sie bestätigen öffentlich die Identität von { $name }
vouch-theirs = Ziffern der Gegenseite
vouch-ours = Ihre Ziffern
vouch-entry = Eintrag
vouch-compare = Rufen Sie den Kreis an. Verwenden Sie nur die Rufnummer von seiner amtlichen Internetseite, keine aus diesem Netz. Lesen Sie sich gegenseitig die Prüfziffern vor.
vouch-would = Vorschau: Die Bürgschaft wird mit Katalog Nr. { $seq } signiert. Es wurde nichts gespeichert.
vouch-done = Für { $name } gebürgt; Katalog Nr. { $seq }. Die Bürgschaft gilt, bis Sie sie zurücknehmen.
vouch-unchanged = Sie bürgen bereits für { $name }; nichts wurde signiert.
pending-stopped = Hinweis: Der Knoten läuft nicht. Neue Anfragen und Bürgschaften sehen Sie nach: kreisnetz sync
vouch-next = Weiter: kreisnetz zeige { $name }/
column-counts = Zählt
column-vouches = Bürgschaften
counts-yes = ja
counts-unknown = noch nicht: Identität hier nicht bekannt
counts-mismatch = nein: die Identität hat einen anderen AGS

pending-none = Kein Kreis wartet auf Aufnahme. Eine Einladung erhalten Sie mit: kreisnetz einladen
pending-unnamed = eine Identität, die hier noch nicht bekannt ist
pending-state = Zustand
pending-lacks = Es fehlt
pending-voucher = Bürge
pending-next = Weiter: { $command }
pending-rival = Eine andere Identität mit diesem AGS ist Mitglied. Eine Bürgschaft für diese kommt nur in Betracht, wenn der Kreis selbst sie Ihnen als seine neue Identität nennt.
standing-pending = nicht aufgenommen
standing-lapsed = kein Mitglied mehr; der Katalog ist ausgeblendet und bleibt bis zu einem Jahr gespeichert
standing-replaced = kein Mitglied mehr; eine andere Identität ist an seine Stelle getreten
standing-blocked = hier durch die lokale Regel gesperrt
standing-unknown = eine Bürgschaft liegt vor; die Identität wird noch abgerufen
lack-counties =
    { $missing ->
        [one] die Bürgschaft von 1 Kreis
       *[other] die Bürgschaft von { $missing } Kreisen
    } (vorhanden: { $have }, erforderlich: { $need })
lack-laender =
    { $missing ->
        [one] eine Bürgschaft aus einem weiteren Land
       *[other] eine Bürgschaft aus jedem von { $missing } Ländern
    } (Länder bisher: { $have }, erforderlich: { $need })
lack-trustees =
    oder stattdessen { $missing ->
        [one] die Bürgschaft eines Treuhänders
       *[other] die Bürgschaft von { $missing } Treuhändern
    } (vorhanden: { $have }, erforderlich: { $need })
lack-own_county = die Bürgschaft des eigenen Kreises; sie genügt

publisher-admitted = in der Satzung als Mitglied genannt
publisher-allowed = nur auf diesem Knoten zugelassen, durch eine lokale Regel
publisher-vouched = aufgenommen, weil Mitglieder für ihn bürgen
publisher-missing = Es fehlt
publisher-voucher = Bürge

trust-regard = Status
trust-local = Lokale Regel
trust-local-none = keine; es gelten die Regeln des Netzes
trust-local-allowed = ohne Bürgschaften zugelassen
trust-local-blocked = gesperrt
trust-how = Rufen Sie den Kreis an und vergleichen Sie beide Ziffernreihen. Verwenden Sie nur die Rufnummer von seiner amtlichen Internetseite, keine aus diesem Netz. Ein automatischer Abgleich findet nicht statt.
trust-written = In { $file } geschrieben; andere Knoten erfahren davon nichts.
trust-would = Vorschau: Die Regel wird in { $file } eingetragen. Es wurde nichts gespeichert.

error-usage-vouch_self = Für sich selbst oder den eigenen AGS können Sie weder bürgen noch eine Regel eintragen
error-usage-vouch_class = Nur Kreise können bürgen, Gemeinden und Partner nicht
error-not_found-identity = Unter dem Namen „{ $county }“ ist hier keine Identität bekannt
hint-not_found-identity =
    den Befehl aus der E-Mail verwenden; er enthält die Kennung
    der Knoten meldet sich, sobald er verbunden ist: kreisnetz pending

vouch-withdraw = Sie nehmen Ihre Bürgschaft für { $name } öffentlich zurück. Bleiben zu wenige Bürgen, erscheinen die Einträge dieses Herausgebers in keiner Suche mehr.
vouch-withdraw-go-on = Bürgschaft zurücknehmen? [j/N]
pending-hidden =
    { $count ->
        [one] 1 weitere Anfrage ist
       *[other] { $count } weitere Anfragen sind
    } ausgeblendet: kreisnetz pending --all
trust-request = Anfrage
trust-ignored = wird nicht mehr gezeigt
error-not_found-vouch = Sie bürgen nicht für { $county }
hint-not_found-vouch = Ihre Bürgschaften: kreisnetz vouch

vouch-replaces = Damit endet Ihre Bürgschaft für die bisherige Identität dieses AGS: { $id }
lapsing =
    { $count ->
        [one] Dadurch verliert 1 Herausgeber die Mitgliedschaft; seine
       *[other] Dadurch verlieren { $count } Herausgeber die Mitgliedschaft; ihre
    } Einträge erscheinen dann in keiner Suche mehr:
lapsing-unknown = Wer dadurch die Mitgliedschaft verliert, lässt sich ohne die Kataloge der anderen nicht berechnen. Prüfen Sie es nach dem Start mit kreisnetz pending.
recover-vouches = Ihre Bürgschaften für diese Herausgeber enden: { $names }
trust-lapse-go-on = Regel trotzdem eintragen? Sie gilt nur auf diesem Knoten. [j/N]
counts-duplicate = nein: eine andere gilt diesem AGS
counts-over_limit = nein: Höchstzahl überschritten
counts-not_eligible = nein: dafür nicht zuständig
pending-held = Mitglied mit diesem AGS
standing-blocked_by_charter = durch die Satzung gesperrt
lack-capacity = ein freier Platz: Das Netz hat die Höchstzahl an Mitgliedern erreicht
publisher-disputed = Zwei Mitglieder beanspruchen diesen AGS. Welches davon echt ist, kann das Programm nicht feststellen. Vergleichen Sie die Prüfziffern am Telefon, bevor Sie sich auf Einträge verlassen.
status-vouches = Bürgen
status-vouches-few = { $count }; empfohlen sind { $advised }: bitten Sie weitere Kreise um eine Bürgschaft
status-supports = Abhängig
status-supports-names = von jedem dieser Mitglieder; fällt eines weg, endet die eigene Mitgliedschaft: { $names }
status-lapsed = Ehemalige
status-lapsed-names = ohne genug Bürgen, Einträge ausgeblendet: { $names }
paper-origin-mirror = Quelle: { $source }
error-usage-vouch_municipality = Für { $name } kann nur der eigene Kreis bürgen
hint-usage-vouch_municipality = verweisen Sie die Gemeinde an ihren Kreis; dessen Bürgschaft genügt
error-vouch_limit-counties = Ein Kreis kann für höchstens { $limit } Kreise und Partner bürgen
error-vouch_limit-municipalities = Ein Kreis kann für höchstens { $limit } Gemeinden bürgen
hint-ambiguous-identities = lassen Sie sich am Telefon die Kennung vorlesen; Kennungen und Prüfziffern zeigt kreisnetz pending
provider-not_admitted = kein Mitglied mehr

# Beitritt.
error-missing_input-network = Dieser Rechner ist noch mit keinem Netz verbunden
hint-missing_input-network =
    für den Beitritt bei einem Mitglied eine Einladung anfordern, dann zuerst: kreisnetz verbinden EINLADUNG
    stattdessen mit einer Satzungsdatei: kreisnetz init --network DATEI
    ein neues Netz gründen: kreisnetz init --found
join-ask =
    { $count ->
        [0] Derzeit kann kein Mitglied für Sie bürgen. Eine Gemeinde benötigt die Bürgschaft ihres Kreises; dieser muss zuerst beitreten.
        [one] Bitten Sie dieses Mitglied um eine Bürgschaft:
       *[other] Bitten Sie diese Mitglieder um eine Bürgschaft. Nötig sind drei aus zwei Ländern oder mehr als die Hälfte der Treuhänder; weitere geben Sicherheit:
    }
join-no-mailbox = Postfach: siehe Internetseite
join-notified = Ihre Anfrage liegt dem Knoten vor
join-not-notified = Knoten nicht erreicht; die E-Mail genügt
join-send = Versenden Sie diese E-Mail. Sie steht auch in { $file }
warning-application = Die Identität wurde angelegt, die E-Mail an die Mitglieder ließ sich aber nicht erstellen ({ $where }). Rufen Sie kreisnetz init mit denselben Angaben erneut auf
join-mail-to = An: { $addresses }
join-mail-request =
    Betreff: Bitte um Bürgschaft im Netz „{ $network }“: { $name }

    Sehr geehrte Damen und Herren,

    wir möchten dem Netz „{ $network }“ beitreten und bitten um Ihre Bürgschaft.
    Sie bestätigen damit lediglich, dass diese Identität tatsächlich unsere ist:

    Name: { $name }
    Prüfziffern unserer Identität: { $digits }
    Prüfziffern der Satzung: { $charter }

    Da sich E-Mails fälschen lassen, rufen Sie uns bitte unter der Nummer aus
    unserem offiziellen Internetauftritt an und gleichen Sie die Prüfziffern mit
    uns ab. Der folgende Befehl zeigt sie an und fragt vor dem Signieren nach.
    Bitte kopieren Sie alle Zeilen; beim Debian-Paket stellen Sie sudo voran.
join-mail-closing =
    Mit freundlichen Grüßen
    { $name }
    { $contact }
error-import_invalid-application = Die Bitte um Bürgschaft ist unvollständig, verändert oder für ein anderes Netz bestimmt
hint-import_invalid-application = den ganzen Befehl aus der E-Mail kopieren, mit beiden Anführungszeichen
inbox-what-vouch_request = Bitte um Bürgschaft
inbox-vouch-request = Eine Identität mit dem Namen { $name } bittet um Ihre Bürgschaft. Den Namen kann jeder angeben: Rufen Sie die Nummer von der amtlichen Internetseite an und vergleichen Sie die Prüfziffern { $digits }
warning-inbox_requests = Weitere Bitten um Bürgschaft: { $where }. Alle zeigt kreisnetz aufnahme
