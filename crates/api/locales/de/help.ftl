# Texte von `kreisnetz hilfe`. Ein Test prüft, dass der Text jedes Befehls alle seine Optionen nennt.

help-top =
    Aufruf: kreisnetz BEFEHL [Angaben] [Optionen]

    Umsehen; dafür brauchen Sie kein Konto
      verbinden EINLADUNG     die Kataloge aller Kreise abrufen
      abgleichen              die Kataloge aktualisieren
      liste                   nach Thema, Kreis, Datum oder Nutzung stöbern
      suche WORT…             alle Einträge durchsuchen
      zeige EINTRAG           Eintrag (uelzen/heidehelfer) oder Kreis (uelzen)
      vergleiche EINTRAG…     Einträge gegenüberstellen
      herunterladen EINTRAG   die Dateien eines Eintrags speichern
      seite                   all das im Browser nutzen

    Mitmachen
      einrichten              mit Ihrem Kreis beitreten
      nachnutzen EINTRAG      die Nachnutzung durch Ihren Kreis melden
      veröffentlichen DATEI   ein Dokument oder Ihre Softwareliste teilen
      neu ART                 einen eigenen Eintrag schreiben

    Optionen und Beispiele: kreisnetz hilfe BEFEHL
    Alle Befehle, auch auf Englisch: kreisnetz hilfe alle

help-global =
    Optionen aller Befehle
      --home ORDNER        Datenordner oder @NAME einer Instanz (KREISNETZ_HOME)
      --json               ein Dokument auf stdout, auch bei Fehlern
      --lang de|en         Sprache der Texte
      -q, --quiet          keine Hinweise und keine Fortschrittsanzeige
      -n, --dry-run        nur eine Vorschau zeigen, nichts ändern
      -y, --yes            Rückfragen bejahen; ersetzt keine fehlende Angabe
      --no-input           nichts fragen
      --timeout 30s        Frist je Anfrage; 0: keine; sonst bis zum Stillstand
      --color auto|always|never

help-global-see = Optionen aller Befehle: kreisnetz hilfe flags

help-command-init =
    kreisnetz init: legt Identität, Schlüssel und config.toml an

    Zuvor: kreisnetz verbinden. Fragt fehlende Angaben ab, nennt mögliche Bürgen
    und entwirft die E-Mail an sie. Ein zweiter Aufruf behält die Identität bei.

      --county X           Name, Kurzname oder AGS des Kreises; AGS der Gemeinde
      --name NAME          Name der Gemeinde
      --partner NAME       ein Verband, ein Unternehmen: kein Kreis, kein AGS
      --contact MAIL       Funktionspostfach, nie das einer Person
      --sheet DATEI        das Wiederherstellungsblatt speichern, statt es zu zeigen;
                           mit der Endung .html zum Drucken. Nicht im Datenordner
      --root-keys 2/3      drei Blätter, von denen zwei benötigt werden
      --network DATEI      die Satzung, anstelle von kreisnetz verbinden
      --new-identity       obwohl der Kreis Mitglied ist: das Blatt ist verloren
      --found              ein neues Netz gründen, statt einem beizutreten
      --address HOST       mit --found: HOST, HOST:PORT oder https://HOST/kreisnetz
      --proxy ADRESSE      Proxy für den Internetzugang; none: ohne Proxy

help-command-run =
    kreisnetz run: startet den Knoten im Vordergrund

    Das Protokoll geht nach stderr. SIGTERM und SIGINT beenden ihn geordnet, Code 0.

      -v, --verbose        Protokollstufe debug; -vv: trace, auch für Bibliotheken

help-command-status =
    kreisnetz status: zeigt, ob der Knoten betriebsbereit ist

    Codes: 0 bereit, 3 eingeschränkt, 1 nicht bereit, 12 startet oder hält an,
    11 läuft nicht (dann wird der gespeicherte Stand angezeigt).

      --all                eine Zeile je Knoten dieses Rechners und der Code des
                           schlechtesten; Einzelheiten: --home @NAME
      --wait               warten, bis der Knoten bereit ist
      --format nagios      eine Zeile und die Codes 0 bis 3 eines Nagios-Plugins
      --format checkmk     eine Zeile eines lokalen Checks für Checkmk, immer mit
                           Code 0: Der Agent verwirft die Ausgabe eines Checks,
                           der mit einem anderen endet

help-command-doctor =
    kreisnetz doctor [ADRESSE|DATEI…]: sucht die Ursache von Verbindungsproblemen

    Prüft Proxy, Namensauflösung, TCP und HTTPS, das Zertifikat, große
    Anfragen, späte Antworten und die Uhr, dazu die Prüfungen von `status`. Das
    Ergebnis können Sie an Ihr Rechenzentrum weiterleiten. Es genügt, wenn eine
    Verbindungsart funktioniert. Ist mail.relay gesetzt, wird eine Testnachricht
    gesendet, außer mit ADRESSE, DATEI oder --pre.

    ADRESSE ist https://kreisnetz.landkreis-x.de oder 203.0.113.10:4480, DATEI eine
    Satzung; sonst werden die Adressen geprüft, die der Knoten kennt.

      --pre                nur die Verbindungen prüfen, auch schon vor `init`
      --report [DATEI]     schreibt einen Bericht für den Support:
                           Version, Prüfungen, Einstellungen, Protokoll; ohne
                           Schlüssel, Kennwörter und interne Adressen

    Codes: 0 alles in Ordnung, 3 Warnungen, 1 Fehler.

help-command-publish =
    kreisnetz veröffentlichen [PFAD…]: zeigt, was öffentlich wird, und signiert es

    PFAD: ein Dokument (.pdf, .docx, .odt, .md, .pptx, .odp), eine TOML-Datei, ein
    Ordner davon, eine Softwareliste (.xlsx, .ods, .csv) oder eine publiccode.yml.

      --title, --type, --task, --licence   die Angaben zu einem Dokument
      --map WO=WAS         wie eine Tabelle gelesen wird: Spalte (C=Hersteller),
                           Betrag (D=jährlich,Tsd,netto), Zeile (17=nein), Zelle
                           (C17=TEXT), Blatt=NAME, Kopfzeile=3, Kodierung=cp850
      --starter            auch die 165 mitgelieferten Lösungen veröffentlichen
      --source QUELLE      Ordner oder Archiv mit publiccode.yml-Dateien spiegeln
      --wait N             warten, bis N andere Knoten den Stand haben
      --confirm            bestätigen, dass Ihre Einträge noch zutreffen
      --from KREIS         die Einträge eines Rechtsvorgängers oder Ihrer früheren
                           Identität übernehmen; PFAD wählt dann Einträge aus

    Läuft kein Knoten, übergibt der Befehl Änderung und Dateien selbst.

help-command-withdraw =
    kreisnetz zurückziehen NAME…: zieht Einträge zurück, auch nach Muster ('alt-*')

    Ein Vermerk mit Grund bleibt sichtbar. Der Grund lässt sich nachträglich in
    Rückruf, rechtlich oder Personenbezug ändern.

      --reason GRUND       Irrtum, ersetzt, rechtlich, Rückruf, Personenbezug
                           oder Zusammenlegung
      --all                alles außer Profil, Knoten, Bürgschaften und Rückrufen
      --source QUELLE      alle aus dieser Quelle gespiegelten Einträge

help-command-acknowledge =
    kreisnetz acknowledge: bestätigt Stände, die dieser Rechner nicht signiert hat

    `status` meldet solche Stände, bis Sie sie bestätigen. Sie sind harmlos, wenn
    dieser Rechner zurückgesetzt oder kopiert wurde. Andernfalls ist der
    Signierschlüssel gestohlen: Führen Sie dann `kreisnetz recover` aus.
    Beim Zusammenführen verdrängte Einträge liegen als Dateien in conflicts/.

help-command-search =
    kreisnetz suche WORT…: findet Einträge, mit deutschen und englischen Wortformen

      -o liste.xlsx        für Excel und LibreOffice
      --kind ART           Lösung, Dienst … oder asset, service
      --topic FELD         Handlungsfeld: "Energie und Klima" oder energy-climate
      --land LAND          Niedersachsen, NI oder 03
      --licence LIZENZ     SPDX-Kennung, oder copyleft, permissive, open-data …
      --publisher KREIS    nur von diesem Kreis
      --adopted-by KREIS   von diesem Kreis nachgenutzt
      --min-adopters N     von mindestens N Kreisen genutzt, bestätigt
      --where FACETTE=WERT auch mehrmals: task, state, type, operating_model, privacy,
                           funding, lang, year, audience … (alle: --json)
      --has files,cost,evaluation
      --since 1y           geändert seit: 1y, "3 Monate" oder 01.03.2026
      --all                auch Einträge, deren Frist abgelaufen ist
      --sort relevance|fresh|adopters|similar   similar: in ähnlichen Kreisen
      --limit 20           Höchstzahl der Treffer; --offset N überspringt N

    Mehrere Werte trennen Sie mit Kommas. Eine Suche ohne Treffer endet mit Code 0.

    Eigene Synonyme stehen in synonyms.txt im Datenordner, eine Gruppe je Zeile:
    Rufbus, Bürgerbus. Sie gelten ab dem nächsten Start des Knotens.

help-command-show =
    kreisnetz zeige EINTRAG: ein Eintrag, etwa uelzen/heidehelfer[@2.1.0]

    Auf einem Bildschirm: wer ihn nutzt, welche Kosten und Erfahrungen gemeldet
    sind und wen Sie fragen können. EINTRAG kann auch die Adresse seiner
    Seite sein. Nennen Sie nur einen Kreis (Kurzname, AGS, Name, Kennung oder
    self), sehen Sie seine Identität und was er anbietet und nutzt.

      --all                alles, auch Stufe, Version, Verlauf und Kosten je
                           Kreis; nach dem Zurückziehen nur die Nutzer
      -o nutzer.xlsx       die Liste seiner Nutzer für Excel und LibreOffice
      --files              seine Dateien mit SHA-256
      --versions           seine Versionen; bei einem Kreis die Katalogstände
      --diff               was sich seit der nachgenutzten Version geändert hat
      --file PFAD -o DATEI eine Datei davon holen und prüfen, ohne Nachnutzung

help-command-adopt =
    kreisnetz nachnutzen EINTRAG: meldet die Nutzung durch Ihren Kreis

    Ohne --stage bekunden Sie zunächst nur Interesse. Ein erneuter Aufruf ändert
    nur die genannten Angaben und bestätigt den laufenden Betrieb. Eine ältere
    Version geben Sie so an: uelzen/heidehelfer@2.0.0

    Ein Produkt ohne Eintrag nennen Sie mit --title und --vendor, auf Wunsch auch
    mit seiner Webseite. Ohne --stage gilt es als in Betrieb.

      --title NAME         Name des Produkts
      --vendor NAME        Hersteller
      --task AUFGABE       wofür Sie es nutzen; alle nennt: kreisnetz hilfe aufgaben
      --summary TEXT       was es bei Ihnen leistet, in einem Satz
      --provider NAME      Dienstleister, der es betreibt oder liefert
      --procurement ART    Inhouse-Vergabe, Kooperation, Rahmenvertrag,
                           Direktauftrag, Ausschreibung oder Verhandlungsvergabe
      --contract-until TAG Ende des Vertrags
      --stage STUFE        Interesse, Einführung, Betrieb oder beendet
      --operating-model M  Eigenbetrieb, "kommunaler IT-Dienstleister",
                           "Mitnutzung beim anbietenden Kreis", EfA-Anschluss,
                           "Betrieb durch Unternehmen" oder "kein Betrieb nötig"
      --note TEXT          öffentliche Bemerkung
      --cost-once BETRAG   einmalige Kosten in Euro, etwa 3.500,00
      --cost-year BETRAG   jährliche Kosten; beide Beträge brutto
      --estimate           die Beträge sind geschätzt
      --covers TEXT        was in den Beträgen enthalten ist
      --effort-days N      aufgewendete Personentage
      -o, --to ORDNER      die Dateien dort speichern, mit SHA256SUMS
      --update             die aktuelle Version als eingesetzt vermerken
      --publish-version[=nein]  die sonst private Version veröffentlichen
      --despite-recall     trotz eines Rückrufs durch den Herausgeber
      --no-files           die Dateien nicht laden

help-command-download =
    kreisnetz herunterladen EINTRAG: speichert die geprüften Dateien

    Dabei wird nichts veröffentlicht, und Sie brauchen keine Identität. Die Datei
    SHA256SUMS kommt hinzu; andere Dateien werden nie überschrieben. Nach einem
    Abbruch setzt ein erneuter Aufruf das Laden fort.

      -o, --to ORDNER      Zielordner; ohne Angabe ein Unterordner mit dem Namen
                           des Eintrags

help-examples-download =
    kreisnetz herunterladen uelzen/heidehelfer
    kreisnetz herunterladen uelzen/heidehelfer --to /tmp/heidehelfer

help-command-compare =
    kreisnetz vergleiche EINTRAG EINTRAG…: 2 bis 6 Einträge nebeneinander

    Vergleichen lassen sich Kreise oder Lösungen und Dienste. Die jährlichen Kosten
    gelten für Ihren Kreis, soweit der Eintrag sie nennt.

      --all                alle Zeilen, auch wenn sie nicht ins Fenster passen
      --only-diff          nur Zeilen, die sich unterscheiden
      -o vergleich.xlsx    für Excel und LibreOffice

help-command-inbox =
    kreisnetz posteingang: Neuigkeiten, die Ihren Kreis betreffen

    Zu Ihren Nachnutzungen: Rückrufe, neue Versionen, Ende der Wartung und fällige
    Bestätigungen. Zu Ihren Einträgen: Nachnutzer, Evaluationen und Rückmeldungen.
    Ein Rückruf bleibt stehen, solange er Ihre Nachnutzung betrifft.

      inbox read ID        diese als gelesen markieren
      inbox clear          alle als gelesen markieren

help-command-adoptions =
    kreisnetz nachnutzungen: was Ihr Kreis nachnutzt

      -o liste.xlsx        für Excel und LibreOffice
      --newer              nur solche mit einer neueren Version
      --stage STUFE        nur auf dieser Stufe

help-command-peers =
    kreisnetz peers: Verbindungen zu anderen Knoten

help-command-config =
    kreisnetz config: Einstellungen; config/node.toml erklärt jede

      config show          alle; --origin: jeweils mit Datei und Zeile
      config get NAME      ein Wert
      config set NAME WERT einen Wert ändern; --system: für den ganzen Rechner
      config check         alle Einstellungen prüfen

help-command-version =
    kreisnetz version: Version von Programm und Formaten

help-command-completions =
    kreisnetz completions SHELL: Befehlsvervollständigung für bash, zsh oder fish

    Ergänzt Befehle, Optionen, Einträge, Kreise, Handlungsfelder und Arten. Das Paket
    richtet sie ein. Sonst tragen Sie in die Einstellungen Ihrer Shell ein:

      bash, zsh            source <(kreisnetz completions SHELL)
      fish                 kreisnetz completions fish | source

help-command-help =
    kreisnetz hilfe [THEMA]: Hilfe zu einem Befehl, Thema oder Fehler

      --all                alle Befehle und Themen auflisten

help-command-man =
    kreisnetz man: gibt die Handbuchseite kreisnetz(1) aus

      --to ORDNER          speichert sie dort, mit einer Seite für jeden Befehl

help-command-vouch =
    kreisnetz vouch [KREIS]: bürgt öffentlich für die Identität eines Kreises

    Ohne KREIS listet es Ihre Bürgschaften auf. Sonst zeigt es beide Prüfziffern,
    fragt, ob sie am Telefon verglichen wurden, und veröffentlicht die
    Bürgschaft. Sie gilt bis zur Rücknahme und ersetzt Ihre Bürgschaft für eine
    frühere Identität desselben AGS. Wer dadurch ausscheidet, wird vorher genannt.
    Höchstens: 24 Kreise und Partner (als Treuhänder 400), dazu 60 eigene Gemeinden.

      --withdraw           die Bürgschaft für KREIS zurücknehmen

help-command-pending =
    kreisnetz pending: wer auf Aufnahme wartet und was dafür noch fehlt

    Zeigt Herausgeber, die noch nicht oder nicht mehr Mitglied sind. Neue Knoten
    melden sich von selbst, sobald sie verbunden sind. Die Regel erklärt
    kreisnetz hilfe admission.

      --all                  auch ausgeblendete Anfragen
      pending ignore KREIS   ausblenden; rückgängig mit trust KREIS --forget

help-command-trust =
    kreisnetz trust KREIS: zeigt die Prüfziffern und die lokale Regel zum Kreis

      --allow              auf diesem Knoten ohne Bürgschaften zulassen
      --block              auf diesem Knoten sperren
      --forget             die lokale Regel aufheben

    Lokale Regeln stehen in policy.toml im Datenordner. Mit quorum = 4 verlangen
    Sie dort mehr Bürgen, als das Netz vorsieht; weniger sind nicht möglich.

help-command-backup =
    kreisnetz backup: sichert Katalog, Identität, Einstellungen und Vorschläge in
    einer tar-Datei. Schlüssel werden nicht gesichert.

      backup list [ORDNER]     Sicherungen eines Ordners, die neueste zuerst
      backup create [ORDNER]   schreiben; der Knoten darf laufen. Ohne ORDNER:
                               backup.dir, davon bleiben backup.keep erhalten
      backup verify [DATEI]    prüfen; ohne DATEI die neueste in backup.dir
      backup restore DATEI     in einen leeren Ordner, bei angehaltenem Knoten
          --replace            in einen belegten; sein Inhalt wird verschoben

    restore zeigt die Einstellungen und Regeln der Sicherung und fragt nach.
    Nach dem Zurückspielen erzeugt kreisnetz recover neue Schlüssel.

help-command-export =
    kreisnetz export: gibt Kataloge als Website oder als Datei aus

      export site ORDNER   die öffentliche Seite samt signierten Katalogen, für
                           jeden Webserver; ersetzt einen früheren Export

      export bundle        alle signierten Kataloge in einer Datei, für einen
                           Kreis ohne Netz und für das Archiv
      --publisher KREIS    nur von diesem Kreis; mehrfach möglich
      -o DATEI             Zieldatei; überschreiben mit --yes

      export dcat          Ihr Katalog als RDF für Datenportale (Vorgabe: stdout)
      --all                alle Kreise; --publisher KREIS wählt einen aus
      --format ttl|rdfxml
      --kind ART           nur diese Arten
      --programme REF      nur von diesem Programm gefördert

      export publiccode REF   eine Software als publiccode.yml

help-command-import =
    kreisnetz import DATEI: übernimmt die gültigen Kataloge eines Bündels

    Jeder Katalog wird geprüft wie beim Abgleich im Netz; ungültige werden
    gemeldet, die übrigen übernommen. Vorhandenes wird übersprungen: Nach
    einem Abbruch einfach wiederholen. DATEI kann auch eine https-Adresse sein.

      --dry-run            alles prüfen, nichts speichern

    Codes: 0 alles übernommen oder vorhanden, 3 teilweise abgelehnt, 20 alles
    abgelehnt, 7 kein Bündel.

help-command-charter =
    kreisnetz satzung [zeigen [DATEI]]: Treuhänder und Sperren des Netzes

      charter show -o DATEI      speichert die geltende Satzung
      charter propose -o DATEI   entwirft die nächste Fassung
        --trustee KREIS|DATEI    neuer Treuhänder; DATEI ist seine identity.cbor
        --remove-trustee KREIS   er bleibt Mitglied ohne Bürgschaften
        --drop KREIS             dieses Mitglied braucht Bürgschaften
        --address KREIS=HOST     ersetzt die Adressen eines Treuhänders; mehrfach
        --block KREIS|EINTRAG    sperrt einen Herausgeber oder endgültig einen Eintrag
        --unblock KREIS          hebt die Sperre eines Herausgebers auf
        --merge DATEI            führt das Netz dieser Satzung mit Ihrem zusammen
        --name NAME              der Name des Netzes
      charter sign DATEI         zeigt die Änderungen und unterzeichnet sie
        --sheet DATEI            das Wiederherstellungsblatt; sonst eintippen
      charter take DATEI         setzt sie in Kraft; die Knoten geben sie weiter
        --without-majority       obwohl Unterschriften fehlen

    Mehr als die Hälfte der Treuhänder unterzeichnet. Ein Kreis kann ein Netz allein
    gründen und ist dann einziger Treuhänder. Anleitung: docs/de/handbuch.md

help-command-paper =
    kreisnetz vorlage EINTRAG… -o DATEI: eine Beschlussvorlage für den Kreistag

    Ein Blatt zu 1 bis 4 Lösungen: Anlass, Kosten, Erfahrungen anderer Kreise,
    offene Punkte, Beschlussvorschlag und Quellen. Was in eckigen Klammern steht,
    ergänzen Sie. Nach einer Suche genügen die Nummern der Treffer. Ein Bericht
    steht dabei für seine Lösung, ein Dienst für die Software, mit der er läuft.

      -o vorlage.docx      für Word und LibreOffice
      -o vorlage.md        als Markdown; ohne -o auf den Bildschirm
      --search WORT…       stattdessen ein datierter Vermerk über diese Suche
                           für die Akte, auch ohne Treffer
      --kind ART, --topic FELD, --land LAND
                           grenzen diese Suche ein

help-command-recover =
    kreisnetz recover: veröffentlicht Ihren Katalog mit neuen Schlüsseln

    Nach Verlust des Rechners oder Diebstahl des Schlüssels; bei angehaltenem
    Knoten. Vor dem Signieren sehen Sie eine Vorschau. Mehr: hilfe recovery

      --sheet DATEI        das Wiederherstellungsblatt, für jedes einmal; sonst
                           wird der Schlüssel abgefragt
      --from DATEI         den Katalog aus dieser Sicherung oder diesem Bündel
      --drop NAME          diesen Eintrag weglassen; 'spam-*' für mehrere
      --keep NAME          diese neuere Änderung übernehmen; '*' für alle
      --network DATEI      die Satzung, falls die des Blatts fehlt oder alt ist
      --offline            keinen anderen Knoten fragen
      --stolen             Schlüssel entwendet: fremde Dateien zurückrufen

help-command-leave =
    kreisnetz austreten: verlässt das Netz; Einträge und Bürgschaften bleiben

    Signiert den Katalog mit einem neuen Schlüssel, wartet, bis er samt Dateien bei
    anderen vorliegt, und vernichtet die Schlüssel. Halten Sie den Knoten vorher an.

      --sheet DATEI        das Wiederherstellungsblatt, für jedes einmal; sonst
                           wird der Schlüssel abgefragt

help-command-web =
    kreisnetz web: nennt die Adresse der Seite für alle Beschäftigten

      --open               im Browser öffnen (BROWSER, sonst xdg-open)
      --edit               Einmal-Link zum Bearbeiten, Freigeben und Veröffentlichen

    Läuft kein Knoten, zeigt der Befehl die Seite auf diesem Rechner bis Strg+C.
    Im Knoten einschalten: kreisnetz config set web.enabled true, dann den Knoten
    neu starten. Ihr Webserver erreicht sie auch über den Socket web.socket.

help-topic-environment =
    Umgebung

    KREISNETZ_HOME                 Datenordner
    KREISNETZ_<SECTION>__<KEY>     eine Einstellung, etwa KREISNETZ_LOG__LEVEL
    LC_ALL LC_MESSAGES LANG        Sprache, wenn nicht --lang oder ui.lang
    NO_COLOR TERM COLUMNS LINES    Farbe und Größe des Fensters
    PAGER                          für lange Ausgaben; Vorgabe less -FRX, leer: keiner
    VISUAL EDITOR                  der Editor für „bearbeiten“
    ACCESSIBLE                     1: keine Tabellen, Wörter statt Zeichen
    HTTPS_PROXY                    Proxy, wenn proxy.url auf env steht
    STATE_DIRECTORY XDG_DATA_HOME  wo der Datenordner liegt
    RUNTIME_DIRECTORY              wo die Gruppe des Knotens den Socket zum
                                   Lesen findet; systemd setzt es

    In aufsteigendem Vorrang: Voreinstellung, /etc/kreisnetz, config.toml im
    Datenordner, Umgebung. Mit eigenem Datenordner entfällt /etc.
help-topic-tasks = Aufgaben: wofür ein Kreis Software oder einen Dienst braucht. Bei --task gilt jede der beiden Spalten.

help-topic-exit-codes =
    Code 0 bedeutet Erfolg, auch wenn es nichts zu tun oder keinen Treffer gab. Die
    Bedeutung eines Codes ändert sich nie. Unbekannte Codes gelten als Fehler.

help-topic-formats =
    Formate

    --json liefert ein Dokument: schema, data, as_of, source (node oder store),
    warnings; auch ein Fehler ist ein Dokument. Fehlendes ist null. Zeiten sind
    RFC 3339 in UTC, Geld in Cent, Größen in Bytes. Dateien sind TOML, Einträge
    deterministisches CBOR.

help-topic-accessibility =
    Barrierefreiheit

    ACCESSIBLE=1 oder ui.accessible = true: je Zeile Name und Wert statt Tabellen,
    Wörter statt Zeichen, keine Balken, keine Farbe. Farbe ist nie das einzige
    Zeichen. In einer Pipe trennen Tabulatoren die Spalten.

help-topic-admission =
    Aufnahme

    Durchsucht und weitergegeben werden nur Kataloge von Mitgliedern. Mitglied
    ist, wen die Satzung nennt, sowie jeder Kreis und Partner, für den
    3 Mitgliedskreise aus 2 Ländern bürgen oder mehr als die Hälfte der Kreise, die
    Treuhänder sind. Eine Gemeinde braucht den eigenen Kreis. Nur Kreise bürgen.
    Eine Bürgschaft gilt bis zur Rücknahme, auch wenn der Bürge seinen Knoten
    abschaltet.

    Was Sie tun: kreisnetz verbinden und kreisnetz init ausführen und die dabei
    entworfene E-Mail versenden (buergschaft.txt im Datenordner). Die Mitglieder
    vergleichen am Telefon die Prüfziffern und bürgen für Sie. Sammeln Sie
    fünf Bürgschaften, damit Sie von keiner einzelnen abhängen. Was fehlt, zeigt
    kreisnetz pending. Suchen und nachnutzen können Sie schon vorher.

    Wer zu wenige Bürgen behält, scheidet aus; sein Katalog wird ausgeblendet.
    Mit neuen Bürgschaften erscheint er wieder. Zwei Mitglieder mit demselben
    AGS gelten als umstritten: kreisnetz hilfe disputed.

help-topic-reachability =
    Erreichbarkeit

    Ein Knoten, den niemand anwählen kann, ist volles Mitglied: Er wählt andere an,
    direkt, über den Proxy des Kreises oder in gewöhnlichen HTTPS-Anfragen. Den
    Proxy kennt er aus HTTPS_PROXY oder von Ihnen:

      kreisnetz config set proxy.url http://proxy.intern:3128

    `kreisnetz doctor` sagt, welche Wege offen sind und wer die anderen öffnet.

    Um angewählt zu werden, öffnen Sie tcp/4480. Ist er von außen unter
    einer anderen Adresse erreichbar als im eigenen Netz, etwa hinter einer Firewall,
    dann nennen Sie diese und starten den Knoten neu:

      kreisnetz config set network.external '["/ip4/203.0.113.10/tcp/443"]'

    Den anderen teilt der Knoten das selbst mit: Sobald Sie etwas veröffentlicht
    haben, signiert er Kennung und Adressen im Eintrag „node“ Ihres Katalogs, wann
    immer sie sich ändern, auch nach dem Einspielen einer Sicherung.

    Private Adressen werden nur angewählt, wenn network.private_ranges ihren Bereich
    nennt, und nur veröffentlicht, wenn network.external sie außerdem nennt.

    Kreise, aus deren Netz nur HTTPS hinausführt, erreichen Ihren Knoten über Ihren
    Webserver: network.https_listen, beschrieben in docs/de/handbuch.md.

help-topic-recovery =
    Wiederherstellung

    Der Wiederherstellungsschlüssel auf Ihrem Blatt weist Ihren Kreis aus. Er
    liegt auf keinem Rechner. Mit ihm erzeugt kreisnetz recover neue Schlüssel für
    den Knoten und signiert Ihren Katalog erneut. Frühere Schlüssel gelten danach
    nicht mehr.

    Rechner verloren: Führen Sie auf einem neuen Rechner kreisnetz connect EINLADUNG
    aus, dann kreisnetz recover. Katalog und Dateien kommen von anderen Knoten. Mit
    einer Sicherung tritt kreisnetz backup restore DATEI an die Stelle von connect.
    Ohne Sicherung stellen Sie bei Bedarf Proxy oder private Adressen voran:
      KREISNETZ_PROXY__URL=http://proxy.intern:3128
      KREISNETZ_NETWORK__PRIVATE_RANGES=10.0.0.0/8

    Schlüssel gestohlen: Ist der Rechner noch vertrauenswürdig, halten Sie den
    Knoten an und führen dort kreisnetz recover --stolen aus. Anderswo signierte
    Änderungen werden rückgängig gemacht. Auf einem neuen Rechner geben Sie mit
    --from eine Sicherung von vor dem Diebstahl an oder lassen fremde Einträge mit
    --drop weg.

    Prüfen Sie die Liste von recover: Sie kann Einträge des Diebes enthalten.

    Blatt verloren oder gestohlen: Führen Sie in einem leeren Datenordner
    kreisnetz init --new-identity aus. Übernehmen Sie Ihre Einträge mit
    kreisnetz veröffentlichen --from KREIS, und bitten Sie Ihre Bürgen, für die
    neue statt für die alte Identität zu bürgen.

help-slug = { $slug } (Code { $exit }): { $message }

# Deutscher Name eines vorgeschlagenen Befehls; er muss auch ein Alias des Befehls sein. Befehle für
# die IT behalten ihren englischen Namen aus den Anleitungen.
command-name =
    { $command ->
        [edit] bearbeiten
        [new] neu
        [undo] rückgängig
        [publish] veröffentlichen
        [withdraw] zurückziehen
        [recall] rückruf
        [connect] verbinden
        [sync] abgleichen
        [invite] einladen
        [download] herunterladen
        [list] liste
        [search] suche
        [show] zeige
        [compare] vergleiche
        [paper] vorlage
        [adopt] nachnutzen
        [adoptions] nachnutzungen
        [inbox] posteingang
        [help] hilfe
       *[other] {""}
    }
help-command-new =
    kreisnetz neu ART: legt einen Eintrag im Editor an und veröffentlicht ihn

    ART ist Lösung, Dienst, Nutzung, Bericht, Frage, Hilfsangebot, Förderprogramm
    oder eine publiccode.yml als Ausgangspunkt. DATEI.xlsx legt stattdessen eine
    Arbeitsmappe für Ihre Softwareliste an. Umgeleitet erscheint nur die Vorlage.

      --title WORTE        der Titel
      --task AUFGABE       die Aufgabe; für eine Frage genügen Titel und Aufgabe
      --answer REF         statt ART: beantwortet die Frage eines anderen Kreises
help-command-edit =
    kreisnetz bearbeiten NAME: ändert einen eigenen Eintrag im Editor

    Aufgeführte Dateien werden dem aktuellen Ordner entnommen; fehlen sie dort,
    bleiben sie unverändert. Ein abgelehnter Text bleibt erhalten. Umgeleitet
    erscheint nur der Text. Neue Version: `version` und `release_notes` ändern.
help-command-undo =
    kreisnetz rückgängig: macht die letzte Veröffentlichung rückgängig

    Neue Einträge werden als Irrtum zurückgezogen, geänderte und zurückgezogene
    wiederhergestellt. Andere Kreise können die Angaben bereits gelesen haben.
