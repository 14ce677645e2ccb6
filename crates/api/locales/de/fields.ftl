# Die Felder der Einträge, wie man sie sagt; wording/fields.rs erklärt die Namen.

label-about = Betrifft
label-accessibility = Barrierefreiheit
label-adoption-dates = Verlauf
label-adoption-provider = Dienstleister
label-ags = Gebiet
label-area_km2 = Fläche
label-asset-costs = Laut Anbieter
label-audience = Für
label-authority = Angaben
label-call = Anträge
label-channels = Erreichbar
label-class = Ebene
label-competences = Kompetenzen
label-confirmed_on = Bestätigt am
label-connection = Anbindung
label-costs = Kosten
label-course = Kurs
label-days_each = Umfang
label-effort_days = Einführung
label-ended_reason = Beendet
label-evaluation-lessons = Erkenntnisse
label-export_url = Offene Daten
label-feedback-audience = Befragt wurden
label-fees = Gebühren
label-licence = Lizenz
label-limitations = Grenzen
label-maintenance = Wartung
label-matched = Hilfe durch
label-material = Material
label-need = Gesucht
label-nodes = Knoten
label-operating_model = Betrieb
label-operating_models = Betrieb
label-outcome = Umsetzung
label-participants = Teilnahme
label-participation-audience = Gefragt sind
label-position = Lage
label-privacy = Datenschutz
label-processing_days = Bearbeitung
label-programmes = Programme
label-provider = Angeboten von
label-publisher = Kennung
label-question = Frage
label-ratings = Bewertung
label-recommendation = Fazit
label-regions = Regionen
label-reply_to = Stellungnahme zu
label-requirements = Voraussetzungen
label-responses = Rücklauf
label-rural_only = Gilt
label-rural_type = Raumtyp
label-scores = Bewertung
label-software = Technik
label-source = Quelle
label-target = Für
label-terms = Förderung
label-text = Wortlaut
label-type = Art
label-uses = Läuft mit

approval-masculine = vom { $body } beschlossen am { $day }
approval-feminine = von der { $body } beschlossen am { $day }
approval-other = beschlossen am { $day } ({ $body })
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

phrase-area_km2 = { $value } km²
phrase-costs-what = für { $value }
phrase-costs-year = Stand { $value }
phrase-course-hours =
    { $value } { $raw ->
        [one] Stunde
       *[other] Stunden
    }
phrase-course-languages = auf { $value }
phrase-channels-url = unter { $value }
phrase-dates-on = am { $value }
phrase-dates-capacity =
    { $value } { $raw ->
        [one] Platz
       *[other] Plätze
    }
phrase-dates-url = Anmeldung unter { $value }
phrase-days_each =
    { $value } { $raw ->
        [one] Tag
       *[other] Tage
    } je Platz
phrase-duties-transfer = Übertragbarkeit { $value }
phrase-duties-open_source = offener Quelltext { $value }
phrase-effort_days =
    { $value } { $raw ->
        [one] Personentag
       *[other] Personentage
    }
phrase-maintenance-by = durch { $value }
phrase-maintenance-until = bis { $value }
phrase-metrics-baseline = anfangs { $value }
phrase-metrics-actual = zuletzt { $value }
phrase-metrics-target = angestrebt { $value }
phrase-metrics-as_of = Stand { $value }
phrase-nodes-addresses = erreichbar unter { $value }
phrase-nodes-storage_gib = mit { $value } GiB für Dateien anderer
phrase-nuts3-version = Fassung von { $value }
phrase-participants =
    { $value } { $raw ->
        [one] Person
       *[other] Personen
    }
phrase-population-date = am { $value }
phrase-position-lat = { $value }° Nord
phrase-position-lon = { $value }° Ost
phrase-processing_days =
    { $raw ->
        [0] am selben Tag
        [one] innerhalb eines Tages
       *[other] innerhalb von { $value } Tagen
    }
phrase-product-vendor = von { $value }
phrase-programmes-programme = in { $value }
phrase-responses = { $value } Antworten
phrase-rural_only =
    { $raw ->
        [true] nur
       *[false] nicht nur
    } für ländliche Räume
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
phrase-terms-max_eur = bis zu { $value }
phrase-terms-max_months =
    für höchstens { $value } { $raw ->
        [one] Monat
       *[other] Monate
    }
phrase-terms-projects =
    { $raw ->
        [one] ein
       *[other] { $value }
    } Vorhaben
phrase-terms-total_eur = insgesamt { $value }
phrase-terms-own_share_percent = { $value }{"\u00A0"}% Eigenanteil

spoken-accessibility-full = barrierefrei
spoken-accessibility-partial = teilweise barrierefrei
spoken-accessibility-none = nicht barrierefrei
spoken-authority-funder = vom Fördergeber selbst
spoken-authority-notice = als Hinweis, nicht vom Fördergeber selbst
spoken-channel-online = online
spoken-channel-app = per App
spoken-channel-phone = telefonisch
spoken-channel-letter = per Post
spoken-channel-mail = per E-Mail
spoken-channel-terminal = am Terminal
spoken-cost-basis-per-year = im Jahr
spoken-cost-confidence-actual = { sureness-settled }
spoken-cost-confidence-offer = { sureness-offer }
spoken-cost-confidence-estimate = { sureness-estimated }
spoken-course-format-on-site = in Präsenz
spoken-course-format-self-paced = zum Selbstlernen
spoken-course-format-blended = teils in Präsenz, teils online
spoken-duty-none = wird nicht verlangt
spoken-duty-recommended = wird empfohlen
spoken-duty-required = ist Pflicht
spoken-duty-unknown = ist ungeklärt
spoken-ended-reason-cost = aus Kostengründen
spoken-ended-reason-technology = aus technischen Gründen
spoken-ended-reason-staff = aus personellen Gründen
spoken-ended-reason-demand = wegen zu geringer Nachfrage
spoken-ended-reason-replaced = zugunsten einer anderen Lösung
spoken-ended-reason-programme-ended = mit dem Ende der Förderung
spoken-ended-reason-legal = aus rechtlichen Gründen
spoken-ended-reason-recall = wegen eines Rückrufs
spoken-ended-reason-other = aus sonstigen Gründen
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
spoken-state-operation = in Betrieb
spoken-state-development = in Entwicklung
spoken-state-trial = im Probebetrieb
