notice-answer = { $name } hat geantwortet: { $text }
notice-blocked = { $block } Rückrufe dazu erreichen Sie nicht mehr. kreisnetz blendet den Eintrag und seine Dateien aus. Prüfen Sie, ob diese weiter genutzt werden dürfen; andernfalls beenden Sie die Nachnutzung und löschen anderswo gespeicherte oder installierte Kopien.
notice-blocked-charter = Die Treuhänder des Netzes haben { $ref } oder dessen Herausgeber gesperrt. Erfragen Sie den Grund bei einem Treuhänder.
notice-blocked-policy = Der Herausgeber von { $ref } ist durch unsere IT gesperrt.
notice-charter =
    Fassung { $version } der Satzung ist in Kraft ({ $digits }), { $signers ->
        [0] ohne Unterschrift
       *[other] unterzeichnet von { $signed }
    }:
notice-charter-address = Adressen von { $party } aktualisiert
notice-charter-advice = Wenn Sie damit nicht gerechnet haben, rufen Sie einen Treuhänder an.
notice-charter-more = { $count } weitere
notice-discontinued = { $name } hat { $entry } eingestellt.
notice-earlier_offer = Von { $entry } wird wieder eine frühere Version angeboten, weil die bei Ihnen genutzte zurückgerufen, zurückgezogen oder gesperrt wurde.
notice-erased = Der Herausgeber hat { $ref } zur Löschung zurückgezogen ({ $reason }). kreisnetz blendet die Dateien aus und löscht sie, sobald Sie die Nachnutzung beenden. Löschen Sie auch Kopien, die Sie gespeichert oder weitergegeben haben, etwa mit nachnutzen --to angelegte Ordner.
notice-maintenance_ended = Die Wartung von { $entry } endete am { $day }.
notice-maintenance_ending = Die Wartung von { $entry } endet am { $day }.
notice-new_identity = { $name } veröffentlicht { $entry } jetzt unter einer neuen Identität. Unsere Nachnutzung zählt jetzt dort.
notice-publisher_returned = { $name }, der Herausgeber von { $entry }, ist wieder im Netz aktiv. Davor stammte die letzte hier bekannte Veröffentlichung vom { $day }. Bitte fragen Sie dort nach, ob neue Versionen echt sind, bevor Sie sie einsetzen.
notice-publisher_silent = { $name }, der Herausgeber von { $entry }, ist seit dem { $day } im Netz inaktiv. Der Eintrag bleibt verfügbar; ob er weiter gepflegt wird, ist offen.
notice-release = { $name } hat Version { $version } von { $entry } veröffentlicht. Neu ist: { $notes }
notice-request = { $name } fragt: { $text }
notice-superseded = { $name } hat für { $entry } einen Nachfolger benannt: { $successor }.
notice-unavailable = { $entry } ist nicht mehr verfügbar: Die Identität, unter der der Eintrag veröffentlicht wurde, ist kein Mitglied mehr, und niemand hat ihn übernommen. Rückrufe erreichen Sie von dort nicht mehr. Nachgenutzte Dateien bleiben Ihnen erhalten.
