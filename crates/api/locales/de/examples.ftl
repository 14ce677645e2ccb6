# Beispiele in der Hilfe jedes Befehls. Ein Test prüft ihre Syntax.

help-examples = Beispiele

help-examples-init =
    kreisnetz einrichten
    kreisnetz einrichten --county Uelzen --contact digital@kreis.example
    kreisnetz einrichten --found --address kreisnetz.kreis.example

help-examples-run =
    kreisnetz starten
    kreisnetz starten --verbose

help-examples-status =
    kreisnetz status
    kreisnetz status --wait --timeout 60s

help-examples-doctor =
    kreisnetz diagnose
    kreisnetz diagnose --pre https://kreisnetz.kreis.example

help-examples-publish =
    kreisnetz veröffentlichen konzept.pdf
    kreisnetz veröffentlichen software.xlsx --dry-run

help-examples-withdraw =
    kreisnetz zurückziehen rufbus --reason Irrtum

help-examples-acknowledge =
    kreisnetz bestätigen --dry-run

help-examples-search =
    kreisnetz suche Helfer für Vereine
    kreisnetz suche Buchung --kind Lösung --land NI

help-examples-list =
    kreisnetz liste themen
    kreisnetz liste neueste --topic Verkehr
    kreisnetz liste andere uelzen

help-examples-show =
    kreisnetz zeige uelzen/heidehelfer
    kreisnetz zeige uelzen
    kreisnetz zeige https://kreis.example/entries/uelzen/heidehelfer

help-examples-adopt =
    kreisnetz nachnutzen uelzen/heidehelfer
    kreisnetz nachnutzen uelzen/heidehelfer --stage Betrieb --cost-year 1.200
    kreisnetz nachnutzen --title TEVIS --vendor Kommunix --task terminvergabe

help-examples-adoptions =
    kreisnetz nachnutzungen --newer

help-examples-compare =
    kreisnetz vergleiche uelzen/heidehelfer coesfeld/raumkauz
    kreisnetz vergleiche 1 3 -o vergleich.xlsx

help-examples-paper =
    kreisnetz vorlage 1 3 -o vorlage.docx
    kreisnetz vorlage --search Abfallkalender -o vermerk.docx

help-examples-inbox =
    kreisnetz posteingang
    kreisnetz posteingang clear

help-examples-charter =
    kreisnetz satzung zeigen
    kreisnetz satzung unterzeichnen charter.cbor

help-examples-vouch =
    kreisnetz bürgen
    kreisnetz bürgen coesfeld

help-examples-pending =
    kreisnetz aufnahme
    kreisnetz aufnahme ignore coesfeld

help-examples-trust =
    kreisnetz vertrauen coesfeld
    kreisnetz vertrauen coesfeld --block

help-examples-recover =
    kreisnetz wiederherstellen --sheet blatt.txt --dry-run
help-examples-leave =
    kreisnetz austreten --sheet blatt.txt --dry-run

help-examples-peers =
    kreisnetz verbindungen

help-examples-export =
    kreisnetz exportieren site website
    kreisnetz exportieren bundle -o kataloge.bundle
    kreisnetz exportieren dcat -o katalog.ttl

help-examples-import =
    kreisnetz importieren kataloge.bundle --dry-run

help-examples-backup =
    kreisnetz sicherung anlegen /var/backups/kreisnetz
    kreisnetz sicherung prüfen

help-examples-config =
    kreisnetz einstellungen zeigen --origin
    kreisnetz einstellungen setzen ui.lang de

help-examples-web =
    kreisnetz seite --open

help-examples-version =
    kreisnetz version --json

help-examples-completions =
    kreisnetz completions bash

help-examples-man =
    kreisnetz man --to man1

help-examples-help =
    kreisnetz hilfe suche
    kreisnetz hilfe alle
help-examples-new =
    kreisnetz neu Dienst
    kreisnetz neu software.xlsx
help-examples-edit =
    kreisnetz bearbeiten county
    kreisnetz bearbeiten rufbus
help-examples-undo =
    kreisnetz rückgängig --dry-run
