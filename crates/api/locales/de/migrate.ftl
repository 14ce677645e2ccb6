migrate-current = Die Datenbank hat Format { $format }; eine Umstellung ist nicht nötig.
migrate-planned = Die Datenbank würde Format { $format } erhalten. Es wurde nichts geändert.
migrate-done =
    Die Datenbank hat jetzt Format { $format }.
    Rückgängig machen, innerhalb von 24 Betriebsstunden: kreisnetz migrate --undo
migrate-no-copy =
    Es gibt nichts wiederherzustellen: Die Datenbank wurde nicht umgestellt, oder
    der Knoten ist seitdem einen Tag gelaufen. Sie behält Format { $format }.
migrate-undone =
    Die Datenbank hat wieder den Stand vor der Aktualisierung (Format { $format }).
    Installieren Sie die vorherige Version und starten Sie dann den Knoten.
    Er ruft das inzwischen Veröffentlichte bei anderen Kreisen ab.
migrate-undone-damaged =
    { migrate-undone }
    Die neuere Datenbank war nicht lesbar.
error-disk_full-upgrade = Zu wenig Platz, um { $path } vor der Umstellung zu kopieren: { $needed_mib } MiB sind nötig, { $free_mib } MiB sind frei
hint-disk_full-upgrade = Platz schaffen und wiederholen oder die vorherige Version installieren; die Datenbank ist unverändert
