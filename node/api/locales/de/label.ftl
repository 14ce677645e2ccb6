### The fields of entries. `node/wording/src/fields.rs` explains the keys.

label-about = Betrifft
label-accessibility = Barrierefreiheit
label-adoption-provider = Dienstleister
label-ags = Gebiet
label-asset-costs = Laut Herausgeber
label-audience = Für
label-class = Ebene
label-costs = Kosten
label-effort_days = Einführung
label-licence = Lizenz
label-maintenance = Wartung
label-nodes = Knoten
label-operating_model = Betrieb
label-paid = Entgelt
label-participants = Teilnahme
label-privacy = Datenschutz
label-publisher = Kennung
label-recommendation = Fazit
label-requirements = Voraussetzungen
label-type = Art
label-url = Internetadresse
label-uses = Läuft mit
