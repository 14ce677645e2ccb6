foreign-changed =
    fremde Änderungen, jetzt veröffentlicht: { $slugs }{ $more ->
        [0] {""}
       *[other] {" "}und { $more } weitere
    }
foreign-lost =
    verdrängte Einträge, unter conflicts/ gesichert: { $slugs }{ $more ->
        [0] {""}
       *[other] {" "}und { $more } weitere
    }
foreign-lost-unsaved =
    verdrängte Einträge, noch nicht alle unter conflicts/ gesichert (siehe Protokoll): { $slugs }{ $more ->
        [0] {""}
       *[other] {" "}und { $more } weitere
    }
foreign-skipped = vorangehende Stände, die dieser Rechner nie gesehen hat: { $count }; was sie zwischenzeitlich veröffentlicht haben, ist unbekannt
foreign-title = Stand { $seq }, datiert auf den { $issued }, bemerkt am { $seen }
foreign-unchanged = kein Eintrag geändert
foreign-unlisted = nicht aufgeführt, zwischen den ersten 16 und den letzten 16: { $count }
foreign-unmerged = sein Katalog ist nicht übernommen; was er ändert, ist unbekannt
foreign-withdrawn = { $slug } (zurückgezogen)
