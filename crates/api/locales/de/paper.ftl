### The market overview. What people have to add stands in square brackets.

paper-as-file = Als Datei für Word und LibreOffice: derselbe Befehl mit -o anlage.docx
paper-conditions = Art und Bedingungen
paper-county-blank = [Kreis]
paper-letterhead = { $county } · [Fachdienst] · Anlage [Nr.] zur Vorlage [Nr.] · { $day }
paper-limits = Die Übersicht erhebt keinen Anspruch auf Vollständigkeit, enthält keine Empfehlung und ersetzt weder die Markterkundung noch das Vergabeverfahren.
paper-more-ended =
    { $count ->
        [one] Ein weiterer Kreis hat
       *[other] { $count } weitere Kreise haben
    } die Prüfung oder Nutzung beendet.
paper-more-solutions = Aufgeführt ist ein Teil der gemeldeten Lösungen.
paper-more-users =
    { $count ->
        [one] Eine weitere Verwaltung ist
       *[other] { $count } weitere Verwaltungen sind
    } in der Tabelle nicht aufgeführt.
paper-occasion = Anlass
paper-once = { $amount } einmalig
paper-per-inhabitant = { $amount } je Einwohner
paper-publisher = Herausgeber
paper-recalls = Rückrufe
paper-related = { $kind } zu { $name }: { $text }
paper-report-only = Bericht
paper-retrieved = Die Angaben wurden am { $day } aus kreisnetz, dem gemeinsamen Katalog der Kreise, abgerufen. Sie sind Selbstauskünfte und wurden inhaltlich nicht geprüft.
paper-selection = Diese Übersicht stellt die Angaben von Kreisen zu ausgewählten Lösungen für [Aufgabe] zusammen.
paper-source-period = Angaben { $period }
paper-sources = Quellen
paper-task = Diese Übersicht stellt zusammen, welche Lösungen Kreise für die Aufgabe „{ $task }“ zur Nachnutzung bereitstellen oder selbst nutzen.
paper-title = Marktübersicht
paper-used = Nutzung in den Kreisen
paper-version = Version { $version }
paper-written = Öffnen Sie die Datei mit Word oder LibreOffice und ergänzen Sie die Stellen in eckigen Klammern.
paper-year = { $amount } im Jahr
