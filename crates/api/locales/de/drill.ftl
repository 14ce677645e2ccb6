# Die Übung mit Schlüsseln: ein Satz je Schritt.

drill-title = Notfallübung zu den Schlüsseln von { $county }, { $when }, kreisnetz { $version }. Testnetz und Testschlüssel werden anschließend gelöscht.
drill-refused = wie vorgesehen abgelehnt: { $slug }
drill-passed = Bestanden: { $steps } von { $planned } Schritten
drill-failed = NICHT bestanden: beendet nach { $steps } von { $planned } Schritten
drill-sign = Namen, Datum, Unterschriften: ____________________
drill-found = Eine Identität wird angelegt: drei Wurzelschlüssel, von denen zwei signieren müssen, Folgeschlüssel und ein Signierschlüssel
drill-disk_lost = Der Datenträger fällt aus: Der Datenordner wird aus der Identitätsdatei neu angelegt
drill-no_guard = Eine einfache Vollmacht wird abgelehnt, weil der zuletzt signierte Stand unbekannt ist
drill-new_epoch = Eine Vollmacht mit neuer Epoche löst die bisherigen Stände ab
drill-one_officer = Eine Erneuerung per USB-Stick wird abgelehnt, solange die zweite Signatur fehlt
drill-two_officers = Die zweite Person signiert; die Erneuerung wird übernommen
drill-wrong_passphrase = Ein falsches Kennwort öffnet keinen Schlüssel
drill-key_stolen = Der Signierschlüssel ist gestohlen: Er wird widerrufen
drill-after_theft = Ein neuer Signierschlüssel erhält Vollmacht, in einer neuen Epoche
drill-thief_rotates = Ohne Folgeschlüssel ist kein Wechsel möglich: Ein Dieb kann die Identität nicht übernehmen
drill-claim = Mit den Folgeschlüsseln wird die Wiederherstellung beantragt
drill-veto = Ein Wurzelschlüssel macht den Antrag ungültig
drill-rotate = Die Folgeschlüssel werden zu Wurzelschlüsseln; neue Folgeschlüssel werden festgelegt
drill-after_rotation = Die neuen Wurzelschlüssel erteilen Vollmacht
drill-roots_lost = Die Wurzelschlüssel sind verloren: Mit den Folgeschlüsseln wird die Wiederherstellung beantragt
drill-too_early = Der Antrag kann nicht vor Ablauf von 14 Tagen vollzogen werden
drill-recovered = 15 Tage später wird er vollzogen
drill-after_recovery = Die wiedererlangten Wurzelschlüssel erteilen Vollmacht
drill-whole = Die Identität ist unstrittig und hat einen gültigen Signierschlüssel
