## Mirrored entries

mirror-mark = Angaben aus { $source }, ungeprüft
publish-mirrors = { $count } Einträge aus öffentlichen Listen, jeweils mit ihrer Quelle
mirror-column = Herkunft
compare-mirrored_from = Quelle
warning-mirrored = Aus einer öffentlichen Liste übernommen, ungeprüft. Quelle: { $where }
warning-mirror_delisted = Diese Software wird bei { $where } nicht mehr geführt.
warning-mirror_superseded = Ein Mitglied veröffentlicht diese Software unter eigenem Namen; ob es der Hersteller ist, ist nicht geprüft: kreisnetz zeige { $where }
error-usage-publiccode_mirrored = { $ref } ist nur gespiegelt und hat keine eigene publiccode.yml
hint-usage-publiccode_mirrored = die Datei des Herstellers finden Sie unter { $repository }

## The report of an import

## Refusals

problem-mirror_unreadable = { $reason ->
        [too_large] die Datei ist größer als { $detail } KiB
        [not_utf8] die Datei ist kein Text in UTF-8
        [too_deep] die Datei ist tiefer als { $detail } Ebenen verschachtelt
        [alias] YAML-Anker und -Aliasse sind nicht zulässig
        [several_documents] die Datei enthält mehrere YAML-Dokumente
        [not_mapping] die Datei ist leer oder keine publiccode.yml
       *[not_yaml] kein gültiges YAML ({ $detail })
    }
problem-mirror_incomplete = { $lacking ->
        [name] der Name der Software fehlt (name)
        [url] die Webadresse des Quelltexts fehlt (url)
       *[description] eine Beschreibung in einer europäischen Sprache fehlt (shortDescription)
    }
problem-mirror_duplicate = beschreibt dieselbe Software wie die bereits übernommene Datei { $other }
problem-mirror_ambiguous = nennt denselben Quelltext (url) wie { $other }; welche Datei das Original ist, lässt sich nicht erkennen. Entfernen Sie die Kopie
error-not_found-mirror = Aus { $source } ist kein gespiegelter Eintrag veröffentlicht
hint-not_found-mirror = den Namen der Quelle nennt jeder gespiegelte Eintrag: kreisnetz zeige NAME
problem-mirror_other_source = wird bereits als { $slug } aus { $source } gespiegelt
error-missing_input-mirror_source = Archive werden gespiegelt; dafür fehlt die Angabe der Quelle
hint-missing_input-mirror_source =
    nennen Sie die Quelle, zum Beispiel: kreisnetz veröffentlichen { $file } --source openCode
    für eigene Software geben Sie den Pfad der publiccode.yml an
error-usage-mirror_source = --source erwartet einen Namen oder eine Adresse mit 1 bis { $limit } Zeichen
error-import_invalid-collection_format = { $file } ist weder ein Ordner noch ein Archiv im Format tar, tar.gz oder zip
hint-import_invalid-collection_format = legen Sie alle Dateien der Quelle in einen Ordner und geben Sie diesen an
error-import_invalid-collection_empty = { $file } enthält keine verwendbare publiccode.yml; es wurde nichts geändert
hint-import_invalid-collection_empty = gelesen werden Dateien mit der Endung .yml oder .yaml, aber keine Verknüpfungen und keine versteckten Dateien
error-import_invalid-collection_damaged = Das Archiv { $file } lässt sich nicht vollständig lesen ({ $why }); es wurde nichts geändert
hint-import_invalid-collection_damaged = laden Sie es erneut herunter, oder entpacken Sie es und geben Sie den Ordner an
error-too_large-collection = { $file } ist zum Spiegeln zu groß oder hat ein zu langes Inhaltsverzeichnis; es wurde nichts geändert
hint-too_large-collection =
    zulässig sind { $files } YAML-Dateien mit zusammen { $yaml } MiB, bei Archiven { $packed } MiB gepackt und { $unpacked } MiB entpackt
    kopieren Sie nur die publiccode.yml-Dateien in einen Ordner und geben Sie diesen an

## Solutions

solution-product = Produkt
badge-unfinished = noch nicht fertig
solution-vendor = Hersteller: { $vendor }
solution-mirror = { $source }, übernommen von { $name }
solution-last-activity = zuletzt geändert am { $day }
solution-licence = Lizenz { $licence }
solution-quoted-users = dort als Nutzer genannt: { $names }
solution-used-by = genutzt von { $names }
starter-programme = Entstanden im Rahmen von „{ $programme }“.
compare-vendor = Hersteller
compare-address = Adresse

like-similar = Vergleich für { $county }. Nach Einwohnerzahl und Dichte ähnlich sind: { $names }.
like-closest = Vergleich für { $county }. Kein Mitglied ist nach Einwohnerzahl und Dichte ähnlich. Am nächsten kommen: { $names }.
like-nobody = Vergleich für { $county }. Bisher hat kein vergleichbarer Kreis etwas eingetragen.
web-like-label = Kreis oder kreisfreie Stadt
web-like-button = Anzeigen
web-products = Produkte
error-missing_input-like = Dieser Datenordner gehört zu keinem Kreis; für „andere“ fehlt daher der Kreis
hint-missing_input-like = nennen Sie ihn, etwa: kreisnetz liste andere uelzen

problem-mirror_withdrawn = übersprungen, weil { $slug } zurückgezogen oder gesperrt wurde
