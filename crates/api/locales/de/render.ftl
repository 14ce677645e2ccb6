# Die Textform der Antworten.

layout-names = 11
layout-see = Siehe: { $command }
sign-good = ok
sign-warning = Warnung
sign-error = Fehler
undo = Rückgängig: { $command }
undo-each = Rückgängig, einzeln für jeden Eintrag: { $command }
nothing-written = Es wurde nichts gespeichert. Zum Ausführen lassen Sie --dry-run weg.
version-change = { $before } → { $after }

admission-self = Ihr Kreis
admission-founding = laut Satzung
admission-admitted = aufgenommen
admission-pending = wartet auf Aufnahme
admission-disputed = AGS umstritten
admission-blocked = gesperrt
freshness-current = aktuell
freshness-unchanged = unverändert seit { $day }
freshness-silent = Herausgeber inaktiv seit { $day }
freshness-left = ausgetreten am { $day }
freshness-expired = abgelaufen
freshness-withdrawn = zurückgezogen

column-entry = Eintrag
column-kind = Art
column-updated = Stand
column-standing = Status
column-publisher = Herausgeber
column-title = Titel
column-county = Kreis
column-state = Zustand
column-path = Weg
column-delay = Dauer
column-reconciled = Abgeglichen
column-address = Adresse
column-peer = Knoten
column-reason = Grund
column-stage = Stand
column-since = Seit
column-version = Version
column-confirmed = Bestätigt
column-confirm-by = Bestätigen bis
column-summary = Zusammenfassung
sheet-ags = Amtlicher Schlüssel
column-freshness = Aktualität
column-digits = Prüfziffern
column-seq = Nr.
column-epoch = Epoche
column-issued = Signiert
column-entries = Einträge
column-link = Anschluss
column-key = Schlüssel
column-value = Wert
column-origin = Herkunft
column-compared = Verglichen
column-id = Kennung
column-what = Betreff
column-detail = Näheres
column-when = Wann

search-word = „{ $word }“
search-found =
    { $hits } Treffer, { $catalogs ->
        [one] 1 Katalog
       *[other] { $catalogs } Kataloge
    }, { $ms } ms
search-found-words =
    { $hits } Treffer, { $catalogs ->
        [one] 1 Katalog
       *[other] { $catalogs } Kataloge
    }, { $ms } ms (gesucht: { $words })
search-hidden = { $found }. { $count } abgelaufene: --all
search-narrow = Eingrenzen, in Klammern die Treffer:
search-more = { $shown } von { $total } angezeigt; weiter mit --offset { $offset }
search-hidden-only = Abgelaufene Einträge sind ausgeblendet ({ $count }); anzeigen mit --all
search-next = Weiter: kreisnetz zeige { $ref }
search-next-none = Weiter: einen Filter weglassen, oder --all für abgelaufene Einträge
search-next-request =
    So fragen Sie alle Kreise:
      kreisnetz neu Frage --title "{ $words }"
search-next-record = Vermerk für die Akte: kreisnetz vorlage --search "{ $words }"

show-command = kreisnetz zeige { $ref }
show-files = Dateien
show-files-not-listed = Die Dateiliste liegt hier nicht vor. Ein laufender Knoten ruft sie ab, wenn er einen Knoten mit einer Kopie erreicht.
show-no-files = Dieser Eintrag hat keine Dateien.
show-files-known =
    { $count ->
        [one] 1 Datei
       *[other] { $count } Dateien
    }, { $size }
show-copies =
    { $count ->
        [0] keine bestätigte Kopie
        [one] 1 bestätigte Kopie
       *[other] { $count } bestätigte Kopien
    } ({ $day })
show-copies-unknown = Kopien noch nicht geprüft
show-link = Verweis
show-signed = Signiert
show-signature = { $name }, Nr. { $seq }, { $day }
show-expired = abgelaufen: Die Frist oder der letzte Termin ist vorbei
show-silent = Herausgeber inaktiv seit { $day }: Seitdem hat er seinen Katalog nicht mehr signiert. Die Angaben können überholt sein.
publisher-silent = Inaktiv seit
publisher-left = Ausgetreten am
warning-out_of_touch = Diesem Knoten liegt von keinem anderen Mitglied etwas Neueres als vom { $where } vor. Womöglich war er selbst nicht verbunden, und als inaktiv angezeigte Herausgeber sind aktiv; siehe kreisnetz status
show-withdrawn = vom Herausgeber zurückgezogen
show-altered = aus den Texten wurden unsichtbare Zeichen entfernt; den Originaltext zeigt --json

status-state = Status
status-county = Kreis
status-program = Programm
status-state-ready = bereit
status-state-degraded = eingeschränkt
status-state-not-ready = nicht bereit
status-stopped = kreisnetz { $version }, läuft nicht
status-serverless = kreisnetz { $version }, ohne Server
status-peers-serverless = verbindet sich beim Veröffentlichen und Abgleichen
status-technical = { $replica } (technische Einträge nicht mitgezählt: { $count })
status-up-seconds = kreisnetz { $version }, seit { $count } s
status-up-minutes = kreisnetz { $version }, seit { $count } min
status-up-hours = kreisnetz { $version }, seit { $count } h
status-up-days =
    kreisnetz { $version }, seit { $count ->
        [one] 1 Tag
       *[other] { $count } Tagen
    }
status-network = Netz
status-peers-stopped = nicht verbunden, da der Knoten nicht läuft
status-peers = { $connected } Knoten verbunden
status-catalog = Katalog
status-head-none = noch nichts veröffentlicht
status-head =
    Epoche { $epoch }, Nr. { $seq }, { $entries ->
        [one] 1 Eintrag
       *[other] { $entries } Einträge
    }, signiert am { $issued }
status-replica = Bestand
status-replica-reconciled =
    { $entries ->
        [one] 1 Eintrag
       *[other] { $entries } Einträge
    } von { $publishers ->
        [one] 1 Herausgeber
       *[other] { $publishers } Herausgebern
    }, abgeglichen { $ago }
status-replica-never =
    { $entries ->
        [one] 1 Eintrag
       *[other] { $entries } Einträge
    } von { $publishers ->
        [one] 1 Herausgeber
       *[other] { $publishers } Herausgebern
    }, seit dem Start noch nicht abgeglichen
status-members = Mitglieder
status-members-count = { $admitted } aufgenommen, { $pending } im Aufnahmeverfahren
status-members-trouble = { $admitted } aufgenommen, { $pending } im Aufnahmeverfahren, { $disputed } umstritten
status-foreign = Anderswo signierte Stände
foreign-title = Epoche { $epoch }, Nr. { $seq }, datiert auf den { $issued }, bemerkt am { $seen }
foreign-unmerged = sein Katalog ist nicht übernommen; was er ändert, ist unbekannt
foreign-unchanged = kein Eintrag geändert
foreign-skipped = vorangehende Stände, die dieser Rechner nie gesehen hat: { $count }; was sie zwischenzeitlich veröffentlicht haben, ist unbekannt
foreign-changed =
    fremde Änderungen, jetzt veröffentlicht: { $slugs }{ $more ->
        [0] {""}
       *[other] {" "}und { $more } weitere
    }
foreign-withdrawn = { $slug } (zurückgezogen)
foreign-recalled = { $slug } (ZURÜCKGERUFEN)
foreign-lost =
    verdrängte Fassungen, unter conflicts/ gesichert: { $slugs }{ $more ->
        [0] {""}
       *[other] {" "}und { $more } weitere
    }
foreign-lost-unsaved =
    verdrängte Fassungen, noch nicht alle unter conflicts/ gesichert (siehe Protokoll): { $slugs }{ $more ->
        [0] {""}
       *[other] {" "}und { $more } weitere
    }
foreign-unlisted = nicht aufgeführt, zwischen den ersten 16 und den letzten 16: { $count }
status-inbox = Posteingang
status-unread =
    { $count ->
        [one] 1 ungelesene Nachricht
       *[other] { $count } ungelesene Nachrichten
    }
status-health = Prüfungen
status-fine =
    { $count ->
        [one] 1 Prüfung ist in Ordnung
       *[other] alle { $count } Prüfungen sind in Ordnung
    }
status-explained = Erläuterung: { $commands }

peers-none = Noch ist kein anderer Knoten bekannt. Einen Kreis laden Sie ein mit: kreisnetz einladen
peer-connected = verbunden
peer-dialling = wird verbunden
peer-backoff = später erneut
peer-unreachable = nicht erreichbar
peer-banned = gesperrt
unreached-other_peer = dort antwortet ein anderer Knoten
unreached-ourselves = die Adresse führt hierher zurück
unreached-proxy_password = die Zugangsdaten für den Proxy fehlen oder sind falsch
unreached-certificate = das Zertifikat ist nicht vertrauenswürdig
unreached-certificate_date = das Zertifikat ist abgelaufen oder noch nicht gültig
unreached-certificate_name = das Zertifikat gilt für einen anderen Namen
unreached-no_ipv6 = der anwählende Rechner hat kein IPv6
unreached-no_node = ein Webserver antwortet, aber kein Knoten dahinter
unreached-proxy_refused = der Proxy lässt diesen Weg nicht zu
unreached-proxy_unreachable = der Proxy ist nicht zu erreichen
unreached-unknown_name = der Name lässt sich nicht auflösen
unreached-refused = abgewiesen
unreached-broken = abgebrochen
unreached-unreachable = kein Weg dorthin
unreached-timed_out = keine Antwort
unreached-own_limit = Höchstzahl an Verbindungen erreicht
unreached-not_allowed = private Adresse, die network.private_ranges nicht erlaubt
unreached-no_address = keine Adresse bekannt
path-direct = direkt
path-proxy = Proxy

adopt-files =
    { $count ->
        [one] 1 Datei
       *[other] { $count } Dateien
    }, { $size } geprüft; dieser Knoten hält sie nun auch bereit
warning-erasure_limits = Kein Knoten, der von der Rücknahme erfährt, zeigt den Eintrag noch an; binnen eines Tages löscht ihn jeder laufende Knoten. Ausgeschaltete oder nicht verbundene Knoten behalten ihn, bis sie davon erfahren. Wer die Dateien nachnutzt, wird gebeten, sie zu löschen. Nicht erreicht werden Sicherungen, Exporte und Ordner, in die jemand Dateien gespeichert hat. Der Kurzname und die Versionsnummer bleiben öffentlich.
withdrawal-blocked = gesperrt
adoption-title = { $title } in { $adopter }
adoption-summary =
    { $stage ->
        [interest] { $adopter } interessiert sich für { $title } aus { $provider }.
        [introduction] { $adopter } führt { $title } aus { $provider } ein.
        [ended] { $adopter } verfolgt { $title } aus { $provider } nicht weiter.
       *[other] { $adopter } nutzt { $title } aus { $provider }.
    }
adopt-next = Weiter: kreisnetz nachnutzungen
file-written = { $path }, { $size }: geprüft und nach { $to } geschrieben
file-next = Weiter: kreisnetz nachnutzen { $ref }
file-would-held = { $path }, { $size }: bereits vorhanden.
file-would-fetch = { $path }, { $size }, davon { $missing } zu holen bei { $holders }.
adopt-would-held =
    { $count ->
        [one] 1 Datei
       *[other] { $count } Dateien
    }, { $size }: bereits vorhanden.
adopt-would-fetch =
    { $count ->
        [one] 1 Datei
       *[other] { $count } Dateien
    }, { $size }: { $missing } noch zu laden von { $holders }
adopt-note = Bemerkung
adopt-offered = Angebot
adopt-offered-what = Version { $version }; ihre Dateien werden nicht geladen
publish-profile-contact = Öffentlicher Kontakt (aus Ihrem Profil): { $contact }
warning-product_ignored = { $where } ist ein Eintrag des Netzes; --title und --vendor gelten nur für Produkte ohne Eintrag und wurden nicht übernommen
error-missing_input-product_title = Für { $ref } fehlt der Name des Produkts
hint-missing_input-product_title = nennen Sie ihn: kreisnetz nachnutzen { $ref } --title NAME
error-missing_input-product_source = Der Name allein bestimmt kein Produkt
hint-missing_input-product_source = nennen Sie seine Webseite oder den Hersteller: kreisnetz nachnutzen ADRESSE --title NAME, oder --vendor HERSTELLER
error-usage-product_url = „{ $value }“ ist keine Webadresse wie https://hersteller.example/produkt
warning-product_similar = Ihr Kreis hat bereits eine ähnliche Nutzung angegeben: { $where }. Ist dasselbe Produkt gemeint, ändern Sie besser diese: kreisnetz nachnutzen { $where }
warning-product_known = Meinen Sie eine Lösung, die andere schon eingetragen haben? Ansehen: kreisnetz zeige { $where }. Stattdessen diese eintragen: kreisnetz nachnutzen { $where }
warning-task_suggested = Wofür nutzen Sie es? Passt diese Aufgabe, ergänzen Sie: --task { $where }
warning-task_missing = Wofür nutzen Sie es? Ergänzen Sie --task, damit andere es finden. Die Aufgaben: kreisnetz hilfe aufgaben
warning-other_matches = So heißt auch ein Produkt: { $where }
error-usage-product_ambiguous = Ihr Kreis nutzt mehrere Produkte, auf die das zutrifft; nennen Sie eines davon: { $refs }
error-usage-product_version = Ein Produkt ohne Eintrag hat keine Versionen und keine Dateien; lassen Sie { $flag } weg
error-usage-document = „{ $value }“ ist keine veröffentlichte Lösung Ihres Kreises mit Dateien; veröffentlichen Sie die Unterlagen zuerst als Lösung
publisher-id = Kennung
publisher-digits = Prüfziffern
publisher-path = Aufnahme
publisher-rival = Gleicher AGS
publisher-heads = Stände
publisher-heads-more = { $count } ältere zeigt --json
publisher-conflict = { $name } hat zwei Kataloge mit der Nr. { $seq } signiert. Der Rechner wurde zurückgesetzt oder kopiert, oder der Schlüssel wurde gestohlen. Es gilt der ranghöhere Stand.
publisher-conflict-lower = Unterlegener Stand
publisher-conflict-higher = Ranghöherer Stand
head-first = erster
head-linked = lückenlos
head-gap = Lücke
head-oldest = ältester hier
adoptions-none = Ihr Kreis hat noch keine Nachnutzung gemeldet.
adoptions-next-none = Weiter: kreisnetz suche WORT · kreisnetz veröffentlichen software.xlsx
adoptions-count =
    { $count ->
        [one] 1 Nachnutzung
       *[other] { $count } Nachnutzungen
    }, { $newer } mit einer anderen Version beim Herausgeber
adoptions-next = Weiter: kreisnetz zeige { $ref }

publish-nothing-ever = Nichts zu veröffentlichen; der Katalog von { $name } hat noch keine Einträge.
publish-nothing = Nichts zu veröffentlichen; der Katalog von { $name } bleibt bei Nr. { $before }.
publish-would-first = Vorschau: erste Veröffentlichung des Katalogs von { $name }, Nr. { $after }:
publish-would = Vorschau: Katalog von { $name }, Nr. { $after } (bisher { $before }):
publish-done-first = Katalog von { $name } erstmals veröffentlicht, Nr. { $after }:
publish-done = Katalog von { $name } veröffentlicht, Nr. { $after } (bisher { $before }):
publish-add = neu
publish-change = geändert
publish-withdraw = zurückgezogen
publish-held =
    Bei { $count ->
        [one] 1 anderen Knoten
       *[other] { $count } anderen Knoten
    } vorhanden: { $names }
publish-not-held = Noch hat kein anderer Knoten den Empfang bestätigt. Lassen Sie den Knoten laufen; er gibt die Änderung weiter.
acknowledge-nothing = Es gibt nichts zu bestätigen.
acknowledge-plan = Bestätigen Sie diese Stände nur, wenn dieser Rechner zurückgesetzt oder kopiert wurde. Die fremden Änderungen bleiben dann veröffentlicht, und der frühere Katalog wird nicht länger aufbewahrt. Andernfalls ist der Signierschlüssel gestohlen: Führen Sie dann `kreisnetz recover --stolen` aus.
acknowledge-done = Bestätigt.
publish-files-held =
    { $count ->
        [0] Die Dateien von { $slug } hat bisher nur dieser Knoten. Lassen Sie ihn laufen, bis andere sie geholt haben.
        [one] Die Dateien von { $slug } hat auch 1 anderer Knoten.
       *[other] Die Dateien von { $slug } haben auch { $count } andere Knoten.
    }
publish-files =
    { $count ->
        [one] Mit { $slug } wird 1 Datei veröffentlicht:
       *[other] Mit { $slug } werden { $count } Dateien veröffentlicht:
    }
publish-files-more = … und { $count } weitere, alle mit: --dry-run --json
publish-files-folder =
    { $folder }  { $count ->
        [one] 1 Datei
       *[other] { $count } Dateien
    }, { $size }

init-keys = Schlüssel erzeugt; Prüfziffern { $digits }
init-network = Netz „{ $name }“, Prüfziffern der Satzung: { $digits }
init-not-admitted = Noch nicht aufgenommen. Sie können bereits suchen und nachnutzen; andere finden Ihren Katalog nach der Aufnahme
init-would = Vorschau: Schlüssel und Einstellungen für { $publisher }:
init-home = Ordner
init-sheet = Wiederherstellungsblatt
init-print = Drucken Sie das Wiederherstellungsblatt, legen Sie es in den Tresor und löschen Sie die Datei. Mit ihm wird festgelegt, wer in Ihrem Namen veröffentlichen darf; es lässt sich nicht erneut erzeugen
init-signs = Nach Ihrer ersten Veröffentlichung signiert der Knoten automatisch Änderungen seiner Adresse und einmal wöchentlich den unveränderten Katalog
init-next = Weiter: { $commands }

version-plain = kreisnetz { $version } ({ $target }), Format { $format }, Landkreise Stand { $counties }, { $licence }
version-revision = kreisnetz { $version } ({ $revision }, { $target }), Format { $format }, Landkreise Stand { $counties }, { $licence }
origin-default = eingebaut

warning-unknown_kind = { $where }: eine Art, die diese Version nicht kennt
warning-newer_version = { $where }: benötigt eine neuere Version von kreisnetz und fehlt deshalb in der Suche
warning-field_hidden = { $where }: diese Angabe ist ungültig und wird nicht angezeigt
warning-entry_broken = { $where }: verletzt eine Regel für Einträge dieser Art
warning-entry_broken-why = { $ref } verletzt eine Regel für Einträge dieser Art, { $field }: { $why }

not-stated = keine Angabe
freshness-recalled = zurückgerufen

compare-population = Einwohner
compare-density = Je km²
compare-land = Land
compare-programmes = Programme
compare-services = Dienste
compare-assets = Lösungen
compare-adopted = Nachgenutzt
compare-adopted_by = Nachnutzer
compare-topics = Handlungsfeld
compare-kind = Art
compare-type = Art der Lösung
compare-state = Zustand
compare-licence = Lizenz
compare-standards = Standards
compare-updated = Stand vom
compare-evaluations = Evaluierende Stellen
compare-same = Auch von
compare-feedback = Rückmeldung, 1 bis 5
compare_equal =
    { $count ->
        [one] 1 weitere Zeile ist gleich.
       *[other] { $count } weitere Zeilen sind gleich.
    }

inbox-none =
    Nichts Neues.{ $read ->
        [0] {""}
        [one] {" "}1 Nachricht wurde gelesen.
       *[other] {" "}{ $read } Nachrichten wurden gelesen.
    }
inbox-count =
    { $unread ->
        [one] 1 Nachricht ist ungelesen
       *[other] { $unread } Nachrichten sind ungelesen
    }
inbox-next = Weiter: { $command }
inbox-held-back =
    { $count ->
        [one] Eine weitere Nachricht aus { $name } ist
       *[other] { $count } weitere Nachrichten aus { $name } sind
    } zurückgestellt, bis diese im Posteingang gelesen sind.
inbox-read = Gelesen: kreisnetz posteingang gelesen { $id }
inbox-confirm-how = Ist { $ref } bei Ihnen noch in Betrieb? Bestätigen Sie das einmal im Jahr: kreisnetz nachnutzen { $ref }
inbox-what-recall = RÜCKRUF
inbox-what-refused = nicht auffindbar
inbox-what-withdrawn = zurückgezogen
inbox-what-confirm_due = Bestätigung fällig
inbox-what-new_version = neue Version
inbox-about-own = zu { $ref }
inbox-what-adoption = Nachnutzung
inbox-what-report = Bericht
inbox-what-offer = Hilfsangebot
inbox-what-request = Frage
inbox-what-answer = Antwort

warning-false_checksum = Die Dateiliste nennt eine falsche Prüfsumme; die Dateien werden nicht herausgegeben
warning-files_not_listed = Die Dateiliste konnte nicht abgerufen werden: { $where }
warning-inbox_full = Berücksichtigt sind nur die { $where } dringendsten Meldungen
warning-recalled = { $where } wurde vom Herausgeber ZURÜCKGERUFEN: vor weiterer Nutzung bitte nachfragen
warning-index_rebuilding = Der Suchindex wird gerade neu angelegt; manche Einträge werden noch nicht gefunden

show-recalled = Vom Herausgeber ZURÜCKGERUFEN. Gezeigt wird die Version, die dieser Kreis nachnutzt. Bitte fragen Sie vor der weiteren Nutzung beim Herausgeber nach.
show-diff =
    Geändert seit der nachgenutzten Version: { $count ->
        [one] 1 Feld
       *[other] { $count } Felder
    }
show-diff-none = Seit der nachgenutzten Version hat sich nichts geändert.

status-current = Aktuell
status-current-on =
    { $count ->
        [0] noch von keinem anderen Knoten bestätigt
        [one] auf 1 anderen Knoten
       *[other] auf { $count } anderen Knoten
    }

adopt-licence = Lizenz
adopt-needs = Voraussetzungen
compare-period = Laufzeit
compare-funder = Fördergeber
compare-target = Zielgruppe
compare-projects = Vorhaben
yes = ja
no = nein
edit-kept = Ihr Text bleibt erhalten. Später veröffentlichen: kreisnetz veröffentlichen { $path }
edit-again = Erneut bearbeiten? [J/n]
publish-what = Nennen Sie, was veröffentlicht werden soll, etwa: kreisnetz veröffentlichen konzept.pdf. Einen Eintrag schreiben: kreisnetz neu ART
publish-next-alone = Weiter: kreisnetz web · kreisnetz exportieren site ORDNER · kreisnetz einladen
