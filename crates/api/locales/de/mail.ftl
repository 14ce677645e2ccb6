# E-Mails des Knotens, ihre Prüfung und die gespeicherten Suchen.

mail-subject-alert =
    { $first }{ $more ->
        [0] {""}
        [one] {" "}und eine weitere Nachricht
       *[other] {" "}und { $more } weitere Nachrichten
    }
mail-subject-digest = Zusammenfassung: Neues für unseren Kreis
mail-subject-alarm = Dringend: Ein anderer Rechner hat mit unserem Schlüssel signiert
mail-subject-health = Der Knoten meldet eine Störung: { $checks }
mail-subject-test = Testnachricht
mail-subject-lost = Nachrichten sind möglicherweise verloren gegangen
mail-test = Diese Nachricht wurde mit „kreisnetz doctor“ versandt. Sie müssen nichts tun.
mail-lost = Die Datei mail.json im Datenordner war nicht lesbar und wurde neu angelegt. Bitte prüfen Sie den Datenträger und lesen Sie den Posteingang: kreisnetz posteingang
mail-outdated = Diese Nachricht konnte erst verspätet zugestellt werden und ist inzwischen überholt. Bitte sehen Sie sich den aktuellen Stand an.
mail-footer = Diese Nachricht wurde automatisch von kreisnetz versandt. Zeilen mit einem senkrechten Strich können Texte anderer Herausgeber enthalten. Empfänger und Häufigkeit stellt Ihre IT ein.
mail-versions =
    { $before ->
        [none] Angeboten wird Version { $after }.
       *[other] Angeboten wird Version { $after }; bei uns ist Version { $before } vermerkt.
    }
mail-hit = Neuer Treffer zu „{ $words }“
mail-more-hits = Weitere neue Treffer zu „{ $words }“: { $count }
mail-more-items = Weitere Nachrichten, die hier nicht aufgeführt sind: { $count }
mail-proposals =
    { $count ->
        [one] Ein Vorschlag wartet
       *[other] { $count } Vorschläge warten
    } auf die Freigabe.
mail-hint = Nächster Schritt: { $value }
mail-test-sent = der Mailserver hat eine Testnachricht angenommen; bitte sehen Sie in diesen Postfächern nach: { $mailboxes }
mail-test-sendmail = der Test lief außerhalb der Sandbox des Dienstes, in der das sendmail von Postfix und Exim nicht arbeitet: kreisnetz hilfe mail

part-mail = der Versand von E-Mails
check-mail =
    { $cause ->
        [unreachable] der Mailserver ist nicht erreichbar ({ $detail })
        [timeout] der Mailserver oder sendmail antwortet nicht rechtzeitig
        [no_starttls] der Mailserver bietet keine Verschlüsselung (STARTTLS) an
        [tls] die verschlüsselte Verbindung zum Mailserver ist gescheitert ({ $detail })
        [certificate] dieser Rechner erkennt das Zertifikat des Mailservers nicht an ({ $detail })
        [other_certificate] der Mailserver zeigt ein anderes Zertifikat als das in mail.certificate
        [certificate_file] die Datei { $detail } ist nicht lesbar oder enthält kein Zertifikat
        [login_method] der Mailserver bietet keine Anmeldung mit Kennwort (PLAIN oder LOGIN) an, sondern nur NTLM, Kerberos oder gar keine
        [login] die Anmeldung am Mailserver ist gescheitert ({ $detail })
        [cleartext] ohne Verschlüsselung sendet der Knoten kein Kennwort an den Mailserver
        [password_file] die Datei { $detail } ist nicht lesbar oder beginnt nicht mit Name:Kennwort
        [settings] für E-Mails fehlt eine gültige Einstellung { $detail }
        [sendmail] sendmail lässt sich nicht starten ({ $detail })
        [refused] eine E-Mail wurde nicht angenommen ({ $detail })
       *[storage] der Versand von E-Mails kann seine Daten nicht lesen oder speichern ({ $detail })
    }{ $waiting ->
        [0] {""}
        [one] ; 1 Nachricht wartet
       *[other] ; { $waiting } Nachrichten warten
    }
check-mail-hint =
    { $cause ->
        [unreachable] mail.relay und die Firewall prüfen; einen Test sendet: kreisnetz doctor
        [timeout] den Betreiber des Mailservers fragen; zu sendmail: kreisnetz hilfe mail
        [no_starttls] einen Port mit STARTTLS eintragen, oder in einem vertrauenswürdigen Netz: kreisnetz config set mail.tls false
        [tls] den Port in mail.relay prüfen: 465 nutzt TLS von Anfang an, alle anderen STARTTLS
        [certificate] ein selbst signiertes oder internes Zertifikat als PEM-Datei speichern und festlegen: kreisnetz config set mail.certificate DATEI; sonst in mail.relay den Namen aus dem Zertifikat eintragen
        [other_certificate] den Betreiber des Mailservers fragen, ob es erneuert wurde, dann die Datei ersetzen
        [certificate_file] das Zertifikat im PEM-Format speichern und die Datei für den Benutzer des Knotens lesbar machen
        [login_method] vom Betreiber des Mailservers die Standardauthentifizierung über TLS erlauben lassen, oder diesen Rechner nach seiner Adresse zulassen und mail.password_file leeren
        [login] Name und Kennwort in der Datei aus mail.password_file berichtigen, dann: sudo systemctl reload kreisnetz
        [cleartext] kreisnetz config set mail.tls true
        [password_file] eine Zeile Name:Kennwort hineinschreiben und die Datei für den Benutzer des Knotens lesbar machen
        [settings] kreisnetz config set { $detail } ADRESSE
        [sendmail] den Pfad in mail.relay prüfen
        [refused] mail.to, mail.admins und mail.from prüfen oder den Betreiber des Mailservers fragen: kreisnetz hilfe mail
       *[storage] den freien Platz und die Rechte im Datenordner prüfen
    }
help-check-mail = Der Knoten konnte eine E-Mail nicht zustellen. Sie bleibt in mail.json im Datenordner, auch über einen Neustart hinweg, und der Knoten versucht es weiter; nach `sudo systemctl reload kreisnetz` sofort. `kreisnetz doctor` sendet eine Testnachricht. Das sendmail von Postfix und Exim arbeitet in der Sandbox des Dienstes nicht: Setzen Sie dafür mail.relay auf localhost:25 und mail.tls auf false. Um wartende Nachrichten zu verwerfen, halten Sie den Knoten an und löschen mail.json.
problem-config_wrong_relay = „{ $key }“ ist { $value }; erlaubt: Name und Port wie mail.kreis.example:587, der absolute Pfad von sendmail oder ""
problem-config_wrong_role_mailbox = „{ $key }“ ist { $value }; erlaubt: Funktionspostfächer wie digitalisierung@kreis.example, keine persönlichen Adressen

error-usage-saved_search = Es lassen sich höchstens { $count } Suchen mit je { $limit } Zeichen speichern
hint-usage-saved_search = Kürzen Sie die Suchbegriffe oder entfernen Sie eine andere Suche.
searches-title = Gespeicherte Suchen
searches-lead = Neue Treffer zu diesen Suchbegriffen stehen in der Zusammenfassung, die unser Funktionspostfach per E-Mail erhält. Die Liste gilt für das ganze Haus; andere Kreise sehen sie nicht.
searches-off = Der Versand von E-Mails ist noch nicht eingerichtet. Bitte wenden Sie sich an die IT.
searches-none = Es ist noch keine Suche gespeichert.
searches-words = Suchbegriffe
searches-save = Suche speichern
searches-remove = Entfernen
searches-link = Neue Treffer per E-Mail erhalten
mail-heading =
    { $what ->
        [recall] { $county } warnt vor einer Lösung, die wir nutzen oder erwägen
        [recall_other] { $county } warnt vor anderen Versionen einer Lösung, die wir nutzen oder erwägen
        [all_clear] { $county } gibt Entwarnung
        [blocked] Eine Lösung, die wir nutzen oder erwägen, wurde gesperrt
        [publisher_returned] { $county } ist nach langer Pause wieder aktiv
        [files_changed] { $county } hat Dateien ohne neue Version geändert
        [refused] Einer unserer Einträge ist fehlerhaft
        [withdrawn] { $county } hat eine Lösung zurückgezogen, die wir nutzen oder erwägen
        [discontinued] { $county } hat eine Lösung eingestellt, die wir nutzen oder erwägen
        [unavailable] Eine Lösung, die wir nutzen oder erwägen, ist nicht mehr verfügbar
        [maintenance_ended] Eine Lösung, die wir nutzen oder erwägen, wird nicht mehr gewartet
        [maintenance_ending] Die Wartung einer Lösung, die wir nutzen oder erwägen, endet bald
        [publisher_silent] { $county } war längere Zeit nicht aktiv
        [handed_over] { $county } hat den Nachfolger einer Lösung benannt, die wir nutzen oder erwägen
        [continued] { $county } führt eine Lösung fort, die wir nutzen oder erwägen
        [new_identity] { $county } ist dem Netz neu beigetreten
        [contract_ending] Einer unserer Verträge läuft aus
        [confirm_due] Bitte bestätigen Sie, dass wir eine Lösung weiter nutzen
        [new_version] { $county } hat eine neue Version veröffentlicht
        [revised] { $county } hat einen Eintrag überarbeitet
        [answer] { $county } hat geantwortet
        [request] { $county } hat eine Frage
        [offer] { $county } bietet Hilfe an
        [report] { $county } hat einen Bericht veröffentlicht
       *[adoption] { $county } meldet sich zu einer unserer Lösungen
    }
mail-partner = Ein Partner des Netzes
mail-greeting = Guten Tag,
mail-contact = Für Rückfragen: { $contact }
mail-to-do-recall = Bitte lassen Sie die IT prüfen, ob wir eine betroffene Version einsetzen.
mail-to-do-contract_ending = Bitte prüfen Sie die Kündigungsfrist und ob der Vertrag verlängert oder neu vergeben werden soll.
mail-to-do-request = Wenn Sie helfen können, antworten Sie bitte auf der Seite der Frage.
mail-command = Unsere Nachnutzung stellt die IT mit diesem Befehl um: { $command }
mail-submitted =
    { $count ->
        [one] Ein Vorschlag wartet auf die Freigabe
       *[other] { $count } Vorschläge warten auf die Freigabe
    }
mail-submitted-text = Bitte prüfen Sie die Vorschau. Geben Sie den Vorschlag frei oder mit einem Hinweis zurück.
mail-returned =
    { $count ->
        [one] Ein Vorschlag wurde zurückgegeben
       *[other] { $count } Vorschläge wurden zurückgegeben
    }
mail-returned-text = Wenn er von Ihnen stammt, lesen Sie bitte den Hinweis, überarbeiten Sie den Vorschlag und reichen Sie ihn erneut ein.
