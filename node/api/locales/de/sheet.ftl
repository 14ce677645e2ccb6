sheet-data =
    Die folgenden Daten sind öffentlich. „<cmd>{ $kreisnetz } recover --sheet DATEI</cmd>“ liest
    sie ein. Wenn Sie nur den Ausdruck und keine Sicherung haben, führen Sie zuerst
    „<cmd>{ $kreisnetz } connect EINLADUNG</cmd>“ aus. Eine Einladung erhalten Sie von jedem Mitglied.
sheet-facts =
    { $name }
    Prüfziffern: { $digits }
    Kennung: { $id }
    Netz: { $network }
    Erstellt am: { $day }
sheet-no-charter =
    Die folgenden Daten sind öffentlich. „<cmd>{ $kreisnetz } recover --sheet DATEI</cmd>“ liest
    sie ein. Zusätzlich benötigen Sie die Satzung Ihres Netzes: Spielen Sie eine
    Sicherung zurück, oder führen Sie zuerst „<cmd>{ $kreisnetz } connect EINLADUNG</cmd>“ aus.
    Eine Einladung erhalten Sie von jedem Mitglied.
sheet-purpose =
    Dies ist Ihr Wiederherstellungsschlüssel. Wer ihn besitzt, kann in Ihrem Namen
    veröffentlichen. Drucken Sie dieses Blatt, legen Sie es in den Tresor und
    löschen Sie die Datei. Der Schlüssel ist nirgends sonst gespeichert und gilt
    unbefristet. Bei Verlust oder Diebstahl benötigen Sie eine neue Identität.
sheet-purpose-shared =
    Dies ist einer von { $count } Wiederherstellungsschlüsseln. Wer { $needed } davon besitzt, kann in
    Ihrem Namen veröffentlichen. Drucken Sie dieses Blatt, verwahren Sie es getrennt
    von den anderen und löschen Sie die Datei. Der Schlüssel ist nirgends sonst
    gespeichert und gilt unbefristet. Eine neue Identität benötigen Sie, wenn weniger
    als { $needed } Blätter übrig sind oder { $needed } in fremde Hände geraten.
sheet-screen =
    Dies ist Ihr Wiederherstellungsschlüssel. Schreiben Sie diese Seite ab und
    legen Sie sie in den Tresor. Der Schlüssel wird nicht gespeichert und nie
    wieder angezeigt. Nach Verlust des Rechners oder einem Einbruch benötigen Sie
    ihn und die Satzung für: <cmd>{ $kreisnetz } recover</cmd>

    Für ein gedrucktes Blatt samt Satzung drücken Sie Strg+C und ergänzen
    den Befehl um --sheet DATEI.html
sheet-title =
    kreisnetz-Wiederherstellungsblatt{ $count ->
        [one] {""}
       *[other] {" "}{ $number } von { $count } (benötigt werden { $needed })
    }
sheet-use =
    Nach Verlust des Rechners, nach einem Einbruch oder wenn ein Datenträger oder
    Abbild das Haus verlassen hat: Installieren Sie kreisnetz auf einem sauberen
    Rechner und starten Sie „<cmd>{ $kreisnetz } recover</cmd>“. Geben Sie den Schlüssel ein
    (Groß- oder Kleinschreibung). Prüfen Sie Name, Prüfziffern und Einträge,
    bestätigen Sie und starten Sie den Knoten. Hilfe: <cmd>kreisnetz hilfe recovery</cmd>
