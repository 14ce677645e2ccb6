# What surrounds answers, and questions.

failure-first = error: { $text }
failure-more = {"       "}{ $text }
failure-hint = hint: { $text }
failure-help = help: kreisnetz help { $topic }
failure-code = [{ $slug }, exit { $exit }]
mark-error = error
mark-warning = warning
mark-note = note

note-row = row { $row } of "{ $list }" is { $ref }
note-store = note: the node is not running; data as of { $as_of }
note-line = note: { $text }
instant-today = today, { $time }
instant-yesterday = yesterday, { $time }
instant-day = { $day }, { $time }
ago-seconds = { $count } s ago
ago-minutes = { $count } min ago
ago-hours = { $count } h ago
ago-days =
    { $count ->
        [one] { $count } day ago
       *[other] { $count } days ago
    }
ago-weeks =
    { $count ->
        [one] { $count } week ago
       *[other] { $count } weeks ago
    }
ago-months =
    { $count ->
        [one] { $count } month ago
       *[other] { $count } months ago
    }
ago-years =
    { $count ->
        [one] { $count } year ago
       *[other] { $count } years ago
    }

prompt = ? { $text }
init-begin = A few questions, about 2 minutes. Nothing is written before the last answer.
init-county = County (name or AGS):
init-name = Name of the municipality:
init-contact = Role mailbox:
init-proxy = Proxy on the way to the internet, such as http://proxy.intern:3128 (empty: as the environment says, none: no proxy):
init-officer = Root key of officer { $officer } of { $officers } to (a USB stick of its own):
init-officer-second = Root key of officer { $officer } of { $officers } to (empty: all keys into the first folder, to try it out):
init-next_dir = Next keys, which replace lost or stolen ones, to (a medium for another building):
init-for = For: { $name }, { $land }, AGS { $ags }
init-plan = Plan: config.toml, signing, transport, root and next keys. Go on? [Y/n]
officer-turn = Officer { $officer } of { $officers }: press Enter when only you see the screen.
officer-passphrase = This passphrase opens { $files }. Write it down and keep it apart from them; nobody can show it again.
officer-open_file = note: others on this machine can read the passphrase in { $file }; to keep it yours: chmod 600 { $file }
officer-noted = Written down? Press Enter, and it disappears.
init-unchanged = note: this identity is there already; nothing was changed

config-ok = The settings are in order.
config-set = { $key } is now { $value }. Undo: kreisnetz config set { $key } { $before }
config-set-reload = A running node takes it over on SIGHUP: sudo systemctl reload kreisnetz
config-set-restart = A running node takes it over when it is restarted: sudo systemctl restart kreisnetz
config-set-but = note: the node does not start with these settings: { $why }
config-would-set = Would set { $key } to { $value } (now { $before }). Nothing was written.

publish-go-on = This will be signed and published in the name of your county; copies cannot be called back. Sign it? [y/N]
withdraw-go-on = Everybody will see that it was withdrawn; copies that others have stay with them. Sign it? [y/N]
adopt-go-on = Everybody will see what your county does with it. Sign it? [y/N]

publish-last-head =
    You state that nothing newer was ever signed for this county, on no other machine and not after the backup that was restored.
    If that is wrong, all others freeze this catalog until the root keys open a new epoch. State it? [y/N]
