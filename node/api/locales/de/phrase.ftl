### The values of fields within a sentence; see `label.ftl`.

phrase-costs-estimate =
    { $raw ->
        [true] geschätzt
       *[false] nicht geschätzt
    }
phrase-costs-once = { $value } einmalig
phrase-costs-yearly = { $value } im Jahr
phrase-effort_days =
    { $value } { $raw ->
        [one] Personentag
       *[other] Personentage
    }
phrase-maintenance-by = durch { $value }
phrase-nodes-addresses = erreichbar unter { $value }
phrase-nodes-keeps_copies =
    { $raw ->
        [true] bewahrt Dateien anderer auf
       *[other] bewahrt keine Dateien anderer auf
    }
phrase-own_share = { $value }{"\u00A0"}%
phrase-participants =
    { $value } { $raw ->
        [one] Person
       *[other] Personen
    }
phrase-product-vendor = von { $value }
