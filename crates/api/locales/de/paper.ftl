# Die Vorlage für den Kreistag. Was Menschen ergänzen müssen, steht in eckigen Klammern.

paper-letterhead = { $county } · [Fachdienst] · Beschlussvorlage [Nr.] · { $day }
paper-title = Nachnutzung einer Lösung für [Vorhaben]
paper-title-one = Nachnutzung von { $name }
paper-title-product = Beschaffung von { $name }
paper-title-in-use = Weiterer Einsatz von { $name }
paper-title-choice = Auswahl einer Lösung für [Vorhaben]
paper-name = „{ $title }“ ({ $publisher })
paper-occasion = Anlass
paper-occasion-text = [Welcher Bedarf besteht und warum jetzt zu entscheiden ist.] Die Verwaltung hat geprüft, ob sich dafür eine vorhandene Lösung nachnutzen lässt.
paper-occasion-product = [Welcher Bedarf besteht und warum jetzt zu entscheiden ist.] Die Verwaltung hat ausgewertet, was in kreisnetz dazu eingetragen ist.
paper-once = Einmalig
paper-vendor-open = Hersteller nicht genannt
paper-year = Im Jahr
paper-experience = Erfahrungen anderer Kreise
paper-no-experience = Zu { $names } liegen in kreisnetz keine Erfahrungsberichte anderer Kreise vor.
paper-more-ended =
    { $count ->
        [one] Ein weiterer Kreis hat
       *[other] { $count } weitere Kreise haben
    } die Nutzung beendet.
paper-open = Vor der Entscheidung zu klären
paper-all = Alle Lösungen
paper-decision = Beschlussvorschlag
paper-decision-text = Der [Kreistag] beauftragt die Verwaltung, { $name } nach Klärung der offenen Punkte einzuführen. Dafür werden einmalig { $once } und jährlich { $year } unter [Produktkonto] veranschlagt.
paper-decision-free = Der [Kreistag] beauftragt die Verwaltung, { $name } nach Klärung der offenen Punkte einzuführen. Lizenzkosten fallen nicht an.
paper-decision-in-use = Der [Kreistag] beauftragt die Verwaltung, { $name } nach Klärung der offenen Punkte weiter einzusetzen. Dafür werden jährlich { $year } unter [Produktkonto] veranschlagt.
paper-decision-choice = Der [Kreistag] beauftragt die Verwaltung, nach Klärung der offenen Punkte künftig { $name } einzusetzen. Dafür werden einmalig { $once } und jährlich { $year } unter [Produktkonto] veranschlagt.
paper-in-use = Bei uns bereits im Einsatz: { $names }.
paper-budget = [Vorgeschlagen wird ein Betrag nur, wenn mindestens drei Kreise Kosten nennen. Er ist weder ein Angebot noch eine Obergrenze.]
paper-budget-own = [Der Betrag entspricht den jährlichen Kosten, die unser Kreis eingetragen hat.]
paper-amount = [Betrag]
paper-sources = Quellen
paper-retrieved = Signierte Einträge in kreisnetz, abgerufen am { $day }: { $sources }.
paper-version = Version { $version }
paper-source = { $ref }, signiert von { $name } am { $day }
paper-more-sources =
    { $count ->
        [one] ein weiterer Eintrag
       *[other] { $count } weitere Einträge
    } zu { $name }
paper-report = { $ref } vom { $day }

open-none = Aus den Angaben in kreisnetz ergeben sich keine offenen Punkte; sie sind nicht geprüft.
open-recalled = Vor einem Beschluss ist zu klären, ob der Rückruf die vorgesehene Version betrifft.
open-discontinued = Der Herausgeber führt die Lösung derzeit nicht fort.
open-mirrored = Die Angaben stammen aus einem öffentlichen Verzeichnis; der Hersteller hat sie nicht signiert.
open-silent = Der Herausgeber ist seit dem { $day } in kreisnetz inaktiv; die Wartung ist zu klären.
open-unchanged = Die Angaben sind seit dem { $day } unverändert und beim Herausgeber zu bestätigen.
open-expired = Die Frist ist abgelaufen.
open-unfinished = Die Lösung ist noch nicht fertig.
open-unused = Kein anderer Kreis hat gemeldet, dass er die Lösung betreibt.
open-costs-unknown = Die Kosten sind beim Herausgeber zu erfragen.
open-costs-incomplete = Weniger als drei Kreise haben einmalige und laufende Kosten angegeben; ein Angebot ist einzuholen.
open-costs-estimated = Die Kosten enthalten Schätzungen; ein Angebot ist einzuholen.
open-unmaintained = Eine Wartung ist nicht zugesagt.
open-maintenance-ends = Die Wartung nach dem { $day } ist zu vereinbaren.
open-accessibility-unknown = Die Barrierefreiheit ist noch zu prüfen.
open-accessibility-lacking = Die vorgeschriebene Barrierefreiheit ist noch nicht erreicht.
open-special-data = Es werden besonders geschützte Daten verarbeitet (Art. 9 DSGVO); eine Datenschutz-Folgenabschätzung ist zu prüfen.
open-personal-data = Es werden personenbezogene Daten verarbeitet; eine Datenschutz-Folgenabschätzung ist zu prüfen.
open-privacy-unknown = Ob personenbezogene Daten verarbeitet werden, ist noch zu klären.

paper-written = Öffnen Sie die Datei mit Word oder LibreOffice und ergänzen Sie die Stellen in eckigen Klammern.
paper-as-file = Als Datei für Word und LibreOffice: derselbe Befehl mit -o vorlage.docx
error-usage-paper_number = In eine Vorlage passen 1 bis 4 Lösungen, nicht { $number }
error-usage-paper_kind = { $ref } ({ TERM($kind, of: "kind") }) ist keine Lösung, die sich nachnutzen lässt
hint-usage-paper_kind = Lösungen finden Sie mit: kreisnetz suche --kind Lösung,Dienst
error-usage-paper_ending = Eine Vorlage wird als .docx oder .md geschrieben, nicht als { $value }
hint-usage-paper_ending = Nehmen Sie -o vorlage.docx; Word und LibreOffice speichern sie auch als PDF

record-letterhead = { $county } · [Fachdienst] · Aktenzeichen [Az.] · { $day }
record-title = Vermerk über die Suche in kreisnetz am { $day }
record-occasion = [Für welches Vorhaben geprüft wurde, ob sich eine vorhandene Lösung nachnutzen lässt.]
record-scope = Umfang der Suche
record-words = Suchbegriffe: „{ $value }“
record-no-words = Suchbegriffe: keine
record-also = Außerdem berücksichtigt: { $value }
record-filters = Eingegrenzt auf { $value }
record-no-filters = Die Suche war nicht eingegrenzt.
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
record-catalogs =
    Durchsucht { $count ->
        [one] wurde ein Katalog
       *[other] wurden { $count } Kataloge
    } von Mitgliedern des Netzes.
record-signed = Stand der Kataloge: zwischen dem { $oldest } und dem { $newest }
record-signed-on = Stand der Kataloge: { $newest }
record-missing =
    Von { $count ->
        [one] einem weiteren Mitglied
       *[other] { $count } weiteren Mitgliedern
    } lag kein Katalog vor.
record-result = Ergebnis
record-no-hits = Die Suche ergab in diesen Katalogen keinen Treffer.
record-hits = Die Suche ergab { $total } Treffer.
record-no-solution = Eine Lösung, die zu allen Suchbegriffen passt, wurde in diesen Katalogen nicht gefunden.
record-no-solution-listed = Unter ihnen ist keine Lösung, die zu allen Suchbegriffen passt.
record-solutions = Lösungen ({ $count }):
record-requests = Fragen anderer Kreise ({ $count }):
record-others = Sonstige Einträge ({ $count }):
record-first = Aufgeführt sind die ersten { $shown }.
record-expired = Abgelaufene Einträge sind nicht mitgezählt ({ $count }).
record-source = Quelle
record-changed = Stand
record-limits = Aussagekraft
record-limits-text = Die Kataloge enthalten nur, was die Mitglieder dort veröffentlicht haben. Weitere Lösungen kann es unter anderen Bezeichnungen, bei anderen Stellen oder am Markt geben. Allgemeine Wörter wie „digital“ oder „App“ müssen in einem Treffer nicht vorkommen. Die Suche ersetzt keine Markterkundung.
record-assessment = Bewertung
record-assessment-text = [Was daraus für das Vorhaben folgt.] [Datum, Unterschrift]
record-no-further-hits = Weitere Treffer ergab die Suche in diesen Katalogen nicht.
