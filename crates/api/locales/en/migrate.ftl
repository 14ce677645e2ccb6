migrate-current = The store has format { $format } and needs no migration.
migrate-planned = The store would get format { $format }. Nothing was changed.
migrate-done =
    The store now has format { $format }.
    To go back within the node's next 24 hours of running: kreisnetz migrate --undo
migrate-no-copy =
    There is nothing to put back: the store was not migrated, or the node has run
    for a day since. It keeps format { $format }.
migrate-undone =
    The store from before the upgrade is back, in format { $format }.
    Install the previous version, then start the node. It fetches what was
    published meanwhile from other counties.
migrate-undone-damaged =
    { migrate-undone }
    The newer store was unreadable.
error-disk_full-upgrade = not enough space to copy { $path } before its migration: { $needed_mib } MiB are needed, { $free_mib } MiB are free
hint-disk_full-upgrade = free some space and try again, or install the previous version; the store is unchanged
