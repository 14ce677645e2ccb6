### The paper for the council. What people have to add stands in square brackets.

paper-all = Alle Lösungen
paper-alternatives = Alternativen
paper-alternatives-text = [Weitere Alternativen einschließlich des Verzichts, und warum sie nicht vorgeschlagen werden.]
paper-amount = [Betrag]
paper-as-file = Als Datei für Word und LibreOffice: derselbe Befehl mit -o vorlage.docx
paper-budget = [Vorgeschlagen wird ein Betrag nur, wenn mindestens drei Kreise Kosten nennen. Er ist weder ein Angebot noch eine Obergrenze.]
paper-budget-own = [Der Betrag entspricht den jährlichen Kosten, die unser Kreis eingetragen hat.]
paper-county-blank = [Kreis]
paper-decision = Beschlussvorschlag
paper-decision-choice = Der [Kreistag] beauftragt die Verwaltung, nach Klärung der offenen Punkte künftig { $name } einzusetzen. Dafür werden einmalig { $once } und jährlich { $year } unter [Produktkonto] veranschlagt.
paper-decision-free = Der [Kreistag] beauftragt die Verwaltung, { $name } nach Klärung der offenen Punkte einzuführen. Lizenzkosten fallen nicht an.
paper-decision-in-use = Der [Kreistag] beauftragt die Verwaltung, { $name } nach Klärung der offenen Punkte weiter einzusetzen. Dafür werden jährlich { $year } unter [Produktkonto] veranschlagt.
paper-decision-text = Der [Kreistag] beauftragt die Verwaltung, { $name } nach Klärung der offenen Punkte einzuführen. Dafür werden einmalig { $once } und jährlich { $year } unter [Produktkonto] veranschlagt.
paper-experience = Erfahrungen anderer Kreise
paper-facts = Sachverhalt
paper-finances = Finanzielle Auswirkungen
paper-in-use = Bei uns bereits im Einsatz: { $names }.
paper-law = Vergabe
paper-law-text = Für entgeltliche Leistungen gilt das Vergaberecht. Die Entscheidung anderer Kreise ersetzt weder die Markterkundung noch das Vergabeverfahren.
paper-letterhead = { $county } · [Fachdienst] · Beschlussvorlage [Nr.] · { $day }
paper-more-ended =
    { $count ->
        [one] Ein weiterer Kreis hat
       *[other] { $count } weitere Kreise haben
    } die Nutzung beendet.
paper-more-sources =
    { $count ->
        [one] ein weiterer Eintrag
       *[other] { $count } weitere Einträge
    } zu { $name }
paper-name = „{ $title }“ ({ $publisher })
paper-no-experience = Zu { $names } liegen in kreisnetz keine Erfahrungsberichte anderer Kreise vor.
paper-occasion = Anlass
paper-occasion-product = [Welcher Bedarf besteht und warum jetzt zu entscheiden ist.] Die Verwaltung hat ausgewertet, was in kreisnetz dazu eingetragen ist.
paper-occasion-text = [Welcher Bedarf besteht und warum jetzt zu entscheiden ist.] Die Verwaltung hat geprüft, ob sich dafür eine vorhandene Lösung nachnutzen lässt.
paper-once = Einmalig
paper-open = Vor der Entscheidung zu klären
paper-origin-mirror = Quelle: { $source }
paper-report = { $ref } vom { $day }
paper-retrieved = Signierte Einträge in kreisnetz, abgerufen am { $day }: { $sources }.
paper-source = { $ref }, signiert von { $name } am { $day }
paper-sources = Quellen
paper-sourcing = Beschaffung und Betrieb
paper-title = Nachnutzung einer Lösung für [Vorhaben]
paper-title-choice = Auswahl einer Lösung für [Vorhaben]
paper-title-in-use = Weiterer Einsatz von { $name }
paper-title-one = Nachnutzung von { $name }
paper-title-product = Beschaffung von { $name }
paper-title-task = Auswahl einer Lösung für die Aufgabe „{ $task }“
paper-vendor-open = Hersteller nicht genannt
paper-version = Version { $version }
paper-written = Öffnen Sie die Datei mit Word oder LibreOffice und ergänzen Sie die Stellen in eckigen Klammern.
paper-year = Im Jahr
