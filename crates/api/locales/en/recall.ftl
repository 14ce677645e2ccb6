# Releases, recalls and the private version in use.

help-command-recall =
    kreisnetz recall SLUG: warn against versions of one of your entries

    Every adopter gets the recall. The entry stays, so that you can publish a fixed
    version. Name the affected versions: otherwise every user is publicly known to
    be affected.

      --reason TEXT        what is wrong, and what to do
      --versions LIST      such as 2.1.0, 2.1 (every 2.1.x), 2.0-2.1.3 or "<2.2";
                           default: all, also future ones
      --all-clear TEXT     lift the entry's recalls; with --versions, only those
                           that name these versions
help-examples-recall =
    kreisnetz recall heidehelfer --versions 2.1.0 --reason "Login is unsafe"
    kreisnetz recall heidehelfer --all-clear "False alarm, the login is safe"
recall-go-on = All members can read this, and every adopter is notified. Sign? [y/N]

recall-all-versions = all versions
recall-versions =
    { $count ->
        [one] version { $versions }
       *[other] versions { $versions }
    }
recall-text = RECALL of { $entry } ({ $versions }) by { $name } on { $day }: { $reason }
recall-no-reason = No reason is given; please ask there.
recall-cleared = All-clear of { $day } for the recall of { $entry } ({ $versions }): { $text }
recall-of-software = This service uses { $entry } and may be affected.
recall-affected = Your recorded version is { $version }, which counts as affected.
recall-unknown = Your version is not recorded here; please check whether you are affected.
recall-other = Your recorded version is { $version }, which is not named. Please check that the record is still correct.
show-version-current = current
show-version-ours = in use here
show-versions-note = The catalog does not record other earlier versions.
notice-files_changed = The files of { $entry } have changed, but its version is still { $version }. Please ask the publisher before you install them.
notice-release = { $name } has released version { $version } of { $entry }. New: { $notes }

inbox-what-recall_other = other versions recalled
inbox-what-all_clear = all-clear
inbox-what-files_changed = files changed
web-news-label-recall_other = Other versions recalled
web-news-label-all_clear = All-clear
web-news-label-files_changed = Files changed

adopt-version = Version
adopt-version-private = stays on this machine and in its backups
adopt-recorded = Version { $version } recorded on this machine; nothing was published

warning-files_changed = the files of { $where } have changed since you adopted it, but its version has not
warning-recall_unexplained = give the reason; only then are counties warned that list it only as a product: kreisnetz recall { $where } --reason TEXT
warning-recall_notation = "{ $where }" is not a version number such as 2.1.0, 2.0-2.1.3 or <2.2; to be safe, other and future versions count as affected too
warning-recall_not_current = this recall does not cover the published version { $where }; please check that this is intended
error-withdrawn-recall = { $ref } was recalled by its publisher: { $text }
error-usage-recall_text = give either the reason (--reason TEXT) or the all-clear (--all-clear TEXT)
error-usage-recall_kind = { $ref } cannot be adopted, so it cannot be recalled; withdraw it: kreisnetz withdraw SLUG
error-usage-recall_versions = { $ref } has no versions; leave out --versions
error-not_found-open_recall = { $ref } has no such recall; to see those in force: kreisnetz show { $ref }
error-not_found-unknown_version = this machine has no record of the version of { $ref } that you use; to record it: kreisnetz adopt { $ref }@VERSION
problem-version_public = this publishes the version in use, so after a recall everybody sees whether you are affected; leave out the version
problem-files_same_version = the files have changed, but the version is still { $actual }; give a new one, or adopters get a warning
problem-notes_unchanged = these are still the notes of version { $before }; update or delete them
problem-foreign_recall = you can recall only your own entries; publish feedback on those of others
