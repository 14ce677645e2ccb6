### Manual pages.

man-description = DESCRIPTION
man-files = FILES
man-files-list =
    /etc/kreisnetz/config.toml    system-wide settings, with descriptions
    /var/lib/kreisnetz            data folder
    /var/backups/kreisnetz        daily backups
    /usr/share/doc/kreisnetz      manuals; start with docs/manual.md
man-name = NAME
man-see = SEE ALSO
man-summary = find, compare and adopt the digital solutions of German counties
man-synopsis = SYNOPSIS
man-topic-accessibility = ACCESSIBILITY
man-topic-admission = ADMISSION
man-topic-all = ALL COMMANDS
man-topic-environment = ENVIRONMENT
man-topic-exit-codes = EXIT STATUS
man-topic-flags = OPTIONS
man-topic-formats = FORMATS
man-topic-glossary = GLOSSARY
man-topic-reachability = REACHABILITY
man-topic-recovery = RECOVERY
man-topic-tasks = TASKS
