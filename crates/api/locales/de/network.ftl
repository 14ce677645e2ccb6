# Die Datei, die sagt, welches Netz dies ist und wer es gegründet hat.

network-go-on = Wurden die Ziffern mit einem anderen Gründer am Telefon verglichen, und stimmen sie überein? Übernehmen? [j/N]
network-name = Netz
network-id = Kennung
network-digits = Prüfziffern
column-ags = AGS
column-founder = Gründer
column-addresses = Adressen
network-begun = Das Netz { $name } ist in { $file } angelegt; Gründungskreise sind noch nicht eingetragen.
network-founded = Das Netz { $name } wurde von { $founders } Kreisen gegründet. Die Netzdatei ist { $file }.
network-taken = Übernommen: { $name } mit { $founders } Gründern. Ein laufender Knoten verwendet sie ab seinem nächsten Start.
network-send-begun = Senden Sie { $file } an alle Gründungskreise. Jeder legt damit seine Identität an und schickt Ihnen die Adresse seines Knotens sowie die Datei identity.cbor, die in seinem Datenordner liegt.
network-send-founded = Senden Sie { $file } an alle Gründungskreise. Jeder gleicht die Prüfziffern des Netzes telefonisch mit einem anderen ab, unter der Rufnummer von dessen amtlicher Internetseite.
network-compare = Gleichen Sie die Prüfziffern des Netzes telefonisch mit einem anderen Gründungskreis ab, unter der Rufnummer von dessen amtlicher Internetseite. Die eingetragenen Kreise entscheiden über alle weiteren Aufnahmen.
network-gone = kein Gründer mehr: { $name }
network-unreachable = kein Gründer hat eine Adresse: Über diese Datei findet kein Knoten einen anderen
network-not-founder = Ihr Kreis ist nicht unter den Gründern; er gehört zum Netz, sobald Mitglieder für ihn bürgen
network-next = Weiter: { $commands }

error-usage-founder_twice = { $name } ist doppelt angegeben; je Kreis ist nur eine Identität zulässig
error-usage-founders_few = Ein Netz gründen mindestens { $need } Kreise aus { $need_laender } Ländern, denn so viele müssen für jeden bürgen, der später kommt; hier sind es { $have } aus { $laender }
error-usage-founder_address = „{ $value }“ ist keine Adresse eines Gründers
error-usage-founder_unknown = Keine der angegebenen Identitäten gehört zu { $value }
error-usage-founder_other = Die Datei nennt für { $name } eine andere Identität: { $id }
error-expectation_failed-founded = Die Datei von { $name } nennt ihre Gründer schon
hint-usage-founder_address = zum Beispiel: --address uelzen=/ip4/198.51.100.7/udp/4480/quic-v1/p2p/12D3KooW…
hint-usage-founders_few = weitere Kreise bitten, mitzugründen: Jeder führt kreisnetz init --network DATEI aus und gibt Ihnen seine identity.cbor
hint-usage-founder_other =
    wenn jene Identität Ihre ist: kreisnetz recover, mit ihrem Wiederherstellungsblatt
    wenn nicht: Wer die Datei gemacht hat, wurde getäuscht; verwenden Sie sie nicht
hint-expectation_failed-founded = beginnen Sie mit der Datei, die kreisnetz network new geschrieben hat

error-usage-name = „{ $value }“ ist kein Name für { $flag }
error-usage-name_alike = „{ $name }“ könnte für { $county } gehalten werden
error-usage-name_needless = Der Name eines Kreises ergibt sich aus dem amtlichen Verzeichnis; --name gilt nur für Gemeinden
hint-usage-name = 3 bis 100 Zeichen in lateinischer Schrift, in einer Zeile
hint-usage-name_alike = wählen Sie einen Namen mit Rechtsform: Stadt …, Zweckverband …, … GmbH

help-command-network =
    kreisnetz network [show [DATEI]]: welches Netz dies ist, und wer es gründete

      network new NAME -o DATEI    legt ein neues Netz an
      network found DATEI IDENTITÄT… -o DATEI
                                   nennt die Gründer, mindestens 3 Kreise aus 2
                                   Ländern; IDENTITÄT ist identity.cbor, die im
                                   Datenordner eines Gründers liegt
          --address KREIS=ADRESSE  wo der Knoten eines Gründers erreicht wird, am
                                   Ende /p2p/PEER; darf mehrmals stehen
      network take DATEI           setzt eine Datei mit Gründern an die Stelle der
                                   bisherigen desselben Netzes, nach Rückfrage

    Ein Kreis, der später kommt, braucht das nicht: kreisnetz init --network DATEI.
