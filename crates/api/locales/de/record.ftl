### The record of a search, for the file.

record-also = Außerdem berücksichtigt: { $value }
record-assessment = Bewertung
record-assessment-text = [Was daraus für das Vorhaben folgt.] [Datum, Unterschrift]
record-catalogs =
    Durchsucht { $count ->
        [one] wurde der Katalog eines Mitglieds
       *[other] wurden { $count } Kataloge von Mitgliedern
    } des Netzes.
record-changed = Aktualisiert
record-expired = Abgelaufene Einträge sind nicht mitgezählt ({ $count }).
record-filter =
    { $name ->
        [kind] Art
        [topic] Handlungsfeld
        [land] Land
        [publisher] Herausgeber
        [evidence] Nachweis
        [operating_model] Betrieb
        [audience] Zielgruppe
        [min_adopters] Mindestzahl der Nutzer
       *[other] { $name }
    }: { $values }
record-filters = Eingegrenzt auf { $value }
record-first = Aufgeführt sind die ersten { $shown }.
record-hits = Die Suche ergab { $total } Treffer.
record-letterhead = { $county } · [Fachdienst] · Aktenzeichen [Az.] · { $day }
record-limits = Aussagekraft
record-limits-text = Die Kataloge enthalten nur, was die Mitglieder dort veröffentlicht haben. Weitere Lösungen kann es unter anderen Bezeichnungen, bei anderen Stellen oder am Markt geben. Allgemeine Wörter wie „digital“ oder „App“ müssen in einem Treffer nicht vorkommen. Die Suche ersetzt keine Markterkundung.
record-missing =
    Von { $count ->
        [one] einem weiteren Mitglied
       *[other] { $count } weiteren Mitgliedern
    } lag kein Katalog vor.
record-no-exact-hit = Einen genauen Treffer ergab die Suche in diesen Katalogen nicht.
record-no-filters = Die Suche war nicht eingegrenzt.
record-no-hits = Die Suche ergab in diesen Katalogen keinen Treffer.
record-no-solution = Eine Lösung, die zu allen Suchbegriffen passt, wurde in diesen Katalogen nicht gefunden.
record-no-solution-listed = Unter ihnen ist keine Lösung, die zu allen Suchbegriffen passt.
record-no-words = Suchbegriffe: keine
record-occasion = [Für welches Vorhaben geprüft wurde, ob sich eine vorhandene Lösung nachnutzen lässt.]
record-others = Sonstige Einträge ({ $count }):
record-related = Verwandte Einträge, die nur zum Teil zu den Suchbegriffen passen ({ $count }):
record-requests = Fragen anderer Kreise ({ $count }):
record-result = Ergebnis
record-scope = Umfang der Suche
record-signed = Stand der Kataloge: zwischen dem { $oldest } und dem { $newest }
record-signed-on = Stand der Kataloge: { $newest }
record-solutions = Lösungen ({ $count }):
record-source = Quelle
record-task = Zu den Suchbegriffen passt am ehesten die Aufgabe „{ $task }“. Dafür sind im gesamten Netz im Einsatz:
record-task-named = Zu den Suchbegriffen passt am ehesten die Aufgabe „{ $task }“.
record-title = Vermerk über die Suche in kreisnetz am { $day }
record-words = Suchbegriffe: „{ $value }“
