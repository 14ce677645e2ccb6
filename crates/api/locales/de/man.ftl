# Die Handbuchseiten.

man-summary = digitale Lösungen der Landkreise finden, vergleichen und nachnutzen
man-name = BEZEICHNUNG
man-synopsis = ÜBERSICHT
man-description = BESCHREIBUNG
man-see = SIEHE AUCH
man-topic-environment = UMGEBUNGSVARIABLEN
man-topic-tasks = AUFGABEN
man-topic-exit-codes = EXIT-STATUS
man-topic-flags = OPTIONEN
man-topic-formats = FORMATE
man-topic-accessibility = BARRIEREFREIHEIT
man-topic-admission = AUFNAHME
man-topic-reachability = ERREICHBARKEIT
man-topic-recovery = WIEDERHERSTELLUNG
man-files = DATEIEN
man-files-list =
    /etc/kreisnetz/config.toml    Einstellungen des Rechners, mit Erläuterungen
    /var/lib/kreisnetz            Datenordner
    /var/backups/kreisnetz        tägliche Sicherungen
    /usr/share/doc/kreisnetz      Anleitungen; Einstieg: docs/de/handbuch.md
