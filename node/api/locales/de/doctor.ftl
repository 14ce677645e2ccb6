### Findings of `doctor`, to be forwarded to the data centre. None suggests bypassing a proxy.

doctor-begins = Die Wege aus Ihrem Netz werden geprüft. Das dauert etwa eine halbe Minute.
doctor-certificate-trusted = das Zertifikat von { $address } wurde ausgestellt von { $issuer }
doctor-certificate-untrusted =
    das Zertifikat für { $address } wurde ausgestellt von { $issuer }; { $fault ->
        [issuer] diesem Aussteller vertraut dieser Rechner nicht
        [time] nach der Uhr dieses Rechners ist es nicht gültig
        [name] es gilt für einen anderen Namen
       *[other] es ist fehlerhaft
    }
doctor-certificate-untrusted-hint =
    { $fault ->
        [issuer] falls Ihr Proxy TLS-Verbindungen aufbricht: sein Zertifikat vom Rechenzentrum holen, nach /usr/local/share/ca-certificates legen, sudo update-ca-certificates aufrufen und den Knoten neu starten
        [time] die Uhr nach einem Zeitserver stellen: sudo timedatectl set-ntp true; geht sie richtig, dann den anderen Kreis auf sein Zertifikat hinweisen
        [name] den anderen Kreis fragen, ob sich seine Webadresse geändert hat; wenn nicht, ihn auf sein Zertifikat hinweisen
       *[other] das Rechenzentrum fragen, wer dieses Zertifikat ausgestellt hat
    }
doctor-clock-off =
    die Uhr dieses Rechners und die von { $address } gehen { $minutes ->
        [one] 1 Minute
       *[other] { $minutes } Minuten
    } auseinander
doctor-clock-off-hint = { check-clock_off-hint }
doctor-clock-right = die Uhr dieses Rechners stimmt mit der von { $address } überein
doctor-https-closed = über HTTPS ist kein anderer Kreis zu erreichen ({ $tries })
doctor-https-closed-hint =
    { $reason ->
        [no_node] das Rechenzentrum bitten, Anfragen an { $address }/kreisnetz/ unverändert durchzulassen; tut es das schon, dann gibt der Webserver des anderen Kreises sie nicht weiter
        [certificate] siehe „certificate“
        [proxy_password] siehe „proxy“
        [proxy_unreachable] siehe „proxy“
        [node_gone] den anderen Kreis fragen, ob sein Knoten angehalten oder umgezogen ist: Unter { $address } antwortet ein Webserver, aber kein Knoten
        [unknown_name] siehe „name“
        [proxy_refused] siehe „proxy“
        [full] später erneut versuchen: Anfragen erreichen den anderen Knoten, er nimmt aber keine Verbindung an und ist vermutlich ausgelastet
        [certificate_date] siehe „certificate“
        [certificate_name] siehe „certificate“
        [no_ipv6] { doctor-no-ipv6 }
        [not_allowed] { doctor-not-allowed }
       *[other] { doctor-other-side } das Rechenzentrum bitten, diesem Rechner HTTPS zu { $address } zu erlauben
    }
doctor-https-open = HTTPS: { $address } antwortet
doctor-name-known = der Name { $name } lässt sich auflösen
doctor-name-unknown = der Name { $name } lässt sich auf diesem Rechner nicht auflösen
doctor-name-unknown-hint = mit dem anderen Kreis klären, ob der Name { $name } noch gilt; wenn ja, das Rechenzentrum fragen, welchen Nameserver dieser Rechner braucht
doctor-no-ipv6 = dieser Rechner hat keine IPv6-Verbindung zu { $address }; den anderen Kreis nach einer IPv4- oder Webadresse fragen
doctor-not-allowed = den anderen Kreis nach einer öffentlichen Adresse fragen; in einem privaten Netz dessen Adressbereich in network.private_ranges eintragen
# The start of a hint for a failed dial. The firewall comes last: an outdated address or a full node
# looks much the same.
doctor-other-side =
    { $reason ->
        [refused] den anderen Kreis fragen, ob sein Knoten angehalten oder von { $address } umgezogen ist; nur wenn er dort läuft,
        [broken] später erneut versuchen: Die Verbindung wurde angenommen und wieder beendet, der andere Knoten ist möglicherweise ausgelastet; nur wenn es dabei bleibt,
       *[other] mit dem anderen Kreis klären, ob die Adresse { $address } noch gilt; wenn ja,
    }
doctor-own_certificate-invalid =
    das Zertifikat Ihrer eigenen Webadresse { $address }, ausgestellt von { $issuer }, { $fault ->
        [time] ist abgelaufen oder noch nicht gültig
        [name] gilt für einen anderen Namen
        [issuer] ist für diesen Rechner nicht vertrauenswürdig
       *[other] ist fehlerhaft
    }
doctor-own_certificate-invalid-hint =
    { $fault ->
        [time] das Zertifikat erneuern und den Webserver neu laden; stimmt die Laufzeit, die Uhr dieses Rechners prüfen
        [name] auf dem Webserver ein Zertifikat für diesen Namen einrichten oder network.external berichtigen
       *[other] der Webserver muss die vollständige Kette einer öffentlichen Zertifizierungsstelle senden; ist der Aussteller Ihr eigener Proxy, sind andere Kreise nicht betroffen
    }
doctor-past_proxy = nichts zu tun: der Weg aus diesem Netz ist der Proxy
doctor-peer-expected = unter allen Adressen antworten die erwarteten Knoten
doctor-peer-other = bei { $address } antwortet ein anderer Knoten als erwartet: { $peer }
doctor-peer-other-hint = den Kreis fragen, ob sein Knoten neu eingerichtet wurde; sonst ist die Adresse veraltet
doctor-peer-unknown = bei { $address } antwortet der Knoten { $peer }
doctor-proxy-excepted = der Proxy { $proxy } wird für diese Adressen nicht gebraucht
doctor-proxy-missing = es ist kein Proxy eingestellt, und ohne Proxy ist kein anderer Kreis zu erreichen
doctor-proxy-missing-hint =
    falls Ihr Netz einen Proxy hat: { $pre ->
        [yes] HTTPS_PROXY=http://proxy.intern:3128 vor den Befehl schreiben
       *[no] kreisnetz config set proxy.url http://proxy.intern:3128
    }
doctor-proxy-none = es ist kein Proxy eingestellt
doctor-proxy-not_reached = der Proxy { $proxy } hat { $address } selbst nicht erreicht (Antwort { $status })
doctor-proxy-not_reached-hint = mit dem anderen Kreis klären, ob sein Knoten unter { $address } läuft; wenn ja, das Rechenzentrum fragen, ob der Proxy { $address } erreichen darf
doctor-proxy-open = der Proxy { $proxy } lässt Verbindungen zu { $address } durch
doctor-proxy-password =
    der Proxy { $proxy } verlangt gültige Zugangsdaten (Antwort 407, Anmeldung mit { $schemes ->
        [none] unbekanntem Verfahren
       *[other] { $schemes }
    })
doctor-proxy-password-hint =
    { $basic ->
        [yes] { $pre ->
            [yes] Name und Kennwort in HTTPS_PROXY nennen: http://name:kennwort@proxy.intern:3128
           *[no] eine Zeile name:kennwort in die Datei proxy.txt im Datenordner schreiben, dann: kreisnetz config set proxy.password_file proxy.txt
        }
       *[no] das Rechenzentrum bitten, diesen Rechner mit Name und Kennwort (Basic) oder ohne Anmeldung durch den Proxy zu lassen
    }
doctor-proxy-refused = der Proxy { $proxy } verbietet die Verbindung zu { $address } (Antwort { $status })
doctor-proxy-refused-hint = das Rechenzentrum bitten, am Proxy für diesen Rechner { $address } freizugeben
doctor-proxy-unreachable = der Proxy { $proxy } ist nicht zu erreichen
doctor-proxy-unreachable-hint =
    { $pre ->
        [yes] das Rechenzentrum nach der Adresse des Proxys fragen und sie in HTTPS_PROXY nennen
       *[no] das Rechenzentrum nach der Adresse des Proxys fragen, dann: kreisnetz config set proxy.url ADRESSE
    }
doctor-reached-everywhere = andere Kreise erreichen diesen Knoten unter { $reached }
doctor-reached-nowhere = andere Kreise erreichen diesen Knoten nicht ({ $tries })
doctor-reached-nowhere-hint =
    { $reason ->
        [certificate] der Webserver muss die ganze Kette seines Zertifikats senden, nicht nur das eigene
        [certificate_date] das Zertifikat erneuern und den Webserver neu laden
        [certificate_name] auf dem Webserver ein Zertifikat für diesen Namen einrichten oder network.external berichtigen
        [unknown_name] den Namen im öffentlichen DNS eintragen lassen
        [no_node] der Webserver antwortet, gibt aber /kreisnetz/ nicht an network.https_listen weiter: kreisnetz hilfe reachability
        [other_peer] die Adresse gehört inzwischen einem anderen Knoten; network.external berichtigen und den Knoten neu starten
        [broken] die Verbindung wurde angenommen und wieder beendet; dieser Knoten ist möglicherweise ausgelastet (kreisnetz peers), oder dort antwortet ein anderes Programm
       *[other] prüfen, ob network.external die aktuelle Adresse nennt; wenn ja{ $web ->
            [yes] , den Webserver für Port 443 von außen öffnen lassen: kreisnetz hilfe reachability
           *[no] {" "}und wenn andere Sie anwählen sollen, diesen Port in der Firewall öffnen lassen; ein Knoten ist auch ohne das volles Mitglied
        }
    }
doctor-reached-partly = andere Kreise erreichen diesen Knoten unter { $reached }, aber nicht unter { $tries }
doctor-reached-partly-hint = { doctor-reached-nowhere-hint }
doctor-reached-unasked = kein verbundener Kreis konnte sagen, ob er diesen Knoten erreicht
doctor-reached-unasked-hint = später noch einmal, wenn kreisnetz peers Verbindungen zeigt
doctor-reached-unknown = die verbundenen Kreise wissen noch nicht, wo dieser Knoten zu erreichen ist
doctor-reached-unknown-hint = der Knoten teilt es mit, sobald Sie etwas veröffentlicht haben, spätestens nach zehn Minuten: kreisnetz veröffentlichen. Eine private Adresse muss in network.private_ranges stehen
doctor-reached-unnamed = dieser Knoten nennt anderen keine Adresse; er wählt sie selbst an und ist volles Mitglied
doctor-reached-untested = die verbundenen Kreise konnten die Adressen dieses Knotens selbst nicht anwählen; ob er erreichbar ist, bleibt offen ({ $tries })
doctor-report = Der Bericht steht in { $file }. Lesen Sie ihn, bevor Sie ihn weitergeben.
doctor-slots-closed = die letzte Verbindung zu { $addresses } wurde sofort beendet; möglicherweise hat der andere Knoten keinen Platz frei
doctor-slots-closed-hint = bleibt es dabei, den anderen Kreis fragen, ob sein Status slots_full meldet; dann benötigt das Netz weitere erreichbare Knoten
doctor-targets-none = es ist keine Adresse eines anderen Kreises bekannt; kein Weg wurde geprüft
doctor-targets-none-hint = die Satzung oder eine Adresse nennen: kreisnetz doctor --pre charter.cbor
doctor-tcp-closed = über TCP ist kein anderer Kreis zu erreichen ({ $tries })
doctor-tcp-closed-hint =
    { $reason ->
        [no_ipv6] { doctor-no-ipv6 }
        [not_allowed] { doctor-not-allowed }
       *[other] { doctor-other-side } das Rechenzentrum bitten, diesem Rechner ausgehende TCP-Verbindungen zu Port { $port } zu erlauben; ein offener Weg genügt
    }
doctor-tcp-open = TCP: { $address } antwortet
doctor-tcp_443-closed = über TCP, Port 443, ist kein anderer Kreis zu erreichen ({ $tries })
doctor-tcp_443-closed-hint =
    { $reason ->
        [no_ipv6] { doctor-no-ipv6 }
        [not_allowed] { doctor-not-allowed }
       *[other] { doctor-other-side } das Rechenzentrum bitten, diesem Rechner ausgehende TCP-Verbindungen zu Port { $port } zu erlauben, auch wenn sie kein HTTPS sind; ein offener Weg genügt
    }
doctor-tcp_443-open = TCP, Port 443: { $address } antwortet
doctor-tunnel-closed = durch den Proxy ist kein anderer Kreis direkt zu erreichen ({ $tries })
doctor-tunnel-closed-hint =
    { $reason ->
        [proxy_password] siehe „proxy“
        [proxy_unreachable] siehe „proxy“
       *[other] nötig ist dieser Weg nicht, ein Kreis mit einer Webadresse genügt; fragen Sie einen anderen Kreis danach
    }
doctor-tunnel-open = durch den Proxy: { $address } antwortet
doctor-unneeded = nichts zu tun: ein anderer Weg ist offen
doctor-upload-passed = eine Anfrage mit 256 KiB kommt bei { $address } an
doctor-upload-stopped = eine Anfrage mit 256 KiB kommt bei { $address } nicht an ({ $why })
doctor-upload-stopped-hint = das Rechenzentrum bitten, POST-Anfragen an { $address } bis 1 MiB unverändert durchzulassen
doctor-wait-passed = eine Antwort von { $address } kommt auch nach 25 Sekunden noch an
doctor-wait-stopped = eine Antwort von { $address }, die 25 Sekunden dauert, kommt nicht an ({ $why })
doctor-wait-stopped-hint = das Rechenzentrum bitten, bei { $address } mindestens 30 Sekunden auf Antworten zu warten; bis dahin reißen Verbindungen öfter ab
