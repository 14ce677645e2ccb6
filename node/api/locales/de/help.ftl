### Texts of `kreisnetz help`. Tests parse the examples, and check that each flag is listed.

help-check = { $check }: eine Prüfung von `<cmd>{ $kreisnetz } status</cmd>`
help-check-address_stale = Der Knoten veröffentlicht die Adressen aus network.external, doch Mitglieder haben dort nichts oder einen anderen Knoten erreicht. Die Einstellung kann aus einer Sicherung oder vom bisherigen Rechner stammen. Der Knoten fragt alle zwei Minuten erneut. Mit einem Hostnamen statt einer IP-Adresse genügt bei einem Umzug eine Änderung im DNS. Außerdem ruft der Knoten stündlich seine eigene HTTPS-Adresse ab. Ist das aus Ihrem Netz heraus nicht möglich, endet die Warnung, sobald ein Mitglied die Adresse erreicht.
help-check-address_untested = Die HTTPS-Adresse aus network.external hat seit dem Start des Knotens noch nicht geantwortet. Zwei Minuten nach dem Start ruft der Knoten sie ab. Schlägt das fehl und kommt auch kein Mitglied durch, warnt er mit address_stale.
help-check-backup_old = Im Ordner backup.dir soll eine Sicherung liegen, die nicht älter als eine Woche ist. Vorschläge und Einstellungen lassen sich nicht aus dem Netz wiederherstellen.
help-check-behind = Diese Herausgeber haben nachweislich einen neueren Katalog signiert, der hier noch nicht gespeichert ist. Der bisherige Stand bleibt in Gebrauch. Nach vielen Änderungen in kurzer Folge kann das bis zu einer Minute dauern. Meldet `status` zugleich, dass Datenträger oder Bestand voll sind, liegt es daran. Von Änderungen, die ihn nie erreicht haben, weiß der Knoten nichts; ob er verbunden ist, zeigt `<cmd>{ $kreisnetz } peers</cmd>`.
help-check-charter_rival = Zwei Fassungen der Satzung folgen auf dieselbe, und beide haben eine Mehrheit. Jeder Knoten behält die, die er zuerst erhalten hat, und übernimmt nichts aus der anderen. Klären Sie mit den Treuhändern anhand der Prüfziffern, welche gilt. Wer der anderen folgt, führt <cmd>{ $kreisnetz } verbinden</cmd> mit der Einladung eines Kreises aus, der der richtigen folgt. Die Warnung endet, sobald kein verbundenes Mitglied mehr einer anderen Satzung folgt.
help-check-clock_off = Der Knoten arbeitet weiter, aber seine Veröffentlichungen tragen ein falsches Datum und der Kreis kann bei anderen als inaktiv gelten.
help-check-copies_full = Der Knoten soll mehr Dateien für andere verwahren, als `assets.total` erlaubt. Er behält diejenigen, für die er an erster Stelle zuständig ist. Ihre eigenen und die nachgenutzten Dateien sind nicht betroffen.
help-check-copies_refused = Andere volle Knoten verlassen sich darauf, dass dieser die Dateien aufbewahrt. Fehlt auch dort der Platz und nimmt der Herausgeber keine Verbindungen an, kann niemand sie abrufen.
help-check-disk_full = { help-slug-disk_full }
help-check-disk_low = Der Knoten warnt, wenn weniger als 2 GiB frei sind oder assets.free_min unterschritten ist. Wird der Platz knapper, holt er zunächst keine Kopien fremder Dateien mehr und lehnt dann Kataloge von Nichtmitgliedern ab. Änderungen von Mitgliedern, etwa Rückrufe, nimmt er an, bis noch 16 MiB frei sind. Auch danach können Sie zurückrufen, zurückziehen und Einträge ohne Dateien veröffentlichen. Kopien löscht er erst, wenn Sie assets.total senken. Sobald wieder Platz ist, holt der Knoten das Fehlende von selbst nach.
help-check-disputed = Zwei Mitglieder haben denselben AGS: nach einem Wechsel der Identität oder weil sich jemand als der Kreis ausgibt. Beide sind überall als umstritten gekennzeichnet. Beenden können das nur die Treuhänder: Sie rufen den Kreis an und sperren die alte oder falsche Identität in der Satzung. Vor der Sperre seiner alten Identität übernimmt der Kreis deren Einträge. Bis zur Sperre erreichen seine Rückrufe niemanden, der die Dateien der alten Identität hat.
help-check-entry_blocked = Eine Mehrheit der Treuhänder hat diese Einträge gesperrt; die anderen Knoten haben sie gelöscht. Ihr Knoten und seine Sicherungen bewahren sie verborgen auf, und sie erscheinen wieder, wenn die Treuhänder die Sperre aufheben. Fragen Sie einen Treuhänder nach dem Grund. Ist die Sperre berechtigt, ziehen Sie die Einträge zurück; damit sind sie auch hier gelöscht.
help-check-erasure_overdue = Um gelöschte Einträge zu vernichten, kopiert der Knoten seine Datenbank in eine neue Datei. Das ist fehlgeschlagen, meist aus Platzmangel. Der Grund steht im Protokoll unter erasure_overdue.
help-check-files_damaged = Der Knoten liest alle Dateien einmal in vier Wochen und holt beschädigte Stücke von anderen Knoten. Hat sie niemand, hilft eine Sicherung. Fehlt auch die, veröffentlichen Sie eine neue Version Ihres Eintrags, oder aktualisieren oder beenden Sie die Nachnutzung.
help-check-files_lost = Ein laufender Knoten arbeitet mit Dateien weiter, die inzwischen gelöscht oder ausgetauscht wurden; sein nächster Start fände sie nicht mehr. Legen Sie sie zurück und starten Sie den Knoten neu.
help-check-files_to_delete = Der Herausgeber hat den Eintrag wegen personenbezogener Daten oder aus rechtlichen Gründen zurückgezogen, oder die Treuhänder haben ihn gesperrt. Der Knoten gibt die Dateien nicht mehr heraus. Gelöscht werden sie erst, wenn Sie die Nachnutzung beenden. Löschen Sie auch Kopien, die Sie selbst gespeichert haben. Wurde dem Herausgeber der Schlüssel entwendet, warten Sie ab: Mit dem Eintrag sind auch die Dateien wieder verfügbar. Bis dahin kann die IT die nachgenutzte Kopie mit `<cmd>{ $kreisnetz } herunterladen EINTRAG --despite-recall</cmd>` speichern. Nach dem Ende einer Sperre ist nur die aktuelle Version wieder verfügbar; zu ihr wechseln Sie mit `<cmd>{ $kreisnetz } nachnutzen EINTRAG --update</cmd>`.
help-check-foreign_head = Ein anderer Rechner hat mit dem Schlüssel dieses Kreises signiert: ein zurückgesetzter Snapshot, eine Kopie oder ein Dieb. Der Knoten führt beide Kataloge zusammen und sichert unterlegene Einträge unter conflicts/. `<cmd>{ $kreisnetz } status</cmd>` nennt die Änderungen. Nach einem Diebstahl hilft `<cmd>{ $kreisnetz } recover --stolen</cmd>`, aber nie auf einem Rechner, in den eingebrochen wurde. Andernfalls genügt `<cmd>{ $kreisnetz } acknowledge</cmd>`.
help-check-index_rebuilding = Der Suchindex entsteht aus den gespeicherten Katalogen und wird neu aufgebaut, wenn er beschädigt ist oder sich seine Form geändert hat. Verloren geht dabei nichts.
help-check-key_missing = { help-slug-key_missing }
help-check-lag = Alle paar Minuten gleicht der Knoten seine Kataloge mit anderen ab. Gelingt das einen Tag lang nicht, kann ihm fehlen, was andere veröffentlicht haben.
help-check-local_releases_damaged = Der Knoten hat die beschädigte Datei beiseitegelegt. Bei Ihren Nachnutzungen löst nun jeder Rückruf eine Warnung aus; was nur heruntergeladen wurde, ist nicht mehr bekannt. Eine Sicherung ist ein tar-Archiv und enthält local-releases.cbor.
help-check-mail = Der Knoten konnte eine E-Mail nicht zustellen. Sie bleibt in mail.json im Datenordner, auch über einen Neustart hinweg, und der Knoten versucht es weiter; nach `<cmd>sudo systemctl restart { $service_unit }</cmd>` sofort. `<cmd>{ $kreisnetz } doctor</cmd>` sendet eine Testnachricht. Für Postfix oder Exim auf diesem Rechner setzen Sie mail.relay auf localhost:25 und mail.tls auf false. Um wartende Nachrichten zu verwerfen, halten Sie den Knoten an und löschen mail.json.
help-check-memory_short = Der Knoten belegt mehr als 256 MiB, die Hälfte dessen, was dem Dienst zusteht. Mitglieder können sich weiterhin verbinden. Die Sperre eines Herausgebers gibt den Speicher seines Katalogs wieder frei.
help-check-moved = { help-slug-moved }
help-check-no_copy = Dieser Knoten soll die Dateien aufbewahren, aber die angefragten Knoten haben sie nicht. Er behält die unversehrten Stücke und fragt weiter nach dem Rest.
help-check-no_keeper = Jedes Mitglied mit erreichbarem Knoten bewahrt eine Kopie Ihrer Dateien auf, soweit sein Platz reicht. Nach dem Veröffentlichen und danach täglich lässt sich Ihr Knoten von einigen ein zufälliges Stück schicken. Das ist bei keinem gelungen. Die Dateien sind deshalb nur bei Ihnen abrufbar, und nur solange Ihr Knoten läuft und erreichbar ist.
help-check-no_mail = Ihr Kreis hat den Eintrag eines anderen Herausgebers gespeichert oder nutzt ihn nach, und der Knoten kann keine E-Mails versenden. Ein Rückruf fiele erst beim Blick in den Posteingang auf. Tragen Sie unter mail.relay Ihren Mailserver ein. Wertet Ihre Überwachung `status` aus, können Sie stattdessen „none“ eintragen. Starten Sie den Knoten danach neu.
help-check-no_peers = Der Knoten hat seit zwei Minuten keine Verbindung zum Knoten eines anderen Mitglieds; Gäste zählen nicht. Sie können in den gespeicherten Katalogen suchen; Ihre Veröffentlichungen werden später übertragen. Abhilfe: <cmd>kreisnetz hilfe reachability</cmd>
help-check-not_admitted = { help-slug-not_admitted }
help-check-part_failed = Einen ausgefallenen Teil startet der Knoten binnen einer Minute selbst neu. Nur wenn die Meldung bleibt, ist etwas zu tun; das Protokoll nennt den Grund.
help-check-pictures = Für die Webseiten legt der Knoten Kopien der Logos und Bildschirmfotos im Ordner blobs/pictures ab. Das Schreiben oder Löschen ist dort fehlgeschlagen. Fehlerhafte oder nicht erreichbare Bilder anderer Mitglieder lösen diese Meldung nicht aus.
help-check-proposal_damaged = Jeder Vorschlag aus dem Browser ist eine Datei im Ordner proposals/waiting. Eine davon ist beschädigt oder für den Knoten nicht lesbar. Die übrigen Vorschläge sind nicht betroffen.
help-check-provider_behind = Der Herausgeber hat einen neueren Katalog signiert, den noch kein Knoten geliefert hat. `<cmd>{ $kreisnetz } peers</cmd>` zeigt, wer verbunden ist.
help-check-recalled = { help-slug-recalled }
help-check-settings_changed = Der Knoten liest seine Einstellungen nur beim Start; eine Änderung erfordert daher einen Neustart. Führen Sie vorher `<cmd>{ $kreisnetz } config check</cmd>` aus, denn mit ungültigen Einstellungen startet der Knoten nicht.
help-check-silent = Der Knoten signiert seinen Katalog jede Woche als Lebenszeichen. Das gelingt nicht, solange er ausgeschaltet ist oder niemanden erreicht.
help-check-site_outdated = Eine exportierte Website ändert sich nicht von selbst. Exportieren Sie sie erneut, und achten Sie darauf, dass beim Hochladen auch Dateien gelöscht werden, wie mit `rsync --delete`. Haben Sie die Website abgeschaltet, beendet `export site ORDNER --forget` die Warnung.
help-check-slots_full = Der Knoten hat 504 Plätze für Mitglieder. Mitglieder ohne Platz wechseln sich ab und erhalten Neuigkeiten und Rückrufe unter Umständen Minuten später. Die Warnung endet eine Stunde nach der letzten Abweisung.
help-check-stopped = Der Knoten läuft nicht. Sie können in den gespeicherten Katalogen suchen; Daten werden erst nach dem Start wieder ausgetauscht. Wenn Sie künftig ohne Server arbeiten, löschen Sie im Datenordner die Datei run/service.
help-check-store_full = Ein Knoten fasst 120.000 Einträge oder 256 MiB. Darüber hinaus nimmt er keine neuen Herausgeber auf und keinen Katalog, der auf einmal um mehr als 64 KiB wächst. Rückrufe und Bürgschaften kommen weiterhin an.
help-check-support_ending = Ein Eintrag, den Ihr Kreis nachnutzt, wurde gesperrt oder eingestellt, seine Wartung endet innerhalb von 180 Tagen oder ist beendet, oder sein Herausgeber ist seit 30 Tagen inaktiv oder kein Mitglied mehr. `<cmd>{ $kreisnetz } posteingang</cmd>` nennt die Postfächer der weiteren Nachnutzer, damit Sie sich abstimmen können. Die Warnung endet mit `<cmd>{ $kreisnetz } inbox read ID</cmd>`; `<cmd>{ $kreisnetz } adoptions</cmd>` zeigt die Nachricht weiterhin.
help-check-upgrade_needed = Mitglieder verwenden ein Format, das diese Version nicht kennt. Betroffene Einträge fehlen in der Suche; betroffene Kataloge und die Satzung bleiben auf dem letzten lesbaren Stand. Nach dem Aktualisieren holt der Knoten alles von selbst nach. Gibt es keine neuere Version, ist die Software eines Mitglieds fehlerhaft.

help-command-acknowledge =
    <cmd>kreisnetz acknowledge</cmd>: bestätigt Stände, die dieser Rechner nicht signiert hat

    `status` meldet solche Stände, bis Sie sie bestätigen. Sie sind harmlos, wenn
    dieser Rechner zurückgesetzt oder kopiert wurde. Andernfalls ist der
    Signierschlüssel gestohlen: Führen Sie dann `<cmd>{ $kreisnetz } recover</cmd>` aus.
    Beim Zusammenführen verdrängte Einträge liegen als Dateien in conflicts/.
help-command-adopt =
    <cmd>kreisnetz nachnutzen EINTRAG</cmd>: meldet die Nutzung durch Ihren Kreis

    Ohne --stage bekunden Sie zunächst nur Interesse. Ein erneuter Aufruf ändert
    nur die genannten Angaben. Eine ältere Version geben Sie so an:
    uelzen/heidehelfer@2.0.0
    Ihre Kosten gehen nur bei Einführung und Betrieb in den Preisvergleich ein.

    Ein Dokument gilt ohne --stage als in Betrieb. Ein gekauftes Produkt ohne
    Eintrag beschreiben Sie als Dienst: <cmd>{ $kreisnetz } neu Dienst</cmd>

      --task AUFGABE       wofür Sie es nutzen; alle nennt: <cmd>kreisnetz hilfe aufgaben</cmd>
      --summary TEXT       was es bei Ihnen leistet, in einem Satz
      --provider NAME      Dienstleister, der es betreibt oder liefert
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
      -o, --to ORDNER      die Dateien in diesem neuen Ordner speichern
      --update             die angebotene Version als eingesetzt vermerken
      --despite-recall     trotz eines Rückrufs durch den Herausgeber
      --no-files           die Dateien nicht laden
help-command-adoptions =
    <cmd>kreisnetz nachnutzungen</cmd>: was Ihr Kreis nachnutzt

      --newer              nur solche mit einer neueren Version
      --stage STUFE        nur auf dieser Stufe
help-command-backup =
    <cmd>kreisnetz backup</cmd>: sichert Katalog, Identität, Einstellungen und Vorschläge

    Eine Sicherung ist eine tar-Datei. Schlüssel enthält sie nicht.

      backup list [ORDNER]     die Sicherungen auflisten
      backup create [ORDNER]   eine schreiben; der Knoten darf laufen
      backup verify [DATEI]    eine prüfen
      backup restore DATEI     eine zurückspielen

    Einzelheiten zu jedem, etwa: <cmd>kreisnetz hilfe backup restore</cmd>
help-command-charter =
    <cmd>kreisnetz satzung</cmd>: Treuhänder und Sperren des Netzes

      charter show [DATEI]       zeigt die geltende Satzung oder die einer Datei
      charter propose -o DATEI   entwirft die nächste Fassung
      charter sign DATEI         zeigt die Änderungen und unterzeichnet sie
      charter take DATEI         setzt sie in Kraft; die Knoten geben sie weiter

    Mehr als die Hälfte der Treuhänder unterzeichnet. Einzelheiten zu jedem Schritt,
    etwa: <cmd>kreisnetz hilfe charter propose</cmd>
help-command-compare =
    <cmd>kreisnetz vergleiche EINTRAG EINTRAG…</cmd>: 2 bis 6 Einträge nebeneinander

    Vergleichen lassen sich Kreise oder Einträge. Die jährlichen Kosten
    gelten für Ihren Kreis, soweit der Eintrag sie nennt.

      --all                alle Zeilen, auch wenn sie nicht ins Fenster passen
      --only-diff          nur Zeilen, die sich unterscheiden
help-command-completions =
    <cmd>kreisnetz completions SHELL</cmd>: Befehlsvervollständigung für bash, zsh oder fish

    Ergänzt Befehle, Optionen, Einträge, Kreise, Handlungsfelder und Arten. Das Paket
    richtet sie ein. Sonst tragen Sie in die Einstellungen Ihrer Shell ein:

      bash, zsh            source <(<cmd>kreisnetz completions SHELL</cmd>)
      fish                 <cmd>kreisnetz completions fish | source</cmd>
help-command-config =
    <cmd>kreisnetz config</cmd>: Einstellungen; config/node.toml erklärt jede

      config show            alle anzeigen
      config get NAME        einen Wert ausgeben
      config set NAME WERT   einen Wert ändern
      config unset NAME      einen Wert entfernen
      config check           alle Einstellungen prüfen

    Einzelheiten zu jedem, etwa: <cmd>kreisnetz hilfe config set</cmd>
help-command-connect =
    <cmd>kreisnetz verbinden EINLADUNG</cmd>: ruft alle Kataloge zum Suchen und Lesen ab

    Prüft und speichert die Satzung und alle Kataloge. Sie brauchen dafür weder
    Identität noch Schlüssel oder Server. HTTPS_PROXY wird beachtet. Statt einer
    Einladung können Sie die Adresse der öffentlichen Seite eines Mitglieds,
    auch einer exportierten, oder eine Bündeldatei angeben. --dry-run prüft nur
    die Satzung.

    Sind Sie schon verbunden, ergänzt eine neue Einladung die Adressen. Führt sie
    zu einer anderen Satzung, werden Sie gefragt; Identität und Einträge bleiben.
    „abgleichen“ aktualisiert die Daten; zum Veröffentlichen dient „init“.
help-command-doctor =
    <cmd>kreisnetz doctor [EINLADUNG|ADRESSE|DATEI…]</cmd>: untersucht Verbindungsprobleme

    Prüft Proxy, Namensauflösung, TCP und HTTPS, das Zertifikat, große
    Anfragen, späte Antworten und die Uhr, dazu die Prüfungen von `status`. Das
    Ergebnis können Sie an Ihr Rechenzentrum weiterleiten. Es genügt, wenn eine
    Verbindungsart funktioniert. Ist mail.relay gesetzt, wird eine Testnachricht
    gesendet, außer mit ADRESSE, DATEI oder --pre.

    ADRESSE ist https://kreisnetz.landkreis-x.de oder 203.0.113.10:4480, DATEI eine
    Satzung; sonst werden die Adressen geprüft, die der Knoten kennt.

      --pre                nur die Verbindungen prüfen, auch schon vor `init`
      --proxy ADRESSE      mit --pre: diesen Proxy probieren, ohne ihn zu speichern
      --report [DATEI]     schreibt einen Bericht für den Support:
                           Version, Prüfungen, Einstellungen, Protokoll; ohne
                           Schlüssel, Kennwörter und interne Adressen

    Codes: 0 alles in Ordnung, 3 Warnungen, 1 Fehler.
help-command-download =
    <cmd>kreisnetz herunterladen EINTRAG</cmd>: speichert die geprüften Dateien eines Eintrags

    Veröffentlicht nichts und braucht keine Identität. Jede Version kommt ganz oder
    gar nicht in einen eigenen Ordner. Nach einem Abbruch einfach erneut aufrufen.
    Eine andere als die angebotene Version: EINTRAG@VERSION oder EINTRAG@KENNUNG
    Endet mit Code 3, wenn seit 24 Stunden keine Verbindung zum Netz bestand.

      -o, --to ORDNER      ein neuer oder leerer Ordner (sonst KURZNAME-VERSION)
      --despite-recall     die Dateien trotz eines Rückrufs speichern
help-command-edit =
    <cmd>kreisnetz bearbeiten NAME</cmd>: ändert einen eigenen Eintrag im Editor

    Aufgeführte Dateien werden dem aktuellen Ordner entnommen; fehlen sie dort,
    bleiben sie unverändert. Ein abgelehnter Text bleibt erhalten. Umgeleitet
    erscheint nur der Text. Neue Version: <cmd>{ $kreisnetz } veröffentlichen PFAD</cmd>.

      --latest             mit NAME@VERSION: diese Version anbieten und alle
                           späteren zurückstellen; öffnet keinen Editor
help-command-export =
    <cmd>kreisnetz export</cmd>: gibt Kataloge als Website oder als Datei aus

      export site ORDNER       die öffentliche Seite, für jeden Webserver
      export bundle -o DATEI   alle signierten Kataloge in einer Datei

    Einzelheiten zu jedem, etwa: <cmd>kreisnetz hilfe export bundle</cmd>
help-command-help =
    <cmd>kreisnetz hilfe [THEMA]</cmd>: Hilfe zu einem Befehl, Thema oder Fehler

      --all                alle Befehle und Themen auflisten
help-command-import =
    <cmd>kreisnetz import DATEI</cmd>: übernimmt die gültigen Kataloge eines Bündels

    Jeder Katalog wird geprüft wie beim Abgleich im Netz; ungültige werden
    gemeldet, die übrigen übernommen. Vorhandenes wird übersprungen: Nach
    einem Abbruch einfach wiederholen. DATEI kann auch eine https-Adresse sein.

      --dry-run            alles prüfen, nichts speichern

    Codes: 0 alles übernommen oder vorhanden, 3 teilweise abgelehnt, 20 alles
    abgelehnt, 7 kein Bündel.
help-command-inbox =
    <cmd>kreisnetz posteingang</cmd>: Neuigkeiten, die Ihren Kreis betreffen

    Zu Ihren Nachnutzungen: Rückrufe, neue Versionen und das Ende der Wartung.
    Zu Ihren Einträgen: Nachnutzer, Evaluationen und Rückmeldungen.
    Bei ! ist etwas zu tun. Eine Warnung bleibt stehen, bis Sie sie erledigen.

      inbox read ID        diese als gelesen markieren; als ID genügt die Nummer
      inbox clear          alle als gelesen markieren
help-command-init =
    <cmd>kreisnetz init [EINLADUNG]</cmd>: gründet ein Netz oder tritt einem bei

    Fragt fehlende Angaben ab, erzeugt die Schlüssel, signiert Ihr Profil und entwirft
    die E-Mail an mögliche Bürgen. Mit sudo startet danach der Dienst. Ein zweiter
    Aufruf behält die Identität bei. Ein Skript signiert nur mit --yes.

      --county X           Name, Kurzname oder AGS des Kreises
      --partner NAME       ein Verband, ein Unternehmen: kein Kreis, kein AGS
      --contact MAIL       Funktionspostfach, nie das einer Person
      --sheet DATEI        das Wiederherstellungsblatt speichern, statt es zu zeigen;
                           mit der Endung .html zum Drucken. Nicht im Datenordner
      --root-keys 2/3      drei Blätter, von denen zwei benötigt werden
      --network DATEI      die Satzung, anstelle einer Einladung
      --new-identity       obwohl der Kreis Mitglied ist: das Blatt ist verloren
      --replace ALTE_ID    mit --new-identity: die bisherige Identität des Ordners
      --found              ein neues Netz gründen, statt einem beizutreten
      --address HOST       mit --found: HOST:PORT, https://HOST oder HOST (beides)
      --proxy ADRESSE      Proxy für den Internetzugang; none: ohne Proxy
      --mail-relay SERVER  HOST:PORT für E-Mails zu Rückrufen; none: keine E-Mails
help-command-invite =
    <cmd>kreisnetz einladen</cmd>: erstellt eine Einladung zum Lesen der Kataloge

    Die Zeile enthält die Adressen einiger Mitglieder und die Prüfsumme der
    Satzung. Sie ist nicht vertraulich, begründet keine Mitgliedschaft und gilt,
    solange eine der Adressen erreichbar ist. Der Empfänger gibt sie beim Befehl
    „verbinden“ oder „init“ an.
help-command-leave =
    <cmd>kreisnetz austreten</cmd>: verlässt das Netz; Einträge und Bürgschaften bleiben

    Signiert den Katalog mit einem neuen Schlüssel, wartet, bis er samt Dateien bei
    anderen vorliegt, und vernichtet die Schlüssel. Halten Sie den Knoten vorher an.

      --sheet DATEI        das Wiederherstellungsblatt, für jedes einmal; sonst
                           wird der Schlüssel abgefragt
      --stolen[=false]     ob der Schlüssel entwendet wurde
      --put-back[=false]   ob dieser Rechner zurückgesetzt wurde
      --keep NAME          diese neuere Änderung übernehmen; '*' für alle;
                           führt Gelöschtes oder NAME@VERSION wieder auf
      --revert NAME        diese Änderung verwerfen; es gilt Ihr eigener Stand
      --drop NAME          diesen Eintrag weglassen; 'spam-*' für mehrere
help-command-list =
    <cmd>kreisnetz liste [WAS]</cmd>: in den Katalogen stöbern; ohne WAS alle Einträge

      themen               die Handlungsfelder mit der Zahl ihrer Einträge
      kreise               alle Mitglieder
      nachbarn [KREIS]     die Mitglieder in der Nähe Ihres Kreises oder von KREIS
      aufgaben             die Aufgaben, zu denen etwas eingetragen ist
      andere [KREIS]       was ähnliche Kreise haben, Ihrer aber nicht
      neueste              zuletzt angelegte oder geänderte Einträge
      meistgenutzt         Einträge, die die meisten Kreise nutzen
      dokumente            Leitfäden, Vorlagen, Verträge und andere Dokumente
      FELD, ART            die Einträge dazu, etwa Verkehr, Dienste, Strategien
      KREIS                seine Einträge

    Für Listen von Einträgen gelten die Optionen der Suche:
      --kind --topic --land --licence --publisher --adopted-by --min-adopters
      --has --where --since --all --sort --limit --offset

    Im Terminal erscheinen bis zu 1.000 Zeilen, umgeleitet alle. Die Spalten sind
    dann: Eintrag, Art, Nutzer, files oder link, Änderung, Status, Titel, Zweck.
    Mit --json hat eine Liste 20 Einträge, mit --limit bis zu 1.000.
help-command-man =
    <cmd>kreisnetz man</cmd>: gibt die Handbuchseite kreisnetz(1) aus

      --to ORDNER          speichert sie dort, mit einer Seite für jeden Befehl
help-command-new =
    <cmd>kreisnetz neu ART</cmd>: legt einen Eintrag im Editor an und veröffentlicht ihn

    ART ist Lösung, Dienst, Nutzung, Bericht, Frage, Hilfsangebot, Förderprogramm
    oder eine publiccode.yml als Ausgangspunkt. Umgeleitet erscheint nur die
    Vorlage; --yes veröffentlicht dann die Angaben aus --title und --task.

      --title WORTE        der Titel
      --task AUFGABE       die Aufgabe; für eine Frage genügen Titel und Aufgabe
      --answer REF         statt ART: beantwortet die Frage eines anderen Kreises
help-command-peers =
    <cmd>kreisnetz peers</cmd>: Verbindungen zu anderen Knoten
help-command-pending =
    <cmd>kreisnetz pending</cmd>: wer auf Aufnahme wartet und was dafür noch fehlt

    Zeigt Herausgeber, die noch nicht oder nicht mehr Mitglied sind. Neue Knoten
    melden sich von selbst, sobald sie verbunden sind. Die Regel erklärt
    <cmd>kreisnetz hilfe admission</cmd>.

      --all                  auch ausgeblendete Anfragen
      pending ignore KREIS   ausblenden; rückgängig mit trust KREIS --forget
help-command-publish =
    <cmd>kreisnetz veröffentlichen [PFAD…]</cmd>: zeigt, was öffentlich wird, und signiert es

    PFAD: Git-Arbeitsverzeichnis (sein Commit), Ordner, Archiv oder Datei, auch für
    jede neue Version. TOML-Entwürfe und publiccode.yml beschreiben Einträge.
    Ein Paket neben dem Quelltext gehört zu dessen Version: . app.jar

      --title, --summary, --type, --task, --licence, --version, --date,
      --requirements       die Antworten
      --notes DATEI        Versionshinweise; aus Commits: --notes-from-commits
      --searchable=nein    den Text eines Dokuments nicht durchsuchbar machen
      --replace KURZNAME   der Eintrag, dessen neue Version das ist
      --allow ART:PFAD     vermutlich Vertrauliches zulassen, etwa Kommentare
      --allow-secret PFAD  trotz vermuteter Zugangsdaten veröffentlichen
      --latest[=nein]      anbieten oder nicht (sonst ja, außer bei niedrigeren
                           Versionen und Vorabversionen)
      --allow-repeat       auch vergebene Versionen und zurückgezogene Dateien
      --starter            auch die 264 mitgelieferten Lösungen veröffentlichen
      --wait N             warten, bis N Mitglieder Stand und Dateien haben
      --from KREIS         die Einträge Ihrer früheren Identität übernehmen;
                           PFAD wählt dann aus; --offline fragt kein Mitglied

    Läuft kein Knoten, übergibt der Befehl Änderung und Dateien selbst.
help-command-recall =
    <cmd>kreisnetz rückruf NAME@VERSION…</cmd>: warnt vor Versionen eines eigenen Eintrags
    Gewarnt wird, wer den Eintrag nachnutzt oder eine solche Version gespeichert
    hat. An die Stelle einer zurückgerufenen Version tritt keine andere. Ein Eintrag
    ohne Versionen wird als Ganzes zurückgerufen.
    Die Versionen zeigt: <cmd>{ $kreisnetz } zeige NAME --versions</cmd>
      --reason TEXT        was nicht stimmt und was zu tun ist
      --before VERSION     alle niedrigeren Versionen sowie frühere, die nicht
                           höher sind; mit Rückfrage, wo die Reihenfolge der
                           Veröffentlichung davon abweicht
      --all                alle bisherigen Versionen
      --all-clear TEXT     Entwarnung: hebt die Rückrufe des Eintrags auf, mit
                           Versionen nur den Rückruf genau dieser, sonst alle,
                           die keine weitere nennen
help-command-recover =
    <cmd>kreisnetz recover</cmd>: veröffentlicht Ihren Katalog mit neuen Schlüsseln

    Nach Verlust des Rechners oder Diebstahl des Schlüssels; bei angehaltenem
    Knoten. Vor dem Signieren sehen Sie eine Vorschau. Mehr: hilfe recovery

      --sheet DATEI        das Wiederherstellungsblatt, für jedes einmal; sonst
                           wird der Schlüssel abgefragt
      --from DATEI         Sicherung oder Bündel; es gilt der neueste Stand,
                           nach einem Diebstahl dieser
      --network DATEI      die Satzung, falls die des Blatts fehlt oder alt ist
      --offline            keinen anderen Knoten fragen
      --stolen[=false]     ob der Schlüssel entwendet wurde
      --put-back[=false]   ob dieser Rechner zurückgesetzt wurde
      --keep NAME          diese neuere Änderung übernehmen; '*' für alle;
                           führt Gelöschtes oder NAME@VERSION wieder auf
      --revert NAME        diese Änderung verwerfen; es gilt Ihr eigener Stand
      --drop NAME          diesen Eintrag weglassen; 'spam-*' für mehrere
help-command-resolve =
    <cmd>kreisnetz erledigen EINTRAG</cmd>: beendet die Warnung vor einer Version

    Wird eine bei Ihnen gespeicherte oder eingesetzte Version zurückgerufen,
    zurückgezogen oder gesperrt, bleibt die Warnung, bis Sie sie beenden, auch nach
    einer Entwarnung. Entfernen oder ersetzen Sie die betroffene Version
    und rufen Sie dann diesen Befehl auf. Veröffentlicht wird nichts.

    Ein Eintrag steht für alle seine Warnungen, ein Kreis für die wegen Sperren,
    EINTRAG@VERSION für eine Version, auch ohne Warnung.

      --gone               Sie haben die Version überall entfernt
      --keep               Sie nutzen sie weiter; ein neuer Rückruf warnt erneut
help-command-run =
    <cmd>kreisnetz run</cmd>: startet den Knoten im Vordergrund

    Das Protokoll geht nach stderr. SIGTERM und SIGINT beenden ihn geordnet, Code 0.

      -v, --verbose        Protokollstufe debug; -vv: trace, auch für Bibliotheken
help-command-search =
    <cmd>kreisnetz suche WORT…</cmd>: findet Einträge, mit deutschen und englischen Wortformen

      --kind ART           Lösung, Dienst … oder asset, service
      --topic FELD         Handlungsfeld: "Energie und Klima" oder energy-climate
      --land LAND          Niedersachsen, NI oder 03
      --licence LIZENZ     SPDX-Kennung, oder copyleft, permissive, open-data …
      --publisher KREIS    nur von diesem Kreis
      --adopted-by KREIS   von diesem Kreis nachgenutzt
      --min-adopters N     von mindestens N Kreisen genutzt
      --where FACETTE=WERT auch mehrmals: task, state, type, operating_model, privacy,
                           funding, lang, year, audience … (alle: --json)
      --has files,cost,evaluation
      --since 1y           geändert seit: 1y, "3 Monate" oder 01.03.2026
      --all                auch weniger passende und abgelaufene Einträge
      --sort relevance|fresh|adopters|similar   similar: in ähnlichen Kreisen
      --limit 10           Höchstzahl der Treffer; --offset N überspringt N

    Mehrere Werte trennen Sie mit Kommas. Eine Suche ohne Treffer endet mit Code 0.

    Eigene Synonyme stehen in synonyms.txt im Datenordner, eine Gruppe je Zeile:
    Rufbus, Bürgerbus. Sie gelten ab dem nächsten Start des Knotens.
help-command-show =
    <cmd>kreisnetz zeige EINTRAG</cmd>: ein Eintrag, etwa uelzen/heidehelfer

    Zeigt, was er ist, wer ihn nutzt, welche Kosten und Erfahrungen gemeldet
    sind und wen Sie fragen können. Bei allen lesenden Befehlen genügt ein
    eindeutiger Name ohne Kreis. EINTRAG kann auch eine Nummer, eine Aufgabe oder
    die Adresse einer Seite sein. Zu einem Kreis (Kurzname, AGS, Name, Kennung
    oder self) sehen Sie seine Identität und was er anbietet und nutzt.

      --all                auch übrige Felder, Angaben je Kreis, Schlüssel und
                           Prüfziffern; nach dem Zurückziehen nur die Nutzer
      --readme             seine README abrufen und anzeigen
      --limit 10           Höchstzahl der Zeilen; --offset N überspringt N
      --files              seine Dateien mit SHA-256
      --versions           seine Versionen; bei einem Kreis die Katalogstände
      --diff               neue Hinweise und Dateien seit Ihrer Version
      --file PFAD -o DATEI eine Datei davon holen und prüfen, ohne Nachnutzung
      --despite-recall     mit --file, auch trotz eines Rückrufs
help-command-status =
    <cmd>kreisnetz status</cmd>: zeigt, ob der Knoten betriebsbereit ist

    Codes: 0 bereit, 3 eingeschränkt, 1 nicht bereit, 12 startet oder hält an,
    11 läuft nicht (dann wird der gespeicherte Stand angezeigt).

      --wait               warten, bis der Knoten bereit ist
      --format nagios      eine Zeile und die Codes 0 bis 3 eines Nagios-Plugins
      --format checkmk     eine Zeile eines lokalen Checks für Checkmk, immer mit
                           Code 0: Der Agent verwirft die Ausgabe eines Checks,
                           der mit einem anderen endet
help-command-sync =
    <cmd>kreisnetz abgleichen</cmd>: ruft die Änderungen aus dem Netz ab

    Verbindet sich mit Mitgliedern und holt neuere Kataloge. Ein laufender
    Knoten erledigt das von selbst. Ist keine bekannte Adresse mehr erreichbar,
    geben Sie beim Befehl „verbinden“ eine neue Einladung an. Der Befehl endet
    mit Code 3, wenn der Katalog eines Herausgebers fehlt, dessen Dateien Sie
    gespeichert haben.
help-command-trust =
    <cmd>kreisnetz trust KREIS</cmd>: zeigt die Prüfziffern und die lokale Regel zum Kreis

      --block              auf diesem Knoten sperren
      --forget             die lokale Regel aufheben

    Mit KREIS/EINTRAG blendet --block nur diesen Eintrag auf Ihren Seiten aus,
    mit KREIS/EINTRAG@VERSION nur diese Version.

    Lokale Regeln stehen in policy.toml im Datenordner.
help-command-undo =
    <cmd>kreisnetz rückgängig</cmd>: macht die letzte Veröffentlichung rückgängig

    Neue Einträge werden als Irrtum zurückgezogen, geänderte und zurückgezogene
    wiederhergestellt. Andere Kreise können die Angaben bereits gelesen haben.
help-command-update =
    <cmd>kreisnetz aktualisieren [ORDNER]</cmd>: nennt oder aktualisiert gespeicherte Ordner

    Ohne ORDNER wird nichts geändert. Endet mit Code 3 bei einer Warnung, wenn kein
    Ordner eines Eintrags aktuell ist oder der Abgleich misslingt. Mit -q erscheinen
    nur diese Zeilen.

    Mit ORDNER wird dieser auf die angebotene Version gebracht. Eigene Dateien und
    Änderungen bleiben. Ändert die Version eine Datei, die Sie geändert haben, wird
    nichts geschrieben. Nach einem Abbruch einfach erneut aufrufen.

      --keep PFAD          Ihre Fassung dieser Datei oder dieses Ordners behalten
      --version V          diese Version nehmen und das jetzige Angebot ablehnen
      --despite-recall     diese Version trotz eines Rückrufs nehmen
      --from EINTRAG@V     angeben, was ein noch nicht vermerkter Ordner enthält
      --forget             ORDNER aus der Liste streichen; die Dateien bleiben
help-command-version =
    <cmd>kreisnetz version</cmd>: Version von Programm und Formaten
help-command-vouch =
    <cmd>kreisnetz vouch [KREIS]</cmd>: bürgt öffentlich für die Identität eines Kreises

    Ohne KREIS listet es Ihre Bürgschaften auf. Sonst zeigt es zwei Ziffernreihen,
    fragt, ob sie am Telefon verglichen wurden, und veröffentlicht die
    Bürgschaft. Die für eine frühere Identität desselben AGS bleibt bestehen.
    Möglich sind 24 Bürgschaften (als Treuhänder 400). Eine Mitgliedschaft können
    nur die Treuhänder beenden.

      --withdraw           die Bürgschaft zurücknehmen, sofern KREIS noch kein
                           Mitglied ist oder die Satzung ihn aufführt oder sperrt
help-command-web =
    <cmd>kreisnetz web</cmd>: nennt die Adresse der Seite für alle Beschäftigten

      --open               im Browser öffnen (BROWSER, sonst xdg-open)
      --edit               Einmal-Link zum Bearbeiten, Freigeben und Veröffentlichen

    Läuft kein Knoten, zeigt der Befehl die Seite auf diesem Rechner bis Strg+C.
    Im Knoten einschalten: <cmd>{ $kreisnetz } config set web.enabled true</cmd> und den Knoten
    neu starten. Ihr Webserver erreicht sie auch über den Socket web.socket.
help-command-withdraw =
    <cmd>kreisnetz zurückziehen NAME…</cmd>: zieht Einträge zurück, auch nach Muster ('alt-*')

    Ein Vermerk mit Grund bleibt sichtbar. Der Grund lässt sich nachträglich in
    rechtlich oder Personenbezug ändern. Nennen Sie dazu den genauen Namen:
    Muster und --all übergehen, was bereits zurückgezogen ist. Vor einer
    fehlerhaften Lösung warnen Sie mit <cmd>{ $kreisnetz } rückruf</cmd>.
    NAME@VERSION zieht eine Version zurück; wer sie gespeichert hat, wird gewarnt.
    Mit einem Eintrag entfallen seine Versionen, außer beim Grund „ersetzt“.

      --reason GRUND       Irrtum, ersetzt, rechtlich oder Personenbezug
      --pictures NAME      auch die Bilder aus einer gelöschten Version löschen
      --all                alles außer Profil, Knoten, Bürgschaften und Rückrufen
      --source QUELLE      alle aus dieser Quelle gespiegelten Einträge

help-examples = Beispiele
help-examples-acknowledge =
    <cmd>{ $kreisnetz } bestätigen --dry-run</cmd>
help-examples-adopt =
    <cmd>{ $kreisnetz } nachnutzen uelzen/heidehelfer</cmd>
    <cmd>{ $kreisnetz } nachnutzen uelzen/heidehelfer --stage Betrieb --cost-year 1.200</cmd>
    <cmd>{ $kreisnetz } nachnutzen uelzen/verzeichnis-dorffunk</cmd>
help-examples-adoptions =
    <cmd>{ $kreisnetz } nachnutzungen --newer</cmd>
help-examples-backup =
    <cmd>{ $kreisnetz } sicherung anlegen /var/backups/kreisnetz</cmd>
    <cmd>{ $kreisnetz } sicherung prüfen</cmd>
help-examples-charter =
    <cmd>{ $kreisnetz } satzung zeigen</cmd>
    <cmd>{ $kreisnetz } satzung unterzeichnen charter.cbor</cmd>
help-examples-compare =
    <cmd>{ $kreisnetz } vergleiche uelzen/heidehelfer coesfeld/raumkauz</cmd>
    <cmd>{ $kreisnetz } vergleiche 1 3</cmd>
help-examples-completions =
    <cmd>kreisnetz completions bash</cmd>
help-examples-config =
    <cmd>{ $kreisnetz } einstellungen zeigen --origin</cmd>
    <cmd>{ $kreisnetz } einstellungen setzen ui.lang de</cmd>
help-examples-connect =
    <cmd>{ $kreisnetz } verbinden https://katalog.landkreis-uelzen.de</cmd>
    <cmd>{ $kreisnetz } verbinden kreise.bundle</cmd>
help-examples-doctor =
    <cmd>{ $kreisnetz } diagnose</cmd>
    <cmd>{ $kreisnetz } diagnose --pre EINLADUNG --proxy http://proxy.intern:3128</cmd>
help-examples-download =
    <cmd>{ $kreisnetz } herunterladen uelzen/heidehelfer</cmd>
    <cmd>{ $kreisnetz } herunterladen uelzen/heidehelfer --to /tmp/heidehelfer</cmd>
help-examples-edit =
    <cmd>{ $kreisnetz } bearbeiten county</cmd>
    <cmd>{ $kreisnetz } bearbeiten rufbus@1.9.0 --latest</cmd>
help-examples-export =
    <cmd>{ $kreisnetz } exportieren site website</cmd>
    <cmd>{ $kreisnetz } exportieren bundle -o kataloge.bundle</cmd>
help-examples-help =
    <cmd>kreisnetz hilfe suche</cmd>
    <cmd>kreisnetz hilfe alle</cmd>
help-examples-import =
    <cmd>{ $kreisnetz } importieren kataloge.bundle --dry-run</cmd>
help-examples-inbox =
    <cmd>{ $kreisnetz } posteingang</cmd>
    <cmd>{ $kreisnetz } posteingang clear</cmd>
help-examples-init =
    <cmd>{ $kreisnetz } einrichten https://katalog.landkreis-uelzen.de</cmd>
    <cmd>{ $kreisnetz } einrichten --county Uelzen --contact digital@kreis.example</cmd>
    <cmd>{ $kreisnetz } einrichten --found --address kreisnetz.kreis.example</cmd>
help-examples-invite =
    <cmd>{ $kreisnetz } einladen</cmd>
help-examples-leave =
    <cmd>{ $kreisnetz } austreten --sheet blatt.txt --dry-run</cmd>
help-examples-list =
    <cmd>{ $kreisnetz } liste themen</cmd>
    <cmd>{ $kreisnetz } liste neueste --topic Verkehr</cmd>
    <cmd>{ $kreisnetz } liste andere uelzen</cmd>
help-examples-man =
    <cmd>kreisnetz man --to man1</cmd>
help-examples-new =
    <cmd>{ $kreisnetz } neu Dienst</cmd>
help-examples-peers =
    <cmd>{ $kreisnetz } verbindungen</cmd>
help-examples-pending =
    <cmd>{ $kreisnetz } aufnahme</cmd>
    <cmd>{ $kreisnetz } aufnahme ignore coesfeld</cmd>
help-examples-publish =
    <cmd>{ $kreisnetz } veröffentlichen konzept.pdf</cmd>
    <cmd>{ $kreisnetz } veröffentlichen . --dry-run</cmd>
help-examples-recall =
    <cmd>{ $kreisnetz } rückruf heidehelfer@2.1.0 --reason "Login umgehbar"</cmd>
    <cmd>{ $kreisnetz } rückruf heidehelfer --all-clear "Fehlalarm, der Login ist sicher"</cmd>
help-examples-recover =
    <cmd>{ $kreisnetz } wiederherstellen --sheet blatt.txt --dry-run</cmd>
help-examples-resolve =
    <cmd>{ $kreisnetz } erledigen uelzen/heidehelfer --gone</cmd>
    <cmd>{ $kreisnetz } erledigen uelzen/heidehelfer@2.0.0 --keep</cmd>
help-examples-run =
    <cmd>{ $kreisnetz } starten</cmd>
    <cmd>{ $kreisnetz } starten --verbose</cmd>
help-examples-search =
    <cmd>{ $kreisnetz } suche Helfer für Vereine</cmd>
    <cmd>{ $kreisnetz } suche Buchung --kind Lösung --land NI</cmd>
help-examples-show =
    <cmd>{ $kreisnetz } zeige ehrenamtjustiz</cmd>
    <cmd>{ $kreisnetz } zeige terminvergabe</cmd>
    <cmd>{ $kreisnetz } zeige self</cmd>
help-examples-status =
    <cmd>{ $kreisnetz } status</cmd>
    <cmd>{ $kreisnetz } status --wait --timeout 60s</cmd>
help-examples-sync =
    <cmd>{ $kreisnetz } abgleichen</cmd>
help-examples-trust =
    <cmd>{ $kreisnetz } vertrauen coesfeld</cmd>
    <cmd>{ $kreisnetz } vertrauen coesfeld --block</cmd>
help-examples-undo =
    <cmd>{ $kreisnetz } rückgängig --dry-run</cmd>
help-examples-update =
    <cmd>{ $kreisnetz } aktualisieren</cmd>
    <cmd>{ $kreisnetz } aktualisieren /srv/heidehelfer --keep config.ini</cmd>
    <cmd>{ $kreisnetz } aktualisieren /srv/heidehelfer --version 2.0.0</cmd>
help-examples-version =
    <cmd>kreisnetz version --json</cmd>
help-examples-vouch =
    <cmd>{ $kreisnetz } bürgen</cmd>
    <cmd>{ $kreisnetz } bürgen coesfeld</cmd>
help-examples-web =
    <cmd>{ $kreisnetz } seite --open</cmd>
help-examples-withdraw =
    <cmd>{ $kreisnetz } zurückziehen rufbus --reason Irrtum</cmd>

help-global-see = Optionen aller Befehle: <cmd>kreisnetz hilfe flags</cmd>

help-slug = { $slug } (Code { $exit }): { $message }
help-slug-address_in_use = Ein anderes Programm belegt die Adresse oder den Port. Nichts wurde geändert.
help-slug-already_initialised = Eine Identität wird nur einmal angelegt. Mit denselben Angaben ändert `<cmd>{ $kreisnetz } init</cmd>` nichts, mit anderen bricht es ab.
help-slug-ambiguous = In 22 Fällen heißen ein Landkreis und eine Stadt gleich. Ihre Kurznamen enden auf -land und -stadt; der AGS ist immer eindeutig.
help-slug-blocked = Die Treuhänder können einen Eintrag oder einen Herausgeber für das ganze Netz sperren. `<cmd>{ $kreisnetz } charter</cmd>` nennt diese Sperren, den Grund erfahren Sie bei einem Treuhänder. Sie können einen Herausgeber oder einen Eintrag auch nur auf diesem Knoten sperren; `<cmd>{ $kreisnetz } trust</cmd>` mit `--forget` hebt das auf. Der Katalog eines gesperrten Herausgebers wird ausgeblendet, seine Rückrufe erreichen Sie nicht mehr. Nachgenutzte Dateien bleiben Ihnen erhalten: `<cmd>{ $kreisnetz } download EINTRAG</cmd>`. Einen von den Treuhändern gesperrten Eintrag löschen alle Knoten außer dem des Herausgebers; nach dem Ende der Sperre ist er wieder verfügbar. Seine nachgenutzten Dateien bleiben ausgeblendet, bis Sie sie mit `<cmd>{ $kreisnetz } adopt EINTRAG --stage ended</cmd>` löschen.
help-slug-config_invalid = Einstellungen werden geprüft, bevor etwas startet. Dauern und Größen haben eine Einheit, Grenzen lassen sich nur senken, und was diese Version nicht unterstützt, lässt sich nicht einschalten.
help-slug-config_unknown_key = Unbekannte Einstellungen werden abgelehnt, damit Tippfehler auffallen. Die Meldung schlägt den ähnlichsten Namen vor.
help-slug-declined = Die Rückfrage wurde verneint.
help-slug-degraded = Sie können suchen, anzeigen und veröffentlichen. Mindestens eine Prüfung meldet eine Warnung; Ursache und Abhilfe zeigt `<cmd>{ $kreisnetz } status</cmd>`.
help-slug-disk_full = Es wurden keine unvollständigen Daten gespeichert. Die Datenbank bleibt lesbar.
help-slug-draft_invalid = Jeder Fehler ist mit Datei, Zeile und Feld aufgeführt. Korrigieren Sie die Angaben und wiederholen Sie den Befehl.
help-slug-encoding_invalid = Für signierte Daten ist genau eine Codierung zulässig. Jede andere wird abgelehnt, auch bei gleichem Inhalt.
help-slug-exists = Nichts wird überschrieben. Verschieben oder bearbeiten Sie die vorhandene Datei.
help-slug-expectation_failed = Der Katalog oder eine Datei hat sich zwischen Vorschau und Signatur geändert, oder ein Eintrag wurde während des Herunterladens geändert. Es wurde nichts signiert oder gespeichert; wiederholen Sie den Befehl.
help-slug-files_incomplete = Eine Nachnutzung wird erst signiert, wenn alle Dateien geladen und geprüft sind. Bereits Geladenes bleibt erhalten; der nächste Aufruf setzt dort fort.
help-slug-hash_mismatch = Ein Knoten oder der Datenträger lieferte andere Daten als die signierten. Sie wurden verworfen.
help-slug-home_in_use = Je Datenordner darf nur ein Knoten laufen; zwei würden denselben Stand zweimal signieren. Die Sperre endet mit dem Prozess, auch nach einem Absturz.
help-slug-import_invalid = Eine Eingabe ist nicht lesbar. Bei `recover` ist der Wiederherstellungsschlüssel vertippt, oder das Blatt oder die Datei ist beschädigt; die Meldung nennt die Stelle. Beim Import ist die Datei kein lesbares YAML oder keine publiccode.yml; kleinere Fehler sind dort nur Warnungen.
help-slug-internal = Im Programm ist ein unerwarteter Fehler aufgetreten. Unvollständige Daten wurden nicht signiert. Näheres steht im Protokoll des Knotens.
help-slug-interrupted = Strg+C beendet einen Befehl sofort. Einen bereits bestätigten Auftrag kann der Knoten noch ausführen; `<cmd>{ $kreisnetz } status</cmd>` zeigt den Stand des Katalogs.
help-slug-key_missing = Der Signier- oder Transportschlüssel fehlt, ist beschädigt oder für andere lesbar. Suchen und Anzeigen bleiben möglich.
help-slug-missing_input = Mit --no-input oder ohne Terminal wird nichts gefragt. Jede Frage hat eine Option, die sie beantwortet.
help-slug-moved = Jemand hat auf einem anderen Rechner `<cmd>kreisnetz recover</cmd>` mit dem Wiederherstellungsblatt dieses Kreises ausgeführt. Damit ist der Signierschlüssel dieses Rechners widerrufen. Suchen und Anzeigen bleiben möglich.
help-slug-network_mismatch = Die Datei oder Seite gehört zu einem anderen Netz als dieser Ordner. Um in jenes Netz zu wechseln, führen Sie `<cmd>{ $kreisnetz } verbinden</cmd>` mit der Einladung eines seiner Mitglieder aus; Identität und Einträge bleiben erhalten. Ist Ihr Kreis das einzige Mitglied seines Netzes, genügt auch die Adresse einer Seite. Ein Wechsel zwischen Testnetz und echtem Netz ist nicht möglich.
help-slug-no_holder = Dateien liegen beim Herausgeber, bei Nachnutzern, bei allen Mitgliedern mit erreichbarem Knoten und bei fünf weiteren, sofern diese assets.keep_copies nicht abgeschaltet haben. Die angefragten Mitglieder haben nicht geantwortet oder haben die Dateien nicht. Fehlt einem der Platz, nennt die Meldung es; dann kann nur die dortige IT helfen. Wer keine Verbindungen annimmt, kann nur gefragt werden, solange er mit diesem Knoten verbunden ist. In den ersten drei Minuten nach einer Veröffentlichung fragt der Knoten wiederholt nach, da die Dateien noch unterwegs sein können.
help-slug-node_busy = Die Warteschlange ist voll. Ihre Anfrage wurde nicht bearbeitet.
help-slug-node_not_running = Für diesen Befehl muss der Knoten laufen. Suchen, Anzeigen und Veröffentlichen sind auch ohne ihn möglich.
help-slug-node_starting = Der Knoten nimmt noch keine Anfragen an. `<cmd>{ $kreisnetz } status --wait</cmd>` kehrt zurück, sobald er bereit ist.
help-slug-not_admitted = Nur die Kataloge von Mitgliedern werden durchsucht und weitergegeben: die von Herausgebern, die in der Satzung stehen oder für die genug Mitglieder bürgen.
help-slug-not_found = Kreis, Eintrag oder Thema kennt dieser Knoten nicht. Er kennt die Kataloge aufgenommener Kreise, die er abgeglichen hat.
help-slug-not_initialised = Der Datenordner ist für diesen Befehl nicht eingerichtet. Zum Suchen und Lesen genügt `<cmd>{ $kreisnetz } verbinden EINLADUNG</cmd>`. Zum Veröffentlichen brauchen Sie eine Identität; `<cmd>{ $kreisnetz } init</cmd>` legt sie in etwa einer Minute an.
help-slug-not_ready = Der Knoten läuft, aber eine Prüfung ist fehlgeschlagen, etwa wegen einer beschädigten Datenbank oder eines vollen Datenträgers. Näheres zeigt `<cmd>{ $kreisnetz } status</cmd>`.
help-slug-outcome_unknown = Der Auftrag wurde an den Knoten gesendet, aber die Antwort blieb aus. Er kann trotzdem ausgeführt worden sein. Die Meldung nennt den Befehl, mit dem Sie das prüfen.
help-slug-partial = Ein Teil des Auftrags ließ sich nicht ausführen. Erledigtes bleibt erhalten und wird nicht wiederholt.
help-slug-permission_denied = Der Zugriff richtet sich nach den Dateirechten des Sockets, der Schlüsseldatei oder des Ordners. Schlüsseldateien, die andere lesen können, werden abgelehnt.
help-slug-quota = Eine Grenze für Speicherplatz ist erreicht. Die Meldung nennt sie.
help-slug-recalled = Ein Rückruf warnt vor einem Fehler. Die Dateien gibt es dann nur noch mit --despite-recall. Ist die Version bei Ihnen gespeichert oder im Einsatz, bleibt eine Warnung, bis Sie sie beenden: berichtigte Version herunterladen, einspielen und `<cmd>{ $kreisnetz } erledigen EINTRAG --gone</cmd>` aufrufen. Eine Löschung, eine Sperre oder das Ausscheiden des Herausgebers löst dieselbe Warnung aus. Wurde eine Version nur im Browser heruntergeladen, erhalten Sie bei Löschung und Ausscheiden lediglich eine Nachricht.
help-slug-seq_exhausted = Der neueste Stand dieses Kreises trägt die höchstmögliche Nummer. Im normalen Betrieb wird sie nie erreicht: Jemand anderes besitzt den Signierschlüssel. `<cmd>{ $kreisnetz } recover</cmd>` widerruft diesen Schlüssel.
help-slug-signature_invalid = Die Daten sind nicht mit dem angegebenen Schlüssel signiert. Sie wurden nicht gespeichert.
help-slug-signatures_missing = Eine neue Fassung der Satzung benötigt die Unterschriften von mehr als der Hälfte der Treuhänder. Die vorhandenen bleiben gültig; geben Sie die Datei an die übrigen Treuhänder weiter.
help-slug-store_damaged = Gespeicherte Daten stimmen nicht mit ihrer Prüfsumme überein. Halten Sie den Knoten an und spielen Sie mit `<cmd>{ $kreisnetz } backup restore --replace DATEI</cmd>` eine Sicherung ein. Die Kataloge anderer Kreise lassen sich erneut aus dem Netz laden.
help-slug-store_incompatible = Jede Version öffnet die Datenordner früher veröffentlichter Versionen, aber nicht den einer späteren Version oder einer Entwicklungsversion. Müssen Sie zu einer früheren Version zurückkehren, spielen Sie eine von ihr erstellte Sicherung zurück: `<cmd>{ $kreisnetz } backup restore DATEI --replace</cmd>`. Dafür benötigen Sie das Wiederherstellungsblatt.
help-slug-terminated = Der Prozess erhielt SIGTERM und endete geordnet.
help-slug-timeout = Der Knoten hat nicht rechtzeitig geantwortet, bearbeitet den Auftrag aber möglicherweise noch. Ohne `--timeout` wartet ein Befehl, bis der Knoten 30 Sekunden lang nicht vorangekommen ist. Den Stand zeigt `<cmd>{ $kreisnetz } status</cmd>`. Bei `recover` war kein anderer Knoten erreichbar, und nichts wurde geändert. Einem neuen Rechner fehlen oft die Einstellungen für den Proxy oder für private Adressen: `<cmd>kreisnetz hilfe recovery</cmd>`.
help-slug-too_large = Ein Eintrag hat höchstens 32 KiB, eine Datei oder eine Anfrage eine feste Größe. Die Meldung nennt die größten Felder.
help-slug-unknown_command = Befehle können Sie auf Englisch oder Deutsch eingeben, etwa search oder suchen, publish oder veröffentlichen. Eine Übersicht zeigt `<cmd>kreisnetz hilfe</cmd>`.
help-slug-unknown_field = Die Anfrage enthält einen Parameter, den es an dieser Stelle nicht gibt. Die Meldung zählt die vorhandenen auf.
help-slug-usage = Eine Option oder Angabe fehlt, ist unbekannt oder ungültig. Es wurde nichts geändert.
help-slug-vouch_limit = Um Missbrauch zu begrenzen, gibt ein Kreis höchstens 24 Bürgschaften ab (ein Treuhänder 400). Bürgschaften für Mitglieder, die die Satzung aufführt, werden nicht mehr benötigt und lassen sich zurücknehmen.
help-slug-withdrawn = Der Herausgeber hat den Eintrag zurückgezogen. Ein Hinweis mit dem Grund bleibt 180 Tage sichtbar. Wenn Sie eine Nachnutzung beenden, führen Sie `<cmd>{ $kreisnetz } adopt EINTRAG --stage ended</cmd>` aus. Geht es um personenbezogene Daten oder rechtliche Gründe, blendet der Knoten die nachgenutzten Dateien aus und löscht sie mit dem Ende der Nachnutzung. Löschen Sie auch selbst gespeicherte Kopien, etwa Ordner aus adopt --to.

help-subcommand-backup-create =
    <cmd>kreisnetz backup create [ORDNER]</cmd>: schreibt eine Sicherung

    Der Knoten darf dabei laufen. Ohne ORDNER liegt die Datei in backup.dir; dort
    bleiben die neuesten backup.keep Dateien. Kopieren Sie sie in ein anderes Gebäude.
help-subcommand-backup-list =
    <cmd>kreisnetz backup list [ORDNER]</cmd>: nennt die Sicherungen, die neueste zuerst

    Ohne ORDNER gilt backup.dir.
help-subcommand-backup-restore =
    <cmd>kreisnetz backup restore DATEI</cmd>: spielt eine Sicherung in einen leeren Ordner ein

    Halten Sie zuerst den Knoten an. Der Befehl zeigt die Einstellungen und Regeln der
    Sicherung und fragt nach. Da sie keine Schlüssel enthält, folgt danach:
    <cmd>{ $kreisnetz } recover</cmd>

      --replace            in einen belegten Ordner; sein Inhalt wird verschoben
      --accept-settings    mit --yes: Freigabe- und Bearbeitungsrechte sowie
                           Sperren der Sicherung übernehmen
      --files-only         nur beschädigte oder verlorene Dateien ersetzen
help-subcommand-backup-verify =
    <cmd>kreisnetz backup verify [DATEI]</cmd>: prüft, ob eine Sicherung unversehrt ist

    Ohne DATEI wird die neueste in backup.dir geprüft.
help-subcommand-charter-propose =
    <cmd>kreisnetz charter propose -o DATEI</cmd>: entwirft die nächste Fassung der Satzung

    Sie gilt erst, wenn mehr als die Hälfte der Treuhänder unterzeichnet hat. Ein
    Treuhänder ohne Adresse erhält die Adressen, die sein Knoten veröffentlicht hat.
    Der Entwurf führt alle Mitglieder auf, sofern er keine neue Sperre enthält.

      -o DATEI                  die Datei für den Entwurf
      --trustee KREIS|DATEI     neuer Treuhänder; DATEI ist seine identity.cbor
      --remove-trustee KREIS    er bleibt Mitglied ohne Bürgschaften
      --drop KREIS              dieses Mitglied und von ihm abhängige weglassen
      --address KREIS=HOST      ersetzt die Adressen eines Treuhänders; mehrfach
      --block KREIS|EINTRAG     sperrt Herausgeber, Eintrag oder EINTRAG@VERSION
      --keep-members            führt trotz --block alle übrigen Mitglieder auf
      --unblock KREIS|EINTRAG   hebt diese Sperre auf
      --name NAME               der Name des Netzes
help-subcommand-charter-show =
    <cmd>kreisnetz charter show [DATEI]</cmd>: zeigt Treuhänder und Sperren

    Ohne DATEI wird die geltende Satzung gezeigt.

      -o DATEI             speichert die geltende Satzung
help-subcommand-charter-sign =
    <cmd>kreisnetz charter sign DATEI</cmd>: zeigt einen Entwurf und unterzeichnet ihn

    Treuhänder unterzeichnen mit ihrem Wiederherstellungsblatt, auch auf einem Rechner
    ohne Knoten. Geben Sie die Datei weiter, bis die Mehrheit unterzeichnet hat.

      --sheet DATEI        das Wiederherstellungsblatt; sonst eintippen
help-subcommand-charter-take =
    <cmd>kreisnetz charter take DATEI</cmd>: setzt eine unterzeichnete Fassung in Kraft

    Das genügt auf einem Knoten; die Knoten geben die Fassung untereinander weiter.

      --drop KREIS         hinnehmen, dass dieses Mitglied ausscheidet; wiederholbar
      --without-majority   auf diesem Knoten übernehmen, obwohl Unterschriften fehlen
help-subcommand-config-check =
    <cmd>kreisnetz config check [DATEI]</cmd>: prüft alle Einstellungen

    Unbekannte und ungültige Einstellungen werden mit Datei und Zeile genannt.
    Mit DATEI prüfen Sie neue Einstellungen, bevor Sie sie installieren.
help-subcommand-config-get =
    <cmd>kreisnetz config get NAME</cmd>: gibt den Wert einer Einstellung aus

    NAME besteht aus Abschnitt und Schlüssel, etwa proxy.url.
help-subcommand-config-set =
    <cmd>kreisnetz config set NAME WERT</cmd>: prüft und speichert eine Einstellung

    Der Wert steht danach in config.toml im Datenordner; das geht auch vor „init“. Er
    gilt ab dem nächsten Start des Knotens. Eine Liste schreiben Sie als '["a", "b"]'.

      --system             stattdessen in /etc/kreisnetz speichern
help-subcommand-config-show =
    <cmd>kreisnetz config show</cmd>: zeigt alle Einstellungen

      --origin             jeweils mit Datei und Zeile
help-subcommand-config-unset =
    <cmd>kreisnetz config unset NAME</cmd>: entfernt eine Einstellung, auch eine unbekannte

    Danach gilt der Wert aus /etc/kreisnetz oder die Voreinstellung.

      --system             stattdessen aus /etc/kreisnetz entfernen
help-subcommand-export-bundle =
    <cmd>kreisnetz export bundle -o DATEI</cmd>: schreibt alle Kataloge in eine Datei

    Die Datei ist für einen Kreis ohne Netz und für das Archiv gedacht. Jeder Katalog
    ist signiert und wird beim Schreiben geprüft.

      -o DATEI             Zieldatei; überschreiben mit --yes
      --publisher KREIS    nur von diesem Kreis; mehrfach möglich
help-subcommand-export-site =
    <cmd>kreisnetz export site ORDNER</cmd>: schreibt die öffentliche Seite als Dateien

    Jeder Webserver kann den Ordner ausliefern. Er enthält die signierten Kataloge und
    ersetzt einen früheren Export. „status“ warnt, wenn ein neuer Export nötig ist.

      --forget             nichts exportieren und diese Website nicht mehr prüfen
help-subcommand-inbox-clear =
    <cmd>kreisnetz inbox clear</cmd>: markiert alle Nachrichten als gelesen

    Die Warnung vor einer Version bleibt stehen, bis Sie sie mit „erledigen“ beenden.
help-subcommand-inbox-read =
    <cmd>kreisnetz inbox read ID</cmd>: markiert eine Nachricht als gelesen

    Im Terminal genügt als ID die Nummer aus der letzten Liste.
help-subcommand-pending-ignore =
    <cmd>kreisnetz pending ignore KREIS</cmd>: blendet eine Bitte um Bürgschaft aus

    Das gilt nur für diesen Knoten. So erscheint sie wieder:
    <cmd>{ $kreisnetz } trust KREIS --forget</cmd>
help-top =
    Aufruf: <cmd>kreisnetz BEFEHL [Angaben] [Optionen]</cmd>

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
      einrichten EINLADUNG    mit Ihrem Kreis beitreten
      nachnutzen EINTRAG      die Nachnutzung durch Ihren Kreis melden
      veröffentlichen DATEI   Dokument oder Software teilen; Dienst: neu Dienst

    Einen Knoten betreiben
      starten                 verbunden bleiben und die Seite bereitstellen
      status                  prüfen, ob alles in Ordnung ist

    Optionen und Beispiele: <cmd>kreisnetz hilfe BEFEHL</cmd>
    Alle Befehle: <cmd>kreisnetz hilfe alle</cmd>; Begriffe: <cmd>kreisnetz hilfe glossar</cmd>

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
    Treuhänder sind. Nur Kreise bürgen.
    Eine Bürgschaft gilt bis zur Rücknahme, auch wenn der Bürge seinen Knoten
    abschaltet.

    Was Sie tun: <cmd>{ $kreisnetz } init EINLADUNG</cmd> ausführen und die dabei
    entworfene E-Mail versenden (buergschaft.txt im Datenordner). Die Mitglieder
    vergleichen am Telefon die Prüfziffern und bürgen für Sie. Sammeln Sie
    fünf Bürgschaften, damit Sie von keiner einzelnen abhängen. Was fehlt, zeigt
    <cmd>{ $kreisnetz } pending</cmd>. Suchen und nachnutzen können Sie schon vorher.

    Jede neue Satzung führt die Mitglieder auf; ihre Mitgliedschaft können nur die
    Treuhänder beenden. Wer noch nicht aufgeführt ist und durch einen Angriff Bürgen
    verliert, wird ausgeblendet. Zwei Mitglieder mit demselben AGS gelten als
    umstritten: <cmd>kreisnetz hilfe disputed</cmd>.
help-topic-all =
    Alle Befehle, mit deutschem und englischem Namen

    Finden
      verbinden, connect             die Kataloge erstmals abrufen
      abgleichen, sync               die Kataloge aktualisieren
      liste, list                    in den Katalogen stöbern
      suche, search                  alle Einträge durchsuchen
      zeige, show                    einen Eintrag oder einen Kreis anzeigen
      vergleiche, compare            Einträge gegenüberstellen
      herunterladen, download        die Dateien eines Eintrags speichern
      seite, web                     die Seiten für den Browser
    Nachnutzen
      nachnutzen, adopt              die Nachnutzung durch Ihren Kreis melden
      aktualisieren, update          gespeicherte Ordner aktuell halten
      nachnutzungen, adoptions       Ihre Nachnutzungen
      posteingang, inbox             Neues für Ihren Kreis
      erledigen, resolve             die Warnung vor einer Version beenden
    Veröffentlichen
      einrichten, init               mit Ihrem Kreis beitreten
      veröffentlichen, publish       Dateien veröffentlichen
      neu, new                       einen Eintrag anlegen
      bearbeiten, edit               einen Eintrag ändern
      zurückziehen, withdraw         Einträge zurückziehen
      rückgängig, undo               die letzte Veröffentlichung zurücknehmen
      rückruf, recall                vor Versionen eines Eintrags warnen
    Mitglieder
      einladen, invite               eine Einladung erstellen
      aufnahme, pending              wer auf Aufnahme wartet
      bürgen, vouch                  für einen Kreis bürgen
      vertrauen, trust               Prüfziffern und lokale Regeln
      satzung, charter               Treuhänder und Sperren des Netzes
    Für die IT
      run                            den Knoten im Vordergrund betreiben
      status                         prüfen, ob alles in Ordnung ist
      doctor                         Verbindungsprobleme untersuchen
      peers                          die Verbindungen zu anderen Knoten
      config                         Einstellungen anzeigen und ändern
      backup                         sichern, prüfen und zurückspielen
      recover                        verlorene oder gestohlene Schlüssel ersetzen
      acknowledge                    anderswo signierte Änderungen anerkennen
      leave                          aus dem Netz austreten
      export                         Kataloge als Website oder Bündel ausgeben
      import                         die Kataloge eines Bündels übernehmen
      version                        Version von Programm und Formaten
      completions                    Befehlsvervollständigung für die Shell
      man                            die Handbuchseite ausgeben
      help                           Befehle, Themen und Fehler erklären

    Mehr: <cmd>kreisnetz hilfe BEFEHL</cmd>, auch zu Fehlern, glossar, flags, environment,
    tasks, exit-codes, formats, accessibility, admission, reachability, recovery
help-topic-environment =
    Umgebung

    KREISNETZ_HOME                 Datenordner
    KREISNETZ_<SECTION>__<KEY>     eine Einstellung, etwa KREISNETZ_LOG__LEVEL
    LC_ALL LC_MESSAGES LANG        Sprache, wenn nicht --lang oder ui.lang
    NO_COLOR TERM COLUMNS LINES    Farbe und Größe des Fensters
    PAGER                          für lange Ausgaben; Vorgabe less -FRX, leer: keiner
    VISUAL EDITOR                  der Editor für „bearbeiten“
    ACCESSIBLE                     1: keine Tabellen, Wörter statt Zeichen
    https_proxy, HTTPS_PROXY       Proxy, wenn proxy.url auf env steht
    STATE_DIRECTORY XDG_DATA_HOME  wo der Datenordner liegt
    RUNTIME_DIRECTORY              wo die Gruppe des Knotens den Socket zum
                                   Lesen findet; systemd setzt es

    In aufsteigendem Vorrang: Voreinstellung, /etc/kreisnetz, config.toml im
    Datenordner, Umgebung. Mit eigenem Datenordner entfällt /etc.
help-topic-exit-codes =
    Code 0 bedeutet Erfolg, auch wenn es nichts zu tun oder keinen Treffer gab. Die
    Bedeutung eines Codes ändert sich nie. Unbekannte Codes gelten als Fehler.
help-topic-flags =
    Optionen aller Befehle
      --home ORDNER        Datenordner oder @NAME einer Instanz (KREISNETZ_HOME)
      --json               ein Dokument auf stdout, auch bei Fehlern
      --lang de|en         Sprache der Texte
      -q, --quiet          keine Hinweise und keine Fortschrittsanzeige
      -n, --dry-run        nur eine Vorschau zeigen, nichts ändern
      -y, --yes            Rückfragen bejahen; ersetzt keine fehlende Angabe
      --no-input           nichts fragen
      --timeout 30s        Frist je Anfrage; 0: keine; sonst solange es vorangeht
      --color auto|always|never
help-topic-formats =
    Formate

    --json liefert ein Dokument: schema, data, as_of, source (node oder store),
    warnings; auch ein Fehler ist ein Dokument. Fehlendes ist null. Zeiten sind
    RFC 3339 in UTC, Geld in Cent, Größen in Bytes. Dateien sind TOML, Einträge
    deterministisches CBOR.
help-topic-glossary =
    Begriffe

      Knoten        das Programm auf dem Server eines Kreises
      Katalog       alles, was ein Kreis veröffentlicht und signiert hat
      Eintrag       ein Teil davon, bezeichnet mit KREIS/KURZNAME
      Lösung        Software oder Dienst; Dokumente heißen Unterlagen
      Dienst        was ein Kreis betreibt, teils auch für andere
      Produkt       Software eines Anbieters, die Kreise nutzen
      Verzeichnis   fremde Sammlung, aus der Einträge ungeprüft stammen
      Aufgabe       wofür ein Kreis eine Lösung braucht
      Entwurf       TOML-Datei, die einen Eintrag beschreibt
      nachnutzen    Dateien übernehmen und Interesse oder Nutzung melden
      Rückruf       Warnung des Herausgebers vor bestimmten Versionen
      Einladung     eine Zeile von einem Mitglied; sie genügt zum Lesen
      bürgen        für die Aufnahme bestätigen, wer ein neuer Kreis ist
      Prüfziffern   Zahlen, die zwei Kreise am Telefon abgleichen
      Treuhänder    Kreise, deren Mehrheit aufnehmen und sperren kann
      Satzung       signierte Liste der Treuhänder und ihrer Sperren
      Bündel        alle Kataloge in einer Datei
      Blatt         das Wiederherstellungsblatt; es ersetzt verlorene Schlüssel

help-topic-reachability =
    Erreichbarkeit

    Ein Knoten, den niemand anwählen kann, ist volles Mitglied: Er wählt andere an,
    direkt, über den Proxy des Kreises oder in gewöhnlichen HTTPS-Anfragen. Den
    Proxy kennt er aus HTTPS_PROXY oder von Ihnen:

    {"  "}<cmd>{ $kreisnetz } config set proxy.url http://proxy.intern:3128</cmd>

    `<cmd>{ $kreisnetz } doctor</cmd>` sagt, welche Wege offen sind und wer die anderen öffnet.

    Um angewählt zu werden, öffnen Sie tcp/4480. Ist er von außen unter
    einer anderen Adresse erreichbar als im eigenen Netz, etwa hinter einer Firewall,
    dann nennen Sie diese und starten den Knoten neu:

    {"  "}<cmd>{ $kreisnetz } config set network.external kreisnetz.kreis.example:4480</cmd>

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
    liegt auf keinem Rechner. Mit ihm erzeugt <cmd>{ $kreisnetz } recover</cmd> neue Schlüssel für
    den Knoten und signiert Ihren Katalog erneut. Frühere Schlüssel gelten danach
    nicht mehr.

    Rechner verloren: Führen Sie auf einem neuen Rechner <cmd>{ $kreisnetz } connect EINLADUNG</cmd>
    aus, dann <cmd>{ $kreisnetz } recover</cmd>. Katalog und Dateien kommen von anderen Knoten. Mit
    einer Sicherung tritt <cmd>{ $kreisnetz } backup restore DATEI</cmd> an die Stelle von connect.
    Ohne Sicherung tragen Sie bei Bedarf zuerst Proxy und private Adressen ein:
      <cmd>{ $kreisnetz } config set proxy.url http://proxy.intern:3128</cmd>
      <cmd>{ $kreisnetz } config set network.private_ranges 10.0.0.0/8</cmd>

    Schlüssel gestohlen: Ist der Rechner noch vertrauenswürdig, halten Sie den
    Knoten an und führen dort <cmd>{ $kreisnetz } recover --stolen</cmd> aus. Anderswo signierte
    Änderungen werden rückgängig gemacht. Auf einem neuen Rechner spielen Sie zuerst
    eine Sicherung von vor dem Diebstahl ein.

    Weichen die Kataloge ab, werden Sie gefragt, ob der Schlüssel entwendet und ob der
    Rechner zurückgesetzt wurde. Ein Skript antwortet mit --stolen[=false] und
    --put-back[=false]. Nach einem Diebstahl geben Sie an, welche Änderungen von Ihnen
    stammen. Nach einer Sicherung oder einem Snapshot bleiben Rückrufe, Bürgschaften
    und Rücknahmen im Zweifel bestehen. Über neue und geänderte Einträge entscheiden
    Sie selbst, auf Nachfrage oder mit --keep, --revert und --drop.

    Blatt verloren oder gestohlen: Halten Sie den Knoten an, und führen Sie
    <cmd>{ $kreisnetz } init --new-identity</cmd> aus. Übernehmen Sie Ihre Einträge mit
    <cmd>{ $kreisnetz } veröffentlichen --from KREIS</cmd> und bitten Sie Ihre Bürgen, für die
    neue Identität zu bürgen, und danach die Treuhänder, die alte zu sperren.
help-topic-tasks = Aufgaben: wofür ein Kreis Software oder einen Dienst braucht. Bei --task gilt jede der beiden Spalten.
