recall-affected = Bei Ihnen ist Version { $version } vermerkt; sie gilt als betroffen.
recall-all-versions = alle Versionen
recall-cleared = Entwarnung vom { $day } zum Rückruf von { $entry } ({ $versions }): { $text }
recall-go-on = Alle Mitglieder können das lesen; wer den Eintrag nachnutzt, wird benachrichtigt. Signieren? [j/N]
recall-marked = { $name } (zurückgerufen)
recall-no-reason = Ein Grund ist nicht angegeben; bitte fragen Sie dort nach.
recall-of-software = Dieser Dienst verwendet { $entry } und kann betroffen sein.
recall-other = Bei Ihnen ist Version { $version } vermerkt; der Rückruf nennt sie nicht. Bitte prüfen Sie, ob der Vermerk noch stimmt.
recall-text = RÜCKRUF: { $name } hat { $entry } ({ $versions }) am { $day } zurückgerufen. { $reason }
recall-unknown = Die eingesetzte Version ist nicht vermerkt; bitte prüfen Sie, ob Sie betroffen sind.
recall-versions =
    { $count ->
        [one] Version { $versions }
       *[other] Versionen { $versions }
    }
recall-which = Der Eintrag führt möglicherweise nicht mehr alle früheren Versionen auf. Welche sind betroffen (etwa =r11,=r12)?
