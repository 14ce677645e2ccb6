### What helps after the error of the same name: one to three lines, each a command or an act.

hint-address_in_use = das andere Programm beenden oder einen anderen Port wählen, etwa: <cmd>{ $kreisnetz } config set network.listen /ip4/0.0.0.0/tcp/4481</cmd>
hint-address_in_use-listener = das andere Programm beenden oder einen anderen Port wählen: <cmd>{ $kreisnetz } config set { QUOTE($key) } ADRESSE</cmd>
hint-address_in_use-socket = das andere Programm beenden oder mit { $key } einen anderen Pfad wählen

hint-already_initialised =
    <cmd>{ $kreisnetz } status</cmd>
    für eine andere: --home ORDNER
hint-already_initialised-address = die Adresse ändern: <cmd>{ $kreisnetz } config set network.external HOST:4480</cmd>
    eine interne IP-Adresse muss außerdem in network.private_ranges stehen
hint-already_initialised-identity = nur wenn ihr Wiederherstellungsblatt verloren oder gestohlen ist, geben Sie sie auf mit: --replace { $id }
hint-already_initialised-member =
    Einen verlorenen Rechner ersetzen Sie mit: <cmd>{ $kreisnetz } recover --sheet DATEI</cmd>
    Nur wenn auch das Wiederherstellungsblatt verloren ist: <cmd>{ $kreisnetz } init --new-identity</cmd>
hint-already_initialised-other_sheet = das passende Blatt verwenden oder mit --home ORDNER einen anderen Datenordner
hint-already_initialised-replace = --replace legt das Vorhandene beiseite; --home ORDNER spielt anderswohin zurück

hint-ambiguous = nehmen Sie einen der genannten Namen oder die Kennung
hint-ambiguous-erasure = Geben Sie die Version über ihre Kennung an. Die aufgeführte ist { $listed }, die zuletzt zurückgezogene { $last }
hint-ambiguous-identities = lassen Sie sich am Telefon die Kennung vorlesen; Kennungen und Prüfziffern zeigt <cmd>{ $kreisnetz } pending</cmd>

hint-blocked = <cmd>{ $kreisnetz } satzung</cmd> nennt die Sperren der Treuhänder; erfragen Sie den Grund bei einem von ihnen
hint-blocked-copy = die Kopie aus Ihrer Nachnutzung trotzdem verwenden: --despite-recall
hint-blocked-erasure = Ein Eintrag wird mit allen Versionen gelöscht. Um auch das Gesperrte zu löschen, ergänzen Sie: { $names }
hint-blocked-hidden = wieder einblenden: <cmd>{ $kreisnetz } trust { QUOTE($ref) } --forget</cmd>
hint-blocked-later = eine neue Version veröffentlichen oder zuerst das Gesperrte löschen: <cmd>{ $kreisnetz } zurückziehen { QUOTE($name) } --reason legal</cmd>
hint-blocked-policy = diese lokale Sperre aufheben: <cmd>{ $kreisnetz } trust { QUOTE($publisher) } --forget</cmd>

hint-config_invalid =
    <cmd>{ $kreisnetz } config check</cmd>
    <cmd>{ $kreisnetz } config show --origin</cmd>
hint-config_invalid-charter = charter.cbor aus einer Sicherung oder von einem Mitglied dorthin kopieren
hint-config_invalid-file_system = ein lokales Linux-Dateisystem wie ext4 verwenden, das Rechte, Sperren und Sockets kennt; in WSL keinen Ordner unter /mnt/c
hint-config_invalid-key_log = unset { $key }
hint-config_invalid-no_socket = die Datei verschieben oder mit { $key } einen anderen Pfad wählen
hint-config_invalid-not_saved = den weiterhin geltenden Wert anzeigen: <cmd>{ $kreisnetz } config get { QUOTE($key) }</cmd>
hint-config_invalid-proxy = <cmd>{ $kreisnetz } config set proxy.url http://proxy.intern:3128</cmd>; aus einer wpad.dat- oder PAC-Datei übernehmen Sie Host und Port hinter PROXY
hint-config_invalid-proxy_password = die Datei so schreiben, wie der Proxy Name und Kennwort verlangt
hint-config_invalid-public_links = Tragen Sie die Adressen von Impressum und Datenschutzerklärung ein: <cmd>{ $kreisnetz } config set { QUOTE($key) } URL</cmd>
hint-config_invalid-signing_key = { hint-key_missing }
hint-config_invalid-socket_folder = den Ordner mit Schreibrecht für den Knoten anlegen; unter systemd in ReadWritePaths= eintragen
hint-config_invalid-syntax = die Datei ist kein gültiges TOML. Berichtigen Sie sie in einem Editor; die Zeile nennt <cmd>{ $kreisnetz } config check</cmd>
hint-config_invalid-web_off =
    <cmd>{ $kreisnetz } config set web.enabled true</cmd>
    danach den Knoten neu starten; als Dienst: <cmd>sudo systemctl restart { $service_unit }</cmd>

hint-config_unknown_key = den Namen berichtigen oder die Einstellung entfernen: <cmd>{ $kreisnetz } config unset NAME</cmd>
hint-config_unknown_key-nearest = meinten Sie „{ $nearest }“?

hint-declined = um fortzufahren, den Befehl wiederholen und mit „ja“ bestätigen

hint-declined-unchanged = der Text ist unverändert; ist Ihr Editor noch geöffnet, lassen Sie ihn warten: EDITOR="code --wait"
hint-degraded = <cmd>{ $kreisnetz } status</cmd>

hint-disk_full = Platz schaffen, dann wiederholen

hint-disk_full-files = Platz schaffen oder assets.total bzw. assets.free_min senken und den Knoten neu starten; dann den Befehl wiederholen
hint-disk_full-not_saved = wählen Sie einen Ort mit Schreibrecht und genug Platz: --to ORDNER
hint-draft_invalid = korrigieren Sie die Angaben und wiederholen Sie den Befehl

hint-draft_invalid-findings = entfernen Sie Vertrauliches; falls alles öffentlich werden darf, ergänzen Sie: { $flags }
hint-draft_invalid-licence = berichtigen Sie die Lizenz oder die Lizenzdatei; falls beide stimmen, ergänzen Sie: { $flags }
hint-draft_invalid-repeat = falls das gewollt ist, ergänzen Sie: --allow-repeat
hint-draft_invalid-secrets = entfernen und ändern Sie echte Zugangsdaten; für jede unbedenkliche Datei oder ihren Ordner: --allow-secret PFAD
hint-encoding_invalid = aus anderer Quelle noch einmal holen
hint-encoding_invalid-entry_files = die Gründe nennt: <cmd>{ $kreisnetz } zeige { QUOTE($ref) }</cmd>

hint-encoding_invalid-hazard = bitten Sie den Herausgeber um eine Version ohne diese Datei
hint-encoding_invalid-node_file = Starten Sie den Knoten neu. Tritt der Fehler wieder auf, hat womöglich jemand sein Benutzerkonto übernommen
hint-exists = anderen Namen wählen oder das Vorhandene bearbeiten
hint-exists-busy = Warten Sie, bis er beendet ist, und wiederholen Sie den Aufruf
hint-exists-conflict = Übernehmen Sie die Änderung in Ihre Datei und ergänzen Sie --keep { QUOTE($path) }. Möchten Sie stattdessen die neue Datei erhalten, entfernen Sie Ihre aus dem Ordner
hint-exists-conflict_removed = Benötigen Sie Ihre Datei weiterhin, ergänzen Sie --keep { QUOTE($path) }. Andernfalls löschen Sie sie
hint-exists-occupied = jede Version braucht einen neuen oder leeren Ordner: --to ORDNER
hint-exists-site = diese Datei stammt aus keinem früheren Export; verschieben Sie sie, oder nennen Sie einen anderen Ordner
hint-exists-site_link = Der Export folgt keinen symbolischen Links. Entfernen Sie den Link, oder wählen Sie einen anderen Ordner
hint-exists-yes = mit --yes ersetzen

hint-expectation_failed = <cmd>{ $kreisnetz } veröffentlichen --dry-run</cmd>
hint-expectation_failed-charter_outdated = den Vorschlag neu erstellen: <cmd>{ $kreisnetz } satzung vorschlagen</cmd>
hint-expectation_failed-charter_unrelated = für einen Wechsel des Netzes bitten Sie um eine Einladung und prüfen, welche Sperren enden: <cmd>{ $kreisnetz } connect EINLADUNG --dry-run</cmd>
hint-expectation_failed-download = sehen Sie nach, was jetzt angeboten wird, und wiederholen Sie dann den Befehl: <cmd>{ $kreisnetz } zeige { QUOTE($ref) }</cmd>

hint-expectation_failed-recover = wiederholt sich der Fehler, besitzt möglicherweise jemand anderes Ihren Wiederherstellungsschlüssel: <cmd>kreisnetz hilfe recovery</cmd>
hint-expectation_failed-shown = rufen Sie den Befehl noch einmal auf und sehen Sie sich die Änderungen an
hint-files_incomplete = später wiederholen, wenn mehr Knoten erreichbar sind
hint-files_incomplete-adoption =
    später wiederholen, wenn mehr Knoten erreichbar sind
    <cmd>{ $kreisnetz } nachnutzen { QUOTE($ref) } --no-files</cmd>
hint-files_incomplete-not_held = den Befehl wiederholen; dabei wird das Fehlende erneut abgerufen

hint-hash_mismatch = später wiederholen, wenn mehr Knoten erreichbar sind
hint-hash_mismatch-backup = eine andere Kopie nehmen, oder eine ältere: <cmd>{ $kreisnetz } backup list ORDNER</cmd>
hint-hash_mismatch-checksum = den Herausgeber bitten, die Dateien neu zu veröffentlichen
hint-hash_mismatch-connect_bundle = ein Mitglied um ein neues Bündel oder eine Einladung bitten
hint-hash_mismatch-invitation = prüfen Sie, ob die Einladung richtig kopiert wurde, oder bitten Sie um eine neue
hint-hash_mismatch-site = den Betreiber der Website benachrichtigen oder ein Mitglied um eine Einladung bitten

hint-home_in_use =
    <cmd>{ $kreisnetz } status</cmd>
    beenden Sie den anderen zuerst

hint-home_in_use-connect = den Knoten anhalten, diesen Befehl wiederholen und den Knoten wieder starten
hint-home_in_use-version = den Knoten neu starten; als Dienst: <cmd>sudo systemctl restart { $service_unit }</cmd>
hint-import_invalid = korrigieren Sie die Datei an der genannten Stelle
hint-import_invalid-absent_entries = mit --from eine andere Sicherung oder ein anderes Bündel angeben, oder mit --network eine neuere Satzung; um einen Eintrag aufzugeben, ihn mit --drop nennen
hint-import_invalid-application = den ganzen Befehl aus der E-Mail kopieren, mit beiden Anführungszeichen
hint-import_invalid-backup = eine Sicherung erstellen: <cmd>{ $kreisnetz } backup create ORDNER</cmd>
hint-import_invalid-backup_version = eine andere Sicherung wählen oder die Programmversion installieren, mit der diese erstellt wurde; die Daten sind unverändert
hint-import_invalid-bare = erstellen Sie mit <cmd>git clone</cmd> ein Arbeitsverzeichnis und veröffentlichen Sie dieses
hint-import_invalid-bundle =
    ein anderer Kreis erstellt es mit: <cmd>kreisnetz export bundle -o DATEI</cmd>
    eigene Software beschreiben: <cmd>{ $kreisnetz } neu Dienst</cmd>
    eine publiccode.yml einlesen: <cmd>{ $kreisnetz } veroeffentlichen DATEI</cmd>
hint-import_invalid-bundle_charter = ein Mitglied um ein neues Bündel oder eine Einladung bitten
hint-import_invalid-bundle_version = auf beiden Rechnern dieselbe Programmversion installieren und das Bündel neu erstellen
hint-import_invalid-changing = warten Sie, bis die Datei vollständig ist, und wiederholen Sie den Befehl
hint-import_invalid-charter = ein Mitglied erstellt sie mit: <cmd>kreisnetz satzung zeigen -o DATEI</cmd>
hint-import_invalid-charter_incomplete = nicht unterzeichnen, sondern einen neuen Vorschlag anfordern
hint-import_invalid-charter_irregular = nicht unterzeichnen; das Programm aktualisieren oder einen neuen Vorschlag anfordern
hint-import_invalid-document_link = geben Sie die Datei selbst an
hint-import_invalid-document_unreadable = prüfen Sie den Namen, die Größe und die Zugriffsrechte
hint-import_invalid-download = die Datei mit dem Browser laden, dann: <cmd>{ $kreisnetz } import DATEI</cmd>
hint-import_invalid-empty = nennen Sie eine Datei oder einen Ordner mit Inhalt
hint-import_invalid-export_ignored = falls sie öffentlich sein dürfen, entfernen Sie die Regel aus .gitattributes und checken Sie das ein, oder veröffentlichen Sie eine Kopie des Ordners
hint-import_invalid-git = git muss installiert sein; das Verzeichnis muss Ihnen gehören und alle eingecheckten Dateien enthalten
hint-import_invalid-identity = init legt identity.cbor im Datenordner ab; ist Ihre eigene Datei beschädigt, schreibt der Knoten sie beim nächsten Start neu
hint-import_invalid-invitation_download =
    die Startseite des öffentlichen Katalogs im Browser öffnen und die Einladung von dort kopieren
    hinter einem Proxy zuerst: <cmd>{ $kreisnetz } config set proxy.url http://proxy.intern:3128</cmd>
hint-import_invalid-invitation_html = die Adresse im Browser öffnen: Sie ist vielleicht falsch, oder ein Proxy verlangt eine Anmeldung
hint-import_invalid-invitation_page = geben Sie die Startseite des öffentlichen Katalogs an, oder kopieren Sie die Einladung von dort
hint-import_invalid-login = die Datei mit dem Browser herunterladen, dann: <cmd>{ $kreisnetz } import DATEI</cmd>
hint-import_invalid-mistyped = mit dem Blatt vergleichen; jede Gruppe hat fünf Zeichen
hint-import_invalid-no_commit = veröffentlicht wird nur, was eingecheckt ist: <cmd>git commit</cmd>
hint-import_invalid-no_history = holen Sie den Verlauf mit <cmd>git fetch --unshallow</cmd> oder geben Sie die Hinweise mit --notes DATEI an
hint-import_invalid-no_publiccode = prüfen Sie, ob es die richtige Datei ist
hint-import_invalid-no_sheet = die von <cmd>{ $kreisnetz } init</cmd> geschriebene Datei angeben oder --sheet weglassen und den Schlüssel eintippen
hint-import_invalid-not_a_file = aus Pipes, Geräten und Ordnern wird nicht gelesen; speichern Sie den Inhalt als Datei
hint-import_invalid-not_text = speichern Sie die Datei als UTF-8
hint-import_invalid-other_backup = wählen Sie eine eigene: <cmd>{ $kreisnetz } backup list</cmd>
hint-import_invalid-package_name = Benennen Sie das Paket um; es wird auf der obersten Ebene des Ordners veröffentlicht
hint-import_invalid-packages = tragen Sie die neuen Dateien und ihre Version im Eintrag ein, oder entfernen Sie zuerst, was Sie nicht mehr anbieten: <cmd>{ $kreisnetz } edit KURZNAME</cmd>
hint-import_invalid-proposal = Stellen Sie die Datei aus einer Sicherung wieder her oder löschen Sie sie
hint-import_invalid-sheet_data = --sheet weglassen, den Schlüssel eintippen und --network DATEI angeben
hint-import_invalid-tree = veröffentlichen Sie ein Archiv davon, erstellt mit tar oder mit: <cmd>git archive -o NAME-1.0.tar.gz HEAD</cmd>
hint-internal = <cmd>{ $kreisnetz } status</cmd>

hint-interrupted = noch einmal ausführen; Erledigtes bleibt erhalten

hint-key_missing = bei angehaltenem Knoten, mit dem Wiederherstellungsblatt: <cmd>{ $kreisnetz } recover</cmd>
hint-key_missing-credential = die Unit { $service_unit } benötigt LoadCredentialEncrypted=; siehe docs/de/handbuch.md, „Den Signaturschlüssel verschlüsseln“
hint-key_missing-renew = das Credential erneuern: <cmd>sudo systemd-creds encrypt --name=signing.key { $where } { $settings_folder }/signing.key.cred && sudo systemctl restart { $service_unit } && sudo shred -u { $where }</cmd>
hint-key_missing-sheets = --sheet DATEI für jedes Blatt einmal angeben

hint-missing_input = geben Sie den Wert mit seiner Option an
hint-missing_input-answers = ergänzen Sie sie oder führen Sie den Befehl im Terminal aus. Wurde ein vorhandener Eintrag nicht erkannt, nennen Sie ihn mit --replace KURZNAME
hint-missing_input-backup_dir = einen Ordner nennen, oder dauerhaft festlegen: <cmd>{ $kreisnetz } config set backup.dir ORDNER</cmd>
hint-missing_input-backup_settings = prüfen Sie die Angaben mit --dry-run; stammen sie von Ihnen, ergänzen Sie: --accept-settings
hint-missing_input-changes =
    nennen Sie Ihre eigenen mit --keep NAME und die übrigen mit --revert NAME; '*' steht für alle nicht genannten
    --revert veröffentlicht Ihren früheren Stand; haben Sie darin seither Text gelöscht, geben Sie --drop NAME an
    am Terminal werden Sie ohne --yes gefragt
hint-missing_input-charter = charter.cbor bei einem Mitglied anfordern und mit --network DATEI angeben, oder die Datei des Blatts mit --sheet DATEI
hint-missing_input-choice = zur Auswahl stehen: { TERM($allowed, $vocabulary) }
hint-missing_input-digits = die Prüfziffern { $digits } telefonisch mit einem Treuhänder abgleichen, dann --yes angeben
hint-missing_input-edit_files = bestätigen Sie im Terminal, oder führen Sie den Befehl in einem leeren Ordner aus, um die veröffentlichten Dateien beizubehalten
hint-missing_input-editor = lassen Sie --yes weg, speichern die Ausgabe als NAME.toml, füllen sie aus und veröffentlichen sie
hint-missing_input-flag = geben Sie { $flag } an
hint-missing_input-incomplete = veröffentlichen Sie ein Archiv eines frischen, vollständigen Klons (tar --exclude-vcs), oder bestätigen Sie im Terminal
hint-missing_input-init =
    zum Beispiel: <cmd>{ $kreisnetz } { $start } --county Uelzen --contact digital@kreis.example --sheet /media/usb/blatt.html</cmd>
    in einem Terminal fragt init diese Angaben ab
hint-missing_input-lapsing =
    sind alle Mitglieder echt, nehmen Sie sie in die Satzung auf: --keep-members
    für jedes, das ein Angreifer erfunden haben könnte: --drop KREIS
hint-missing_input-like = nennen Sie ihn, etwa: <cmd>{ $kreisnetz } liste andere uelzen</cmd>
hint-missing_input-neighbours = nennen Sie ihn, etwa: <cmd>{ $kreisnetz } liste nachbarn uelzen</cmd>
hint-missing_input-network =
    für den Beitritt bei einem Mitglied eine Einladung anfordern, dann: <cmd>{ $kreisnetz } init EINLADUNG</cmd>
    stattdessen mit einer Satzungsdatei: <cmd>{ $kreisnetz } init --network DATEI</cmd>
    ein neues Netz gründen: <cmd>{ $kreisnetz } init --found</cmd>
hint-missing_input-predecessor = ergänzen Sie für eine neue Version --replace { $slug }, für einen neuen Eintrag --title mit einem eigenen Titel
hint-missing_input-put_back =
    ergänzen Sie --put-back, wenn ein Snapshot oder eine Kopie eingespielt wurde, sonst --put-back=false
    am Terminal werden Sie ohne --yes gefragt
hint-missing_input-question = geben Sie für eine Frage --title und --task an
hint-missing_input-recall_versions = geben Sie { $ref }@VERSION, --before VERSION oder --all an; eine Übersicht zeigt: <cmd>{ $kreisnetz } zeige { QUOTE($ref) } --versions</cmd>
    .form = Kreuzen Sie mindestens eine an.
hint-missing_input-sheet = die Datei des Wiederherstellungsblatts mit --sheet DATEI angeben oder den Befehl im Terminal ausführen

hint-missing_input-stolen =
    ergänzen Sie --stolen=false, wenn alle von Ihrem Kreis stammen, sonst --stolen
    am Terminal werden Sie ohne --yes gefragt
hint-missing_input-take_lapsing =
    soll ein seither beigetretenes Mitglied bleiben, den Vorschlag neu erstellen: <cmd>{ $kreisnetz } satzung vorschlagen</cmd>
    wollen die Treuhänder diese Mitgliedschaften beenden, ergänzen Sie: --drop { $names }
hint-missing_input-vouches =
    nennen Sie Ihre eigenen mit --keep NAME, sonst können Mitglieder ausscheiden, und die übrigen mit --drop NAME
    am Terminal werden Sie ohne --yes gefragt
hint-moved = auf dem anderen Rechner veröffentlichen; soll der Kreis hierher zurück, den Knoten anhalten, dann: <cmd>{ $kreisnetz } recover</cmd>

hint-network_mismatch = die bisherige Satzung wiederherstellen oder mit --home einen anderen Datenordner wählen
hint-network_mismatch-bundle = ein Bündel des eigenen Netzes anfordern
hint-network_mismatch-charter = ein Wechsel zwischen Testnetz und echtem Netz ist nicht möglich; einen neuen Datenordner anlegen: <cmd>kreisnetz init --network DATEI --home ORDNER</cmd>
hint-network_mismatch-connect = um beide Netze zu lesen, mit --home einen anderen Datenordner wählen

hint-network_mismatch-invitation =
    für einen Wechsel ein Mitglied jenes Netzes um eine Einladung bitten, dann: <cmd>{ $kreisnetz } verbinden EINLADUNG</cmd>
    um beide Netze zu lesen, mit --home einen anderen Datenordner wählen
hint-no_holder = später wiederholen, wenn mehr Knoten erreichbar sind
hint-no_holder-adoption = Um die Nutzung ohne die Dateien zu melden, wiederholen Sie den Befehl mit --no-files
hint-no_holder-no_room = bei { $names } fehlt der Platz für diese Dateien; bitten Sie die dortige IT, assets.total zu erhöhen (ein Herausgeber erhält davon ein Viertel und kann am Tag doppelt so viel übertragen) oder Speicherplatz freizugeben
hint-no_holder-past = bei { $publisher } nach dieser Version fragen oder die aktuelle laden: <cmd>{ $kreisnetz } download { QUOTE($ref) }</cmd>
hint-no_holder-site = später wiederholen oder die Dateien von der Seite des Eintrags laden: { $url }
hint-node_busy = in einigen Sekunden wiederholen

hint-node_not_running =
    <cmd>sudo systemctl start { $service_unit }</cmd>
    <cmd>{ $kreisnetz } run</cmd>
hint-node_not_running-broken_off = <cmd>{ $kreisnetz } status</cmd>
hint-node_not_running-peers =
    wer teilnimmt: <cmd>{ $kreisnetz } liste kreise</cmd>
    für die Verbindungen den Knoten starten: <cmd>{ $kreisnetz } run</cmd>
    oder als Dienst: <cmd>sudo systemctl start { $service_unit }</cmd>
hint-node_not_running-web = neu starten, damit die Einstellungen gelten; als Dienst: <cmd>sudo systemctl restart { $service_unit }</cmd>

hint-node_starting = <cmd>{ $kreisnetz } status --wait</cmd>

hint-not_admitted = <cmd>kreisnetz hilfe admission</cmd>

hint-not_found = <cmd>{ $kreisnetz } suche WORT</cmd>
hint-not_found-after = die Liste noch einmal abrufen
hint-not_found-compare_counties =
    was ein Kreis anbietet: <cmd>{ $kreisnetz } zeige KREIS</cmd>
    wer teilnimmt: <cmd>{ $kreisnetz } liste kreise</cmd>
    Einträge vergleichen: <cmd>{ $kreisnetz } vergleiche uelzen/heidehelfer coesfeld/raumkauz</cmd>
hint-not_found-county = geben Sie Kurznamen, AGS oder amtlichen Namen an: uelzen, 03360, Uelzen
hint-not_found-file = den Pfad prüfen; Ordner, die es nicht gibt, werden nicht angelegt
hint-not_found-held_version = vermerkte Versionen: { $versions }
hint-not_found-identity =
    den Befehl aus der E-Mail verwenden; er enthält die Kennung
    der Knoten meldet sich, sobald er verbunden ist: <cmd>{ $kreisnetz } pending</cmd>
hint-not_found-instance =
    die Instanzen auflisten: ls /etc/kreisnetz/instances
    die Instanz anlegen: <cmd>sudo kreisnetz-instance add { $name }</cmd>
hint-not_found-invitation =
    die öffentliche Adresse dieses Knotens angeben: <cmd>{ $kreisnetz } config set network.external HOST:4480</cmd>
    eine interne IP-Adresse muss außerdem in network.private_ranges stehen
    danach den Knoten neu starten; er veröffentlicht die Adresse nach wenigen Sekunden
    ohne Verbindung eine Datei weitergeben: <cmd>{ $kreisnetz } export bundle -o DATEI</cmd>
hint-not_found-key = <cmd>{ $kreisnetz } config show</cmd>
hint-not_found-key_identity = die Datei des Blatts (--sheet DATEI), eine Sicherung (--from DATEI) oder eine neuere Satzung (--network DATEI) angeben
hint-not_found-local_release = geben Sie KREIS/NAME oder einen Kreis an; offene Warnungen nennt: <cmd>{ $kreisnetz } posteingang</cmd>
hint-not_found-mirror = den Namen der Quelle nennt jeder gespiegelte Eintrag: <cmd>{ $kreisnetz } zeige NAME</cmd>
hint-not_found-nearest = meinten Sie „{ $nearest }“?
hint-not_found-no_addresses =
    die Satzung Ihres Netzes angeben: --network DATEI
    den Katalog aus dem Bündel eines Mitglieds nehmen: --from DATEI
    mit einem leeren Katalog beginnen: --offline
hint-not_found-no_backup = jetzt sichern: <cmd>{ $kreisnetz } backup create</cmd>
hint-not_found-no_catalog = der Kreis nimmt noch nicht teil, oder sein Katalog wurde noch nicht übertragen: <cmd>{ $kreisnetz } peers</cmd>
hint-not_found-no_files = Links und Kontakt: <cmd>{ $kreisnetz } zeige { QUOTE($ref) }</cmd>
hint-not_found-no_readme = Dateien auflisten: <cmd>{ $kreisnetz } zeige { QUOTE($ref) } --files</cmd>
hint-not_found-nobody_to_ask =
    bitten Sie ein Mitglied, „export bundle -o DATEI“ auszuführen, und ergänzen Sie: --from DATEI
    hat Ihr Netz kein weiteres Mitglied oder ist dieser Stand der neueste, ergänzen Sie: --offline
hint-not_found-not_in_file = eine eigene Sicherung verwenden oder ein Mitglied um ein Bündel bitten: <cmd>kreisnetz export bundle -o DATEI</cmd>
hint-not_found-old_catalog = Ist diese Identität noch Mitglied, warten Sie, bis <cmd>{ $kreisnetz } status</cmd> keinen Rückstand mehr meldet. Andernfalls importieren Sie ein Bündel, das ihren Katalog enthält.
hint-not_found-own_asset = <cmd>{ $kreisnetz } list mine</cmd>
hint-not_found-own_catalog =
    später erneut versuchen oder ihn aus einer Sicherung oder einem Bündel nehmen: --from DATEI
    mit einem leeren Katalog beginnen: --offline
hint-not_found-pattern = <cmd>{ $kreisnetz } recover --dry-run</cmd> listet die Einträge auf
hint-not_found-restore_first = zuerst die Sicherung einspielen: <cmd>{ $kreisnetz } backup restore --replace { QUOTE($backup) }</cmd>
hint-not_found-saved_folder = Geben Sie den Inhalt an: <cmd>{ $kreisnetz } aktualisieren { QUOTE($folder) } --from EINTRAG@VERSION</cmd>
hint-not_found-site_record = die Ordner veralteter Websites nennt: <cmd>{ $kreisnetz } status</cmd>
hint-not_found-sync = Stand der Daten auf diesem Rechner: { $as_of }; aktualisieren mit: <cmd>{ $kreisnetz } abgleichen</cmd>
hint-not_found-task_words = versuchen Sie ein anderes Stichwort, oder wählen Sie „Sonstiges“
hint-not_found-topic = <cmd>kreisnetz hilfe</cmd>
hint-not_found-undo = Endgültig sind Rücknahmen aus rechtlichen Gründen oder wegen personenbezogener Daten sowie Übernahmen mit --from
hint-not_found-undo_damaged = Berichtigen Sie den Eintrag mit `<cmd>{ $kreisnetz } edit</cmd>`, oder ziehen Sie ihn zurück
hint-not_found-undo_recall = wie Sie Entwarnung geben oder erneut zurückrufen, erklärt: <cmd>kreisnetz hilfe rückruf</cmd>
hint-not_found-unlisted = Eine zurückgezogene Version lässt sich nur über ihre Kennung angeben; zuletzt zurückgezogen: { $last }
hint-not_found-unpublished = zuerst veröffentlichen: <cmd>{ $kreisnetz } publish</cmd>
hint-not_found-unresolved = den Namen prüfen oder die öffentliche IP-Adresse angeben
hint-not_found-update_folder = Geben Sie einen Ordner an; alle nennt: <cmd>{ $kreisnetz } aktualisieren</cmd>
hint-not_found-update_offer = In { $folder } bleibt { $version }, bis es ein neues Angebot gibt. Eine andere wählen Sie mit --version; alle nennt: <cmd>{ $kreisnetz } zeige { QUOTE($ref) } --versions</cmd>
hint-not_found-version = eine Übersicht zeigt: <cmd>{ $kreisnetz } zeige { QUOTE($ref) } --versions</cmd>
    .form = Die Seite des Eintrags führt die Versionen auf.
hint-not_found-vouch = Ihre Bürgschaften: <cmd>{ $kreisnetz } vouch</cmd>
hint-not_found-words = danach suchen: <cmd>{ $kreisnetz } suche { QUOTE($words) }</cmd>

hint-not_initialised =
    zum Suchen und Lesen: <cmd>{ $kreisnetz } verbinden EINLADUNG</cmd>
    zum Veröffentlichen: <cmd>{ $kreisnetz } init EINLADUNG</cmd>
    nach Verlust des Datenordners nicht init, sondern: <cmd>kreisnetz hilfe recovery</cmd>
hint-not_initialised-reader = mit dem eigenen Kreis teilnehmen: <cmd>{ $kreisnetz } init</cmd>

hint-not_initialised-restore = führen Sie es erneut aus: <cmd>{ $kreisnetz } backup restore { QUOTE($file) }</cmd>
hint-not_ready = <cmd>{ $kreisnetz } status</cmd>

hint-not_ready-systemctl = den Grund nennt: <cmd>sudo journalctl -u { $unit }</cmd>
hint-outcome_unknown = <cmd>{ $kreisnetz } status</cmd>
hint-outcome_unknown-check =
    zuerst prüfen: { $check }
    fehlt die Änderung, wiederholen Sie den Befehl; es entsteht nichts doppelt

hint-partial = noch einmal ausführen; Erledigtes bleibt erhalten

hint-permission_denied = mit sudo ausführen: <cmd>sudo kreisnetz{ $home_flag } …</cmd>
hint-permission_denied-file_name = USB-Sticks und Windows-Freigaben verbieten manche Zeichen in Namen. Wählen Sie mit --to einen Ordner in einem Linux-Dateisystem
hint-permission_denied-mode = <cmd>chmod 600 { $path }</cmd>
hint-permission_denied-no_links = FAT, exFAT und manche Netzlaufwerke kennen keine symbolischen Verknüpfungen; wählen Sie einen Ordner auf einem anderen Laufwerk: --to ORDNER
hint-permission_denied-not_saved = wählen Sie einen Ort mit Schreibrecht und genug Platz: --to ORDNER
hint-permission_denied-owner =
    <cmd>sudo systemctl start { $service_unit }</cmd>
    <cmd>sudo kreisnetz{ $home_flag } run</cmd>
hint-permission_denied-runs_as = dieser Befehl läuft als { $runs_as }, dem Eigentümer der Daten des Knotens, auch wenn root ihn aufruft: { $runs_as } braucht Zugriff auf die Datei oder den Ordner (chown { $runs_as }, bei einem FAT-Stick mount -o uid={ $runs_as }); /root ist dafür ungeeignet
hint-permission_denied-site = die Website wird auch unter sudo mit Ihren eigenen Rechten geschrieben; zuvor ausführen: <cmd>sudo install -d -o $USER { $path }</cmd>
hint-permission_denied-sudo = unter sudo werden die angegebenen Dateien mit Ihren eigenen Rechten geöffnet, ohne Ihre zusätzlichen Gruppen: Verwenden Sie Ihr Benutzerverzeichnis. Auf die Ordner des Knotens und auf backup.dir muss { $runs_as } zugreifen können (chown { $runs_as })
hint-permission_denied-system = die Einstellungen des Rechners gehören root: <cmd>sudo kreisnetz{ $home_flag } config set --system …</cmd>

hint-permission_denied-update = Unter sudo gelten die Rechte Ihrer eigenen Anmeldung; gehört der Ordner einem anderen Benutzer, wechseln Sie zuvor mit `<cmd>sudo su -</cmd>` zu root. Alle Ordner müssen auf demselben Dateisystem liegen
hint-quota = <cmd>{ $kreisnetz } config show</cmd>

hint-recalled = fragen Sie den Herausgeber; der Kontakt steht in der Anzeige
hint-recalled-latest = wählen Sie eine andere Version, oder geben Sie zuerst Entwarnung: <cmd>{ $kreisnetz } rückruf { QUOTE($ref) } --all-clear TEXT</cmd>
hint-recalled-release =
    Grund und Kontakt: <cmd>{ $kreisnetz } zeige { QUOTE($ref) }</cmd>
    trotzdem verwenden: --despite-recall
hint-recalled-unresolved = wenn der Herausgeber bestätigt, dass sie unbedenklich sind: <cmd>{ $kreisnetz } erledigen { QUOTE($ref) } --keep</cmd>
hint-seq_exhausted = den Knoten anhalten, dann auf einem sauberen Rechner: <cmd>{ $kreisnetz } recover</cmd>

hint-signature_invalid = aus anderer Quelle noch einmal holen
hint-signature_invalid-charter_sheet = es unterzeichnen nur die Treuhänder der bisherigen Fassung: <cmd>{ $kreisnetz } satzung zeigen DATEI</cmd>
hint-signature_invalid-sheet = das Blatt mit diesen Prüfziffern verwenden

hint-signatures_missing = <cmd>{ $kreisnetz } satzung zeigen DATEI</cmd>
hint-signatures_missing-charter_majority =
    fehlende Unterschriften nennt: <cmd>{ $kreisnetz } satzung zeigen DATEI</cmd>
    wirken diese Treuhänder nicht mehr mit: --without-majority; Knoten mit deren Fassung müssen sie dann ebenso übernehmen
hint-signatures_missing-charter_proposal = die geltende Satzung bei einem Mitglied anfordern: <cmd>kreisnetz satzung zeigen -o DATEI</cmd>

hint-store_damaged =
    den Knoten anhalten und die neueste Sicherung prüfen: <cmd>{ $kreisnetz } backup verify</cmd>
    sie einspielen; die beschädigten Daten bleiben erhalten: <cmd>{ $kreisnetz } backup restore --replace DATEI</cmd>
    ohne Sicherung: <cmd>kreisnetz hilfe backup</cmd>
hint-store_damaged-lost = die Datei wiederherstellen und den Knoten neu starten; ist sie verloren: <cmd>{ $kreisnetz } backup restore --replace DATEI</cmd>
hint-store_damaged-missing = die Datei zurücklegen; falls sie verloren ist: <cmd>{ $kreisnetz } recover</cmd>
hint-store_incompatible = die zuletzt hier eingesetzte Programmversion installieren oder den Datenordner verschieben und neu beginnen; die Daten sind unverändert
hint-terminated = noch einmal ausführen; Erledigtes bleibt erhalten

hint-timeout =
    mehr Zeit geben: --timeout 2min
    <cmd>{ $kreisnetz } status</cmd>
hint-timeout-held_by = <cmd>{ $kreisnetz } peers</cmd>
hint-timeout-held_catalog =
    die Verbindung mit <cmd>{ $kreisnetz } doctor</cmd> prüfen oder mit --network DATEI eine neuere Satzung angeben
    oder ein Mitglied bitten, „export bundle -o DATEI“ auszuführen, und ergänzen: --from DATEI
    um alles rückgängig zu machen, was nach dem vorliegenden Stand geschah: --offline
hint-timeout-invitation =
    hinter einem Proxy zuerst: <cmd>{ $kreisnetz } config set proxy.url http://proxy.intern:3128</cmd>
    später wiederholen oder um eine neue Einladung bitten
    ohne Verbindung um ein Bündel bitten und diese Datei anstelle der Einladung angeben
hint-timeout-invitation_proxy = der Proxy lässt die Verbindung nicht zu; Einzelheiten: <cmd>{ $kreisnetz } doctor --pre { QUOTE($invitation) }</cmd>
hint-timeout-leave = Führen Sie <cmd>{ $kreisnetz } leave</cmd> erneut aus, wenn andere Mitglieder erreichbar sind
hint-timeout-old_catalog = dieser Rechner kennt womöglich Ihre letzten Löschungen und Rückrufe nicht. Starten Sie den Knoten und wiederholen Sie den Befehl, sobald ein Mitglied verbunden ist. Gibt es keines mehr, importieren Sie ein aktuelles Bündel und ergänzen Sie --offline
hint-timeout-private = zuerst Ihren Adressbereich erlauben, etwa: <cmd>{ $kreisnetz } config set network.private_ranges '["10.0.0.0/8"]'</cmd>
hint-timeout-site =
    auch die Website liefert keine Kataloge; benachrichtigen Sie den Betreiber: { $url }: { $why }
    die Verbindung prüfen: <cmd>{ $kreisnetz } doctor</cmd>
hint-timeout-stuck = Datenträger und Protokoll prüfen; notfalls den Knoten neu starten
hint-timeout-sync =
    <cmd>{ $kreisnetz } doctor</cmd> zeigt, welche Verbindungen nach außen möglich sind
    hinter einem Proxy zuerst: <cmd>{ $kreisnetz } config set proxy.url http://proxy.intern:3128</cmd>
hint-timeout-sync_incomplete = den Befehl später wiederholen
hint-timeout-sync_private = private Adressen werden nur angewählt, wenn network.private_ranges sie erlaubt, etwa: <cmd>{ $kreisnetz } config set network.private_ranges '["10.0.0.0/8"]'</cmd>
hint-timeout-sync_proxy = der Proxy lässt die Verbindung nicht zu; Einzelheiten: <cmd>{ $kreisnetz } doctor</cmd>
hint-timeout-unreachable =
    hinter einem Proxy zuerst: <cmd>{ $kreisnetz } config set proxy.url http://proxy.intern:3128</cmd>
    die Verbindung mit <cmd>{ $kreisnetz } doctor --pre charter.cbor</cmd> prüfen oder mit --network DATEI eine neuere angeben
    den Katalog aus einer Sicherung oder einem Bündel nehmen: --from DATEI

hint-timeout-web_certificate =
    diese Meldung an den Kreis mit dieser Adresse senden; sein Webserver muss ein gültiges, öffentlich anerkanntes Zertifikat mit vollständiger Kette senden
    falls Ihr Proxy TLS aufbricht, sein Zertifikat nach /usr/local/share/ca-certificates legen, dann: <cmd>sudo update-ca-certificates</cmd>
hint-timeout-web_server =
    diese Meldung an den Kreis mit dieser Adresse senden: Sein Knoten ist angehalten, oder sein Webserver gibt /kreisnetz/ nicht an ihn weiter
    falls Ihr Proxy TLS aufbricht, sperrt womöglich er /kreisnetz/; fragen Sie Ihr Rechenzentrum
hint-too_large = kürzen; große Texte gehören in eine angehängte Datei
hint-too_large-file = prüfen Sie, ob es die richtige Datei ist
hint-too_large-files = lassen Sie die größten Dateien weg, und verlinken Sie sie stattdessen
hint-too_large-response = fragen Sie weniger Einträge auf einmal ab
hint-unknown_command = <cmd>kreisnetz hilfe</cmd>
hint-unknown_command-actions = <cmd>kreisnetz hilfe { $parent }</cmd>
hint-unknown_command-nearest = meinten Sie „{ $nearest }“?
hint-unknown_command-search =
    danach suchen: <cmd>{ $kreisnetz } suche { QUOTE($command) }</cmd>
    alle Befehle: <cmd>kreisnetz hilfe</cmd>

hint-unknown_field = wählen Sie aus den genannten Feldern

hint-usage = <cmd>kreisnetz hilfe</cmd>
hint-usage-allow = schreiben Sie ART:PFAD, etwa comments:konzept.docx; die Arten sind { $kinds }
hint-usage-answer_encoding = stellen Sie den Zeichensatz Ihres Terminalprogramms auf UTF-8 um und wiederholen Sie den Befehl
hint-usage-argument_encoding =
    { hint-usage-answer_encoding }
    falls es sich um einen Dateinamen handelt, benennen Sie die Datei um
hint-usage-charter_address = zum Beispiel --address uelzen=kreisnetz.example.de; ist noch keine Adresse des Knotens bekannt, mit Peer-ID: --address uelzen=/ip4/198.51.100.7/tcp/4480/p2p/12D3KooW…
hint-usage-charter_blocked = zusätzlich --unblock { $id } angeben
hint-usage-charter_few = weitere mit --trustee KREIS angeben, oder mit --trustee DATEI deren identity.cbor
hint-usage-charter_first = die Prüfziffern abgleichen, dann: <cmd>{ $kreisnetz } satzung übernehmen DATEI</cmd>
hint-usage-charter_identity = der Kreis benötigt eine Identität dieses Netzes: <cmd>{ $kreisnetz } init --network DATEI</cmd>
hint-usage-charter_invalid = ein Name hat 1 bis 100 Byte; zulässig sind höchstens 32 Treuhänder mit je 8 Adressen
hint-usage-charter_no_member = identity.cbor aus dessen Datenordner anfordern und mit --trustee DATEI angeben
hint-usage-charter_no_start = <cmd>{ $kreisnetz } list counties</cmd>
hint-usage-charter_no_trustee = <cmd>{ $kreisnetz } satzung</cmd>
hint-usage-charter_not_blocked = einen Eintrag als KREIS/KURZNAME angeben; die gesperrten Einträge und die Kennungen gesperrter Herausgeber nennt: <cmd>{ $kreisnetz } satzung --json</cmd>
hint-usage-charter_twice = einen davon weglassen oder mit --drop KENNUNG streichen
hint-usage-charter_unchanged = <cmd>kreisnetz hilfe charter</cmd>
hint-usage-charter_unfounded = zuerst ein Netz gründen: <cmd>kreisnetz hilfe charter</cmd>
hint-usage-command = <cmd>kreisnetz hilfe { $command }</cmd>
hint-usage-compare_drop = lassen Sie { $odd } weg: <cmd>{ $kreisnetz } vergleiche { $refs }</cmd>
hint-usage-compare_number =
    zum Beispiel: <cmd>{ $kreisnetz } vergleiche uelzen/heidehelfer coesfeld/raumkauz</cmd>
    einen einzelnen Eintrag oder Kreis ansehen: <cmd>{ $kreisnetz } zeige NAME</cmd>
hint-usage-compare_replace = nehmen Sie statt { $odd } einen Eintrag der Art { TERM($kind, of: "kind") }
hint-usage-compare_same = nennen Sie verschiedene Einträge, nach einer Suche etwa: <cmd>{ $kreisnetz } vergleiche 1 2</cmd>
hint-usage-connect_source = bitten Sie ein Mitglied um eine Einladung; es erstellt sie mit dem Befehl „einladen“
hint-usage-document_date = Schreiben Sie es wie 31.01.2026. Nennt das Dokument nur Monat oder Jahr, geben Sie dessen ersten Tag an
hint-usage-document_flags = mehrere Dateien werden zu einem Eintrag, wenn Sie ihren Ordner angeben
hint-usage-draft_copy = um diesen Eintrag zu ändern, nennen Sie die Datei { $slug }.toml; für einen neuen Eintrag löschen Sie die Zeile „# kreisnetz: …“
hint-usage-edit_release = um diese Version anzubieten, ergänzen Sie --latest; um ihre Angaben zu berichtigen, veröffentlichen Sie ihre Dateien erneut
hint-usage-editor = nennen Sie in VISUAL oder EDITOR einen installierten Editor, etwa EDITOR=nano
hint-usage-estimate = geben Sie --cost-once und --cost-year an, bei geschätzten Beträgen mit --estimate
hint-usage-found_connected = für den Beitritt --found weglassen; für eine Gründung einen neuen Datenordner angeben: --home ORDNER
hint-usage-from_other = führen Sie <cmd>{ $kreisnetz } update { QUOTE($folder) } --from { QUOTE($closer) }</cmd> aus; stimmt Ihre Version doch, bestätigen Sie das im Terminal, ohne --yes
hint-usage-hide_own = <cmd>{ $kreisnetz } zurückziehen { QUOTE($slug) } --reason legal</cmd>
hint-usage-host = HOST, HOST:PORT (443 oder ab 1024) oder https://HOST/kreisnetz mit einem öffentlichen Namen angeben; andere Pfade verwenden Knoten nicht
hint-usage-host_ascii = den Namen in der Schreibweise des DNS angeben: { $value }
hint-usage-invalid_answer = geben Sie eine andere ein
hint-usage-invitation = kopieren Sie alles von „kreisnetz:“ bis zu den 64 Zeichen nach dem letzten Komma; setzen Sie mehrere Zeilen in Anführungszeichen
hint-usage-leave_trustee = Geben Sie das Amt zuerst durch eine Änderung der Satzung ab: <cmd>kreisnetz help charter</cmd>
hint-usage-licence = nennen Sie eine SPDX-Kennung wie CC-BY-4.0 oder DL-DE-BY-2.0, oder „keine“
hint-usage-list =
    möglich sind themen, kreise, nachbarn, aufgaben, andere, neueste, meistgenutzt, alle oder der Name eines Handlungsfelds, einer Art oder eines Kreises
    danach suchen: <cmd>{ $kreisnetz } suche { QUOTE($words) }</cmd>
hint-usage-name_alike = wählen Sie einen Namen mit Rechtsform: Zweckverband …, … GmbH
hint-usage-name_invalid = 3 bis 100 Zeichen in lateinischer Schrift, in einer Zeile
hint-usage-nearest = meinten Sie „{ $nearest }“?
hint-usage-new_kind = verwenden Sie <cmd>{ $kreisnetz } bearbeiten county</cmd>, <cmd>{ $kreisnetz } bearbeiten node</cmd>, <cmd>{ $kreisnetz } bürgen</cmd> oder <cmd>{ $kreisnetz } rückruf</cmd>
hint-usage-other_county =
    um einen Eintrag zu übernehmen, laden Sie seine Dateien: <cmd>{ $kreisnetz } herunterladen { QUOTE($old) }/NAME</cmd>
    veröffentlichen Sie sie als eigenen Eintrag: <cmd>{ $kreisnetz } neu Lösung</cmd>
    danach trägt { $name } mit <cmd>{ $kreisnetz } bearbeiten NAME</cmd> ein: successor = "{ $own }/NAME"
    alle Nachnutzer erhalten dann eine Nachricht mit dem Befehl zum Umstellen
hint-usage-page_url = die Seite eines Eintrags endet auf /entries/KREIS/NAME; die Kataloge einer öffentlichen Seite lesen: <cmd>{ $kreisnetz } verbinden ADRESSE</cmd>
hint-usage-read_only = Änderungen erfolgen über die Kommandozeile: <cmd>kreisnetz hilfe</cmd>
hint-usage-recover_limit = Lassen Sie Einträge mit --drop weg. Mit --offline bleibt unberücksichtigt, was ein Dieb an andere Knoten geschickt hat
hint-usage-row = suchen Sie erneut (die Nummern gelten zehn Minuten), oder nennen Sie den Eintrag als kreis/name
hint-usage-sheet_in_home = einen anderen Speicherort angeben, etwa einen USB-Stick
hint-usage-sync_dry_run = er ruft nur Daten ab; den bisherigen Stand zeigt: <cmd>{ $kreisnetz } status</cmd>
hint-usage-task = Die Aufgaben: <cmd>kreisnetz hilfe aufgaben</cmd>
hint-usage-vouch_member =
    ist die Identität nicht echt, bitten Sie die Treuhänder um eine Sperre: <cmd>{ $kreisnetz } charter propose --block { QUOTE($name) } -o DATEI</cmd>
    sobald die Satzung das Mitglied aufführt oder sperrt, können Sie die Bürgschaft zurücknehmen
hint-usage-withdraw_vouch = <cmd>{ $kreisnetz } bürgen { QUOTE($name) } --withdraw</cmd>
hint-usage-wrong_proxy = zum Beispiel --proxy http://proxy.intern:3128; möglich sind auch env und none

hint-vouch_limit =
    bitten Sie einen anderen Kreis zu bürgen, oder nehmen Sie die Bürgschaft für jemanden zurück, den die Satzung aufführt oder sperrt:
    <cmd>{ $kreisnetz } bürgen KREIS --withdraw</cmd>
hint-withdrawn = <cmd>{ $kreisnetz } suche WORT</cmd>
hint-withdrawn-back = um ihn zurückzuholen, veröffentlichen Sie einen Entwurf namens { $slug }.toml; war das Zurückziehen Ihre letzte Änderung: <cmd>{ $kreisnetz } rückgängig</cmd>
hint-withdrawn-copy = die Kopie aus Ihrer Nachnutzung trotzdem verwenden: --despite-recall
