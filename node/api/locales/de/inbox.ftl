inbox-about-own = Betrifft „{ $title }“.
inbox-charter = Satzung { $version }
inbox-charter-next = Einzelheiten: <cmd>{ $kreisnetz } charter</cmd>
inbox-charter-others =
    { $change }; { $count ->
        [one] eine weitere Änderung
       *[other] { $count } weitere Änderungen
    }
inbox-count = { $unread } ungelesen.
inbox-follow = Umstellen: { $command }
inbox-held-back =
    { $count ->
        [one] Eine weitere Nachricht aus { $name } ist
       *[other] { $count } weitere Nachrichten aus { $name } sind
    } zurückgestellt, bis diese im Posteingang gelesen sind.
inbox-next = Weiter: { $command }
inbox-none =
    Nichts Neues.{ $read ->
        [0] {""}
        [one] {" "}1 Nachricht wurde gelesen.
       *[other] {" "}{ $read } Nachrichten wurden gelesen.
    }
inbox-questions = { $count ->
        [one] 1 offene Frage
       *[other] { $count } offene Fragen
    }
inbox-read = Als gelesen markieren: <cmd>{ $kreisnetz } posteingang gelesen { QUOTE($id) }</cmd>
inbox-vouch-request = Eine Identität mit dem Namen { $name } bittet um Ihre Bürgschaft. Den Namen kann jeder angeben: Rufen Sie die Nummer von der amtlichen Internetseite an und vergleichen Sie die Prüfziffern { $digits }
inbox-what-adoption = Nachnutzung
inbox-what-all_clear = Entwarnung
inbox-what-answer = Antwort
inbox-what-blocked = gesperrt
inbox-what-charter = Satzung geändert
inbox-what-discontinued = eingestellt
inbox-what-earlier_version = frühere Version
inbox-what-maintenance_ended = Wartung beendet
inbox-what-maintenance_ending = Wartung endet
inbox-what-new_identity = neue Identität
inbox-what-new_version = neue Version
inbox-what-offer = Hilfsangebot
inbox-what-publisher_returned = Herausgeber nach langer Pause aktiv
inbox-what-publisher_silent = Herausgeber inaktiv
inbox-what-questions = aus anderen Kreisen
inbox-what-recall = Rückruf
inbox-what-recall_other = Rückruf anderer Versionen
inbox-what-refused = nicht auffindbar
inbox-what-report = Bericht
inbox-what-request = Frage
inbox-what-revised = überarbeitet
inbox-what-superseded = Nachfolger benannt
inbox-what-unavailable = nicht verfügbar
inbox-what-unlisted = nicht mehr aufgeführt
inbox-what-variant = Weiterentwicklung
inbox-what-vouch_request = Bitte um Bürgschaft
inbox-what-withdrawn = zurückgezogen
