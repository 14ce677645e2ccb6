# Die Vorlage für den Kreistag. Was Menschen ergänzen müssen, steht in eckigen Klammern.

paper-letterhead = { $county } · [Fachdienst] · Beschlussvorlage [Nr.] · { $day }
paper-title = Nachnutzung einer Lösung für [Vorhaben]
paper-title-one = Nachnutzung von { $name }
paper-name = „{ $title }“ ({ $publisher })
paper-occasion = Anlass
paper-occasion-text = [Welcher Bedarf besteht und warum jetzt zu entscheiden ist.] Die Verwaltung hat geprüft, ob sich dafür eine vorhandene Lösung nachnutzen lässt.
paper-solutions =
    Geprüfte { $count ->
        [one] Lösung
       *[other] Lösungen
    } und Kosten
paper-by-unit = je nach Umfang
paper-once = Einmalig
paper-year = Im Jahr
paper-five-years = In fünf Jahren
paper-costs-note = Kosten { $basis }; Festpreise sind unverändert übernommen. Fünf Jahre: einmalige und fünfmal jährliche Kosten, gerundet. Spannen umfassen die Angaben des Anbieters und aller Kreise, auch ehemaliger Nutzer.
paper-experience = Erfahrungen anderer Kreise
paper-no-experience = Zu { $names } liegen keine Berichte anderer Kreise vor.
paper-more-ended =
    { $count ->
        [one] Ein weiterer Kreis hat
       *[other] { $count } weitere Kreise haben
    } die Nutzung beendet.
paper-open = Vor der Entscheidung zu klären
paper-all = Alle Lösungen
paper-decision = Beschlussvorschlag
paper-decision-text = Der [Kreistag] beauftragt die Verwaltung, { $name } nach Klärung der offenen Punkte einzuführen. Dafür werden einmalig bis zu { $once } und jährlich bis zu { $year } unter [Produktkonto] bereitgestellt.
paper-budget = Grundlage ist die höchste gemeldete Summe für fünf Jahre: { $sum } ({ $name }).
paper-reserve = Einzelne gemeldete Beträge liegen über diesem Ansatz (siehe Tabelle); eine Reserve ist zu erwägen.
paper-amount = [Betrag]
paper-sources = Quellen
paper-retrieved = Signierte Einträge in kreisnetz, abgerufen am { $day }: { $sources }.
paper-version = Version { $version }
paper-source = { $ref }, signiert von { $name } am { $day }, Prüfsumme { $digest }
paper-report = { $ref } vom { $day }, Prüfsumme { $digest }

open-none = Aus den Angaben ergeben sich keine offenen Punkte.
open-recalled = Vom Anbieter zurückgerufen; der Grund ist dort zu erfragen.
open-discontinued = Der Anbieter führt die Lösung derzeit nicht fort.
open-mirrored = Die Angaben stammen aus einem öffentlichen Verzeichnis; der Hersteller hat sie nicht signiert.
open-silent = Vom Anbieter ist seit dem { $day } kein Lebenszeichen im Netz eingegangen; die Wartung ist zu klären.
open-unchanged = Die Angaben sind seit dem { $day } unverändert und beim Anbieter zu bestätigen.
open-expired = Die Frist ist abgelaufen.
open-unfinished = Die Lösung ist noch nicht fertig.
open-unused = Derzeit bei keinem nachnutzenden Kreis in Betrieb.
open-costs-unknown = Die Kosten sind beim Anbieter zu erfragen.
open-costs-incomplete = Die Kosten sind nicht vollständig beziffert.
open-costs-estimated = Die Kosten enthalten Schätzungen; ein Angebot ist einzuholen.
open-unmaintained = Eine Wartung ist nicht zugesagt.
open-maintenance-ends = Die Wartung nach dem { $day } ist zu vereinbaren.
open-accessibility-unknown = Zur vorgeschriebenen Barrierefreiheit fehlt eine Angabe.
open-accessibility-lacking = Die vorgeschriebene Barrierefreiheit ist noch nicht erreicht.
open-special-data = Es werden besonders geschützte Daten verarbeitet (Art. 9 DSGVO); eine Datenschutz-Folgenabschätzung ist zu prüfen.
open-personal-data = Es werden personenbezogene Daten verarbeitet; eine Datenschutz-Folgenabschätzung ist zu prüfen.
open-privacy-unknown = Ob personenbezogene Daten verarbeitet werden, ist offen.

paper-written = Mit Word oder LibreOffice öffnen und ergänzen, was in eckigen Klammern steht.
paper-as-file = Als Datei für Word und LibreOffice: derselbe Befehl mit -o vorlage.html
error-usage-paper_number = In eine Vorlage passen 1 bis 4 Lösungen, nicht { $number }
error-usage-paper_kind = { $ref } ({ TERM($kind, of: "kind") }) ist keine Lösung, die sich nachnutzen lässt
hint-usage-paper_kind = Lösungen finden Sie mit: kreisnetz suche --kind Baustein,Dienst
error-usage-paper_ending = Eine Vorlage wird als .html, .doc oder .md geschrieben, nicht als { $value }
hint-usage-paper_ending = Nehmen Sie -o vorlage.doc; Word und LibreOffice speichern sie auch als .docx oder PDF
