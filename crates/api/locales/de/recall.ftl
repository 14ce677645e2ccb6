# Releases, recalls and the private version in use.

help-command-recall =
    kreisnetz rückruf NAME: warnt vor Versionen eines eigenen Eintrags

    Alle nachnutzenden Kreise erhalten den Rückruf. Der Eintrag bleibt bestehen,
    sodass Sie eine berichtigte Version veröffentlichen können. Nennen Sie die
    betroffenen Versionen: Sonst gilt jeder Nutzer öffentlich als betroffen.

      --reason TEXT        was nicht stimmt und was zu tun ist
      --versions LISTE     etwa 2.1.0, 2.1 (alle 2.1.x), 2.0-2.1.3 oder "<2.2";
                           ohne Angabe alle, auch künftige
      --all-clear TEXT     Entwarnung: hebt die Rückrufe des Eintrags auf, mit
                           --versions nur die, die diese Versionen nennen
help-examples-recall =
    kreisnetz rückruf heidehelfer --versions 2.1.0 --reason "Login umgehbar"
    kreisnetz rückruf heidehelfer --all-clear "Fehlalarm, der Login ist sicher"
recall-go-on = Alle Mitglieder können das lesen; wer den Eintrag nachnutzt, wird benachrichtigt. Signieren? [j/N]

recall-all-versions = alle Versionen
recall-versions =
    { $count ->
        [one] Version { $versions }
       *[other] Versionen { $versions }
    }
recall-text = RÜCKRUF: { $name } hat { $entry } ({ $versions }) am { $day } zurückgerufen. { $reason }
recall-no-reason = Ein Grund ist nicht angegeben; bitte fragen Sie dort nach.
recall-cleared = Entwarnung vom { $day } zum Rückruf von { $entry } ({ $versions }): { $text }
recall-of-software = Dieser Dienst verwendet { $entry } und kann betroffen sein.
recall-affected = Bei Ihnen ist Version { $version } vermerkt; sie gilt als betroffen.
recall-unknown = Die eingesetzte Version ist nicht vermerkt; bitte prüfen Sie, ob Sie betroffen sind.
recall-other = Bei Ihnen ist Version { $version } vermerkt; der Rückruf nennt sie nicht. Bitte prüfen Sie, ob der Vermerk noch stimmt.
show-version-current = aktuell
show-version-ours = bei Ihnen im Einsatz
show-versions-note = Weitere frühere Versionen verzeichnet der Katalog nicht.
notice-files_changed = Die Dateien von { $entry } wurden geändert, die Version { $version } aber nicht. Bitte fragen Sie den Herausgeber, bevor Sie sie einspielen.
notice-release = { $name } hat Version { $version } von { $entry } veröffentlicht. Neu ist: { $notes }

inbox-what-recall_other = Rückruf anderer Versionen
inbox-what-all_clear = Entwarnung
inbox-what-files_changed = Dateien geändert
web-news-label-recall_other = Rückruf anderer Versionen
web-news-label-all_clear = Entwarnung
web-news-label-files_changed = Dateien geändert

adopt-version = Version
adopt-version-private = bleibt auf diesem Rechner und in seinen Sicherungen
adopt-recorded = Version { $version } auf diesem Rechner vermerkt; nichts wurde veröffentlicht

warning-files_changed = Die Dateien von { $where } wurden seit Ihrer Nachnutzung geändert, die Version aber nicht
warning-recall_unexplained = Nennen Sie den Grund; erst dann werden auch Kreise gewarnt, die den Eintrag nur als Produkt führen: kreisnetz rückruf { $where } --reason TEXT
warning-recall_notation = „{ $where }“ ist keine Versionsnummer wie 2.1.0, 2.0-2.1.3 oder <2.2; vorsichtshalber gelten auch andere und künftige Versionen als betroffen
warning-recall_not_current = Die veröffentlichte Version { $where } ist von diesem Rückruf nicht erfasst; bitte prüfen Sie, ob das so gemeint ist
error-withdrawn-recall = { $ref } wurde vom Herausgeber zurückgerufen: { $text }
error-usage-recall_text = Geben Sie entweder den Grund an (--reason TEXT) oder die Entwarnung (--all-clear TEXT)
error-usage-recall_kind = { $ref } lässt sich nicht nachnutzen und daher nicht zurückrufen; ziehen Sie den Eintrag zurück: kreisnetz zurückziehen NAME
error-usage-recall_versions = { $ref } hat keine Versionen; lassen Sie --versions weg
error-not_found-open_recall = Zu { $ref } gibt es keinen solchen Rückruf; die geltenden zeigt: kreisnetz zeige { $ref }
error-not_found-unknown_version = Auf diesem Rechner ist nicht vermerkt, welche Version von { $ref } Sie einsetzen. Vermerken: kreisnetz nachnutzen { $ref }@VERSION
problem-version_public = damit wird die eingesetzte Version öffentlich, und nach einem Rückruf sehen alle, ob Sie betroffen sind; lassen Sie die Version weg
problem-files_same_version = die Dateien sind geändert, die Version ist aber weiterhin { $actual }; vergeben Sie eine neue, sonst erhalten die Nutzer eine Warnung
problem-notes_unchanged = dies sind noch die Neuerungen der Version { $before }; bitte anpassen oder löschen
problem-foreign_recall = zurückrufen lassen sich nur eigene Einträge; zu fremden können Sie eine Rückmeldung veröffentlichen
