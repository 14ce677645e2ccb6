# Was `doctor` über die Wege aus dem Netz des Kreises sagt. Die Sätze sind zum Weiterleiten an das Rechenzentrum gedacht. Kein Satz rät, einen Proxy zu umgehen.
doctor-begins = Die Wege aus Ihrem Netz werden geprüft. Das dauert etwa eine halbe Minute.
doctor-unneeded = nichts zu tun: ein anderer Weg ist offen
doctor-past_proxy = nichts zu tun: der Weg aus diesem Netz ist der Proxy

doctor-targets-none = es ist keine Adresse eines anderen Kreises bekannt; kein Weg wurde geprüft
doctor-targets-none-hint = die Netzdatei oder eine Adresse nennen: kreisnetz doctor --pre network.toml

doctor-proxy-none = es ist kein Proxy eingestellt
doctor-proxy-missing = es ist kein Proxy eingestellt, und ohne Proxy ist kein anderer Kreis zu erreichen
doctor-proxy-missing-hint =
    falls Ihr Netz einen Proxy hat: { $pre ->
        [yes] HTTPS_PROXY=http://proxy.intern:3128 vor den Befehl schreiben
       *[no] kreisnetz config set proxy.url http://proxy.intern:3128
    }
doctor-proxy-excepted = der Proxy { $proxy } wird für diese Adressen nicht gebraucht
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
doctor-proxy-not_reached = der Proxy { $proxy } hat { $address } selbst nicht erreicht (Antwort { $status })
doctor-proxy-not_reached-hint = das Rechenzentrum fragen, ob der Proxy { $address } erreichen darf
doctor-proxy-unreachable = der Proxy { $proxy } ist nicht zu erreichen
doctor-proxy-unreachable-hint =
    { $pre ->
        [yes] das Rechenzentrum nach der Adresse des Proxys fragen und sie in HTTPS_PROXY nennen
       *[no] das Rechenzentrum nach der Adresse des Proxys fragen, dann: kreisnetz config set proxy.url ADRESSE
    }

doctor-name-known = der Name { $name } lässt sich auflösen
doctor-name-unknown = der Name { $name } lässt sich auf diesem Rechner nicht auflösen
doctor-name-unknown-hint = das Rechenzentrum fragen, welchen Nameserver dieser Rechner braucht

doctor-tcp-open = TCP: { $address } antwortet
doctor-tcp-closed = über TCP ist kein anderer Kreis zu erreichen ({ $tries })
doctor-tcp-closed-hint = das Rechenzentrum bitten, diesem Rechner ausgehende TCP-Verbindungen zu Port { $port } zu erlauben; ein offener Weg genügt
doctor-udp-open = UDP: { $address } antwortet
doctor-udp-closed = über UDP ist kein anderer Kreis zu erreichen ({ $tries })
doctor-udp-closed-hint = das Rechenzentrum bitten, diesem Rechner ausgehende UDP-Pakete zu Port { $port } zu erlauben; ein offener Weg genügt
doctor-tcp_443-open = TCP, Port 443: { $address } antwortet
doctor-tcp_443-closed = über TCP, Port 443, ist kein anderer Kreis zu erreichen ({ $tries })
doctor-tcp_443-closed-hint = das Rechenzentrum bitten, diesem Rechner ausgehende TCP-Verbindungen zu Port { $port } zu erlauben, auch wenn sie kein HTTPS sind; ein offener Weg genügt
doctor-tunnel-open = durch den Proxy: { $address } antwortet
doctor-tunnel-closed = durch den Proxy ist kein anderer Kreis direkt zu erreichen ({ $tries })
doctor-tunnel-closed-hint =
    { $reason ->
        [proxy_password] siehe „proxy“
        [proxy_unreachable] siehe „proxy“
       *[other] nötig ist dieser Weg nicht, ein Kreis mit einer Webadresse genügt; fragen Sie einen anderen Kreis danach
    }
doctor-https-open = HTTPS: { $address } antwortet
doctor-https-closed = über HTTPS ist kein anderer Kreis zu erreichen ({ $tries })
doctor-https-closed-hint =
    { $reason ->
        [no_node] das Rechenzentrum bitten, Anfragen an { $address }/kreisnetz/ unverändert durchzulassen; tut es das schon, dann gibt der Webserver des anderen Kreises sie nicht weiter
        [certificate] siehe „certificate“
        [proxy_password] siehe „proxy“
        [proxy_unreachable] siehe „proxy“
       *[other] das Rechenzentrum bitten, diesem Rechner HTTPS zu { $address } zu erlauben
    }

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
       *[other] das Rechenzentrum fragen, wer dieses Zertifikat ausgestellt hat
    }

doctor-upload-passed = eine Anfrage mit 256 KiB kommt bei { $address } an
doctor-upload-stopped = eine Anfrage mit 256 KiB kommt bei { $address } nicht an ({ $why })
doctor-upload-stopped-hint = das Rechenzentrum bitten, POST-Anfragen an { $address } bis 1 MiB unverändert durchzulassen
doctor-wait-passed = eine Antwort von { $address } kommt auch nach 25 Sekunden noch an
doctor-wait-stopped = eine Antwort von { $address }, die 25 Sekunden dauert, kommt nicht an ({ $why })
doctor-wait-stopped-hint = das Rechenzentrum bitten, bei { $address } mindestens 30 Sekunden auf Antworten zu warten; bis dahin reißen Verbindungen öfter ab

doctor-peer-expected = unter allen Adressen antworten die erwarteten Knoten
doctor-peer-other = bei { $address } antwortet ein anderer Knoten als erwartet: { $peer }
doctor-peer-other-hint = den Kreis fragen, ob sein Knoten neu eingerichtet wurde; sonst ist die Adresse veraltet
doctor-peer-unknown = bei { $address } antwortet der Knoten { $peer }

doctor-clock-right = die Uhr dieses Rechners stimmt mit der von { $address } überein
doctor-clock-off =
    die Uhr dieses Rechners und die von { $address } gehen { $minutes ->
        [one] 1 Minute
       *[other] { $minutes } Minuten
    } auseinander
doctor-clock-off-hint = { check-clock_off-hint }

doctor-reached-everywhere = andere Kreise erreichen diesen Knoten unter { $reached }
doctor-reached-partly = andere Kreise erreichen diesen Knoten unter { $reached }, aber nicht unter { $tries }
doctor-reached-partly-hint = { doctor-reached-nowhere-hint }
doctor-reached-nowhere = andere Kreise erreichen diesen Knoten nicht ({ $tries })
doctor-reached-nowhere-hint =
    { $web ->
        [yes] { $reason ->
            [certificate] der Webserver muss die ganze Kette seines Zertifikats senden, nicht nur das eigene
            [unknown_name] den Namen im öffentlichen DNS eintragen lassen
            [no_node] der Webserver antwortet, gibt aber /kreisnetz/ nicht an network.https_listen weiter: kreisnetz hilfe reachability
           *[other] den Webserver für Port 443 von außen öffnen lassen: kreisnetz hilfe reachability
        }
       *[no] wenn andere Sie anwählen sollen, diesen Port in der Firewall öffnen lassen; nötig ist es nicht, ein Knoten ist auch ohne das volles Mitglied
    }
doctor-reached-unnamed = dieser Knoten nennt anderen keine Adresse; er wählt sie selbst an und ist volles Mitglied
doctor-reached-unknown = die verbundenen Kreise wissen noch nicht, wo dieser Knoten zu erreichen ist
doctor-reached-unknown-hint = der Knoten teilt es mit, sobald Sie etwas veröffentlicht haben, spätestens nach zehn Minuten: kreisnetz veröffentlichen
doctor-reached-unasked = kein verbundener Kreis konnte sagen, ob er diesen Knoten erreicht
doctor-reached-unasked-hint = später noch einmal, wenn kreisnetz peers Verbindungen zeigt

report-about = Dieser Bericht enthält keine Schlüssel, keine Kennwörter und keine Adressen aus dem Netz des Kreises. Was so aussieht, ist durch (…) oder (address) ersetzt.
report-checks = Prüfungen
report-settings = Geänderte Einstellungen
report-log = Protokoll, letzte { $count } Zeilen
doctor-report = Der Bericht steht in { $file }. Lesen Sie ihn, bevor Sie ihn weitergeben.
