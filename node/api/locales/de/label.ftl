### The fields of entries. `node/wording/src/fields.rs` explains the keys.

label-about = Betrifft
label-accessibility = Barrierefreiheit
label-adoption-provider = Dienstleister
label-ags = Gebiet
label-answer = Antwort
label-asset-costs = Laut Herausgeber
label-audience = Für
label-class = Ebene
label-confirmed_on = Bestätigt am
label-costs = Kosten
label-effort_days = Einführung
label-export_url = Frühere Exporte
label-joinable = offen für andere Kreise
label-joinable-service = Dienst zur Mitnutzung
label-licence = Lizenz
label-maintenance = Wartung
label-nodes = Knoten
label-operating_model = Betrieb
label-paid = Entgelt
label-participants = Teilnahme
label-privacy = Datenschutz
label-programme-results = { $count ->
        [one] 1 Eintrag
       *[other] { $count } Einträge
    } aus diesem Programm
label-programmes = Programme
label-provider = Angeboten von
label-publisher = Kennung
label-recommendation = Fazit
label-requirements = Voraussetzungen
label-software = Technik
label-source = Quelle
label-text = Wortlaut
label-type = Art
label-url = Internetadresse
label-uses = Läuft mit
