## Logos und Bildschirmfotos

web-logo = Logo von { $value }
web-screenshots = Bildschirmfotos
web-screenshot = Bildschirmfoto { $number } zu { $title }
web-screenshots-pending = Die Bildschirmfotos liegen hier noch nicht vor. Bitte laden Sie die Seite später neu.
web-pictures-skipped = Nicht als Bild angezeigt: { $value }. Bitte verwenden Sie PNG- oder JPEG-Dateien mit höchstens 1920 × 1080 Bildpunkten.

## Dateien lesen und herunterladen

web-download-archive = Alle Dateien als ZIP-Archiv herunterladen
web-read = Im Browser lesen
web-read-origin = Datei { $path } aus dem Eintrag „{ $title }“ ({ $name })
web-read-download = Datei herunterladen
web-read-picture = Bild
web-read-recalled = Diese Version wurde zurückgerufen. Den Grund finden Sie im Eintrag.
web-read-cut = Hier steht nur der Anfang der Datei. Für den vollständigen Text laden Sie die Datei bitte herunter.
web-read-unreadable = Diese Datei ist zu groß oder keine Textdatei und kann hier nicht angezeigt werden. Sie können sie herunterladen.
check-pictures = Logos und Bildschirmfotos lassen sich nicht speichern oder löschen: { $why }
check-pictures-hint = freien Platz, Eigentümer und Rechte des Ordners blobs/pictures prüfen; der Knoten versucht es von selbst erneut
help-check-pictures = Für die Webseiten legt der Knoten Kopien der Logos und Bildschirmfotos im Ordner blobs/pictures ab. Das Schreiben oder Löschen ist dort fehlgeschlagen. Fehlerhafte oder nicht erreichbare Bilder anderer Mitglieder lösen diese Meldung nicht aus.
web-health-pictures = Bilder lassen sich nicht speichern oder löschen.
