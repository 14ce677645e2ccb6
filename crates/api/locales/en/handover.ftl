# Commands that work without a running node.

progress-compare = Comparing with other nodes
progress-handover = Handing over
note-not-compared = Could not compare with another node: { $why }. Continuing with the stored data, which may be outdated.
handover-files-held = The files of { $slug } are held by: { $names }
warning-not_handed_over = Saved on this machine, but no other node has confirmed your latest change. Hand it over later: kreisnetz sync
warning-files_not_handed_over = No other node has confirmed the files of { $where }, so others may be unable to download them. Hand them over later: kreisnetz sync
warning-awaits_admission = Saved on this machine. Other nodes take your catalog once you are admitted. Then hand it over: kreisnetz sync
warning-handover_failed = Saved on this machine, but the handover failed: { $where }. Try again: kreisnetz sync

download-done =
    { $count ->
        [one] 1 file
       *[other] { $count } files
    }, { $size }: verified and saved in { $to }
download-next = If you use it, let others know: kreisnetz adopt { $ref }
error-not_found-no_files = { $ref } has no files
hint-not_found-no_files = its links and contacts: kreisnetz show { $ref }

note-web-foreground = The page is available on this machine until you press Ctrl-C.
adopt-files-local =
    { $count ->
        [one] 1 file
       *[other] { $count } files
    }, { $size } verified and stored on this machine
