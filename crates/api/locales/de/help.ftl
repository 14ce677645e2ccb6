# Die Texte von `kreisnetz hilfe`. Jede Option steht im Text ihres Befehls; ein Test sieht nach.

help-top =
    Aufruf: kreisnetz BEFEHL [Angaben] [Optionen]

    Finden und nachnutzen
      suche, search WORT…          Einträge aller Kreise durchsuchen
      zeige, show EINTRAG          einen Eintrag anzeigen, etwa uelzen/kuubu
      vergleiche, compare · vorlage, paper   gegenüberstellen · für den Kreistag
      nachnutzen, adopt EINTRAG    die Nachnutzung durch Ihren Kreis melden
      adoptions · adopters         Ihre Nachnutzungen · wer einen Eintrag nutzt
      posteingang, inbox · watch   Neues für Ihren Kreis · alle Änderungen
    Veröffentlichen
      entwurf, draft               Entwürfe anlegen, prüfen und auflisten
      publish · withdraw           veröffentlichen · zurückziehen
    Mitglieder und Nachweise
      publisher · charter          Angaben zu einem Kreis · Satzung des Netzes
      pending · vouch · trust      Aufnahmeanträge · bürgen · Prüfziffern
      proof · verify               einen Nachweis erstellen · prüfen
    Für die IT
      init · run · status · doctor · peers · config · backup · recover · migrate
      acknowledge · web · export · import · version · completions · man · help

    Mehr: kreisnetz hilfe BEFEHL, auch zu Fehlern oder zu flags, environment,
    exit-codes, formats, accessibility, admission, reachability, recovery

help-global =
    Optionen jedes Befehls
      --home ORDNER        Datenordner (oder KREISNETZ_HOME)
      --json               ein Dokument auf stdout, auch bei Fehlern
      --jsonl              Ereignisse, eines je Zeile
      --fields a,b.c       nur diese Felder eines Eintrags
      --lang de|en         Sprache der Texte
      -q, --quiet          nur Fehler
      -n, --dry-run        nur eine Vorschau zeigen, nichts ändern
      -y, --yes            Rückfragen bejahen; ersetzt keine fehlende Angabe
      --no-input           nichts fragen
      --timeout 30s        für eine Antwort des Knotens; 0: keine Grenze
      --color auto|always|never

help-command-init =
    kreisnetz init: legt Identität, Schlüssel, config.toml und erste Entwürfe an

    Fehlende Angaben werden abgefragt. Ein zweiter Aufruf ändert nichts.

      --county X           Name, Kurzname oder AGS des Kreises; AGS der Gemeinde
      --name NAME          Name der Gemeinde
      --partner NAME       ein Verband, ein Unternehmen: kein Kreis, kein AGS
      --contact MAIL       Funktionspostfach, nie das einer Person
      --sheet DATEI        das Wiederherstellungsblatt speichern, statt es zu zeigen;
                           mit der Endung .html zum Drucken. Nicht im Datenordner
      --root-keys 2/3      drei Blätter, von denen zwei benötigt werden
      --network DATEI      die Satzung; sonst /etc/kreisnetz/charter.cbor
      --proxy ADRESSE      der Proxy auf dem Weg ins Internet, none für keinen

help-command-run =
    kreisnetz run: startet den Knoten im Vordergrund

    Das Protokoll geht nach stderr. SIGTERM und SIGINT beenden ihn geordnet, Code 0.

      -v, --verbose        Protokollstufe debug; -vv: trace, auch für Bibliotheken

help-command-status =
    kreisnetz status: zeigt, ob der Knoten betriebsbereit ist

    Codes: 0 bereit, 3 eingeschränkt, 1 nicht bereit, 12 startet oder hält an,
    11 läuft nicht (dann wird der gespeicherte Stand angezeigt).

      --wait               warten, bis der Knoten bereit ist
      --format nagios      eine Zeile und die Codes 0 bis 3 eines Nagios-Plugins
      --format checkmk     eine Zeile eines lokalen Checks für Checkmk, immer mit
                           Code 0: Der Agent verwirft die Ausgabe eines Checks,
                           der mit einem anderen endet

help-command-doctor =
    kreisnetz doctor [ADRESSE|DATEI…]: welche Wege aus dem Netz des Kreises führen

    Prüft Proxy, Namensauflösung, TCP, UDP und HTTPS, das Zertifikat, große
    Anfragen, späte Antworten und die Uhr, dazu die Prüfungen von `status`. Jeder
    Satz ist so geschrieben, dass Sie ihn an das Rechenzentrum weiterleiten können.
    Ein offener Weg genügt.

    ADRESSE ist https://kreisnetz.landkreis-x.de oder 203.0.113.10:4480, DATEI eine
    Satzung; sonst werden die Adressen geprüft, die der Knoten kennt.

      --pre                vor `init`: nur die Wege, ohne einen Knoten
      --report [DATEI]     schreibt einen Bericht für den Support:
                           Version, Prüfungen, Einstellungen, Protokoll; ohne
                           Schlüssel, Kennwörter und interne Adressen

    Codes: 0 alles in Ordnung, 3 Warnungen, 1 Fehler.

help-command-publish =
    kreisnetz veröffentlichen [NAME…]: signiert und veröffentlicht Ihre Entwürfe

      --expect NR          nur, wenn der Katalog bei NR oder EPOCHE.NR steht
      --wait N             warten, bis N andere Knoten den Stand haben
      --confirm            bestätigen, dass Ihre Einträge noch zutreffen
      --from KREIS         die Einträge eines Rechtsvorgängers oder Ihrer früheren
                           Identität übernehmen, mit Dateien und Entwürfen

    Ohne NAME bleibt, was `nachnutzen` oder `zurückziehen` seither geändert haben.

help-command-withdraw =
    kreisnetz zurückziehen NAME: zieht einen Eintrag zurück

    Ein Vermerk mit Grund bleibt sichtbar. Der Grund lässt sich nachträglich in
    Rückruf, rechtlich oder Personenbezug ändern.

      --reason GRUND       Irrtum, ersetzt, rechtlich, Rückruf, Personenbezug
                           oder Zusammenlegung
      --source QUELLE      statt NAME: beendet die Spiegelung dieser Quelle, zieht
                           alle ihre Einträge zurück und löscht deren Entwürfe
      --expect NR          nur, wenn der Katalog bei NR oder EPOCHE.NR steht

help-command-acknowledge =
    kreisnetz acknowledge: bestätigt Stände, die dieser Rechner nicht signiert hat

    `status` meldet solche Stände, bis Sie sie bestätigen. Sie sind harmlos, wenn
    dieser Rechner zurückgesetzt oder kopiert wurde. Andernfalls ist der
    Signierschlüssel gestohlen: Führen Sie dann `kreisnetz recover` aus.
    Beim Zusammenführen verdrängte Einträge liegen als Entwürfe in conflicts/.

help-command-draft =
    kreisnetz entwurf: eine TOML-Datei je Eintrag, unter drafts/ im Datenordner

      liste, list          alle Entwürfe, und ob sie veröffentlicht sind
      neu, new ART NAME    einen Entwurf anlegen: Dienst, Baustein, Hilfegesuch …
        --title "TEXT"     der Titel; beim Hilfegesuch: was Sie suchen
        --topic FELD       das Handlungsfeld, etwa Ehrenamt oder Verkehr
      prüfen, lint [PFAD]  Entwürfe prüfen; nennt Fehler mit Datei und Zeile
      import DATEI         eine publiccode.yml (oder - für Standardeingabe)
      import ORDNER --source QUELLE
                           spiegelt alle publiccode.yml eines Ordners oder
                           Archivs (tar, tar.gz, zip), etwa aus openCode;
                           mit derselben QUELLE wird der Stand aktualisiert
      übernehmen, take NAME
                           macht einen Vorschlag aus dem Formular zum Entwurf;
                           mit --dry-run wird er nur gezeigt
        --as NAME          unter einem anderen Namen
      verwerfen, discard NAME
                           löscht einen Vorschlag; „liste“ nennt alle offenen

help-command-search =
    kreisnetz suche WORT…: findet Einträge, mit deutschen und englischen Wortformen

      -o liste.xlsx        für Excel und LibreOffice, auch als .csv
      --kind ART           Baustein, Dienst … oder asset, service
      --topic FELD         Handlungsfeld: "Energie und Klima" oder energy-climate
      --land LAND          Niedersachsen, NI oder 03
      --licence LIZENZ     SPDX-Kennung, oder copyleft, permissive, open-data …
      --publisher KREIS    nur von diesem Kreis
      --adopted-by KREIS   von diesem Kreis nachgenutzt
      --min-adopters N     von mindestens N Kreisen genutzt, bestätigt
      --where FACETTE=WERT auch mehrmals: state, type, operating_model, privacy,
                           standard, rural_type, level, funding, evidence, lang,
                           year, audience, actor_type … (alle: --json)
      --has files,cost,evaluation
      --since 1y           geändert seit: 1y, "3 Monate" oder 01.03.2026
      --all                auch abgelaufene Angebote, Gesuche und Aufrufe
      --sort relevance|fresh|adopters|similar   similar: von Kreisen wie Ihrem genutzt
      --limit 20           Zeilen; --offset 0: davor ausgelassene
      --fail-empty         Code 4, wenn nichts gefunden wurde

    Filter nehmen mehrere Werte mit Kommas. Kein Treffer ist Code 0.

    Eigene Synonyme stehen in synonyms.txt im Datenordner, eine Gruppe je Zeile:
    Rufbus, Bürgerbus. Sie gelten ab dem nächsten Start des Knotens.

help-command-show =
    kreisnetz zeige EINTRAG: ein Eintrag, etwa uelzen/kuubu oder kuubu@2.1.0

    Auf einem Bildschirm: wer ihn nutzt, was er Ihren Kreis kosten würde, ob er
    sich bewährt hat und wen Sie fragen können.

      --all                alles, auch Verlauf und Kosten in jedem Kreis
      --files              seine Dateien mit SHA-256
      --versions           seine Versionen
      --diff               was sich seit der nachgenutzten Version geändert hat
      --file PFAD -o DATEI eine Datei davon holen und prüfen, ohne Nachnutzung

help-command-proof =
    kreisnetz proof EINTRAG: erstellt einen offline prüfbaren Nachweis

    Die Datei enthält den Eintrag, seinen Weg zum signierten Katalog, die
    Schlüssel und die Bestätigungen anderer Kreise, denen dieser Katalog vorlag.
    Auch für einen Namen, der nicht geführt wird oder zurückgezogen ist, gibt es
    einen Nachweis. Eine vorhandene Datei wird nur mit --yes ersetzt.

      -o, --output DATEI   wohin; ohne Angabe NAME.proof

help-command-verify =
    kreisnetz verify DATEI…: prüft Nachweise, ohne Knoten, Datenordner und Netz

    Gibt es hier einen Knoten, werden inzwischen ersetzte Schlüssel gemeldet.
    Codes: 0 alle gültig, 20 ungültig, 22 zwei Kataloge mit derselben Nummer,
    3 nur ein Teil der Dateien gültig.

      --digits "4821 …"    die 32 Prüfziffern, die der Kreis am Telefon nannte;
                           ohne sie werden sie zum Vergleichen gezeigt

help-command-adopt =
    kreisnetz nachnutzen EINTRAG: meldet die Nachnutzung durch Ihren Kreis

    Ohne --stage bekunden Sie zunächst nur Interesse. Ein erneuter Aufruf ändert
    nur die genannten Angaben und bestätigt den laufenden Betrieb. Eine ältere
    Version geben Sie so an: uelzen/kuubu@2.0.0

      --stage STUFE        Interesse, Abstimmung, vereinbart, Einführung, Betrieb
                           oder beendet
      --operating-model M  Eigenbetrieb, "kommunaler IT-Dienstleister", SaaS, EfA,
                           "beim anbietenden Kreis" oder "kein Betrieb nötig"
      --ended-reason GRUND Kosten, Technik, Personal, ersetzt, Förderende …
      --note TEXT          öffentliche Bemerkung
      --cost-once BETRAG   einmalige Kosten in Euro, etwa 3.500,00
      --cost-year BETRAG   jährliche Kosten
      --effort-days N      aufgewendete Personentage
      --to ORDNER          die Dateien dort speichern, mit SHA256SUMS
      --update             zur aktuellen Version wechseln
      --despite-recall     trotz eines Rückrufs durch den Anbieter
      --no-files           die Dateien nicht laden

help-command-compare =
    kreisnetz vergleiche EINTRAG EINTRAG…: 2 bis 6 Einträge nebeneinander

    Kreise mit Kreisen, Bausteine und Dienste miteinander. Kosten im Jahr gelten
    für den eigenen Kreis, soweit der Eintrag sie nennt.

      --all                alle Zeilen, auch wenn sie nicht ins Fenster passen
      --only-diff          nur Zeilen, die sich unterscheiden
      -o vergleich.xlsx    für Excel und LibreOffice, auch als .csv
      --csv                nach stdout mit Kommas (RFC 4180), für Programme

help-command-inbox =
    kreisnetz posteingang: Neuigkeiten, die Ihren Kreis betreffen

    Rückrufe, neue Versionen und das Ende der Wartung dessen, was Sie nachnutzen,
    fällige Bestätigungen, Nachnutzer, Evaluationen und Rückmeldungen zu Ihren
    Einträgen. Ein Rückruf bleibt stehen, bis die Nachnutzung beendet ist.

      inbox list           ungelesene Nachrichten
      inbox read ID        diese als gelesen markieren
      inbox clear          alle als gelesen markieren

help-command-watch =
    kreisnetz beobachten: zeigt laufend Änderungen an Einträgen; Ende mit Strg+C

      --ref EINTRAG        nur dieser Eintrag und was sich auf ihn bezieht
      --publisher KREIS    nur dieser Kreis
      --kind ART           nur Einträge dieser Art
      --mine               nur was eigene Einträge und Nachnutzungen angeht
      --since NR           ab dieser Änderung in der Liste des Knotens
      --count N            nach so vielen aufhören

help-command-adoptions =
    kreisnetz nachnutzungen: was Ihr Kreis nachnutzt

      -o liste.xlsx        für Excel und LibreOffice, auch als .csv
      --newer              nur, wo es eine neuere Version gibt
      --stage STUFE        nur auf dieser Stufe

help-command-adopters =
    kreisnetz nachnutzer EINTRAG: wer ihn nutzt, und auf welcher Stufe

      -o liste.xlsx        für Excel und LibreOffice, auch als .csv
      --all                auch, wer es beendet hat

help-command-publisher =
    kreisnetz anbieter zeigen KREIS: Identität, Katalogstände, Auffälligkeiten

    KREIS ist ein Kürzel, ein AGS, ein Name oder eine Id; self ist der eigene.
    Zwei Stände mit derselben Nummer: GET /v1/publishers/KREIS/conflict.
    Auf Englisch heißt der Befehl publisher show.

help-command-peers =
    kreisnetz peers: Verbindungen zu anderen Knoten

      peers list           alle
      peers dial ADRESSE   mit einer Adresse verbinden

help-command-config =
    kreisnetz config: Einstellungen; config/node.toml erklärt jede

      config show          alle; --origin: jeweils mit Datei und Zeile
      config get NAME      ein Wert
      config set NAME WERT einen Wert ändern; --system: für den ganzen Rechner
      config check         alle Einstellungen prüfen
      config schema        JSON-Schema der Datei
      config path          die Datei dieses Ordners

help-command-version =
    kreisnetz version: Version von Programm und Formaten

help-command-completions =
    kreisnetz completions SHELL: Befehlsvervollständigung für bash, zsh oder fish

help-command-help =
    kreisnetz hilfe [THEMA]: Hilfe zu einem Befehl, Thema oder Fehler

help-topic-environment =
    Umgebung

    KREISNETZ_HOME                 Datenordner
    KREISNETZ_<SECTION>__<KEY>     eine Einstellung, etwa KREISNETZ_SEARCH__LIMIT
    LC_ALL LC_MESSAGES LANG        Sprache, wenn nicht --lang oder ui.lang
    NO_COLOR TERM COLUMNS LINES    Farbe und Größe des Fensters
    ACCESSIBLE                     1: keine Tabellen, Wörter statt Zeichen
    HTTPS_PROXY                    Weg nach außen, wo proxy.url env ist
    STATE_DIRECTORY XDG_DATA_HOME  wo der Datenordner liegt
    RUNTIME_DIRECTORY              wo die Gruppe des Knotens den Socket zum
                                   Lesen findet; systemd setzt es

    In aufsteigendem Vorrang: Voreinstellung, /etc/kreisnetz, config.toml im
    Datenordner, Umgebung. Mit eigenem Datenordner entfällt /etc.

help-topic-exit-codes =
    Codes. 0: erledigt, auch nichts zu tun und kein Treffer. Ein Code ändert seine
    Bedeutung nie; ein unbekannter heißt Fehler.

help-topic-formats =
    Formate

    --json liefert ein Dokument: schema, data, as_of, source (node oder store),
    warnings; auch ein Fehler ist ein Dokument. --jsonl liefert Ereignisse; die
    letzte Zeile ist summary oder error. Fehlendes ist null. Zeiten sind RFC 3339
    in UTC, Geld in Cent, Größen in Bytes. Entwürfe sind TOML, Einträge
    deterministisches CBOR.

help-topic-accessibility =
    Barrierefreiheit

    ACCESSIBLE=1 oder ui.accessible = true: je Zeile Name und Wert statt Tabellen,
    Wörter statt Zeichen, keine Balken, keine Farbe. Farbe ist nie das einzige
    Zeichen. In einer Pipe trennen Tabulatoren die Spalten.

help-topic-admission =
    Aufnahme

    Durchsucht und weitergegeben werden nur Kataloge von Mitgliedern. Mitglied
    sind die heutigen und früheren Treuhänder der Satzung sowie jeder Kreis und
    Partner, für den 3 Mitgliedskreise aus 2 Ländern bürgen. Eine Gemeinde
    braucht den eigenen Kreis. Nur Kreise bürgen. Eine Bürgschaft gilt bis zur
    Rücknahme, auch wenn der Bürge seinen Knoten abschaltet.

    Was Sie tun: den Knoten starten, veröffentlichen und Kreise bitten, am
    Telefon die Prüfziffern zu vergleichen und für Sie zu bürgen. Sammeln Sie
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

    Um angewählt zu werden, öffnen Sie udp/4480 und tcp/4480. Ist er von außen unter
    einer anderen Adresse erreichbar als im eigenen Netz, etwa hinter einer Firewall,
    dann nennen Sie diese und starten den Knoten neu:

      kreisnetz config set network.external '["/ip4/203.0.113.10/tcp/443"]'

    Den anderen teilt der Knoten das selbst mit: Sobald Sie etwas veröffentlicht
    haben, signiert er Kennung und Adressen im Eintrag „node“ Ihres Katalogs, wann
    immer sie sich ändern, auch nach dem Einspielen einer Sicherung. Mit
    network.publish_addresses = false signiert er nichts von selbst; dann gilt, was
    im Entwurf „node“ steht.

    Private Adressen werden nur angewählt, wenn network.private_ranges ihren Bereich
    nennt, und nur veröffentlicht, wenn network.external sie außerdem nennt.

    Kreise, aus deren Netz nur HTTPS hinausführt, erreichen Ihren Knoten über Ihren
    Webserver: network.https_listen, beschrieben in docs/operating.md.

help-slug = { $slug } (Code { $exit }): { $message }
