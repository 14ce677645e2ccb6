### Manual pages.

man-description = BESCHREIBUNG
man-files = DATEIEN
man-files-list =
    /etc/kreisnetz/config.toml    Einstellungen des Rechners, mit Erläuterungen
    /var/lib/kreisnetz            Datenordner
    /var/backups/kreisnetz        tägliche Sicherungen
    /usr/share/doc/kreisnetz      Anleitungen; Einstieg: docs/de/handbuch.md
man-name = BEZEICHNUNG
man-see = SIEHE AUCH
man-summary = digitale Lösungen der Landkreise finden, vergleichen und nachnutzen
man-synopsis = ÜBERSICHT
man-topic-accessibility = BARRIEREFREIHEIT
man-topic-admission = AUFNAHME
man-topic-all = ALLE BEFEHLE
man-topic-environment = UMGEBUNGSVARIABLEN
man-topic-exit-codes = EXIT-STATUS
man-topic-flags = OPTIONEN
man-topic-formats = FORMATE
man-topic-glossary = BEGRIFFE
man-topic-reachability = ERREICHBARKEIT
man-topic-recovery = WIEDERHERSTELLUNG
man-topic-tasks = AUFGABEN
