publisher-admitted = in der Satzung als Mitglied genannt
publisher-conflict = { $name } hat zwei Kataloge mit dem Stand { $seq } signiert. Der Rechner wurde zurückgesetzt oder kopiert, oder der Schlüssel wurde gestohlen. Es gilt der ranghöhere Stand.
publisher-conflict-higher = Ranghöherer Stand
publisher-conflict-lower = Unterlegener Stand
publisher-digits = Prüfziffern
publisher-disputed = Zwei Mitglieder beanspruchen diesen AGS. Welches davon echt ist, kann das Programm nicht feststellen. Vergleichen Sie die Prüfziffern am Telefon, bevor Sie sich auf Einträge verlassen.
publisher-heads = Stände
publisher-heads-more = { $count } ältere zeigt --json
publisher-id = Kennung
publisher-missing = Es fehlt
publisher-path = Aufnahme
publisher-reader =
    Dieser Rechner hat einen Lesezugang zum Netz „{ $network }“ und keine eigene Identität.
    Mit dem eigenen Kreis teilnehmen: <cmd>{ $kreisnetz } init</cmd>
publisher-rival = Gleicher AGS
publisher-vouched = aufgenommen, weil Mitglieder für ihn bürgen
publisher-voucher = Bürge
