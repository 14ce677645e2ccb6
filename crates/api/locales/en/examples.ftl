# Examples in the help of each command. A test parses them.

help-examples = Examples

help-examples-init =
    kreisnetz init
    kreisnetz init --county Uelzen --contact digital@kreis.example
    kreisnetz init --found --address kreisnetz.kreis.example

help-examples-run =
    kreisnetz run
    kreisnetz run --verbose

help-examples-status =
    kreisnetz status
    kreisnetz status --wait --timeout 60s

help-examples-doctor =
    kreisnetz doctor
    kreisnetz doctor --pre https://kreisnetz.kreis.example

help-examples-publish =
    kreisnetz publish konzept.pdf
    kreisnetz publish software.xlsx --dry-run

help-examples-withdraw =
    kreisnetz withdraw rufbus --reason mistake

help-examples-acknowledge =
    kreisnetz acknowledge --dry-run

help-examples-search =
    kreisnetz search volunteers
    kreisnetz search booking --kind asset --land NI

help-examples-list =
    kreisnetz list topics
    kreisnetz list newest --topic mobility
    kreisnetz list others uelzen

help-examples-show =
    kreisnetz show uelzen/heidehelfer
    kreisnetz show uelzen
    kreisnetz show https://kreis.example/entries/uelzen/heidehelfer

help-examples-adopt =
    kreisnetz adopt uelzen/heidehelfer
    kreisnetz adopt uelzen/heidehelfer --stage operation --cost-year 1200
    kreisnetz adopt --title TEVIS --vendor Kommunix --task terminvergabe

help-examples-adoptions =
    kreisnetz adoptions --newer

help-examples-compare =
    kreisnetz compare uelzen/heidehelfer coesfeld/raumkauz
    kreisnetz compare 1 3 -o comparison.xlsx

help-examples-paper =
    kreisnetz paper 1 3 -o paper.docx
    kreisnetz paper --search Abfallkalender -o record.docx

help-examples-inbox =
    kreisnetz inbox
    kreisnetz inbox clear

help-examples-charter =
    kreisnetz charter show
    kreisnetz charter sign charter.cbor

help-examples-vouch =
    kreisnetz vouch
    kreisnetz vouch coesfeld

help-examples-pending =
    kreisnetz pending
    kreisnetz pending ignore coesfeld

help-examples-trust =
    kreisnetz trust coesfeld
    kreisnetz trust coesfeld --block

help-examples-recover =
    kreisnetz recover --sheet sheet.txt --dry-run
help-examples-leave =
    kreisnetz leave --sheet sheet.txt --dry-run

help-examples-peers =
    kreisnetz peers

help-examples-export =
    kreisnetz export site website
    kreisnetz export bundle -o catalogs.bundle
    kreisnetz export dcat -o catalog.ttl

help-examples-import =
    kreisnetz import catalogs.bundle --dry-run

help-examples-backup =
    kreisnetz backup create /var/backups/kreisnetz
    kreisnetz backup verify

help-examples-config =
    kreisnetz config show --origin
    kreisnetz config set ui.lang de

help-examples-web =
    kreisnetz web --open

help-examples-version =
    kreisnetz version --json

help-examples-completions =
    kreisnetz completions bash

help-examples-man =
    kreisnetz man --to man1

help-examples-help =
    kreisnetz help search
    kreisnetz help all
help-examples-new =
    kreisnetz new service
    kreisnetz new software.xlsx
help-examples-edit =
    kreisnetz edit county
    kreisnetz edit rufbus
help-examples-undo =
    kreisnetz undo --dry-run
