table-column = Spalte
table-cost-field = { $period ->
        [once] Kosten einmalig
        [monthly] Kosten monatlich
       *[yearly] Kosten jährlich
    }, { $thousands ->
        [true] Tausend Euro
       *[false] Euro
    } { $net ->
        [true] netto (+19 %)
       *[false] brutto
    }
table-field = { $field ->
        [name] Name
        [url] Webseite
        [repository] Quelltext
        [vendor] Hersteller
        [summary] Kurzbeschreibung
        [description] Beschreibung
        [note] Öffentliche Bemerkung
        [tasks] Aufgabe oder Schlagworte
        [stage] Status
        [operating-model] Betriebsmodell
        [provider] Dienstleister
        [procurement] Beschaffung
        [contract-until] Vertragsende
        [own] Eigenentwicklung
        [public] Veröffentlichen
        [confidential] Vertraulich
        [once] einmalig
       *[yearly] im Jahr
    }
table-go-on = Signieren und veröffentlichen? [j/N, oder eine Festlegung wie C=Hersteller]
table-heading = Überschrift
table-how = Festlegen lässt sich etwa: --map C=Hersteller, --map D=jährlich,Tsd,netto, --map 17=nein, --map C17=TEXT. Mehr: kreisnetz hilfe veröffentlichen
table-listed = Falls dies { $known } ist, lassen Sie die Zeile weg, und: kreisnetz nachnutzen { $ref }
table-open = bitte festlegen
table-read-as = Gelesen als
table-row = Zeile
table-same = Meinen Sie { $known }? Dann: --map { $row }={ $ref }
table-sample = Beispiel
table-totals = Zeilen: { $new } neu, { $changed } geändert, { $unchanged } unverändert, { $left } weggelassen; { $warned } mit Hinweis
table-unread = nicht gelesen
