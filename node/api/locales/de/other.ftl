### Messages whose first word has no file of its own.

according-to = { $text } (laut { $name })

acknowledge-done = Bestätigt.
acknowledge-go-on = Bestätigen? [j/n]
acknowledge-nothing = Es gibt nichts zu bestätigen.
acknowledge-plan = Bestätigen Sie diese Stände nur, wenn dieser Rechner zurückgesetzt oder kopiert wurde. Die fremden Änderungen bleiben dann veröffentlicht, und der frühere Katalog wird nicht länger aufbewahrt. Andernfalls ist der Signierschlüssel gestohlen: Führen Sie dann `<cmd>{ $kreisnetz } recover --stolen</cmd>` aus.

admission-admitted = aufgenommen
admission-blocked = gesperrt
admission-disputed = AGS umstritten
admission-founding = laut Satzung
admission-pending = wartet auf Aufnahme
admission-self = Ihr Kreis

adoption-summary-ended = { $adopter } hat die Prüfung oder Nutzung von { $title } aus { $provider } beendet.
adoption-summary-interest = { $adopter } interessiert sich für { $title } aus { $provider }.
adoption-summary-introduction = { $adopter } führt { $title } aus { $provider } ein.
adoption-summary-operation = { $adopter } nutzt { $title } aus { $provider }.
adoption-title = { $title } in { $adopter }

adoptions-count =
    { $count ->
        [one] 1 Nachnutzung
       *[other] { $count } Nachnutzungen
    }{ $ended ->
        [0] {""}
       *[other] {" "}und { $ended } beendete
    }{ $newer ->
        [0] {""}
       *[other] , { $newer } mit einer anderen Version beim Herausgeber
    }.
adoptions-next-none = Weiter: <cmd>{ $kreisnetz } suche WORT</cmd>
adoptions-none = Es wurde keine Nachnutzung gefunden.

adoptions-services = Außerdem für Ihre eigenen Dienste im Einsatz: { $names }
ago-days =
    { $count ->
        [one] vor { $count } Tag
       *[other] vor { $count } Tagen
    }
ago-hours = vor { $count } h
ago-minutes = vor { $count } min
ago-months =
    { $count ->
        [one] vor { $count } Monat
       *[other] vor { $count } Monaten
    }
ago-seconds = vor { $count } s
ago-weeks =
    { $count ->
        [one] vor { $count } Woche
       *[other] vor { $count } Wochen
    }
ago-years =
    { $count ->
        [one] vor { $count } Jahr
       *[other] vor { $count } Jahren
    }


badge-unfinished = noch nicht fertig

change-added = { $label } ergänzt: { $value }
change-file-label = Eine Datei wird angezeigt als
change-files = Die Dateien haben sich geändert.
change-item-file = Datei
change-item-node = Knoten
change-pictures = Die Bilder wurden geändert

change-removed = { $label } entfernt: { $value }
choice-number = Auswahl [1]:
choice-required = Auswahl (Pflichtangabe):
command-line = { $command }
# Localised name of a suggested command.
command-name =
    { $command ->
        [edit] bearbeiten
        [new] neu
        [undo] rückgängig
        [publish] veröffentlichen
        [withdraw] zurückziehen
        [recall] rückruf
        [resolve] erledigen
        [connect] verbinden
        [sync] abgleichen
        [invite] einladen
        [download] herunterladen
        [list] liste
        [search] suche
        [show] zeige
        [compare] vergleiche
        [adopt] nachnutzen
        [update] aktualisieren
        [adoptions] nachnutzungen
        [inbox] posteingang
        [help] hilfe
       *[other] { $command }
    }
compare_equal =
    { $count ->
        [one] 1 weitere Zeile ist gleich.
       *[other] { $count } weitere Zeilen sind gleich.
    }

compared-common = Bei allen gleich: { $facts }.
compared-counties =
    { $count ->
        [0] kein Kreis
        [one] 1 Kreis
       *[other] { $count } Kreise
    }
compared-shortened = Gekürzt; alle Zeilen mit --all.

config-effective = Es gilt { $value } ({ $origin }).
config-ignored = Der Knoten startet erst wieder, wenn diese Einstellungen berichtigt oder entfernt sind.
config-no-backups = Hinweis: Der Ordner { $folder } fehlt oder ist nicht zugänglich. Solange das so ist, schlagen Sicherungen fehl.
config-ok = Die Einstellungen sind in Ordnung.
config-set = { $key } ist jetzt { $value }. Rückgängig: <cmd>{ $kreisnetz } config { $undo }</cmd>
config-set-but = Hinweis: Mit diesen Einstellungen startet der Knoten nicht: { $why }
config-set-restart = Ein laufender Knoten übernimmt das erst nach einem Neustart; als Dienst: <cmd>sudo systemctl restart { $service_unit }</cmd>
config-unpublishable = Hinweis: { $address } wird nicht veröffentlicht. network.external erfordert einen öffentlichen Hostnamen, eine öffentliche oder in network.private_ranges genannte IP-Adresse sowie Port 443 oder einen Port ab 1024. Nach https:// muss ein Hostname stehen.
config-unset = { $key } wurde aus { $file } entfernt.
config-unset-absent = { $key } ist in { $file } nicht gesetzt. Es wurde nichts geändert.
config-would-set = Vorschau: { $key } wird auf { $value } gesetzt (bisher { $before }). Es wurde nichts gespeichert.

config-would-unset = Vorschau: { $key } wird aus { $file } entfernt. Es wurde nichts gespeichert.
connect-blocks-end = Diese Sperren würden enden
connect-blocks-repeat = Sollen sie bestehen bleiben, müssen die Treuhänder der anderen Satzung sie zuvor auf einem ihrer Knoten übernehmen:
connect-compare = Die Satzung ist nur so vertrauenswürdig wie die Seite oder Datei, aus der sie stammt. Gleichen Sie im Zweifel die Prüfziffern mit einem Mitglied ab.
connect-counts =
    { $catalogs ->
        [one] 1 Katalog
       *[other] { $catalogs } Kataloge
    } mit { $entries ->
        [one] 1 Eintrag
       *[other] { $entries } Einträgen
    }
connect-digits = Prüfziffern der Satzung: { $digits }
connect-done = Netz „{ $network }“: { $counts }, Signaturen geprüft
connect-next = Weiter: <cmd>{ $kreisnetz } suche WORT</cmd> · <cmd>{ $kreisnetz } liste</cmd> · <cmd>{ $kreisnetz } web</cmd>
connect-next-init = Weiter: Bürgschaften erbitten, falls Sie dort noch nicht Mitglied sind: <cmd>{ $kreisnetz } init</cmd>
connect-other-charter = Dieser Ordner folgt der Satzung von „{ $own }“ (Fassung { $own_version }, Prüfziffern { $own_digits }). Ihre Eingabe führt zu einer anderen: „{ $new }“ (Fassung { $new_version }, Prüfziffern { $new_digits }).
connect-private = Die Einladung nennt interne Adressen, die kreisnetz sonst nicht anwählt. Verbindungen dorthin sind jetzt erlaubt: { $ranges } (Einstellung network.private_ranges)
connect-replace = Ihre Identität und Ihre Einträge bleiben erhalten. Rufen Sie im Zweifel einen Treuhänder an und vergleichen Sie die Prüfziffern. Der anderen Satzung folgen? [j/n]
connect-would = Das Netz „{ $network }“ wurde gefunden; nichts wurde gespeichert

counts-blocked = nein: die Identität ist gesperrt
counts-mismatch = nein: die Identität hat einen anderen AGS
counts-not_eligible = nein: dafür nicht zuständig
counts-over_limit = nein: Höchstzahl überschritten
counts-unknown = noch nicht: Identität hier nicht bekannt
counts-yes = ja

course-on = { $stage } am { $day }
course-reused = nachgenutzt
course-running = in { $stage } seit { $day }
course-since = { $stage } seit { $day }
document-again = Noch einmal die Fragen zu { $name }. Mit der Eingabetaste bleibt die Antwort bestehen.

document-commits = Diese Version hat keine Versionshinweise. Seit der letzten Version gab es diese Commits:
document-commits-take = Diese Liste als Versionshinweise veröffentlichen? [j/N]
document-date = Datum des Dokuments, etwa 31.01.2026 (mit der Eingabetaste überspringen):
document-date-again = Datum des Dokuments, oder - für keines [{ $default }]:
document-description = Beschreibung, oder - für keine [wie oben]:
document-description-suggested = Vorschlag für die Beschreibung, aus den Überschriften der Unterlage:
document-licence = Was dürfen andere damit tun? Wählen Sie, oder nennen Sie das SPDX-Kürzel einer Lizenz.
document-licence-again = Die Lizenzangaben in den Dateien wurden geändert, fehlen oder ließen sich nicht vergleichen. Bisherige Lizenz: { $before }
document-licence-only = { $value } (nur diese Version der Lizenz)
document-licence-or-later = { $value } (auch spätere Versionen der Lizenz)
document-new = Einige Fragen zu { $name }. Die Eingabetaste übernimmt den Vorschlag.
document-pages =
    { $count ->
        [one] 1 Seite
       *[other] { $count } Seiten
    }
document-replace = Ist das eine neue Version eines Ihrer Einträge? Sie können auch dessen Kurznamen eingeben.
document-replace-entry = ja, sie ersetzt { $title } ({ $slug })
document-replace-none = nein, ein neuer Eintrag
document-repositories = Welche öffentliche Adresse hat Ihr Repository? Wählen Sie eine aus oder geben Sie eine andere ein; - steht für keine.
document-repository = Öffentliche Adresse des Repositorys, oder - für keine [{ $default }]:
document-requirements = Was braucht ein Kreis für den Betrieb? Nennen Sie Server, Datenbank und weitere Software sowie die nötigen Kenntnisse.
document-requirements-open = Voraussetzungen (mit der Eingabetaste überspringen):
document-requirements-stated = Voraussetzungen, oder - für keine [{ $default }]:
document-searchable = Der Text wird für alle durchsuchbar: Seine Wörter werden als Suchwörter veröffentlicht (insgesamt { $value }), bei langen Texten nur die häufigsten Substantive.
document-searchable-how = Mit --dry-run sehen Sie die Suchwörter. Um ohne Suchwörter zu veröffentlichen, geben Sie --searchable=nein an oder schreiben Sie searchable = false in den Entwurf.
document-summary = Kurzbeschreibung, oder - für keine [{ $default }]:
document-summary-foreign = In den Dateien steht dazu: { $text }
document-summary-open = Kurzbeschreibung in einem Satz (mit der Eingabetaste überspringen):
document-summary-software = Beschreiben Sie in einem Satz, was die Software leistet (Pflichtangabe):
document-task = Um welche kommunale Aufgabe geht es? Wählen Sie eine aus oder suchen Sie mit einem Stichwort nach weiteren.
document-title = Titel [{ $default }]:
document-titles = Wählen Sie einen Titel aus oder geben Sie einen eigenen ein.
document-type = Worum handelt es sich?
document-type-line = Worum handelt es sich? [{ $default }]:
document-version = Version [{ $default }]:
document-versions = Um welche Version handelt es sich bei diesem Commit? Wählen Sie eine aus oder geben Sie eine eigene ein.
document-versions-name = Um welche Version handelt es sich? Wählen Sie eine aus oder geben Sie eine eigene ein.
document-words = Die Suchwörter von { $slug }:

download-done = { $title } in { $to } gespeichert: { $count ->
        [one] 1 Datei
       *[other] { $count } Dateien
    }, { $size }, signiert von { $name }
download-install = Bitte spielen Sie diese Version ein und entfernen Sie die betroffene.
download-next = Falls Sie es nutzen, melden Sie das: <cmd>{ $kreisnetz } nachnutzen { QUOTE($ref) }</cmd>
download-next-update = Nach der Umstellung: <cmd>{ $kreisnetz } nachnutzen { QUOTE($ref) } --update</cmd>
download-package = Fertiges Paket: { $path }
download-resolve = Danach die Warnung beenden: <cmd>{ $kreisnetz } erledigen { QUOTE($ref) } --gone</cmd>
download-start = Beginnen Sie mit { $path }
export-done =
    { $file }: { $catalogs ->
        [one] 1 Katalog
       *[other] { $catalogs } Kataloge
    }, { $size }
export-next = Weiter: <cmd>{ $kreisnetz } import { QUOTE($file) }</cmd>
export-sha256 = SHA-256
export-skipped = bisher ohne Katalog: { $names }
export-would =
    Vorschau: { $file } wird geschrieben: { $catalogs ->
        [one] 1 Katalog
       *[other] { $catalogs } Kataloge
    }, { $size }

failure-asked = { $summary }. Angefragt bei: { $asked }
failure-code = [{ $slug }, Code { $exit }]
failure-example = zum Beispiel: { $line }
failure-first = Fehler: { $text }
failure-help = Hilfe: <cmd>kreisnetz hilfe { $topic }</cmd>
failure-hint = Tipp:  { $text }
failure-more = {"        "}{ $text }
failure-more-problems = … und { $count } weitere, die --json nennt
failure-suggestions =
    { $count ->
        [one] meinten Sie { $refs }?
       *[other] meinten Sie einen dieser Einträge? { $refs }
    }

failure-unreached-list =
    { $summary }
    { $unreached }
file-next = Weiter: <cmd>{ $kreisnetz } nachnutzen { QUOTE($ref) }</cmd>
file-saved = { $path }, { $size }: nach { $to } geschrieben
file-would-fetch = { $path }, { $size }, davon { $missing } zu holen bei { $holders }.
file-would-held = { $path }, { $size }: bereits vorhanden.
file-written = { $path }, { $size }: geprüft und nach { $to } geschrieben

finding-by-maker = { $kind } von { $name } (Herausgeber)
finding-limits = Grenzen: { $text }
finding-more =
    { $count ->
        [one] Ein weiterer Bericht aus { $name } ist
       *[other] { $count } weitere Berichte aus { $name } sind
    } hier nicht aufgeführt.
finding-on-service = zum Dienst „{ $title }“
finding-participants = Teilgenommen haben { $count } Personen.
finding-period = Gilt für die Zeit { $period }.

first-step = Veröffentlichen Sie ein erstes Dokument, samt Startbestand: <cmd>{ $kreisnetz } veröffentlichen konzept.pdf --starter</cmd>
found-address = Öffentlicher Hostname dieses Rechners, etwa kreisnetz.kreis.example (leer, wenn nicht erreichbar):

freshness-current = aktuell
freshness-expired = abgelaufen
freshness-left = ausgetreten am { $day }
freshness-recalled = zurückgerufen
freshness-silent = Herausgeber inaktiv seit { $day }
freshness-unchanged = unverändert seit { $day }
freshness-withdrawn = zurückgezogen

greeting =
    Willkommen bei kreisnetz. Hier teilen Landkreise ihre digitalen Lösungen.

    Die Kataloge abrufen, mit der Einladung eines Mitglieds:
    {"  "}<cmd>{ $kreisnetz } verbinden EINLADUNG</cmd>

    Einen Überblick gewinnen:
    {"  "}<cmd>{ $kreisnetz } liste</cmd>

    Eine Lösung finden, mit Ihren eigenen Worten:
    {"  "}<cmd>{ $kreisnetz } suche Helfer für Vereine</cmd>

    Sehen, was der erste Treffer kostet und wer ihn nutzt:
    {"  "}<cmd>{ $kreisnetz } zeige 1</cmd>

    Eine eigene Lösung anbieten:
    {"  "}<cmd>{ $kreisnetz } neu Lösung</cmd>

    Weitere Befehle: <cmd>kreisnetz hilfe</cmd>
handover-files-held = Die Dateien von { $slug } liegen bei: { $names }

head-first = erster
head-gap = Lücke
head-linked = lückenlos
head-oldest = ältester hier

head-restarted = erster nach Wiederherstellung oder Austritt
import-altered = die Datei wurde nachträglich verändert; übernommen wurden nur geprüfte Kataloge
import-cut_off = die Datei ist abgeschnitten; kopieren Sie sie neu und wiederholen Sie den Befehl
import-done =
    { $stored ->
        [one] 1 Katalog
       *[other] { $stored } Kataloge
    } gespeichert, { $held } schon vorhanden
import-next = Weiter: derselbe Befehl ohne --dry-run
import-nobody = unbekannter Herausgeber
import-nothing =
    Nichts Neues: { $held ->
        [one] 1 Katalog ist
       *[other] { $held } Kataloge sind
    } schon vorhanden
import-refused =
    { $count ->
        [one] 1 Katalog wurde
       *[other] { $count } Kataloge wurden
    } nicht übernommen:
import-would =
    Vorschau: { $stored ->
        [one] 1 Katalog
       *[other] { $stored } Kataloge
    } zu übernehmen, { $held } schon vorhanden. Nichts wurde gespeichert.

instant-day = { $day }, { $time }
instant-today = heute, { $time }
instant-yesterday = gestern, { $time }

invite-note = Senden Sie diese Zeile an alle, die die Kataloge des Netzes „{ $network }“ lesen möchten. Sie enthält nichts Vertrauliches und wird beim Befehl „verbinden“ angegeben, für den Beitritt eines Kreises bei „init“.

join-ask =
    { $count ->
        [0] Derzeit kann kein Mitglied für Sie bürgen.
        [one] Bitten Sie dieses Mitglied um eine Bürgschaft:
       *[other] Bitten Sie diese Mitglieder um eine Bürgschaft. Nötig sind drei aus zwei Ländern oder mehr als die Hälfte der Treuhänder; weitere geben Sicherheit:
    }
join-call = Wenn ein Mitglied anruft, lesen Sie beide Ziffernreihen vor. Sie können sie jederzeit nachsehen
join-mail-closing =
    Mit freundlichen Grüßen
    { $name }
    { $contact }
join-mail-request =
    Betreff: Bitte um Bürgschaft im Netz „{ $network }“: { $name }

    Sehr geehrte Damen und Herren,

    wir möchten dem Netz „{ $network }“ beitreten und bitten um Ihre Bürgschaft.
    Sie bestätigen damit lediglich, dass diese Identität tatsächlich unsere ist:

    Name: { $name }
    Prüfziffern der Identität: { $digits }
    Prüfziffern der Satzung: { $charter }

    Da sich E-Mails fälschen lassen, rufen Sie uns bitte unter der Nummer aus
    unserem offiziellen Internetauftritt an und gleichen Sie die Prüfziffern mit
    uns ab. Der folgende Befehl zeigt sie an und fragt vor dem Signieren nach.
    Bitte kopieren Sie alle Zeilen; beim Debian-Paket stellen Sie sudo voran.
join-mail-to = An: { $addresses }
join-no-mailbox = Postfach: siehe Internetseite
join-not-notified = Knoten nicht erreicht; die E-Mail genügt
join-notified = Ihre Anfrage liegt dem Knoten vor
join-send = Versenden Sie diese E-Mail. Sie steht auch in { $file }

lack-capacity = ein freier Platz: Das Netz hat die Höchstzahl an Mitgliedern erreicht
lack-counties =
    { $missing ->
        [one] die Bürgschaft von 1 Kreis
       *[other] die Bürgschaft von { $missing } Kreisen
    } (vorhanden: { $have }, erforderlich: { $need })
lack-laender =
    { $missing ->
        [one] eine Bürgschaft aus einem weiteren Land
       *[other] eine Bürgschaft aus jedem von { $missing } Ländern
    } (Länder bisher: { $have }, erforderlich: { $need })
lack-trustees =
    oder stattdessen { $missing ->
        [one] die Bürgschaft eines Treuhänders
       *[other] die Bürgschaft von { $missing } Treuhändern
    } (vorhanden: { $have }, erforderlich: { $need })

language-name =
    { $tag ->
        [de] Deutsch
        [en] Englisch
        [fr] Französisch
        [nl] Niederländisch
        [pl] Polnisch
       *[other] { $tag }
    }
lapsing =
    { $count ->
        [one] Dadurch verliert 1 Herausgeber die Mitgliedschaft; seine
       *[other] Dadurch verlieren { $count } Herausgeber die Mitgliedschaft; ihre
    } Einträge erscheinen dann in keiner Suche mehr:
lapsing-unknown = Wer dadurch die Mitgliedschaft verliert, lässt sich ohne die Kataloge der anderen nicht berechnen. Prüfen Sie es nach dem Start mit <cmd>{ $kreisnetz } pending</cmd>.
layout-names = 11
layout-see = Siehe: { $command }

leave-done = Sie sind ausgetreten, die Schlüssel sind vernichtet. Schalten Sie den Dienst ab und bewahren Sie das Wiederherstellungsblatt auf: Mit <cmd>{ $kreisnetz } recover</cmd> machen Sie den Austritt rückgängig.
leave-go-on = Dies ist Ihre letzte Veröffentlichung. Sie wird an etwaige weitere Mitglieder übergeben; danach werden die Schlüssel auf diesem Rechner vernichtet. Austreten? [j/n]
leave-title = { $name } tritt aus dem Netz aus; Einträge und Bürgschaften bleiben erhalten
licence-official = amtliches Werk (§ 5 UrhG)

licence-proprietary = proprietär
licence-unstated = nicht angegeben; Bedingungen beim Herausgeber erfragen
like-closest = Vergleich für { $county }. Kein Mitglied ist nach Einwohnerzahl und Dichte ähnlich. Am nächsten kommen: { $names }.
like-nobody = Vergleich für { $county }. Bisher hat kein vergleichbarer Kreis etwas eingetragen.
like-similar = Vergleich für { $county }. Nach Einwohnerzahl und Dichte ähnlich sind: { $names }.

mark-error = Fehler
mark-note = Hinweis
mark-warning = Warnung

mirror-mark = Angaben aus { $source }, ungeprüft
mirror-variant = in der Beschreibung von { $name }
money = { $amount }{"\u00A0"}€

next-answer = Antworten: <cmd>{ $kreisnetz } neu --answer { QUOTE($ref) }</cmd>
next-details = Näheres: <cmd>{ $kreisnetz } zeige { QUOTE($ref) }</cmd>
next-download = Speichern: <cmd>{ $kreisnetz } herunterladen { QUOTE($ref) }</cmd>
next-join = Interesse melden: <cmd>{ $kreisnetz } nachnutzen { QUOTE($ref) }</cmd>
next-publisher = Weitere Einträge: <cmd>{ $kreisnetz } zeige { QUOTE($ref) }</cmd>
next-request = Andere fragen: <cmd>{ $kreisnetz } neu Frage --title { QUOTE($words) }</cmd>
next-request-task = Andere fragen: <cmd>{ $kreisnetz } neu Frage --task { QUOTE($id) } --title "…"</cmd>
next-similar = Ähnliches: <cmd>{ $kreisnetz } zeige { QUOTE($ref) }</cmd>

next-topics = Nach Themen: <cmd>{ $kreisnetz } liste themen</cmd>
no = nein
not-stated = keine Angabe
nothing-written = Es wurde nichts gespeichert. Zum Ausführen lassen Sie --dry-run weg.

offer-begins = Von { $slug } wird damit die { $release } angeboten.
offer-changes = Von { $slug } wird damit die { $release } anstelle der { $before } angeboten.
offer-none = Von { $slug } wird keine Version angeboten. Veröffentlichen Sie eine neue, oder wählen Sie eine vorhandene: <cmd>{ $kreisnetz } bearbeiten { QUOTE($slug) }@VERSION --latest</cmd>
    .form = Von { $slug } wird danach keine Version angeboten. Um eine berichtigte oder eine frühere anzubieten, laden Sie deren Datei erneut hoch.
offer-stays = Von { $slug } wird weiterhin die { $release } angeboten.
origin-by = { $kind } von { $name }
origin-default = eingebaut
origin-listed-on = aufgenommen am { $day }
origin-released = erschienen am { $day }
origin-updated = aktualisiert am { $day }

other-users = Weitere Nachnutzer: { $mailboxes }
other-users-none = Postfächer weiterer Nachnutzer sind nicht bekannt.

others-choose = Für einen Kreis Ihrer Wahl vergleichen
others-column = Eingetragen von
others-lead = Zu diesen Aufgaben haben die genannten Kreise etwas eingetragen, { $county } bisher nicht.
others-none = Zu jeder Aufgabe, zu der sie etwas eingetragen haben, ist auch für { $county } etwas eingetragen.
others-title = Was andere Kreise haben

path-direct = direkt
path-proxy = Proxy

peer-backoff = später erneut
peer-banned = gesperrt
peer-dialling = wird verbunden

peers-none = Noch ist kein anderer Knoten bekannt. Einen Kreis laden Sie ein mit: <cmd>{ $kreisnetz } einladen</cmd>

peers-others = { $count ->
        [one] 1 weiterer Knoten hat keine Adresse oder wird derzeit nicht benötigt.
       *[other] { $count } weitere Knoten haben keine Adresse oder werden derzeit nicht benötigt.
    }
period-between = vom { $from } bis { $until }
period-from = ab { $from }
period-until = bis { $until }

prompt = ? { $text }
prompt-yes-or-no = Bitte antworten Sie mit j oder n.
provider-not_admitted = kein Mitglied mehr
quotation = „{ $text }“

ratio-density-less = { $percent }{"\u00A0"}% der Dichte
ratio-density-more = { $times }-mal so dicht besiedelt
ratio-density-same = fast gleich dicht besiedelt
ratio-population-less = { $percent }{"\u00A0"}% der Einwohner
ratio-population-more = { $times }-mal so viele Einwohner
ratio-population-same = fast gleich viele Einwohner

refused-bad_identity = seine Identität ist ungültig
refused-cut_off = er ist in der Datei nur unvollständig enthalten
refused-encoding_invalid = das Datenformat ist ungültig
refused-hash_mismatch = die Einträge weichen von den signierten ab
refused-internal = er ließ sich nicht mit Ihrem Katalog zusammenführen; der Grund steht im Protokoll des Knotens
refused-network_mismatch = er gehört zu einem anderen Netz
refused-not_admitted = sein Herausgeber ist nicht aufgenommen
refused-signature_invalid = die Signatur stammt nicht vom Herausgeber
refused-unknown_version = er erfordert eine neuere Version von kreisnetz

report-about = Dieser Bericht enthält keine Schlüssel, keine Kennwörter und keine Adressen aus dem Netz des Kreises. Was so aussieht, ist durch (…) oder (address) ersetzt.
report-checks = Prüfungen
report-log = Protokoll, letzte { $count } Zeilen
report-settings = Geänderte Einstellungen

resolve-gone = { $ref }: { $version } ist als entfernt vermerkt
resolve-kept = { $ref }: { $version } bleibt im Einsatz; bei einem weiteren Rückruf werden Sie erneut gewarnt
resolve-nothing = Dazu ist keine Warnung offen. Der Name eines Kreises steht nur für Warnungen wegen einer Sperre. Eine Version ohne Warnung tragen Sie mit EINTRAG@VERSION aus.
resolve-open = { $ref }: Für { $version } ist die Warnung noch offen
resolve-recorded = Bei künftigen Rückrufen werden Sie gewarnt: { $ref }, { $version }.
resolve-would = Erledigt würde { $ref }, { $version }.
row-answer = { $files ->
        [0] Antwort
        [one] Antwort mit 1 Datei
       *[other] Antwort mit { $files } Dateien
    }
row-by = von { $name }
row-county = Kreis
row-entries = { $count ->
        [one] 1 Eintrag
       *[other] { $count } Einträge
    }
row-joinable = Dienst zur Mitnutzung
row-link-only = { $type }, nur Link
row-partner = Partner
row-task = Aufgabe
row-topic = Handlungsfeld
row-unverified = ungeprüft
row-used-by = { $count ->
        [one] 1 Kreis nutzt es
       *[other] { $count } Kreise nutzen es
    }
row-weak = passt nur bedingt
service-status = { $state }: { $county }, verbundene Knoten: { $peers }, Einträge: { $entries }

service-status-warning = { $line }; { $warning }
sign-error = Fehler
sign-good = ok
sign-warning = Warnung

similar-uses = nutzt { $refs }
site-done = Website nach { $folder } geschrieben: { $files } Dateien, { $size }
site-forgotten = Die Website in { $folder } wird nicht mehr geprüft. Ihre Dateien wurden nicht gelöscht.
site-forgotten-unnamed = Die Website, die eine frühere Version exportiert hat, wird nicht mehr geprüft. Ihre Dateien wurden nicht gelöscht.
site-next = Öffnen Sie index.html in diesem Ordner, oder kopieren Sie den Ordner auf einen beliebigen Webserver. Nach Änderungen exportieren Sie erneut.

site-omitted = Wegen eines ausgeblendeten Eintrags fehlen im signierten Bündel der Website dessen Katalog und die Kataloge, die auf dessen Bürgschaften beruhen: { $names }. Ihre Seiten bleiben erhalten; wer sich nur mit der Website verbindet, erhält sie nicht.
solution-issuer = Herausgeber: { $vendor }
solution-programme-results = { $count ->
        [one] 1 Eintrag
       *[other] { $count } Einträge
    } aus diesem Programm
solution-used-by = genutzt von { $names }
solution-used-there = dort genutzt
solution-vendor = Hersteller: { $vendor }

sort-answer = Antwort
sort-joinable-service = Dienst zur Mitnutzung
sourcing-free = kostenfrei
sourcing-joinable = offen für andere Kreise
sourcing-paid = gegen Entgelt
sourcing-provider = Dienstleister: { $name }

standing-blocked = hier durch die lokale Regel gesperrt
standing-blocked_by_charter = durch die Satzung gesperrt
standing-lapsed = kein Mitglied mehr; der Katalog ist ausgeblendet und bleibt bis zu einem Jahr gespeichert
standing-pending = nicht aufgenommen
standing-replaced = kein Mitglied mehr; eine andere Identität ist an seine Stelle getreten
standing-unknown = eine Bürgschaft liegt vor; die Identität wird noch abgerufen

starter-programme = Entstanden im Rahmen von „{ $programme }“.
sync-behind =
    { $missing ->
        [one] 1 neuerer Katalog fehlt
       *[other] { $missing } neuere Kataloge fehlen
    } noch, { $updated } aktualisiert; Sie haben { $counts }
sync-done =
    { $updated ->
        [0] Keine Änderungen
        [one] 1 Katalog aktualisiert
       *[other] { $updated } Kataloge aktualisiert
    }; Bestand: { $counts }

tasks-all = Alle Aufgaben
tasks-empty-too = Auch Aufgaben ohne Einträge anzeigen
tasks-jump = Zu einem Handlungsfeld springen
tasks-lead = Wählen Sie eine Aufgabe, um zu sehen, was sich nachnutzen lässt und was Kreise dafür einsetzen.
tasks-title = Aufgaben

undo = Rückgängig: { $command }

update-added = neu
update-affected = Betroffen: { $folder }
update-ahead = In { $folder } bleibt { $version }. Angeboten wird { $offered }; sie ist nicht neuer.
update-changed = geändert
update-closer = Der Ordner entspricht eher { $closer }.
update-command = Ordner aktualisieren: <cmd>{ $kreisnetz } aktualisieren { QUOTE($folder) }</cmd>
update-compared = Dateien von { $release }: { $equal } gleich, { $count } geändert oder nicht vorhanden.
update-conflict-added = { $path }: Die Version fügt diese Datei hinzu, aber an ihrer Stelle liegt etwas von Ihnen.
update-conflict-changed = { $path }: Sie haben die Datei geändert, und die Version ändert Folgendes:
update-conflict-mode = { $path }: Sie haben die Datei geändert. Die Version ändert nur ihren Typ oder ob sie ausführbar ist.
update-conflict-more = Weitere Zeilen, nicht angezeigt: { $count }
update-conflict-removed = { $path }: Sie haben die Datei geändert, und die Version entfernt sie.
update-conflict-uncompared = { $path }: Sowohl Sie als auch die Version haben die Datei geändert. Sie ist binär, zu groß oder nicht abrufbar; daher fehlt der Zeilenvergleich.
update-declined = In { $folder } bleibt { $version }. Sie haben sie gewählt, als bereits { $offered } angeboten wurde.
update-done = { $folder } enthält nun { $ref }, { $after }
update-files = Dateien: { $added } neu, { $changed } geändert, { $removed } entfernt.
update-files-unknown = Die Dateien lassen sich nicht vergleichen, weil eine der beiden Listen nicht erreichbar ist.
update-forget = Aus dieser Liste streichen: <cmd>{ $kreisnetz } aktualisieren { QUOTE($folder) } --forget</cmd>
update-forgotten = { $folder } wird nicht mehr aufgeführt. Vor einem Rückruf von { $ref }, { $version }, werden Sie weiterhin gewarnt
update-from-dry-run = Es wurde nichts geschrieben. Ohne --dry-run wird der Ordner vermerkt und dann, sofern möglich, aktualisiert; die Zielversion bestimmen Sie mit --version.
update-from-go-on = Enthält { $folder } die Version { $release }? [j/n]
update-go-on = Den Ordner aktualisieren? [j/n]
update-holds = { $folder } enthält noch { $version }
update-is-current = { $folder } enthält bereits die angebotene { $version }.
update-kept = { $path } bleibt wie bei Ihnen, ohne die Änderungen der Version
update-no-folder = ohne Ordner
update-no-offer = In { $folder } bleibt { $version }. Derzeit wird nichts angeboten.
update-no-way-back = Die Dateien der { $before } liegen auf diesem Knoten nicht mehr vor. Um ohne den Herausgeber zurückkehren zu können, kopieren Sie den Ordner vorher
update-none = Es ist kein Ordner vermerkt. Hier erscheint, was Sie mit herunterladen oder nachnutzen --to speichern.
update-plan = { $folder }: von { $before } auf { $after }
update-release = { $version } laut Herausgeber:
update-release-bare = Zu { $version } gibt es keine Hinweise.
update-removed = entfernt
update-restored = { $path } war hier gelöscht und wird neu angelegt
update-state-current = aktuell
update-state-declined = Angebot abgelehnt
update-state-interrupted = Aktualisierung unterbrochen
update-state-missing = nicht mehr vorhanden
update-state-no-offer = kein Angebot
update-state-outdated = Aktualisierung verfügbar
update-state-unconfirmed = nur aus einer Sicherung bekannt
update-take = Dennoch wechseln: <cmd>{ $kreisnetz } aktualisieren { QUOTE($folder) } --version { QUOTE($version) }</cmd>
update-versions = { $version }, angeboten: { $offer }
update-warned = Zu dieser Version ist eine Warnung offen. Näheres: <cmd>{ $kreisnetz } posteingang</cmd>
update-would-finish = Eine Aktualisierung von { $folder } wurde unterbrochen. Ohne --dry-run wird sie zuerst abgeschlossen.
use-ended =
    { $count ->
        [one] 1 Kreis hat
       *[other] { $count } Kreise haben
    } die Prüfung oder Nutzung beendet
use-nobody = keine Meldung
use-none = keine Nutzung durch andere Kreise gemeldet
use-on-the-way =
    { $count ->
        [one] 1 Kreis prüft es oder führt
       *[other] { $count } Kreise prüfen es oder führen
    } es ein
use-running =
    { $count ->
        [one] 1 Kreis nutzt es
       *[other] { $count } Kreise nutzen es
    }

version-change = { $before } → { $after }
version-plain = kreisnetz { $version } ({ $target }), Format { $format }, Landkreise Stand { $counties }, { $licence }
version-revision = kreisnetz { $version } ({ $revision }, { $target }), Format { $format }, Landkreise Stand { $counties }, { $licence }

view-answers = { $count ->
        [0] Noch keine Antwort.
        [one] 1 Antwort.
       *[other] { $count } Antworten.
    }
view-copied = von { $name } aus { $source } übernommen, ungeprüft
view-deadline = Frist
view-files-readme = darunter { $path }
view-link = Link
view-listed = aufgenommen am { $day }
view-listed-by = eingetragen von { $name }
view-member-founding = Mitglied laut Satzung
view-member-vouched = Mitglied durch Bürgschaften
view-more = { $count } weitere (--all)
view-needs = Benötigt
view-needs-unstated = vom Herausgeber nicht angegeben
view-not-admitted = { $name } ist nicht in das Netz aufgenommen. Den Namen kann jeder angeben.
view-package = Paket
view-plans = Plant
view-price = Preis
view-readme = README lesen: <cmd>{ $kreisnetz } zeige { QUOTE($ref) } --readme</cmd>
view-related = Siehe auch
view-reports = { $count ->
        [one] 1 Bericht.
       *[other] { $count } Berichte.
    }
view-reports-some = { $count } von { $total } Berichten (mehr: --all).
view-source = Quelle
view-successor = Nachfolger
view-terms = Bedingungen
view-undated = undatiert, aufgenommen am { $day }
view-until = bis { $value }
view-upkeep = Wartung
view-used-by = Genutzt von
view-uses = Nutzt
withdraw-ask-copies = Ebenfalls löschen? [j/n]
withdraw-ask-pictures = Logo und Bildschirmfotos von { $slug } können dieselben Daten zeigen. Ebenfalls entfernen? [j/n]
withdraw-copy-entry = Der Eintrag „{ $slug }“
withdraw-copy-release = { $release } von „{ $slug }“
withdraw-go-on = Ein Vermerk mit Grund bleibt für alle sichtbar; Kopien bei anderen bleiben bestehen. Signieren? [j/n]
withdraw-rest = Die Daten können weiterhin öffentlich sein. So löschen Sie den Rest: { $command }
withdrawal-blocked = gesperrt
yes = ja
