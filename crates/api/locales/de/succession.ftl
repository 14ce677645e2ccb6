## Nachrichten an Nachnutzer

notice-discontinued = { $name } hat { $entry } eingestellt.
notice-erased = Der Herausgeber hat { $ref } zur Löschung zurückgezogen ({ $reason }). kreisnetz blendet die Dateien aus und löscht sie, sobald Sie die Nachnutzung beenden. Löschen Sie auch Kopien, die Sie gespeichert oder weitergegeben haben, etwa mit nachnutzen --to angelegte Ordner.
notice-blocked =
    { $source ->
        [policy] Der Herausgeber von { $ref } ist durch unsere IT gesperrt.
       *[charter] Die Treuhänder des Netzes haben { $ref } oder dessen Herausgeber gesperrt. Erfragen Sie den Grund bei einem Treuhänder.
    } Rückrufe dazu erreichen Sie nicht mehr. kreisnetz blendet den Eintrag und seine Dateien aus. Prüfen Sie, ob diese weiter genutzt werden dürfen; andernfalls beenden Sie die Nachnutzung und löschen anderswo gespeicherte oder installierte Kopien.
notice-unavailable = { $entry } ist nicht mehr verfügbar: Die Identität, unter der der Eintrag veröffentlicht wurde, ist kein Mitglied mehr, und niemand hat ihn übernommen. Rückrufe erreichen Sie von dort nicht mehr. Nachgenutzte Dateien bleiben Ihnen erhalten.
notice-maintenance_ended = Die Wartung von { $entry } endete am { $day }.
notice-maintenance_ending = Die Wartung von { $entry } endet am { $day }.
notice-publisher_silent = { $name }, der Herausgeber von { $entry }, ist seit dem { $day } im Netz inaktiv. Der Eintrag bleibt verfügbar; ob er weiter gepflegt wird, ist offen.
notice-publisher_returned = { $name }, der Herausgeber von { $entry }, ist wieder im Netz aktiv. Davor stammte die letzte hier bekannte Veröffentlichung vom { $day }. Bitte fragen Sie dort nach, ob neue Fassungen echt sind, bevor Sie sie einsetzen.
notice-handed_over = { $name } hat für { $entry } einen Nachfolger benannt: { $successor }.
inbox-follow = Umstellen: { $command }
notice-continued = { $name } führt { $entry } als Rechtsnachfolger fort. Unsere Nachnutzung zählt jetzt dort.
notice-new_identity = { $name } veröffentlicht { $entry } jetzt unter einer neuen Identität. Unsere Nachnutzung zählt jetzt dort.
other-users = Weitere Nachnutzer: { $mailboxes }
other-users-none = Postfächer weiterer Nachnutzer sind nicht bekannt.

inbox-what-discontinued = eingestellt
inbox-what-blocked = gesperrt
inbox-what-unavailable = nicht verfügbar
inbox-what-maintenance_ended = Wartung beendet
inbox-what-maintenance_ending = Wartung endet
inbox-what-publisher_silent = Herausgeber inaktiv
inbox-what-publisher_returned = Herausgeber nach langer Pause aktiv
inbox-what-handed_over = Nachfolger benannt
inbox-what-continued = fortgeführt
inbox-what-new_identity = neue Identität
inbox-what-revised = überarbeitet
web-news-label-discontinued = Eingestellt
web-news-label-blocked = Gesperrt
web-news-label-unavailable = Nicht mehr verfügbar
web-news-label-maintenance_ended = Wartung beendet
web-news-label-maintenance_ending = Wartung endet
web-news-label-publisher_silent = Herausgeber inaktiv
web-news-label-publisher_returned = Herausgeber nach langer Pause aktiv
web-news-label-handed_over = Nachfolger benannt
web-news-label-continued = Vom Rechtsnachfolger fortgeführt
web-news-label-new_identity = Neue Identität
web-news-label-revised = Überarbeitet
web-news-text-revised = { $name } hat einen Eintrag geändert, den wir nachnutzen. Die Versionsnummer ist unverändert.

warning-discontinued = Der Herausgeber hat { $where } eingestellt
warning-adoption_moved = Die Nachnutzung geht von { $where } auf den Nachfolger über. Rückrufe des bisherigen Eintrags erreichen Sie danach nicht mehr
warning-succeeded = Rechtsnachfolger des Kreises, der diesen Eintrag veröffentlicht hat: { $where }
warning-continued = Dieser Eintrag führt { $where } fort. Den alten Eintrag sehen Sie, wenn Sie @VERSION an dessen Namen anhängen

check-support_ending = von Ihnen nachgenutzt, aber die Wartung ist nicht mehr gesichert: { $names }
check-support_ending-hint = kreisnetz posteingang nennt die weiteren Nachnutzer; die Warnung endet, wenn die Nachricht als gelesen markiert ist
help-check-support_ending = Ein Eintrag, den Ihr Kreis nachnutzt, wurde gesperrt oder eingestellt, seine Wartung endet innerhalb von 180 Tagen oder ist beendet, oder sein Herausgeber ist seit 30 Tagen inaktiv oder kein Mitglied mehr. `kreisnetz posteingang` nennt die Postfächer der weiteren Nachnutzer, damit Sie sich abstimmen können. Die Warnung endet mit `kreisnetz inbox read ID`; `kreisnetz adoptions` zeigt die Nachricht weiterhin.

## Alte Einträge bestätigen

check-entries_old = seit einem Jahr weder geändert noch bestätigt: { $names }
check-entries_old-hint = Überholtes berichtigen oder zurückziehen, dann: kreisnetz veröffentlichen --confirm
help-check-entries_old = Einige Ihrer Einträge sind älter als ein Jahr. Sie werden weiterhin gefunden und mit ihrem Alter angezeigt. Berichtigen Sie Überholtes oder ziehen Sie es zurück, und bestätigen Sie den Rest mit `kreisnetz veröffentlichen --confirm`. Dabei ändert sich nur ein Datum in Ihrem Eintrag `county`; Nachnutzer sehen keine neue Version.
publish-confirms = Damit bestätigen Sie, dass alle Ihre veröffentlichten Einträge noch zutreffen. Es ändert sich nur das Datum in Ihrem Eintrag county.

## Einträge übernehmen

error-not_found-old_catalog = Dieser Knoten hat keinen Katalog einer früheren Identität von { $name }
hint-not_found-old_catalog = Ist diese Identität noch Mitglied, warten Sie, bis kreisnetz status keinen Rückstand mehr meldet. Andernfalls importieren Sie ein Bündel, das ihren Katalog enthält.
error-usage-not_successor = { $name } und Ihr Kreis nennen einander nicht als Rechtsvorgänger und Rechtsnachfolger, oder einer von beiden ist kein unbestrittenes Mitglied
hint-usage-not_successor = { $name } veröffentlicht im Eintrag county successors = ["{ $own }"], Sie in Ihrem predecessors = ["{ $old }"]
error-usage-no_succession = --from gilt nur für Rechtsvorgänger und frühere Identitäten Ihres Kreises; { $name } ist keines von beiden
hint-usage-no_succession =
    um eine Lösung zu übernehmen, laden Sie ihre Dateien: kreisnetz herunterladen { $old }/NAME
    veröffentlichen Sie sie als eigenen Eintrag: kreisnetz neu Lösung
    danach trägt { $name } mit kreisnetz bearbeiten NAME ein: successor = "{ $own }/NAME"
    alle Nachnutzer erhalten dann eine Nachricht mit dem Befehl zum Umstellen
warning-not_taken_over = Nicht übernommen, weil sie in Ihrem Katalog ungültig wären oder ihr Name vergeben ist: { $where }
warning-lineage_lost = Die alte Identität nannte andere Rechtsvorgänger oder Rechtsnachfolger als Sie. Übertragen Sie diese mit kreisnetz bearbeiten county; sonst werden Verweise nicht weitergeleitet
warning-files_not_taken_over = Veröffentlicht, aber die Dateien konnten noch nicht abgerufen oder gespeichert werden: { $where }. Wiederholen Sie den Befehl später; eine neue Identität muss dafür unter Umständen erst aufgenommen sein
warning-original_remains = { $where } wird dadurch nicht gelöscht und kann dieselben Texte und Dateien enthalten. Ziehen Sie diesen Eintrag mit dem Wiederherstellungsblatt seines Herausgebers ebenfalls zurück, oder bitten Sie die Treuhänder, ihn zu sperren
warning-predecessor_returns = Ohne diesen Eintrag führen Verweise wieder zu { $where }, und dessen Nachnutzer werden nicht benachrichtigt. Ziehen Sie ihn mit dem Wiederherstellungsblatt des alten Kreises ebenfalls zurück

## Der letzte Katalogstand

