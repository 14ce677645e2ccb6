# Bündel: was geschrieben, was übernommen wird, und warum ein Katalog nicht.

error-usage-publiccode_software = { $ref } ist keine Software
error-usage-publiccode_repository = { $ref } nennt keine Adresse des Quelltexts, die publiccode.yml verlangt
error-usage-publiccode_contractor = { $ref } wird vertraglich gepflegt, nennt aber keine Einrichtung oder kein Vertragsende
error-usage-publiccode_contact = Weder { $ref } noch der Herausgeber nennt eine Kontaktstelle
error-usage-publiccode_language = { $ref } nennt seine Sprachen nicht mit Kürzeln wie de oder en
error-usage-publiccode_description = { $ref } hat keine Beschreibung mit mindestens 150 Zeichen, die publiccode.yml verlangt
error-usage-publiccode_missing = In { $ref } fehlt die Angabe „{ $field }“, die publiccode.yml verlangt
hint-usage-publiccode = das kann nur der Herausgeber ergänzen; die vorhandenen Angaben: kreisnetz zeige { $ref }

export-done =
    { $file }: { $catalogs ->
        [one] 1 Katalog
       *[other] { $catalogs } Kataloge
    }, { $entries ->
        [one] 1 Eintrag
       *[other] { $entries } Einträge
    }, { $size }
export-would =
    Vorschau: { $file } wird geschrieben: { $catalogs ->
        [one] 1 Katalog
       *[other] { $catalogs } Kataloge
    }, { $entries ->
        [one] 1 Eintrag
       *[other] { $entries } Einträge
    }, { $size }
export-sha256 = SHA-256
export-skipped = bisher ohne Katalog: { $names }
export-next = Weiter: kreisnetz import { $file }

import-done =
    { $stored ->
        [one] 1 Katalog
       *[other] { $stored } Kataloge
    } mit { $entries ->
        [one] 1 Eintrag
       *[other] { $entries } Einträgen
    } gespeichert, { $held } schon vorhanden
import-would =
    Vorschau: { $stored ->
        [one] 1 Katalog
       *[other] { $stored } Kataloge
    } mit { $entries ->
        [one] 1 Eintrag
       *[other] { $entries } Einträgen
    } zu übernehmen, { $held } schon vorhanden. Nichts wurde gespeichert.
import-nothing =
    Nichts Neues: { $held ->
        [one] 1 Katalog ist
       *[other] { $held } Kataloge sind
    } schon vorhanden ({ $stored } neu, Einträge: { $entries })
import-refused =
    { $count ->
        [one] 1 Katalog wurde
       *[other] { $count } Kataloge wurden
    } nicht übernommen:
import-nobody = unbekannter Herausgeber
import-cut_off = die Datei ist abgeschnitten; kopieren Sie sie neu und wiederholen Sie den Befehl
import-altered = die Datei wurde nachträglich verändert; übernommen wurden nur geprüfte Kataloge
import-next = Weiter: derselbe Befehl ohne --dry-run

refused-encoding_invalid = das Datenformat ist ungültig
refused-unknown_version = er erfordert eine neuere Version von kreisnetz
refused-network_mismatch = er gehört zu einem anderen Netz
refused-not_admitted = sein Herausgeber ist nicht aufgenommen
refused-signature_invalid = die Signatur stammt nicht vom Herausgeber
refused-bad_identity = seine Identität ist ungültig
refused-hash_mismatch = die Einträge weichen von den signierten ab
refused-internal = er ließ sich nicht mit Ihrem Katalog zusammenführen; der Grund steht im Protokoll des Knotens
refused-cut_off = er ist in der Datei nur unvollständig enthalten

warning-no_export_url = Dateien ohne Abrufadresse wurden weggelassen: { $where }; der Herausgeber kann dafür export_url im Eintrag „node“ eintragen
warning-bundle_cut_off = das Bündel ist abgeschnitten
warning-bundle_altered = das Bündel wurde nachträglich verändert

error-import_invalid-bundle = Die Datei ist kein Bündel
error-import_invalid-download = { $url } lässt sich nicht laden: { $why }
error-import_invalid-bundle_newer = Das Bündel stammt von einer neueren Version
error-network_mismatch-bundle = Das Bündel gehört zum Netz { $bundle }, dieser Knoten zu { $expected }
error-not_found-catalogs = Es gibt noch keinen Katalog, der sich exportieren ließe
error-store_damaged-export = Der Export wurde abgebrochen; der Grund steht im Protokoll des Knotens
hint-exists-yes = mit --yes ersetzen
hint-import_invalid-bundle =
    ein anderer Kreis erstellt es mit: kreisnetz export bundle -o DATEI
    eigene Software beschreiben: kreisnetz neu Dienst
    eine Tabelle oder publiccode.yml einlesen: kreisnetz veroeffentlichen DATEI
hint-import_invalid-download = die Datei mit dem Browser laden, dann: kreisnetz import DATEI
hint-import_invalid-bundle_newer = das neuere kreisnetz installieren
hint-network_mismatch-bundle = ein Bündel des eigenen Netzes anfordern

progress-export = Ausgeben
progress-fetch = Laden
progress-write = Schreiben
progress-import = Übernehmen
progress-check = Prüfen
progress-figures = { $share } %  { $done }/{ $total }  { $rate }/s  noch { $seconds } s
progress-figures-open = { $done }  { $rate }/s
progress-line = { $phase }: { $figures }
progress-done = { $phase }: fertig nach { $seconds } s
derived-done = { $file } geschrieben, { $size }
derived-would = Vorschau: { $file } wird geschrieben, { $size }. Es wurde nichts gespeichert.
site-done = Website nach { $folder } geschrieben: { $files } Dateien, { $size }
site-next = Öffnen Sie index.html in diesem Ordner, oder kopieren Sie den Ordner auf einen beliebigen Webserver. Nach Änderungen exportieren Sie erneut.
warning-site_legal = Der Website fehlt der Link zum Impressum oder zur Datenschutzerklärung. Setzen Sie web.legal_notice und web.privacy_statement und exportieren Sie erneut, bevor sie ins Internet geht.
hint-exists-site = diese Datei stammt aus keinem früheren Export; verschieben Sie sie, oder nennen Sie einen anderen Ordner
hint-permission_denied-site = die Website wird auch unter sudo mit Ihren eigenen Rechten geschrieben; zuvor ausführen: sudo install -d -o $USER { $path }
