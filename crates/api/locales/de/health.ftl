# Was dem Knoten fehlt, und der nächste Schritt; die Tabelle der Prüfungen ist crates/api/src/health.rs. Beide Texte bekommen dieselben Werte.
check-fine = kein Fehler gefunden
check-stopped = der Knoten läuft nicht
check-stopped-hint = kreisnetz run, oder als Dienst: sudo systemctl start kreisnetz
check-part_failed = diese Teile des Knotens arbeiten im Moment nicht und werden neu gestartet: { $parts }
check-part_failed-hint = wenn es so bleibt, steht der Grund im Protokoll: journalctl -u kreisnetz -p warning
check-disk_full = der Datenträger ist voll; Sie können weder veröffentlichen noch zurückziehen
check-disk_full-hint = Platz auf dem Datenträger schaffen; der Knoten arbeitet dann von selbst weiter
check-own_head_conflict = möglicherweise wurden für diesen Kreis zwei Stände mit derselben Nummer signiert; es wird nichts mehr signiert
check-own_head_conflict-hint = diesen Knoten und jede Kopie von ihm anhalten, dann: kreisnetz key delegate --new-epoch --root-dir ORDNER
check-clock_wrong = die Uhr dieses Rechners zeigt { $own }, bei den anderen Kreisen ist es { $others }; wegen dieser Abweichung wird nichts signiert
check-clock_wrong-hint = die Uhr nach einem Zeitserver stellen: sudo timedatectl set-ntp true
check-key_missing = es gibt keinen bevollmächtigten Signierschlüssel; Sie können nichts veröffentlichen
check-key_missing-hint = kreisnetz key
check-key_revoked = der Signierschlüssel ist widerrufen; Sie können nichts veröffentlichen
check-key_revoked-hint = den Knoten anhalten, dann: kreisnetz key delegate --new-epoch --root-dir ORDNER
check-key_expired = der Signierschlüssel galt bis { $until }; Sie können nichts veröffentlichen
check-key_expired-hint = den Knoten anhalten, dann: kreisnetz key delegate --root-dir ORDNER
check-key_not_begun = der Signierschlüssel gilt erst ab { $from }; vorher können Sie nichts veröffentlichen
check-key_not_begun-hint = kreisnetz key
check-own_head_voided = der neueste eigene Stand zählt nicht mehr, denn die Wurzelschlüssel haben seinen Schlüssel widerrufen oder seine Epoche geschlossen; andere sehen vom Katalog nichts
check-own_head_voided-hint = kreisnetz veröffentlichen; vorher, falls noch kein neuer Schlüssel bevollmächtigt ist: kreisnetz key delegate --new-epoch --root-dir ORDNER
check-own_head_unconfirmed =
    { $waits ->
        [ahead] ein anderer Kreis hat einen neueren Stand des eigenen Katalogs; er wird geholt, und vorher wird nichts signiert
        [nobody] seit dem Start war kein Knoten eines anderen Kreises zu erreichen, der den eigenen Stand bestätigen könnte; vorher wird nichts signiert
        [soon] die verbundenen Kreise werden noch nach dem eigenen Stand gefragt; das dauert wenige Sekunden, und vorher wird nichts signiert
       *[answers] { $answered } von { $needed } Kreisen haben den eigenen Stand seit dem Start bestätigt; vorher wird nichts signiert, ab { $until } genügt ein Kreis
    }
check-own_head_unconfirmed-hint = kreisnetz peers, kreisnetz hilfe own_head_unconfirmed
check-second_process = ein zweiter Prozess signiert für diesen Kreis; solange er aktiv ist und zehn Minuten danach wird hier nichts signiert
check-second_process-hint = { hint-own_head_unconfirmed-second_process }
check-clock_off = die Uhr dieses Rechners zeigt { $own }, bei den anderen Kreisen ist es { $others }
check-clock_off-hint = die Uhr nach einem Zeitserver stellen: sudo timedatectl set-ntp true
check-no_peers =
    { $connected ->
        [0] kein anderer Knoten ist verbunden
        [one] nur 1 anderer Knoten ist verbunden
       *[other] nur { $connected } andere Knoten sind verbunden
    }{ $tried ->
        [0] {""}
       *[other] ; letzte Versuche: { $tries }
    }{ $proxy ->
        [none] {""}
       *[other] ; die Verbindung läuft über den Proxy { $proxy }
    }
check-no_peers-hint =
    { $cause ->
        [proxy_unreachable] das Rechenzentrum nach der Adresse des Proxys fragen, dann: kreisnetz config set proxy.url ADRESSE
        [proxy_password] Name und Kennwort für den Proxy als eine Zeile name:kennwort in die Datei proxy.txt im Datenordner schreiben, dann: kreisnetz config set proxy.password_file proxy.txt
        [proxy_refused] das Rechenzentrum bitten, am Proxy HTTPS von diesem Rechner freizugeben; die Zieladressen nennt: kreisnetz doctor
        [certificate] das Zertifikat des Proxys vom Rechenzentrum holen, nach /usr/local/share/ca-certificates legen, sudo update-ca-certificates aufrufen und den Knoten neu starten
       *[unknown] die Verbindungswege prüfen: kreisnetz doctor
    }
check-lag =
    { $ago ->
        [never] seit dem Start wurden die Kataloge mit keinem anderen Knoten abgeglichen
       *[other] die Kataloge wurden zuletzt { $ago } mit einem anderen Knoten abgeglichen
    }
check-lag-hint = kreisnetz peers
check-recovery_claimed = für diesen Kreis wurden neue Wurzelschlüssel beantragt; sie können ab { $from } in Kraft treten
check-recovery_claimed-hint = falls der Antrag nicht von Ihnen stammt: kreisnetz key recover --veto --root-dir ORDNER
check-root_keys_here = Wurzelschlüssel liegen auf dem Knoten selbst, in { $folders }; wer dort eindringt, kann die Identität Ihres Kreises übernehmen
check-root_keys_here-hint = jeder Person einen eigenen Stick geben: kreisnetz hilfe officers
check-key_expiring = der Signierschlüssel gilt noch bis { $until }
check-key_expiring-hint = kreisnetz key
check-disk_low = auf dem Datenträger sind nur noch { $free } frei, { $wanted } sind vorgesehen
check-disk_low-hint = Platz auf dem Datenträger schaffen
check-disk_scarce = der Datenträger ist fast voll; der Knoten nimmt keine Kataloge anderer Kreise mehr an, veröffentlichen und zurückziehen können Sie noch
check-disk_scarce-hint = Platz auf dem Datenträger schaffen; der Knoten arbeitet dann von selbst weiter
check-index_rebuilding = der Suchindex wird neu angelegt; manche Einträge werden noch nicht gefunden
check-index_rebuilding-hint = bitte abwarten; den Stand zeigt: kreisnetz status
check-settings_refused = die geänderten Einstellungen enthalten einen Fehler; der Knoten arbeitet mit den bisherigen weiter und würde mit den neuen nicht starten
check-settings_refused-hint = kreisnetz config check
check-reload_needed = diese geänderten Einstellungen hat der Knoten noch nicht gelesen: { $keys }
check-reload_needed-hint = sudo systemctl reload kreisnetz
check-restart_needed = diese geänderten Einstellungen gelten erst nach einem Neustart: { $keys }
check-restart_needed-hint = sudo systemctl restart kreisnetz
check-not_admitted = das Netz kennt diesen Anbieter noch nicht; andere sehen den Katalog nicht
check-not_admitted-hint = kreisnetz hilfe admission; ein Gründer übernimmt die Netzdatei: kreisnetz network take DATEI
check-vouches_expiring = in spätestens { $days } Tagen laufen Bürgschaften ab, die dieser Kreis für seine Mitgliedschaft braucht
check-vouches_expiring-hint = andere Kreise bitten, erneut zu bürgen: kreisnetz anbieter zeigen self
check-recalled = vom Anbieter zurückgerufen und bei Ihnen im Einsatz: { $names }
check-recalled-hint = kreisnetz zeige { $first }
check-frozen = eingefroren, weil sie einander widersprechende Stände signiert haben: { $names }
check-frozen-hint = kreisnetz anbieter zeigen { $first }

# Teile des Knotens, wie ein ausgefallener genannt wird.
part-storage = die Datenbank
part-index = der Suchindex
part-control = die Steuerschnittstelle
part-admission = die Aufnahme ins Netz
part-addresses = die Adressen anderer Knoten
part-own_addresses = die veröffentlichten Adressen dieses Knotens
part-files = die Dateien von Bausteinen
part-renewal = die Erneuerung des eigenen Katalogs
part-peer_memory = das Verzeichnis bekannter Knoten
part-disk = der Speicherplatz
part-settings = die Einstellungen
part-log = das Protokoll
check-files_lost = der Knoten läuft, aber diese Dateien liegen nicht mehr an ihrem Platz oder wurden ausgetauscht: { $files }; er arbeitet nur noch zum Teil, und der nächste Start scheitert
check-files_lost-hint = die Dateien wiederherstellen und den Knoten neu starten; wenn es sie nicht mehr gibt: kreisnetz hilfe backup
check-key_other =
    { $stale ->
        [credential] das Credential von systemd enthält noch einen früheren Signierschlüssel; Sie können nichts veröffentlichen
       *[file] bevollmächtigt ist ein anderer Signierschlüssel als der unter keys/signing.key, wie nach dem Zurückspielen einer älteren Kopie; Sie können nichts veröffentlichen
    }
check-key_other-hint =
    { $stale ->
        [credential] sudo systemd-creds encrypt --name=signing.key { $where } /etc/kreisnetz/signing.key.cred && sudo systemctl restart kreisnetz && sudo shred -u { $where }
       *[file] den Knoten anhalten, dann: kreisnetz key delegate --new-epoch --root-dir ORDNER
    }
check-own_head_expired = der eigene Katalog galt bis { $until }; andere finden seine Einträge nicht mehr
check-own_head_expired-hint = der Knoten erneuert ihn binnen einer Minute, nachdem andere Kreise den eigenen Stand bestätigt haben; sonst: kreisnetz veröffentlichen
