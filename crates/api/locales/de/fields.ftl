# Die Felder der Einträge, wie man sie sagt; wording/fields.rs erklärt die Namen.

label-about = Betrifft
label-accessibility = Barrierefreiheit
label-adoption-provider = Dienstleister
label-ags = Gebiet
label-asset-costs = Laut Herausgeber
label-audience = Für
label-class = Ebene
label-confirmed_on = Bestätigt am
label-costs = Kosten
label-url = Adresse
label-paid = Entgelt
label-effort_days = Einführung
label-export_url = Offene Daten
label-licence = Lizenz
label-maintenance = Wartung
label-nodes = Knoten
label-operating_model = Betrieb
label-participants = Teilnahme
label-privacy = Datenschutz
label-programmes = Programme
label-provider = Angeboten von
label-publisher = Kennung
label-recommendation = Fazit
label-requirements = Voraussetzungen
label-software = Technik
label-source = Quelle
label-text = Wortlaut
label-type = Art
label-uses = Läuft mit

language-name =
    { $tag ->
        [de] Deutsch
        [en] Englisch
        [fr] Französisch
        [it] Italienisch
        [nl] Niederländisch
        [pl] Polnisch
       *[other] { $tag }
    }
platform-name =
    { $tag ->
        [web] Webbrowser
        [android] Android
        [ios] iOS
        [linux] Linux
        [mac] macOS
        [windows] Windows
       *[other] „{ $tag }“
    }

phrase-effort_days =
    { $value } { $raw ->
        [one] Personentag
       *[other] Personentage
    }
phrase-maintenance-by = durch { $value }
phrase-maintenance-until = bis { $value }
phrase-nodes-addresses = erreichbar unter { $value }
phrase-nodes-storage_gib = mit { $value } GiB für Dateien anderer
phrase-participants =
    { $value } { $raw ->
        [one] Person
       *[other] Personen
    }
phrase-costs-once = { $value } einmalig
phrase-costs-yearly = { $value } im Jahr
phrase-costs-estimate =
    { $raw ->
        [true] geschätzt
       *[false] nicht geschätzt
    }
phrase-own_share = { $value }{"\u00A0"}%
phrase-software-based_on = beruht auf { $value }
phrase-population-date = am { $value }
phrase-product-vendor = von { $value }
phrase-programmes-programme = in { $value }
phrase-software-platforms = verfügbar für { $value }
phrase-software-categories = Einsatzgebiet { $value }
phrase-software-scopes = Aufgabenbereich { $value }
phrase-software-languages = auf { $value }
phrase-software-localisation_ready =
    { $raw ->
        [true] übersetzbar
       *[false] nicht für weitere Sprachen vorbereitet
    }
phrase-software-depends_on = setzt { $value } voraus

spoken-accessibility-full = barrierefrei
spoken-accessibility-partial = teilweise barrierefrei
spoken-accessibility-none = nicht barrierefrei
spoken-level-county = Landkreis
spoken-maintenance-internal = durch den Kreis
spoken-maintenance-contract = durch einen Dienstleister
spoken-maintenance-community = durch die Gemeinschaft der Nutzer
spoken-maintenance-maker = durch den Hersteller
spoken-maintenance-none = wird nicht gewartet
spoken-operating-model-self-hosted = im eigenen Haus
spoken-operating-model-it-provider = beim kommunalen IT-Dienstleister
spoken-operating-model-joint = beim anbietenden Kreis
spoken-operating-model-saas = bei einem Unternehmen
spoken-operating-model-efa = als EfA-Dienst
spoken-privacy-none = verarbeitet keine personenbezogenen Daten
spoken-privacy-personal = verarbeitet personenbezogene Daten
spoken-privacy-special = verarbeitet besonders geschützte Daten (Art. 9 DSGVO)
spoken-recommendation-rollout = Einführung empfohlen
spoken-recommendation-adapt = Anpassung empfohlen
spoken-recommendation-stop = Einstellung empfohlen
spoken-stage-operation = in Betrieb
spoken-stage-introduction = in Einführung
spoken-state-operation = in Betrieb
spoken-state-trial = im Probebetrieb
