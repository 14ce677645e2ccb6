# The manual pages.

help-command-man =
    kreisnetz man: the manual page kreisnetz(1), on stdout

      --to DIR             write it there instead, with a page for each command

man-summary = find, compare and adopt the digital solutions of German counties
man-name = NAME
man-synopsis = SYNOPSIS
man-description = DESCRIPTION
man-see = SEE ALSO
man-topic-environment = ENVIRONMENT
man-topic-exit-codes = EXIT STATUS
man-topic-flags = OPTIONS
man-topic-formats = FORMATS
man-topic-accessibility = ACCESSIBILITY
man-topic-admission = ADMISSION
man-topic-reachability = REACHABILITY
man-topic-recovery = RECOVERY
man-files = FILES
man-files-list =
    /etc/kreisnetz/config.toml    settings of the machine, all explained
    /var/lib/kreisnetz            data folder
    /var/backups/kreisnetz        daily backups
    /usr/share/doc/kreisnetz      manuals; begin with docs/operating.md
