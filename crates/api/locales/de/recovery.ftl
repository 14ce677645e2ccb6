# Wiederherstellung einer Identität, und Nachfolge.

key-plan-recovery-claim = Neue Schlüssel werden als Wurzelschlüssel von { $name } angekündigt.
key-plan-recovery-claim-others = Andere sehen den Antrag 14 Tage lang, mit den Prüfziffern der neuen Schlüssel; sonst ändert sich solange nichts.
key-plan-recovery-claim-back = Ein bisheriger Wurzelschlüssel hebt ihn auf: kreisnetz key recover --veto. Auch ein Schlüsselwechsel hebt ihn auf.
key-plan-recovery-veto = Ein Wurzelschlüssel von { $name } hebt den Antrag auf neue Wurzelschlüssel auf.
key-plan-recovery-veto-others = Andere sehen, dass der Antrag nichtig ist; die bisherigen Wurzelschlüssel gelten weiter.
key-plan-recovery-veto-back = Ein Einspruch ist endgültig; Berechtigte können einen neuen Antrag stellen.
key-plan-recovery-complete = Die beantragten Schlüssel werden Wurzelschlüssel von { $name } und ersetzen die früheren.
key-plan-recovery-complete-others = Andere sehen neue Wurzelschlüssel und eine neue Epoche; Vollmachten enden, Stände nach dem letzten gültigen sind nichtig.
key-plan-recovery-complete-back = Das lässt sich nur durch einen weiteren Schlüsselwechsel ändern. Danach: kreisnetz key delegate
key-plan-succession = { $name } benennt, wer an seine Stelle tritt, und signiert danach nichts mehr.
key-plan-succession-others = Andere lesen den Katalog als den eines Kreises, der in anderen aufging; sein AGS ist frei, sobald jeder Nachfolger ihn nennt.
key-plan-succession-back = Ein Wechsel der Wurzelschlüssel macht es rückgängig: kreisnetz key rotate
key-recovery-claim-applied = Der Antrag ist angekündigt; alle sehen ihn 14 Tage lang. Danach: kreisnetz key recover --complete
key-recovery-veto-applied = Der Antrag ist nichtig
key-recovery-complete-applied = Die beantragten Schlüssel sind jetzt Wurzelschlüssel. Vernichten Sie die früheren: kreisnetz hilfe recovery
key-succession-applied = Andere treten an die Stelle dieses Kreises, sobald jeder von ihnen ihn als Vorgänger nennt
key-claims = Laufende Anträge auf neue Wurzelschlüssel dieses Kreises: { $count }
key-claim = Antrag
key-claim-told = vom { $made }, vollziehbar ab { $completes }
key-claim-told-no-veto = vom { $made }, vollziehbar ab { $completes }; ein Einspruch ist nicht möglich
key-basis = Mithilfe
key-basis-reserve = der Folgeschlüssel
key-basis-guardians = der Treuhänder
key-basis-both = der Folgeschlüssel und der Treuhänder
key-successor = Nachfolger
key-succession-merged = Zusammenlegung
key-succession-split = Teilung
key-succession-dissolved = Auflösung
key-effective = Ab
key-missing-recovery = Schlüssel: { $keys }, Treuhänder: { $guardians }


error-usage-consents_missing = Geben Sie die Treuhänder an, die dem Antrag zustimmen sollen
error-usage-consents_needless = Bei einem Antrag allein mit den Folgeschlüsseln werden keine Treuhänder angegeben
error-usage-no_guardian = Ihr Kreis ist an der Wiederherstellung von { $publisher } nicht als Treuhänder beteiligt
error-usage-successors = Geben Sie 1 bis 4 Rechtsnachfolger an
error-not_found-predecessor = Die Netzdatei nennt keinen Gründungskreis { $county }
error-not_found-claim = Für diesen Kreis liegt kein Antrag auf neue Wurzelschlüssel vor
error-expectation_failed-guardian_key = { $county } hat keinen Signierschlüssel und kann nicht zustimmen
error-expectation_failed-claim_waits = Der Antrag ist noch nicht vollziehbar; Tage bis dahin: { $days }
error-expectation_failed-no_veto = Gegen diesen Antrag ist kein Einspruch möglich
error-expectation_failed-consented = Dieser Kreis hat der Wiederherstellung von { $publisher } schon zugestimmt
error-key_missing-guardian = Die Wiederherstellung von { $publisher } wurde für einen anderen Signierschlüssel dieses Kreises entworfen
error-signature_invalid-missing_recovery = Signaturen fehlen: { $keys } neuer oder zugesagter Schlüssel, { $guardians } von Treuhändern

hint-not_found-predecessor = geben Sie die 64-stellige Kennung des Vorgängers oder seine Datei identity.cbor an
hint-key_missing-guardian = neu entwerfen lassen: kreisnetz key recover --claim guardians --to DATEI
hint-signature_invalid-missing_recovery = wer noch fehlt: kreisnetz key recover --consent DATEI

help-topic-recovery =
    Die Wiederherstellung gibt einem Kreis neue Wurzelschlüssel, wenn seine
    verloren sind, oder gestohlen samt den Folgeschlüsseln. Sie dauert 14 Tage, in
    denen alle sie sehen.

      key recover                      die laufenden Anträge
      key recover --claim reserve      mit den Folgeschlüsseln aus dem
                                       anderen Gebäude: --root-dir
      key recover --claim guardians --guardian A,B,C --to DATEI
                                       durch die Kreise, die die Identität nennt:
                                       3 von 5, 4 von 7, 5 von 9
          --officer ORDNER --next-dir ORDNER   wohin die neuen Schlüssel kommen,
                                       wie bei init
          --new-dir ORDNER             alle in einen Ordner
          --passphrase-dir ORDNER      je neuem Kennwort eine Datei
      key recover --consent DATEI      bei einem Treuhänder, der die Ziffern verglich
      key recover --apply DATEI        Antrag oder Vollzug, auf dem Knoten
      key recover --veto --root-dir D  ein bisheriger Wurzelschlüssel hebt auf; nicht
                                       bei zwei Treuhändern mehr als nötig
      key recover --complete --root-dir NEU   nach 14 Tagen, durch dieselben;
                                       mit Treuhändern: --to DATEI, --consent, --apply
          --close NR                   der letzte Stand, der gilt

    Vernichten Sie danach die früheren Wurzelschlüssel. Schon einer genügt, um
    einem Antrag, der nicht vor Einspruch geschützt war, noch nachträglich zu
    widersprechen, und Kreise, die später beitreten, würden dem glauben.

    key succeed --successor KREIS --reason merged|split|dissolved benennt, wer an
    die Stelle dieses Kreises tritt (--effective 2027-01-01, sonst heute); jeder
    Nachfolger nennt ihn bei der Einrichtung: kreisnetz init --from.
