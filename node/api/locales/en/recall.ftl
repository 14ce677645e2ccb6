recall-affected = Your recorded version is { $version }, which counts as affected.
recall-all-versions = all versions
recall-cleared = All-clear of { $day } for the recall of { $entry } ({ $versions }): { $text }
recall-go-on = All members can read this, and every adopter is notified. Sign? [y/N]
recall-marked = { $name } (recalled)
recall-no-reason = No reason is given; please ask there.
recall-of-software = This service uses { $entry } and may be affected.
recall-other = Your recorded version is { $version }, which is not named. Please check that the record is still correct.
recall-text = RECALL of { $entry } ({ $versions }) by { $name } on { $day }: { $reason }
recall-unknown = Your version is not recorded here; please check whether you are affected.
recall-versions =
    { $count ->
        [one] version { $versions }
       *[other] versions { $versions }
    }
recall-which = The entry may have had more releases than it lists. Which versions are affected (such as =r11,=r12)?
