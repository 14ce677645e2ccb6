table-answer-below-no = Nein, weglassen
table-answer-below-yes = Ja, weiterlesen
table-answer-conflict-keep = Wie veröffentlicht
table-answer-conflict-table = Wie in der Liste
table-answer-missing-ended = Beendet
table-answer-missing-keep = Beibehalten
table-answer-missing-withdraw = Zurückziehen
table-answer-private-keep = Öffentlich lassen
table-answer-private-withdraw = Endgültig zurückziehen
table-answer-status-ended = Nicht im Einsatz
table-answer-status-interest = Geplant
table-answer-status-introduction = Einführung
table-answer-status-operation = Betrieb
table-answer-use-new = Ein anderes Produkt
table-as-written = Erkannt aus „{ $what }“. Falls das nicht stimmt: --map { $choice }
table-ask = Ihre Antwort:
table-ask-optional = Ihre Antwort [später]:
table-column = Spalte
table-common = Das betrifft { $count } Zeilen.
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
table-count-changed = geändert
table-count-confirmed = bestätigt
table-count-left = weggelassen
table-count-merged = zusammengefasst
table-count-missing = { $value ->
        [one] Eintrag fehlt
       *[other] Einträge fehlen
    }
table-count-new = neu
table-count-open = { $value ->
        [one] Frage
       *[other] Fragen
    } offen
table-count-unchanged = unverändert
table-count-warned = mit Hinweis
table-count-withdrawn = zurückgezogen
table-field = { $field ->
        [name] Name
        [url] Webseite
        [repository] Quelltext
        [vendor] Hersteller
        [summary] Kurzbeschreibung
        [description] Beschreibung
        [note] Öffentliche Bemerkung
        [tasks] Aufgabe
        [keywords] Schlagworte
        [covers] Im Preis enthalten
        [stage] Status
        [operating-model] Betriebsmodell
        [provider] Dienstleister
        [procurement] Beschaffung
        [contract-until] Vertragsende
        [own] Eigenentwicklung
        [public] Veröffentlichen
        [confidential] Vertraulich
        [once] Einmalige Kosten
       *[yearly] Kosten im Jahr
    }
table-for-all = Für alle { $count } offenen Fragen dieser Art: { $answer }
table-go-on = Signieren und veröffentlichen? [j/N, oder eine Festlegung wie C=Hersteller]
table-heading = Überschrift
table-how = Beispiele für Festlegungen: --map C=Hersteller, --map D=jährlich,Tsd,netto, --map 17=ja, --map 17=nein, --map C17=TEXT. Mehr: kreisnetz hilfe veröffentlichen
table-how-missing = Für fehlende Einträge gibt es keep (beibehalten), ended (beendet), withdraw (zurückziehen) oder die Nummer der neuen Zeile. Eine Antwort für alle übrigen: --map missing:all=keep
table-listed = Falls dies { $what } ist, lassen Sie die Zeile weg, und: kreisnetz nachnutzen { $choice }
table-no-task = Keine Aufgabe
table-no-value = keine Angabe
table-now-row = Jetzt Zeile { $row }, { $name }
table-open = bitte festlegen
table-or-row = Oder die Nummer der neuen Zeile: { $rows }
table-overruled = { $field }: Es bleibt bei „{ $published }“ (in der Liste: { $table }).
table-question-below = Gehört „{ $subject }“ noch zur Liste?
table-question-conflict = { $subject }, { $detail }: Welche Angabe gilt?
table-question-missing = { $subject } steht nicht in der Liste
table-question-private = Ist { $subject } vertraulich?
table-question-status = { $subject ->
        [empty] Was gilt, wenn kein Status eingetragen ist?
        [struck] Was gilt für durchgestrichene Zeilen?
       *[other] Welchen Status bedeutet „{ $subject }“?
    }
table-question-task = Welche Aufgabe ist mit „{ $subject }“ gemeint?
table-question-use = Welcher Eintrag ist mit „{ $subject }“ gemeint?
table-read-as = Gelesen als
table-row = Zeile
table-rows = { $count ->
        [one] Zeile
       *[other] Zeilen
    } { $list }
table-same = Meinen Sie { $what }? Dann: --map { $choice }
table-sample = Beispiel
table-task = Passt die Aufgabe „{ $what }“? Dann: --map { $choice }
table-totals = { $count ->
        [0] Keine Zeilen
        [one] 1 Zeile:
       *[other] { $count } Zeilen:
    } { $list }
table-type-letter = Bitte geben Sie den Buchstaben der Antwort ein.
table-unread = nicht gelesen
table-why-below = { $rows }: Darüber steht eine Leerzeile. Ohne Antwort endet die Liste dort.
table-why-conflict = { $rows }: Die Angabe wurde von Hand geändert, und die Liste nennt jetzt etwas anderes.
table-why-missing = Wurde die Zeile umbenannt, nennen Sie die neue Zeile, damit kein zweiter Eintrag entsteht. Ist diese vertraulich, wird der Eintrag zurückgezogen.
table-why-private = { $rows }: Dort steht „{ $detail }“. Ein zurückgezogener Eintrag lässt sich nicht wiederherstellen.
table-why-status = { $rows }. Ihre Antwort gilt auch für künftige Listen.
table-why-task = { $rows }: Eine Aufgabe dieses Namens gibt es nicht.
table-why-use = { $rows }: Der Name allein ist nicht eindeutig.
table-withdrawal = Der Eintrag wird endgültig zurückgezogen. Seine Adresse, die den Namen enthält, bleibt sichtbar. Was jemand schon gespeichert hat, lässt sich nicht zurückholen.
